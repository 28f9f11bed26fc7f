/** Applies each trace row to the cluster model, and passes it to the checks of Raft's safety properties (Raft Figure 3). */

import { chunkTruncate, cloneChunks, createChunks } from '../../base/index.ts';
import { actionRef } from '../causality/eventRef.ts';
import { AppendRow, BootRow, ConfigRow, MessageFaultRow, SendRow, SnapshotRow, StopRow } from '../run/rowFields.ts';
import { isLossEffect, MESSAGE_CODE, ROW_KIND, type Row } from '../run/trace.ts';
import { beginGeneration, forgetDisk, wipe } from './baselines.ts';
import type { ClusterModel, MemberModel } from './clusterModel.ts';
import { commit, commitRestored } from './commits.ts';
import { compareRestored } from './durability.ts';
import { changeRole, checkPendingTruncations, recordVote } from './elections.ts';
import { append, installSnapshot, truncate } from './logs.ts';
import { apply } from './stateMachines.ts';
import { recordJoin, recordRemovals } from './wipes.ts';

/** The generation of a member that has bootstrapped the original cluster again, next to a forced one. */
const FOREIGN_GENERATION = -1;

/** Rows must come in trace order. */
export function checkRow(model: ClusterModel, row: Row): void {
  if (row.time > model.pendingTruncationAt) checkPendingTruncations(model);
  const member = row.a > 0 ? model.members[row.a - 1] : undefined;
  switch (row.kind) {
    case ROW_KIND.send:
      if (SendRow.code(row) === MESSAGE_CODE.voteGranted && member?.generation === model.generation)
        recordVote(model, member, row, row.b);
      return;
    case ROW_KIND.messageFault:
      if (isLossEffect(MessageFaultRow.effect(row))) model.seen.lost++;
      return;
    case ROW_KIND.lost:
      model.seen.lost++;
      return;
    case ROW_KIND.action:
      model.lastAction = actionRef({ order: row.ref, at: row.time });
      return;
    case ROW_KIND.wipe:
      if (member !== undefined) wipe(model, member, row);
      return;
    case ROW_KIND.boot:
      if (member !== undefined) boot(model, member, row);
      return;
    case ROW_KIND.stop:
    case ROW_KIND.role:
    case ROW_KIND.append:
    case ROW_KIND.truncate:
    case ROW_KIND.durable:
    case ROW_KIND.commit:
    case ROW_KIND.apply:
    case ROW_KIND.snapshot:
    case ROW_KIND.config:
      if (member?.generation === model.generation) checkMemberRow(model, member, row);
      else for (const contents of [model.contents.appended, model.contents.applied]) contents.delete(row);
      return;
    default:
      return;
  }
}

function checkMemberRow(model: ClusterModel, member: MemberModel, row: Row): void {
  const isRestoring =
    (row.kind === ROW_KIND.append && AppendRow.isFromDisk(row)) ||
    (row.kind === ROW_KIND.snapshot && !SnapshotRow.isFromLeader(row));
  if (member.booting !== undefined && !isRestoring) {
    compareRestored(model, member, member.booting);
    commitRestored(model, member, member.booting.row);
    member.booting = undefined;
  }
  switch (row.kind) {
    case ROW_KIND.stop:
      stop(model, member, row);
      return;
    case ROW_KIND.role:
      changeRole(model, member, row);
      return;
    case ROW_KIND.append:
      append(model, member, row);
      return;
    case ROW_KIND.truncate:
      truncate(model, member, row);
      return;
    case ROW_KIND.durable:
      member.durable = row.index;
      member.syncRow = row;
      return;
    case ROW_KIND.commit:
      commit(model, member, row);
      return;
    case ROW_KIND.apply:
      apply(model, member, row);
      return;
    case ROW_KIND.snapshot:
      installSnapshot(model, member, row);
      return;
    case ROW_KIND.config:
      if (member.configAt !== row.time) member.configBefore = member.config;
      member.config = {
        voters: ConfigRow.voters(row),
        unplaced: row.b,
        outgoing: ConfigRow.votersOutgoing(row),
        unplacedOutgoing: row.term,
      };
      member.configAt = row.time;
      recordRemovals(model, row);
      return;
  }
}

function boot(model: ClusterModel, member: MemberModel, row: Row): void {
  const isJoining = BootRow.isJoining(row);
  const isPlainStart = !isJoining && !BootRow.isForced(row);
  if (BootRow.isForced(row)) beginGeneration(model, member, row);
  if (isJoining) forgetDisk(member);
  if (isJoining) recordJoin(model, member);
  else if (member.isWiped) member.isRemoved = false;
  const isForeign =
    isPlainStart && (member.isWiped ? model.origin?.cause === 'forceNewCluster' : member.generation === FOREIGN_GENERATION);
  member.generation = isForeign ? FOREIGN_GENERATION : BootRow.generation(row);
  if (isPlainStart && member.isWiped && member.generation !== model.generation) {
    model.isMixed = true;
    model.firstMixedAt = Math.min(model.firstMixedAt, row.time);
  }
  member.isWiped = false;
  member.booting = { row, expected: member.syncedLog, syncRow: member.syncRow };
  member.log = createChunks(1);
  member.durable = 0;
  member.commit = 0;
  member.commitRow = row;
  member.applied = 0;
  member.maySkip = true;
}

function stop(model: ClusterModel, member: MemberModel, row: Row): void {
  const reason = StopRow.reason(row);
  if (reason === 'crash' || reason === 'threw') model.seen.crashes++; // otherwise it exits by itself
  member.elected = undefined;
  member.stoppedLog = cloneChunks(member.log);
  keepDurable(member);
  member.syncedLog = cloneChunks(member.log);
  if (row.index === 0) return;
  // Without fsync, the crash has lost entries that were reported as durable.
  member.durable = Math.min(member.durable, row.index - 1);
  keepDurable(member);
}

function keepDurable(member: MemberModel): void {
  // While a snapshot is being written, the rows do not say what is on the disk.
  if (member.durable < member.log.start) member.log = createChunks(1);
  else chunkTruncate(member.log, Math.min(member.log.end, member.durable + 1));
}
