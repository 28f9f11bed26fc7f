/** Goes to the phase that the user has chosen, and reports it for as long as playback stays paused there. */
import { type PhaseVisit, phaseTargetOf, type RowPhase, visitTimeOf } from '../../view/index.ts';
import { useApp } from './appContext.tsx';
import { usePageState, usePublishedFrame, useRun, useRunState } from './hooks.ts';

/** The returned function pauses in the middle of the phase, or at the phase's step if that is later, and shows that step. */
export function useGoToPhase(): (operation: string, phase: RowPhase) => Promise<void> {
  const { scheduler, pageState } = useApp();
  const run = useRun();
  return async (id, phase) => {
    run.pause();
    const live = run.live();
    const { timing, phaseTable } = run.frame();
    const operation = phaseTable.get(id);
    const target = operation && phaseTargetOf(operation, phase, live);
    // A failed run reports itself.
    const step = target && (await run.query('phaseStep', target.searchEnd, target).catch(() => undefined));
    if (run.state().playing) return;
    const time = Math.max(visitTimeOf(phase, live, timing), step?.at ?? 0);
    run.showStep(step, time);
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
