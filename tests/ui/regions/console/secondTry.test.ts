// @vitest-environment happy-dom
/**
 * The partition demo after some talk, and for a second time: the write that is sent before the leader stepped down, and Both sides.
 *
 * @module-tag long
 */
import { expect, it, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { readRunFile } from '../../../../src/runs/index.ts';
import type { AppServices } from '../../../../src/ui/core/appContext.tsx';
import { hasSideConsoles } from '../../../../src/ui/core/consoles/sideConsoles.ts';
import type { Activity } from '../../../../src/ui/core/stores/activity.ts';
import { consoleRegistryOf } from '../../../../src/ui/regions/console/appConsoles.ts';
import { allowsEarlierWrite, earlierWriteOf, sendEarlier } from '../../../../src/ui/regions/console/earlierWrite.ts';
import { createBranchManager } from '../../../../src/ui/session/branches/branchManager.ts';
import { importRun } from '../../../../src/ui/session/importRun.ts';
import { consolesOf, createInlineApp, pass } from '../../learn/tutorial/inlineApp.ts';

const runOf = (app: AppServices) => app.runs.getState().run;
const consoles = (app: AppServices) => consolesOf(app).getState();
const offerOf = (app: AppServices) => earlierWriteOf(runOf(app).frame(), consoles(app).tabs[0] ?? expect.unreachable());

/** n1 leads. */
async function openCluster(): Promise<AppServices> {
  const app = createInlineApp(false);
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  const scenario = { members: 5, electionTimeouts: { 1: [10], 2: [19], 3: [19], 4: [19], 5: [19] } };
  importRun(app, 'a.json', readRunFile(JSON.stringify({ format: 'etcdscope run 1', scenario })));
  await pass(app, 2);
  expect(runOf(app).frame().members[0]?.role).toBe('leader');
  return app;
}

async function enter(app: AppServices, line: string, seconds = 0.1, client = 1): Promise<void> {
  consoles(app).submit(client, line);
  await pass(app, seconds);
}

/** n1 and n2 are cut off, and n1 has stepped down. */
async function partitionAndTalk(app: AppServices): Promise<void> {
  app.actions.partition();
  await pass(app, 4);
}

it.each([
  ['the former leader, while it waits', 1, 0.1],
  ['its follower, after the timeout', 2, 9],
])('sends a write to %s again, in a branch where it is appended', async (_, member, seconds) => {
  const app = await openCluster();
  await partitionAndTalk(app);
  consoles(app).openSides();
  consoles(app).setMember(1, member);
  await enter(app, 'put city Rome', seconds);
  const original = runOf(app);
  const { sides } = consoles(app);
  const write = offerOf(app) ?? expect.unreachable();
  expect(write).toMatchObject({ name: 'n1', line: 'put city Rome' });

  await sendEarlier(app, consoleRegistryOf(app, ENGLISH).storeFor, 1, write);
  await vi.waitUntil(() => runOf(app) !== original && consoles(app).tabs[0]?.session.running, { timeout: 20_000 });
  expect([runOf(app).state().playing, consoles(app).sides]).toEqual([true, sides]);
  await pass(app, 0.2);
  expect(runOf(app).frame().calls).toMatchObject([{ client: 1, member, value: 'Rome', phase: { type: 'appended', leader: 1 } }]);
  expect(offerOf(app)).toBeUndefined();

  app.actions.undo();
  expect([runOf(app) === original, original.state().atLive]).toEqual([true, true]);
});

it.each<[string, boolean, (app: AppServices) => void, string]>([
  ['a crash on the other side', true, (app) => app.actions.stop(5), 'del a'],
  ['a read', false, () => {}, 'get a'],
  ['a script that waits first', false, () => {}, 'sleep 0.2; etcdctl put a 1'],
  ['a side that has changed since', false, (app) => app.actions.moveToOtherSide(2), 'put a 1'],
  ['the majority', false, (app) => consoles(app).setMember(1, 4), 'put a 1'],
])('for %s, the offer is made: %s', async (_, isOffered, prepare, line) => {
  const app = await openCluster();
  await partitionAndTalk(app);
  prepare(app);
  await pass(app, 0.1);
  await enter(app, line, 0.6);
  expect(offerOf(app) !== undefined).toBe(isOffered);
});

it('makes the offer for a write that a follower still forwards to the former leader', async () => {
  const app = await openCluster();
  app.actions.partition();
  while (runOf(app).frame().members[0]?.role === 'leader') await pass(app, 0.1);
  consoles(app).setMember(1, 2);
  await enter(app, 'put a 1');
  expect([runOf(app).frame().calls[0]?.phase.type, offerOf(app)?.name]).toEqual(['dropped', 'n1']);
});

it('makes no offer if the console was busy when the partition began', async () => {
  const app = await openCluster();
  await enter(app, 'watch a');
  await partitionAndTalk(app);
  consoles(app).shell(1)?.interrupt();
  await enter(app, 'put a 1');
  expect(offerOf(app)).toBeUndefined();
});

it('makes no offer in a lesson, a task or an assignment', () => {
  const runs = createInlineApp(false).runs.getState();
  const allows = (activity: Activity, isInAssignment = false) => allowsEarlierWrite({ ...runs, activity, isInAssignment });
  expect([allows({ type: 'free' }), allows({ type: 'scene' })]).toEqual([true, true]);
  const refused = [
    allows({ type: 'lesson', where: 'branch' }),
    allows({ type: 'scene', task: 'a' }),
    allows({ type: 'free' }, true),
  ];
  expect(refused).toEqual([false, false, false]);
});

it.each([
  ['3,4', false],
  ['1,5', false],
  ['2,3', false],
  ['4,5', true],
  ['2,3', true],
])('keeps each console in its pane when %s are cut off next (a put waits there: %s)', async (minority, hasPut) => {
  const app = await openCluster();
  await partitionAndTalk(app);
  consoles(app).openSides();
  const shown = () => consoles(app).panes.map((pane) => pane.shown);
  const before = shown();
  await enter(app, 'fault heal', 1);
  await enter(app, `fault partition ${minority}`);
  for (const client of before) consoles(app).setMember(client, Number(minority[0]));
  if (hasPut) await enter(app, 'put a 1');
  expect(hasSideConsoles(runOf(app).frame(), consoles(app))).toBe(false);
  consoles(app).openSides();
  expect([shown(), hasSideConsoles(runOf(app).frame(), consoles(app))]).toEqual([before, true]);
});
