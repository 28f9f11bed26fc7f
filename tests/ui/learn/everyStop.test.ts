// @vitest-environment happy-dom
/**
 * A command or a fault at any stop of any activity is submitted exactly once, or is refused with a reason. At every stop of a
 * lesson, the page also has the state that the compiler checked, however the stop is reached.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { DRILLS, INTRO_ID, LESSONS, loadLesson, loadScene, SCENES } from '../../../src/lessons/index.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { isReadOnly } from '../../../src/ui/core/stores/activity.ts';
import { ORIGINAL_BRANCH } from '../../../src/ui/core/stores/branches.ts';
import { whenStarted } from '../../../src/ui/core/stores/runs.ts';
import { lessonPlayerOf } from '../../../src/ui/learn/lessons/lessonPlayer.ts';
import { stepsOf } from '../../../src/ui/learn/lessons/player/steps.ts';
import { openContent } from '../../../src/ui/learn/openContent.ts';
import { openRow } from '../../../src/ui/learn/tutorial/openRow.ts';
import { ROWS } from '../../../src/ui/learn/tutorial/rows/table.ts';
import { reopenRun } from '../../../src/ui/persistence/reopenRun.ts';
import { createBranchManager } from '../../../src/ui/session/branches/branchManager.ts';
import { serializeBranch } from '../../../src/ui/session/branches/serializeBranch.ts';
import type { Action, Run } from '../../../src/workers/index.ts';
import { createStateCheck } from './lessons/stopStates.ts';
import { consolesOf, createInlineApp } from './tutorial/inlineApp.ts';

const COMMAND = 'get typed-by-the-student';

function openPage(): AppServices {
  const app = createInlineApp(false);
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  return app;
}

async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await new Promise((resolve) => setImmediate(resolve));
}

const runOf = ({ runs }: AppServices): Run => runs.getState().run;
const branchCountOf = ({ branches }: AppServices): number => branches.getState().tree?.branches.length ?? 1;
const isRefused = ({ toasts }: AppServices): boolean => toasts.getState().current?.tone === 'refused';

function type(app: AppServices): void {
  const { submit, activateIdle } = consolesOf(app).getState();
  submit(activateIdle(), COMMAND);
}

/** Types a command and crashes a member. If that starts a branch, which Undo must keep, returns to the stop. */
async function expectSubmittedOnce(app: AppServices, stop: string): Promise<void> {
  const before = runOf(app);
  await whenStarted(before);
  await before.whenIdle();
  const { activity } = app.runs.getState();
  const startsBranch = isReadOnly(activity) || !before.state().atLive;
  const branchCount = branchCountOf(app) + Number(startsBranch);
  const from = before.playhead();
  const parent = app.branches.getState().tree?.present ?? ORIGINAL_BRANCH;
  const member = before.frame().members.find(({ health }) => health === 'up')?.ordinal;
  let refusalCount = 0;
  const unsubscribe = app.toasts.subscribe(() => (refusalCount += Number(isRefused(app))));
  const toast = app.toasts.getState().current;
  type(app);
  if (member !== undefined) app.actions.inject({ type: 'crash', member });
  if (startsBranch) await until(() => app.toasts.getState().current !== toast);
  const run = runOf(app);
  await run.advanceTo(run.live() + 1_000);
  unsubscribe();

  const count = (matches: (action: Action) => boolean) =>
    run.journal().filter(({ at, action }) => at >= from && matches(action)).length;
  const calls = count((action) => action.type === 'call' && action.text.includes(COMMAND));
  const crashes = member === undefined ? 1 : count((action) => action.type === 'crash' && action.member === member);
  expect(Math.max(calls, crashes), stop).toBeLessThanOrEqual(1);
  expect([calls + crashes + refusalCount, branchCountOf(app), run.state().phase], stop).toEqual([2, branchCount, 'ready']);
  if (run.state().annotations.challenge === undefined) expect(refusalCount, stop).toBe(0);
  if (!startsBranch) return;
  if (member !== undefined) app.actions.undo();
  expect(runOf(app) === run, stop).toBe(true);
  (await app.branches.getState().loadManager())?.switchTo(parent, from);
  await until(() => runOf(app) === before);
  expect(app.runs.getState().activity, stop).toEqual(activity);
}

test.for(LESSONS.map(({ id }) => id))('every step of %s, and its challenge', async (id, { signal }) => {
  const app = openPage();
  const player = lessonPlayerOf(app);
  const lesson = await loadLesson(id);
  // An ending with things to try hands the cluster to the user, so it is no stop.
  const steps = stepsOf(lesson).filter(({ type }) => lesson.try === undefined || type !== 'end');
  const shown = () => player.store.getState().current;
  const expectChecked = await createStateCheck(lesson);
  let nowMs = 0;

  async function arrive(step: number, route: string): Promise<void> {
    while (shown()?.where !== 'step' || shown()?.at !== step) {
      signal.throwIfAborted();
      const run = runOf(app);
      if (run.state().playing && route === 'playing') {
        run.setSpeed(10);
        nowMs += 100;
        run.passTime(nowMs);
      } else if (run.state().playing) player.next();
      await new Promise(setImmediate);
    }
    await expectChecked(runOf(app), step, route);
  }

  for (const route of ['playing', 'skipping']) {
    await player.open(id);
    for (const [step, { type, scene, at }] of steps.entries()) {
      await arrive(step, route);
      // A saved run does not depend on the step, so steps at the same moment need only one reload.
      const isNewMoment = steps[step - 1]?.scene !== scene || steps[step - 1]?.at !== at;
      if (route === 'playing' && isNewMoment) {
        const { run } = reopenRun(serializeBranch(runOf(app), undefined));
        await expectChecked(run, step, 'reloading').finally(run.dispose);
      }
      // Unlike a user, the test goes on at once on purpose.
      player.takeLateSkip();
      if (type === 'ask') player.choose(0);
      else if (step < steps.length - 1) player.next();
    }
  }
  for (let step = steps.length - 1; step >= 0; step--) {
    await arrive(step, 'Back');
    await expectSubmittedOnce(app, `step ${step}`);
    player.back();
  }
  if (id === INTRO_ID) return;
  await player.startChallenge();
  await expectSubmittedOnce(app, 'challenge');
});

test.each(SCENES.map(({ id }) => id))('every note of the scene %s, and its end', async (id) => {
  const app = openPage();
  await openContent(app, { kind: 'scene', id });
  await whenStarted(runOf(app));
  const { marks, end } = await loadScene(id);
  for (const at of new Set([...marks.map((mark) => mark.at), end])) {
    runOf(app).seek(at);
    await expectSubmittedOnce(app, `at ${at}`);
  }
});

test('every drill', async () => {
  const app = openPage();
  for (const { id } of DRILLS) {
    await openContent(app, { kind: 'drill', id });
    await expectSubmittedOnce(app, id);
  }
});

test('every row of the tutorial', async () => {
  const app = openPage();
  for (const row of ROWS) {
    await openRow(app, row);
    await expectSubmittedOnce(app, `row ${row.ids}`);
  }
});
