/** Summarizes an operation for its bar in the client history, and gives the reason why a set of operations has no valid order. */
import { readableKey } from '../../base/index.ts';
import { callLabel, type HistoryOperation, type HistoryPage } from '../../sim/index.ts';

/** Bytes; longer values are not decoded. */
const MAX_VALUE_SIZE = 200;

/** The operation as a short etcdctl command. A transaction names the key that it compares first. */
export function operationCommand({ request }: HistoryOperation): string {
  if (request.type === 'txn') {
    const key = request.compare[0]?.key;
    return key === undefined ? 'txn' : `txn ${readableKey(key.slice(0, MAX_VALUE_SIZE))}`;
  }
  // A bar marks a serializable read by itself.
  return callLabel({ request: request.type === 'range' ? { ...request, serializable: false } : request });
}

export type HistoryConflict = NonNullable<HistoryPage['conflict']>;

export type ConflictReason =
  /** `first` returned before `second` was called, and yet `second` has an earlier place in the order of revisions. */
  | { readonly type: 'realTime' | 'sameRevision'; readonly first: RevisedOperation; readonly second: RevisedOperation }
  /** No state of the store explains these responses. */
  | { readonly type: 'responses'; readonly operations: readonly HistoryOperation[] };

export interface RevisedOperation {
  readonly operation: HistoryOperation;
  /** In the header of its response. */
  readonly revision: number;
}

export function conflictReason({ rule, operations }: Pick<HistoryConflict, 'rule' | 'operations'>): ConflictReason {
  const [first, second] = operations
    .flatMap((operation) =>
      operation.outcome?.type === 'ok' ? { operation, revision: operation.outcome.response.header.revision } : [],
    )
    .sort((a, b) => a.operation.called - b.operation.called);
  if (first === undefined || second === undefined || operations.length > 2) return { type: 'responses', operations };
  const isBefore = (first.operation.returned ?? Number.POSITIVE_INFINITY) < second.operation.called;
  if (isBefore && second.revision < first.revision) return { type: 'realTime', first, second };
  if (rule === 'revisionOrder' && second.revision === first.revision) return { type: 'sameRevision', first, second };
  return { type: 'responses', operations };
}
