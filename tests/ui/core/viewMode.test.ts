// @vitest-environment happy-dom
/**
 * The view that each activity opens in, taking over at a stop, and the introduction's tasks.
 *
 * @module-tag long
 */
import { expect, test, vi } from 'vitest';
import { DRILLS } from '../../../src/lessons/index.ts';
import { readUrlParams } from '../../../src/ui/app/urlParams.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { DEFAULT_DRAWN, drawnIn, drawnOf } from '../../../src/ui/core/views/drawnParts.ts';
import { challengeSessionOf } from '../../../src/ui/learn/challenge/challengeSession.ts';
import { isTaskDone } from '../../../src/ui/learn/lessons/followTasks.ts';
import { lessonPlayerOf } from '../../../src/ui/learn/lessons/lessonPlayer.ts';
import { openContent } from '../../../src/ui/learn/openContent.ts';
import { resetCluster } from '../../../src/ui/session/replaceRun.ts';
import { consolesOf, createInlineApp, pass } from '../learn/tutorial/inlineApp.ts';

const viewOf = (app: AppServices) => app.arrangement.getState().viewMode;

test('`controls` means all of them, and Detailed adds to a challenge’s own parts', () => {
  expect(Object.keys(drawnOf(['controls']))).toEqual(['prompt', 'quickActions', 'play', 'timeline', 'panels']);
  const simpleParts = ['latencies'] as const;
  expect(Object.keys(drawnIn({ viewMode: 'simple', simpleParts }))).toEqual(['latencies', 'prompt', 'quickActions', 'play']);
  expect(drawnIn({ viewMode: 'detailed', simpleParts })).toEqual({ ...DEFAULT_DRAWN, latencies: true });
  expect(drawnIn({ viewMode: 'detailed' })).toEqual(DEFAULT_DRAWN);
});

test('the switch is remembered, and a link is not', () => {
  let stored: unknown;
  const visit = () => createSettings({ read: () => stored, write: (settings) => (stored = settings) });
  const linkedViewMode = readUrlParams('?view=Simple').viewMode;
  visit().setState({ linkedViewMode });
  expect([linkedViewMode, visit().getState().viewMode]).toEqual(['simple', 'detailed']);
  visit().getState().setViewMode('simple');
  expect(visit().getState().viewMode).toBe('simple');
});

test.each([
  ['lab', 'answer-before-commit', 'detailed'],
  ['drill', DRILLS[0]?.id ?? '', 'detailed'],
  ['scene', 'figure7', 'detailed'],
  ['scene', 'twoLeaders', 'simple'],
] as const)('for a user of Simple, the %s %s opens %s', async (kind, id, view) => {
  const app = createInlineApp(false);
  app.arrangement.dispatch({ type: 'preferSimple' });
  await openContent(app, { kind, id });
  expect(viewOf(app)).toBe(view);
  resetCluster(app, 1);
  expect(viewOf(app)).toBe('simple');
});

test('another attempt at a challenge keeps the chosen view', async () => {
  const app = createInlineApp(false);
  await openContent(app, { kind: 'drill', id: DRILLS[0]?.id ?? '' });
  app.arrangement.dispatch({ type: 'chooseView', viewMode: 'simple', timeView: undefined });
  challengeSessionOf(app).tryAgain();
  expect(viewOf(app)).toBe('simple');
});

test('taking over adds the prompt and the quick actions to the stop, until the lesson goes on', async () => {
  const app = createInlineApp(false);
  const player = lessonPlayerOf(app);
  await player.open('intro', { step: 6 });
  const { drawn } = app.arrangement.getState();
  const { navigateLesson } = app.pageState.getState();
  const activateIdle = vi.fn(() => 1);
  app.pageState.getState().setPrompt({ clearAll() {}, activateIdle, focus() {}, submit() {} });
  for (const goOn of [player.returnToLesson, player.back]) {
    navigateLesson('takeOver');
    expect(app.arrangement.getState().drawn).toEqual({ ...drawn, prompt: true, quickActions: true });
    goOn();
    expect(app.arrangement.getState().drawn).not.toHaveProperty('prompt');
  }
  expect(activateIdle).toHaveBeenCalledTimes(2);
  await player.open('L05', { step: 3 });
  navigateLesson('takeOver');
  expect(activateIdle, 'n1 has crashed').toHaveBeenLastCalledWith(2);
});

test('the introduction ends in Simple, where each task is done by doing it', async () => {
  const app = createInlineApp(false);
  const player = lessonPlayerOf(app);
  app.settings.setState({ visits: 2 });
  await player.open('intro', { step: Infinity });
  const { run } = app.runs.getState();
  const { current } = player.store.getState();
  const type = (line: string) => () => consolesOf(app).getState().submit(1, line);
  const crashLeader = () =>
    app.actions.stop(run.frame().members.find(({ role, health }) => role === 'leader' && health === 'up')?.ordinal ?? 0);
  const tasks = [
    [type('put a 1'), type('get pet')],
    [crashLeader],
    [
      ...[() => app.actions.stop(1), type('put a 2')], // fails only because the console's member is down
      ...[
        () => app.actions.start(1),
        () => app.actions.stop(run.frame().members.findLast(({ health }) => health === 'up')?.ordinal ?? 0),
      ],
      type('put a 3'),
    ],
  ];
  for (const [doneTaskCount, actions] of tasks.entries()) {
    const isDone = () => isTaskDone(current && { ...current, doneTaskCount }, run);
    for (const act of actions) {
      expect(isDone(), `before task ${doneTaskCount}`).toBe(false);
      act();
      await pass(app, 8);
    }
    expect(isDone(), `task ${doneTaskCount}`).toBe(true);
  }
  await player.leave();
  expect([viewOf(app), app.settings.getState().viewMode]).toEqual(['simple', 'detailed']);
  expect(run.state().annotations.marks, 'the notes were the lesson’s').toEqual([]);
});

test.each([
  ['a first visit', {}, 'simple'],
  ['a later visit', { visits: 2 }, 'detailed'],
  ['a first visit with a chosen view', { hasChosenView: true }, 'detailed'],
  ['a first visit from a link to Detailed', { linkedViewMode: 'detailed' }, 'detailed'],
] as const)('the view after a lesson in %s', async (_, settings, view) => {
  const app = createInlineApp(false);
  app.settings.setState(settings);
  await lessonPlayerOf(app).open('L05');
  resetCluster(app, 1);
  expect([viewOf(app), app.settings.getState().viewMode]).toEqual([view, view]);
});

test.each<[string, (app: AppServices) => unknown]>([
  ['acted', ({ actions }) => actions.stop(1)],
  ['opened a view', ({ arrangement }) => arrangement.dispatch({ type: 'showRegion', region: 'store' })],
  ['chosen presentation mode', ({ settings }) => settings.getState().setPresentationMode(true)],
])('a first visit stays in Detailed after a lesson if the user has %s', async (_, use) => {
  const app = createInlineApp(false);
  use(app);
  await lessonPlayerOf(app).open('L05');
  resetCluster(app, 1);
  expect([viewOf(app), app.settings.getState().viewMode]).toEqual(['detailed', 'detailed']);
});
