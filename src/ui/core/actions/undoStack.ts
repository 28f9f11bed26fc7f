/** The undo stack of a run, shared by the Undo buttons and Ctrl+Z. A new branch inherits the faults from before its fork. */
import type { OriginSpan, Run } from '../../../workers/index.ts';
import { type UndoStep, userStateOf } from '../stores/userState.ts';

/** Older steps are dropped, because autosave writes the whole stack each time. */
const MAX_STEPS = 200;

export function updateSteps(run: Run, update: (steps: readonly UndoStep[]) => readonly UndoStep[]): void {
  userStateOf(run).setState(({ undoSteps }) => ({ undoSteps: update(undoSteps) }));
}

export function addStep(run: Run, step: UndoStep): void {
  updateSteps(run, (steps) => [...steps, step].slice(-MAX_STEPS));
}

export function removeStep(run: Run, step: UndoStep): void {
  updateSteps(run, (steps) => steps.filter((other) => other !== step));
}

/** The steps of a run whose actions have these origins. A fault or an Undo that was withdrawn, or left out of a branch, is gone. */
export function stepsWithin(steps: readonly UndoStep[], origins: readonly OriginSpan[]): readonly UndoStep[] {
  const inputs = new Set(origins.flatMap(({ origin }) => origin.input?.id ?? []));
  return steps.flatMap((step): UndoStep | readonly [] => {
    if (step.type !== 'fault') return step;
    if (!inputs.has(step.input)) return [];
    return step.undoneBy === undefined || inputs.has(step.undoneBy) ? step : { ...step, undoneBy: undefined };
  });
}

/** The newest step that has not been undone. */
export function newestStep(run: Run): UndoStep | undefined {
  const steps = stepsWithin(userStateOf(run).getState().undoSteps, run.origins());
  return steps.findLast((step) => step.type !== 'fault' || step.undoneBy === undefined);
}
