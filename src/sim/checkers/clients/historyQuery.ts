/** Answers the queries about clients' operations at a past time: a window of them, and the writes that a snapshot lacks. */
import { type Bytes, chunkAt, firstWhere } from '../../../base/index.ts';
import { type ApiError, describeApiError, snapshotFileId } from '../../../engine/server/index.ts';
import type { SimTime } from '../../run/scenario.ts';
import { callFields } from './facts.ts';
import { accessOf } from './linearizability.ts';
import { rangesOf } from './modelRequests.ts';
import { contains, type ModelKeyRange } from './modelStore.ts';
import type { HistoryOperation, HistoryPage, HistoryWindow, LaterWrites, OperationOutcome } from './operation.ts';
import type { ClientChecker, Operation } from './state.ts';

const MAX_LISTED_WRITES = 3;

/** The writes that were acknowledged before `time` and are newer than a snapshot. Undefined if it is not from this baseline. */
export function writesAfterSnapshot({ acknowledged }: ClientChecker, time: SimTime, fileId: string): LaterWrites | undefined {
  const saved = acknowledged.snapshots.get(fileId);
  if (saved === undefined) return undefined;
  const writes = [...acknowledged.writes.values()].filter(({ revision, returned }) => revision > saved && returned < time);
  return { count: writes.length, first: writes.slice(0, MAX_LISTED_WRITES).map(({ action }) => callFields(action).text) };
}

/** The revision at which the latest restore's snapshot was saved; 0 if it is not from this baseline. */
export function savedRevisionOfRestore({ restore, acknowledged }: ClientChecker): number {
  return restore?.snapshot === undefined ? 0 : (acknowledged.snapshots.get(snapshotFileId(restore.snapshot)) ?? 0);
}

/** The operations that were called before `time`, with what was known about them then. */
export function clientHistoryAt(checker: ClientChecker, time: SimTime, { around, key, limit }: HistoryWindow): HistoryPage {
  const { operations } = checker;
  const at = (position: number) => chunkAt(operations, position) as Operation; // positions are within the list
  const { start } = operations;
  const end = start + firstWhere(operations.end - start, (i) => at(start + i).called >= time);
  const middle = start + firstWhere(end - start, (i) => at(start + i).called > around);
  /** One more than the limit, to tell whether there are others. */
  const collect = (from: number, to: number, step: number) => {
    const found: Operation[] = [];
    for (let i = from; i !== to && found.length <= limit; i += step) if (key === '' || touches(at(i), key)) found.push(at(i));
    return found;
  };
  const before = collect(middle - 1, start - 1, -1);
  const after = collect(middle, end, 1);
  const countAfter = Math.min(after.length, Math.max(Math.floor(limit / 2), limit - before.length));
  const countBefore = Math.min(before.length, limit - countAfter);
  const selected = [...before.slice(0, countBefore).reverse(), ...after.slice(0, countAfter)];
  return {
    operations: selected.map((operation) => operationAt(operation, time)),
    earlier: (key === '' ? middle - operations.start : before.length) - countBefore,
    later: (key === '' ? end - middle : after.length) - countAfter,
    conflict: conflictAt(checker, time),
    firstChecks: [...checker.firstChecks]
      .filter(([, check]) => check.time < time)
      .map(([finding, check]) => ({ finding, time: check.time, operation: operationAt(check.operation, time) })),
  };
}

function conflictAt({ conflict }: ClientChecker, time: SimTime): HistoryPage['conflict'] {
  if (conflict === undefined || conflict.time >= time) return undefined;
  return { ...conflict, operations: conflict.operations.map((operation) => operationAt(operation, time)) };
}

function touches({ action: { request } }: Operation, prefix: Bytes): boolean {
  if (request.type === 'put') return request.key.startsWith(prefix);
  if (request.type === 'txn') return rangesOf(request).some((range) => overlaps(range, prefix));
  return (request.type === 'range' || request.type === 'deleteRange') && overlaps(request, prefix);
}

function overlaps(range: ModelKeyRange, prefix: Bytes): boolean {
  return range.key.startsWith(prefix) || contains(range, prefix);
}

function operationAt(operation: Operation, time: SimTime): HistoryOperation {
  const { call, client, text, request } = operation.action;
  const { called, returned, point } = operation;
  const outcome = returned < time ? operation.outcome : undefined;
  const status = statusOf(operation, outcome);
  const isPlaced = point !== undefined && point.at < time && (status !== 'ok' || point.at <= returned);
  return {
    call,
    client,
    text,
    request,
    called,
    returned: outcome === undefined ? undefined : returned,
    outcome,
    status,
    member: outcome === undefined ? 0 : (operation.server?.member ?? 0),
    point: isPlaced ? point : undefined,
    staleness: outcome === undefined ? undefined : operation.staleness,
    discardedBy: operation.discardedBy,
  };
}

function statusOf({ action, point }: Operation, outcome: OperationOutcome | undefined): HistoryOperation['status'] {
  if (outcome === undefined) return 'open';
  if (outcome.type === 'ok') return 'ok';
  const access = accessOf(action.request);
  const isRefused = outcome.type === 'error' && isRefusal(outcome.error) && point === undefined;
  return access === 'read' || access === 'serializable' || isRefused ? 'failed' : 'unknown';
}

/** The gRPC codes and errors after which a write certainly has no effect. A write that exceeds the quota may have been applied. */
const REFUSAL_CODES = ['InvalidArgument', 'NotFound', 'OutOfRange', 'FailedPrecondition', 'PermissionDenied', 'Unauthenticated'];
const REFUSALS: readonly ApiError['code'][] = ['noLeader', 'proposalDropped', 'tooManyRequests', 'corrupt', 'receivedTooLarge'];

export function isRefusal(error: ApiError): boolean {
  return REFUSALS.includes(error.code) || REFUSAL_CODES.includes(describeApiError(error).grpc);
}

/** The number of keys with a retained operation whose response could not be checked. */
export function countUndecidedKeys({ byCall }: ClientChecker): number {
  const keys = new Set<Bytes>();
  for (const { isUndecided, action } of byCall.values()) if (isUndecided && 'key' in action.request) keys.add(action.request.key);
  return keys.size;
}
