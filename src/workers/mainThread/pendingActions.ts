/**
 * Tracks user actions that the simulation has not executed yet. Actions made while paused are held, and can be undone, until
 * playback resumes.
 */
import type { Action, JournalEntry } from '../../sim/index.ts';

export interface PendingActions {
  /** Actions that were held and have not been executed yet, in order. */
  waiting(): readonly Action[];
  /** All actions that have not been executed yet, including those sent during playback. */
  unexecuted(): readonly Action[];
  hold(action: Action): void;
  /** Tracks an action that is sent immediately. */
  trackSent(action: Action): void;
  /** Returns the held actions for sending. They still count as waiting until they are executed. */
  release(): readonly Action[];
  /** Removes held actions. Returns false, and removes none, if any of them has been released. */
  withdraw(actions: readonly Action[]): boolean;
  /** Removes the actions that these journal entries record as executed, and returns them by their entries. */
  markExecuted(entries: readonly JournalEntry[]): ReadonlyMap<JournalEntry, Action>;
}

export function createPendingActions(): PendingActions {
  const held: Action[] = [];
  let waiting: readonly Action[] = [];
  let unexecuted: readonly Action[] = [];
  return {
    waiting: () => waiting,
    unexecuted: () => unexecuted,
    hold(action) {
      held.push(action);
      waiting = [...waiting, action];
      unexecuted = [...unexecuted, action];
    },
    trackSent(action) {
      unexecuted = [...unexecuted, action];
    },
    release: () => held.splice(0),
    withdraw(actions) {
      if (!actions.every((action) => held.includes(action))) return false;
      for (const action of actions) held.splice(held.indexOf(action), 1);
      waiting = waiting.filter((action) => !actions.includes(action));
      unexecuted = unexecuted.filter((action) => !actions.includes(action));
      return true;
    },
    markExecuted(entries) {
      const executed = new Map<Action, JournalEntry>();
      for (const entry of entries) {
        const match = unexecuted.find((other) => !executed.has(other) && isSame(other, entry.action));
        if (match !== undefined) executed.set(match, entry);
      }
      if (executed.size > 0) unexecuted = unexecuted.filter((action) => !executed.has(action));
      if (waiting.some((action) => executed.has(action))) waiting = waiting.filter((action) => !executed.has(action));
      return new Map([...executed].map(([action, entry]) => [entry, action]));
    },
  };
}

/** Compares by value, because actions are cloned on their way to the bus and back. */
function isSame(a: Action, b: Action): boolean {
  if (a.type === 'call' && b.type === 'call') return a.call === b.call;
  return JSON.stringify(a) === JSON.stringify(b);
}
