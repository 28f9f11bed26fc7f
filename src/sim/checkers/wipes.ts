/**
 * Decides which failed checks a wipe can have caused. Raft relies on a member's disk in three ways: for its vote, its term and its
 * log. A wipe excuses nothing until the member does what its old disk would have forbidden, and then only in the terms and from the
 * index that this affects.
 */
import { type Chunks, chunkAt } from '../../base/index.ts';
import { ConfigRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';
import { type ClusterModel, isSameEntry, type LogSlot, type MemberModel, type Wipe } from './clusterModel.ts';
import type { Excuse } from './facts.ts';

const MAX_WIPES = 64;

/** Call before the member's disk is forgotten. */
export function recordWipe(model: ClusterModel, { ordinal, highestTerm: term, votes, stoppedLog, commit }: MemberModel): void {
  const wipe: Wipe = {
    excuse: { cause: 'wipe', member: ordinal },
    term,
    vote: votes.get(term)?.candidate ?? 0,
    log: stoppedLog,
    commit,
    reusedTerms: new Set(),
    fromIndex: Number.POSITIVE_INFINITY,
  };
  model.wipes = [...model.wipes.slice(1 - MAX_WIPES), wipe];
}

/** Notes which members a configuration removes. */
export function recordRemovals(model: ClusterModel, row: Row): void {
  const slots = ConfigRow.voters(row) | ConfigRow.votersOutgoing(row) | ConfigRow.learners(row) | ConfigRow.learnersNext(row);
  if (row.index <= model.config.index || slots === 0) return;
  for (const member of model.members) if (((model.config.slots & ~slots) >> (member.ordinal - 1)) & 1) member.isRemoved = true;
  model.config = { index: row.index, slots };
}

/** A member that joins in the place of a removed one has a new id, so it has forgotten nothing. */
export function recordJoin(model: ClusterModel, member: MemberModel): void {
  if (member.isRemoved) model.wipes = model.wipes.filter((wipe) => wipe.excuse.member !== member.ordinal || hasEffect(wipe));
  member.isRemoved = false;
}

/** A vote takes effect if the old disk had a later term, another vote in this term, or a more up-to-date log. Raft §5.2, §5.4.1. */
export function noteVote(model: ClusterModel, voter: MemberModel, term: number, candidate: MemberModel): void {
  const { log } = candidate;
  // A vote for itself is noted once it is leader, and has appended the first entries of its term.
  let last = log.end - 1;
  while (candidate === voter && chunkAt(log, last)?.term === term) last--;
  for (const wipe of wipesOf(model, voter)) {
    if (forbidsVote(wipe, term, candidate)) wipe.reusedTerms.add(term);
    const wipedLastIndex = wipe.log.end - 1;
    const logComparison = termAt(wipe.log, wipedLastIndex) - termAt(log, last) || wipedLastIndex - last;
    if (wipe.reusedTerms.has(term) || logComparison > 0) takeEffect(wipe, candidate);
  }
}

/** Following a leader takes effect if the old disk had a later term. Raft §5.1. A diverged leader passes on its history. */
export function noteLeader(model: ClusterModel, follower: MemberModel, term: number, leader: MemberModel): void {
  follower.divergence ??= leader.divergence;
  for (const wipe of wipesOf(model, follower)) {
    if (term >= wipe.term) continue;
    wipe.reusedTerms.add(term);
    takeEffect(wipe, leader);
  }
}

/**
 * The wipe because of which a leader may count a member as holding an entry that it lacks: the wipe has erased it, or the member
 * has committed another entry there, and acknowledges the index without comparing.
 */
export function excuseOfCopy(model: ClusterModel, member: MemberModel, index: number, slot: LogSlot): Excuse | undefined {
  const erased = wipesOf(model, member).findLast(({ log }) => index < log.start || isSameEntry(slot, chunkAt(log, index)));
  return erased?.excuse ?? (member.commit >= index ? member.divergence : undefined);
}

/** The wipe that has let two leaders coexist in or after a term. */
export function excuseOfTerm({ wipes }: ClusterModel, term: number): Excuse | undefined {
  return wipes.findLast(({ reusedTerms }) => reusedTerms.has(term))?.excuse;
}

/** The wipe that lets a member lead a forgotten term. Its first entries are in the trace before its election. */
export function excuseOfOwnTerm(model: ClusterModel, member: MemberModel, term: number): Excuse | undefined {
  return wipesOf(model, member).findLast((wipe) => forbidsVote(wipe, term, member))?.excuse;
}

/** The wipe that can have replaced an entry of this term at this index. */
export function excuseOfEntry({ wipes }: ClusterModel, index: number, term: number): Excuse | undefined {
  return wipes.findLast((wipe) => index >= wipe.fromIndex && term <= wipe.term)?.excuse;
}

/** The wipe that has left one of these members with another history than the cluster's. */
export function excuseOfMembers({ members }: ClusterModel, facts: readonly { readonly member: number }[]): Excuse | undefined {
  return facts.map(({ member }) => members[member - 1]?.divergence).find((excuse) => excuse !== undefined);
}

function wipesOf({ wipes }: ClusterModel, { ordinal }: MemberModel): readonly Wipe[] {
  return wipes.length === 0 ? wipes : wipes.filter(({ excuse }) => excuse.member === ordinal);
}

/** A member may repeat its vote for another candidate, but it campaigns only once in a term. */
function forbidsVote({ term: last, vote, excuse }: Wipe, term: number, { ordinal }: MemberModel): boolean {
  return term < last || (term === last && vote !== 0 && (vote !== ordinal || ordinal === excuse.member));
}

function hasEffect({ fromIndex }: Wipe): boolean {
  return Number.isFinite(fromIndex);
}

/** Only the forgotten entries that were committed and that the leader has too are safe from it. */
function takeEffect(wipe: Wipe, { log }: MemberModel): void {
  let index = Math.min(wipe.commit, log.end - 1);
  const first = Math.max(wipe.log.start, log.start);
  while (index >= first && termAt(wipe.log, index) !== termAt(log, index)) index--;
  wipe.fromIndex = Math.min(wipe.fromIndex, index < first ? 1 : index + 1);
}

function termAt(log: Chunks<LogSlot>, index: number): number {
  return chunkAt(log, index)?.term ?? 0;
}
