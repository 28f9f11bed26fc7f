/**
 * What the page says about `lock`, `elect` and `watch`, typed into real consoles. Client N is connected to member N; n3 leads.
 *
 * @module-tag long
 */

import { expect, test } from 'vitest';
import { ENGLISH, type Messages, nameClients } from '../../src/i18n/index.ts';
import * as CHINESE from '../../src/i18n/zh/groups.ts';
import { freshScenario, SECOND } from '../../src/sim/index.ts';
import { DEFAULT_DRAWN } from '../../src/ui/core/views/drawnParts.ts';
import { historyTexts } from '../../src/ui/regions/history/historyTexts.ts';
import { cellText } from '../../src/ui/regions/log/cellText.ts';
import { drawnGrid } from '../../src/ui/regions/log/drawnGrid.ts';
import { entriesAt, explain, type HistoryOperation, importantIndexes, logGrid } from '../../src/view/index.ts';
import { putX } from '../view/clientHistoryBuilders.ts';
import { headlineText } from '../view/headlineText.ts';
import { consolesOf } from './inlineConsoles.ts';
import { openInlineRun } from './inlineRun.ts';
import { cardViews } from './stageCards.ts';

const NOT_RAFT = 'This does not choose Raft’s leader; see move-leader.';

function openConsoles() {
  const run = openInlineRun({ ...freshScenario(3, 7), electionTimeouts: { 1: [19], 2: [19], 3: [10] } }, [], 2 * SECOND);
  const store = consolesOf(run, 3);
  const wait = async (seconds: number) => {
    for (const end = run.live() + seconds * SECOND; run.live() < end;) await run.advanceTo(run.live() + SECOND / 50);
  };
  return {
    run,
    wait,
    enter: (client: number, line: string) => void store.getState().shell(client)?.enter(line),
    async type(client: number, line: string) {
      const shell = store.getState().shell(client);
      if (line === '^C') shell?.interrupt();
      else void shell?.enter(line);
      await wait(0.3);
    },
    isRunning: (client: number) => store.getState().tabs.find((tab) => tab.client === client)?.session.running !== undefined,
    firstKey: () => [...run.frame().changes.keys()][0] ?? '',
    headline: (messages: Messages = ENGLISH) => headlineText(explain(run.frame(), { exampleCalls: 0 }), messages),
    /** The texts of a member's log for the clients' entries other than leases. */
    cells(member: number, messages: Messages = ENGLISH, showsOutcomes = true) {
      const { groups } = drawnGrid(logGrid(run.frame(), { columns: 12, last: undefined }), DEFAULT_DRAWN, showsOutcomes);
      const cells = groups.flatMap(({ rows }) => rows).find((row) => row.member === member)?.cells ?? [];
      return cells.filter(({ call, kind }) => call > 0 && kind !== 'lease').map((cell) => cellText(messages, cell, 13));
    },
    label(member: number, hidesOutcomes = false) {
      const view = cardViews(run, { outcomes: !hidesOutcomes }).find((each) => each.member === member);
      return `${view?.request} → ${view?.result}`;
    },
  };
}

test('a paused client no longer appears to renew its lease', async () => {
  const { run, type, wait, label } = openConsoles();
  await type(1, 'lease grant 9');
  const [lease] = run.frame().callIndex.leaseEntries.keys();
  await type(1, `lease keep-alive ${lease}`);
  expect(label(1)).toContain('→ renewed');
  run.act({ type: 'pauseClient', client: 1 });
  await wait(0.1);
  expect(label(1)).toContain('→ paused');
});

test('a paused holder loses its lock without knowing, and a rewind shows the earlier queue', async () => {
  const { run, type, wait, headline, label, isRunning } = openConsoles();
  await type(1, 'lock job --ttl=2');
  expect(headline()).toBe('Client 1 holds lock job.');
  await type(2, 'lock job --ttl=2');
  await wait(2);
  const before = run.live() - 1;
  const queue = ['Client 2 waits: client 1 holds lock job.', 'lock job → holds the lock', 'lock job → waits for client 1'];
  expect([headline(), label(1), label(2)]).toEqual(queue);
  run.act({ type: 'pauseClient', client: 1 });
  await wait(6);
  expect(headline()).toBe('Client 2 holds lock job. Client 1’s lease expired (entry 6), and client 1 does not know.');
  expect(headline(CHINESE)).toContain('客户端 2 持有锁 job。客户端 1 的租约已过期（条目 6），自己却还不知道。');
  for (const hidesOutcomes of [false, true])
    expect([1, 2].map((member) => label(member, hidesOutcomes))).toEqual([
      'lock job → lost it, unaware',
      'lock job → holds the lock',
    ]);
  expect(importantIndexes(run.frame(), 1)).toEqual([6]);
  expect(entriesAt(run.frame(), 6).map((entry) => cellText(ENGLISH, entry, 8))).toEqual(['revoke']);
  const calls = run.timeline().events.filter(({ kind }) => kind === 'call');
  expect(calls.map(({ text }) => text)).toEqual(['lock job: lease grant', 'lock job', 'lock job: lease grant', 'lock job']);
  run.act({ type: 'resumeClient', client: 1 });
  await wait(0.1);
  expect([label(1), isRunning(1)]).toEqual(['lock job → lost it', false]);
  run.seek(before);
  expect([headline(), label(1), label(2)]).toEqual(queue);
});

test.each([
  ['lock job', ['lock: client 1', 'wait: client 2', 'unlock: client 1'], 'asks: '],
  ['elect db a', ['won: client 1', 'wait: client 2', 'resign: client 1'], 'elect: '],
])('the entries of %s say whose they are, and what they did once that is known', async (command, texts, asked) => {
  const { run, type, cells } = openConsoles();
  await type(1, command);
  await type(2, command);
  expect(importantIndexes(run.frame(), 2)).toEqual([5, 3]);
  const answeredAt = run.frame().callIndex.byCall.get(run.frame().lockSessions?.[1]?.calls[0] ?? 0)?.result.at ?? 0;
  await type(1, '^C');
  await type(3, 'del other');
  expect(cells(3)).toEqual([...texts, 'del other']);
  expect(cells(3, ENGLISH, false).slice(0, 3)).toEqual([`${asked}client 1`, `${asked}client 2`, texts[2]]);
  const rewound = new Set<string | undefined>();
  for (let time = answeredAt; time > answeredAt - SECOND / 10; time -= 2_000) {
    run.seek(time);
    rewound.add(cells(3)[1]);
  }
  expect([...rewound]).toEqual([texts[1], `${asked}client 2`, undefined]);
});

test('a holder that is cut off gives up by itself, with nobody waiting', async () => {
  const { run, type, wait, headline, isRunning } = openConsoles();
  await type(1, 'lock 任务 --ttl=2');
  run.act({ type: 'isolateClient', client: 1 });
  await wait(4);
  expect([headline(), isRunning(1)]).toEqual(['Client 1 lost lock 任务. Its lease expired (entry 4).', false]);
});

test('an election passes to the next candidate that still waits', async () => {
  const { type, headline, label } = openConsoles();
  for (const client of [1, 2, 3]) await type(client, `elect db v${client}`);
  expect(headline()).toBe(`Client 3 waits: client 1 has won application election “db”. It is waiter 2. ${NOT_RAFT}`);
  await type(2, '^C');
  await type(1, '^C');
  expect(headline()).toContain(`Client 3 has won application election “db”. Client 1 resigned at revision 6. ${NOT_RAFT}`);
  expect([label(1), label(2), label(3)]).toEqual(['elect db v1 → resigned', 'elect db v2 → gave up', 'elect db v3 → elected']);
});

test.each([
  ['lease was revoked', (key: string) => `lease revoke ${key.slice('job/'.length)}`, 'lost it', false],
  ['key was deleted', (key: string) => `del ${key}`, 'lost it, unaware', true],
])('a holder whose %s learns only what a keep-alive tells it', async (_, command, later, staysRunning) => {
  const { type, wait, headline, label, firstKey, isRunning } = openConsoles();
  await type(1, 'lock job');
  await type(2, 'lock job');
  await type(3, command(firstKey()));
  expect(headline()).toMatch(/^Client 3\b/);
  expect([label(1), label(2)]).toEqual(['lock job → lost it, unaware', 'lock job → holds the lock']);
  await wait(4);
  expect([label(1), isRunning(1)]).toEqual([`lock job → ${later}`, staysRunning]);
});

test('a waiter whose key is deleted with the holder’s loses only its place', async () => {
  const { run, type, label } = openConsoles();
  for (const client of [1, 2]) await type(client, 'lock job');
  run.act({ type: 'pauseClient', client: 2 });
  await type(3, 'del job/ --prefix');
  expect([label(1), label(2)]).toEqual(['lock job → lost it, unaware', 'lock job → lost its place']);
});

test('results name clients, but leave keys and values alone', async () => {
  const { type, headline } = openConsoles();
  const named = (messages: Messages, ...names: string[]) =>
    headline({ ...messages, clientName: nameClients(messages, new Map(names.map((name, i) => [i + 1, name]))) });
  await type(1, 'put owner "client 1"');
  expect(named(ENGLISH, 'Alice')).toContain('owner = client 1');
  await type(1, 'put owner "客户端 1"');
  expect(named(CHINESE, 'Alice')).toContain('客户端 1');
  await type(1, 'watch a');
  expect(named(CHINESE, '你')).toMatch(/^你开始监听/);
  expect(named(CHINESE, 'Alice')).toMatch(/^Alice 开始监听/);
  for (const client of [2, 3]) await type(client, 'lock job');
  expect(named(ENGLISH, 'Alice', 'You')).toBe('Client 3 waits: your client holds lock job.');
  expect(named(CHINESE, 'Alice', '你', 'Bob')).toBe('你持有锁 job，Bob 正在等待。');
});

test('an ordinary key below the name blocks a lock, and a paused waiter does not learn of its turn', async () => {
  const { run, type, label, headline } = openConsoles();
  await type(1, 'put job/x 1');
  await type(2, 'lock job');
  expect(headline()).toBe('Client 2 waits: key job/x holds lock job.');
  run.act({ type: 'pauseClient', client: 2 });
  await type(1, 'del job/x');
  expect([label(1), label(2)]).toEqual(['del job/x → 1 deleted', 'lock job → not told yet']);
});

test('a lock speaks as typed from its first request on, also without a quorum', async () => {
  const { run, type, label, headline } = openConsoles();
  await type(1, 'lock job');
  run.seek((run.frame().callIndex.commands[0]?.result.at ?? 0) + 1);
  expect([label(1), headline()]).toEqual(['lock job → starting', expect.stringMatching(/^“lock” is in progress\./)]);
  const other = openConsoles();
  for (const member of [2, 3]) other.run.act({ type: 'crash', member });
  await other.type(1, 'elect db v');
  expect(other.label(1)).toBe('elect db v → lost on its way to n3');
  await other.type(1, '^C');
  expect(other.label(1)).toBe('elect db v → cancelled');
});

test('an observer of an election stays one through keep-alives and a new winner, until it is interrupted', async () => {
  const { type, wait, label, headline } = openConsoles();
  await type(1, 'elect -l db');
  expect([label(1), headline()]).toEqual([
    'elect -l db → observing',
    `Client 1 began to observe application election “db”. ${NOT_RAFT}`,
  ]);
  await type(2, 'elect db v');
  expect(headline()).toBe(`Client 2 has won application election “db”. ${NOT_RAFT}`);
  await type(3, 'elect --listen db');
  await wait(21);
  expect([label(1), headline()]).toEqual([
    'elect -l db → observing',
    `Client 2 has won application election “db”. Client 3 observes it. ${NOT_RAFT}`,
  ]);
  await type(3, '^C');
  expect(label(3)).toBe('elect -l db → cancelled');
  expect(headline()).not.toContain('observes');
});

test('the client history names the lock, and does not call a blocked client successful, also after a rewind', async () => {
  const { run, type } = openConsoles();
  for (const client of [1, 2]) await type(client, 'lock job');
  const operations = run.journal().flatMap(({ action }) => {
    if (action.type !== 'call' || action.client !== 2 || !['txn', 'range'].includes(action.request.type)) return [];
    return { ...putX(2, [1, 2], '', 0), call: action.call, request: action.request } as HistoryOperation; // a txn or a range
  });
  for (const time of [run.live() - 1, SECOND]) {
    run.seek(time);
    const texts = historyTexts(ENGLISH, run.frame());
    expect(operations.map((each) => texts.bar(each).commands[0])).toEqual(['lock job: txn', 'lock job: get']);
    expect(operations.map((each) => texts.bar(each).outcomes[0])).toContain('OK: queued');
    expect(operations.map(texts.describe).join()).not.toMatch(/succe/i);
    expect(texts.client(2)).toEqual(['client 2']);
  }
});

test('a lock around a command is released when that ends', async () => {
  const { type, headline } = openConsoles();
  await type(1, 'lock job etcdctl put a 1');
  expect(headline()).toBe('Client 1 released lock job.');
});

test('a watch says that its member is behind, also after an earlier event, but not for an entry without a revision', async () => {
  const { run, type, wait, label } = openConsoles();
  await type(1, 'watch a');
  await type(2, 'put a 1');
  run.act({ type: 'cut', cause: 'hand', links: [[3, 1]] });
  await type(2, 'del nope');
  expect(label(1)).toBe('watch a → PUT 1');
  await type(2, 'put a 2');
  await type(2, 'put b 1');
  expect([label(1), label(1, true)]).toEqual(['watch a → 1 event behind', 'watch a → PUT 1']);
  run.act({ type: 'heal', cause: 'hand', links: [[3, 1]] });
  await wait(1);
  expect(label(1)).toBe('watch a → PUT 2');
});

test('a new watch ends the previous result, and says if its member is behind', async () => {
  const { run, type, headline } = openConsoles();
  run.act({ type: 'hold', message: 'MsgApp', links: [[3, 1]] });
  await type(2, 'put a 1');
  await type(2, 'watch a');
  expect(headline()).toBe('Client 2 began to watch the key a. It gets changes from revision 3 on.');
  await type(1, 'watch a');
  expect(headline()).toBe('Client 1’s watch may be late, because n1 is behind. It is at revision 1, the cluster at 2.');
});

test('a compaction may cost a watch events, at its start or when it reconnects', async () => {
  const { run, type, wait, label, headline } = openConsoles();
  await type(3, 'watch a');
  run.act({ type: 'isolateClient', client: 3 });
  for (const line of ['put a 1', 'put a 2', 'put a 3', 'compaction 4']) await type(2, line);
  await type(1, 'watch a --rev=2');
  expect(label(1)).toBe('watch a --rev=2 → ended: compacted');
  expect(headline()).toMatch(/its revisions were compacted. It may have lost events before revision 4/);
  run.act({ type: 'rejoinClient', client: 3 });
  await wait(20);
  run.seek(run.frame().lastCalls?.[3]?.endedAt ?? 0);
  expect(label(3)).toBe('watch a → ended: compacted');
});

test('a watch counts the events that it has replayed, and names the fault of its client', async () => {
  const { run, type, wait, headline } = openConsoles();
  for (const key of 'aaba') await type(2, `put ${key} 1`);
  await type(1, 'watch a --rev=3');
  const time = run.live() - 1;
  run.act({ type: 'pauseClient', client: 1 });
  await wait(0.1);
  expect(headline()).toBe('Client 1 is paused, and reads no watch events until it resumes.');
  run.act({ type: 'resumeClient', client: 1 });
  await type(2, 'put a 2');
  run.act({ type: 'isolateClient', client: 1 });
  await wait(0.1);
  expect(headline()).toBe('Client 1 is isolated, so no new events reach its watch.');
  await type(1, '^C');
  run.seek(time);
  expect(headline()).toBe('Client 1’s watch of the key a replayed 2 past events from revision 3. It stays open.');
});

test('every typed keep-alive has a result, and its repetitions displace none', async () => {
  const { run, type, wait, headline } = openConsoles();
  await type(1, 'lease grant 4');
  const [lease] = run.frame().callIndex.leaseEntries.keys();
  for (const flag of ['--once', '--once', '']) {
    await type(1, `lease keep-alive ${lease} ${flag}`);
    expect(headline()).toContain('was renewed');
    await type(2, 'put a 1');
  }
  for (let i = 0; i < 200; i++) {
    await wait(0.02);
    expect(headline()).toMatch(/^Client 2 stored a = 1/);
  }
});

test('a lock that is interrupted before it has printed its key is not shown as held', async () => {
  const { run, type, wait, label, isRunning, enter } = openConsoles();
  enter(1, 'lock job');
  while (run.frame().lockSessions?.[0]?.step !== 'confirm') await run.advanceTo(run.live() + 500);
  await type(1, '^C');
  await wait(0.5);
  expect(isRunning(1)).toBe(false);
  expect(label(1)).toMatch(/→ cancel/);
});
