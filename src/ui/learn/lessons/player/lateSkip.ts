/** Recognizes a press that was aimed at Skip, but came just after playback had reached its stop and Skip had become Next. */
import type { LessonStore } from './playerState.ts';

/** A little more than a user needs to react, and less than it takes to read a stop; ms. */
export const LATE_SKIP_MS = 420;

export interface LateSkipGuard {
  /** Call it when playback has reached a stop by itself. */
  onStopReached(): void;
  /** Whether the press that is being handled is a late Skip. Only one is, so a second press goes on. */
  takePress(): boolean;
}

export function createLateSkipGuard(store: LessonStore): LateSkipGuard {
  let timer: ReturnType<typeof setTimeout> | undefined;
  function disarm(): boolean {
    const wasArmed = timer !== undefined;
    clearTimeout(timer);
    timer = undefined;
    return wasArmed;
  }
  store.subscribe(({ current }, before) => current !== before.current && disarm());
  return {
    onStopReached() {
      timer = setTimeout(disarm, LATE_SKIP_MS);
    },
    takePress: disarm,
  };
}
