// @vitest-environment happy-dom
/**
 * Walks through the tutorial with the page's own stores: each row opens what it says, after the row before it has been done, and
 * its commands have the promised result. Also the tutorial's installation, pasted at the prompt.
 *
 * @module-tag long
 */

import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { compileGoal, environmentOf, holds } from '../../../../src/lessons/index.ts';
import { readRun, writeRun } from '../../../../src/runs/index.ts';
import type { AppServices } from '../../../../src/ui/core/appContext.tsx';
import { tutorialRowOf } from '../../../../src/ui/core/stores/activity.ts';
import { isSettled, progressOf } from '../../../../src/ui/learn/tutorial/rowCommands.ts';
import { ROWS, rowWithId } from '../../../../src/ui/learn/tutorial/rows/table.ts';
import { exportWholeRun } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { isActivity } from '../../../../src/ui/persistence/storedActivity.ts';
import { jsonLine } from '../../../../src/view/index.ts';
import { EXPECTATIONS, type Expectation } from './expectations.ts';
import { consolesOf, createInlineApp, openRowWithId as open, pass, printed } from './inlineApp.ts';

function isTrue(app: AppServices, condition: string): boolean {
  const { run } = app.runs.getState();
  const goal = compileGoal(condition);
  if (!goal.ok) throw new Error(`${condition}: ${JSON.stringify(goal.error)}`);
  return holds(goal.value, environmentOf({ frame: run.frame(), journal: run.journal() }));
}

/** Everything that is in view besides the cluster. A laptop always shows the Raft log, so the phone's state stands for it. */
function viewsOf({ arrangement }: AppServices, isPhone: boolean): readonly string[] {
  const { phoneTab: tab, subject, view, maximized, panels } = arrangement.getState();
  const inlineView = subject?.region === 'console' || subject?.region === 'stage' ? undefined : subject?.region;
  const shown = isPhone ? [inlineView] : [...panels, maximized, view !== 'log' || inlineView === 'log' ? view : undefined];
  return [...shown, tab === 'stage' ? undefined : tab].filter((name) => name !== undefined);
}

async function expectOpened(app: AppServices, number: number, isPhone: boolean): Promise<Expectation> {
  const expected = EXPECTATIONS[number];
  if (expected === undefined) throw new Error(`row ${number} has no expectation`);
  await open(app, number);
  const { run, activity } = app.runs.getState();
  const opened = {
    members: run.frame().members.length,
    mode: run.state().playing ? 'playing' : 'paused',
    opens: isTrue(app, expected.opens),
    views: viewsOf(app, isPhone),
    row: tutorialRowOf(activity),
    isStorable: isActivity(JSON.parse(JSON.stringify(activity))),
    toast: app.toasts.getState().current?.text(ENGLISH),
    hasTask: app.arrangement.getState().hasTask,
    isRealTime: run.state().speed === 1,
    hasMarkedLine: app.arrangement.getState().subject?.show?.line !== undefined,
  };
  expect.soft(opened, `row ${number}`).toEqual({
    members: expected.members,
    mode: expected.mode,
    opens: true,
    views: expected.view === undefined ? [] : [expected.view],
    row: number,
    isStorable: true,
    toast: undefined,
    hasTask: true,
    isRealTime: number === 38,
    hasMarkedLine: expected.line !== undefined,
  });
  return expected;
}

/** What a user may leave behind in a row. */
function changePageState({ actions, arrangement }: AppServices): void {
  arrangement.dispatch({ type: 'set', phoneTab: 'time', panels: ['invariants'], view: 'events', maximized: 'view' });
  actions.refuse('an old toast');
}

function openPageIn(viewMode: 'simple' | 'detailed'): AppServices {
  const app = createInlineApp(false);
  app.settings.setState({ hasChosenView: true });
  app.arrangement.dispatch({ type: 'set', viewMode });
  return app;
}

function layoutOf({ arrangement }: AppServices) {
  const { drawn, desktop } = arrangement.getState();
  return { text: desktop.text, hasPanels: 'panels' in drawn, hasLog: 'log' in drawn };
}

test('in Detailed, every row keeps the view and opens what it says', async () => {
  const app = openPageIn('detailed');
  for (const { ids } of ROWS) {
    await expectOpened(app, ids[0], false);
    expect.soft(layoutOf(app), `row ${ids[0]}`).toEqual({ text: 'task', hasPanels: true, hasLog: true });
    changePageState(app);
  }
});

test('in Simple, every row keeps the view, opens what it says, and its commands do what it says', async () => {
  const app = openPageIn('simple');
  for (const { ids, opens } of ROWS) {
    const row = `row ${ids[0]}`;
    const { line, view, ends, prints, seconds = 0.3 } = await expectOpened(app, ids[0], false);
    const isAboutAllKeys = ids[0] === 13;
    expect.soft(layoutOf(app), row).toEqual({ text: 'task', hasPanels: false, hasLog: view === 'log' || isAboutAllKeys });
    expect.soft(app.arrangement.getState().hasData, row).toBe(isAboutAllKeys);
    if (line !== undefined) {
      const { run } = app.runs.getState();
      const { panelMember: member, subject } = app.arrangement.getState();
      const text = subject?.show?.line ?? '';
      const { lines } = await run.query('logLines', run.playhead() + 1, member || 1, { level: 'info', text });
      expect.soft(lines.map((each) => jsonLine(each, '')).at(-1), row).toMatch(line);
    }
    const { commands = [] } = opens;
    const progress = () => progressOf(consolesOf(app).getState().tabs, commands);
    expect(commands.length === 0 || (ends ?? prints) !== undefined, `${row} has an expected result`).toBe(true);
    await pass(app, 0);
    for (const count of commands.keys()) {
      const { lines, enteredCount } = progress();
      expect.soft(enteredCount, row).toBe(count);
      const { submit, activateIdle } = consolesOf(app).getState();
      submit(activateIdle(), lines[count] ?? '');
      do await pass(app, 0.3);
      while (progress().isBusy);
    }
    expect.soft(progress().failed, row).toEqual({ 4: ['put name paxos'], 30: ['put name etcd'] }[ids[0]] ?? []);
    const hasResult = () => isSettled(app.runs.getState().run.frame());
    if (ends !== undefined && !isTrue(app, ends)) expect.soft(hasResult(), `${row} waits for its result`).toBe(false);
    if ((ends ?? prints) !== undefined) await pass(app, seconds);
    expect.soft(hasResult(), `${row} goes on`).toBe(true);
    if (ends !== undefined) expect.soft(isTrue(app, ends), `${row}: ${ends}`).toBe(true);
    if (prints !== undefined) expect.soft(printed(app), row).toMatch(prints);
    changePageState(app);
    app.runs.getState().run.play();
  }
});

test('on a phone, every row shows its view, also when walking backwards', async () => {
  const app = createInlineApp(true);
  for (const { ids } of ROWS.toReversed()) {
    changePageState(app);
    await expectOpened(app, ids[0], true);
  }
});

test('of several rows asked for at once, the last one stays', async () => {
  const app = createInlineApp(false);
  const earlier = [open(app, 15), Promise.resolve().then(() => open(app, 30))];
  await Promise.resolve();
  await expectOpened(app, 45, false);
  await Promise.all(earlier);
  expect(app.runs.getState().run.frame().members).toHaveLength(1);
});

test('commands count as the article spells them, and opening the row again starts it over', async () => {
  const app = createInlineApp(false);
  const enteredCount = () => progressOf(consolesOf(app).getState().tabs, rowWithId(49)?.opens.commands).enteredCount;
  await open(app, 49);
  for (const line of ['put  "name" etcd', 'member list', 'etcdctl get name\n./etcdctl del name']) {
    consolesOf(app).getState().submit(1, line);
    await pass(app, 0.3);
  }
  expect(enteredCount()).toBe(3);
  await open(app, 49);
  expect(enteredCount()).toBe(0);
});

const INSTALLATION = `wget https://github.com/etcd-io/etcd/releases/download/v3.5.15/etcd-v3.5.15-linux-amd64.tar.gz
tar zxvf etcd-v3.5.15-linux-amd64.tar.gz
ln -s etcd-v3.5.15-linux-amd64 etcd
cd etcd
# ll
total 54108
drwxr-xr-x 3 1000 1000     4096 Jul 19 20:15 ./
-rw-r--r-- 1 root root     9210 Jul 19 20:15 README.md
-rwxr-xr-x 1 1000 1000 23195648 Jul 19 20:15 etcd*
ll`;

test('the installation is pasted without errors, and ./etcd starts a member with etcd’s ids beside the user’s run', async () => {
  const app = createInlineApp(false);
  const paste = (text: string) => {
    consolesOf(app).getState().submit(1, text);
    return pass(app, 0.3);
  };
  const own = app.runs.getState().run;
  await paste(INSTALLATION);
  expect(printed(app, ['stderr'])).toBe('');
  expect(printed(app)).toMatch(/^-rwxr-xr-x .* etcdctl\*$/m);

  for (const [flags, error] of [
    ['--listen-client-urls http://0.0.0.0:2379', '--advertise-client-urls is required when --listen-client-urls is set explicitly'],
    ['--advertise-client-urls=https://n1:2379', 'etcd: --advertise-client-urls https://n1:2379 is not supported here'],
    ['--initial-cluster a=http://a:2380', 'etcd: --initial-cluster is not supported here'],
    ['--name', 'flag needs an argument: -name'],
    ['extra', '"extra" is not a valid flag'],
  ]) {
    await paste(`./etcd ${flags}`);
    expect(printed(app).split('\n').at(-1)).toBe(error);
  }
  expect(app.runs.getState().run).toBe(own);

  const urls = "--listen-client-urls 'http://0.0.0.0:2379' --advertise-client-urls 'http://0.0.0.0:2379'";
  for (const start of [`./etcd ${urls}`, `nohup ./etcd ${urls} &`]) {
    await paste(`${start}\n./etcdctl put name new\n./etcdctl member list -w fields --hex`);
    // The ids are those that etcd 3.6.14 prints with its default peer URL.
    expect(printed(app)).toMatch(/^etcd-v3.*\nOK\n"ClusterID" : cdf818194e3a8c32\n"MemberID" : 8e9e05c52164694d\n/s);
    const saved = exportWholeRun(app.runs.getState().run, undefined, ENGLISH);
    expect(writeRun(saved)).toMatchObject({ format: 'etcdscope run 2' });
    expect(readRun(writeRun(saved))).toMatchObject({
      value: { run: { scenario: { firstMemberUrls: saved.scenario.firstMemberUrls } } },
    });
    app.actions.undo();
    expect(app.runs.getState().run).toBe(own);
    await pass(app, 0.3);
    expect(isTrue(app, 'kv(n1, name) == etcd')).toBe(true);
  }
});
