/** Replays a saved run inline. */
import { hashResponses, type ResponseHashes, resultDigest, type SavedRun } from '../../src/runs/index.ts';
import { advanceInline, createInlineRun, type SimTime, traceDigest } from '../../src/sim/index.ts';

/** @param stride time per advance; the result must not depend on it */
export function play(
  { scenario, journal }: SavedRun,
  until: SimTime,
  stride = until,
): { readonly trace: string; readonly result: string } {
  const run = createInlineRun(scenario, { journal: journal.filter(({ at }) => at < until) });
  const answers: ResponseHashes = new Map();
  while (run.kernel.now < until) hashResponses(answers, advanceInline(run, Math.min(until, run.kernel.now + stride)).notifications);
  return { trace: traceDigest(run.kernel.hash), result: resultDigest(run, answers) };
}
