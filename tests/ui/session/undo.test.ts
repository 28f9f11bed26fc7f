// @vitest-environment happy-dom
/** Undo deletes no work, in a branch or elsewhere. A reload changes neither Undo, nor Again, nor who has acted. */
import { describe, expect, test } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { SECOND } from '../../../src/sim/index.ts';
import type { Mark } from '../../../src/workers/index.ts';
import { pass } from '../learn/tutorial/inlineApp.ts';
import { openPage, type Page, until } from './reloadablePage.ts';

const NOTE: Mark = { type: 'caption', at: 2 * SECOND, text: 'A note' };

const toastOf = ({ app }: Page) => app.toasts.getState().current?.text(ENGLISH);
const branchIds = ({ app }: Page) => app.branches.getState().tree?.branches.map(({ id }) => id) ?? [1];
const managerOf = async ({ app }: Page) => (await app.branches.getState().loadManager()) ?? expect.unreachable();
const actionsOf = ({ run }: Page) => [
  ...run()
    .journal()
    .map(({ action }) => action),
  ...run().pendingActions(),
];
const typesOf = (page: Page) => actionsOf(page).map(({ type }) => type);

/** Undoes, and lets the inverse take effect. @returns the toast */
async function undo(page: Page): Promise<string | undefined> {
  page.app.actions.undo();
  await until(() => page.app.branches.getState().pending === undefined);
  await pass(page.app, 0.1);
  return toastOf(page);
}

/** n2 has crashed in a branch. */
async function openBranch(): Promise<Page> {
  const page = await openPage();
  await page.branchAt(2.5 * SECOND, () => page.app.actions.stop(2));
  await pass(page.app, 0.5);
  return page;
}

describe('in a branch', () => {
  test.each([false, true])('Undo leaves it while its first action is its only one (reloaded: %s)', async (isReloaded) => {
    const first = await openBranch();
    const page = isReloaded ? await first.reload() : first;
    page.app.actions.undo();
    await until(() => toastOf(page) === ENGLISH.persistence.returnedToBranch);
    expect([branchIds(page), typesOf(page), page.run().playhead()]).toEqual([[1], [], 2.5 * SECOND]);

    page.app.toasts.getState().current?.undo?.();
    expect([branchIds(page), typesOf(page)]).toEqual([[1, 2], ['crash']]);
  });

  test('a typed fault, which takes effect later, is one action', async () => {
    const page = await openPage();
    await page.branchAt(2.5 * SECOND, () => page.consoles().submit(1, 'fault stop 2'));
    await pass(page.app, 0.5);
    expect(typesOf(page)).toEqual(['crash']);
    expect(await undo(page)).toBe(ENGLISH.persistence.returnedToBranch);
  });

  const WORK: Readonly<Record<string, (page: Page) => unknown>> = {
    puts: (page) => page.consoles().submit(1, 'put work1 a\nput work2 b'),
    'a line that sends nothing': (page) => page.consoles().submit(1, 'NAME=value'),
    "a script's action": (page) => page.run().act({ type: 'pause', member: 3 }),
    'a name': async (page) => (await managerOf(page)).rename(2, 'Mine'),
    async 'a note'(page) {
      page.app.actions.setAnnotations(['annotation', 'saved', NOTE.at], [NOTE]);
      await undo(page);
    },
    async 'a second fault'(page) {
      page.app.actions.cutLink(1, 3);
      await pass(page.app, 0.1);
      await undo(page);
    },
    async 'a child branch'(page) {
      const branch = page.run();
      await page.branchAt(2.8 * SECOND, () => page.app.actions.stop(3));
      (await managerOf(page)).switchTo(2);
      await until(() => page.run() === branch);
    },
  };

  test.each(Object.keys(WORK))('that holds %s, Undo starts the member again', async (name) => {
    const first = await openBranch();
    await WORK[name]?.(first);
    await pass(first.app, 0.5);
    const page = await first.reload();
    const before = [branchIds(page), actionsOf(page)] as const;
    expect(await undo(page)).toMatch(/^Undone: n2 crashed/);
    expect([branchIds(page), actionsOf(page)]).toEqual([before[0], [...before[1], { type: 'restart', member: 2 }]]);
    expect([await undo(page), branchIds(page)]).toEqual([ENGLISH.chrome.nothingToUndo, before[0]]);
  });

  test('two actions that waited for it together keep it', async () => {
    const page = await openPage();
    await page.branchAt(2.5 * SECOND, () => {
      page.app.actions.stop(2);
      page.consoles().submit(1, 'put a 1');
    });
    await pass(page.app, 0.5);
    await undo(page);
    expect([branchIds(page), typesOf(page)]).toEqual([
      [1, 2],
      ['crash', 'call', 'restart'],
    ]);
  });

  test('Undo repairs the faults that were in effect at the fork, and no later ones', async () => {
    const page = await openPage();
    page.app.actions.stop(2);
    await pass(page.app, 1);
    await undo(page);
    page.app.actions.cutLink(1, 3);
    await pass(page.app, 1);
    await page.branchAt(3.5 * SECOND, () => page.consoles().submit(1, 'get a'));
    await pass(page.app, 0.5);
    page.consoles().submit(1, 'get b');
    await pass(page.app, 0.5);
    expect(await undo(page)).toMatch(/^Undone: n2 crashed/);
    expect(await undo(page)).toBe(ENGLISH.chrome.nothingToUndo);
  });
});

test('an undone note can be brought back', async () => {
  const page = await openPage();
  page.app.actions.setAnnotations(['annotation', 'saved', NOTE.at], [NOTE]);
  await undo(page);
  expect(page.run().state().annotations.marks).toEqual([]);
  page.app.toasts.getState().current?.undo?.();
  expect(page.run().state().annotations.marks).toEqual([NOTE]);
});

describe('after a reload', () => {
  /** The last action waits for Play. */
  async function openWithFaults(): Promise<Page> {
    const page = await openPage();
    const { actions } = page.app;
    actions.cutLink(1, 2);
    page.run().act({ type: 'pause', member: 3 });
    actions.stop(2);
    await pass(page.app, 0.2);
    await undo(page);
    actions.setAnnotations(['annotation', 'saved', NOTE.at], [NOTE]);
    actions.putNext();
    page.consoles().submit(page.consoles().activateIdle(), 'fault isolate 3');
    await pass(page.app, 0.2);
    actions.healAll();
    await pass(page.app, 0.2);
    actions.crashAll();
    return page;
  }

  async function undoAll(page: Page) {
    const toasts = [];
    while (page.app.actions.canUndo()) toasts.push(await undo(page));
    return { toasts, actions: actionsOf(page), marks: page.run().state().annotations.marks };
  }

  test('Undo takes the same steps, with the same words', async () => {
    const expected = await undoAll(await openWithFaults());
    expect(expected.toasts).toHaveLength(6);
    expect(await undoAll(await (await (await openWithFaults()).reload()).reload())).toEqual(expected);
  });

  test('each action has its actor, and Again replays the same ones', async () => {
    function observe(page: Page) {
      const run = page.run();
      const actors = actionsOf(page).map(run.actorOf);
      const { hasUserAction } = run.state();
      const replayedFrom = run.replayLastAction() && run.playhead();
      run.backToLive();
      return { actors, hasUserAction, replayedFrom };
    }
    const page = await openWithFaults();
    const before = observe(page);
    expect(before).toMatchObject({ actors: expect.arrayContaining(['user', 'script']), replayedFrom: expect.any(Number) });
    expect(observe(await page.reload())).toEqual(before);
  });

  test('Again is not offered for an action that was withdrawn, as before the reload', async () => {
    const page = await openPage();
    page.app.actions.stop(2);
    page.app.actions.undo();
    expect([page, await page.reload()].map(({ run }) => run().state().hasUserAction)).toEqual([false, false]);
  });

  test('what was entered in the past just before it happens in a branch', async () => {
    const first = await openPage();
    first.run().seek(2.5 * SECOND);
    first.consoles().submit(1, 'put a 1');
    first.consoles().submit(1, 'user add alice\nsecret\nsecret');
    first.app.actions.stop(2);
    expect(JSON.stringify(first.app.branches.getState().awaiting)).not.toContain('secret');
    const page = await first.reload();
    await until(() => page.app.branches.getState().awaiting.length === 0);
    expect([branchIds(page), typesOf(page), page.run().live()]).toEqual([[1, 2], ['call', 'crash'], 2.5 * SECOND + 1]);
    expect(typesOf(await page.reload())).toEqual(['call', 'crash']);
  });
});
