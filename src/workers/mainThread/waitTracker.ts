/**
 * Collects the automatic speed's inputs that are not in the frame: the consoles' scripts and timers, and the historian's leases.
 */
import type { Action, Callers, SimTime, StopAt } from '../../sim/index.ts';
import { type Frame, largeLineOf, type PastLease, type Waits } from '../../view/index.ts';
import { plannedEntries, type RunSetup } from '../shared/runSetup.ts';
import { type Clock, followLine } from './playbackClock.ts';
import type { Run } from './runInterface.ts';
import type { TraceBuffer } from './traceBuffer.ts';

interface Dependencies extends Pick<Run, 'query' | 'hasActed'> {
  readonly setup: RunSetup;
  readonly clock: Clock;
  readonly trace: TraceBuffer;
  readonly callers: Callers;
}

interface WaitTracker extends Pick<Run, 'setHasTask'> {
  /** Call once per frame. It also passes the headline to the clock. Returns undefined if only the cluster decides the speed. */
  poll(discrete: Frame): Waits | undefined;
  /** Whether a program has sent this by itself, so that it neither brakes nor ends the user's typing. */
  keepsSpeed(action: Action): boolean;
  /**
   * Says where an advance to `goal` should stop early. At real-time speed, one frame could otherwise skip a member's whole
   * catch-up, or the revocation of an expired lease.
   */
  stopBefore(goal: SimTime): StopAt | undefined;
}

export function createWaitTracker({ setup, clock, trace, callers, query, hasActed }: Dependencies): WaitTracker {
  const { state } = trace.publisher;
  let hasTask = false;
  let leases: readonly PastLease[] = [];
  let queriedRevision: number | undefined;
  let isQuerying = false;

  /** Whether a lesson, a task, a challenge or a coming annotation guides the user at this time. */
  function isGuided(time: SimTime): boolean {
    return hasTask || state().annotations.challenge !== undefined || Number.isFinite(trace.nextStop(time));
  }

  /** Returns false while the user is guided or recorded actions lie ahead, because real-time speed would rush past them. */
  function isEnabled(): boolean {
    const { live } = trace.recording;
    if (!state().atLive || isGuided(live)) return false;
    return (setup.journal.at(-1)?.at ?? -1) < live || plannedEntries(setup, live, hasActed()).length === 0;
  }

  /** Sends one query at a time, and only if the frame has changed. Leases exist only after a grant or a restore. */
  function refreshLeases(): void {
    const { callIndex, newCluster } = trace.frameBuilder.frame;
    const mayHaveLeases = callIndex.leaseEntries.size > 0 || setup.scenario.snapshot !== undefined || newCluster !== undefined;
    if (!mayHaveLeases || isQuerying || state().revision === queriedRevision) return;
    isQuerying = true;
    queriedRevision = state().revision;
    // The historian answers for its latest time without a replay.
    query('leases', Number.POSITIVE_INFINITY).then(
      (result) => {
        leases = result.leases;
        isQuerying = false;
      },
      () => {}, // the run has failed or been disposed
    );
  }

  /**
   * Passes the headline's large line to the clock, except in lessons, challenges, scripts, workloads and chaos, and before an
   * annotation.
   */
  function followHeadline(discrete: Frame): void {
    const { frame } = trace.frameBuilder;
    const follows =
      clock.speed === 'auto' &&
      clock.mode !== 'script' &&
      !isGuided(frame.time) &&
      state().scheduledUntil === undefined &&
      frame.faults.workload === undefined;
    const line = follows
      ? largeLineOf(trace.frameBuilder, discrete, setup.exampleCalls, callers.nextWake(trace.recording.live))
      : undefined;
    if (followLine(clock, line)) trace.publisher.forceTick();
  }

  return {
    poll(discrete) {
      followHeadline(discrete);
      if (!isEnabled()) return undefined;
      if (clock.mode === 'idle' || clock.mode === 'countdown') refreshLeases();
      return { ...callers.activity(), leases };
    },
    keepsSpeed: (action) =>
      action.type === 'call' && clock.mode !== 'idle' && isEnabled() && callers.activity().automaticCalls.has(action.call),
    stopBefore: (goal) =>
      (clock.mode === 'wait' && clock.line) || (clock.mode === 'countdown' && leases.some(({ endsAt }) => endsAt <= goal))
        ? 'decision'
        : undefined,
    setHasTask(value) {
      hasTask = value;
    },
  };
}
