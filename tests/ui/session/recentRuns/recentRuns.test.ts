// @vitest-environment happy-dom
/**
 * Recent runs over scripted clusters: what counts as work, the limits, the way back, and the records of release 7237d82. Without
 * IndexedDB, all records stay in the write queue.
 */

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type AppServices, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { type Activity, FREE, GUIDED_RUN, SCENE, tutorialOrFree } from '../../../../src/ui/core/stores/activity.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { endTutorial } from '../../../../src/ui/learn/tutorial/openRow.ts';
import { readTree, writeSummary, writeTree } from '../../../../src/ui/persistence/branchDb.ts';
import { parseWrites, serializeWrites } from '../../../../src/ui/persistence/branchRecords.ts';
import { importSessions } from '../../../../src/ui/persistence/importExport/importSessions.ts';
import { createBranchManager } from '../../../../src/ui/session/branches/branchManager.ts';
import { loadRecentManager, recordReplacedRuns } from '../../../../src/ui/session/recentRuns/loadManager.ts';
import { deleteRecent, historyOf, listRecent } from '../../../../src/ui/session/recentRuns/records.ts';
import { RECENT_LIMIT } from '../../../../src/ui/session/recentRuns/retentionPolicy.ts';
import { leaveGuidedRuns, replaceRun, suspendActivity, swapRuns } from '../../../../src/ui/session/replaceRun.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { createSceneRun } from '../../inlineRun.ts';

/** A run with no actions of its own. */
const fresh = (): Run => ({ ...createSceneRun('single'), journal: () => [] });

async function openPage() {
  const app = createAppServices(document.documentElement, createSettings(undefined), fresh(), fresh);
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  recordReplacedRuns(app);
  await loadRecentManager(app);
  const run = () => app.runs.getState().run;
  return {
    app,
    manager,
    run,
    work(title: string) {
      run().setAnnotations({ ...run().state().annotations, title });
      run().act({ type: 'crash', member: 1 });
    },
    async replace(activity: Activity = FREE) {
      replaceRun(app, { run: fresh(), activity, toast: (messages) => messages.persistence.opened('', []) });
      await settle();
    },
  };
}

const settle = () => vi.advanceTimersByTimeAsync(0);
const titles = async () => (await listRecent()).map(({ title }) => title).sort();
const previousTitle = ({ recent }: AppServices) => recent.getState().previous?.title;
const toast = ({ toasts }: AppServices) => toasts.getState().current?.text(ENGLISH);

beforeEach(() => void vi.useFakeTimers());
// The queue of writes is module state, and may hold the runs of any earlier test.
beforeEach(async () => {
  for (const { key } of await listRecent()) deleteRecent(key);
});

describe('a replaced run', { tags: 'long' }, () => {
  const typed = importSessions({ tabs: [{ client: 1, member: 1, history: ['echo hi'], lines: [] }], front: 0 });
  const edits: Readonly<Record<string, (app: AppServices, run: Run) => unknown>> = {
    'an action': (_, run) => run.act({ type: 'crash', member: 1 }),
    'a note': (_, run) => run.setAnnotations({ title: '', marks: [{ type: 'caption', at: 1, text: 'look' }] }),
    'a command that asks no member': (app, run) => app.attachSessions({ run, sessions: typed }),
  };
  it.each(Object.entries(edits))('is kept after %s, and untouched runs are not', async (_, edit) => {
    const { app, run, replace } = await openPage();
    await replace();
    edit(app, run());
    for (let i = 0; i < 3; i++) await replace();
    expect(await listRecent()).toMatchObject([{ kind: 'own', key: app.recent.getState().previous?.key }]);
  });

  it('is listed once, however often the user returns to it', async () => {
    const { app, work, replace } = await openPage();
    work('a');
    await replace();
    work('b');
    for (const expected of ['b', 'a', 'b']) {
      swapRuns(app);
      await settle();
      expect(previousTitle(app)).toBe(expected);
    }
    expect(await titles()).toEqual(['a', 'b']);
  });

  it('is deleted only beyond the limit, oldest first, with a message that keeps its Undo', async () => {
    const { app, work, replace } = await openPage();
    const names = Array.from({ length: RECENT_LIMIT + 1 }, (_, i) => `run ${i}`);
    for (const name of names) {
      expect(toast(app) ?? '').not.toContain('deleted');
      work(name);
      await replace();
    }
    expect(await titles()).toEqual(names.slice(1).sort());
    expect(toast(app)).toBe(`Opened a run. Oldest recent run deleted (limit: ${RECENT_LIMIT})`);
    expect(app.toasts.getState().current?.undo).toBeDefined();
  });

  it('is reported once when several are deleted under one toast', async () => {
    const { app, work } = await openPage();
    for (let i = 0; i < RECENT_LIMIT + 3; i++) {
      work(`run ${i}`);
      replaceRun(app, { run: fresh() });
      await settle();
    }
    expect(toast(app)).toBe(`Oldest recent run deleted (limit: ${RECENT_LIMIT})`);
  });

  it.each([
    ['guided runs', GUIDED_RUN],
    ['edited scenes', SCENE],
  ])('stays the way back through any number of %s', async (_, origin) => {
    const { app, work, replace } = await openPage();
    work('mine');
    for (let i = 0; i < RECENT_LIMIT + 3; i++) {
      await replace(origin);
      work('guided');
    }
    expect(previousTitle(app)).toBe('mine');
    expect(await titles()).toHaveLength(RECENT_LIMIT + 1);
  });

  it('comes back on leaving a lesson even if untouched, unless the user has begun another run', async () => {
    const { app, run, work, replace } = await openPage();
    const leave = () => leaveGuidedRuns(app);
    const first = run();
    await replace(GUIDED_RUN);
    await leave();
    expect(run()).toBe(first);
    await replace(GUIDED_RUN);
    await replace();
    work('new');
    await leave();
    expect(run().state().annotations.title).toBe('new');
  });
});

describe('work in a scene or a tutorial row', { tags: 'long' }, () => {
  it.each([
    ['a scene', SCENE, false],
    ['a cluster that was started in a row, which was then closed', { type: 'tutorial', row: 1, isOwnCluster: true }, true],
    ['a row that was left for a lesson', { type: 'tutorial', row: 1 }, false],
  ] as const)('in %s comes back on leaving a lesson', async (_, origin, closesRow) => {
    const { app, run, work, replace } = await openPage();
    work('mine');
    await replace(origin);
    if (closesRow) await endTutorial(app);
    work('homework');
    await replace(GUIDED_RUN);
    expect(previousTitle(app)).toBe('homework');
    await leaveGuidedRuns(app);
    expect(run().state().annotations.title).toBe('homework');
  });

  it('is the way back from a lesson if the user has no other run', async () => {
    const { app, work, replace } = await openPage();
    await replace(SCENE);
    work('scene');
    await replace(GUIDED_RUN);
    expect(previousTitle(app)).toBe('scene');
  });
});

describe('the way back', { tags: 'long' }, () => {
  const ROW: Activity = { type: 'tutorial', row: 1 };

  it.each([
    ['started in a row and used', tutorialOrFree(ROW), true],
    ['only started in a row', tutorialOrFree(ROW), false],
    ['only opened, by Reset or from a file', FREE, false],
  ])('leads through a chain of activities to a cluster that the user has %s', async (_, activity, isUsed) => {
    const { app, run, work, replace } = await openPage();
    work('older');
    await replace(ROW);
    await replace(activity);
    if (isUsed) work('newer');
    const { id } = app.recent.getState().infoOf(run());
    for (const next of [ROW, ROW, SCENE, GUIDED_RUN]) {
      suspendActivity(app);
      await replace(next);
      expect(app.recent.getState().previous?.id).toBe(id);
    }
  });

  it('is not offered to the untouched first cluster, or to an untouched one that the user has since reset', async () => {
    const { app, work, replace } = await openPage();
    await replace(SCENE);
    expect(previousTitle(app)).toBeUndefined();
    work('mine');
    await replace();
    await replace(GUIDED_RUN);
    await leaveGuidedRuns(app);
    await replace();
    expect(previousTitle(app)).toBe('mine');
  });
});

it('a run of a lesson that release 0.3.0 has stored is listed as a guided run', async () => {
  const { work, replace } = await openPage();
  work('lesson');
  await replace(SCENE);
  // The kind `exercise` no longer exists.
  for (const summary of await listRecent()) writeSummary(summary.key, { ...summary, kind: 'exercise' as never });
  expect(await listRecent()).toMatchObject([{ kind: 'guided', title: 'lesson' }]);
});

describe('records of release 7237d82', { tags: 'long' }, () => {
  it.each([
    ['own', true],
    ['untouched', false],
  ])('a run stored before a lesson becomes an %s recent run of its tab', async (kind, isEdited) => {
    const { manager, run, work } = await openPage();
    if (isEdited) work('old');
    const snapshot = manager.snapshot(run());
    const stored = snapshot?.left.get(1);
    if (stored === undefined) throw new Error('no snapshot');
    writeTree('before the lesson 1-2-3-4', snapshot, true);
    const { keys } = historyOf('1-2-3-4', { ...stored, history: undefined }, true);
    expect(await listRecent()).toMatchObject([{ kind, key: keys[0] }]);
    expect(await readTree(keys[0] ?? '')).toEqual(snapshot);
    expect(await readTree('before the lesson 1-2-3-4')).toBeUndefined();
  });

  it('pending branch writes survive an unload, in the old format and in the new one', async () => {
    const { manager, run } = await openPage();
    const snapshot = manager.snapshot(run());
    const throughJson = (buffered: unknown) => parseWrites(JSON.parse(JSON.stringify(buffered)));
    const pending = new Map(throughJson({ tab: 't', tree: snapshot?.tree, left: [...(snapshot?.left ?? [])] })).set(
      'deleted',
      undefined,
    );
    expect(pending.get('t')).toEqual({ ...snapshot, savedAt: Date.now() });
    expect(throughJson(serializeWrites(pending))).toEqual(pending);
  });
});
