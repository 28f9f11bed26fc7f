/** Buffers trace rows until no earlier row can appear, then releases and hashes them in order. */

import type { SimTime } from '../run/scenario.ts';
import { endsStep, hashRow, hashVisibleText, type Row, type StopAt } from '../run/trace.ts';
import { compareOrder } from './eventQueue.ts';
import { endIfBudgetSpent, enterRowSecond } from './rowBudget.ts';
import type { ClientNotification, Kernel, PendingRow } from './state.ts';

export function addRow(kernel: Kernel, source: number, sequence: number, row: Row, notifications?: ClientNotification): void {
  kernel.pendingRows.push({ source, sequence, time: row.time, row, notifications });
  kernel.observer?.onRow(row, source, sequence);
}

/** Releases the rows before `bound`. The caller guarantees that no earlier row can still appear. */
export function releaseRows(kernel: Kernel, bound: SimTime): void {
  const due: PendingRow[] = [];
  const rest: PendingRow[] = [];
  for (const pending of kernel.pendingRows) (pending.time < bound ? due : rest).push(pending);
  if (due.length === 0) return;
  due.sort(compareOrder);
  kernel.pendingRows = rest;
  for (const pending of due) {
    const { row, notifications, time } = pending;
    if (time >= kernel.budgetEnd) {
      rest.push(pending);
      continue;
    }
    if (row !== undefined) {
      enterRowSecond(kernel, time);
      hashRow(kernel.hash, row);
      kernel.released.rows.push(row);
      endIfBudgetSpent(kernel, time);
    }
    if (notifications === undefined) continue;
    hashVisibleText(kernel.hash, hashedTextOf(notifications));
    kernel.released.notifications.push(notifications);
  }
}

/** A notification without the corrections of its metrics. */
function hashedTextOf(notification: ClientNotification): string {
  const isInspection =
    notification.type === 'end' && notification.outcome.type === 'ok' && notification.outcome.response.type === 'inspect';
  return JSON.stringify(notification, isInspection ? (key, value) => (key === 'corrections' ? undefined : value) : undefined);
}

/** Whether a released row at position `from` or later matches `stop`. */
export function hasStopRow(kernel: Kernel, from: number, stop: StopAt): boolean {
  const rows = kernel.released.rows;
  for (let i = from; i < rows.length; i++) if (endsStep(rows[i] as Row, stop)) return true; // i < length
  return false;
}
