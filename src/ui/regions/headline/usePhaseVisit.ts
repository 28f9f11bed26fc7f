/** Remembers the phase that the user has chosen, for as long as playback stays paused there. */
import { useState } from 'react';
import { middleOfPhase, type PhaseVisit, type RowPhase } from '../../../view/index.ts';
import { useApp } from '../../core/appContext.tsx';
import { usePublishedFrame, useRun, useRunState } from '../../core/hooks.ts';

export function usePhaseVisit(): readonly [PhaseVisit | undefined, (operation: string, phase: RowPhase) => void] {
  const { scheduler } = useApp();
  const run = useRun();
  const [visit, setVisit] = useState<PhaseVisit & { readonly run: unknown }>();
  const isThere = usePublishedFrame(({ time }) => time === visit?.time);
  const isPaused = useRunState(({ playing }) => !playing);
  function goTo(id: string, phase: RowPhase): void {
    const time = middleOfPhase(phase, run.live());
    run.seek(time);
    setVisit({ id, phase: phase.phase, time, run });
    scheduler.wake();
  }
  return [isThere && isPaused && visit?.run === run ? visit : undefined, goTo];
}
