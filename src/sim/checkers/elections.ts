/** Checks Election Safety, one vote per term, Leader Append-Only and Leader Completeness. Raft Figure 3. */

import { chunkAt } from '../../base/index.ts';
import { RoleRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';
import { type ClusterModel, type CommittedEntry, factAt, isSameEntry, type MemberModel, summaryOf } from './clusterModel.ts';
import { reportContradiction } from './contradictions.ts';
import { count } from './findings.ts';
import { excuseOfEntry, excuseOfTerm, noteLeader, noteVote } from './wipes.ts';

export function changeRole(model: ClusterModel, member: MemberModel, row: Row): void {
  const isLeader = RoleRow.isLeader(row);
  const staysLeader = isLeader && member.elected?.term === row.term;
  if (staysLeader) checkPendingTruncation(model, member);
  member.pendingTruncation = undefined;
  member.term = row.term;
  member.highestTerm = Math.max(member.highestTerm, row.term);
  if (staysLeader) return;
  const leader = model.members[RoleRow.leader(row) - 1];
  if (leader !== undefined && !isLeader) noteLeader(model, member, row.term, leader);
  member.elected = isLeader ? row : undefined;
  if (isLeader) elect(model, member, row);
}

function elect(model: ClusterModel, member: MemberModel, row: Row): void {
  const { term } = row;
  const { committed, findings } = model;
  model.seen.elections++;
  recordVote(model, member, row, member.ordinal);
  count(findings.checks.electionSafety, row.time);
  count(findings.checks.leaderCompleteness, row.time);
  const first = model.leaders.get(term);
  if (first === undefined) model.leaders.set(term, row);
  else if (first.a !== row.a) {
    const facts = () => [factAt(first, { type: 'elected', term }), factAt(row, { type: 'elected', term })] as const;
    reportContradiction(model, { rule: 'electionSafety', row, term, index: 0, excuse: excuseOfTerm(model, term), facts });
  }
  for (let index = Math.max(committed.start, member.log.start); index < committed.end; index++) {
    const entry = chunkAt(committed, index);
    if (entry !== undefined && !requireInLeader(model, member, index, entry, row)) return;
  }
}

/**
 * A leader must have every entry that was committed in an earlier term.
 *
 * @param row its election or the entry's commit, whichever came later
 * @returns false if it lacks the entry
 */
export function requireInLeader(model: ClusterModel, member: MemberModel, index: number, entry: CommittedEntry, row: Row): boolean {
  const { elected, log, term } = member;
  if (elected === undefined || entry.inTerm >= term || index < log.start) return true;
  const slot = chunkAt(log, index);
  if (isSameEntry(entry.slot, slot)) return true;
  const facts = () => {
    const commit = factAt(entry.row, { type: 'committed', entry: summaryOf(index, entry.slot) });
    const leader = factAt(elected, { type: 'leaderLacks', term, index, found: slot && summaryOf(index, slot) });
    return row === elected ? ([commit, leader] as const) : ([leader, commit] as const);
  };
  reportContradiction(model, {
    rule: 'leaderCompleteness',
    row,
    term,
    index,
    excuse: excuseOfEntry(model, index, entry.slot.term),
    facts,
  });
  return false;
}

/**
 * Checks a vote that has had an effect: one that was granted in a message, or a new leader's vote for itself. A crash may legally
 * erase any other, because a candidate requests votes without waiting for its fsync.
 */
export function recordVote(model: ClusterModel, voter: MemberModel, row: Row, candidate: number): void {
  const { term } = row;
  const supported = model.members[candidate - 1];
  if (supported !== undefined) noteVote(model, voter, term, supported);
  const first = voter.votes.get(term);
  if (first === undefined) voter.votes.set(term, { candidate, row });
  else if (first.candidate !== candidate) {
    const facts = () =>
      [
        factAt(first.row, { type: 'voted', term, candidate: first.candidate }),
        factAt(row, { type: 'voted', term, candidate }),
      ] as const;
    reportContradiction(model, { rule: 'oneVote', row, term, index: 0, facts });
  }
}

/** Reports the leaders that truncated their logs in the last instant, and did not step down in it. */
export function checkPendingTruncations(model: ClusterModel): void {
  model.pendingTruncationAt = Number.POSITIVE_INFINITY;
  for (const member of model.members) checkPendingTruncation(model, member);
}

function checkPendingTruncation(model: ClusterModel, member: MemberModel): void {
  const { pendingTruncation: row, elected, term } = member;
  member.pendingTruncation = undefined;
  if (row === undefined || elected === undefined) return;
  const { index } = row;
  const facts = () => [factAt(elected, { type: 'elected', term }), factAt(row, { type: 'truncated', index })] as const;
  reportContradiction(model, { rule: 'leaderAppendOnly', row, term, index, facts });
}
