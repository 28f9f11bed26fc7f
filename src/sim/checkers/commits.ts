/**
 * Records what is committed, and checks that no index is committed twice differently, or without a majority of disks. Raft §5.3.
 */

import { chunkAt, chunkPush, createChunks } from '../../base/index.ts';
import { BootRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';
import { discardFrom } from './baselines.ts';
import {
  type ClusterModel,
  dropOldEntries,
  factAt,
  isSameEntry,
  type LogSlot,
  type MemberModel,
  summaryOf,
} from './clusterModel.ts';
import { reportContradiction } from './contradictions.ts';
import { forgetOldWrites, requireQuorum, requireWritesKept } from './durability.ts';
import { requireInLeader } from './elections.ts';
import { excuseOfEntry } from './wipes.ts';

export function commit(model: ClusterModel, member: MemberModel, row: Row): void {
  const { commit: before, commitRow } = member;
  if (row.index < before) {
    const { index } = row;
    const facts = () =>
      [factAt(commitRow, { type: 'commitIndex', index: before }), factAt(row, { type: 'commitIndex', index })] as const;
    reportContradiction(model, { rule: 'committedStays', row, term: 0, index, facts });
    return;
  }
  commitUpTo(model, member, row.index, row);
}

/** The entries that a member reads back as committed. Preset ones, and those that force a new cluster, are new to the model. */
export function commitRestored(model: ClusterModel, member: MemberModel, bootRow: Row): void {
  member.term = 0;
  commitUpTo(model, member, BootRow.commitIndex(bootRow), bootRow);
}

function commitUpTo(model: ClusterModel, member: MemberModel, last: number, row: Row): void {
  const { log } = member;
  for (let index = Math.max(member.commit + 1, log.start); index <= last; index++) {
    const slot = chunkAt(log, index);
    if (slot === undefined) break;
    requireCommitted(model, member, index, slot, row);
    if (member.elected !== undefined) requireWritesKept(model, member, index, slot, row);
  }
  member.commit = last;
  member.commitRow = row;
  dropOldEntries(log, Math.min(last, member.applied));
  if (dropOldEntries(model.committed, last)) forgetOldWrites(model);
}

/** A member holds `slot` to be committed: it must be the entry that was committed there first. */
export function requireCommitted(model: ClusterModel, member: MemberModel, index: number, slot: LogSlot, row: Row): void {
  if (index < model.committed.start) return;
  const known = chunkAt(model.committed, index);
  if (known !== undefined) {
    if (isSameEntry(known.slot, slot)) return;
    const facts = () =>
      [
        factAt(known.row, { type: 'committed', entry: summaryOf(index, known.slot) }),
        factAt(row, { type: 'committed', entry: summaryOf(index, slot) }),
      ] as const;
    const direct = excuseOfEntry(model, index, Math.min(known.slot.term, slot.term));
    const excuse = reportContradiction(model, { rule: 'stateMachineSafety', row, term: slot.term, index, excuse: direct, facts });
    if (excuse === undefined) return;
    if (member.elected === undefined || member.divergence !== undefined) {
      member.divergence ??= excuse;
      return;
    }
    discardFrom(model, member, index, row, excuse);
  }
  if (member.divergence !== undefined && member.elected === undefined) return;
  // A snapshot that a run starts from covers entries that were never seen.
  if (index > model.committed.end) model.committed = createChunks(index);
  const entry = { slot, inTerm: Math.max(member.term, slot.term), row };
  chunkPush(model.committed, entry);
  if (member.booting === undefined) model.seen.committed++;
  if (member.elected !== undefined) requireQuorum(model, member, index, slot, row);
  for (const other of model.members) requireInLeader(model, other, index, entry, row);
}
