/** Turns a counterexample of the search into a run that can be saved or opened. */
import type { Counterexample, SimTime } from '../sim/index.ts';
import type { SavedRun } from './model/savedRun.ts';

/** The run opens paused, just after its violation. */
export function runOfCounterexample(counterexample: Counterexample, title: string): SavedRun {
  return runEndingAt(counterexample, counterexample.violation.time + 1, title);
}

/** The run opens paused at its end. */
export function runEndingAt({ scenario, journal }: Pick<SavedRun, 'scenario' | 'journal'>, end: SimTime, title: string): SavedRun {
  const consoles = { tabs: [], front: 0 };
  return { title, scenario, journal, end, place: { at: end, isPlaying: false }, consoles, marks: [], digests: [] };
}
