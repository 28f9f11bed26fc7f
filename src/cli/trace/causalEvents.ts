/** Streams the causal events of a saved run. */
import type { SavedRun } from '../../runs/index.ts';
import { type CausalEvent, createHistory, eventLogOf, replayHistory, SECOND } from '../../sim/index.ts';
import type { TimeRange } from '../../view/index.ts';

/** Virtual time that is replayed before its events are read, so that the output of a long run starts at once. */
const STEP = 10 * SECOND;

export function* causalEvents({ scenario, journal }: SavedRun, { from, to }: TimeRange): Generator<CausalEvent> {
  if (from > to) return;
  const history = createHistory(scenario);
  let loaded = 0;
  for (let time = 0; time <= to; time += STEP) {
    const until = Math.min(time + STEP, to + 1);
    const first = loaded;
    while ((journal[loaded]?.at ?? until) < until) loaded++;
    replayHistory(history, journal.slice(first, loaded), until);
    if (from < until) yield* eventLogOf(history).between(Math.max(from, time), until);
  }
}
