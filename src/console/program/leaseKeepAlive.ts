/**
 * Keeps a lease alive in the background, as etcd's client library does, while a program waits for other calls and streams.
 *
 * @see etcd-io/etcd:client/v3/lease.go
 */
import { assert, type Id64, ZERO_ID } from '../../base/index.ts';
import type { LeaseKeepAliveResponse, StreamRequest, UnaryRequest } from '../../engine/server/api/index.ts';
import {
  type CallNumber,
  type Connection,
  INTERRUPTED,
  type Interrupted,
  now,
  type OutcomeOf,
  type Program,
  type Reply,
  type Steps,
  type StreamEvent,
  type StreamNumber,
} from './effects.ts';

/**
 * The library polls for due keep-alives every 500 ms, plus timer latency, so a third of a 3 s TTL has passed at the second poll.
 */
const TICK = 501_500;
/** Delay before a failed stream is reopened, µs. etcd: retryConnWait. */
const STREAM_WAIT = 500_000;
/** The first keep-alive response must arrive within the dial timeout plus this margin, or within DEFAULT_TTL if there is none. */
const FIRST_RESPONSE_MARGIN = 1_000_000;
const DEFAULT_TTL = 5_000_000;

/** Offset of a child program's call and stream numbers. The parent uses fewer than this while the child runs. */
const CHILD_NUMBER_OFFSET = 1_000_000;

/** Keep-alive state of one lease, and the program's call and stream counters. Mutated by the functions below. */
export interface LeaseKeeper {
  readonly connection: Connection;
  readonly lease: Id64;
  /** Time of the next poll; undefined once the lease is abandoned. */
  tick: number | undefined;
  /** Earliest time for the next keep-alive. */
  due: number;
  /** Time at which the lease is abandoned unless a response arrives. */
  deadline: number;
  /** Keep-alives in flight. Another is sent at each tick until one is answered. */
  readonly pending: Set<CallNumber>;
  /** Responses to earlier calls are ignored: they belong to a previous stream or an abandoned lease. */
  firstValidCall: CallNumber;
  /** Index of the endpoint that currently holds the stream. */
  endpointIndex: number;
  calls: number;
  streams: number;
  /** Events that arrived for the parent while a child program was running, in order. */
  readonly stash: KeeperEvent[];
}

/** The result of {@link nextKeeperEvent}. */
export type KeeperEvent =
  | Exclude<Reply, { type: 'done' | 'time' | 'outcome' | 'input' }>
  | { readonly type: 'renewed'; readonly response: LeaseKeepAliveResponse }
  /** Reported once: the lease is gone, or no response arrived within its TTL. */
  | { readonly type: 'expired' };

/**
 * @param dialTimeout µs; 0 = none.
 * @param at virtual µs: the first keep-alive is sent at once
 */
export function createLeaseKeeper(connection: Connection, lease: Id64, dialTimeout: number, at: number): LeaseKeeper {
  const deadline = at + (dialTimeout === 0 ? DEFAULT_TTL : dialTimeout + FIRST_RESPONSE_MARGIN);
  return {
    connection,
    lease,
    tick: at,
    due: at,
    deadline,
    pending: new Set(),
    firstValidCall: 1,
    endpointIndex: 0,
    calls: 0,
    streams: 0,
    stash: [],
  };
}

/** Creates a keeper without a lease, for programs that only need to run child programs. */
export function createIdleKeeper(connection: Connection): LeaseKeeper {
  return { ...createLeaseKeeper(connection, ZERO_ID, 0, 0), tick: undefined };
}

/**
 * Waits for the next event while keeping the lease alive.
 * @param until the virtual time (µs) at which it returns `late`
 */
export function* nextKeeperEvent(keeper: LeaseKeeper, input = false, until = Number.POSITIVE_INFINITY): Steps<KeeperEvent> {
  const stashed = keeper.stash.shift();
  if (stashed !== undefined) return stashed;
  const renewedLease = Number.isFinite(until) ? undefined : keeper.lease;
  for (;;) {
    const wake = Math.min(keeper.tick ?? until, until);
    const reply = yield Number.isFinite(wake) ? { type: 'receive', input, until: wake, renewedLease } : { type: 'receive', input };
    if (reply.type === 'timedOut') {
      if (wake < (keeper.tick ?? Number.POSITIVE_INFINITY)) return reply;
      const expired = yield* tick(keeper);
      if (expired !== undefined) return expired;
      continue;
    }
    if (reply.type === 'answer' && keeper.pending.delete(reply.call)) {
      if (reply.call < keeper.firstValidCall) continue;
      if (!reply.outcome.ok) {
        yield* reopenStream(keeper);
        if (reply.outcome.error.code === 'canceled') return reply; // the run has refused to send it
        continue;
      }
      const { response } = reply.outcome;
      assert(response.type === 'leaseKeepAlive', 'a keep-alive is answered by one', { response: response.type });
      if (response.ttl <= 0) return giveUp(keeper);
      const at = yield* now();
      keeper.due = at + (response.ttl * 1_000_000) / 3;
      keeper.deadline = at + response.ttl * 1_000_000;
      return { type: 'renewed', response };
    }
    assert(
      reply.type === 'answer' ||
        reply.type === 'event' ||
        reply.type === 'line' ||
        reply.type === 'endOfInput' ||
        reply.type === 'interrupted',
      'a receive is answered by something received',
      { reply: reply.type },
    );
    return reply;
  }
}

/** Makes a unary call while keeping the lease alive. Requires `catchInterrupt`. */
export function* callWithKeepAlive<R extends UnaryRequest>(keeper: LeaseKeeper, request: R): Steps<OutcomeOf<R> | Interrupted> {
  const call = ++keeper.calls;
  yield { type: 'begin', call, connection: keeper.connection, request, timeout: undefined };
  for (;;) {
    const event = yield* nextKeeperEvent(keeper);
    if (event.type === 'interrupted') return INTERRUPTED;
    if (event.type !== 'answer' || event.call !== call) continue;
    const { outcome } = event;
    if (outcome.ok) assert(outcome.response.type === request.type, 'a response answers its request', { request: request.type });
    return outcome as OutcomeOf<R>; // the assertion above ties the response's type to the request's
  }
}

/** Opens a stream. @returns its number */
export function* openKeeperStream(keeper: LeaseKeeper, request: StreamRequest): Steps<StreamNumber> {
  const stream = ++keeper.streams;
  yield { type: 'open', stream, connection: keeper.connection, request, requireLeader: false };
  return stream;
}

/** Waits for the next event of a stream while keeping the lease alive. */
export function* nextStreamEvent(keeper: LeaseKeeper, stream: StreamNumber): Steps<StreamEvent | Interrupted> {
  for (;;) {
    const event = yield* nextKeeperEvent(keeper);
    if (event.type === 'interrupted') return INTERRUPTED;
    if (event.type === 'event' && event.stream === stream) return event.event;
  }
}

/**
 * Runs a child program, keeping the lease alive whenever the child waits in `receive`. The child's call and stream numbers are
 * offset so that they do not collide with the parent's.
 *
 * @param ignoresInterrupts interrupts are not delivered to the child while it waits in `receive`
 * @returns the child's exit code, or undefined if an interrupt ended it
 */
export function* runChildProgram(keeper: LeaseKeeper, child: Program, ignoresInterrupts = false): Steps<number | undefined> {
  const calls = keeper.calls + CHILD_NUMBER_OFFSET;
  const streams = keeper.streams + CHILD_NUMBER_OFFSET;
  const open = new Set<StreamNumber>();
  let catchesInterrupts = false;
  let step = child.next({ type: 'done' });
  while (step.done !== true) {
    const effect = step.value;
    let reply: Reply;
    switch (effect.type) {
      case 'receive':
        do reply = yield* nextForChild(keeper, effect.input, effect.until, calls, streams);
        while (ignoresInterrupts && reply.type === 'interrupted');
        break;
      case 'begin':
        reply = yield { ...effect, call: effect.call + calls };
        break;
      case 'open':
        open.add(effect.stream + streams);
        reply = yield { ...effect, stream: effect.stream + streams };
        break;
      case 'close':
        open.delete(effect.stream + streams);
        reply = yield { ...effect, stream: effect.stream + streams };
        break;
      case 'requestProgress':
        reply = yield { ...effect, streams: effect.streams.map((stream) => stream + streams) };
        break;
      case 'catchInterrupt':
        catchesInterrupts = true;
        reply = yield effect;
        break;
      default:
        reply = yield effect;
    }
    if (reply.type === 'interrupted' && !catchesInterrupts) {
      for (const stream of open) yield { type: 'close', stream };
      return undefined;
    }
    step = child.next(reply);
  }
  return step.value;
}

/** Waits for the child's next event and maps it back to the child's numbering. Events for the parent are stashed. */
function* nextForChild(
  keeper: LeaseKeeper,
  input: boolean,
  until: number | undefined,
  calls: number,
  streams: number,
): Steps<Reply> {
  const before = keeper.stash.splice(0);
  for (;;) {
    const event = yield* nextKeeperEvent(keeper, input, until);
    const isForParent =
      event.type === 'renewed' ||
      event.type === 'expired' ||
      (event.type === 'answer' && event.call <= calls) ||
      (event.type === 'event' && event.stream <= streams);
    if (isForParent) {
      before.push(event);
      continue;
    }
    keeper.stash.push(...before);
    if (event.type === 'answer') return { ...event, call: event.call - calls };
    return event.type === 'event' ? { ...event, stream: event.stream - streams } : event;
  }
}

/** After any error, switches to the next endpoint and resends the unanswered keep-alive after a delay. */
function* reopenStream(keeper: LeaseKeeper): Steps<void> {
  const at = yield* now();
  keeper.firstValidCall = keeper.calls + 1;
  keeper.endpointIndex = (keeper.endpointIndex + 1) % keeper.connection.endpoints.length;
  if (keeper.tick !== undefined) keeper.tick = at + STREAM_WAIT;
}

function* tick(keeper: LeaseKeeper): Steps<KeeperEvent | undefined> {
  const at = yield* now();
  if (at >= keeper.deadline) return giveUp(keeper);
  keeper.tick = at + TICK;
  if (keeper.due > at) return undefined;
  const call = ++keeper.calls;
  keeper.pending.add(call);
  const { endpoints } = keeper.connection;
  const rotated = [...endpoints.slice(keeper.endpointIndex), ...endpoints.slice(0, keeper.endpointIndex)];
  yield {
    type: 'begin',
    call,
    connection: { ...keeper.connection, endpoints: rotated },
    request: { type: 'leaseKeepAlive', id: keeper.lease },
    timeout: undefined,
  };
  return undefined;
}

function giveUp(keeper: LeaseKeeper): KeeperEvent {
  keeper.tick = undefined;
  keeper.firstValidCall = keeper.calls + 1;
  return { type: 'expired' };
}
