/** The course asks often, answers soon, and cannot be passed by guessing from the form of the options. */
import { describe, expect, it } from 'vitest';
import { LESSONS, loadLesson } from '../../src/lessons/index.ts';
import { questionSteps, stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { localize } from '../../src/ui/regions/annotations/annotationHelpers.ts';

const COURSE = await Promise.all(LESSONS.map(({ id }) => loadLesson(id)));
const QUESTIONS = COURSE.flatMap(stepsOf).flatMap((step) => (step.type === 'ask' ? [step.mark] : []));

describe.each(COURSE)('$id', (lesson) => {
  const steps = stepsOf(lesson);
  const asked = questionSteps(steps);

  it('asks at least three questions, with at most seven stops in a row without one', () => {
    const gaps = [...asked, steps.length - 1].map((at, i) => at - (asked[i - 1] ?? -1) - 1);
    expect(asked.length).toBeGreaterThanOrEqual(3);
    expect(Math.max(...gaps), `gaps of ${gaps}`).toBeLessThanOrEqual(7);
  });

  it('gives each verdict after at most one caption', () => {
    expect(asked.filter((at) => steps.slice(at, at + 3).every(({ type }) => type !== 'explain'))).toEqual([]);
  });

  it('has an id for each question', () => {
    expect(steps.filter((step) => step.type === 'ask' && step.mark.id === undefined)).toEqual([]);
  });
});

it('has at most 412 stops', () => {
  expect(COURSE.flatMap(stepsOf).filter(({ type }) => type !== 'end').length).toBeLessThanOrEqual(412);
});

type Cue = (text: string, position: number, all: readonly string[]) => boolean;

const lengthsOf = (texts: readonly string[]) => texts.map(({ length }) => length);
const CUES: Readonly<Record<string, Cue>> = {
  'the first position': (_, position) => position === 0,
  'the second position': (_, position) => position === 1,
  'the last position': (_, position, all) => position === all.length - 1,
  'the longest text': (text, _, all) => text.length === Math.max(...lengthsOf(all)),
  'the shortest text': (text, _, all) => text.length === Math.min(...lengthsOf(all)),
  'a reason clause': (text) => /:|\b(because|since|so)\b|, as |：|因为|所以|由于/i.test(text),
  'a hedge': (text) =>
    /\b(may|might|could|perhaps|possibly|probably|depends|necessarily)\b|可能|也许|或许|不一定|未必|取决/i.test(text),
};

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  /**
   * The percentage points by which a guess among the options with the cue beats chance. Only the questions whose options differ in
   * the cue count, because the others would hide a cue that is rare but reliable.
   */
  function advantageOf(cue: Cue): number {
    const gains = QUESTIONS.flatMap(({ answers }) => {
      const texts = answers.map(({ text }) => localize(language, text).replaceAll('`', ''));
      const picked = answers.filter((_, i) => cue(texts[i] ?? '', i, texts));
      if (picked.length === 0 || picked.length === answers.length) return [];
      return picked.filter(({ isRight }) => isRight).length / picked.length - 1 / answers.length;
    });
    return gains.reduce((sum, gain) => sum + (100 * gain) / gains.length, 0);
  }

  it.each(Object.entries(CUES))('neither choosing nor avoiding %s beats chance by more than 12 points', (_, cue) => {
    expect(advantageOf(cue), 'choosing').toBeLessThanOrEqual(12);
    expect(
      advantageOf((...option) => !cue(...option)),
      'avoiding',
    ).toBeLessThanOrEqual(12);
  });
});
