/** The backup of a challenge: a snapshot file that the prompt has, and that is restored within the run. */
import type { Bytes } from '../../../base/index.ts';
import type { Run } from '../../../workers/index.ts';

export function backupOf(run: Run): Bytes | undefined {
  return run.state().annotations.challenge && run.scenario.snapshot;
}
