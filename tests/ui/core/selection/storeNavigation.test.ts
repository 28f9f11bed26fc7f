// @vitest-environment happy-dom
/** The ways into the Store, and the revisions that the members show beside it. */

import { expect, it } from 'vitest';
import { isViewShown } from '../../../../src/ui/core/arrangement/arrange.ts';
import { handleShortcut } from '../../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { deselectAtNextCommand, showCallInStore } from '../../../../src/ui/core/selection/storeNavigation.ts';
import { memberRevision } from '../../../../src/view/index.ts';
import { put } from '../../inlineRun.ts';
import { consolesOf, createInlineApp, openRowWithId, pass } from '../../learn/tutorial/inlineApp.ts';

it.each([false, true])('keys 1 to 3 toggle its details, and S switches to the log (phone: %s)', (isPhone) => {
  const app = createInlineApp(isPhone);
  const press = (key: string) => {
    handleShortcut(app, { key, shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, target: document.body });
    return isViewShown(app.arrangement.getState(), 'store') ? (app.arrangement.getState().storeDetails ?? 'chart') : 'hidden';
  };
  expect([...'912s233'].map(press)).toEqual(['hidden', 'keys', 'watches', 'hidden', 'watches', 'leases', 'chart']);
});

/** An empty cluster of the tutorial, and a function that runs a line at its prompt. */
async function openCluster() {
  const app = createInlineApp(false);
  await openRowWithId(app, 10);
  const enter = async (line: string) => {
    consolesOf(app).getState().submit(1, line);
    await pass(app, 0.3);
  };
  await pass(app, 0.1);
  return { app, enter, run: app.runs.getState().run };
}

it('keeps the request of "Show in Store" selected until the next one', { tags: 'long' }, async () => {
  const { app, enter, run } = await openCluster();
  await enter('put a 1');
  const call = run.frame().calls.at(-1)?.id ?? 0;
  showCallInStore(app, call);
  deselectAtNextCommand(app);
  await pass(app, 0.3);
  expect(app.selection.getState().selected).toEqual({ type: 'call', call });
  await enter('get a');
  expect(app.selection.getState().selected).toBeUndefined();
});

it('keeps the request that a stop names when the lesson sends another', { tags: 'long' }, async () => {
  const { app, run } = await openCluster();
  app.runs.getState().setActivity({ type: 'lesson', where: 'step' });
  showCallInStore(app, 1);
  deselectAtNextCommand(app);
  run.act(put(2, 1, 'a', 'b'));
  await pass(app, 0.3);
  expect(app.selection.getState().selected).toEqual({ type: 'call', call: 1 });
});

it('drops a selected request when a command in the past starts a branch', { tags: 'long' }, async () => {
  const { app, enter, run } = await openCluster();
  await enter('put a 1');
  showCallInStore(app, run.frame().calls.at(-1)?.id ?? 0);
  deselectAtNextCommand(app);
  app.branches.setState({ pending: { run, cancel: () => undefined } });
  expect(app.selection.getState().selected).toBeUndefined();
});

it('gives each running member the revision of its own store', { tags: 'long' }, async () => {
  const { enter, run } = await openCluster();
  const revisions = () => run.frame().members.map((member) => memberRevision(run.frame(), member));
  expect(revisions()).toEqual([1, 1, 1]);
  await enter('put a 1');
  run.act({ type: 'pause', member: 3 });
  await enter('put a 2');
  await enter('del missing');
  expect(revisions()).toEqual([3, 3, 2]);
  run.act({ type: 'crash', member: 3 });
  await enter('get a');
  expect(revisions()).toEqual([3, 3, undefined]);
});
