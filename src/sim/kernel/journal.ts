/** Maintains the journal: the ordered list of executed and scheduled user actions. */
import { assert } from '../../base/index.ts';
import type { Action, JournalEntry } from '../run/action.ts';
import type { Kernel } from './state.ts';

/**
 * Inserts an action at the current time. Actions scheduled for later are renumbered after it; only executed entries have a final
 * `order`.
 *
 * @returns the new journal entry
 */
export function act(kernel: Kernel, action: Action): JournalEntry {
  const { journal } = kernel;
  let order = journal.length;
  while (order > kernel.done && (journal[order - 1] as JournalEntry).at > kernel.now) order--; // order - 1 is in range
  const entry: JournalEntry = { at: kernel.now, order, action };
  const later = journal.splice(order).map((planned) => ({ ...planned, order: planned.order + 1 }));
  journal.push(entry, ...later);
  return entry;
}

/**
 * Removes scheduled calls that have not started, and renumbers the later entries.
 *
 * @param upTo the highest call number to remove
 */
export function withdrawCalls(kernel: Kernel, upTo: number): void {
  const planned = kernel.journal.splice(kernel.done);
  for (const entry of planned) {
    if (entry.action.type !== 'call' || entry.action.call > upTo) kernel.journal.push({ ...entry, order: kernel.journal.length });
  }
}

/** Appends entries to replay or to schedule. None may be earlier than the current time. */
export function loadJournal(kernel: Kernel, entries: readonly JournalEntry[]): void {
  for (const entry of entries) {
    const last = kernel.journal.at(-1);
    assert(entry.order === kernel.journal.length, 'journal entries are numbered consecutively', {
      order: entry.order,
      length: kernel.journal.length,
    });
    assert(entry.at >= kernel.now && entry.at >= (last?.at ?? 0), 'journal entries are in time order', {
      at: entry.at,
      now: kernel.now,
    });
    kernel.journal.push(entry);
  }
}

/** Frees the executed entries from index `from` on, leaving holes so that `order` stays valid. Returns the next `from`. */
export function trimJournal(kernel: Kernel, from: number): number {
  // Executed entries are only needed for a replay, and a caller that replays keeps its own copy.
  for (let order = from; order < kernel.done; order++) delete kernel.journal[order];
  return kernel.done;
}
