/** Paces the Again button's replay. Each action and listed change gets at least a second, and waits are shortened. */
import type { Action, SimTime } from '../../sim/index.ts';
import { autoSpeedOf, changeRowsOf, type Frame, speedModeOf } from '../../view/index.ts';

/** The executed actions of one click or line. */
export interface UserInput {
  readonly at: SimTime;
  readonly actions: readonly Action[];
}

interface Moment {
  readonly at: SimTime;
  /** Inputs that ran at one instant are shown one after another, as previews on the frame just before it. */
  readonly previewed?: readonly Action[];
}

export interface Replay {
  /** The time at which the replay ends. Infinity means the latest simulated time. */
  readonly until: SimTime;
  /** The moments are in time order. The first is shortly before the first input, and the last is the end of the replay. */
  readonly moments: readonly Moment[];
  /** The index of the latest moment that was reached, and the real time since then. */
  index: number;
  shownMs: number;
}

/** Each moment is shown for at least this much real time. A long wait between moments is compressed to about the same time. */
const MOMENT_MS = 1_000;
/** The replay stays slow for this many message or fsync delays around each moment. That covers an election with PreVote. */
const CONTEXT_STEPS = 6;

/** Returns undefined if there are no inputs to replay. @param end the frame at which the replay ends */
export function planReplay(inputs: readonly UserInput[], end: Frame, until: SimTime): Replay | undefined {
  const start = inputs[0]?.at;
  if (start === undefined) return undefined;
  const acted = inputs.map(({ at }, i): Moment => {
    const previewed = inputs.slice(0, i + 1).flatMap((input) => (input.at === at ? input.actions : []));
    return inputs[i + 1]?.at === at ? { at: at - 1, previewed } : { at };
  });
  const listed = changeRowsOf(end).rows.filter(
    ({ type, at }) => at >= start && (type !== 'action' || !inputs.some((input) => input.at === at)),
  );
  const moments = [{ at: Math.max(0, start - end.timing.slowestStep) }, ...acted, ...listed, { at: end.time }];
  return { until, moments: moments.sort((a, b) => a.at - b.at), index: 0, shownMs: 0 };
}

/**
 * Returns the playhead and the speed after `elapsedMs` of real time, or undefined once the replay has ended. The playhead never
 * passes `stop`.
 */
export function advanceReplay(
  replay: Replay,
  frame: Frame,
  elapsedMs: number,
  stop: SimTime,
): { time: SimTime; factor: number } | undefined {
  const last = replay.moments[replay.index];
  const next = replay.moments[replay.index + 1];
  if (last === undefined || next === undefined) return undefined;
  const { time, timing } = frame;
  const context = CONTEXT_STEPS * timing.slowestStep;
  const isWaiting = time >= last.at + context && time < next.at - context;
  const even = (next.at - last.at) / (1_000 * MOMENT_MS);
  const slow = autoSpeedOf('decide', timing) / 2;
  const nearMoment = speedModeOf(frame) === 'decide' ? slow : Math.max(slow, Math.min(even, 10 * slow));
  const factor = isWaiting ? even : nearMoment;
  const goal = Math.min(stop, time + Math.round(1_000 * elapsedMs * factor));
  replay.shownMs += elapsedMs;
  if (isWaiting) return { time: Math.min(goal, next.at - context), factor };
  if (goal < next.at || replay.shownMs < MOMENT_MS) return { time: Math.max(time, Math.min(goal, next.at - 1)), factor };
  replay.index++;
  replay.shownMs = 0;
  return { time: next.at, factor };
}
