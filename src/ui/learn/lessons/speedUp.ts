/** Speeds up playback when the next lesson step takes too long to reach at automatic speed. */

import type { Run } from '../../../workers/index.ts';
import type { Scheduler } from '../../core/rendering/frameScheduler.ts';
import type { PlayerStep } from './player/steps.ts';

/** Playback speeds up after this long. */
const SPEED_UP_AFTER_MS = 3_000;
/** The remaining distance is then covered in this long. */
const CATCH_UP_MS = 1_200;

/** The time between two steps if heartbeats are not drawn. Automatic speed would slow down for each of them. */
const STEADY_MS = 2_000;
const MIN_STEADY_SPEED = 1 / 100;

export const MAX_STEP_WAIT_MS = SPEED_UP_AFTER_MS + CATCH_UP_MS;

/**
 * @param waited ms
 * @param left virtual µs to the next step
 * @returns virtual seconds per second; undefined: keep the speed
 */
export function catchUpSpeed(waited: number, left: number, hasHeartbeats: boolean): number | undefined {
  if (left <= 0) return undefined;
  if (!hasHeartbeats) return Math.max(MIN_STEADY_SPEED, left / 1_000 / STEADY_MS);
  return waited < SPEED_UP_AFTER_MS ? undefined : left / 1_000 / CATCH_UP_MS;
}

function drawsHeartbeats(step: PlayerStep): boolean {
  const stop = step.type === 'end' ? undefined : step.type === 'explain' ? (step.mark.reveal ?? step.mark) : step.mark;
  return stop?.draw?.includes('heartbeats') ?? true;
}

/** Applies only at automatic speed. @param goalOf the next step; undefined if there is none */
export function speedUpLongWaits(scheduler: Scheduler, goalOf: (run: Run) => PlayerStep | undefined): void {
  let waitStartMs: number | undefined;
  let spedUp: Run | undefined;
  let lastGoal: PlayerStep | undefined;
  scheduler.register((run, nowMs) => {
    const { playing, speed } = run.state();
    const goal = playing ? goalOf(run) : undefined;
    if (goal === undefined || goal !== lastGoal || (spedUp !== undefined && spedUp !== run)) {
      lastGoal = goal;
      waitStartMs = undefined;
      spedUp?.setSpeed(spedUp.state().chosenSpeed);
      spedUp = undefined;
      return;
    }
    waitStartMs ??= nowMs;
    const faster =
      spedUp === undefined && speed === 'auto'
        ? catchUpSpeed(nowMs - waitStartMs, goal.at - run.playhead(), drawsHeartbeats(goal))
        : undefined;
    if (faster === undefined) return;
    spedUp = run;
    run.setSpeed(faster, true);
  });
}
