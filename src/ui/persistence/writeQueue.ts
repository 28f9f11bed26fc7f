/** A write-behind queue: commits pending records in batches, one batch at a time, and retries a failed batch until it succeeds. */

/** Exponential backoff from 400 ms to 5 s. @param failureCount consecutive failures, from 1 */
export function retryDelayMs(failureCount: number): number {
  return Math.min(5_000, 200 * 2 ** failureCount);
}

/** Records by key. An undefined value deletes the record. */
export type WriteBatch<T> = ReadonlyMap<string, T | undefined>;

export interface WriteQueue<T> {
  /** Records that are not committed yet. Readers must prefer them to the stored ones. */
  readonly pending: WriteBatch<T>;
  /** Writes made in the same task are committed together. */
  write(key: string, value: T | undefined): void;
}

/**
 * @param commit writes all of a batch or nothing
 * @param onSettled gets the number of consecutive failures after each attempt
 */
export function createWriteQueue<T>(
  commit: (batch: WriteBatch<T>) => Promise<void>,
  onSettled: (failureCount: number) => void,
): WriteQueue<T> {
  const pending = new Map<string, T | undefined>();
  let isFlushing = false;

  async function flush(): Promise<void> {
    let failureCount = 0;
    while (pending.size > 0) {
      const batch = new Map(pending);
      try {
        await commit(batch);
        for (const [key, value] of batch) if (pending.get(key) === value) pending.delete(key);
        failureCount = 0;
      } catch {
        failureCount++;
      }
      onSettled(failureCount);
      if (failureCount > 0) await new Promise((resolve) => setTimeout(resolve, retryDelayMs(failureCount)));
    }
    isFlushing = false;
  }

  return {
    pending,
    write(key, value) {
      pending.set(key, value);
      if (!isFlushing) queueMicrotask(() => void flush());
      isFlushing = true;
    },
  };
}
