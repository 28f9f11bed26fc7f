/**
 * Follows the members' logs and checks Log Matching (Raft §5.3). Each new entry is compared with the entries of the same index and
 * term in the other logs, and so is the entry before it. By induction that covers the whole prefix.
 */

import { chunkAt, chunkPush, chunkTruncate, createChunks } from '../../base/index.ts';
import { AppendRow, SnapshotRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';
import { type ClusterModel, factAt, isSameEntry, type LogSlot, type MemberModel, summaryOf } from './clusterModel.ts';
import { requireCommitted } from './commits.ts';
import { takeContents } from './contents.ts';
import { reportContradiction } from './contradictions.ts';
import { count } from './findings.ts';
import { excuseOfOwnTerm, excuseOfTerm } from './wipes.ts';

export function append(model: ClusterModel, member: MemberModel, row: Row): void {
  const { checks } = model.findings;
  const contents = takeContents(model.contents.appended, row);
  if (member.log.end !== row.index) member.log = createChunks(row.index);
  if (member.elected !== undefined) count(checks.leaderAppendOnly, row.time);
  count(checks.logMatching, row.time, AppendRow.count(row));
  for (let i = 0; i < AppendRow.count(row); i++) {
    const slot: LogSlot = { term: row.term, content: contents?.[i], row };
    chunkPush(member.log, slot);
    for (const other of model.members) {
      const known = other === member ? undefined : chunkAt(other.log, row.index + i);
      if (known?.term === slot.term && other.generation === model.generation)
        requireMatch(model, row.index + i, other, known, member, slot);
    }
  }
}

function requireMatch(
  model: ClusterModel,
  index: number,
  other: MemberModel,
  known: LogSlot,
  member: MemberModel,
  slot: LogSlot,
): void {
  const knownBefore = chunkAt(other.log, index - 1);
  const before = chunkAt(member.log, index - 1);
  const isSame = isSameEntry(known, slot);
  if (isSame && (knownBefore === undefined || before === undefined || isSameEntry(knownBefore, before))) return;
  const factOf = (each: LogSlot, previous: LogSlot | undefined) =>
    factAt(each.row, {
      type: 'logged',
      entry: summaryOf(index, each),
      previous: isSame ? summaryOf(index - 1, previous) : undefined,
    });
  const facts = () => [factOf(known, knownBefore), factOf(slot, before)] as const;
  const { row, term } = slot;
  const direct = excuseOfTerm(model, term) ?? excuseOfOwnTerm(model, member, term);
  const excuse = reportContradiction(model, { rule: 'logMatching', row, term, index, excuse: direct, facts });
  for (const each of [other, member]) each.divergence ??= excuse;
}

export function truncate(model: ClusterModel, member: MemberModel, row: Row): void {
  const { index } = row;
  const { log, commitRow, commit } = member;
  model.seen.overwritten += Math.max(0, log.end - index);
  if (index <= commit) {
    const facts = () =>
      [factAt(commitRow, { type: 'commitIndex', index: commit }), factAt(row, { type: 'truncated', index })] as const;
    reportContradiction(model, { rule: 'committedStays', row, term: 0, index, facts });
  }
  if (index < log.start) member.log = createChunks(index);
  else chunkTruncate(log, Math.min(log.end, index));
  member.durable = Math.min(member.durable, index - 1);
  if (member.elected === undefined) return;
  count(model.findings.checks.leaderAppendOnly, row.time);
  member.pendingTruncation = row;
  model.pendingTruncationAt = row.time;
}

/** Replaces the member's log with the last entry that its snapshot covers, which must be a committed one. */
export function installSnapshot(model: ClusterModel, member: MemberModel, row: Row): void {
  const slot: LogSlot = { term: row.term, content: undefined, row };
  if (SnapshotRow.isFromLeader(row)) model.seen.snapshots++;
  member.log = createChunks(row.index);
  chunkPush(member.log, slot);
  member.maySkip = true;
  requireCommitted(model, member, row.index, slot, row);
}
