// @vitest-environment happy-dom
/** What the page says and offers once a lesson has reached its ending. */
import type { ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { INTRO_ID, loadLesson } from '../../../../src/lessons/index.ts';
import { AppProvider, type AppServices, MessagesProvider } from '../../../../src/ui/core/appContext.tsx';
import { LessonEnd } from '../../../../src/ui/learn/lessons/LessonEnd.tsx';
import { LessonHeader } from '../../../../src/ui/learn/lessons/LessonHeader.tsx';
import { lessonPlayerOf } from '../../../../src/ui/learn/lessons/lessonPlayer.ts';
import { resultOf } from '../../../../src/ui/learn/lessons/player/lessonResult.ts';
import { stateAt } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { questionSteps, stepsOf } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { PrerequisiteLink } from '../../../../src/ui/learn/practice/PrerequisiteLink.tsx';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { listenToAnnouncer } from '../../announcements.ts';
import { createTestRoot } from '../../testRoot.ts';
import { createInlineApp } from '../tutorial/inlineApp.ts';

async function render(app: AppServices, content: ReactNode): Promise<HTMLElement> {
  const container = document.createElement('div');
  createTestRoot(container, { usesAct: false }).render(
    <AppProvider app={app}>
      <MessagesProvider messages={ENGLISH}>{content}</MessagesProvider>
    </AppProvider>,
  );
  await vi.waitUntil(() => container.textContent, { interval: 1, timeout: WAIT_TIMEOUT_MS });
  return container;
}

test('an exercise asks to take its lesson first only until that is finished', async () => {
  const app = createInlineApp(false);
  const link = <PrerequisiteLink kind="vote" onLeave={() => {}} />;
  expect((await render(app, link)).textContent).toContain(ENGLISH.practice.prerequisite);
  await lessonPlayerOf(app).open('L08', { step: Infinity });
  expect((await render(app, link)).textContent).not.toContain(ENGLISH.practice.prerequisite);
});

test.each([false, true])('screen readers get the score only if it is shown (class mode: %s)', async (isProjected) => {
  const app = createInlineApp(false);
  const player = lessonPlayerOf(app);
  const lesson = await loadLesson('L08');
  const answers = questionSteps(stepsOf(lesson)).map((step) => [step, 0] as const);
  const current = { ...stateAt(lesson, undefined, Infinity, answers), where: 'step' } as const;
  await player.open(lesson, { step: Infinity });
  player.store.setState({ current });
  if (isProjected) app.overlay.getState().open('projector');
  const score = ENGLISH.lessons.score(resultOf(current));
  const announcements = listenToAnnouncer();
  await render(app, <LessonHeader>{undefined}</LessonHeader>);
  const ending = await render(app, <LessonEnd current={current} isBrief={false} />);
  await expect.poll(() => announcements, { message: 'the title and the ending' }).toHaveLength(2);
  expect(announcements.join().includes(score)).toBe(!isProjected);
  expect(ending.textContent.includes(score)).toBe(!isProjected);
});

test.each([
  [0, ['open']],
  [1, ['done', 'open']],
  [2, ['done', 'open']],
  [3, []],
])('after %i tasks, the introduction lists %j and offers a review', async (doneTaskCount, listed) => {
  const current = { ...stateAt(await loadLesson(INTRO_ID), undefined, Infinity, []), where: 'branch', doneTaskCount } as const;
  const ending = await render(createInlineApp(false), <LessonEnd current={current} isBrief={false} />);
  expect([...ending.querySelectorAll('li')].map(({ dataset }) => dataset.task)).toEqual(listed);
  expect(ending.querySelector(`[aria-label="${ENGLISH.lessons.reviewQuestion(1)}"]`)).not.toBeNull();
});
