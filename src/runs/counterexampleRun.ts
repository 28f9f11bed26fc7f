/** Turns a counterexample of the search into a run that can be saved or opened. */
import type { Counterexample } from '../sim/index.ts';
import type { SavedRun } from './model/savedRun.ts';

/** The run opens paused, just after its violation. */
export function runOfCounterexample({ scenario, journal, violation }: Counterexample, title: string): SavedRun {
  const end = violation.time + 1;
  const consoles = { tabs: [], front: 0 };
  return { title, scenario, journal, end, place: { at: end, isPlaying: false }, consoles, marks: [], digests: [] };
}
