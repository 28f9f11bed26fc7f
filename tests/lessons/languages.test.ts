/** Every text of the built-in lessons and scenes exists in both languages, and is short. */
import { describe, expect, it } from 'vitest';
import { median } from '../../scripts/bench/median.ts';
import { isShortText } from '../../src/base/index.ts';
import { type BilingualText, INTRO_ID, LESSONS, lessonsOf, loadLesson, SCENES } from '../../src/lessons/index.ts';
import type { Mark, MarkText } from '../../src/runs/index.ts';
import { mentionsByStop } from './mentions.ts';

const CHINESE = /\p{Script=Han}/u;
/** Commands are identical in both languages. */
const commandsIn = (text: string) => [...text.matchAll(/`([^`]+)`/g)].map(([, command]) => command);

function expectBilingual(bilingual: MarkText | BilingualText): void {
  expect(bilingual).toEqual({ en: expect.any(String), zh: expect.any(String) });
  const { en, zh } = bilingual as BilingualText; // as was just seen
  expect(en).not.toMatch(CHINESE);
  expect(en.trim()).toBe(en);
  expect(zh.trim()).toBe(zh);
  // Values are the same in every language.
  if (zh !== en) expect(zh).toMatch(/\p{Script=Han}|[，。：“]/u);
  expect(en.length * zh.length).toBeGreaterThan(0);
  expect(commandsIn(zh), en).toEqual(commandsIn(en));
}

function expectMark(mark: Mark): void {
  expectBilingual(mark.text);
  if (mark.type === 'caption') return;
  expect(mark.answers.length).toBeGreaterThanOrEqual(3);
  expect(mark.answers.filter(({ isRight }) => isRight)).toHaveLength(1);
  for (const { text, why } of mark.answers) {
    expectBilingual(text);
    expectBilingual(why);
  }
}

describe.each(LESSONS)('$id', ({ id, title, minutes }) => {
  it('has every text in both languages, and has a question', async () => {
    const lesson = await loadLesson(id);
    expect(lesson).toMatchObject({ id, title, minutes });
    const { text, why, hints = [], missed = [] } = lesson.challenge ?? {};
    for (const each of [title, lesson.look, text, why, ...hints, ...missed.map((miss) => miss.text)])
      if (each) expectBilingual(each);
    const marks = lesson.scenes.flatMap((scene) => scene.marks);
    for (const mark of marks) expectMark(mark);
    expect(marks.some(({ type }) => type === 'question')).toBe(true);
    // One long caption would make the type of all captions small.
    expect(marks.filter((mark) => mark.type === 'caption' && !isShortText((mark.text as BilingualText).en))).toEqual([]);
    expect(marks.at(-1)?.type).toBe('caption');
  });

  it('mentions the same things in both languages', async () => {
    const lesson = await loadLesson(id);
    const targetsIn = (language: 'en' | 'zh') =>
      mentionsByStop(lesson, language).map(
        (each, at) => `${at + 1}: ${[...new Set(each.flatMap(({ targets }) => targets))].sort()}`,
      );
    expect(targetsIn('zh')).toEqual(targetsIn('en'));
  });
});

it('has a median of at most 18 English words in the captions and questions of the lessons after the introduction', async () => {
  const lessons = await Promise.all(LESSONS.filter(({ id }) => id !== INTRO_ID).map(({ id }) => loadLesson(id)));
  const marks = lessons.flatMap(({ scenes }) => scenes.flatMap((scene) => scene.marks));
  expect(median(marks.map(({ text }) => (text as BilingualText).en.split(' ').length))).toBeLessThanOrEqual(18);
});

it('fills a class of 45 minutes with eight lessons', () => {
  const minutes = lessonsOf('class').map((lesson) => lesson.minutes);
  expect(minutes).toHaveLength(8);
  expect(minutes.reduce((sum, each) => sum + each, 0)).toBeLessThanOrEqual(45);
});

it.each(SCENES)('$id is named and says in one sentence what to try', ({ title, text }) => {
  expectBilingual(title);
  expectBilingual(text);
  expect(text.en.match(/[.!?]( |$)/g)).toHaveLength(1);
  expect(text.zh.match(/[。！？]/g)).toHaveLength(1);
});
