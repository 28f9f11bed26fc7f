/** Speeds up playback when the next lesson step takes too long to reach at automatic speed. */
import type { Run } from '../../../workers/index.ts';
import type { Scheduler } from '../../core/rendering/frameScheduler.ts';

/** Playback speeds up after this long. */
const SPEED_UP_AFTER_MS = 9_000;
/** The remaining distance is then covered in this long. */
const CATCH_UP_MS = 1_200;

export const MAX_STEP_WAIT_MS = SPEED_UP_AFTER_MS + CATCH_UP_MS;

/** @param waited ms @param left virtual µs to the next step @returns virtual seconds per second; undefined: keep the speed */
function catchUpSpeed(waited: number, left: number): number | undefined {
  return waited < SPEED_UP_AFTER_MS || left <= 0 ? undefined : left / 1_000 / CATCH_UP_MS;
}

/** Applies only at automatic speed. @param goalOf the time of the next step, virtual µs; undefined if there is none */
export function speedUpLongWaits(scheduler: Scheduler, goalOf: (run: Run) => number | undefined): void {
  let waitStartMs: number | undefined;
  let spedUp: Run | undefined;
  scheduler.register((run, nowMs) => {
    const { playing, speed } = run.state();
    const goal = playing ? goalOf(run) : undefined;
    if (goal === undefined || (spedUp !== undefined && spedUp !== run)) {
      waitStartMs = undefined;
      spedUp?.setSpeed(spedUp.state().chosenSpeed);
      spedUp = undefined;
      return;
    }
    waitStartMs ??= nowMs;
    const faster = spedUp === undefined && speed === 'auto' ? catchUpSpeed(nowMs - waitStartMs, goal - run.playhead()) : undefined;
    if (faster === undefined) return;
    spedUp = run;
    run.setSpeed(faster, true);
  });
}
