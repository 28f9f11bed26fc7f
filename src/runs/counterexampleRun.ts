/** Turns a counterexample of the search into a run that can be saved or opened. */
import type { Counterexample, SimTime, Stall } from '../sim/index.ts';
import type { SavedRun } from './model/savedRun.ts';

/** The run opens paused, just after its violation or at the end of its stall, which a caption explains. */
export function runOfCounterexample(counterexample: Counterexample, title: string, explain: (stall: Stall) => string): SavedRun {
  const { violation, stall } = counterexample;
  if (violation !== undefined) return runEndingAt(counterexample, violation.time + 1, title);
  return { ...runEndingAt(counterexample, stall.time, title), marks: [{ type: 'caption', at: stall.time, text: explain(stall) }] };
}

/** The run opens paused at its end. */
export function runEndingAt({ scenario, journal }: Pick<SavedRun, 'scenario' | 'journal'>, end: SimTime, title: string): SavedRun {
  const consoles = { tabs: [], front: 0 };
  return { title, scenario, journal, end, place: { at: end, isPlaying: false }, consoles, marks: [], digests: [] };
}
