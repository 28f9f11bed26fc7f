/** Moves the playhead for a press or a drag on a time axis. */
import type { Run } from '../../../workers/index.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';

export interface Scrub {
  moveTo(time: number): void;
  drop(): void;
  /** Returns the playhead, and resumes playback if the press has paused it. */
  cancel(): void;
}

/** Pauses at a past time. Any later time stands for live, where playback continues. */
export function movePlayhead(run: Run, scheduler: Scheduler, time: number): void {
  if (time >= run.live()) run.backToLive();
  else run.seek(time);
  scheduler.wake();
  scheduler.invalidate();
}

/** Must be called before the press moves the playhead. */
export function createScrub(run: Run, scheduler: Pick<Scheduler, 'wake'>, onCancel: () => void): Scrub {
  const { atLive, playing } = run.state();
  const origin = run.playhead();
  return {
    moveTo(time) {
      if (Math.min(time, run.playhead()) >= run.live()) return;
      run.scrub(time);
      scheduler.wake();
    },
    drop() {
      if (run.state().isScrubbing) run.pause();
    },
    cancel() {
      run.seek(atLive ? run.live() : origin);
      if (playing) run.play();
      onCancel();
    },
  };
}
