/** Subscribes to the row of phases, for the headline and for the tally on the stage. */
import { deepEqual } from '../../../base/index.ts';
import { type PhaseRowData, phaseRowOf, stepRowOf } from '../../../view/index.ts';
import { useDisclosure } from '../disclosureContext.tsx';
import { useExampleCalls, useFrame, useRun } from '../hooks.ts';
import { useShowsSteps, useStep } from './useStep.ts';

/** Selects undefined at a stop, which has its own picture, and while the row could answer an exercise. */
export function usePhaseRow<Selected>(select: (row: PhaseRowData) => Selected): Selected | undefined {
  const run = useRun();
  const step = useStep();
  const exampleCalls = useExampleCalls();
  const { outcomes, future } = useDisclosure();
  const isShown = useShowsSteps() && outcomes && future;
  return useFrame((frame) => {
    if (!isShown) return undefined;
    const row = (step && stepRowOf(frame, step)) ?? phaseRowOf(frame, exampleCalls);
    return row === undefined || run.isAutomaticCall(row.call ?? 0) ? undefined : select(row);
  }, deepEqual);
}
