/** Finds the runs of etcd's internal entries, which the log folds into one cell each. */

import { committedEntry, committedTerm } from '../facts/fate.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { isPresent } from '../frame/membership.ts';
import type { IndexRange } from '../rules/decision.ts';

/** Runs are searched for among this many committed entries. */
const LOOKBACK = 100;
/** A log up to this length fits anyway, and the terms of its no-ops may be the subject, as in the paper's Figure 8. */
const SHORT_LOG = 8;

/**
 * The runs of two or more internal entries that look the same in every member's row, in ascending order. The no-op of the newest
 * term is part of none, because it shows what the latest election did.
 *
 * @param after the runs begin after this index
 * @param kept these indexes are part of no run
 */
export function internalRuns(frame: Frame, after: number, kept: readonly number[]): readonly IndexRange[] {
  const end = frame.highestCommitIndex;
  if (end <= SHORT_LOG) return [];
  const newestTerm = committedTerm(frame, end);
  const members = frame.members.filter(isPresent);
  const isFoldable = (index: number) => {
    const entry = committedEntry(frame, index);
    if (entry === undefined || entry.call > 0 || kept.includes(index)) return false;
    const isInternal = entry.kind === 'noop' ? entry.term < newestTerm : isPublication(entry);
    return isInternal && members.every((member) => hasSettled(member, entry));
  };
  const runs: IndexRange[] = [];
  let first = Math.max(after, end - LOOKBACK) + 1;
  for (let index = first; index <= end + 1; index++) {
    if (index <= end && isFoldable(index)) continue;
    if (index - first >= 2) runs.push({ first, last: index - 1 });
    first = index + 1;
  }
  return runs;
}

/** Whether the entry publishes a member's attributes or the cluster version. */
export function isPublication({ kind, key }: EntryText): boolean {
  return kind === 'other' && (key === 'memberAttributes' || key === 'clusterVersion');
}

/** A member that is down, or that has no entries at all, opens no run. */
function hasSettled({ log, firstIndex, health, appliedIndex, former, lost }: MemberFrame, { term, index }: EntryText): boolean {
  if (logEnd(log) === 0) return true;
  if (index < firstIndex || logTerm(log, index) !== term || (former ?? lost) !== undefined) return false;
  return health !== 'up' || appliedIndex >= index;
}
