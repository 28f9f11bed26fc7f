/** When a challenge shows its clock. */
import { expect, test } from 'vitest';
import { isLittleLeft, timeMatters } from '../../src/lessons/challenges/clock.ts';
import { DRILLS, LESSONS, loadDrill, loadLesson } from '../../src/lessons/index.ts';
import { SECOND } from '../../src/sim/index.ts';

test.each([
  ['now() > 5s', true],
  ['leader() && !(3s > since())', true],
  ['any(n => parted() - 1s > 0s)', true],
  ['sinceAlarm ( ) > 1s', true],
  ['answered() >= 160ms', false],
  ["kv(n1, now) == 'since()'", false],
  ['now(', false],
])('time matters to %s: %s', (condition, expected) => {
  for (const key of ['goal', 'always', 'impossibleAfter']) expect(timeMatters({ goal: 'true', [key]: condition })).toBe(expected);
});

test.each([
  [10, 10],
  [60, 30],
  [900, 180],
])('a limit of %i s warns for its last %i s', (limit, left) => {
  expect(isLittleLeft(left * SECOND, limit * SECOND)).toBe(true);
  if (left < limit) expect(isLittleLeft((left + 1) * SECOND, limit * SECOND)).toBe(false);
});

test('time matters only to the built-in challenges that ask to keep something up for a while', { tags: ['long'] }, async () => {
  const timed: string[] = [];
  for (const [list, load] of [
    [LESSONS, loadLesson],
    [DRILLS, loadDrill],
  ] as const) {
    for (const { id } of list) {
      const { challenge } = await load(id);
      if (challenge && timeMatters(challenge)) timed.push(id);
    }
  }
  expect(timed).toEqual(['L12', 'L20', 'noSpace']);
});
