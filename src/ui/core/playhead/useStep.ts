/** The step at the playhead, as far as the page may show it. */
import type { PlaybackStep } from '../../../view/index.ts';
import { currentStep } from '../../../workers/index.ts';
import { useDisclosure } from '../disclosureContext.tsx';
import { useArrangement, usePublishedFrame, useRunState } from '../hooks.ts';

/** A stop or a note has its own text and marks, and a step's reasons could answer an exercise. */
export function useShowsSteps(): boolean {
  const { explanations } = useDisclosure();
  return useArrangement(({ isStop, notes }) => !isStop && notes.length === 0) && explanations;
}

/** The user has stepped, and has not played on since. */
export function useIsStepping(): boolean {
  const showsSteps = useShowsSteps();
  return useRunState(({ step }) => showsSteps && step !== undefined);
}

/** Undefined between steps, and once the user has acted. */
export function useStep(): PlaybackStep | undefined {
  const showsSteps = useShowsSteps();
  const step = useRunState((state) => (showsSteps && !(state.atLive && state.waiting.length > 0) ? state.step : undefined));
  return usePublishedFrame(({ time }) => currentStep({ step }, time));
}
