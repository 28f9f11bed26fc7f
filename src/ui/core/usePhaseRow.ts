/** Subscribes to the row of phases, for the headline and for the tally on the stage. */
import { deepEqual } from '../../base/index.ts';
import { type PhaseRowData, phaseRowOf, visitedRow } from '../../view/index.ts';
import { useDisclosure } from './disclosureContext.tsx';
import { useArrangement, useExampleCalls, useFrame, useRun } from './hooks.ts';
import { usePhaseVisit } from './usePhaseVisit.ts';

/** Selects undefined at a stop, which has its own picture, and while the row could answer an exercise. */
export function usePhaseRow<Selected>(select: (row: PhaseRowData) => Selected): Selected | undefined {
  const run = useRun();
  const visit = usePhaseVisit();
  const exampleCalls = useExampleCalls();
  const { explanations, outcomes, future } = useDisclosure();
  const isShown = useArrangement(({ isStop, notes }) => !isStop && notes.length === 0) && explanations && outcomes && future;
  return useFrame((frame) => {
    if (!isShown) return undefined;
    const row = (visit && visitedRow(frame, visit)) ?? phaseRowOf(frame, exampleCalls);
    return row === undefined || run.isAutomaticCall(row.call ?? 0) ? undefined : select(row);
  }, deepEqual);
}
