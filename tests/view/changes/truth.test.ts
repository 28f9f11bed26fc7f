/**
 * In random runs with all faults, each field of each change is true of the real cluster, and no change is missing. At every
 * discrete state, the headline, Now and the clients' cards are true too. For 40 other runs of each kind:
 *
 *     PROPERTY_SEED=2 TEST_SCALE=40 npm run test:unit -- tests/view/changes/truth.test.ts
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH, loadMessages } from '../../../src/i18n/index.ts';
import { seedsOf } from '../../scale.ts';
import { checkRun, type Verdict } from './checkRun.ts';
import { CHANGE_CHECKS } from './oracle.ts';
import { sharedRun } from './sharedRuns.ts';
import { stagedRun } from './stagedRuns.ts';

const RUNS = [
  ...seedsOf(1, [4, 31, 537]).map((seed) => ({ kind: 'random', seed, play: sharedRun, part: 'page' })),
  // These reach the rare types of change. In the last, a row names a member long after its failed start.
  ...[2, 20, 22, 23, 37, 41, 77, 84, 99, 124, 141].map((seed) => ({ kind: 'random', seed, play: sharedRun, part: 'list' })),
  ...seedsOf(1, [1, 2]).map((seed) => ({ kind: 'staged', seed, play: stagedRun, part: 'page' })),
];
const verdicts = new Map<object, Verdict>();

async function verdictOf(run: (typeof RUNS)[number]): Promise<Verdict> {
  const verdict =
    verdicts.get(run) ?? checkRun(run.play(run.seed), run.part === 'page' ? [ENGLISH, await loadMessages('zh')] : undefined);
  verdicts.set(run, verdict);
  return verdict;
}

test.each(RUNS)('the $part tells the truth in the $kind run of seed $seed', async (run) => {
  expect((await verdictOf(run)).problems).toEqual([]);
});

test('every type of change and the main conditions are reached, except the exception of a bug in the engine', async () => {
  const all = await Promise.all(RUNS.map(verdictOf));
  const subjects = [
    ...Object.keys(CHANGE_CHECKS).map((type) => `change ${type}`),
    'why.clockRate',
    ...['cutOff', 'majorityLost', 'command', 'elected', 'leaseExpired'].map((type) => `headline ${type}`),
  ];
  expect(subjects.filter((subject) => !all.some(({ reached }) => reached.has(subject)))).toEqual(['change threw']);
});
