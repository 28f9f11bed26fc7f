/** The sequential specification of etcd's KV service: executes ranges, puts, deletes and transactions on the model store. */
import { type Bytes, chunkPush, type Id64, ZERO_ID } from '../../../base/index.ts';
import type { Compare, KeyValue, RangeRequest, TxnOperation, TxnRequest } from '../../../engine/server/index.ts';
import { type AppliedEntry, addVersion, type ModelKeyRange, type ModelStore, pairAt, pairsAt, revisionOf } from './modelStore.ts';

/** A response without its header. */
export type ModelResponse =
  | { readonly type: 'range'; readonly kvs: readonly KeyValue[]; readonly more: boolean; readonly count: number }
  | { readonly type: 'put'; readonly prevKv: KeyValue | undefined }
  | { readonly type: 'deleteRange'; readonly deleted: number; readonly prevKvs: readonly KeyValue[] }
  | { readonly type: 'txn'; readonly succeeded: boolean; readonly responses: readonly ModelResponse[] }
  /** Only its revision is checked. */
  | { readonly type: 'other' };

/** The errors that follow from the state of the store. */
export const STATE_ERRORS = ['keyNotFound', 'leaseNotFound', 'leaseExists', 'compacted', 'futureRevision'] as const;
export type StateError = (typeof STATE_ERRORS)[number];

/** The state that a request runs against. */
export interface RequestContext {
  readonly store: ModelStore;
  /** The revision before the request. */
  readonly revision: number;
  /** The entry of a write. Its changes get the next revision. */
  readonly entry?: AppliedEntry;
  /** Omitted: unknown, so no request fails because of it. */
  readonly compactRevision?: number;
  readonly leases?: ReadonlyMap<Id64, unknown>;
}

/** Executes a request, unless it fails. Undefined if it reads a revision that the model no longer has. */
export function execute(execution: RequestContext, request: TxnOperation): ModelResponse | StateError | undefined {
  const steps = stepsOf(execution, request);
  for (const step of steps) {
    const error = errorOf(execution, step, step === request);
    if (error !== undefined) return error;
  }
  const oldest = execution.store.revisions.start;
  if (steps.some((step) => step.type === 'range' && step.revision > 0 && step.revision < oldest)) return undefined;
  return resultOf(execution, request);
}

/** Deletes keys in the execution's revision. */
export function deleteKeys(execution: RequestContext, keys: readonly Bytes[]): void {
  const modRevision = execution.revision + 1;
  for (const key of keys) write(execution, { key, createRevision: 0, modRevision, version: 0, value: '', lease: ZERO_ID });
}

/** The operations on the branches that will be taken. */
function stepsOf(execution: RequestContext, request: TxnOperation): readonly TxnOperation[] {
  if (request.type !== 'txn') return [request];
  return (succeeds(execution, request) ? request.success : request.failure).flatMap((step) => stepsOf(execution, step));
}

function errorOf(execution: RequestContext, step: TxnOperation, isStandalone: boolean): StateError | undefined {
  const { store, revision, compactRevision, leases } = execution;
  if (step.type === 'range') {
    if (step.revision > revision) return 'futureRevision';
    // Inside a transaction, etcd compares even a negative revision with the compact revision.
    const isPast = step.revision > 0 || (step.revision < 0 && !isStandalone);
    return isPast && compactRevision !== undefined && step.revision < compactRevision ? 'compacted' : undefined;
  }
  if (step.type !== 'put') return undefined;
  const lacksLease = step.lease !== ZERO_ID && leases?.has(step.lease) === false;
  const lacksKey = (step.ignoreValue || step.ignoreLease) && pairAt(store, step.key, revision) === undefined;
  if (lacksLease && (isStandalone || !lacksKey)) return 'leaseNotFound';
  return lacksKey ? 'keyNotFound' : undefined;
}

function resultOf(execution: RequestContext, request: TxnOperation): ModelResponse {
  const { store, revision, entry } = execution;
  // A write sees its own changes.
  const current = entry === undefined ? revision : revisionOf(store);
  switch (request.type) {
    case 'range':
      return select(request, pairsAt(store, request, request.revision > 0 ? request.revision : current));
    case 'put': {
      const { key, ignoreValue, ignoreLease } = request;
      const before = pairAt(store, key, current);
      // As in etcd, the put is skipped if the same transaction has deleted the key whose value or lease it keeps.
      if (before === undefined && (ignoreValue || ignoreLease)) return { type: 'put', prevKv: undefined };
      write(execution, {
        key,
        createRevision: before?.createRevision ?? revision + 1,
        modRevision: revision + 1,
        version: (before?.version ?? 0) + 1,
        value: ignoreValue && before !== undefined ? before.value : request.value,
        lease: ignoreLease && before !== undefined ? before.lease : request.lease,
      });
      return { type: 'put', prevKv: request.prevKv ? before : undefined };
    }
    case 'deleteRange': {
      const pairs = pairsAt(store, request, current);
      const keys = pairs.map(({ key }) => key);
      deleteKeys(execution, keys);
      return { type: 'deleteRange', deleted: pairs.length, prevKvs: request.prevKv ? pairs : [] };
    }
    case 'txn': {
      const succeeded = succeeds(execution, request);
      const responses = (succeeded ? request.success : request.failure).map((step) => resultOf(execution, step));
      return { type: 'txn', succeeded, responses };
    }
    case 'empty':
      return { type: 'other' };
  }
}

function write({ store, revision, entry }: RequestContext, version: KeyValue): void {
  if (entry !== undefined && revisionOf(store) === revision) chunkPush(store.revisions, { entry, changes: [] });
  addVersion(store, version);
}

const SORT_FIELDS = { key: 'key', version: 'version', create: 'createRevision', mod: 'modRevision', value: 'value' } as const;

/** Applies a range's filters, order and limit. */
function select(request: RangeRequest, pairs: readonly KeyValue[]): ModelResponse {
  const count = pairs.length;
  if (request.countOnly) return { type: 'range', kvs: [], more: false, count };
  const matching = pairs.filter(
    ({ modRevision, createRevision }) =>
      isWithin(modRevision, request.minModRevision, request.maxModRevision) &&
      isWithin(createRevision, request.minCreateRevision, request.maxCreateRevision),
  );
  const field = SORT_FIELDS[request.sortTarget];
  const sign = request.sortOrder === 'descend' ? -1 : 1;
  if (matching.length > 1) matching.sort((a, b) => sign * order(a[field], b[field]));
  const kvs = request.limit > 0 ? matching.slice(0, request.limit) : matching;
  const more = kvs.length < matching.length;
  return { type: 'range', kvs: request.keysOnly ? kvs.map((pair) => ({ ...pair, value: '' })) : kvs, more, count };
}

/** A bound of 0 is unset. */
function isWithin(value: number, min: number, max: number): boolean {
  return value >= min && (max === 0 || value <= max);
}

/** All conditions, even those of nested transactions, see the state before the request. */
function succeeds({ store, revision }: RequestContext, { compare }: TxnRequest): boolean {
  return compare.every((condition) => {
    const pairs = pairsAt(store, condition, revision);
    if (pairs.length === 0) return condition.target !== 'value' && holds(condition, ABSENT);
    return pairs.every((pair) => holds(condition, pair));
  });
}

const ABSENT: KeyValue = { key: '', createRevision: 0, modRevision: 0, version: 0, value: '', lease: ZERO_ID };
const WANTED_ORDERS = { equal: [0], notEqual: [-1, 1], less: [-1], greater: [1] };

function holds(condition: Compare, pair: KeyValue): boolean {
  return WANTED_ORDERS[condition.result].includes(orderAgainst(condition, pair));
}

function orderAgainst(condition: Compare, pair: KeyValue): number {
  switch (condition.target) {
    case 'version':
      return order(pair.version, condition.version);
    case 'create':
      return order(pair.createRevision, condition.createRevision);
    case 'mod':
      return order(pair.modRevision, condition.modRevision);
    case 'value':
      return order(pair.value, condition.value);
    case 'lease':
      return order(signed(pair.lease), signed(condition.lease));
  }
}

function signed(id: Id64): bigint {
  return BigInt.asIntN(64, BigInt(`0x${id}`));
}

function order<T extends number | bigint | Bytes>(a: T, b: T): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The key ranges that a request compares, reads or writes, on any branch. */
export function rangesOf(request: TxnOperation): readonly ModelKeyRange[] {
  if (request.type === 'empty') return [];
  if (request.type === 'txn') return [...request.compare, ...[...request.success, ...request.failure].flatMap(rangesOf)];
  return [request.type === 'put' ? { key: request.key, rangeEnd: '' } : request];
}
