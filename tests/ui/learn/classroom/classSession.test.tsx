// @vitest-environment happy-dom
/**
 * A class on a page with real runs: where it begins and ends, and the keys of a remote.
 *
 * @module-tag long
 */
import { expect, it, onTestFinished, vi } from 'vitest';
import { AppProvider } from '../../../../src/ui/core/appContext.tsx';
import { useArrangement } from '../../../../src/ui/core/hooks.ts';
import { useKeyboardShortcuts } from '../../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { whenStarted } from '../../../../src/ui/core/stores/runs.ts';
import { beginClass, endClass } from '../../../../src/ui/learn/classroom/classSession.ts';
import { ProjectorView } from '../../../../src/ui/learn/classroom/ProjectorView.tsx';
import { classRecord } from '../../../../src/ui/learn/classroom/storedClass.ts';
import { lessonPlayerOf } from '../../../../src/ui/learn/lessons/lessonPlayer.ts';
import { loadingLessonsOf } from '../../../../src/ui/learn/lessons/loadingLessons.ts';
import { exportActionsToPlayhead } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { AnnotationQuestion } from '../../../../src/ui/regions/annotations/AnnotationQuestion.tsx';
import { createBranchManager } from '../../../../src/ui/session/branches/branchManager.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { type Mark, openSavedRun } from '../../../../src/workers/index.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { createTestRoot } from '../../testRoot.ts';
import { createInlineApp } from '../tutorial/inlineApp.ts';

const ANSWERS = [false, true].map((isRight) => ({ text: `${isRight}`, isRight, why: '' }));
const FIRST: Mark = { type: 'caption', at: 1_000_000, text: 'first' };
const QUESTION = { type: 'question', at: 2_000_000, text: 'second', answers: ANSWERS } as const;

const until = (condition: () => unknown) => vi.waitUntil(condition, { interval: 1, timeout: WAIT_TIMEOUT_MS });
const isBlank = () => document.querySelector('dialog') !== null;

/** @returns whether the page has taken the key from the browser */
async function press(key: string, selector = 'body'): Promise<boolean> {
  const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
  await document.querySelector(selector)?.dispatchEvent(event);
  return event.defaultPrevented;
}

function Page() {
  useKeyboardShortcuts();
  return (
    <>
      <textarea />
      <AnnotationQuestion question={QUESTION} />
      {useArrangement((shown) => shown.isProjected) && <ProjectorView />}
    </>
  );
}

async function openPage() {
  const app = createInlineApp(false);
  const run = () => app.runs.getState().run;
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  replaceRun(app, { run: openSavedRun({ ...exportActionsToPlayhead(run()), marks: [FIRST, QUESTION] }), disposesPrevious: true });
  onTestFinished(() => app.runs.getState().previousRun?.dispose());
  await whenStarted(run());
  const root = createTestRoot(document.body.appendChild(document.createElement('div')), { usesAct: false });
  root.render(
    <AppProvider app={app}>
      <Page />
    </AppProvider>,
  );
  async function begin(lesson?: string): Promise<void> {
    beginClass(app, lesson);
    await until(() => document.querySelector('section'));
  }
  async function end(): Promise<void> {
    await endClass(app, classRecord.read() ?? expect.unreachable());
    await until(() => !document.querySelector('section'));
  }
  return { app, run, begin, end, manager, answers: () => app.pageState.getState().answered.get(QUESTION) };
}

it.each([false, true])('begins at the first note, and ends where the teacher was (branched: %s)', async (isBranched) => {
  const { app, run, begin, end, manager, answers } = await openPage();
  const own = run();
  own.seek(2_500_000);
  app.pageState.getState().answer(QUESTION, 1);
  await begin();
  app.arrangement.refresh();
  expect([run().playhead(), answers(), app.arrangement.getState().disclosure.future]).toEqual([FIRST.at, undefined, false]);
  expect(classRecord.read()?.name).toBe(beginClass(app));
  await press('s');
  expect(app.arrangement.getState().view).toBe('store');
  if (isBranched) await new Promise<void>((resolve) => manager.startBranch(resolve));
  await end();
  await until(() => run() === own);
  expect(own.playhead()).toBe(2_500_000);
  expect([app.arrangement.getState().view, app.settings.getState().isPresentationMode]).toEqual(['log', false]);
});

it('blanks the screen and pauses, and any key only returns', async () => {
  const { run, begin } = await openPage();
  await begin();
  for (const [i, key] of ['b', '.', 'PageDown', 'ArrowRight', ' ', 'l', 'F5', 'Escape'].entries()) {
    run().play();
    await press(i % 2 === 0 ? 'b' : '.');
    await until(isBlank);
    await press('Shift');
    expect([isBlank(), classRecord.read()?.isBlank], 'also after a reload').toEqual([true, true]);
    expect([await press(key), isBlank(), run().state().playing, run().playhead()]).toEqual([true, false, false, FIRST.at]);
  }
  expect([await press('b', 'textarea'), isBlank()]).toEqual([false, false]);
});

it('takes the arrows, the letters, F5 and Esc only in class, and keeps the screen awake', async () => {
  const { run, begin, end, answers } = await openPage();
  const release = vi.fn();
  vi.stubGlobal('navigator', { userAgent: '', wakeLock: { request: async () => ({ release }) } });
  await begin();
  for (const key of ['ArrowRight', 'ArrowDown', 'a', 'Escape']) await press(key);
  expect([run().playhead(), answers(), await press('F5'), release.mock.calls]).toEqual([QUESTION.at, undefined, true, []]);
  await end();
  await press('b');
  expect([answers(), await press('F5')]).toEqual([[1], false]);
  expect(release).toHaveBeenCalledOnce();
});

it('goes from a challenge to the next lesson, and back to the ending', async () => {
  const { app, begin } = await openPage();
  const player = lessonPlayerOf(app);
  async function shown() {
    await until(() => loadingLessonsOf(app).getState() === 0);
    const { lesson, steps, at = 0 } = player.store.getState().current ?? {};
    return [lesson?.id, at === 0 ? 'first' : steps?.[at]?.type];
  }
  await begin('L01');
  expect(await shown()).toEqual(['L01', 'first']);
  await player.open('L01', { step: Infinity });
  await player.startChallenge();
  await press('PageDown');
  expect(await shown()).toEqual(['L02', 'first']);
  await press('PageUp');
  expect(await shown()).toEqual(['L01', 'end']);
});
