/** The session's history. A command enters it when it is queued, so the arrow keys reach it even if it never runs. */
import type { SessionState } from './sessionState.ts';
import { type QueuedInput, shownTextOf } from './splitInput.ts';

export const MAX_HISTORY = 1000;

/** Adds entries to the history, except input lines. A script with several commands is stored as those commands. */
export function addToHistory(history: readonly string[], entries: readonly QueuedInput[]): readonly string[] {
  const updated = [...history];
  for (const entry of entries) {
    const text = shownTextOf(entry);
    if (entry.is !== 'input' && text.trim() !== '' && updated.at(-1) !== text) updated.push(text);
  }
  return updated.slice(-MAX_HISTORY);
}

/** Replaces a script with its commands, ahead of those that were entered after it. */
export function expandInHistory(history: readonly string[], script: string, entries: readonly QueuedInput[]): readonly string[] {
  const index = history.lastIndexOf(script);
  if (index < 0) return addToHistory(history, entries);
  const expanded = addToHistory(history.slice(0, index), entries);
  return [...expanded, ...history.slice(index + 1)].slice(-MAX_HISTORY);
}

/** The history up to the running command. bash would not have read the queued ones yet. */
export function startedHistory({ history, running, queue }: SessionState): readonly string[] {
  const queuedCount = addToHistory([running?.line ?? ''], queue).length - 1;
  return history.slice(0, Math.max(0, history.length - queuedCount));
}
