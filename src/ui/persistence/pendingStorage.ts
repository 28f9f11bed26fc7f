/** Counts the reads and writes of IndexedDB that are under way, for the scripting API's `whenIdle`. */

let pendingCount = 0;
let saveNow = (): void => {};

/** @param work one attempt, without the wait for a retry: storage that keeps failing must not keep the page busy */
export function trackStorage<T>(work: Promise<T>): Promise<T> {
  pendingCount++;
  return work.finally(() => pendingCount--);
}

export function hasPendingStorage(): boolean {
  return pendingCount > 0;
}

/** Has autosave write its changes now, instead of at its next poll. */
export function flushAutosave(): void {
  saveNow();
}

export function onAutosaveFlush(listener: () => void): void {
  saveNow = listener;
}
