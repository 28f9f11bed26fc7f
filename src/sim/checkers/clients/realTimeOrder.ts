/**
 * Compares responses with each other: revisions respect real time, no two writes share one, and a read reflects the acknowledged
 * writes up to its revision. These checks need no model, so they still apply when members have applied different entries.
 */
import { ZERO_ID } from '../../../base/index.ts';
import type { ApiRequest } from '../../../engine/server/index.ts';
import { responseFact } from './facts.ts';
import type { ClientContradiction, ResponseDetail } from './findings.ts';
import { valueDetail } from './firstDifference.ts';
import type { ModelResponse } from './modelRequests.ts';
import type { AcknowledgedOperations, ClientChecker, Operation } from './state.ts';

/** The operation with the highest revision among those that returned before `time`. */
export function newestBefore({ newest, newestBefore: before }: AcknowledgedOperations, time: number): Operation | undefined {
  return newest?.returned === time ? before : newest;
}

/** Whether the request can delete a key, at once or through a lease. */
export function mayDelete(request: ApiRequest): boolean {
  if (request.type === 'put') return request.lease !== ZERO_ID || request.ignoreLease;
  return request.type === 'txn' || request.type === 'deleteRange';
}

/** Whether the response shows that the request created a revision. */
export function changesStore(result: ModelResponse): boolean {
  if (result.type === 'txn') return result.responses.some(changesStore);
  return result.type === 'put' || (result.type === 'deleteRange' && result.deleted > 0);
}

/** Checks the revision of a linearizable operation against those that returned earlier. */
export function checkRevision(
  { acknowledged }: ClientChecker,
  operation: Operation,
  result: ModelResponse,
): ClientContradiction | undefined {
  const { after, afterCompaction, revision, action } = operation;
  const isWrite = changesStore(result);
  const owner = isWrite ? acknowledged.writes.get(revision) : undefined;
  if (owner !== undefined) return { rule: 'revisionOrder', facts: [responseFact(owner), responseFact(operation)] };
  if (after !== undefined && revision < after.revision + (isWrite ? 1 : 0)) {
    if (isWrite) return { rule: 'revisionOrder', facts: [responseFact(after), responseFact(operation)] };
    const missed = missedWrite(acknowledged, operation);
    const facts = missed === undefined ? undefined : keyFacts(missed, operation, result);
    return { rule: 'linearizability', facts: facts ?? [responseFact(after), responseFact(operation)] };
  }
  const compaction = afterCompaction?.action.request;
  const { request } = action;
  if (afterCompaction === undefined || compaction?.type !== 'compaction' || request.type !== 'range') return undefined;
  if (request.revision <= 0 || request.revision >= compaction.revision) return undefined;
  const detail: ResponseDetail = { field: 'error', key: '', value: undefined };
  return { rule: 'linearizability', facts: [responseFact(afterCompaction), responseFact(operation, detail)] };
}

/** The acknowledged write of a read's key that returned before the read's call and has a higher revision. */
export function missedWrite({ writeOfKey }: AcknowledgedOperations, read: Operation): Operation | undefined {
  const { request } = read.action;
  const write = request.type === 'range' && request.rangeEnd === '' ? writeOfKey.get(request.key) : undefined;
  return write !== undefined && write.returned < read.called && write.revision > read.revision ? write : undefined;
}

/** Checks a plain read of one key against the last acknowledged write of that key. */
export function checkAgainstWrites(
  checker: ClientChecker,
  read: Operation,
  result: ModelResponse,
): ClientContradiction | undefined {
  const { request } = read.action;
  if (request.type !== 'range' || request.rangeEnd !== '' || request.revision > 0 || result.type !== 'range') return undefined;
  const write = checker.acknowledged.writeOfKey.get(request.key);
  if (write === undefined || write.revision > read.revision) return undefined;
  const writeRequest = write.action.request;
  const [found] = result.kvs;
  const isMissing = result.count === 0 && writeRequest.type === 'put' && !checker.hasDeletes;
  const isOlder = found !== undefined && found.modRevision < write.revision;
  const isSameValue =
    writeRequest.type === 'put' && (writeRequest.ignoreValue || request.keysOnly || writeRequest.value === found?.value);
  if (!isMissing && !isOlder && (found?.modRevision !== write.revision || isSameValue)) return undefined;
  return { rule: 'readsByRevision', facts: keyFacts(write, read, result) };
}

/** The value that a write stored and the value that a read of its key returned, as far as request and response show it. */
function keyFacts(write: Operation, read: Operation, result: ModelResponse): ClientContradiction['facts'] {
  const writeRequest = write.action.request;
  const readRequest = read.action.request;
  const isPlain =
    readRequest.type === 'range' && !readRequest.keysOnly && result.type === 'range' && result.count === result.kvs.length;
  if (!isPlain || (writeRequest.type === 'put' && writeRequest.ignoreValue)) return [responseFact(write), responseFact(read)];
  const absent: ResponseDetail = { field: 'value', key: readRequest.key, value: undefined };
  const [found] = result.kvs;
  return [
    responseFact(write, writeRequest.type === 'put' ? { ...absent, value: writeRequest.value } : absent),
    responseFact(read, found === undefined ? absent : valueDetail(found)),
  ];
}

/** Records the response of a linearizable operation. */
export function acknowledge(acknowledged: AcknowledgedOperations, operation: Operation, result: ModelResponse): void {
  const { newest, compaction, writes, writeOfKey } = acknowledged;
  const { request } = operation.action;
  const isWrite = changesStore(result);
  if (operation.revision > (newest?.revision ?? 0)) {
    if (newest?.returned !== operation.returned) acknowledged.newestBefore = newest;
    acknowledged.newest = operation;
  }
  if (request.type === 'compaction') {
    const highest = compaction?.action.request;
    if (highest?.type !== 'compaction' || highest.revision < request.revision) acknowledged.compaction = operation;
  }
  if (!isWrite) return;
  writes.set(operation.revision, operation);
  const isOneKey = request.type === 'put' || (request.type === 'deleteRange' && request.rangeEnd === '');
  if (isOneKey && operation.revision >= (writeOfKey.get(request.key)?.revision ?? 0)) writeOfKey.set(request.key, operation);
}
