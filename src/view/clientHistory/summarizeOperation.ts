/** Summarizes an operation for its bar in the client history, and gives the reason why a set of operations has no valid order. */
import { replaceControlChars, utf8Decode } from '../../base/index.ts';
import { callLabel, type HistoryOperation, type HistoryPage } from '../../sim/index.ts';

/** The part of a successful response that a bar shows. */
export type OperationResult =
  | { readonly type: 'value'; readonly value: string }
  | { readonly type: 'notFound' }
  | { readonly type: 'keys' | 'deleted'; readonly count: number }
  | { readonly type: 'written'; readonly revision: number }
  | { readonly type: 'txn'; readonly succeeded: boolean }
  | { readonly type: 'ok' };

/** Bytes; longer values are not decoded. */
const MAX_VALUE_SIZE = 200;

/** The operation as a short etcdctl command. A transaction names the key that it compares first. */
export function operationCommand({ request }: HistoryOperation): string {
  if (request.type === 'txn') {
    const key = request.compare[0]?.key;
    return key === undefined ? 'txn' : `txn ${readable(key)}`;
  }
  // A bar marks a serializable read by itself.
  return callLabel({ request: request.type === 'range' ? { ...request, serializable: false } : request });
}

/** Undefined unless the operation succeeded. */
export function operationResult({ request, outcome }: HistoryOperation): OperationResult | undefined {
  if (outcome?.type !== 'ok') return undefined;
  const { response } = outcome;
  switch (response.type) {
    case 'put':
      return { type: 'written', revision: response.header.revision };
    case 'deleteRange':
      return { type: 'deleted', count: response.deleted };
    case 'txn':
      return { type: 'txn', succeeded: response.succeeded };
    case 'range': {
      const [found] = response.kvs;
      const hasOneValue = request.type === 'range' && request.rangeEnd === '' && !request.keysOnly && !request.countOnly;
      if (!hasOneValue) return { type: 'keys', count: response.count };
      return found === undefined ? { type: 'notFound' } : { type: 'value', value: readable(found.value) || '""' };
    }
    default:
      return { type: 'ok' };
  }
}

function readable(bytes: string): string {
  return replaceControlChars(utf8Decode(bytes.slice(0, MAX_VALUE_SIZE)));
}

export function isStale({ staleness }: HistoryOperation): boolean {
  return staleness !== undefined && staleness.revision < staleness.newest;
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
