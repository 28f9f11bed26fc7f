/** Finds where a step through the recorded trace stops: at the next or previous decision, or at a user action. */
import { endsStep, type StopAt } from '../../sim/index.ts';
import { type PlaybackStep, type Recording, recordedRow, rowsUpTo, type Timeline } from '../../view/index.ts';
import type { RunState } from './run/playbackInterface.ts';

/** Maximum virtual µs that one step advances. Members tick every 100 ms. */
export const MAX_STEP = 10_000_000;

/** The step on which the playhead stands. At live it stands 1 µs after it. */
export function currentStep({ step }: Pick<RunState, 'step'>, playhead: number): PlaybackStep | undefined {
  return step?.at === playhead || step?.at === playhead - 1 ? step : undefined;
}

/** A user action also ends a step, because a write starts there. */
export function nextStepTime({ events }: Timeline, recording: Recording, playhead: number, stop: StopAt): number {
  const eventTime = events.find(({ time }) => time > playhead)?.time ?? recording.live;
  for (let at = rowsUpTo(recording, playhead); at < recording.count; at++) {
    const row = recordedRow(recording, at);
    if (endsStep(row, stop)) return Math.min(eventTime, row.time);
  }
  return eventTime;
}

/** @param before exclusive, so that the decision currently shown is not found again */
export function previousStepTime({ events }: Timeline, recording: Recording, before: number): number {
  const eventTime = events.findLast(({ time }) => time < before)?.time ?? 0;
  for (let at = rowsUpTo(recording, before - 1) - 1; at >= recording.first; at--) {
    const row = recordedRow(recording, at);
    if (row.time <= eventTime || endsStep(row, 'decision')) return Math.max(eventTime, row.time);
  }
  return eventTime;
}
