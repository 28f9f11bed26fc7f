// @vitest-environment happy-dom
/**
 * Actions made while paused build on each other.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { readRunFile } from '../../../src/runs/index.ts';
import { memberCommands } from '../../../src/ui/app/commands/clusterCommands.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { importRun } from '../../../src/ui/session/importRun.ts';
import { consolesOf, createInlineApp, pass, printed } from '../learn/tutorial/inlineApp.ts';

async function openPaused(): Promise<AppServices> {
  const app = createInlineApp(false);
  importRun(app, 'a.json', readRunFile('{"format":"etcdscope run 1","scenario":{"members":5}}'));
  await pass(app, 0.1);
  return app;
}

it('lands fault lines at one instant, and reads each after the earlier ones', async () => {
  const app = await openPaused();
  for (const line of ['crash 1', 'crash 2', 'crash 3', 'wipe 3', 'cut 4-5', 'heal 4-5'])
    consolesOf(app).getState().submit(1, `fault ${line}`);
  await pass(app, 0.1);
  const journal = app.runs.getState().run.journal();
  expect(printed(app, ['stderr'])).toBe('');
  expect(journal.map(({ action }) => action.type)).toEqual(expect.arrayContaining(['crash', 'wipe', 'cut', 'heal']));
  expect(new Set(journal.map(({ at }) => at)).size).toBe(1);
});

it('lets a line wait for the shutdown that it needs', async () => {
  const app = await openPaused();
  consolesOf(app).getState().submit(1, 'fault shutdown 2\nfault wipe 2');
  await pass(app, 0.1);
  expect(app.runs.getState().run.frame().members[1]?.isWiped).toBe(true);
});

it.each([
  ['start-n1', 'timeout-n1'],
  ['stop-n2', 'start-n2'],
  ['pause-n2', 'resume-n2'],
  ['isolate-n2', 'rejoin-n2'],
])('replaces the menu item %s with %s', async (chosen, next) => {
  const app = await openPaused();
  app.actions.stop(1);
  await pass(app, 0.1);
  // `memberCommands` reads no other field.
  const find = (wanted: string) =>
    memberCommands({ app, messages: ENGLISH } as never).find(
      ({ id, disabledReason }) => id === wanted && disabledReason === undefined,
    );
  expect(find(next)).toBeUndefined();
  find(chosen)?.run?.();
  expect([find(chosen), find(next)?.id]).toEqual([undefined, next]);
});

it('times out a member that is started in the same pause', async () => {
  const app = await openPaused();
  app.actions.stop(1);
  await pass(app, 0.1);
  app.actions.start(1);
  app.actions.triggerElectionTimeout([1]);
  await pass(app, 0.003);
  expect(app.runs.getState().run.frame().members[0]?.role).toBe('preCandidate');
});
