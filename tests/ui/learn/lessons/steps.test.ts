/** Step order and navigation from any playhead position, on a synthetic lesson. */
import { expect, test } from 'vitest';
import type { SavedRun } from '../../../../src/runs/index.ts';
import { freshScenario } from '../../../../src/sim/index.ts';
import { type PlayerStep, stepAfter, stepAt, stepBefore, stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';

const caption = (at: number) => ({ type: 'caption' as const, at, text: `said at ${at}` });
const question = (at: number, answers: number) => ({
  type: 'question' as const,
  at,
  text: `asked at ${at}`,
  answers: Array.from({ length: answers }, (_, i) => ({ text: `answer ${i}`, isRight: i === 0, why: `why ${i}` })),
});

function scene(seed: number, marks: SavedRun['marks']): SavedRun {
  return {
    title: '',
    scenario: freshScenario(3, seed),
    journal: [],
    end: 100,
    place: { at: 0, isPlaying: false },
    consoles: { tabs: [], front: 0 },
    marks,
    digests: [],
  };
}

const STEPS = stepsOf({ scenes: [scene(1, [caption(10), question(10, 3), caption(30), caption(30)]), scene(2, [question(5, 2)])] });
const summary = (step: PlayerStep | undefined) => step && `${step.type} ${step.scene} ${step.at}`;

test('a question is explained after its result has played', () => {
  expect(STEPS.map(summary)).toEqual([
    'caption 0 10',
    'ask 0 10',
    'explain 0 30',
    'caption 0 30',
    'caption 0 30',
    // Nothing happens after the last annotation.
    'ask 1 5',
    'explain 1 5',
    'end 1 5',
  ]);
});

test('forward and back visit each step once, even if several share a time', () => {
  let at = 0;
  const visited: number[] = [];
  while (STEPS[at]?.type !== 'end') {
    visited.push(at);
    at = stepAfter(STEPS, at, STEPS[at]?.at ?? 0);
  }
  expect(visited).toEqual([0, 1, 2, 3, 4, 5, 6]);
  for (const back of visited.toReversed()) {
    at = stepBefore(STEPS, at, STEPS[at]?.at ?? 0);
    expect(at).toBe(back);
  }
  expect(stepBefore(STEPS, 0, 10)).toBe(0);
});

test('between two steps, forward goes to the later and back to the earlier', () => {
  expect(stepAt(STEPS, 1, 20)).toBeUndefined();
  expect(stepAfter(STEPS, 1, 20)).toBe(2);
  expect(stepBefore(STEPS, 1, 20)).toBe(1);
  // The playhead is before the first step, then after the last.
  expect(stepAfter(STEPS, 3, 2)).toBe(0);
  expect(stepBefore(STEPS, 3, 2)).toBe(0);
  expect(stepAfter(STEPS, 0, 90)).toBe(5);
  // Arriving at a time selects its first step, unless the current step is at that time.
  expect(stepAt(STEPS, 1, 30)).toBe(2);
  expect(stepAt(STEPS, 4, 30)).toBe(4);
});
