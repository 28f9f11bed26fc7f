/**
 * Collects the inputs of the automatic speed: the frame, the large line, the consoles' scripts and timers, and the historian's
 * leases. It never changes the clock.
 */
import type { Action, Callers, SimTime, StopAt } from '../../sim/index.ts';
import { type Frame, type HeadlineReader, largeLineOf, type PastLease, type Waits } from '../../view/index.ts';
import { plannedEntries, type RunSetup } from '../shared/runSetup.ts';
import type { Clock, ClockInputs } from './playbackClock.ts';
import type { Run } from './runInterface.ts';
import type { TraceBuffer } from './traceBuffer.ts';

interface Dependencies extends Pick<Run, 'query' | 'hasActed'> {
  readonly setup: RunSetup;
  readonly clock: Readonly<Clock>;
  readonly trace: TraceBuffer;
  readonly callers: Callers;
}

interface SpeedInputReader {
  readonly runMethods: Pick<Run, 'setHasTask' | 'setHeadlineWording' | 'isAutomaticCall'>;
  /** Call this once per animation frame. */
  read(): ClockInputs;
  /** Whether a program has sent this by itself, so that it neither brakes nor ends the user's typing. */
  keepsSpeed(action: Action): boolean;
  /**
   * Says where an advance to `goal` should stop early. At real-time speed, one frame could otherwise skip a member's whole
   * catch-up, or the revocation of an expired lease.
   */
  stopBefore(goal: SimTime): StopAt | undefined;
}

export function createSpeedInputReader({ setup, clock, trace, callers, query, hasActed }: Dependencies): SpeedInputReader {
  const { state } = trace.publisher;
  let hasTask = false;
  let reader: HeadlineReader = { exampleCalls: setup.exampleCalls, wording: () => [] };
  let leases: readonly PastLease[] = [];
  let queriedRevision: number | undefined;
  let isQuerying = false;

  /** Whether a lesson, a task, a challenge or a coming annotation guides the user at this time. */
  function isGuided(time: SimTime): boolean {
    return hasTask || state().annotations.challenge !== undefined || Number.isFinite(trace.nextStop(time));
  }

  /** Returns false while the user is guided or recorded actions lie ahead, because real-time speed would rush past them. */
  function followsWaits(): boolean {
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

  function readWaits(): Waits | undefined {
    if (!followsWaits()) return undefined;
    if (clock.choice.mode === 'idle' || clock.choice.mode === 'countdown') refreshLeases();
    return { ...callers.activity(), leases };
  }

  /** The speed follows the headline except in lessons, challenges, scripts, workloads and chaos, and before an annotation. */
  function followsHeadline({ time, faults }: Frame): boolean {
    if (clock.speed !== 'auto' || clock.choice.mode === 'script') return false;
    return !isGuided(time) && state().scheduledUntil === undefined && faults.workload === undefined;
  }

  return {
    read() {
      const { frame } = trace.frameBuilder;
      const discrete = trace.publisher.reuse(frame);
      const nextWake = callers.nextWake(trace.recording.live);
      const line = followsHeadline(frame) ? largeLineOf(trace.frameBuilder, discrete, reader, nextWake) : undefined;
      const hasStopAhead = Number.isFinite(trace.nextStop(trace.playhead()));
      return { frame, discrete, line, hasStopAhead, waits: readWaits() };
    },
    keepsSpeed: (action) =>
      action.type === 'call' &&
      clock.choice.mode !== 'idle' &&
      followsWaits() &&
      callers.activity().automaticCalls.has(action.call),
    stopBefore(goal) {
      const { mode, lineKey } = clock.choice;
      if (mode === 'wait' && lineKey !== undefined) return 'decision';
      if (mode === 'countdown' && leases.some(({ endsAt }) => endsAt <= goal)) return 'decision';
      return undefined;
    },
    runMethods: {
      isAutomaticCall: (call) => callers.activity().automaticCalls.has(call),
      setHeadlineWording(wording) {
        reader = { ...reader, wording };
      },
      setHasTask(value) {
        hasTask = value;
      },
    },
  };
}
