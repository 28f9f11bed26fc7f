/** Replays the page's run inline in Node, as the reference for the result of the browser's workers. */
import {
  advanceInline,
  createInlineRun,
  digestsInline,
  type JournalEntry,
  type Scenario,
  type SchedulingMode,
  traceDigest,
} from '../../src/sim/index.ts';

export interface Outcome {
  readonly hash: string;
  /** Of each running member, by ordinal - 1. */
  readonly digests: readonly string[];
}

/** The outcome at `until`, computed from scenario and journal alone. */
export function replayInNode(
  plan: { readonly scenario: Scenario; readonly journal: readonly JournalEntry[] },
  until: number,
  pacing: SchedulingMode = 'horizons',
): Outcome {
  const run = createInlineRun(plan.scenario, { journal: plan.journal, pacing });
  advanceInline(run, until);
  return { hash: traceDigest(run.kernel.hash), digests: digestsInline(run) };
}
