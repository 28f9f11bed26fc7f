/** Sends user actions to the bus: immediately during playback, and on the next play or step while paused. */
import type { Action, Fault, JournalEntry, SimTime, TimedFault } from '../../sim/index.ts';
import type { Actor } from '../shared/origin.ts';
import type { ActionOrigins } from './actionOrigins.ts';
import type { BusClient } from './busClient.ts';
import { createPendingActions } from './pendingActions.ts';
import { brake, type Clock } from './playbackClock.ts';
import type { ActionGuard, RunActions } from './run/actionsInterface.ts';
import type { TraceBuffer } from './traceBuffer.ts';

interface Dependencies {
  readonly clock: Clock;
  readonly trace: TraceBuffer;
  readonly bus: BusClient;
  readonly origins: ActionOrigins;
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
  /** Wraps `targetOf`, so that a request counts as made by the actor who last asked for its client. */
  trackActors(targetOf: RunActions['target']): RunActions['target'];
  readonly runMethods: Pick<RunActions, 'actorOf' | 'inputOf' | 'origins' | 'setGuard' | 'refusalCount' | 'takeBack'>;
  /** Sends the actions that were held while paused, or behind an example put. */
  release(): void;
  /** Whether actions are waiting for an example put to finish, so that it does not become part of the user's scene. */
  isBehindExample(): boolean;
  /** Cancels the remaining example puts, as the first action does. */
  cancelExamples(): void;
  schedule(faults: readonly TimedFault[], isNeeded?: (fault: Fault) => boolean): boolean;
  /** The time of the next scheduled fault, which no advance may pass; infinite if there is none. */
  nextScheduled(): SimTime;
  /** Sends the scheduled faults that are due, also while paused. */
  sendDue(live: SimTime): void;
  /** Must be called with all entries of the journal, in order. */
  markExecuted(entries: readonly JournalEntry[]): void;
  /** Performs the actions that were pending when the run was stored. */
  restorePending(actions: readonly Action[]): void;
  waiting(): readonly Action[];
  unexecuted(): readonly Action[];
  /** Whether the user has acted or begun to type, which cancels the remaining example puts. */
  hasActed(): boolean;
}

export function createActionSender({
  clock,
  trace,
  bus,
  origins,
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
  const clientActors = new Map<number, Actor | undefined>();
  const endGroupIfPlaying = () => state().playing && !state().isClockHeld && origins.endGroup();
  publisher.subscribe(endGroupIfPlaying);

  const updateHasUserAction = () => update({ hasUserAction: origins.hasInput(pending.unexecuted()) });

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
    if (!pending.withdraw(actions)) return false;
    publish({ waiting: pending.waiting() });
    updateHasUserAction();
    return true;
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

  function perform(actions: readonly Action[], actor?: Actor, isAutomatic = false): boolean {
    const { atLive, phase } = state();
    if (!atLive || phase === 'failed' || isRefused(actions)) return false;
    if (state().playsOnAction && !isAutomatic) play();
    const input = isAutomatic ? undefined : origins.nextInput();
    endGroupIfPlaying();
    for (const action of actions) {
      const clientActor = action.type === 'call' ? clientActors.get(action.client) : undefined;
      origins.set(action, { actor: actor ?? clientActor, input: action.type === 'cancel' ? undefined : input });
    }
    for (const action of actions) sendOrHold(action, isAutomatic);
    updateHasUserAction();
    return true;
  }

  return {
    perform,
    pauseUntilAction() {
      trace.pause();
      update({ playsOnAction: true });
    },
    trackActors: (targetOf) => (client, actor) => {
      clientActors.set(client, actor);
      return targetOf(client);
    },
    runMethods: {
      actorOf: (action) => origins.of(action).actor,
      inputOf: (action) => origins.of(action).input?.id,
      origins: () => origins.spans(pending.unexecuted()),
      setGuard(next) {
        guard = next;
      },
      refusalCount: () => refusalCount,
      takeBack,
    },
    release() {
      for (const action of [...behindExample.splice(0), ...pending.release()]) send(action);
    },
    isBehindExample: () => behindExample.length > 0,
    cancelExamples() {
      hasActed = true;
      bus.withdrawExamples();
    },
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
        origins.set(next.action, { actor: 'chaos' });
        pending.trackSent(next.action);
        send(next.action);
      }
    },
    markExecuted(entries) {
      const sent = pending.markExecuted(entries);
      for (const entry of entries) origins.append(entry, sent.get(entry));
      updateHasUserAction();
    },
    restorePending(actions) {
      for (const action of actions) perform([action]);
      origins.restorePending();
      updateHasUserAction();
    },
    waiting: pending.waiting,
    unexecuted: pending.unexecuted,
    hasActed: () => hasActed,
  };
}
