/** Goes to the phase that the user has chosen, and reports it for as long as its step is shown. */
import { type PhaseVisit, phaseTargetOf, type RowPhase, visitTimeOf } from '../../../view/index.ts';
import { useApp } from '../appContext.tsx';
import { useRun } from '../hooks.ts';
import { useStep } from './useStep.ts';

/** The returned function pauses in the middle of the phase, or at the phase's step if that is later, and shows that step. */
export function useGoToPhase(): (operation: string, phase: RowPhase) => Promise<void> {
  const { scheduler } = useApp();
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
    run.showStep(step, Math.max(visitTimeOf(phase, live, timing), step?.at ?? 0));
    scheduler.wake();
  };
}

export function usePhaseVisit(): PhaseVisit | undefined {
  return useStep()?.visit;
}
