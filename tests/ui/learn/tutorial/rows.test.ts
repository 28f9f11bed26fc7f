// @vitest-environment happy-dom
/**
 * Walks through the tutorial with the page's own stores: each row opens what it says, after the row before it has been done, and its
 * commands have the promised result. Also the tutorial's installation, pasted at the prompt.
 *
 * @module-tag long
 */

import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { compileGoal, environmentOf, holds } from '../../../../src/lessons/index.ts';
import { readRun, writeRun } from '../../../../src/runs/index.ts';
import type { AppServices } from '../../../../src/ui/core/appContext.tsx';
import { tutorialRowOf } from '../../../../src/ui/core/stores/activity.ts';
import { endTutorial, openRow } from '../../../../src/ui/learn/tutorial/openRow.ts';
import { enteredCount, offerCommand, runCommand } from '../../../../src/ui/learn/tutorial/rowCommands.ts';
import { rowActionsOf } from '../../../../src/ui/learn/tutorial/rows/row.ts';
import { ROWS } from '../../../../src/ui/learn/tutorial/rows/table.ts';
import { exportWholeRun } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { isActivity } from '../../../../src/ui/persistence/storedActivity.ts';
import { jsonLine } from '../../../../src/view/index.ts';
import { EXPECTATIONS, type Expectation } from './expectations.ts';
import { consolesOf, createInlineApp, pass, printed } from './inlineApp.ts';

function isTrue(app: AppServices, condition: string): boolean {
  const { run } = app.runs.getState();
  const goal = compileGoal(condition);
  if (!goal.ok) throw new Error(`${condition}: ${JSON.stringify(goal.error)}`);
  return holds(goal.value, environmentOf({ frame: run.frame(), journal: run.journal() }));
}

/** Everything that is in view besides the cluster. A laptop always shows the Raft log, so the phone's state stands for it. */
function viewsOf({ arrangement, overlay }: AppServices, isPhone: boolean): readonly string[] {
  const { phoneTab: tab, subject, dockView, maximized, showsStore, panels } = arrangement.getState();
  const inlineView = subject?.region === 'console' || subject?.region === 'stage' ? undefined : subject?.region;
  const shown = isPhone
    ? [inlineView]
    : [...panels, dockView, maximized, showsStore ? 'store' : inlineView === 'log' ? 'log' : undefined];
  return [...shown, tab === 'stage' ? undefined : tab, overlay.getState().opened.exhibit?.exhibit].filter(
    (view) => view !== undefined,
  );
}

async function expectOpened(app: AppServices, number: number, isPhone: boolean): Promise<Expectation> {
  const expected = EXPECTATIONS[number];
  if (expected === undefined) throw new Error(`row ${number} has no expectation`);
  await openRow(app, number, `topic ${number}`);
  const { run, activity } = app.runs.getState();
  if (expected.mode === 'lesson') expect.soft(activity, `row ${number} shows its step`).toMatchObject({ where: 'step' });
  const opened = {
    members: run.frame().members.length,
    mode: activity.type !== 'lesson' ? (run.state().playing ? 'playing' : 'paused') : 'lesson',
    opens: isTrue(app, expected.opens),
    views: viewsOf(app, isPhone),
    bar: { number: tutorialRowOf(activity), opening: app.pageState.getState().openingRow },
    isStorable: isActivity(JSON.parse(JSON.stringify(activity))),
    toast: app.toasts.getState().current?.text(ENGLISH),
    hasSubject: (app.arrangement.getState().subject ?? app.overlay.getState().opened.exhibit) !== undefined,
    isRealTime: run.state().speed === 1,
    hasMarkedLine: app.arrangement.getState().subject?.show?.line !== undefined,
    hasOldKey: app.pageState.getState().followedKey === 'old',
  };
  expect.soft(opened, `row ${number}`).toEqual({
    members: expected.members,
    mode: expected.mode,
    opens: true,
    views: expected.view === undefined ? [] : [expected.view],
    bar: { number },
    isStorable: true,
    toast: undefined,
    hasSubject: true,
    isRealTime: number === 41,
    hasMarkedLine: expected.line !== undefined,
    hasOldKey: false,
  });
  return expected;
}

/** What a user may leave behind in a row. */
function changePageState({ actions, arrangement, pageState }: AppServices): void {
  pageState.setState({ followedKey: 'old' });
  arrangement.dispatch({ type: 'set', phoneTab: 'time', panels: ['invariants'], dockView: 'events', maximized: 'log' });
  actions.refuse('an old toast');
}

test('on a laptop, every row opens what it says, and its commands do what it says', async () => {
  const app = createInlineApp(false);
  for (const [at, { opens }] of ROWS.entries()) {
    const row = `row ${at + 1}`;
    const { line, ends, prints, seconds = 0.3 } = await expectOpened(app, at + 1, false);
    if (line !== undefined) {
      const { run } = app.runs.getState();
      const { panelMember: member, subject } = app.arrangement.getState();
      const text = subject?.show?.line ?? '';
      const { lines } = await run.query('logLines', run.playhead() + 1, member || 1, { level: 'info', text });
      expect.soft(lines.map((each) => jsonLine(each, '')).at(-1), row).toMatch(line);
    }
    const exercise = rowActionsOf(opens);
    const { commands = [] } = exercise;
    expect(commands.length === 0 || (ends ?? prints) !== undefined, `${row} has an expected result`).toBe(true);
    for (const [count, command] of commands.entries()) {
      await pass(app, count === 0 ? 0 : 0.3);
      const store = consolesOf(app);
      expect.soft(enteredCount(store.getState(), commands), row).toBe(count);
      offerCommand(app, store, exercise, command);
      expect.soft(store.getState().shell(store.getState().active)?.state().input, row).toBe(command.line);
      runCommand(app, store, exercise, command);
    }
    if ((ends ?? prints) !== undefined) await pass(app, seconds);
    if (ends !== undefined) expect.soft(isTrue(app, ends), `${row}: ${ends}`).toBe(true);
    if (prints !== undefined) expect.soft(printed(app), row).toMatch(prints);
    changePageState(app);
  }
});

test('on a phone, every row shows its view, also when walking backwards, and leaving gives the cluster back', async () => {
  const app = createInlineApp(true);
  for (let number = ROWS.length; number >= 2; number--) {
    changePageState(app);
    await expectOpened(app, number, true);
  }
  endTutorial(app);
  expect(viewsOf(app, true)).toEqual([]);
  expect(tutorialRowOf(app.runs.getState().activity)).toBeUndefined();
  await expectOpened(app, 1, true);
});

test('of several rows asked for at once, the last one stays', async () => {
  const app = createInlineApp(false);
  const earlier = [openRow(app, 15, 'topic 15'), Promise.resolve().then(() => openRow(app, 30, 'topic 30'))];
  await Promise.resolve();
  await expectOpened(app, 45, false);
  await Promise.all(earlier);
  expect(app.runs.getState().run.frame().members).toHaveLength(1);
});

test('a lesson does not bring back the console of an earlier row', async () => {
  const app = createInlineApp(false);
  await openRow(app, 22, 'topic 22');
  app.arrangement.dispatch({ type: 'set', isConsoleOpen: true });
  for (const number of [24, 30]) await openRow(app, number, `topic ${number}`);
  expect(app.arrangement.getState().isConsoleOpen).toBe(false);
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
    expect(printed(app)).toMatch(/^OK\n"ClusterID" : cdf818194e3a8c32\n"MemberID" : 8e9e05c52164694d\n/);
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
