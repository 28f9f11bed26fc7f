/**
 * Ends a run when its trace reaches a number of rows. Nodes run ahead of the released rows, so the run cannot end at that very row.
 * It ends one round trip later, and no node may run further ahead than that. The end therefore depends on the run alone, not on the
 * driver or on the lengths of the advances, and a run that was saved at its budget replays to the same time.
 */
import { SECOND, type SimTime } from '../run/scenario.ts';
import type { Kernel } from './state.ts';

/** The budget of a run on the page, and the default of the commands that replay a run file (docs/formats.md). */
export const MAX_RUN_ROWS = 10_000_000;

/**
 * Rows within one virtual second that also end a run. Multiplying messages are all in flight at once, and would fill the memory
 * before the budget. It grows in proportion to a raised budget.
 */
const MAX_ROWS_PER_SECOND = 1_000_000;

function rowsLeft({ hash, maxRows, rowSecond }: Kernel): number {
  const perSecond = MAX_ROWS_PER_SECOND * Math.max(1, maxRows / MAX_RUN_ROWS);
  return Math.min(maxRows, rowSecond.rowsBefore + perSecond) - hash.rows;
}

/** Call before a row is hashed. */
export function enterRowSecond(kernel: Kernel, time: SimTime): void {
  const index = Math.floor(time / SECOND);
  if (index !== kernel.rowSecond.index) kernel.rowSecond = { index, rowsBefore: kernel.hash.rows };
}

/** Call after a row is hashed. */
export function endIfBudgetSpent(kernel: Kernel, time: SimTime): void {
  if (rowsLeft(kernel) <= 0) kernel.budgetEnd = Math.min(kernel.budgetEnd, time + maxLeadOf(kernel));
}

/** Whether the run has ended at its budget. Further advances then do nothing, so every loop over advances must check this. */
export function isAtRowBudget(kernel: Kernel): boolean {
  return kernel.now >= kernel.budgetEnd;
}

/** Whether releasing the pending rows could reach the budget. */
export function isNearRowBudget(kernel: Kernel): boolean {
  return kernel.pendingRows.length >= rowsLeft(kernel);
}

/**
 * How far a node may run ahead of the earliest pending event: a round trip on the fastest link, or without limit if there is no
 * budget.
 */
export function maxLeadOf({ maxRows, scenario }: Kernel): SimTime {
  return Number.isFinite(maxRows) ? 2 * Math.min(scenario.latency, ...Object.values(scenario.uneven)) : Number.POSITIVE_INFINITY;
}

/** Between two advances: replaces the budget with `count` more rows, also if the run has ended at it. The trace is not affected. */
export function renewRowBudget(kernel: Kernel, count: number): void {
  kernel.maxRows = kernel.hash.rows + count;
  kernel.budgetEnd = Number.POSITIVE_INFINITY;
}
