/** Streams the causal events of a saved run. */
import type { SavedRun } from '../../runs/index.ts';
import { type CausalEvent, createHistory, eventLogOf, replayHistory, SECOND } from '../../sim/index.ts';
import type { TimeRange } from '../../view/index.ts';
import { rowBudgetError } from '../shared/rowBudget.ts';

/** Virtual time that is replayed before its events are read, so that the output of a long run starts at once. */
const STEP = 10 * SECOND;

/** Throws a usage error after the last event within the row budget, if the range goes further. */
export function* causalEvents({ scenario, journal }: SavedRun, { from, to }: TimeRange, maxRows: number): Generator<CausalEvent> {
  if (from > to) return;
  const history = createHistory(scenario, undefined, maxRows);
  let loaded = 0;
  for (let time = 0; time <= to; time += STEP) {
    const until = Math.min(time + STEP, to + 1);
    const first = loaded;
    while ((journal[loaded]?.at ?? until) < until) loaded++;
    replayHistory(history, journal.slice(first, loaded), until);
    const { now } = history.run.kernel;
    if (Math.max(from, time) < now) yield* eventLogOf(history).between(Math.max(from, time), now);
    if (now < Math.min(until, to)) throw rowBudgetError(maxRows, now);
  }
}
