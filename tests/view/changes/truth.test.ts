/**
 * In random runs with all faults, each change is true of the real cluster before and after it, and none is missing. For 400 other runs:
 *
 *     FIRST_SEED=500 TEST_SCALE=400 npm run test:unit -- tests/view/changes/truth.test.ts
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { CHANGE_TYPES, checkChanges, type Verdict } from './oracle.ts';
import { randomRun, seedsOf } from './randomRuns.ts';

const SEEDS = seedsOf(1, [2, 4, 20, 22, 23, 31, 37, 41, 77, 84, 99]);
const verdicts = new Map<number, Verdict>();

function verdictOf(seed: number): Verdict {
  const verdict = verdicts.get(seed) ?? checkChanges(randomRun(seed));
  verdicts.set(seed, verdict);
  return verdict;
}

test.each(SEEDS)('the list of seed %i has the real changes', (seed) => {
  expect(verdictOf(seed).problems.slice(0, 5)).toEqual([]);
});

test('every kind of change is reached, except the exception of a bug in the engine', () => {
  expect(CHANGE_TYPES.filter((type) => !SEEDS.some((seed) => verdictOf(seed).reached.has(type)))).toEqual(['threw']);
});
