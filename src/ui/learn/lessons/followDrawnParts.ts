/** Draws the parts of the current step, or of the step that playback is approaching. */
import type { PicturePart, Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { LessonState } from './player/lessonState.ts';
import type { LessonStore } from './player/playerState.ts';
import { stepAfter, stepAt } from './player/steps.ts';

export function followDrawnParts({ pageState, runs, scheduler }: AppServices, store: LessonStore): void {
  const update = () => {
    const { current } = store.getState();
    pageState.getState().setDrawn(current && partsOf(current, runs.getState().run));
  };
  store.subscribe(update);
  runs.subscribe(() => store.getState().current && update());
  // Seeking can pass a step without changing the lesson's state.
  scheduler.register(() => store.getState().current?.where === 'between' && update(), 'publish');
}

/** Undefined in a branch and in the challenge. The ending keeps the parts of the last stop. */
function partsOf({ where, steps, at }: LessonState, run: Run): readonly PicturePart[] | undefined {
  if (where === 'branch' || where === 'challenge') return undefined;
  const { phase, playing } = run.state();
  const reached = where === 'step' || phase === 'starting' ? at : playing ? undefined : stepAt(steps, at, run.playhead());
  const step = steps[Math.min(reached ?? stepAfter(steps, at, run.playhead()), steps.length - 2)];
  if (step === undefined || step.type === 'end') return undefined;
  return (step.type === 'explain' ? (step.mark.reveal ?? step.mark) : step.mark).draw;
}
