/**
 * Makes the writes of an IndexedDB transaction atomic even if issuing one of them throws, which would otherwise commit those before
 * it.
 */

interface Transaction {
  readonly done: Promise<void>;
  abort(): void;
  commit(): void;
}

/** @param issue makes the requests, and passes each to `add` */
export async function commitAll(
  transaction: Transaction,
  issue: (add: (...requests: Promise<unknown>[]) => void) => void,
): Promise<void> {
  // A request that fails also rejects `done`.
  const ignoreErrors = (...requests: Promise<unknown>[]) => void Promise.allSettled(requests);
  ignoreErrors(transaction.done);
  try {
    issue(ignoreErrors);
  } catch (error) {
    transaction.abort();
    throw error;
  }
  transaction.commit();
  await transaction.done;
}
