/** Summarizes as much of a run as the page may reveal. */

import { type Frame, memoize, type RunSummary, summarizeRun } from '../../../../view/index.ts';
import type { Run } from '../../../../workers/index.ts';
import type { Disclosure } from '../../../core/arrangement/disclose.ts';
import { createLatestCache } from '../../../core/rendering/latestCache.ts';

/** The chart and its text for screen readers ask for the same summary. */
const cacheOf = memoize((_run: Run) => createLatestCache<RunSummary>());

/** The frame at which the disclosed part of the run ends. */
export function disclosedFrame(run: Run, { future }: Disclosure): Frame {
  return future ? run.latestFrame() : run.frame();
}

export function disclosedSummary(run: Run, disclosure: Disclosure): RunSummary {
  const timeline = run.timeline();
  const frame = disclosedFrame(run, disclosure);
  const options = { exampleCalls: run.exampleCalls, tellsEffects: disclosure.outcomes };
  return cacheOf(run)([timeline, frame, disclosure.outcomes], () => summarizeRun(timeline, frame, options));
}
