/**
 * The bus state at the end of the default run's opening sequence. The bus resumes from it, because the page already has the rows up
 * to there (`src/workers/prebuilt/prebuiltBatch.ts`). The build replaces this module with its evaluated exports, so no visit simulates it.
 */
import { type Packed, pack } from '../../base/index.ts';
import { advanceInline, createInlineRun, storedRun } from '../../sim/index.ts';
import { FIRST_RUN, openingOf } from '../shared/runSetup.ts';

/** The kernel, followed by each member's host. */
export const FIRST_BEGUN: Packed = simulateOpening();

function simulateOpening(): Packed {
  const { scenario, journal, openAt, pacing } = openingOf(FIRST_RUN.members, FIRST_RUN.seed);
  const run = createInlineRun(scenario, { journal, pacing });
  advanceInline(run, openAt);
  const { kernel, hosts } = storedRun(run);
  return pack([kernel, ...hosts.values()]);
}
