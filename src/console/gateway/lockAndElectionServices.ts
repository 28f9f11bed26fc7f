/**
 * The server-side lock and election services. They use the same transactions and watches as `lock` and `elect`, on leases that the
 * client holds.
 *
 * @see etcd-io/etcd:server/etcdserver/api/v3lock, v3election; client/v3/concurrency
 */
import { type Bytes, formatSigned, type Id64, ok, type Result, ZERO_ID } from '../../base/index.ts';
import type { ApiError } from '../../engine/server/api/errors.ts';
import type {
  KeyValue,
  RangeRequest,
  ResponseHeader,
  TxnOperation,
  TxnRequest,
  UnaryRequest,
  WatchResponse,
} from '../../engine/server/api/index.ts';
import type { ProtoMessage } from '../../engine/server/codec/descriptor.ts';
import { defaultDelete, defaultPut, defaultWatch, rangeRequest } from '../program/defaultRequests.ts';
import { type Connection, callOrInterrupt, INTERRUPTED, type ResponseTo, type Steps } from '../program/effects.ts';
import { keyRange } from '../program/keyRange.ts';
import { connectionEnd, type HttpEnd } from './httpTypes.ts';
import {
  type AcquireRequest,
  CampaignRequest,
  CampaignResponse,
  HeaderResponse,
  type LeaderKey,
  LeaderRequest,
  LeaderResponse,
  LockRequest,
  LockResponse,
  ProclaimRequest,
  ResignRequest,
  UnlockRequest,
} from './lockMessages.ts';
import { type GrpcStatus, grpcStatusOf, UNKNOWN } from './responses.ts';
import { STREAM_DONE, type StreamEnd } from './streams.ts';

/** The result of a call. These services return client library errors, which gRPC reports with the code Unknown. */
export type ConcurrencyResult =
  | { readonly type: 'ok'; readonly message: ProtoMessage; readonly value: unknown }
  | { readonly type: 'error'; readonly status: GrpcStatus }
  | { readonly type: 'end'; readonly end: HttpEnd };
type Failure = Exclude<ConcurrencyResult, { readonly type: 'ok' }>;

export interface ConcurrencyMethod {
  readonly message: ProtoMessage;
  readonly handle: (connection: Connection, args: unknown) => Steps<ConcurrencyResult>;
}

function method<T>(
  message: ProtoMessage<T>,
  answer: (connection: Connection, args: T) => Steps<ConcurrencyResult>,
): ConcurrencyMethod {
  return { message, handle: (connection, args) => answer(connection, args as T) }; // decoded with this message type
}

/** Keyed by the path after `/v3`. */
export const CONCURRENCY_METHODS: ReadonlyMap<string, ConcurrencyMethod> = new Map([
  ['/lock/lock', method(LockRequest, lock)],
  ['/lock/unlock', method(UnlockRequest, unlock)],
  ['/election/campaign', method(CampaignRequest, campaign)],
  ['/election/proclaim', method(ProclaimRequest, proclaim)],
  ['/election/leader', method(LeaderRequest, leader)],
  ['/election/resign', method(ResignRequest, resign)],
]);

/** The TTL in seconds of the lease granted to a client that supplies none. */
const SESSION_TTL = 60;

function* lock(connection: Connection, request: AcquireRequest): Steps<ConcurrencyResult> {
  const lease = yield* session(connection, request.lease);
  if (!lease.ok) return lease.error;
  const prefix = `${request.name}/`;
  const key = prefix + signedHex(lease.value);
  const owner = rangeUnder(prefix, { sortTarget: 'create', sortOrder: 'ascend', limit: 1 });
  const putResult = yield* callMember(connection, putCandidateKey(key, '', lease.value, [owner]));
  if (!putResult.ok) return putResult.error;
  const [ownKeyResponse, oldest] = putResult.value.responses;
  const revision =
    ownKeyResponse?.type === 'range' ? (ownKeyResponse.kvs[0]?.createRevision ?? 0) : putResult.value.header.revision;
  const isOwner = oldest?.type === 'range' && (oldest.kvs.length === 0 || oldest.kvs[0]?.createRevision === revision);
  if (isOwner) return okResult(LockResponse, { header: putResult.value.header, key });
  const waitResult = yield* waitForOthers(connection, prefix, revision - 1);
  if (!waitResult.ok) {
    yield* callMember(connection, defaultDelete(key));
    return waitResult.error;
  }
  const recheck = yield* callMember(connection, rangeRequest(key, ''));
  if (!recheck.ok) return recheck.error;
  if (recheck.value.kvs.length === 0) return unknownError('mutex: session is expired');
  return okResult(LockResponse, { header: recheck.value.header, key });
}

function* unlock(connection: Connection, { key }: { readonly key: Bytes }): Steps<ConcurrencyResult> {
  const deleteResult = yield* callMember(connection, defaultDelete(key));
  return deleteResult.ok ? okResult(HeaderResponse, { header: deleteResult.value.header }) : deleteResult.error;
}

function* campaign(connection: Connection, request: AcquireRequest & { readonly value: Bytes }): Steps<ConcurrencyResult> {
  const { name, value } = request;
  const lease = yield* session(connection, request.lease);
  if (!lease.ok) return lease.error;
  const key = `${name}/${signedHex(lease.value)}`;
  const putResult = yield* callMember(connection, putCandidateKey(key, value, lease.value, []));
  if (!putResult.ok) return putResult.error;
  const { header, responses } = putResult.value;
  const [ownKeyResponse] = responses;
  const before = ownKeyResponse?.type === 'range' ? ownKeyResponse.kvs[0] : undefined;
  const revision = before?.createRevision ?? header.revision;
  if (before !== undefined && before.value !== value) {
    const updated = yield* updateLeaderValue(connection, key, revision, value, lease.value);
    if (!updated.ok) return updated.error;
  }
  const waitResult = yield* waitForOthers(connection, `${name}/`, revision - 1);
  if (!waitResult.ok) {
    if (waitResult.error.type === 'end' && waitResult.error.end === 'interrupted')
      yield* callMember(connection, ifCreated(key, revision, [defaultDelete(key)], []));
    return waitResult.error;
  }
  return okResult(CampaignResponse, { header, leader: { name, key, rev: revision, lease: lease.value } });
}

interface LeaderArgument {
  readonly leader: LeaderKey | undefined;
}

function* proclaim(
  connection: Connection,
  { leader: leaderKey, value }: LeaderArgument & { readonly value: Bytes },
): Steps<ConcurrencyResult> {
  if (leaderKey === undefined) return unknownError('"leader" field must be provided');
  const lease = yield* session(connection, leaderKey.lease);
  if (!lease.ok) return lease.error;
  const updated = yield* updateLeaderValue(connection, leaderKey.key, leaderKey.rev, value, lease.value);
  return updated.ok ? okResult(HeaderResponse, { header: updated.value }) : updated.error;
}

function* leader(connection: Connection, { name }: { readonly name: Bytes }): Steps<ConcurrencyResult> {
  const found = yield* callMember(connection, leaderOf(`${name}/`));
  if (!found.ok) return found.error;
  const { header, kvs } = found.value;
  return kvs[0] === undefined ? unknownError('election: no leader') : okResult(LeaderResponse, { header, kv: kvs[0] });
}

function* resign(connection: Connection, { leader: leaderKey }: LeaderArgument): Steps<ConcurrencyResult> {
  if (leaderKey === undefined) return unknownError('"leader" field must be provided');
  const lease = yield* session(connection, leaderKey.lease);
  if (!lease.ok) return lease.error;
  const done = yield* callMember(connection, ifCreated(leaderKey.key, leaderKey.rev, [defaultDelete(leaderKey.key)], []));
  return done.ok ? okResult(HeaderResponse, { header: done.value.header }) : done.error;
}

/** Receives the messages of a stream, independent of their encoding. */
export interface MessageSink {
  show<T>(message: ProtoMessage<T>, value: NoInfer<T>): Steps<void>;
}

/** Streams each leader and each of its proclamations. */
export function observeElection(connection: Connection, name: Bytes): (sink: MessageSink) => Steps<StreamEnd> {
  const prefix = `${name}/`;
  return function* (sink) {
    const show = (header: ResponseHeader, kv: KeyValue) => sink.show(LeaderResponse, { header, kv });
    for (let stream = 1; ;) {
      const found = yield* callMember(connection, leaderOf(prefix));
      if (!found.ok) return found.error;
      let { header } = found.value;
      let [kv] = found.value.kvs;
      if (kv === undefined) {
        const { key, rangeEnd } = keyRange(prefix, true, false, '');
        const first = yield* waitForEvent(connection, stream++, { key, rangeEnd, startRevision: header.revision }, 'put');
        if (!first.ok) return first.error;
        kv = first.value.kv;
        header = { ...first.value.header, revision: kv.modRevision };
      }
      yield* show(header, kv);
      const watchStream = stream++;
      yield* openWatch(connection, watchStream, { key: kv.key, rangeEnd: '', startRevision: header.revision + 1 });
      for (let isDeleted = false; !isDeleted;) {
        const message = yield* nextMessage(watchStream);
        if (!message.ok) return message.error.type === 'end' ? message.error : STREAM_DONE;
        for (const event of message.value.events) {
          if (event.type === 'delete') {
            isDeleted = true;
            break;
          }
          yield* show({ ...message.value.header, revision: event.kv.modRevision }, event.kv);
        }
      }
      yield { type: 'close', stream: watchStream };
    }
  };
}

/** Returns the client's lease, or grants a new one, which expires because nothing keeps it alive. */
function* session(connection: Connection, supplied: Id64): Steps<Result<Id64, Failure>> {
  if (supplied !== ZERO_ID) return ok(supplied);
  const granted = yield* callMember(connection, { type: 'leaseGrant', id: ZERO_ID, ttl: SESSION_TTL });
  return granted.ok ? ok(granted.value.id) : granted;
}

function* updateLeaderValue(
  connection: Connection,
  key: Bytes,
  revision: number,
  value: Bytes,
  lease: Id64,
): Steps<Result<ResponseHeader, Failure>> {
  const updated = yield* callMember(connection, ifCreated(key, revision, [defaultPut(key, value, lease)], []));
  if (!updated.ok) return updated;
  return updated.value.succeeded ? ok(updated.value.header) : { ok: false, error: unknownError('election: not leader') };
}

/** Waits until all older keys under the prefix are deleted. Catches interrupts, so the caller can clean up after a disconnect. */
function* waitForOthers(connection: Connection, prefix: Bytes, maxCreateRevision: number): Steps<Result<undefined, Failure>> {
  yield { type: 'catchInterrupt' };
  for (let stream = 1; ; stream++) {
    const newest = rangeUnder(prefix, { sortTarget: 'create', sortOrder: 'descend', limit: 1, maxCreateRevision });
    const found = yield* callMember(connection, newest);
    if (!found.ok) return found;
    const [before] = found.value.kvs;
    if (before === undefined) return ok(undefined);
    const range = { key: before.key, rangeEnd: '', startRevision: found.value.header.revision };
    const deleteEvent = yield* waitForEvent(connection, stream, range, 'delete');
    if (!deleteEvent.ok) return deleteEvent;
  }
}

interface WatchRange {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  readonly startRevision: number;
}

/** Watches for the first event of a type. */
function* waitForEvent(
  connection: Connection,
  stream: number,
  range: WatchRange,
  type: 'put' | 'delete',
): Steps<Result<{ readonly kv: KeyValue; readonly header: ResponseHeader }, Failure>> {
  yield* openWatch(connection, stream, range);
  for (;;) {
    const message = yield* nextMessage(stream);
    if (!message.ok) return message;
    const event = message.value.events.find((one) => one.type === type);
    if (event === undefined) continue;
    yield { type: 'close', stream };
    return ok({ kv: event.kv, header: message.value.header });
  }
}

function* openWatch(connection: Connection, stream: number, { key, rangeEnd, startRevision }: WatchRange): Steps<void> {
  yield { type: 'open', stream, connection, request: defaultWatch(key, rangeEnd, startRevision), requireLeader: false };
}

function* nextMessage(stream: number): Steps<Result<WatchResponse, Failure>> {
  for (;;) {
    const reply = yield { type: 'receive', input: false };
    if (reply.type === 'interrupted') return { ok: false, error: CLIENT_GONE };
    if (reply.type !== 'event' || reply.stream !== stream) continue;
    const { event } = reply;
    if (event.type === 'end') return { ok: false, error: toFailure(event.error ?? { code: 'watchCanceled' }) };
    if (event.response.type !== 'watch') continue;
    if (event.response.compactRevision > 0) return { ok: false, error: toFailure({ code: 'compacted' }) };
    if (event.response.canceled) return { ok: false, error: unknownError(event.response.cancelReason) };
    return ok(event.response);
  }
}

function* callMember<R extends UnaryRequest>(connection: Connection, request: R): Steps<Result<ResponseTo<R>, Failure>> {
  const outcome = yield* callOrInterrupt(connection, request, undefined);
  if (outcome === INTERRUPTED) return { ok: false, error: CLIENT_GONE };
  return outcome.ok ? ok(outcome.response) : { ok: false, error: toFailure(outcome.error) };
}

/** The client has disconnected. */
const CLIENT_GONE: Failure = { type: 'end', end: 'interrupted' };

function toFailure(error: ApiError): Failure {
  const end = connectionEnd(error.code);
  if (end !== undefined) return { type: 'end', end };
  // The member calls itself in-process, so there is no gRPC size limit; such a request exceeds the Raft request limit instead.
  const status = grpcStatusOf(error.code === 'receivedTooLarge' ? { code: 'requestTooLarge' } : error);
  // A deadline is not an etcd error, so it keeps its gRPC code.
  return error.code === 'deadlineExceeded' ? { type: 'error', status } : unknownError(status.message);
}

function unknownError(message: Bytes): Failure & { readonly type: 'error' } {
  return { type: 'error', status: { code: UNKNOWN, message } };
}

function okResult<T>(message: ProtoMessage<T>, value: NoInfer<T>): ConcurrencyResult {
  return { type: 'ok', message, value };
}

function leaderOf(prefix: Bytes): RangeRequest {
  return rangeUnder(prefix, { sortTarget: 'create', sortOrder: 'ascend', limit: 1 });
}

function rangeUnder(prefix: Bytes, options: Partial<RangeRequest>): RangeRequest {
  return { ...rangeRequest('', ''), ...keyRange(prefix, true, false, ''), ...options };
}

/** Creates a candidate's key, or reads it if it already exists. */
function putCandidateKey(key: Bytes, value: Bytes, lease: Id64, more: readonly TxnOperation[]): TxnRequest {
  return ifCreated(key, 0, [defaultPut(key, value, lease), ...more], [rangeRequest(key, ''), ...more]);
}

function ifCreated(
  key: Bytes,
  createRevision: number,
  success: readonly TxnOperation[],
  failure: readonly TxnOperation[],
): TxnRequest {
  return { type: 'txn', compare: [{ key, rangeEnd: '', result: 'equal', target: 'create', createRevision }], success, failure };
}

/** Formats a lease ID with Go's `%x`. */
function signedHex(lease: Id64): string {
  return BigInt(formatSigned(lease)).toString(16);
}
