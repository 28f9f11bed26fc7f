/** Draws the parts of the current step, or of the step that playback is approaching. */
import { expandControls, type PicturePart, type Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { isHandedOver, isInScene, type LessonState } from './player/lessonState.ts';
import type { LessonStore } from './player/playerState.ts';
import { stepAfter, stepAt } from './player/steps.ts';

export function followDrawnParts({ pageState, runs, scheduler }: AppServices, store: LessonStore): void {
  const update = () => {
    const { current } = store.getState();
    pageState.getState().setPicture({
      stopParts: current && isInScene(current) ? stopPartsOf(current, runs.getState().run) : undefined,
      // The clients show the results of the student's requests.
      branchParts: current?.where === 'branch' && !isHandedOver(current) ? [...partsAt(current, current.at), 'clients'] : undefined,
    });
  };
  store.subscribe(({ current }, before) => current !== before.current && update());
  runs.subscribe(() => store.getState().current && update());
  // Seeking can pass a step without changing the lesson's state.
  scheduler.register(() => store.getState().current?.where === 'between' && update(), 'publish');
}

function stopPartsOf(current: LessonState, run: Run): readonly PicturePart[] {
  const { where, steps, at } = current;
  const { phase, playing } = run.state();
  const reached = where === 'step' || phase === 'starting' ? at : playing ? undefined : stepAt(steps, at, run.playhead());
  const parts = partsAt(current, reached ?? stepAfter(steps, at, run.playhead()));
  // Until the student takes over, a quick action would look like the next step.
  return current.isTakenOver ? [...parts, 'prompt', 'quickActions'] : parts.filter((part) => part !== 'quickActions');
}

/** The ending keeps the parts of the last stop. */
function partsAt({ steps }: LessonState, at: number): readonly PicturePart[] {
  const step = steps[Math.min(at, steps.length - 2)];
  const stop = step?.type === 'end' ? undefined : step?.type === 'explain' ? (step.mark.reveal ?? step.mark) : step?.mark;
  return expandControls(stop?.draw);
}
