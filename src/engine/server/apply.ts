/**
 * The apply loop: applies committed entries to the state machine in log order (etcd-io/etcd:server/etcdserver/apply). All members
 * do the same work, except for the reads in a transaction ({@link withoutReads}).
 */
import { assert, goSize } from '../../base/index.ts';
import { currentRevision, newestChanges } from '../kv/index.ts';
import { decodeConfChange, type Entry, type LogIndex } from '../raft/index.ts';
import { resumeLeaderCalls } from './calls/leaseRequests.ts';
import { promoteLessor } from './calls/lessor.ts';
import { retryLogin } from './calls/logins.ts';
import { onFirstCommitInTerm, releaseReads } from './calls/reads.ts';
import { answerWrite, detachPendingWrite, raiseNoSpaceAlarm, refuseWrite } from './calls/writes.ts';
import { applyConfiguration } from './cluster/applyConfChange.ts';
import { applyClusterCommand, decideClusterVersion } from './cluster/attributeAndVersionEntries.ts';
import { applyReplacement } from './cluster/replaceMember.ts';
import { isAuthQuery, withoutReads } from './codec/loggedRequests.ts';
import { type Command, decodeClusterCommand, decodeCommand } from './codec/requestCodec.ts';
import { clusterCommandText, commandText } from './codec/requestText.ts';
import { settleCompactions } from './disk/compaction.ts';
import { executeCommand } from './executeCommand.ts';
import { createCounters } from './localState/metricCounters.ts';
import { logApplied, observeApply } from './logging/applyLog.ts';
import { isDebugEnabled, writeServerLine } from './logging/logger.ts';
import { logSlowWrite } from './logging/slowRequestLog.ts';
import { checkVersions } from './peers/versionCheck.ts';
import type { Member } from './state/memberState.ts';
import { fitsQuota } from './state/quota.ts';
import { isLocalRequestId } from './state/requestId.ts';

/** Applies entries and responds to this member's clients that were waiting for them. */
export function applyEntries(member: Member, entries: readonly Entry[]): void {
  if (entries.length === 0) return;
  const isDebug = isDebugEnabled(member);
  if (isDebug) writeServerLine(member, 'debug', 'Applying entries', [['num-entries', entries.length]]);
  for (const entry of entries) {
    assert(entry.index === member.appliedIndex + 1, 'entries are applied in order, none left out', {
      index: entry.index,
      applied: member.appliedIndex,
    });
    const before = currentRevision(member.kv);
    if (isDebug) logEntry(member, entry);
    member.observer?.({ type: 'applying', entry });
    applyEntry(member, entry);
    member.appliedIndex = entry.index;
    member.appliedTerm = entry.term;
    if (entry.index === member.replayTo) resetAfterReplay(member);
    const revision = currentRevision(member.kv);
    if (revision !== before)
      member.outputs.push({ type: 'applied', index: entry.index, revision, changes: newestChanges(member.kv) });
    member.observer?.({ type: 'applied', entry });
  }
  releaseReads(member);
  resumeLeaderCalls(member);
}

/** Resets in-memory state that log replay has rebuilt but that a restart loses in etcd: compaction hashes and counters. */
function resetAfterReplay(member: Member): void {
  member.kv.compactionHashes = [];
  member.counters = createCounters();
}

function logEntry(member: Member, entry: Entry): void {
  writeServerLine(member, 'debug', 'Applying entry', [
    // etcd persists its consistent index, so entries applied before the restart count as applied.
    ['consistent-index', Math.max(member.appliedIndex, member.replayTo)],
    ['entry-index', entry.index],
    ['entry-term', entry.term],
    ['entry-type', entry.type],
  ]);
}

function applyEntry(member: Member, entry: Entry): void {
  if (entry.type !== 'EntryNormal') {
    const change = decodeConfChange(entry);
    if (change.version === 1) applyConfiguration(member, entry.index, change);
    else applyReplacement(member, entry.index, change);
    return;
  }
  if (entry.data === undefined || entry.data === '') {
    onFirstCommitInTerm(member); // a leader's empty entry
    if (member.raft.role === 'StateLeader') promoteLessor(member);
    checkVersions(member);
    decideClusterVersion(member);
    return;
  }
  const clusterCommand = decodeClusterCommand(entry.data);
  if (clusterCommand !== undefined) {
    if (isDebugEnabled(member)) logRequest(member, clusterCommandText(clusterCommand));
    applyClusterCommand(member, clusterCommand);
    observeApply(member, clusterCommand.type === 'clusterVersion' ? 'ClusterVersionSet' : 'ClusterMemberAttrSet', true);
    return;
  }
  const command = decodeCommand(entry.data);
  if (isDebugEnabled(member)) logRequest(member, commandText(command));
  if (member.config.lostChanges?.includes(entry.index) !== true) applyCommand(member, command, entry.index);
}

function logRequest(member: Member, text: string): void {
  writeServerLine(member, 'debug', 'applyEntryNormal', [['raftReq', text]]);
}

function applyCommand(member: Member, command: Command, index: LogIndex): void {
  const { requestId, request, auth } = command;
  const isNew = index > member.replayTo;
  const pending = member.writes.pending.get(requestId);
  if (pending === undefined && isAuthQuery(request)) return;
  const isFull = !fitsQuota(member, request);
  // During replay, execute it as if its client were still waiting.
  const isAwaited = pending !== undefined || (!isNew && isLocalRequestId(member, requestId));
  const result = executeCommand(member, isAwaited ? request : withoutReads(request), auth);
  if (!result.ok) member.observer?.({ type: 'refused', error: result.error });
  const isOverQuota = result.ok && isFull && isNew;
  if (isNew) logApplied(member, command, result, isOverQuota);
  // Counted during replay too, like other cluster commands.
  else if (command.request.type === 'downgradeInfo') observeApply(member, 'DowngradeInfoSet', true);
  if (!result.ok) refuseWrite(member, requestId, result.error);
  else if (isOverQuota) {
    // The write was applied but exceeded this member's quota: raise a cluster-wide alarm and return an error to the client.
    writeServerLine(member, 'warn', 'message exceeded backend quota; raising alarm', [
      ['quota-size-bytes', member.config.quotaBytes ?? 0],
      ['quota-size', goSize(member.config.quotaBytes ?? 0)],
      ['error', 'etcdserver: no space'],
    ]);
    detachPendingWrite(member, requestId);
    raiseNoSpaceAlarm(member, pending?.call ?? 0);
  } else if (pending !== undefined && request.type === 'compaction' && request.physical && result.value.type === 'compaction') {
    detachPendingWrite(member, requestId);
    const { call, startedAt } = pending;
    const wait = { call, revision: request.revision, response: result.value, startedAt, appliedAt: member.now };
    member.compaction.waits = [...member.compaction.waits, wait];
    settleCompactions(member);
  } else if (pending?.login !== undefined && request.type === 'authenticate' && pending.login.revision !== member.auth.revision) {
    detachPendingWrite(member, requestId);
    retryLogin(member, pending.call, request.name, pending.login.password);
  } else {
    if (pending !== undefined && result.value.type !== 'leaseCheckpoint') logSlowWrite(member, pending, result.value);
    answerWrite(member, requestId, result.value);
  }
}
