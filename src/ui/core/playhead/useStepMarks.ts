/** The cells that the log and the members' small logs mark: those of the step at the playhead, or else those of a repair. */
import { deepEqual } from '../../../base/index.ts';
import { NO_STEP_MARKS, repairMarksOf, type StepMarks, stepMarksOf, withoutVerdicts } from '../../../view/index.ts';
import { useDisclosure } from '../disclosureContext.tsx';
import { useFrame } from '../hooks.ts';
import { usePhaseRow } from './usePhaseRow.ts';
import { useStep } from './useStep.ts';

export function useStepMarks(): StepMarks {
  const step = useStep();
  const { switches } = useDisclosure();
  const showsRepair = usePhaseRow(({ type }) => type === 'repair');
  return useFrame((frame) => {
    // A check that is still on its way has the step of its sending, which compares nothing.
    const isOfStep = step !== undefined && step.visit?.phase !== 'check';
    if (!isOfStep && !showsRepair) return NO_STEP_MARKS;
    const marks = isOfStep ? stepMarksOf(step, frame) : repairMarksOf(frame);
    return switches ? marks : withoutVerdicts(marks);
  }, deepEqual);
}
