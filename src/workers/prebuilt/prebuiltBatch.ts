/**
 * The batch that the bus would send for the default run's opening sequence. The page shows it before any worker has started. The
 * build replaces this module with its evaluated exports (`vite.config.ts`), so the main thread needs no engine for it.
 */
import { advanceInline, createInlineRun, packRows, traceDigest } from '../../sim/index.ts';
import { FIRST_RUN, openingOf } from '../shared/runSetup.ts';
import type { Batch } from '../shared/protocol.ts';

export const FIRST_OPENING: Batch = simulateOpening();

function simulateOpening(): Batch {
  const { scenario, journal, openAt, pacing } = openingOf(FIRST_RUN.members, FIRST_RUN.seed);
  const run = createInlineRun(scenario, { journal, pacing });
  const { rows, ...rest } = advanceInline(run, openAt);
  return { now: run.kernel.now, rows: packRows(rows), hash: traceDigest(run.kernel.hash), ...rest };
}
