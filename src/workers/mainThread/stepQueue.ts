/** Performs the presses of Next step and Previous step one after another, because each waits for the historian. */
import type { RunSetup } from '../shared/runSetup.ts';
import type { RunPlayback, StepDirection } from './run/playbackInterface.ts';
import type { StepContext } from './stepNavigation.ts';

/** A held key repeats faster than a slow machine steps. */
const MAX_QUEUED_STEPS = 10;

interface StepQueue {
  enqueue(direction: StepDirection): Promise<void>;
  /** A run that was left paused at a step shows that step again. */
  restore(place: RunSetup['place']): void;
  isBusy(): boolean;
}

interface Dependencies extends StepContext, Pick<RunPlayback, 'step' | 'stepBack'> {
  settleIdle(): void;
}

export function createStepQueue(context: Dependencies): StepQueue {
  let count = 0;
  let last = Promise.resolve();
  return {
    enqueue(direction) {
      context.trace.pause();
      if (count >= MAX_QUEUED_STEPS) return last;
      count++;
      last = last
        .then(() => import('./stepNavigation.ts'))
        .then(({ moveToStep }) => moveToStep(context, direction))
        .catch(() => false)
        .then((isDone) => {
          // Without the event log, the trace alone decides, and the story's lines stay.
          if (!isDone && direction === 'next') context.step('decision');
          else if (!isDone) context.stepBack();
          count--;
          context.settleIdle();
        });
      return last;
    },
    restore(place) {
      if (place === undefined || place.isBetweenSteps === true) return;
      const { playing, missing } = context.trace.publisher.state();
      if (playing || missing !== undefined) return;
      // Without the event log, the story's lines stay.
      import('./stepNavigation.ts').then(({ showStepAtPlayhead }) => showStepAtPlayhead(context)).catch(() => {});
    },
    isBusy: () => count > 0,
  };
}
