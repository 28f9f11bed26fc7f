/**
 * Validates and executes transactions, puts and deletes (etcd-io/etcd:server/etcdserver/api/v3rpc/key.go and
 * server/etcdserver/txn/txn.go).
 */
import { assert, type Bytes, fail, ok, type Result, unreachable, ZERO_ID } from '../../../base/index.ts';
import {
  beginWrite,
  checkRevision,
  compactRevision,
  compareHolds,
  type DeleteResult,
  endWrite,
  getKey,
  type Kv,
  type KvWrite,
  type PutError,
  type PutResult,
  range,
  writeDelete,
  writePut,
  writeRange,
  writeRevision,
} from '../../kv/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type {
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  ResponseHeader,
  TxnOperation,
  TxnOperationResponse,
  TxnRequest,
  TxnResponse,
} from '../api/index.ts';
import { type Counters, countStoreTxn, createStoreTxnStats, type StoreTxnStats } from '../localState/metricCounters.ts';
import { moveKey } from '../stateMachine/leases.ts';
import type { StateMachine } from '../stateMachine/stateMachine.ts';

/** etcd: DefaultMaxTxnOps. */
const MAX_OPERATIONS = 128;

/** Validates a transaction without reading the store. @param maxOps the limit on operations in each list */
export function checkTxnRequest(txn: TxnRequest, maxOps = MAX_OPERATIONS): ApiErrorCode | undefined {
  return checkLists(txn, maxOps) ?? findDuplicate(txn.success) ?? findDuplicate(txn.failure);
}

/** Validates a put without reading the store. */
export function checkPutRequest(request: PutRequest): ApiErrorCode | undefined {
  if (request.key === '') return 'emptyKey';
  if (request.ignoreValue && request.value !== '') return 'valueProvided';
  if (request.ignoreLease && request.lease !== ZERO_ID) return 'leaseProvided';
  return undefined;
}

/** Whether both branches contain only ranges, so that no log entry is needed. A nested transaction counts as a write. */
export function isReadOnly({ success, failure }: TxnRequest): boolean {
  return success.every(isRange) && failure.every(isRange);
}

/** Whether all operations are serializable ranges, which this member can serve without contacting the leader. */
export function isSerializable({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].every((operation) => operation.type === 'range' && operation.serializable);
}

/** A state machine with its metric counters. */
type Store = StateMachine & { readonly counters: Counters };

/** Executes a read-only transaction. */
export function readTxn(store: Store, txn: TxnRequest, header: ResponseHeader): Result<TxnResponse, ApiErrorCode> {
  const stats = createStoreTxnStats();
  const result = readBranch(store.kv, txn, header, stats);
  countStoreTxn(store.counters, stats);
  return result;
}

function readBranch(kv: Kv, txn: TxnRequest, header: ResponseHeader, stats: StoreTxnStats): Result<TxnResponse, ApiErrorCode> {
  const succeeded = conditionsHold(kv, txn, stats);
  const branch = succeeded ? txn.success : txn.failure;
  for (const operation of branch) {
    const refusal = operation.type === 'range' ? checkRead(kv, operation) : undefined;
    if (refusal !== undefined) return fail(refusal);
  }
  const responses: TxnOperationResponse[] = [];
  for (const operation of branch) {
    assert(operation.type === 'range', 'a read-only transaction only reads');
    const result = range(kv, operation);
    if (!result.ok) return fail(result.error.code);
    stats.ranges++;
    const { kvs, more, count } = result.value;
    responses.push({ type: 'range', header: innerHeader(header.revision), kvs, more, count });
  }
  return ok({ type: 'txn', header, succeeded, responses });
}

/** Executes a write transaction atomically. `headerNow` builds the outer header after execution. */
export function executeTxn(store: Store, txn: TxnRequest, headerNow: () => ResponseHeader): Result<TxnResponse, ApiErrorCode> {
  // All conditions are evaluated and all selected operations are checked before anything changes.
  const checkStats = createStoreTxnStats();
  const path = choosePath(store.kv, txn, checkStats);
  const refusal = checkPath(store, path, checkStats);
  countStoreTxn(store.counters, checkStats);
  if (refusal !== undefined) return fail(refusal);
  const responses = inWrite(store, (open) => path.steps.map((step) => executeStep(open, step)));
  return ok({ type: 'txn', header: headerNow(), succeeded: path.succeeded, responses });
}

/** Writes a key and attaches it to its lease. */
export function executePut(store: Store, request: PutRequest): Result<PutResult, ApiErrorCode> {
  if (lacksLease(store, request)) return fail('leaseNotFound');
  const result = inWrite(store, (open) => putKey(open, request));
  return result.ok ? result : fail(result.error.code);
}

/** Deletes ranges in one revision and detaches the deleted keys from their leases. */
export function executeDeletes(store: Store, requests: readonly Omit<DeleteRangeRequest, 'type'>[]): readonly DeleteResult[] {
  return inWrite(store, (open) => requests.map((request) => deleteKeys(open, request)));
}

/** An open store write and its operation counts. */
interface OpenWrite {
  readonly store: Store;
  readonly write: KvWrite;
  readonly stats: StoreTxnStats;
}

function inWrite<T>(store: Store, change: (open: OpenWrite) => T): T {
  const open: OpenWrite = { store, write: beginWrite(store.kv), stats: createStoreTxnStats() };
  const result = change(open);
  endWrite(open.write);
  countStoreTxn(store.counters, open.stats);
  return result;
}

function putKey({ store, write, stats }: OpenWrite, request: PutRequest): Result<PutResult, PutError> {
  if (reusesPrevious(request) || request.prevKv) stats.ranges++;
  const result = writePut(write, request);
  if (!result.ok) return result;
  const { kv, prevKv } = result.value;
  moveKey(store.leases, prevKv, kv);
  stats.puts++;
  stats.putSize += kv.key.length + kv.value.length;
  return result;
}

function deleteKeys({ store, write, stats }: OpenWrite, request: Omit<DeleteRangeRequest, 'type'>): DeleteResult {
  if (request.prevKv) stats.ranges++;
  stats.deletes++;
  const result = writeDelete(write, request);
  for (const pair of result.prevKvs) moveKey(store.leases, pair, undefined);
  return result;
}

/** Whether a put names a lease that does not exist. */
function lacksLease({ leases }: StateMachine, { lease }: PutRequest): boolean {
  return lease !== ZERO_ID && !leases.byId.has(lease);
}

/** Whether a put reuses the key's current value or lease. */
function reusesPrevious({ ignoreValue, ignoreLease }: PutRequest): boolean {
  return ignoreValue || ignoreLease;
}

/** Inside a transaction only the revision is filled in. */
function innerHeader(revision: number): ResponseHeader {
  return { clusterId: ZERO_ID, memberId: ZERO_ID, revision, raftTerm: 0 };
}

function isRange(operation: TxnOperation): boolean {
  return operation.type === 'range';
}

/** Checks list lengths and each operation. A nested transaction's budget is its parent's budget less the parent's longest list. */
function checkLists({ compare, success, failure }: TxnRequest, budget: number): ApiErrorCode | undefined {
  const longest = Math.max(compare.length, success.length, failure.length);
  if (longest > budget) return 'tooManyOperations';
  if (compare.some(({ key }) => key === '')) return 'emptyKey';
  for (const operation of [...success, ...failure]) {
    const code = checkOperation(operation, budget - longest);
    if (code !== undefined) return code;
  }
  return undefined;
}

function checkOperation(operation: TxnOperation, budget: number): ApiErrorCode | undefined {
  switch (operation.type) {
    case 'range':
    case 'deleteRange':
      return operation.key === '' ? 'emptyKey' : undefined;
    case 'put':
      return checkPutRequest(operation);
    case 'txn':
      return checkLists(operation, budget);
    case 'empty':
      return 'keyNotFound';
    default:
      return unreachable(operation);
  }
}

/**
 * Detects a key that could be put twice, or both put and deleted. As in etcd, a nested transaction's deletes conflict with later
 * nested transactions and with puts at outer levels, but not with its own puts or those of earlier siblings.
 */
function findDuplicate(operations: readonly TxnOperation[]): ApiErrorCode | undefined {
  return touchedBy(operations) === undefined ? 'duplicateKey' : undefined;
}

interface TouchedKeys {
  readonly puts: ReadonlySet<Bytes>;
  readonly deletes: readonly DeleteRangeRequest[];
}

/** The keys that a branch puts and the ranges that it deletes; undefined if there is a duplicate in it. */
function touchedBy(operations: readonly TxnOperation[]): TouchedKeys | undefined {
  const puts = new Set<Bytes>();
  const deletes = operations.filter((operation) => operation.type === 'deleteRange');
  const mayPut = (key: Bytes) => !puts.has(key) && !deletes.some((range) => contains(range, key));
  for (const operation of operations) {
    if (operation.type !== 'txn') continue;
    const then = touchedBy(operation.success);
    const otherwise = touchedBy(operation.failure);
    if (then === undefined || otherwise === undefined) return undefined;
    // Only one of the branches will be taken: both may put the same key.
    const both = new Set([...then.puts, ...otherwise.puts]);
    for (const key of both) if (!mayPut(key)) return undefined;
    for (const key of both) puts.add(key);
    deletes.push(...then.deletes, ...otherwise.deletes);
  }
  for (const operation of operations) {
    if (operation.type !== 'put') continue;
    if (!mayPut(operation.key)) return undefined;
    puts.add(operation.key);
  }
  return { puts, deletes };
}

/** As in etcd's check, a `rangeEnd` of "\0" is compared as an ordinary key here, although it normally means "no upper bound". */
function contains({ key, rangeEnd }: DeleteRangeRequest, point: Bytes): boolean {
  return rangeEnd === '' ? point === key : point >= key && point < rangeEnd;
}

type Step = RangeRequest | PutRequest | DeleteRangeRequest | Path;

/** The branches that will be taken. */
interface Path {
  readonly type: 'path';
  readonly succeeded: boolean;
  readonly steps: readonly Step[];
}

/** Evaluates the conditions in order, stopping at the first that fails. */
function conditionsHold(kv: Kv, { compare }: TxnRequest, stats: StoreTxnStats): boolean {
  return compare.every((condition) => {
    stats.ranges++;
    return compareHolds(kv, condition);
  });
}

function choosePath(kv: Kv, txn: TxnRequest, stats: StoreTxnStats): Path {
  const succeeded = conditionsHold(kv, txn, stats);
  const steps = (succeeded ? txn.success : txn.failure).map((operation): Step => {
    assert(operation.type !== 'empty', 'an empty operation was rejected by request validation');
    return operation.type === 'txn' ? choosePath(kv, operation, stats) : operation;
  });
  return { type: 'path', succeeded, steps };
}

function checkPath(machine: StateMachine, { steps }: Path, stats: StoreTxnStats): ApiErrorCode | undefined {
  for (const step of steps) {
    let code: ApiErrorCode | undefined;
    if (step.type === 'path') code = checkPath(machine, step, stats);
    else if (step.type === 'put') code = checkPut(machine, step, stats);
    else if (step.type === 'range') code = checkRead(machine.kv, step);
    if (code !== undefined) return code;
  }
  return undefined;
}

/**
 * Checks the revision of a range inside a transaction. A standalone range treats a negative revision as the current one; here it is
 * compared with the compact revision, which is -1 before the first compaction. etcd: checkRange.
 */
function checkRead(kv: Kv, { revision }: RangeRequest): ApiErrorCode | undefined {
  if (revision < 0 && revision < compactRevision(kv)) return 'compacted';
  return checkRevision(kv, revision)?.code;
}

/** Checks a put inside a transaction. Unlike a standalone put, the key is checked before the lease. */
function checkPut(machine: StateMachine, request: PutRequest, stats: StoreTxnStats): ApiErrorCode | undefined {
  if (reusesPrevious(request)) {
    stats.ranges++;
    if (getKey(machine.kv, request.key) === undefined) return 'keyNotFound';
  }
  return lacksLease(machine, request) ? 'leaseNotFound' : undefined;
}

function executeStep(open: OpenWrite, step: Step): TxnOperationResponse {
  const { write } = open;
  switch (step.type) {
    case 'range': {
      open.stats.ranges++;
      const result = writeRange(write, step);
      assert(result.ok, 'the revision was checked before the transaction began');
      const { kvs, more, count } = result.value;
      return { type: 'range', header: innerHeader(writeRevision(write)), kvs, more, count };
    }
    case 'put': {
      const result = putKey(open, step);
      // The put can fail if this transaction deleted the key earlier: as in etcd, the check saw the state before the transaction.
      const prevKv = result.ok && step.prevKv ? result.value.prevKv : undefined;
      return { type: 'put', header: innerHeader(writeRevision(write)), prevKv };
    }
    case 'deleteRange': {
      const { deleted, prevKvs } = deleteKeys(open, step);
      return {
        type: 'deleteRange',
        header: innerHeader(writeRevision(write)),
        deleted,
        prevKvs: step.prevKv ? prevKvs : [],
      };
    }
    case 'path': {
      const responses = step.steps.map((inner) => executeStep(open, inner));
      return { type: 'txn', header: innerHeader(0), succeeded: step.succeeded, responses };
    }
    default:
      return unreachable(step);
  }
}
