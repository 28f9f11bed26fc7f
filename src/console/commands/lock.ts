/**
 * The `lock` and `elect` commands, built from leases, transactions and watches as in etcd's client library. Each candidate puts a
 * key under the name, attached to its lease. The lowest create revision wins, and every other candidate watches its predecessor.
 *
 * @see etcd-io/etcd:client/v3/concurrency/mutex.go, election.go
 */
import {
  assert,
  type Bytes,
  fail,
  formatHex,
  ok,
  type Result,
  readableKey,
  utf8Decode,
  utf8Encode,
  ZERO_ID,
} from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/api/errors.ts';
import type { KeyValue, RangeRequest, RangeResponse, ResponseHeader, TxnRequest } from '../../engine/server/api/index.ts';
import { ELECT, GLOBAL, LOCK } from '../parse/commandTable.ts';
import { boolFlag, durationFlag, intFlag } from '../parse/flags.ts';
import { defaultDelete, defaultPut, defaultWatch, rangeRequest } from '../program/defaultRequests.ts';
import {
  call,
  type ExitCode,
  INTERRUPTED,
  type Interrupted,
  now,
  type Program,
  print,
  printError,
  type Steps,
} from '../program/effects.ts';
import { keyRange } from '../program/keyRange.ts';
import {
  callWithKeepAlive,
  createLeaseKeeper,
  type LeaseKeeper,
  nextKeeperEvent,
  nextStreamEvent,
  openKeeperStream,
  runChildProgram,
} from '../program/leaseKeepAlive.ts';
import { execute } from './builtInPrograms.ts';
import { openClient } from './clientSetup.ts';
import {
  type ClientConfig,
  type CommandContext,
  display,
  EXIT,
  exitForError,
  exitWithError,
  exitWithUsage,
  timestamp,
} from './commandHelpers.ts';

/** The TTL of an election's lease, in seconds. */
const ELECT_TTL = 60;
/** The TTL used when `--ttl` is 0 or less. */
const DEFAULT_TTL = 60;

/** The reason a candidate failed to acquire the lock or win the election. */
type AcquireFailure = ApiError | Interrupted | 'sessionExpired';

/** A candidate's own key. */
interface Candidate {
  readonly key: Bytes;
  /** Its create revision. */
  readonly revision: number;
  /** The header of the response that confirmed the key. */
  readonly header: ResponseHeader;
}

/** `lock NAME [CMD …]`: holds until an interrupt or while a command runs, then releases. */
export function* lock(context: CommandContext): Steps<ExitCode> {
  const [name, ...command] = context.args;
  if (name === undefined)
    return yield* exitWithUsage(context, 'lock takes a lock name argument and an optional command to execute');
  const session = yield* openSession(context, `lock ${name}`, intFlag(context.flags, LOCK.ttl));
  if (!session.ok) return session.error;
  const { client, keeper } = session.value;
  const prefix = `${name}/`;
  const held = yield* acquire(keeper, prefix);
  if (!held.ok) return yield* exitForFailure(client, held.error);
  if (command.length > 0) return yield* runHolding(context, keeper, held.value, command);
  if (context.options.hasExternalChild === true) {
    yield* print(utf8Encode(JSON.stringify(childVariables(held.value))));
    while ((yield* nextKeeperEvent(keeper)).type !== 'interrupted');
    return yield* release(client, keeper, held.value.key);
  }
  const exit = yield* showKey(client, keeper, held.value.key, 'lock lost on init');
  if (exit !== undefined) return exit;
  if (!(yield* hold(keeper))) return yield* exitWithError(EXIT.error, 'session expired');
  return yield* release(client, keeper, held.value.key);
}

/** `elect NAME VALUE`: campaigns, leads until an interrupt, resigns. `elect -l NAME`: shows each leader. */
export function* elect(context: CommandContext): Steps<ExitCode> {
  const [name, proposal, ...more] = context.args;
  if (name === undefined || more.length > 0)
    return yield* exitWithUsage(context, 'elect takes one election name argument and an optional proposal argument');
  const listens = boolFlag(context.flags, ELECT.listen);
  if (listens && proposal !== undefined) return yield* exitWithUsage(context, 'proposal given but -l is set');
  if (!listens && proposal === undefined) return yield* exitWithUsage(context, 'no proposal argument but -l not set');
  const session = yield* openSession(context, listens ? `elect -l ${name}` : `elect ${name} ${proposal}`, ELECT_TTL);
  if (!session.ok) return session.error;
  const { client, keeper } = session.value;
  const prefix = `${name}/`;
  if (proposal === undefined) return yield* observe(client, keeper, prefix);
  const elected = yield* campaign(keeper, prefix, proposal);
  if (!elected.ok) return yield* exitForFailure(client, elected.error);
  const exit = yield* showKey(client, keeper, elected.value.key, undefined);
  if (exit !== undefined) return exit;
  if (!(yield* hold(keeper))) return yield* exitWithError(EXIT.error, 'elect: session expired');
  return yield* release(client, keeper, elected.value.key, elected.value.revision);
}

/** Logs the client library's warning about a TTL that is not positive. */
function* logInvalidTtl(context: CommandContext): Steps<void> {
  const head = `{"level":"warn","ts":"${yield* timestamp(context)}","logger":"etcd-client","caller":"concurrency/session.go:133"`;
  const fields = `"msg":"WithTTL(): TTL should be > 0, preserving current TTL","current-session-ttl":${DEFAULT_TTL}`;
  yield* printError(`${head},${fields}}\n`);
}

/** Opens a client, grants a lease and starts keeping it alive. The lease is never revoked; it expires after the command exits. */
function* openSession(
  context: CommandContext,
  command: Bytes,
  ttl: number,
): Steps<Result<{ readonly client: ClientConfig; readonly keeper: LeaseKeeper }, ExitCode>> {
  const opened = yield* openClient(context);
  if (!opened.ok) return opened;
  const client = { ...opened.value, command: readableKey(command) };
  if (ttl <= 0) yield* logInvalidTtl(context);
  const request = { type: 'leaseGrant', id: ZERO_ID, ttl: ttl > 0 ? ttl : DEFAULT_TTL } as const;
  const granted = yield* call(client, request, undefined);
  if (!granted.ok) return fail(yield* exitForError(client, 'leaseGrant', granted.error, undefined));
  yield { type: 'catchInterrupt' };
  const dialTimeout = durationFlag(client.flags, GLOBAL.dialTimeout);
  return ok({ client, keeper: createLeaseKeeper(client, granted.response.id, dialTimeout, yield* now()) });
}

/** Puts the candidate's key and waits until it is the oldest. */
function* acquire(keeper: LeaseKeeper, prefix: Bytes): Steps<Result<Candidate, AcquireFailure>> {
  const key = prefix + formatHex(keeper.lease);
  const owner = rangeOf(prefix, { sortTarget: 'create', sortOrder: 'ascend', limit: 1 });
  const putResult = yield* putCandidateKey(keeper, key, '', [owner]);
  if (!putResult.ok) return putResult;
  const { candidate, response } = putResult.value;
  const first = response.responses[1];
  assert(first?.type === 'range', 'the owner was asked for');
  const isOwner = first.kvs.length === 0 || first.kvs[0]?.createRevision === candidate.revision;
  if (isOwner) return ok(candidate);
  const waitResult = yield* waitForOthers(keeper, prefix, candidate.revision - 1);
  if (!waitResult.ok) return yield* withdraw(keeper, key, waitResult.error);
  const recheck = yield* callWithKeepAlive(keeper, readKey(key));
  if (recheck === INTERRUPTED) return yield* withdraw(keeper, key, INTERRUPTED);
  if (!recheck.ok) return yield* withdraw(keeper, key, recheck.error);
  // The lease expired during the wait, which deleted the key.
  if (recheck.response.kvs.length === 0) return fail('sessionExpired');
  return ok({ ...candidate, header: recheck.response.header });
}

function* campaign(keeper: LeaseKeeper, prefix: Bytes, proposal: Bytes): Steps<Result<Candidate, AcquireFailure>> {
  const key = prefix + formatHex(keeper.lease);
  const putResult = yield* putCandidateKey(keeper, key, proposal, []);
  if (!putResult.ok) return putResult;
  const { candidate } = putResult.value;
  const waitResult = yield* waitForOthers(keeper, prefix, candidate.revision - 1);
  if (waitResult.ok) return ok(candidate);
  return waitResult.error === INTERRUPTED ? yield* withdraw(keeper, key, waitResult.error) : fail(waitResult.error);
}

/** Creates the candidate's key with the session's lease, or reads it if it already exists. */
function* putCandidateKey(keeper: LeaseKeeper, key: Bytes, value: Bytes, more: readonly RangeRequest[]) {
  const request: TxnRequest = {
    type: 'txn',
    compare: [{ key, rangeEnd: '', result: 'equal', target: 'create', createRevision: 0 }],
    success: [defaultPut(key, value, keeper.lease), ...more],
    failure: [readKey(key), ...more],
  };
  const outcome = yield* callWithKeepAlive(keeper, request);
  if (outcome === INTERRUPTED) return fail<AcquireFailure>(INTERRUPTED);
  if (!outcome.ok) return fail<AcquireFailure>(outcome.error);
  const { response } = outcome;
  const [ownKeyResponse] = response.responses;
  const found = ownKeyResponse?.type === 'range' ? ownKeyResponse.kvs[0] : undefined;
  const revision = found?.createRevision ?? response.header.revision;
  return ok({ candidate: { key, revision, header: response.header }, response });
}

/** Waits until all older keys under the prefix are deleted, watching the newest of them each time. */
function* waitForOthers(keeper: LeaseKeeper, prefix: Bytes, maxCreateRevision: number): Steps<Result<undefined, AcquireFailure>> {
  for (;;) {
    const newest = rangeOf(prefix, { sortTarget: 'create', sortOrder: 'descend', limit: 1, maxCreateRevision });
    const found = yield* callWithKeepAlive(keeper, newest);
    if (found === INTERRUPTED) return fail(INTERRUPTED);
    if (!found.ok) return fail(found.error);
    const [before] = found.response.kvs;
    if (before === undefined) return ok(undefined);
    const waitFailure = yield* waitForDelete(keeper, before.key, found.response.header.revision);
    if (waitFailure !== undefined) return fail(waitFailure);
  }
}

function* waitForDelete(keeper: LeaseKeeper, key: Bytes, startRevision: number): Steps<AcquireFailure | undefined> {
  const stream = yield* openKeeperStream(keeper, defaultWatch(key, '', startRevision));
  for (;;) {
    const event = yield* nextStreamEvent(keeper, stream);
    const endReason = endOf(event);
    const isDeleted =
      event !== INTERRUPTED &&
      event.type === 'message' &&
      event.response.type === 'watch' &&
      event.response.events.some(({ type }) => type === 'delete');
    if (endReason === undefined && !isDeleted) continue;
    yield { type: 'close', stream };
    return endReason;
  }
}

/** Deletes the key of a candidate that gives up. */
function* withdraw(keeper: LeaseKeeper, key: Bytes, reason: AcquireFailure): Steps<Result<never, AcquireFailure>> {
  yield* callWithKeepAlive(keeper, defaultDelete(key));
  return fail(reason);
}

function childVariables({ key, header }: Candidate): Record<string, string> {
  return { ETCD_LOCK_KEY: utf8Decode(key), ETCD_LOCK_REV: String(header.revision) };
}

/** Runs a command, then releases the lock. As in etcdctl, nothing stops or warns the command if the session is lost meanwhile. */
function* runHolding(context: CommandContext, keeper: LeaseKeeper, held: Candidate, command: readonly Bytes[]): Steps<ExitCode> {
  const result: { error: Bytes | undefined; code: ExitCode } = { error: 'signal: interrupt', code: -1 };
  function* child(): Program {
    const execResult = yield* execute(command, { ...context.options.env, ...childVariables(held) }, context.etcdctl);
    result.error = execResult.error;
    result.code = execResult.code;
    return execResult.code;
  }
  // On a terminal an interrupt reaches both processes. Otherwise only etcdctl gets it, and waits for the command.
  yield* runChildProgram(keeper, child(), context.options.isPiped);
  const unlocked = yield* callWithKeepAlive(keeper, defaultDelete(held.key));
  if (result.error !== undefined) {
    // A program that was never started has no exit code of its own; one that died of a signal has -1.
    const wasRun = !result.error.startsWith('exec: ') && !result.error.startsWith('fork/exec ');
    return yield* exitWithError(wasRun ? result.code & 0xff : EXIT.error, result.error);
  }
  if (unlocked !== INTERRUPTED && !unlocked.ok)
    return yield* exitForError(keeper.connection, 'deleteRange', unlocked.error, undefined);
  return EXIT.success;
}

/** Prints the candidate's key. Returns an exit code only on failure. */
function* showKey(
  client: ClientConfig,
  keeper: LeaseKeeper,
  key: Bytes,
  lostMessage: string | undefined,
): Steps<ExitCode | undefined> {
  const readResult = yield* callWithKeepAlive(keeper, readKey(key));
  if (readResult === INTERRUPTED) return yield* exitForFailure(client, INTERRUPTED);
  if (!readResult.ok) return yield* exitForFailure(client, readResult.error);
  if (readResult.response.kvs.length === 0 && lostMessage !== undefined) return yield* exitWithError(EXIT.error, lostMessage);
  const exit = yield* display(readResult.response, client);
  return exit === EXIT.success ? undefined : exit;
}

/** Holds until an interrupt (true) or until the lease is gone (false). */
function* hold(keeper: LeaseKeeper): Steps<boolean> {
  if (keeper.tick === undefined) return false;
  for (;;) {
    const event = yield* nextKeeperEvent(keeper);
    if (event.type === 'interrupted') return true;
    if (event.type === 'expired') return false;
  }
}

/**
 * Deletes the candidate's key.
 * @param revision if given, deletes the key only if this is its create revision
 */
function* release(client: ClientConfig, keeper: LeaseKeeper, key: Bytes, revision?: number): Steps<ExitCode> {
  const waitFailure = defaultDelete(key);
  const outcome =
    revision === undefined
      ? yield* callWithKeepAlive(keeper, waitFailure)
      : yield* callWithKeepAlive(keeper, {
          type: 'txn',
          compare: [{ key, rangeEnd: '', result: 'equal', target: 'create', createRevision: revision }],
          success: [waitFailure],
          failure: [],
        });
  if (outcome !== INTERRUPTED && !outcome.ok) return yield* exitForFailure(client, outcome.error);
  return EXIT.success;
}

/** Prints each leader and each of its proclamations until interrupted. */
function* observe(client: ClientConfig, keeper: LeaseKeeper, prefix: Bytes): Steps<ExitCode> {
  const lostMessage = () => exitWithError(EXIT.error, 'elect: observer lost');
  for (;;) {
    const found = yield* callWithKeepAlive(keeper, rangeOf(prefix, { sortTarget: 'create', sortOrder: 'ascend', limit: 1 }));
    if (found === INTERRUPTED) return EXIT.success;
    if (!found.ok) return yield* lostMessage();
    let { header } = found.response;
    let [leader] = found.response.kvs;
    if (leader === undefined) {
      const first = yield* firstPut(keeper, prefix, header.revision);
      if (first === INTERRUPTED) return EXIT.success;
      if (first === undefined) return yield* lostMessage();
      leader = first.kv;
      header = { ...first.header, revision: leader.modRevision };
    }
    yield* display(observed(header, leader), client);
    const stream = yield* openKeeperStream(keeper, defaultWatch(leader.key, '', header.revision + 1));
    for (let isDeleted = false; !isDeleted;) {
      const event = yield* nextStreamEvent(keeper, stream);
      if (event === INTERRUPTED) return EXIT.success;
      if (endOf(event) !== undefined) return yield* lostMessage();
      if (event.type !== 'message' || event.response.type !== 'watch') continue;
      for (const { type, kv } of event.response.events) {
        if (type === 'delete') {
          isDeleted = true;
          break;
        }
        yield* display(observed({ ...event.response.header, revision: kv.modRevision }, kv), client);
      }
    }
    yield { type: 'close', stream };
  }
}

function* firstPut(
  keeper: LeaseKeeper,
  prefix: Bytes,
  startRevision: number,
): Steps<{ readonly kv: KeyValue; readonly header: ResponseHeader } | Interrupted | undefined> {
  const { key, rangeEnd } = keyRange(prefix, true, false, '');
  const stream = yield* openKeeperStream(keeper, defaultWatch(key, rangeEnd, startRevision));
  for (;;) {
    const event = yield* nextStreamEvent(keeper, stream);
    if (event === INTERRUPTED) return INTERRUPTED;
    if (endOf(event) !== undefined) return undefined;
    if (event.type !== 'message' || event.response.type !== 'watch') continue;
    const put = event.response.events.find(({ type }) => type === 'put');
    if (put === undefined) continue;
    yield { type: 'close', stream };
    return { kv: put.kv, header: event.response.header };
  }
}

/** Returns the reason a watch ended, or undefined if it is still open. */
function endOf(
  event: Interrupted | { readonly type: string; readonly response?: unknown; readonly error?: ApiError | undefined },
): AcquireFailure | undefined {
  if (event === INTERRUPTED) return INTERRUPTED;
  return event.type === 'end' ? (event.error ?? { code: 'watchCanceled' }) : undefined;
}

function* exitForFailure(client: ClientConfig, reason: AcquireFailure): Steps<ExitCode> {
  if (reason === INTERRUPTED) return yield* exitWithError(EXIT.error, 'context canceled');
  if (reason === 'sessionExpired') return yield* exitWithError(EXIT.error, 'mutex: session is expired');
  if (reason.code === 'watchCanceled') return yield* exitWithError(EXIT.error, describeApiError(reason).text);
  return yield* exitForError(client, 'txn', reason, undefined);
}

function readKey(key: Bytes): RangeRequest {
  return rangeRequest(key, '');
}

function rangeOf(prefix: Bytes, options: Partial<RangeRequest>): RangeRequest {
  return { ...readKey(prefix), ...keyRange(prefix, true, false, ''), ...options };
}

/** Wraps an observed leader key as a range response without a count. */
function observed(header: ResponseHeader, kv: KeyValue): RangeResponse {
  return { type: 'range', header, kvs: [kv], more: false, count: 0 };
}
