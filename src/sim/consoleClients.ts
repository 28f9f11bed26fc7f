/**
 * Callback API through which consoles use the simulated cluster, in the page or inline. Requests become journal actions, and client
 * notifications become callbacks at their exact virtual time. A {@link Caller} structurally matches the console's `ConsoleTarget`.
 */
import type { Bytes, Id64 } from '../base/index.ts';
import type {
  ApiError,
  ApiRequest,
  CallOutcome,
  MemberInfo,
  StreamRequest,
  StreamResponse,
  UnaryRequest,
} from '../engine/server/index.ts';
import type { FailedAttempt } from './environment/client/state.ts';
import type { ClientNotification } from './kernel/index.ts';
import type { Action, JournalEntry } from './run/action.ts';
import { callTextWithin } from './run/callText.ts';
import type { SimTime } from './run/scenario.ts';

/** Endpoints and credentials, as in the `call` action. */
interface CallOptions {
  /** Addresses, in the order in which they are tried. */
  readonly endpoints: readonly string[];
  readonly token: Bytes | undefined;
  readonly login?: { readonly name: Bytes; readonly password: Bytes } | undefined;
  readonly once?: boolean | undefined;
  readonly command?: string | undefined;
  /** A script or a paste makes the call after its first request. The action does not record this. */
  readonly isScripted?: boolean;
  readonly isFollowUp?: boolean;
}

/** An attempt that failed, with the address that the client is, or was, connected to. */
interface AttemptFailure {
  readonly attempt: number;
  /** undefined if it never connected. */
  readonly peer: string | undefined;
  readonly error: ApiError;
  readonly of: FailedAttempt['of'] | undefined;
}

/** A client notification with a response or an outcome. */
type ResponseNotification = Extract<ClientNotification, { type: 'message' | 'end' }>;

type StreamEvent =
  { readonly type: 'message'; readonly response: StreamResponse } | { readonly type: 'end'; readonly error: ApiError | undefined };

interface Handle {
  /** The call's number in the run; undefined if no call was made. */
  readonly id: number | undefined;
  /** Stops all further callbacks. */
  cancel(): void;
}

/** One client of the cluster. */
export interface Caller {
  /** Virtual time, µs. Inside a callback, the time of the notification that triggered it. */
  now(): SimTime;
  /** @param call its `timeout` is in µs; undefined = none */
  request(
    call: CallOptions & {
      readonly request: UnaryRequest;
      readonly timeout: SimTime | undefined;
      readonly requireLeader?: boolean | undefined;
    },
    onReply: (outcome: CallOutcome) => void,
    onFailed?: (failed: AttemptFailure) => void,
  ): Handle;
  openStream(
    stream: CallOptions & { readonly request: StreamRequest; readonly requireLeader: boolean },
    onEvent: (event: StreamEvent) => void,
    onFailed?: (failed: AttemptFailure) => void,
  ): Handle;
  /** @param renewedLease set if the timer's only purpose is to keep this lease alive */
  sleep(duration: SimTime, onDone: () => void, renewedLease?: Id64): Handle;
  /** Reports whether the journal has paused this client: now, and at the time of each change. Replaces an earlier listener. */
  onPause(listener: (isPaused: boolean) => void): void;
}

/** The run that the callers act on. */
interface Dependencies {
  /** The latest simulated virtual time. */
  live(): SimTime;
  /** Returns false if the run accepts no actions now. @param isAutomatic a program continues by itself */
  act(action: Action, isAutomatic?: boolean): boolean;
  /** The ordinal of the member that listens at an address; 0 = none. */
  ordinalOf(endpoint: string): number;
  /** The first unused call number. */
  readonly firstCall: number;
  /** Calls whose commands will be resumed; their notifications are buffered until then. */
  readonly resumed?: readonly number[] | undefined;
  /** Called when a response names a newly added member. */
  memberAdded?(member: MemberInfo): void;
}

/** The state of the consoles' programs that the trace does not show. */
export interface ClientActivity {
  /** The latest time at which a script had a request open, other than its first; -Infinity = never. */
  readonly scriptActiveAt: SimTime;
  /** A program waits for a timer, as `sleep` does. */
  readonly isSleeping: boolean;
  /** The leases that running programs keep alive. A paused client sets no further timers, so its lease drops out. */
  readonly renewedLeases: readonly Id64[];
  /** The calls of scripts after their first request, and periodic keep-alives. */
  readonly automaticCalls: ReadonlySet<number>;
}

export interface Callers {
  activity(): ClientActivity;
  /** The same object for the same client. */
  of(client: number): Caller;
  /** Whether any call is open. */
  isWaiting(): boolean;
  /** The earliest time later than `after` at which a `sleep` ends; Infinity if there is none. */
  nextWake(after: SimTime): SimTime;
  /**
   * Delivers notifications to their calls' callbacks and ends the sleeps that are due, in the order of their times. What a program
   * sees thus does not depend on the batches, and `resume` can repeat it.
   * @param executed the actions since the last call
   */
  dispatch(notifications: readonly ClientNotification[], now: SimTime, executed?: readonly JournalEntry[]): void;
  /**
   * Resumes a command that was running when its run was saved. Its first requests are matched, in order, to the calls that it had
   * already made. These are not sent again; their notifications are replayed, each at its original time.
   *
   * @param since when the command started
   * @param begin restarts the command, which must issue its requests synchronously
   * @returns whether the command repeated all of the calls; the others are cancelled
   */
  resume(client: number, calls: readonly number[], since: SimTime, begin: () => void): boolean;
}

interface Timer {
  readonly at: SimTime;
  readonly client: number;
  readonly wake: () => void;
  readonly renewedLease: Id64 | undefined;
}

/** A resumed command's timers may lag behind the original ones by this much, if its start is known only from its first call; µs. */
const MAX_TIMER_LAG = 1_000_000;

interface PauseChange {
  readonly time: SimTime;
  readonly client: number;
  readonly isPaused: boolean;
}

/** One instance serves all clients of a run. */
export function createCallers({ live, act, ordinalOf, firstCall, resumed = [], memberAdded }: Dependencies): Callers {
  const open = new Map<number, (notifications: ClientNotification) => void>();
  const timers = new Set<Timer>();
  let isTimerFiring = false;
  const automaticCalls = new Set<number>();
  const openScriptRequests = new Set<number>();
  let scriptActiveAt = Number.NEGATIVE_INFINITY;
  const callers = new Map<number, Caller>();
  let nextCall = firstCall;
  const pauses: PauseChange[] = [];
  const pauseListeners = new Map<number, (isPaused: boolean) => void>();
  const isPausedAt = (client: number, time: SimTime) =>
    pauses.findLast((each) => each.client === client && each.time <= time)?.isPaused ?? false;
  /** During a callback, the time of its notification. */
  let instant: SimTime | undefined;
  const now = () => instant ?? live();
  /** Calls of commands that have not been resumed yet, and their buffered notifications. */
  const unclaimed = new Set(resumed);
  let buffered: ClientNotification[] = [];
  /** During `resume`, the earlier calls that the command has not repeated yet. */
  let resuming: { readonly client: number; readonly calls: number[] } | undefined;

  /**
   * Starts a call. Returns undefined if the run accepts no actions now.
   *
   * @param onNotification is not called after the call has ended
   */
  function begin(
    client: number,
    { endpoints, token, login, once, command, isScripted = false, isFollowUp = false }: CallOptions,
    spec: { readonly request: ApiRequest; readonly timeout: SimTime | undefined; readonly requireLeader: boolean },
    onNotification: (notifications: ResponseNotification) => void,
    onFailed: ((failed: AttemptFailure) => void) | undefined,
  ): Handle | undefined {
    const known = resuming?.client === client ? resuming.calls.shift() : undefined;
    const call = known ?? nextCall++;
    const text = callTextWithin(command, spec.request);
    const ordinals = endpoints.map(ordinalOf);
    const isPeriodic = isTimerFiring && spec.request.type === 'leaseKeepAlive';
    if (isScripted || isPeriodic) automaticCalls.add(call);
    const isStarted =
      known !== undefined ||
      act({ type: 'call', client, call, text, endpoints: ordinals, ...spec, token, login, once }, isFollowUp || isPeriodic);
    if (!isStarted) return undefined;
    if (isScripted && !isPeriodic && spec.request.type !== 'watch') openScriptRequests.add(call);
    open.set(call, (notifications) => {
      if (notifications.type === 'begin') return;
      if (notifications.type !== 'failed') return onNotification(notifications);
      const { attempt, peer, error, of } = notifications;
      onFailed?.({ attempt, peer: peer > 0 ? endpoints[ordinals.indexOf(peer)] : undefined, error, of });
    });
    return {
      id: call,
      cancel: () => {
        if (close(call)) act({ type: 'cancel', call });
      },
    };
  }

  /** Returns whether the call was open. */
  function close(call: number): boolean {
    if (openScriptRequests.delete(call)) scriptActiveAt = live();
    return open.delete(call);
  }

  function callerOf(client: number): Caller {
    return {
      now,
      request(options, onReply, onFailed) {
        const { request, timeout, requireLeader = false } = options;
        const spec = { request, timeout, requireLeader };
        const onNotification = (notifications: ResponseNotification) => {
          if (notifications.type !== 'end') return;
          const { outcome } = notifications;
          if (outcome.type === 'ok') {
            if ('member' in outcome.response) memberAdded?.(outcome.response.member);
            onReply({ ok: true, response: outcome.response });
          } else if (outcome.type === 'error') onReply({ ok: false, error: outcome.error });
          else onReply({ ok: false, error: { code: outcome.type === 'timeout' ? 'deadlineExceeded' : 'canceled' } });
        };
        const handle = begin(client, options, spec, onNotification, onFailed);
        if (handle === undefined) onReply({ ok: false, error: { code: 'canceled' } });
        return handle ?? NULL_HANDLE;
      },
      openStream(options, onEvent, onFailed) {
        const spec = { request: options.request, timeout: undefined, requireLeader: options.requireLeader };
        const onNotification = (notifications: ResponseNotification) => {
          if (notifications.type === 'message') onEvent({ type: 'message', response: notifications.response });
          else onEvent({ type: 'end', error: notifications.outcome.type === 'error' ? notifications.outcome.error : undefined });
        };
        const handle = begin(client, options, spec, onNotification, onFailed);
        if (handle === undefined) onEvent({ type: 'end', error: { code: 'canceled' } });
        return handle ?? NULL_HANDLE;
      },
      sleep(duration, onDone, renewedLease) {
        const timer = { at: now() + duration, client, wake: onDone, renewedLease };
        timers.add(timer);
        return { id: undefined, cancel: () => void timers.delete(timer) };
      },
      onPause(listener) {
        pauseListeners.set(client, listener);
        listener(isPausedAt(client, live()));
      },
    };
  }

  return {
    activity: () => ({
      scriptActiveAt: openScriptRequests.size > 0 ? live() : scriptActiveAt,
      isSleeping: [...timers].some(({ renewedLease }) => renewedLease === undefined),
      renewedLeases: [...timers].flatMap(({ renewedLease }) => renewedLease ?? []),
      automaticCalls,
    }),
    of(client) {
      const caller = callers.get(client) ?? callerOf(client);
      callers.set(client, caller);
      return caller;
    },
    isWaiting: () => open.size > 0,
    nextWake(after) {
      let next = Number.POSITIVE_INFINITY;
      for (const { at } of timers) if (at > after) next = Math.min(next, at);
      return next;
    },
    dispatch(notifications, until, executed = []) {
      const changes = executed.flatMap(pauseChangeOf);
      pauses.push(...changes);
      for (const item of inOrder(changes, notifications)) deliver(item);
      wake(until);
      instant = undefined;
    },
    resume(client, calls, since, begin) {
      const remainingCalls = [...calls];
      resuming = { client, calls: remainingCalls };
      /** Fires the command's timers until it has repeated a call that the original had made by `time`. */
      function catchUp(time: SimTime, isDone: () => boolean): void {
        while (!isDone() && fireNext(time + MAX_TIMER_LAG, client));
      }
      instant = since;
      pauseListeners.get(client)?.(isPausedAt(client, since - 1));
      begin();
      const own = new Set(calls);
      const replayed = buffered.filter(({ call }) => own.has(call));
      buffered = buffered.filter(({ call }) => !own.has(call));
      for (const call of calls) unclaimed.delete(call);
      const changes = pauses.filter((each) => each.client === client && each.time >= since);
      for (const item of inOrder(changes, replayed)) {
        if ('call' in item) catchUp(item.time, () => !remainingCalls.includes(item.call));
        deliver(item);
      }
      catchUp(live(), () => remainingCalls.length === 0);
      wake(live());
      instant = undefined;
      resuming = undefined;
      const ended = new Set(replayed.filter(({ type }) => type === 'end').map(({ call }) => call));
      for (const call of remainingCalls) if (!ended.has(call)) act({ type: 'cancel', call });
      return remainingCalls.length === 0;
    },
  };

  function deliver(item: ClientNotification | PauseChange): void {
    wake(item.time - 1);
    if ('isPaused' in item) {
      instant = item.time;
      pauseListeners.get(item.client)?.(item.isPaused);
      return;
    }
    if (unclaimed.has(item.call)) {
      buffered.push(item);
      return;
    }
    instant = item.time;
    const onNotification = open.get(item.call);
    if (item.type === 'end') close(item.call);
    onNotification?.(item);
  }

  /** Ends the sleeps that are due, including those that begin meanwhile. */
  function wake(until: SimTime): void {
    while (fireNext(until));
  }

  /** Ends the earliest sleep, if it is due. @param client omitted: of any client */
  function fireNext(until: SimTime, client?: number): boolean {
    let next: Timer | undefined;
    for (const timer of timers)
      if (timer.at <= until && timer.at < (next?.at ?? Number.POSITIVE_INFINITY) && timer.client === (client ?? timer.client))
        next = timer;
    if (next === undefined) return false;
    timers.delete(next);
    instant = next.at;
    isTimerFiring = true;
    next.wake();
    isTimerFiring = false;
    return true;
  }
}

function pauseChangeOf({ at: time, action }: JournalEntry): readonly PauseChange[] {
  if (action.type !== 'pauseClient' && action.type !== 'resumeClient') return [];
  return [{ time, client: action.client, isPaused: action.type === 'pauseClient' }];
}

/** Merges by time. An action precedes the notifications of its instant. */
function inOrder(
  changes: readonly PauseChange[],
  notifications: readonly ClientNotification[],
): readonly (ClientNotification | PauseChange)[] {
  return changes.length === 0 ? notifications : [...changes, ...notifications].sort((a, b) => a.time - b.time);
}

const NULL_HANDLE: Handle = { id: undefined, cancel: () => {} };
