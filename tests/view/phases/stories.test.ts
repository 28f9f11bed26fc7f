/**
 * The row of phases, the client's card and Why? tell one story of a request. Client N is connected to member N; n3 leads.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { type Action, freshScenario, linksAmong, MILLISECOND, type Scenario, SECOND } from '../../../src/sim/index.ts';
import { FULL_DISCLOSURE } from '../../../src/ui/core/arrangement/disclose.ts';
import { DEFAULT_DRAWN } from '../../../src/ui/core/views/drawnParts.ts';
import { clientViews } from '../../../src/ui/regions/stage/clients/clientViews.ts';
import { explain, isPhaseDone, phaseRowOf, phaseTargetOf, resultOf } from '../../../src/view/index.ts';
import { consolesOf } from '../../ui/inlineConsoles.ts';
import { openInlineRun } from '../../ui/inlineRun.ts';
import { headlineText } from '../headlineText.ts';
import { putAt } from '../observedRun.ts';
import { firstScreen } from '../why/answerLines.ts';

const LINKS = linksAmong([1, 2, 3]);
const RELEASE: Action = { type: 'release', links: LINKS };
const MARKS = { waiting: '', moving: '>', stuck: '!', abandoned: '?', failed: '✕', done: '' };

function open(settings: Partial<Scenario> = {}) {
  const scenario = { ...freshScenario(3, 7), electionTimeouts: { 1: [19], 2: [14], 3: [10] }, ...settings };
  const run = openInlineRun(scenario, [], 2 * SECOND);
  const store = consolesOf(run, 3);
  const disclosed = { run, messages: ENGLISH, disclosure: FULL_DISCLOSURE, drawn: DEFAULT_DRAWN };
  /** Lets time pass, and returns the different texts that `read` gives meanwhile. */
  async function watch(ms: number, read = () => '', strideMs = 20): Promise<string[]> {
    const texts: string[] = [];
    for (const end = run.live() + ms * MILLISECOND; run.live() < end;) {
      await run.advanceTo(run.live() + strideMs * MILLISECOND);
      texts.push(read());
    }
    return texts.filter((text, i) => text !== texts[i - 1]);
  }
  const enter = (client: number, line: string) => void store.getState().shell(client)?.enter(line);
  const lastCall = () => run.frame().callIndex.commands.at(-1)?.result.call ?? 0;
  return {
    run,
    watch,
    enter,
    interrupt: (client: number) => store.getState().shell(client)?.interrupt(),
    async type(client: number, line: string, ms = 100) {
      enter(client, line);
      await watch(ms);
    },
    async act(ms: number, ...actions: Action[]) {
      for (const action of actions) run.act(action);
      await watch(ms);
    },
    /** The phases that are not done are in brackets, unless they have the mark. */
    row(): string {
      const row = phaseRowOf(run.frame(), 0);
      const names = row?.phases.map(({ phase, name = phase }, i) => {
        if (isPhaseDone(row, i)) return name;
        return phase === row.current ? MARKS[row.status] + name : `(${name})`;
      });
      return names?.join(' ') ?? '';
    },
    card: (client: number, isPlaying: boolean) =>
      clientViews(run.frame(), { ...disclosed, isPlaying }).find(({ ordinal }) => ordinal === client)?.result ?? '',
    headline: (isPlaying: boolean) => headlineText(explain(run.frame(), { isPlaying })),
    result: () => resultOf(run.frame(), lastCall()),
    async why(language: 'en' | 'zh' = 'en') {
      const answer = await run.query('why', run.live(), { type: 'call', call: lastCall() }, false);
      return answer ? firstScreen(answer, language).slice(1) : [];
    },
  };
}

test.each([1, 3])('the alarm that a put at n%i raises is not its entry', async (member) => {
  const { run, type, enter, watch, row, card, result } = open({ quotaBytes: 40_000 });
  const line = `put big ${'x'.repeat(50_000)}`;
  // The first alarm takes the headline, so that put has no row.
  await type(member, line);
  enter(member, line);
  const seen = await watch(60, () => `${row()}: ${card(member, false)}`, 1);
  expect(seen.filter((text) => text.includes('refused'))).toEqual([
    `>refused (replicating) (committed) (answered): n${member} is out of space`,
    '>refused (replicating) (committed) (answered): reply on its way',
    '✕refused (replicating) (committed) (answered): failed',
  ]);
  expect(result()).toMatchObject({ effect: 'none' });
  expect(run.frame().entryOfCall.size).toBe(0);
  const { id = '', phases: [refusal] = [] } = phaseRowOf(run.frame(), 0) ?? {};
  const operation = run.frame().phaseTable.get(id);
  const target = operation && refusal && phaseTargetOf(operation, refusal, run.live());
  expect((target && (await run.query('phaseStep', target.searchEnd, target)))?.at).toBeGreaterThanOrEqual(
    result()?.at ?? run.live(),
  );
});

test('an error is marked in the phase that has found it', async () => {
  const { type, row } = open();
  await type(3, 'put "" 1');
  expect(row()).toBe('✕refused (replicating) (committed) (answered)');
  await type(1, 'put a 1 --lease=abc');
  expect(row()).toBe('asked replicating committed ✕answered');
  await type(3, 'get a --rev=99');
  expect(row()).toBe('confirmingRead ✕reading');
});

test('the login that renews a token is not the request’s entry', async () => {
  const { run, type, watch, row, why } = open();
  for (const line of ['user add root:pw', 'user grant-role root root', 'auth enable']) await type(1, line, 500);
  const put = { ...putAt(1, 900, 'a', '1'), token: 'expired.1', login: { name: 'root', password: 'pw' } };
  run.act(put);
  const rows = await watch(400, () => (run.frame().entryOfCall.has(900) ? 'appended' : row()), 1);
  expect(new Set(rows.slice(0, -1).map((each) => each.replace('refused', 'asked')))).toEqual(
    new Set(['>asked (replicating) (committed) (answered)']),
  );
  expect(run.frame().entryOfCall.get(900)?.kind).toBe('put');
  expect((await why())[1]).toContain(`index ${run.frame().entryOfCall.get(900)?.index}`);
});

test('a write that is committed after its client has gone keeps its mark, and gets no reply', async () => {
  const { type, act, row, headline } = open();
  await act(20, { type: 'drop', message: 'MsgApp', links: LINKS });
  await type(3, 'put a 1');
  await act(20, { type: 'crash', member: 3 });
  expect(row()).toBe('?replicating (committed) (answered)');
  await act(1_500, RELEASE, { type: 'restart', member: 3 });
  expect(headline(false)).toContain('committed after all');
  expect(row()).toBe('?replicating committed applied');
});

test('a held proposal is followed long after its timeout', async () => {
  const { type, act, row } = open();
  await act(20, { type: 'hold', message: 'MsgProp', links: LINKS });
  await type(1, 'put a 1 --command-timeout=100ms', 1_000);
  await act(100, RELEASE);
  expect(row()).toBe('?asked replicating committed applied');
});

test('Why? tells of the attempts and the election that a read has waited for', async () => {
  const { type, act, why } = open();
  await act(20, { type: 'crash', member: 3 });
  await type(1, 'get color', 2_000);
  expect([...(await why()), (await why('zh'))[0]]).toMatchInlineSnapshot(`
    [
      "A majority first confirmed that the leader still led, so its commit index covered every finished write. The client’s first attempt, at n1, had failed, and the read waited for the election of n2 (leader n3 was down).",
      "get color",
      "n2 won the election for term 2: it had received 2 votes (n1 and n2), and a quorum is 2 of 3.",
      "The client’s attempt at n1 failed with “etcdserver: leader changed”.",
      "n1 got read index 2.",
      "n1 served the read.",
      "Leader 先向多数派确认了自己的身份，所以其 commit index 涵盖了所有已完成的写入。客户端向 n1 发起的第一次尝试失败了，这次读取一直等到 n2 当选（原 Leader n3 当时处于宕机状态）。",
    ]
  `);
});

test('Why? tells of the election that brought a commit, which a blocked leader could not report', async () => {
  const { type, act, why } = open();
  await act(100, { type: 'disk', member: 3, syncTime: 'stall' });
  await type(1, 'put a 1', 3_000);
  expect((await why())[0]).toMatch(/waited for the election of n\d \(leader n3’s disk had stalled\)\.$/);
  expect((await why('zh'))[0]).toMatch(/当选（原 Leader n3 的磁盘卡住了）。$/);
});

test.each<[string, Action]>([
  [' (leader n3 was paused)', { type: 'pause', member: 3 }],
  [' (leader n3 was cut off from n2)', { type: 'cut', cause: 'hand', links: LINKS.filter((link) => link.includes(3)) }],
])('Why? names the fault behind the election%s', async (fault, action) => {
  const { type, act, why } = open();
  await act(20, action);
  await type(1, 'get color', 2_000);
  expect((await why())[0]).toContain(`waited for the election of n2${fault}.`);
});

test('Why? tells of a write’s wait for its member to hear a leader, and for a reconnection', async () => {
  const { type, act, why } = open();
  await act(2_500, { type: 'cut', cause: 'hand', links: LINKS.filter((link) => link.includes(1)) });
  await type(1, 'put a 1', 500);
  await act(500, { type: 'heal', cause: 'all', links: LINKS });
  expect((await why())[0]).toContain('The write also waited until n1 knew a leader');
  await act(20, { type: 'crash', member: 1 });
  await type(1, 'put a 2');
  await act(1_500, { type: 'restart', member: 1 });
  expect((await why())[0]).toContain('first attempt, at n1, had failed, and it tried again');
});

test('during playback, a card leaves out the steps that follow a wait', async () => {
  const { run, type, act, watch, card } = open();
  await act(20, { type: 'hold', message: 'MsgProp', links: LINKS });
  await type(1, 'put a 1', 500);
  run.act(RELEASE);
  expect(await watch(100, () => card(1, true), 1)).toEqual(['forwarded to n3', 'in progress', 'OK · rev 2']);
});

test.each(['lock job', 'elect job v'])(
  '%s: a holder that is about to be told is shown only while paused or stuck',
  async (line) => {
    const { run, type, enter, interrupt, watch, card, headline } = open();
    const isUnaware = (isPlaying: boolean) =>
      `${card(2, isPlaying) === 'not told yet'} ${headline(isPlaying).includes('not know')}`;
    await type(1, line, 200);
    enter(2, line);
    expect(await watch(200, () => card(2, true), 1)).toEqual(['in progress', 'waits for client 1']);
    await type(3, line, 200);
    interrupt(1);
    expect(await watch(200, () => `${isUnaware(false)}, ${isUnaware(true)}`, 1)).toEqual([
      'false false, false false',
      'true true, false false',
      'false false, false false',
    ]);
    run.act({ type: 'pauseClient', client: 3 });
    interrupt(2);
    await watch(400);
    expect(card(3, true)).toBe('not told yet');
  },
);

test.each(['member list', 'endpoint health'])('%s waits at a member that is cut off', async (line) => {
  const { run, type, act } = open();
  await act(20, { type: 'cut', cause: 'hand', links: LINKS.filter((link) => link.includes(1)) });
  await type(1, line);
  expect(explain(run.frame()).activity).toMatchObject({ type: 'command', isStuck: true });
});
