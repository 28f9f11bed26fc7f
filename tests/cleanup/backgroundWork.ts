/**
 * Work that can outlast a test. `tests/setup.ts` waits for it after each file, so that it imports nothing while the worker shuts
 * down.
 */
const waiters: (() => Promise<unknown>)[] = [];

export function awaitAfterFile(whenDone: () => Promise<unknown>): void {
  waiters.push(whenDone);
}

export async function settleBackgroundWork(): Promise<void> {
  await Promise.allSettled(waiters.splice(0).map((whenDone) => whenDone()));
}
