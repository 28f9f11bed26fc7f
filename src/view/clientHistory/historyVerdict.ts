/** Sums up what the linearizability checker had found by a given time, over all clients and keys. */
import type { CheckFinding, HistoryOperation, HistoryPage } from '../../sim/index.ts';

export type OrderVerdict =
  | { readonly type: 'unchecked' }
  /** `operation` is the first whose response had this finding. */
  | { readonly type: CheckFinding | 'violated'; readonly operation: HistoryOperation };

/** The verdict is the finding with the lowest rank, so that it never claims more than any check has shown. */
const RANKS: Readonly<Record<CheckFinding, number>> = {
  excused: 0,
  diverged: 1,
  replaced: 2,
  restarted: 3,
  unapplied: 4,
  unpredictable: 5,
  serializable: 6,
  holds: 7,
};

export function historyVerdict(
  { conflict, firstChecks }: Pick<HistoryPage, 'conflict' | 'firstChecks'>,
  time: number,
): OrderVerdict {
  const conflicting = conflict !== undefined && conflict.time <= time ? conflict.operations : [];
  const lastReturned = conflicting.toSorted((a, b) => (a.returned ?? 0) - (b.returned ?? 0)).at(-1);
  if (lastReturned !== undefined) return { type: 'violated', operation: lastReturned };
  const [weakest] = firstChecks.filter((check) => check.time <= time).sort((a, b) => RANKS[a.finding] - RANKS[b.finding]);
  return weakest === undefined ? { type: 'unchecked' } : { type: weakest.finding, operation: weakest.operation };
}
