/** Drives an in-process cluster so that its virtual time follows the wall clock, and connects real clients to it. */
import { ZERO_ID } from '../../base/index.ts';
import type { TabMemberState } from '../../channel/index.ts';
import { isLeaderless, type MemberInfo, maxMessageBytes } from '../../engine/server/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  type Callers,
  createCallers,
  type InlineRun,
  memberCount,
  nextEvent,
  type ReleasedOutput,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import type { ClientSession, MemberSource } from './memberSource.ts';

/** Client numbers, for which the page has colours and positions. Further connections share them. */
const MAX_CLIENTS = 100;
/** After a suspend or under overload, virtual time catches up by at most this much; the rest is skipped. */
const MAX_CATCH_UP = 1 * SECOND;
/** Node's timers resolve milliseconds. While a response is pending, virtual time may run this far ahead, to avoid busy waiting. */
const LEAD_MS = 2;
/** Virtual time of one step while running ahead. */
const STRIDE: SimTime = 50;

export interface RealTimeCluster extends MemberSource {
  readonly run: InlineRun;
  /** Carries out the actions now, synchronously. */
  act(actions: readonly Action[]): void;
  /** Virtual seconds per second. At 0 time stands still and clients wait, but {@link act} still works. */
  setPace(pace: number): void;
  pace(): number;
  /** Processes the events that are due, then stops for good. */
  stop(): void;
}

export interface LiveOptions {
  /** The ordinal of the member that listens at an address; 0: none. */
  readonly ordinalOf: (endpoint: string) => number;
  /** The ordinal of a member that was added to the cluster; 0: it has none. */
  readonly ordinalOfMember: (member: MemberInfo) => number;
  /** Called after every advance, before its responses go to clients. Returning false withholds them and stops the cluster. */
  readonly onReleased?: (released: ReleasedOutput) => boolean;
  readonly firstCall?: number;
}

/** @param run continues from its current time */
export function startCluster(
  run: InlineRun,
  { ordinalOf, ordinalOfMember, onReleased, firstCall = 1 }: LiveOptions,
): RealTimeCluster {
  const { kernel } = run;
  let pace = 1;
  /** The reference point that maps wall time to virtual time. */
  let clockOrigin = { wall: performance.now(), virtual: kernel.now };
  let timer: NodeJS.Timeout | undefined;
  let immediate: NodeJS.Immediate | undefined;
  let isStopped = false;
  const states: TabMemberState[] = [];
  const listeners: ((ordinal: number, state: TabMemberState) => void)[] = [];
  const free: number[] = [];
  let clients = 0;
  let shared = 0;
  /** Callbacks for the loss of a leader, each with the ordinal of its member. */
  const leaderlessListeners = new Map<() => void, number>();
  /** Calls with a pending response, except watches. */
  const pendingCalls = new Set<number>();
  /** Client actions queued while time stands still: each would advance it by a microsecond. */
  const held: Action[] = [];

  const callers: Callers = createCallers({
    live: () => kernel.now,
    act(action) {
      if (isStopped) return false;
      if (pace === 0) hold(action);
      else act(action);
      return true;
    },
    ordinalOf,
    firstCall,
    memberAdded(member) {
      // A new member starts at once, as on the page.
      const place = ordinalOfMember(member);
      if (place > 0) act({ type: 'restart', member: place });
    },
  });

  function act(action: Action): void {
    actInline(run, action);
    if (action.type === 'call' && action.request.type !== 'watch') pendingCalls.add(action.call);
    clearTimeout(timer);
    immediate ??= setImmediate(pump);
  }

  function hold(action: Action): void {
    const queued = action.type === 'cancel' ? held.findIndex((other) => other.type === 'call' && other.call === action.call) : -1;
    // A call that is cancelled while time stands still is never sent.
    if (queued < 0) held.push(action);
    else held.splice(queued, 1);
  }

  /** The virtual time that corresponds to the wall clock. */
  function targetTime(): SimTime {
    return clockOrigin.virtual + Math.floor((performance.now() - clockOrigin.wall) * 1_000 * pace);
  }

  function pump(): void {
    if (immediate !== undefined) clearImmediate(immediate);
    immediate = undefined;
    let until = targetTime();
    if (until - kernel.now > MAX_CATCH_UP * Math.max(1, pace)) {
      until = kernel.now + MAX_CATCH_UP;
      clockOrigin = { wall: performance.now(), virtual: until };
    }
    advanceTo(until);
    const end = until + LEAD_MS * 1_000 * pace;
    for (let next = nextEvent(kernel); pendingCalls.size > 0 && next < end && !isStopped; next = nextEvent(kernel))
      advanceTo(Math.min(end, next + STRIDE));
    notifyMemberStates();
    schedule();
  }

  function advanceTo(until: SimTime): void {
    // A pending action needs an advance of at least one microsecond.
    const end = Math.max(until, kernel.now + (kernel.done < kernel.journal.length ? 1 : 0));
    while (kernel.now < end && !isStopped) {
      const released = advanceInline(run, Math.min(end, Math.max(kernel.now, callers.nextWake(Number.NEGATIVE_INFINITY))));
      if (onReleased?.(released) === false) {
        isStopped = true;
        return;
      }
      for (const item of released.notifications) if (item.type === 'end') pendingCalls.delete(item.call);
      callers.dispatch(released.notifications, kernel.now);
    }
  }

  /** Schedules the next pump for the next event. */
  function schedule(): void {
    if (isStopped || immediate !== undefined) return;
    clearTimeout(timer);
    if (pace === 0) return;
    const next = Math.min(nextEvent(kernel), callers.nextWake(Number.NEGATIVE_INFINITY));
    const wait = (next - targetTime()) / 1_000 / pace;
    const early = pendingCalls.size > 0 ? LEAD_MS : 0;
    if (wait <= early) immediate = setImmediate(pump);
    else timer = setTimeout(pump, Math.min(wait - early, 1_000));
  }

  function notifyMemberStates(): void {
    for (let ordinal = 1; ordinal <= memberCount(kernel); ordinal++) {
      const member = kernel.members[ordinal - 1];
      const process = run.hosts.get(ordinal)?.member;
      if (process !== undefined && isLeaderless(process)) notifyLeaderless(ordinal);
      // Until its attributes are published, etcd listens but does not serve, so a client tries another endpoint.
      const isWaiting = process?.changes.publication !== undefined;
      const state = member?.isUp !== true ? 'down' : member.isPaused || isWaiting ? 'paused' : 'up';
      if (states[ordinal] === state) continue;
      states[ordinal] = state;
      for (const listener of listeners) listener(ordinal, state);
    }
  }

  function notifyLeaderless(ordinal: number): void {
    for (const [listener, listenerOrdinal] of leaderlessListeners) {
      if (listenerOrdinal !== ordinal) continue;
      leaderlessListeners.delete(listener);
      listener();
    }
  }

  function connect(): ClientSession {
    const isShared = free.length === 0 && clients >= MAX_CLIENTS;
    const client = isShared ? (shared++ % MAX_CLIENTS) + 1 : (free.pop() ?? ++clients);
    return {
      target: callers.of(client),
      maxMessage: maxMessageBytes(kernel.scenario.options),
      whenLeaderless(endpoint, listener) {
        const ordinal = ordinalOf(endpoint);
        if (run.hosts.get(ordinal)?.member.raft.lead === ZERO_ID) listener();
        else leaderlessListeners.set(listener, ordinal);
        return () => leaderlessListeners.delete(listener);
      },
      close() {
        if (!isShared) free.push(client);
      },
    };
  }

  notifyMemberStates();
  schedule();
  return {
    run,
    act(actions) {
      for (const action of actions) act(action);
      pump();
    },
    connect,
    onMember(listener) {
      listeners.push(listener);
      for (const [ordinal, state] of states.entries()) if (state !== undefined) listener(ordinal, state);
    },
    pace: () => pace,
    setPace(next) {
      pump(); // events due so far happen at the old speed
      clockOrigin = { wall: performance.now(), virtual: kernel.now };
      pace = next;
      if (pace > 0) for (const action of held.splice(0)) act(action);
      schedule();
    },
    stop() {
      clearTimeout(timer);
      if (immediate !== undefined) clearImmediate(immediate);
      immediate = undefined;
      advanceTo(targetTime());
      isStopped = true;
    },
  };
}
