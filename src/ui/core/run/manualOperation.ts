/** Connects the operator's files of a manual challenge to its run. */
import { createManualOperation, type FileRecord, frameAfter, type ManualOperation } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { isManual } from './drill.ts';

/** Undefined for any other run. */
export function manualOperationOf(
  run: Run,
  stored: readonly FileRecord[] | undefined,
  onChange: (files: readonly FileRecord[]) => void,
): ManualOperation | undefined {
  if (!isManual(run)) return undefined;
  const frame = () => frameAfter(run.frame(), run.pendingActions());
  return createManualOperation(
    { scenario: run.scenario, frame, now: run.live, act: (all) => run.actAll(all, 'user'), onChange },
    stored,
  );
}
