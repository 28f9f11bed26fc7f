/** Sends user actions to the bus: immediately during playback, and on the next play or step while paused. */
import type { Action, Fault, JournalEntry, SimTime, TimedFault } from '../../sim/index.ts';
import type { BusClient } from './busClient.ts';
import { createPendingActions } from './pendingActions.ts';
import { brake, type Clock } from './playbackClock.ts';
import type { UserInput } from './replayPlan.ts';
import type { ActionGuard, Actor, RunActions } from './run/actionsInterface.ts';
import type { TraceBuffer } from './traceBuffer.ts';

interface Dependencies {
  readonly clock: Clock;
  readonly trace: TraceBuffer;
  readonly bus: BusClient;
  /** Defers a callback until the run has opened; before that the bus has no cluster. */
  readonly afterOpening: (act: () => void) => void;
  /** Whether one of the page's example puts has been sent and not answered. */
  readonly isExampleOpen: () => boolean;
  /** Other actions brake the clock, and end its wait for typing. */
  readonly keepsSpeed: (action: Action) => boolean;
  readonly play: () => void;
}

export interface ActionSender {
  /**
   * Returns false, and does nothing, while the playhead is in the past, after the run has failed or reached a limit, or if the
   * guard refuses.
   *
   * @param isAutomatic a program or the page acts, and not the user
   */
  perform(actions: readonly Action[], actor?: Actor, isAutomatic?: boolean): boolean;
  /** Pauses until `perform` accepts an action that is not automatic. */
  pauseUntilAction(): void;
  actorOf(action: Action): Actor | undefined;
  setActor(action: Action, actor: Actor | undefined): void;
  /** Wraps `targetOf`, so that a request counts as made by the actor who last asked for its client. */
  trackActors(targetOf: RunActions['target']): RunActions['target'];
  /**
   * Returns the user's latest input up to `time`, and any other inputs made during the same pause. Inputs from before the run was
   * opened are unknown.
   */
  latestInputs(time: SimTime): readonly UserInput[];
  setGuard(guard: ActionGuard): void;
  refusalCount(): number;
  /** Sends the actions that were held while paused, or behind an example put. */
  release(): void;
  /** Whether actions are waiting for an example put to finish, so that it does not become part of the user's scene. */
  isBehindExample(): boolean;
  /** Cancels the remaining example puts, as the first action does. */
  cancelExamples(): void;
  /** Removes held actions. Returns false if any of them has already been sent. */
  takeBack(actions: readonly Action[]): boolean;
  schedule(faults: readonly TimedFault[], isNeeded?: (fault: Fault) => boolean): boolean;
  /** The time of the next scheduled fault, which no advance may pass; infinite if there is none. */
  nextScheduled(): SimTime;
  /** Sends the scheduled faults that are due, also while paused. */
  sendDue(live: SimTime): void;
  markExecuted(entries: readonly JournalEntry[]): void;
  waiting(): readonly Action[];
  unexecuted(): readonly Action[];
  /** Whether the user has acted or begun to type, which cancels the remaining example puts. */
  hasActed(): boolean;
}

export function createActionSender({
  clock,
  trace,
  bus,
  afterOpening,
  isExampleOpen,
  keepsSpeed,
  play,
}: Dependencies): ActionSender {
  const { publisher, frameBuilder } = trace;
  const { state, update, publish } = publisher;
  const pending = createPendingActions();
  let hasActed = false;
  let hasSent = false;
  const behindExample: Action[] = [];
  let scheduled: TimedFault[] = [];
  let isScheduledNeeded: ((fault: Fault) => boolean) | undefined;
  let guard: ActionGuard | undefined;
  let refusalCount = 0;
  /** Inputs have the same `group` if the run did not play between them. */
  const inputs: (UserInput & { readonly group: number })[] = [];
  /** Holds the inputs that have not been executed yet, keyed by their first action. */
  const inputOf = new WeakMap<Action, Omit<(typeof inputs)[number], 'at'>>();
  const actors = new WeakMap<Action, Actor | undefined>();
  const clientActors = new Map<number, Actor | undefined>();
  let group = 0;
  const endGroupIfPlaying = () => state().playing && !state().isClockHeld && group++;
  publisher.subscribe(endGroupIfPlaying);

  function isRefused(actions: readonly Action[]): boolean {
    if (state().limit === undefined && guard?.(actions) !== false) return false;
    refusalCount++;
    return true;
  }

  function send(action: Action): void {
    hasActed = true;
    hasSent = true;
    if (state().phase === 'starting') afterOpening(() => bus.act(action));
    else bus.act(action);
  }

  function takeBack(actions: readonly Action[]): boolean {
    const isRemoved = pending.withdraw(actions);
    if (isRemoved) publish({ waiting: pending.waiting() });
    return isRemoved;
  }

  function sendOrHold(action: Action, isAutomatic: boolean): void {
    if (!keepsSpeed(action)) brake(clock, frameBuilder.frame, isAutomatic);
    if (state().playing && !state().isClockHeld) {
      pending.trackSent(action);
      if (behindExample.length > 0 || (!hasSent && isExampleOpen())) behindExample.push(action);
      else send(action);
      return;
    }
    // A call that is cancelled while still held is dropped, together with its cancellation.
    const heldCalls = pending
      .waiting()
      .filter((other) => action.type === 'cancel' && other.type === 'call' && other.call === action.call);
    if (heldCalls.length > 0 && takeBack(heldCalls)) return;
    pending.hold(action);
    publish({ waiting: pending.waiting() });
  }

  return {
    perform(actions, actor, isAutomatic = false) {
      const { atLive, phase } = state();
      if (!atLive || phase === 'failed' || isRefused(actions)) return false;
      if (state().playsOnAction && !isAutomatic) play();
      const own = actions.filter(({ type }) => !isAutomatic && type !== 'cancel' && type !== 'workload');
      if (own[0] !== undefined) inputOf.set(own[0], { actions: own, group });
      endGroupIfPlaying();
      for (const action of actions)
        actors.set(action, actor ?? (action.type === 'call' ? clientActors.get(action.client) : undefined));
      for (const action of actions) sendOrHold(action, isAutomatic);
      if (own.length > 0) update({ hasUserAction: true });
      return true;
    },
    pauseUntilAction() {
      trace.pause();
      update({ playsOnAction: true });
    },
    actorOf: (action) => actors.get(action),
    setActor: (action, actor) => void actors.set(action, actor),
    trackActors: (targetOf) => (client, actor) => {
      clientActors.set(client, actor);
      return targetOf(client);
    },
    latestInputs(time) {
      const last = inputs.findLast(({ at }) => at <= time);
      return inputs.filter((input) => input.at <= time && (input.group === last?.group || input.at === last?.at));
    },
    setGuard(next) {
      guard = next;
    },
    refusalCount: () => refusalCount,
    release() {
      for (const action of [...behindExample.splice(0), ...pending.release()]) send(action);
    },
    isBehindExample: () => behindExample.length > 0,
    cancelExamples() {
      hasActed = true;
      bus.withdrawExamples();
    },
    takeBack,
    schedule(faults, isNeeded) {
      if (isRefused(faults.map(({ action }) => action))) return false;
      scheduled = [...faults];
      isScheduledNeeded = isNeeded;
      update({ scheduledUntil: faults.at(-1)?.at });
      return true;
    },
    nextScheduled: () => scheduled[0]?.at ?? Number.POSITIVE_INFINITY,
    sendDue(live) {
      for (let next = scheduled[0]; next !== undefined && next.at <= live; next = scheduled[0]) {
        scheduled.shift();
        if (scheduled.length === 0) update({ scheduledUntil: undefined });
        if (isScheduledNeeded?.(next.action) === false) continue;
        actors.set(next.action, 'chaos');
        pending.trackSent(next.action);
        send(next.action);
      }
    },
    markExecuted(entries) {
      for (const [action, { at, action: recorded }] of pending.markExecuted(entries)) {
        actors.set(recorded, actors.get(action));
        const input = inputOf.get(action);
        if (input !== undefined) inputs.push({ ...input, at });
      }
    },
    waiting: pending.waiting,
    unexecuted: pending.unexecuted,
    hasActed: () => hasActed,
  };
}
