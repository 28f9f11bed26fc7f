// @vitest-environment happy-dom
/** The list of changes over a running cluster: when the page has it, and what its rows say. */
import { flushSync } from 'react-dom';
import { expect, test, vi } from 'vitest';
import { PUT } from '../../../../scripts/bench/putWorkload.ts';
import { ENGLISH, formatChangeRow, loadMessages } from '../../../../src/i18n/index.ts';
import { freshScenario } from '../../../../src/sim/index.ts';
import { AppProvider, type AppServices } from '../../../../src/ui/core/appContext.tsx';
import { ORIGINAL_BRANCH } from '../../../../src/ui/core/stores/branches.ts';
import { DrawnContext } from '../../../../src/ui/core/views/drawnContext.ts';
import { drawnIn, type ViewMode } from '../../../../src/ui/core/views/drawnParts.ts';
import { Changes } from '../../../../src/ui/regions/changes/Changes.tsx';
import type { ListRow } from '../../../../src/ui/regions/changes/listRows.ts';
import { useListRows } from '../../../../src/ui/regions/changes/useListRows.ts';
import { createBranchManager } from '../../../../src/ui/session/branches/branchManager.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { changeRowsOf } from '../../../../src/view/index.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { consolesOf, createInlineApp, pass } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

const runOf = (app: AppServices) => app.runs.getState().run;

/** n1 leads. */
async function openCluster(members = 3): Promise<AppServices> {
  const app = createInlineApp(false);
  const electionTimeouts = Object.fromEntries(Array.from({ length: members }, (_, i) => [i + 1, [i === 0 ? 10 : 19]]));
  const scenario = { ...freshScenario(members, 1), jitter: 0, electionTimeouts };
  replaceRun(app, { run: openInlineRun(scenario, [], 2_000_000), activity: { type: 'free' } });
  await pass(app, 0.1);
  return app;
}

/** @returns a function that reads the texts of the elements that match a selector */
function show(app: AppServices, viewMode: ViewMode = 'detailed', isBrief = false): (selector: string) => string[] {
  const element = document.body.appendChild(document.createElement('div'));
  const root = createTestRoot(element, { usesAct: false });
  return (selector) => {
    flushSync(() =>
      root.render(
        <AppProvider app={app}>
          <DrawnContext value={drawnIn({ viewMode })}>
            <Changes isBrief={isBrief} />
          </DrawnContext>
        </AppProvider>,
      ),
    );
    return [...element.querySelectorAll(selector)].map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
  };
}

/** The rows of the actions, without their times. */
function actionsOf(app: AppServices): string[] {
  return show(app)('[data-row="action"]').map((text) => text.replace(/( ·)? \d\d:\d\d$/, ''));
}

async function enter(app: AppServices, line: string, seconds: number): Promise<void> {
  const consoles = consolesOf(app).getState();
  consoles.submit(consoles.activateIdle(), line);
  await pass(app, seconds);
}

test('names the clients of commands once there are several', async () => {
  const app = await openCluster();
  await enter(app, 'watch pet', 0.2);
  expect(actionsOf(app)).toEqual(['You watch pet']);
  await enter(app, 'put pet cat', 0.2);
  expect(actionsOf(app)).toEqual(['You watch pet client 1', 'You put pet cat client 2']);
});

async function lastActionInChinese(app: AppServices): Promise<string | undefined> {
  const row = changeRowsOf(runOf(app).frame()).rows.findLast(({ type }) => type === 'action');
  return row && formatChangeRow(await loadMessages('zh'), row).replace(/\s/g, ' ');
}

test.each<[string, string, (actions: AppServices['actions']) => void]>([
  ['Transfer leadership to n3', '将 Leader 转移给 n3', (actions) => actions.transferLeadership(3)],
  ['Remove n2 from the cluster', '将 n2 移出集群', (actions) => actions.remove(2)],
  ['Replace n2 with n4', '将 n2 替换为 n4', (actions) => actions.replace(2)],
  ['Add n4', '添加节点 n4', (actions) => actions.addMember(false)],
  ['Add n4 as a learner', '添加 Learner n4', (actions) => actions.addMember(true)],
  ['Promote n2 to voter', '将 n2 提升为投票节点', (actions) => actions.promote(2)],
])('a menu’s action is one row: %s', async (english, chinese, act) => {
  const app = await openCluster();
  const prompt = {
    clearAll: () => undefined,
    activateIdle: () => 1,
    submit: (line: string) => consolesOf(app).getState().submit(1, line),
  };
  app.pageState.getState().setPrompt(prompt as never); // the actions use no other method
  await pass(app, 6);
  act(app.actions);
  await pass(app, 0.9);
  expect(actionsOf(app)).toEqual([`You ${english}`]);
  expect(await lastActionInChinese(app)).toBe(chinese);
  // The toast outlasts the change, and stays when the playhead moves.
  const toast = app.toasts.getState().current;
  expect(toast?.text(ENGLISH)).toMatch(/^Asked to /);
  expect(toast?.text(await loadMessages('zh'))).toMatch(/^已请求/);
});

test.each([
  [
    'slow 3 400ms',
    'Latency set to 400 ms on the links of n3 to n1, n2, n4 and n5',
    '已将 n3 与 n1、n2、n4、n5 之间的链路延迟设为 400 ms',
  ],
  ['slow all 40ms', 'Latency set to 40 ms on all links', '已将所有链路的延迟设为 40 ms'],
  ['slow 1-3 40ms; slow 3>1', 'Latency reset on n3 → n1', '已重置 n3 到 n1 方向的链路延迟'],
  ['split 1,2 | 3,4 | 5; heal 1-3; heal', 'Healed all links', '已修复所有链路'],
  ['cut 1-2; heal', 'Healed the link between n1 and n2', '已修复 n1 与 n2 之间的链路'],
  ['cut 2-3; isolate 1; rejoin 1', 'Healed the links of n1 to n2, n3, n4 and n5', '已修复 n1 与 n2、n3、n4、n5 之间的链路'],
  ['cut 2>1,3,4,5', 'Cut n2 → n1, n3, n4, n5: n2 could receive, but no one heard it', '已切断 n2 到 n1、n3、n4、n5 方向的链路'],
  ['cut 1,3>2', 'Cut n1, n3 → n2', '已切断 n1、n3 到 n2 方向的链路'],
  [
    'cut 1-2; cut 4>3; cut 1-5; heal 1-2 4>3',
    'Healed the links between n1 and n2, and n4 → n3',
    '已修复 n1 与 n2 之间的链路以及 n4 到 n3 方向的链路',
  ],
  ['split 1,2 | 3,4,5', 'Partition: n1, n2 cut off from the others', 'n1、n2 与其他节点之间出现网络分区'],
  ['hold MsgApp 1>2,3', 'Holding every MsgApp on n1 → n2, n3', ' n1 发往 n2、n3 的'],
  ['hold MsgApp all; release all', 'Stopped holding MsgApp on all links', '所有链路上'],
  ['stop 2,3', 'Crash n2, n3', 'n2、n3 宕机'],
  ['stop 1', 'Crash n1 (the leader)', 'Leader n1 宕机'],
])('the row of `fault %s` names its members, direction and time', async (lines, english, chinese) => {
  const app = await openCluster(5);
  for (const line of lines.split('; ')) await enter(app, `fault ${line}`, 0.1);
  expect(actionsOf(app).at(-1)).toBe(`You ${english}`);
  expect(await lastActionInChinese(app)).toContain(chinese);
});

test('a row says who acted, and names nobody if that is unknown', async () => {
  const app = await openCluster(5);
  const run = runOf(app);
  const request = { type: 'memberList', linearizable: false } as const;
  const steps = [
    () => app.actions.inject({ type: 'crash', member: 2 }),
    () => run.act({ type: 'restart', member: 2 }),
    () => run.schedule([{ at: run.live(), action: { type: 'pause', member: 3 } }]),
    () => run.target(7).request({ endpoints: ['n1:2379'], request, timeout: undefined, token: undefined }, () => {}),
    () => [app.actions.inject({ type: 'crash', member: 4 }), run.actAll([{ type: 'crash', member: 5 }])],
  ];
  for (const step of steps) {
    step();
    await pass(app, 0.1);
  }
  const unknown = ['member list client 7', 'Crash n4, n5'];
  expect(actionsOf(app)).toEqual(['You Crash n2', 'Script Start n2', 'Chaos Pause n3', ...unknown]);
  replaceRun(app, { run: openInlineRun(run.scenario, run.journal(), run.live()), activity: { type: 'free' } });
  await pass(app, 0.1);
  expect(actionsOf(app)).toEqual(['Crash n2', 'Start n2', 'Pause n3', ...unknown]);
});

test('an action keeps its actor in a new branch, and in a branch that is replayed again', async () => {
  const app = await openCluster(5);
  const manager = createBranchManager(app);
  app.actions.inject({ type: 'crash', member: 2 });
  await pass(app, 1);
  runOf(app).act({ type: 'restart', member: 2 });
  await pass(app, 1);
  const branchAt = async (time: number) => {
    const before = runOf(app);
    before.seek(time);
    await manager.startBranch();
    await vi.waitFor(() => expect(runOf(app)).not.toBe(before));
    await pass(app, 0.3);
  };
  await branchAt(runOf(app).live() - 1_500_000);
  expect(actionsOf(app)).toEqual(['You Crash n2']);
  // After a second branch, the first run is no longer in memory.
  await branchAt(runOf(app).live() - 100_000);
  manager.switchTo(ORIGINAL_BRANCH);
  await vi.waitFor(() => expect(actionsOf(app)).toEqual(['You Crash n2', 'Script Start n2']));
});

test('rows that stay on the page when a branch starts keep their actor', async () => {
  const app = await openCluster();
  const read = show(app);
  await enter(app, 'put pet cat', 1);
  const expected = ['You put pet cat 00:02'];
  expect(read('[data-row="action"]')).toEqual(expected);
  runOf(app).seek(runOf(app).live() - 200_000);
  await createBranchManager(app).startBranch();
  expect(read('[data-row="action"]')).toEqual(expected);
});

test('a fault that waits for Play has its actor and its links', async () => {
  const app = await openCluster();
  app.actions.inject({
    type: 'slow',
    links: [
      [1, 2],
      [1, 3],
    ],
    latency: 5_000,
  });
  expect(runOf(app).state().waiting).toHaveLength(1);
  expect(actionsOf(app)).toEqual([expect.stringMatching(/^You .*5 ms.* n1 → n2, n3$/)]);
});

test('actions have their time, and in the past the later ones follow', async () => {
  const app = await openCluster();
  const run = runOf(app);
  const read = show(app);
  await enter(app, 'put pet cat', 2);
  await enter(app, 'fault stop 2,3', 2);
  await enter(app, 'fault start 2', 0.1);
  expect(read('[data-row="action"]')).toEqual(['You put pet cat 00:02', 'You Crash n2, n3 00:04', 'You Start n2 00:06']);
  expect(read('[data-row="later"]')).toEqual([]);
  run.seek(3_000_000);
  expect(read('[data-row="later"]')).toEqual(['Later Crash n2, n3 00:04', 'Later Start n2 00:06']);
  flushSync(() => document.querySelector<HTMLElement>('[role="listbox"]')?.focus());
  expect(read('[aria-selected="true"]')).toEqual(read('[data-row="change"]').slice(-1));
});

test('keeps the actions whose changes are no longer listed', async () => {
  const app = await openCluster();
  const read = show(app);
  expect(read('p')[0]).toBe(ENGLISH.changes.empty);
  await enter(app, 'put pet cat', 0.2);
  expect(read('p:not([data-now])')).toEqual([]);
  runOf(app).actAll(Array.from({ length: 120 }, (_, i) => ({ ...PUT, call: 1_000 + i })));
  await pass(app, 0.1);
  expect(read('p')[0]).toBe(ENGLISH.changes.truncated);
  let rows: readonly ListRow[] = [];
  function Probe() {
    rows = useListRows().rows;
    return undefined;
  }
  flushSync(() =>
    createTestRoot(document.createElement('div'), { usesAct: false }).render(
      <AppProvider app={app}>
        <Probe />
      </AppProvider>,
    ),
  );
  expect(rows[0]).toMatchObject({ type: 'earlier', event: { text: 'put pet cat' } });
  expect(rows.map(({ id }) => id)).toEqual([...new Set(rows.map(({ id }) => id))].sort((a, b) => a - b));
});

test('a brief list leaves out its hint, the clock times, and what the headline says', async () => {
  const app = await openCluster();
  const { now, atLive } = ENGLISH.changes;
  const whole = show(app);
  const brief = show(app, 'detailed', true);
  const leads = `${atLive} ${now.leads('n1', 1, false)}`;
  await pass(app, 2);
  expect(whole('[data-now]')[0]).toContain(leads);
  expect(brief('p').join()).not.toMatch(new RegExp(`n1|${ENGLISH.changes.empty}`));

  await enter(app, 'put pet cat', 0.2);
  expect(brief('[data-now]')).toEqual(whole('[data-now]'));
  expect([whole('[data-row] small').length, brief('[data-row] small').length]).toEqual([1, 0]);

  await enter(app, 'fault stop 2,3', 3);
  expect(whole('[data-now]')[0]).toMatch(/majority/i);
  expect(brief('[data-now]')[0]).not.toMatch(/majority/i);
});

test('at a note, the list stays and the table of data leaves', async () => {
  const app = await openCluster();
  const run = runOf(app);
  expect(app.arrangement.getState()).toMatchObject({ hasChanges: true, hasData: true });
  run.setAnnotations({ ...run.state().annotations, marks: [{ type: 'caption', at: run.live() - 1, text: 'Look.' }] });
  expect(app.arrangement.getState()).toMatchObject({ hasChanges: true, hasData: false });
});

test('a translator leaves the keys and values of a result alone', async () => {
  const app = await openCluster();
  await enter(app, 'put dog c.t*', 0.2);
  expect(show(app)('[data-activity="result"] [translate="no"]')).toEqual(['dog', 'c.t*']);
});
