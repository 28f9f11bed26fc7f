/**
 * The batch that the bus would send for the default run's opening sequence. The page shows it before any worker has started. The
 * build replaces this module with its evaluated exports (`vite.config.ts`), so the main thread needs no engine for it.
 */
import { advanceInline, createInlineRun, packRows, traceDigest } from '../../sim/index.ts';
import type { Batch } from '../shared/protocol.ts';
import { DEFAULT_RUN, freshRunSetup } from '../shared/runSetup.ts';

export const PREBUILT_BATCH: Batch = simulateOpening();

function simulateOpening(): Batch {
  const { scenario, journal, openAt, pacing } = freshRunSetup(DEFAULT_RUN.members, DEFAULT_RUN.seed);
  const run = createInlineRun(scenario, { journal, pacing });
  const { rows, ...rest } = advanceInline(run, openAt);
  return { now: run.kernel.now, rows: packRows(rows), hash: traceDigest(run.kernel.hash), ...rest };
}
