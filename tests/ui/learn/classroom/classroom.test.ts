/** Classroom logic: parsing votes, the remaining time, and the position shown in the presenter notes. */
import { describe, expect, it, test } from 'vitest';
import { LESSONS } from '../../../../src/lessons/index.ts';
import { closingLabel } from '../../../../src/ui/learn/classroom/channelProtocol.ts';
import { minutesOf, parseMinutes } from '../../../../src/ui/learn/classroom/classDuration.ts';
import { positionInLesson, positionInRun, questionKey } from '../../../../src/ui/learn/classroom/presentationPosition.ts';
import { mostVotedAnswer, parseVoteCounts, shareOf } from '../../../../src/ui/learn/classroom/voteCounts.ts';
import { stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import type { Mark } from '../../../../src/workers/index.ts';

describe('vote counts', () => {
  test.each([
    ['12 5 20 3', [12, 5, 20, 3]],
    [' 12, 5,20 ', [12, 5, 20, 0]],
    ['１２，５、２０', [12, 5, 20, 0]],
    ['', [0, 0, 0, 0]],
    ['0 7', [0, 7, 0, 0]],
    ['1 2 3 4 5', 'many'],
    ['12 five', 'words'],
    ['-3', 'words'],
    ['3.5', 'words'],
    ['123456', 'words'],
  ] as const)('%j', (text, votes) => expect(parseVoteCounts(text, 4)).toEqual(votes));

  it('are compared by share, because totals differ between rounds', () => {
    expect(shareOf([10, 30], 1)).toBe(0.75);
    expect(shareOf([1, 3], 1)).toBe(0.75);
    expect(shareOf([0, 0], 1)).toBe(0);
  });

  it('give the most voted answer of the last round with votes', () => {
    expect(mostVotedAnswer([])).toBeUndefined();
    expect(mostVotedAnswer([[0, 0]])).toBeUndefined();
    expect(
      mostVotedAnswer([
        [9, 1],
        [2, 8],
      ]),
    ).toBe(1);
    expect(
      mostVotedAnswer([
        [9, 1],
        [0, 0],
      ]),
    ).toBe(0);
  });
});

test('minutes left become negative in overtime, and a clock set back subtracts none', () => {
  const session = { begunAt: 1_000_000, minutes: 45 };
  expect(minutesOf(session, 1_000_000 + 59_999)).toEqual({ gone: 0, left: 45 });
  expect(minutesOf(session, 1_000_000 + 46 * 60_000)).toEqual({ gone: 46, left: -1 });
  expect(minutesOf(session, 0)).toEqual({ gone: 0, left: 45 });
  expect(['45', ' 90 ', '0', '601', '', '4.5', '1e2'].map(parseMinutes)).toEqual([45, 90, ...Array(5).fill(undefined)]);
});

describe('the position in the presenter notes', () => {
  const answers = [
    { text: 'yes', isRight: false, why: '' },
    { text: 'no', isRight: true, why: '' },
  ];
  const marks: readonly Mark[] = [
    { type: 'caption', at: 10, text: 'first' },
    { type: 'question', at: 20, text: { en: 'really?', zh: '真的吗？' }, answers },
    { type: 'caption', at: 30, text: 'last' },
  ];
  const [, question] = marks as [Mark, Mark, Mark];
  const at = (playhead: number, isPlaying = false, givenAnswers: readonly number[] = []) =>
    positionInRun(marks, { playhead: () => playhead, live: () => playhead }, isPlaying, new Map([[question, givenAnswers]]));

  it('has the current and the next annotation, and the progress', () => {
    expect(at(20)).toMatchObject({ current: [question], next: marks[2], position: 2, total: 3, isAnswered: false });
    expect(at(25)).toMatchObject({ current: [], next: marks[2], position: 2 });
    expect(at(30)).toMatchObject({ current: [marks[2]], next: undefined, position: 3 });
    expect(at(20, true)).toMatchObject({ current: [], isPlaying: true });
  });

  it('skips to a mark only where there is one', () => {
    expect([at(20), at(25, true), at(30), at(35, true)].map(({ forwardAction }) => forwardAction)).toEqual([
      'next',
      'skip',
      'play',
      'pause',
    ]);
  });

  it('counts a question as answered only by the correct answer', () => {
    expect(at(20, false, [0]).isAnswered).toBe(false);
    expect(at(20, false, [0, 1]).isAnswered).toBe(true);
  });

  it('follows the steps of a lesson, where a question is answered once it is explained', () => {
    const steps = stepsOf({ scenes: [{ marks, scenario: { seed: 1 } } as Parameters<typeof stepsOf>[0]['scenes'][number]] });
    const [, questionStep] = steps;
    const inLesson = (at: number, where: 'step' | 'between' = 'step') =>
      positionInLesson({ lesson: { id: 'L01' }, steps, at, where }, false);
    expect(inLesson(1)).toMatchObject({
      current: [questionStep?.type === 'ask' && questionStep.mark],
      next: marks[2],
      position: 2,
      total: 5,
      isAnswered: false,
    });
    expect(inLesson(2)).toMatchObject({ isAnswered: true, next: marks[2] });
    expect([0, 1, 2].map((step) => inLesson(step).revealsNext)).toEqual([false, true, false]);
    const delayed = positionInLesson(
      { lesson: { id: 'L01' }, steps: steps.toSpliced(2, 0, ...steps.slice(0, 1)), at: 1, where: 'step' },
      false,
    );
    expect([inLesson(1), delayed, {}].map(closingLabel)).toEqual(['reveal', 'playOn', 'reveal']);
    expect(inLesson(1, 'between').current).toEqual([]);
    expect(inLesson(4)).toMatchObject({ current: [], next: undefined, nextLesson: LESSONS[2]?.title });
    expect(positionInLesson({ lesson: { id: LESSONS.at(-1)?.id ?? '' }, steps, at: 4, where: 'step' }, false).nextLesson).toBe(
      'none',
    );
  });

  it('gives a question the same key after a reload', () => {
    expect(questionKey(structuredClone(question))).toBe(questionKey(question));
    expect(questionKey({ ...question, at: 21 })).not.toBe(questionKey(question));
  });
});
