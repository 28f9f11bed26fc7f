/** Goes to the phase that the user has chosen, and reports it for as long as playback stays paused there. */
import { type PhaseVisit, type RowPhase, visitTimeOf } from '../../view/index.ts';
import { useApp } from './appContext.tsx';
import { usePageState, usePublishedFrame, useRun, useRunState } from './hooks.ts';

export function useGoToPhase(): (operation: string, phase: RowPhase) => void {
  const { scheduler, pageState } = useApp();
  const run = useRun();
  return (id, phase) => {
    const time = visitTimeOf(phase, run.live(), run.frame().timing);
    run.seek(time);
    pageState.setState({ phaseVisit: { id, phase: phase.phase, time, run: new WeakRef(run) } });
    scheduler.wake();
  };
}

export function usePhaseVisit(): PhaseVisit | undefined {
  const run = useRun();
  const visit = usePageState(({ phaseVisit }) => phaseVisit);
  const isThere = usePublishedFrame(({ time }) => time === visit?.time);
  const isPausedThere = useRunState(({ playing }) => isThere && !playing);
  return isPausedThere && visit?.run.deref() === run ? visit : undefined;
}
