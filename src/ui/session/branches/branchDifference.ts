/** Finds the first action that distinguishes two branches, as data from which their names are generated. Pure. */
import { describeAction } from '../../../view/index.ts';
import type { JournalEntry } from '../../../workers/index.ts';
import type { ActionSummary, BranchDifference } from '../../core/stores/branches.ts';

/**
 * @param from the fork time, virtual µs
 * @returns undefined if neither branch has an action after it
 */
export function differenceOf(
  own: readonly JournalEntry[],
  other: readonly JournalEntry[],
  from: number,
): BranchDifference | undefined {
  const done = firstActionFrom(own, from);
  if (done !== undefined) return { done, isLeftOut: false };
  const omitted = firstActionFrom(other, from);
  return omitted && { done: omitted, isLeftOut: true };
}

/** The first nameable action at or after `from`. */
function firstActionFrom(entries: readonly JournalEntry[], from: number): ActionSummary | undefined {
  for (const { at, action } of entries) {
    const done = at < from ? undefined : describeAction(action);
    if (done !== undefined) return { ...done, at };
  }
  return undefined;
}
