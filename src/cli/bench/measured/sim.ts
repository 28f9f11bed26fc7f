/** Virtual seconds per second of five members in one thread, with and without the invariant checkers (`npm run bench -- sim`). */
import { actInline, advanceInline, createInlineRun, freshScenario, SECOND } from '../../../sim/index.ts';
import { advanceAndCheck, observe } from '../../sim/checkedRun.ts';
import { type Contender, load, logProgress, measureInterleaved, printFigures } from './timing.ts';

const ROUNDS = 15;
const KEYS = 100;

/** `seconds` is the virtual duration of a slice. */
const LOADS = [
  { rate: 0, seconds: 600 },
  { rate: 100, seconds: 15 },
] as const;

function main(): void {
  logProgress(`load ${load()}`);
  const pairs = LOADS.map(({ rate, seconds }) => [contender(rate, seconds, false), contender(rate, seconds, true)]);
  printFigures(pairs.flatMap((pair) => measureInterleaved(pair, ROUNDS)));
}

/** One run, which each slice continues. It advances a second at a time, as `etcdscope sim` does. */
function contender(rate: number, seconds: number, hasCheckers: boolean): Contender {
  const id = `sim/members=5/puts=${rate}/checkers=${hasCheckers ? 'on' : 'off'}`;
  const run = createInlineRun(freshScenario(5, 1));
  const checked = hasCheckers ? observe(run) : undefined;
  actInline(run, { type: 'workload', rate, reads: 0, keys: KEYS });
  return {
    id,
    slice: () => {
      const before = run.kernel.lastEmittedChange[0] ?? 0;
      for (let second = 0; second < seconds; second++) {
        if (checked === undefined) advanceInline(run, run.kernel.now + SECOND);
        else advanceAndCheck(checked, run.kernel.now + SECOND);
      }
      const applied = (run.kernel.lastEmittedChange[0] ?? 0) - before;
      if (applied < (rate * seconds) / 2) throw new Error(`${id} has applied only ${applied} puts`);
      return seconds;
    },
  };
}

main();
