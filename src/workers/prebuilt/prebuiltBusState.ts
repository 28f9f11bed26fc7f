/**
 * The bus state at the end of the default run's opening sequence. The bus resumes from it, because the page already has the rows up
 * to there (`src/workers/prebuilt/prebuiltBatch.ts`). The build replaces this module with its evaluated exports, so no visit
 * simulates it.
 */
import { type Packed, pack } from '../../base/index.ts';
import { advanceInline, createInlineRun, serializeCluster } from '../../sim/index.ts';
import { DEFAULT_RUN, freshRunSetup } from '../shared/runSetup.ts';

/** The kernel, followed by each member's host. */
export const PREBUILT_BUS_STATE: Packed = simulateOpening();

function simulateOpening(): Packed {
  const { scenario, journal, openAt, pacing } = freshRunSetup(DEFAULT_RUN.members, DEFAULT_RUN.seed);
  const run = createInlineRun(scenario, { journal, pacing });
  advanceInline(run, openAt);
  const { kernel, hosts } = serializeCluster(run);
  return pack([kernel, ...hosts.values()]);
}
