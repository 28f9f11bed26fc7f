// Estimates how long lessons take in class: reading aloud, time to think about each question, one vote, and playback between steps.
import { expect, it } from 'vitest';
import { LANGUAGES, type Language, loadMessages } from '../../../../src/i18n/index.ts';
import { LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import { stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { readingTime } from '../../../../src/ui/learn/lessons/readingTime.ts';
import { MAX_STEP_WAIT_MS } from '../../../../src/ui/learn/lessons/speedUp.ts';
import { stepPlainText } from '../../../../src/ui/learn/lessons/stepPlainText.ts';

/** To think about a question, ms. */
const THINKING = 10_000;
/** To raise hands and to count them, ms. */
const VOTE = 20_000;
const MINUTE = 60_000;

async function timeFor(id: string, language: Language): Promise<number> {
  const lesson = await loadLesson(id);
  const messages = await loadMessages(language);
  const steps = stepsOf(lesson);
  // Assume a wrong answer, which takes longest to explain.
  const chosen = new Map(
    steps.flatMap((step, i) => (step.type === 'ask' ? [[i, step.mark.answers.findIndex(({ isRight }) => !isRight)] as const] : [])),
  );
  return steps.reduce((sum, step, at) => {
    const waitMs = step.at === steps[at - 1]?.at ? 0 : MAX_STEP_WAIT_MS;
    const text = stepPlainText({ lesson, steps, at, chosen, doneTaskCount: lesson.try?.length ?? 0 }, messages, language, true);
    return sum + waitMs + readingTime(text) + (step.type === 'ask' ? THINKING : 0);
  }, VOTE);
}

it.each(LANGUAGES.map(({ language }) => language))('%s: each lesson has the minutes that it needs', async (language) => {
  const times = await Promise.all(LESSONS.map(({ id }) => timeFor(id, language)));
  const late = LESSONS.filter(({ minutes }, i) => (times[i] ?? 0) > minutes * MINUTE);
  expect(
    late.map(({ id }) => id),
    times.map((time) => (time / MINUTE).toFixed(1)).join(' '),
  ).toEqual([]);
});
