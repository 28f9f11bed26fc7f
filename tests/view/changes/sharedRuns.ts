/** Keeps the random runs that several test files use. A worker shares its modules between files, and simulates each seed once. */
import { type RecordedRun, randomRun } from './randomRuns.ts';

/** A few runs end in a flood of messages, of which the beginning is enough. */
const MAX_ROWS = 6_000;
/** Bounds the memory if TEST_SCALE adds seeds. */
const MAX_RUNS = 50;

const runs = new Map<number, RecordedRun>();

/** The result of `randomRun`, which ends early if it has too many rows. */
export function sharedRun(seed: number): RecordedRun {
  const run = runs.get(seed) ?? shorten(randomRun(seed));
  if (runs.size < MAX_RUNS) runs.set(seed, run);
  return run;
}

function shorten({ scenario, journal, rows, end: fullEnd }: RecordedRun): RecordedRun {
  const end = rows[MAX_ROWS]?.time;
  if (end === undefined) return { scenario, journal, rows, end: fullEnd };
  return { scenario, journal: journal.filter(({ at }) => at < end), rows: rows.filter(({ time }) => time < end), end };
}
