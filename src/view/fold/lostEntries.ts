/** Folds the loss of committed entries to wipes. Raft's guarantees assume that a member never loses its disk (Raft §5.4). */
import { chunkTruncate, firstWhere } from '../../base/index.ts';
import type { Row } from '../../sim/index.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { type Fold, type FoldedMember, isFormer } from './state.ts';

/** After a wipe: notes the committed entries that no member has any more. */
export function foldLossByWipe(fold: Fold, time: number): void {
  const holders = fold.members.filter((member) => !isFormer(fold, member));
  const from = Math.max(...holders.map((member) => firstMissing(fold, member)));
  if (from < fold.committed.end) addLoss(fold, from, time);
}

/** If a wipe has let a member win without all committed entries, the frame's committed log continues with that leader's. */
export function foldLossByElection(fold: Fold, leader: FoldedMember, row: Row): void {
  if (leader.lost !== undefined) {
    // It brings the lost entries back.
    fold.losses = [];
    leader.lost = undefined;
  }
  const from = firstMissing(fold, leader, row.term);
  if (from >= fold.committed.end || !fold.members.some(({ wipedIndex = 0 }) => wipedIndex >= from)) return;
  addLoss(fold, from, row.time);
  for (const member of fold.members) {
    if (member !== leader) member.lost = firstMissing(fold, member) > from ? { from, since: row.time } : member.lost;
    member.version++;
  }
  chunkTruncate(fold.committed, from);
  fold.highestCommitIndex = from - 1;
  fold.led = { term: row.term, member: row.a };
  if (fold.config.index >= from) fold.config = leader.config ?? fold.config;
  fold.internalWrites = fold.internalWrites.filter(({ entry }) => entry.index < from);
}

function addLoss(fold: Fold, from: number, since: number): void {
  const to = logEnd(fold.committed);
  const last = fold.losses.at(-1);
  const wiped = fold.members.flatMap(({ wipedIndex = 0 }, i) => (wipedIndex >= from ? [i + 1] : []));
  fold.losses = last?.from === from && last.to === to ? [...fold.losses] : [...fold.losses, { from, to, since, wiped }];
}

/**
 * The first index at which a member lacks the committed entry. Logs that differ at an index differ from there on.
 *
 * @param newTerm the term that it has just won. A quorum that has forgotten the term may use it again, for other entries.
 */
function firstMissing({ committed }: Fold, { log, firstIndex, lost }: FoldedMember, newTerm?: number): number {
  const end = Math.min(log.end, committed.end, lost?.from ?? log.end);
  const start = Math.min(firstIndex, end);
  const differs = (index: number) =>
    logTerm(log, index) === newTerm || ![0, logTerm(log, index)].includes(logTerm(committed, index));
  return start + firstWhere(end - start, (i) => differs(start + i));
}
