/**
 * IndexedDB writes are lost on unload, so the last changes go synchronously to sessionStorage. After a reload they are moved into
 * the database.
 */
import type { StorageItem } from './storage.ts';

interface UnloadBuffer<T> {
  /** Replaces the contents. The buffer is left empty if `changes` is undefined or does not fit. */
  stash(changes: T | undefined): void;
  /** Returns the contents and empties the buffer. */
  take(): T | undefined;
}

/** `T` must survive JSON, and include the formats that earlier releases wrote to `item`. */
export function createUnloadBuffer<T>(item: StorageItem): UnloadBuffer<T> {
  return {
    stash(changes) {
      item.write(undefined);
      item.write(changes);
    },
    take() {
      const changes = item.read() as T | undefined; // only `stash` writes this item
      item.write(undefined);
      return changes;
    },
  };
}
