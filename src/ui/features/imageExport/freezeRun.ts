/** Freezes a run at its playhead, so that an image can be rendered again in another theme while the real run continues. */
import type { Run } from '../../../workers/index.ts';
import { timelineUntil } from './timelineExcerpt.ts';

export function freezeRun(run: Run): Run {
  const [frame, playhead, live] = [run.frame(), run.playhead(), run.live()];
  const state = { ...run.state(), playing: false };
  // Cloned because the run mutates its timeline in place.
  const timeline = structuredClone(timelineUntil(run.timeline(), playhead));
  return {
    ...run,
    state: () => state,
    subscribe: () => () => undefined,
    playhead: () => playhead,
    live: () => live,
    frame: () => frame,
    publishedFrame: () => frame,
    timeline: () => timeline,
    animate: () => false,
    play: () => undefined,
    pause: () => undefined,
    dispose: () => undefined,
  };
}
