// @vitest-environment happy-dom
/** `etcd` and other host commands on the page: after a restore, and in a challenge. */
import { expect, test, vi } from 'vitest';
import { serverLogFileOf } from '../../src/console/index.ts';
import { ENGLISH, formatHint } from '../../src/i18n/index.ts';
import type { RunChallenge } from '../../src/runs/index.ts';
import { consolesOf, createInlineApp, pass, printed } from './learn/tutorial/inlineApp.ts';

function openPage() {
  const app = createInlineApp(false);
  /** @returns the session's last hint */
  const enter = async (text: string): Promise<string> => {
    consolesOf(app).getState().submit(1, text);
    await pass(app, 0.3);
    const line = consolesOf(app)
      .getState()
      .tabs[0]?.session.lines.findLast(({ kind }) => kind === 'hint');
    return line?.kind === 'hint' ? formatHint(ENGLISH, line.hint) : '';
  };
  return { app, enter, run: app.runs.getState().run };
}

test('etcd serves a restored directory, and the shell keeps its files, variables and functions', async () => {
  const { app, enter } = openPage();
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
  await enter('X=kept\nshow() { cat f; }\ncd /tmp; echo file > f\nput a old\nsnapshot save s.db\nput a new');
  await enter('etcdutl snapshot restore s.db --data-dir r --bump-revision 1000 --mark-compacted');
  expect(await enter('etcd --data-dir r --name solo &\nget a\necho $X\nshow')).toMatch(/^--name is accepted/);
  expect(printed(app)).toMatch(/^OK\n.*\na\nold\nkept\nfile$/s);
  expect(app.runs.getState().run.scenario.restoreOptions).toEqual({ bumpRevision: 1000, markCompacted: true });
  expect(app.overlay.getState().opened.restore).toBeUndefined();
  expect(await enter('ETCD_LOG_LEVEL=debug etcd --data-dir other')).toMatch(/^--data-dir, ETCD_LOG_LEVEL are accepted/);
  await enter('etcdutl snapshot restore s.db --data-dir apart --wal-dir wal');
  expect(await enter('etcd --data-dir apart')).toMatch(/cannot start from apart.*--wal-dir/);
});

test('a start line for a member of the cluster, or with an unsupported flag, keeps the run', async () => {
  const { app, enter, run } = openPage();
  expect(await enter('ETCD_NAME=n3 etcd')).toMatch(/^There is no n3\..*fault start N$/);
  expect(await enter('etcd --name n1 --initial-cluster n1=http://n1:2380,n2=http://n2:2380')).toMatch(/fault start 1$/);
  expect(await enter('etcd --snapshot-count=5')).toBe('Set --snapshot-count in the cluster settings.');
  expect(await enter('etcd --auto-compaction-retention=1')).toMatch(/It takes only .* port 2379\.$/);
  expect(app.runs.getState().run).toBe(run);
});

test('in a challenge, etcd keeps the run, and hints propose only what is allowed', async () => {
  const { app, enter, run } = openPage();
  const text = { en: 'Task', zh: '任务' };
  const challenge: RunChallenge = { text, goal: 'false', allowed: ['start'], limit: 1, hints: [], missed: [], at: 0, setup: [] };
  const state = run.state.bind(run);
  vi.spyOn(run, 'state').mockImplementation(() => ({ ...state(), annotations: { ...state().annotations, challenge } }));
  app.pageState.setState({ challengeActions: challenge });
  for (const [line, hint] of [
    ['etcd', /fault start N$/],
    ['docker stop n1', /do not allow/],
    ['nohup ./etcd --name n1 &', /fault start 1$/],
    ['etcd --force-new-cluster', /do not allow/],
    ['iptables -L', /^Hosts are not simulated. endpoint health/],
    ['ssh n1 rm -rf n1.etcd', /do not allow/],
    ['docker compose up', /Inspect a member/],
  ] as const)
    expect(await enter(line), line).toMatch(hint);
  expect(app.runs.getState().run).toBe(run);
});

test('etcd keeps an unused console, and the split', async () => {
  const { app, enter, run } = openPage();
  consolesOf(app).getState().activateOtherPane();
  const { panes } = consolesOf(app).getState();
  await enter('nohup ./etcd &');
  expect(app.runs.getState().run).not.toBe(run);
  expect(consolesOf(app).getState()).toMatchObject({ panes, tabs: [{ client: 1 }, { client: 2 }] });
});

test('the server log stays open until the first request', async () => {
  const { app, enter } = openPage();
  await enter('nohup ./etcd &');
  await enter('ls');
  expect(app.arrangement.getState().panels).toEqual(['memberLog']);
  await enter('put a 1');
  expect(app.arrangement.getState().panels).toEqual([]);
});

test('nohup.out has the start-up log, in the folder of the article and for the rest of a paste', async () => {
  const { app, enter } = openPage();
  await enter('tar zxf etcd-v3.5.15-linux-amd64.tar.gz\nln -s etcd-v3.5.15-linux-amd64 etcd\ncd etcd');
  await enter('nohup ./etcd &\ngrep -c "starting an etcd server" nohup.out');
  expect(printed(app)).toMatch(/\n1$/);
  for (const reader of ['less', 'cat', 'tail']) {
    await enter(`clear\n${reader} nohup.out`);
    expect(printed(app), reader).toMatch(/^\{"level":.*"msg":"serving client traffic insecurely/s);
  }
  await enter('clear\necho more >> nohup.out; grep -c "starting an etcd\\|^more" nohup.out; rm nohup.out; ls');
  expect(printed(app)).toBe('2\netcd\netcdctl\netcdutl');
});

test.each([
  ["nohup ./etcd --listen-client-urls 'http://0.0.0.0:2379' &", 'nohup.out'],
  ['cd etcd && nohup ./etcd &', 'nohup.out'],
  ['nohup etcd --data-dir etcd > etcd.log 2>&1 &', 'etcd.log'],
  ['./etcd 2>/tmp/log &', '/tmp/log'],
  ['nohup ./etcd >/dev/null &', undefined],
  ['./etcd > out &', undefined],
  ['./etcd &', undefined],
  ['nohup etcd > "$LOGS/my etcd.log" 2>&1 &', '/var/log/my etcd.log'],
])('the log of %s goes to %s', (line, file) => {
  expect(serverLogFileOf(line, { LOGS: '/var/log' })?.path).toBe(file);
});

test('the start-up log is redirected as the shell would', async () => {
  const { app, enter } = openPage();
  for (const [redirection, count] of [
    ['> ~/a.log 2>&1', 1],
    ['>> ~/a.log 2>&1', 2],
    ['&> $HOME/a.log', 1],
  ] as const) {
    await enter(`nohup etcd ${redirection} &\ngrep -c "starting an etcd server" /root/a.log`);
    expect(printed(app).split('\n').at(-1), redirection).toBe(String(count));
  }
});
