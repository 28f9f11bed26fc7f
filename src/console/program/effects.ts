/**
 * The effect system of commands. A command is a generator that yields effects as plain data and receives their replies. It uses no
 * promises and no clock, so it can be driven in virtual time, through a worker, or by a test.
 */
import { assert, type Bytes, type Id64 } from '../../base/index.ts';
import type { ApiError } from '../../engine/server/api/errors.ts';
import type {
  ApiRequest,
  CallOutcome,
  MemberInfo,
  SnapshotStatus,
  StreamRequest,
  StreamResponse,
  UnaryRequest,
  UnaryResponse,
} from '../../engine/server/api/index.ts';
import { MAX_MESSAGE_SIZE, requestSize, responseSize } from '../../engine/server/codec/messageSize.ts';
import type { Logger } from './clientRetryWarnings.ts';
import type { Hint } from './hints.ts';

/** Exit status of a command, as a shell sees it; `EXIT` in `commands/commandHelpers.ts` names them. */
export type ExitCode = number;

/** Identifies an open stream within one program; counts from 1. */
export type StreamNumber = number;

/** Identifies a call started with `begin` within one program; counts from 1. */
export type CallNumber = number;

/** Credentials for password authentication. */
export interface Login {
  readonly name: Bytes;
  readonly password: Bytes;
}

/** The endpoints and client options of a call or stream. */
export interface Connection {
  readonly endpoints: readonly string[];
  /** The auth token; undefined if the client has not authenticated. */
  readonly token: Bytes | undefined;
  /** If set, the client re-authenticates when its token is rejected, as etcd's client library does. */
  readonly login?: Login | undefined;
  /** Try each endpoint at most once. By default the client retries as etcd's client library does. */
  readonly once?: boolean | undefined;
  /** The command that makes the call, such as `lock job` or `defrag (2/3)`. */
  readonly command?: string | undefined;
  /** The logger name for failed attempts; defaults to `etcd-client`. */
  readonly logger?: Logger | undefined;
  /**
   * `true`: the connection starts with a TLS handshake, which no member answers. `unchecked`: the user gave the options that a TLS
   * cluster requires, and the members respond as such a cluster would.
   */
  readonly tls?: boolean | 'unchecked' | undefined;
  /** Maximum message sizes in bytes. The defaults are 2 MiB for sending and no limit for receiving. */
  readonly maxSent?: number | undefined;
  readonly maxReceived?: number | undefined;
}

/** Whether a password is for logging in, or is a user's new one. */
export type PasswordPurpose = 'login' | 'new';

/** Input that is not echoed. On an interrupt, the program prints `interruptMessage` and exits by itself, if it has one. */
export interface HiddenInput {
  readonly purpose: PasswordPurpose;
  readonly interruptMessage?: Bytes;
}

/** A request from a program to its runner. Times are virtual microseconds. */
export type Effect =
  | {
      readonly type: 'write';
      readonly to: 'stdout' | 'stderr';
      readonly data: Bytes;
      /** The store revision of the change that this output describes, if any. */
      readonly revision?: number | undefined;
    }
  /** Shows a hint next to etcdctl's output. */
  | { readonly type: 'hint'; readonly hint: Hint }
  | {
      readonly type: 'call';
      readonly connection: Connection;
      readonly request: UnaryRequest;
      /** µs until `deadlineExceeded`; undefined = none. */
      readonly timeout: number | undefined;
    }
  | {
      readonly type: 'open';
      readonly stream: StreamNumber;
      readonly connection: Connection;
      readonly request: StreamRequest;
      /** The member ends the stream when it has been without a leader for too long. */
      readonly requireLeader: boolean;
    }
  | { readonly type: 'close'; readonly stream: StreamNumber }
  /** Starts a call without blocking. Its outcome is delivered by `receive`. */
  | {
      readonly type: 'begin';
      readonly call: CallNumber;
      readonly connection: Connection;
      readonly request: UnaryRequest;
      /** As in `call`. */
      readonly timeout: number | undefined;
    }
  /** Logs a call that failed in the client before or after reaching a member, like any other failed attempt. */
  | {
      readonly type: 'clientFailure';
      readonly connection: Connection;
      readonly request: UnaryRequest['type'];
      readonly error: ApiError;
    }
  /** Requests a progress notification on these watch streams. The reply is that of a call. */
  | { readonly type: 'requestProgress'; readonly streams: readonly StreamNumber[] }
  /**
   * Waits for the first of: an event on an open stream, the outcome of a call started with `begin`, a line of standard input (with
   * `input`), or the virtual time `until`. With `secret`, the input is not echoed.
   */
  | {
      readonly type: 'receive';
      readonly input: boolean;
      readonly until?: number;
      /** Set if `until` only serves to keep this lease alive. */
      readonly renewedLease?: Id64 | undefined;
      readonly secret?: HiddenInput | undefined;
    }
  | { readonly type: 'sleep'; readonly duration: number }
  /** Reads standard input to its end. */
  | { readonly type: 'readInput' }
  /** Reads the virtual time, µs. */
  | { readonly type: 'now' }
  /**
   * Delivers the next interrupt as an `interrupted` reply to the pending effect, and cancels that effect's call. Without this
   * effect, and on a second interrupt, the program is killed.
   */
  | { readonly type: 'catchInterrupt' }
  /** Delivers a file to the user; in a browser it is downloaded. */
  | { readonly type: 'save'; readonly path: string; readonly data: Bytes }
  /** Writes a file to the session's file system, creating its parent folders. */
  | { readonly type: 'writeFile'; readonly path: string; readonly data: Bytes }
  /** Checks whether a folder exists. */
  | { readonly type: 'findFolder'; readonly path: string }
  | { readonly type: 'readFile'; readonly path: string }
  /** Reads and parses a file written by `snapshot save`. */
  | { readonly type: 'openSnapshot'; readonly path: string }
  /** Injects the faults of a line into a simulated cluster. */
  | { readonly type: 'fault'; readonly line: string }
  /** Offers the user a new cluster restored from a snapshot file. `bump` is the value of `--bump-revision`. */
  | ({ readonly type: 'offerRestore'; readonly path: string } & RestoreFlags)
  /** Replaces the cluster with a single new member. */
  | ({ readonly type: 'startMember' } & MemberStart);

export interface MemberStart {
  readonly urls: MemberUrls;
  /** The snapshot that was restored to its data directory, and the `--bump-revision` of that restore. */
  readonly restored: (OpenedSnapshot & Pick<RestoreFlags, 'bump'>) | undefined;
  /** The shell's variables, which the name of the log file may use. */
  readonly env: Readonly<Record<string, string>>;
  /** For the console of the new run. */
  readonly hint: Hint | undefined;
}

export type MemberUrls = Pick<MemberInfo, 'peerUrls' | 'clientUrls'>;

/** The result of a `fault` line. */
export interface FaultResult {
  /** For standard output if `exit` is 0, otherwise for standard error. */
  readonly output: string;
  readonly exit: ExitCode;
  /** Whether the command must wait for the cluster to execute actions. A refused line is then read again. */
  readonly isPending?: () => boolean;
  readonly hint?: Hint | undefined;
}

/** Snapshot metadata together with the file's contents. */
export interface OpenedSnapshot extends SnapshotStatus {
  readonly data: Bytes;
}

/** A message on a stream, or the end of the stream. */
export type StreamEvent =
  { readonly type: 'message'; readonly response: StreamResponse } | { readonly type: 'end'; readonly error: ApiError | undefined };

/** The reply to an effect. Every effect except `receive` has exactly one kind of reply. */
export type Reply =
  /**
   * To `write`, `hint`, `open`, `close`, `begin`, `clientFailure`, `sleep`, `catchInterrupt`, `save`, `writeFile`, `offerRestore`
   * and `startMember`. Also passed to start a program, which ignores it.
   */
  | { readonly type: 'done' }
  /** To an effect that waits, after `catchInterrupt`. */
  | { readonly type: 'interrupted' }
  /** To `now`. */
  | { readonly type: 'time'; readonly at: number }
  /** To `receive`: a call started with `begin` has completed. */
  | { readonly type: 'answer'; readonly call: CallNumber; readonly outcome: CallOutcome }
  /** To `receive` with `until`. */
  | { readonly type: 'timedOut' }
  /** To `call` and `requestProgress`. */
  | { readonly type: 'outcome'; readonly outcome: CallOutcome }
  /** To `receive`. */
  | { readonly type: 'event'; readonly stream: StreamNumber; readonly event: StreamEvent }
  /** To `receive` with input; the line without its newline. */
  | { readonly type: 'line'; readonly line: Bytes }
  /** `rest` is the text after the last newline, and '' on later reads. */
  | { readonly type: 'endOfInput'; readonly rest: Bytes }
  /** To `readInput`: everything, newlines kept. */
  | { readonly type: 'input'; readonly data: Bytes }
  /** To `findFolder`; undefined if there is no file system. */
  | { readonly type: 'folder'; readonly exists: boolean | undefined }
  /** To `readFile`; undefined if the file does not exist. */
  | { readonly type: 'file'; readonly data: Bytes | undefined }
  /** To `fault`. */
  | { readonly type: 'fault'; readonly result: FaultResult }
  /** To `openSnapshot`: undefined if the file does not exist, `invalid` if it is not a snapshot. */
  | { readonly type: 'snapshot'; readonly found: OpenedSnapshot | 'invalid' | undefined };

/** One run of a command. */
export type Program = Generator<Effect, ExitCode, Reply>;
/** A subroutine of a program that returns a value. */
export type Steps<T> = Generator<Effect, T, Reply>;

/** The response type of a request type. */
export type ResponseTo<R extends ApiRequest> = ResponseOfType<UnaryResponse | StreamResponse, R['type']>;
type ResponseOfType<R, T> = R extends { readonly type: infer U } ? (T extends U ? R & { readonly type: T } : never) : never;

/** How a call ended, with the response's type known. */
export type OutcomeOf<R extends UnaryRequest> =
  { readonly ok: true; readonly response: ResponseTo<R> } | { readonly ok: false; readonly error: ApiError };

/** Writes bytes to standard output. @param revision the store revision of the change that they describe */
export function* print(data: Bytes, revision?: number): Steps<void> {
  if (data !== '') yield { type: 'write', to: 'stdout', data, revision };
}

/** Writes bytes to standard error. */
export function* printError(data: Bytes): Steps<void> {
  if (data !== '') yield { type: 'write', to: 'stderr', data };
}

export function* emitHint(hint: Hint | undefined): Steps<void> {
  if (hint !== undefined) yield { type: 'hint', hint };
}

/** Returned instead of a result by steps that were interrupted. */
export const INTERRUPTED = 'interrupted';
export type Interrupted = typeof INTERRUPTED;

/** One unary call. Not for programs that catch interrupts. @param timeout µs, undefined for none */
export function* call<R extends UnaryRequest>(
  connection: Connection,
  request: R,
  timeout: number | undefined,
): Steps<OutcomeOf<R>> {
  const outcome = yield* callOrInterrupt(connection, request, timeout);
  assert(outcome !== INTERRUPTED, 'an interrupt is an answer only where it was asked for');
  return outcome;
}

/**
 * Makes a call, or fails in the client if the deadline has already passed.
 * @param timeout µs; undefined = none
 */
export function* callWithin<R extends UnaryRequest>(
  connection: Connection,
  request: R,
  timeout: number | undefined,
): Steps<OutcomeOf<R>> {
  if (timeout !== undefined && timeout <= 0) return yield* failInClient(connection, request, { code: 'deadlineExceeded' });
  return yield* call(connection, request, timeout);
}

/** Like {@link call}, for programs that have yielded `catchInterrupt`. */
export function* callOrInterrupt<R extends UnaryRequest>(
  connection: Connection,
  request: R,
  timeout: number | undefined,
): Steps<OutcomeOf<R> | Interrupted> {
  const { maxSent = MAX_MESSAGE_SIZE, maxReceived = Number.POSITIVE_INFINITY } = connection;
  const sent = requestSize(request);
  if (sent > maxSent) return yield* failInClient(connection, request, { code: 'sentTooLarge', size: sent, limit: maxSent });
  const reply = yield { type: 'call', connection, request, timeout };
  if (reply.type === 'interrupted') return INTERRUPTED;
  assert(reply.type === 'outcome', 'a call is answered by an outcome', { reply: reply.type });
  const { outcome } = reply;
  if (outcome.ok) assert(outcome.response.type === request.type, 'a response answers its request', { request: request.type });
  const received = outcome.ok ? responseSize(outcome.response) : 0;
  if (received > maxReceived)
    return yield* failInClient(connection, request, { code: 'receivedTooLarge', size: received, limit: maxReceived });
  return outcome as OutcomeOf<R>; // the assertion above ties the response's type to the request's
}

function* failInClient(
  connection: Connection,
  request: UnaryRequest,
  error: ApiError,
): Steps<{ readonly ok: false; readonly error: ApiError }> {
  yield { type: 'clientFailure', connection, request: request.type, error };
  return { ok: false, error };
}

/** The virtual time, µs. */
export function* now(): Steps<number> {
  const reply = yield { type: 'now' };
  assert(reply.type === 'time', 'the time is answered by the time', { reply: reply.type });
  return reply.at;
}

/** Reads standard input to its end. */
export function* readInput(): Steps<Bytes> {
  const reply = yield { type: 'readInput' };
  assert(reply.type === 'input', 'reading everything is answered by everything', { reply: reply.type });
  return reply.data;
}

/**
 * Reads a line of standard input without its newline; undefined at the end of input. Trailing text without a newline counts as a
 * line.
 *
 * @param secret if set, the input is not echoed
 */
export function* readLine(secret?: HiddenInput): Steps<Bytes | undefined> {
  const reply = yield { type: 'receive', input: true, secret };
  if (reply.type === 'endOfInput') return reply.rest === '' ? undefined : reply.rest;
  assert(reply.type === 'line', 'without streams only a line can be received', { reply: reply.type });
  return reply.line;
}

/**
 * Runs subroutines concurrently: while one waits for a call, the others continue.
 *
 * @param parts may only write, emit hints, make calls and read the time
 * @returns their results in order of completion
 */
export function* runConcurrently<T>(parts: readonly Steps<T>[]): Steps<T[]> {
  const results: T[] = [];
  const waiting = new Map<CallNumber, Steps<T>>();
  let calls = 0;
  function* advance(part: Steps<T>, first: Reply): Steps<void> {
    let step = part.next(first);
    while (step.done !== true) {
      const effect = step.value;
      if (effect.type === 'call') {
        const call = ++calls;
        waiting.set(call, part);
        yield { ...effect, type: 'begin', call };
        return;
      }
      assert(
        effect.type === 'write' || effect.type === 'hint' || effect.type === 'now' || effect.type === 'clientFailure',
        'side by side, parts only call',
        {
          effect: effect.type,
        },
      );
      step = part.next(yield effect);
    }
    results.push(step.value);
  }
  for (const part of parts) yield* advance(part, { type: 'done' });
  while (waiting.size > 0) {
    const reply = yield { type: 'receive', input: false };
    assert(reply.type === 'answer', 'only answers are waited for', { reply: reply.type });
    const part = waiting.get(reply.call);
    assert(part !== undefined, 'an answer belongs to a part', { call: reply.call });
    waiting.delete(reply.call);
    yield* advance(part, { type: 'outcome', outcome: reply.outcome });
  }
  return results;
}

/** The flags of `etcdutl snapshot restore` that shape the restored cluster, as typed. */
export interface RestoreFlags {
  readonly bump: string;
  readonly initialCluster?: string | undefined;
}
