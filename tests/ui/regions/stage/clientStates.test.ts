/**
 * What the cards and the values say after lines typed into real consoles. Client N is connected to member N; n3 leads.
 *
 * @module-tag long
 */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, onTestFinished, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { drawnOf } from '../../../../src/ui/core/views/drawnParts.ts';
import { LeaseBar } from '../../../../src/ui/regions/stage/clients/Card.tsx';
import { markTransform } from '../../../../src/ui/regions/stage/clients/CardLines.tsx';
import { cardRows } from '../../../../src/ui/regions/stage/clients/cardRows.ts';
import { placeClientCards } from '../../../../src/ui/regions/stage/clients/clientCards.ts';
import { layoutStage, withLabels } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { isKeyKnown } from '../../../../src/view/index.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { cardViews } from '../../stageCards.ts';

function openCluster() {
  const run = openInlineRun({ ...freshScenario(3, 7), electionTimeouts: { 1: [19], 2: [18], 3: [10] } }, [], 8 * SECOND);
  onTestFinished(run.dispose);
  const consoles = consolesOf(run, 3);
  const cardOf = (client: number) => cardViews(run).find(({ ordinal }) => ordinal === client);
  /** Returns what `read` has given in the following seconds, in order. */
  async function type(client: number, line: string, seconds = 0.2, read = (): unknown => cardOf(client)?.result) {
    await consoles.faultsLoaded;
    void consoles.getState().shell(client)?.enter(line);
    const seen: unknown[] = [];
    for (const end = run.live() + seconds * SECOND; run.live() < end;) {
      await run.advanceTo(run.live() + (seconds < 1 ? 500 : SECOND / 50));
      const value = read();
      if (value !== undefined && value !== seen.at(-1)) seen.push(value);
    }
    return seen;
  }
  /** Like `type`, but quicker, because it reads nothing on the way. */
  async function enter(client: number, line: string, seconds = 0.2): Promise<void> {
    await consoles.faultsLoaded;
    void consoles.getState().shell(client)?.enter(line);
    const end = run.live() + seconds * SECOND;
    while (run.live() < end) await run.advanceTo(Math.min(end, run.live() + SECOND / 100));
  }
  return { run, consoles, type, enter, cardOf };
}

test('a card follows a put through a follower, and a linearizable get there', async () => {
  const { type } = openCluster();
  expect(await type(1, 'put a 1')).toEqual([
    'waiting',
    'forwarded to n3',
    'waits for a majority',
    'committed',
    'reply on its way',
    'OK · rev 2',
  ]);
  expect(await type(2, 'get a')).toEqual(['waiting', 'waits for leader n3', 'reply on its way', '1']);
});

test('a request and its response travel on the line, and the response stays marked for a second', async () => {
  const { run, type, cardOf } = openCluster();
  expect(await type(3, 'put a 1', 0.2, () => cardOf(3)?.transit?.type)).toEqual(['request', 'response']);
  const { transit = { type: 'request', sentAt: 0, arrivesAt: 0 } } = cardOf(3) ?? {};
  const line = [{ from: { x: 0, y: 0 }, to: { x: 110, y: 0 } }];
  const { sentAt, arrivesAt } = transit;
  const tips = [sentAt, (sentAt + arrivesAt) / 2, arrivesAt, run.live()].map((time) => markTransform(transit, line, 10, time));
  expect(tips.map((tip) => /translate\((\d+) 0\)$/.exec(tip)?.[1])).toEqual(['10', '60', '110', '110']);
  await run.advanceTo(run.live() + SECOND);
  expect(cardOf(3)).toMatchObject({ result: 'OK · rev 2', transit: undefined });
});

test('a card says why its request goes no further, unless that is withheld', async () => {
  const { run, type, enter } = openCluster();
  await enter(3, 'fault cut 1-3');
  expect((await type(1, 'put a 1')).at(-1)).toBe('lost on its way to n3');
  await enter(3, 'fault isolate 2', 3);
  expect((await type(2, 'put a 2')).at(-1)).toBe('waits for a leader');
  expect(cardViews(run, { outcomes: false }).map(({ result }) => result)).toEqual(['waiting', 'waiting']);
});

test('a watch counts the events that it lacks, and marks them when they arrive', async () => {
  const { enter, cardOf } = openCluster();
  await enter(1, 'watch a');
  for (const line of ['fault isolate 1', 'put a 1', 'put b 1', 'put a 2']) await enter(3, line);
  expect(cardOf(1)).toMatchObject({ result: '2 events behind', isLate: true, isDisconnected: false });
  await enter(3, 'fault heal', 0.5);
  expect(cardOf(1)).toMatchObject({ result: 'PUT 2', note: 'got 2 late events', arrival: { term: 1 } });
  await enter(3, 'fault stop 1');
  expect(cardOf(1)).toMatchObject({ result: 'n1 is down', isDisconnected: true });
});

test('an event travels as a token, rests for a second, and leaves its words on the card', async () => {
  const { run, type, enter, cardOf } = openCluster();
  const mark = () => (cardOf(1)?.arrival ? 'arrived' : cardOf(1)?.transit?.type);
  expect(await type(1, 'watch /cron/ --prefix', 0.2, mark)).toEqual(['request', 'response']);
  expect(await type(3, 'put /cron/job2 daily', 0.2, mark)).toEqual(['response', 'event', 'arrived']);
  const arrived = { result: 'PUT …/job2=daily', transit: undefined, arrival: { term: 1, forms: ['PUT …/job2=daily', 'PUT'] } };
  expect(cardOf(1)).toMatchObject(arrived);
  expect(cardViews(run, { internals: false })[0]?.arrival?.term).toBe(0);
  const then = run.live();
  await enter(3, '', 1);
  expect(cardOf(1)).toMatchObject({ ...arrived, arrival: undefined });
  run.seek(then);
  expect(cardOf(1)).toMatchObject(arrived);
});

test('a token has the term of its entry, and counts the events of its response', async () => {
  const { run, enter, cardOf } = openCluster();
  for (const line of ['put k1 1', `put k2 ${'备'.repeat(40)}`]) await enter(3, line);
  await enter(3, 'fault stop 3', 4);
  await enter(1, 'watch k --prefix --rev=1', 0.4);
  expect(cardOf(1)).toMatchObject({ note: 'last of 2 events', arrival: { term: 1, forms: ['2 events', '×2'] } });
  expect(cardOf(1)?.result).toMatch(/^PUT …2=备+…$/);
  await enter(2, 'lease grant 2');
  await enter(2, `put k3 3 --lease=${run.frame().leases[0]?.id}`);
  while (cardOf(1)?.result !== 'DELETE …3' && run.live() < 20 * SECOND) await enter(2, '');
  expect(cardOf(1)?.arrival).toEqual({ term: run.frame().members[0]?.term, forms: ['DELETE …3', 'DELETE', 'DEL'] });
});

test('a paused client’s events arrive when it resumes', async () => {
  const { run, enter, cardOf } = openCluster();
  await enter(1, 'watch a');
  run.act({ type: 'pauseClient', client: 1 });
  await enter(3, 'put a 1');
  expect(cardOf(1)?.arrival).toBeUndefined();
  await enter(3, '', 2);
  run.act({ type: 'resumeClient', client: 1 });
  await enter(3, '');
  expect(cardOf(1)?.arrival?.forms[0]).toBe('PUT 1');
});

test('progress notifications and a workload’s events have no token, but a typed put among them has', async () => {
  const { run, type, enter, cardOf } = openCluster();
  const mark = () => cardOf(1)?.arrival?.forms[0] ?? cardOf(1)?.transit?.type ?? 'none';
  for (const line of ['watch -i', 'watch "" --prefix']) await enter(1, line);
  await enter(3, 'put a 1', 1.2);
  expect((await type(1, 'progress', 0.1, mark)).filter((each) => each !== 'none' && each !== 'request')).toEqual(['response']);
  run.act({ type: 'workload', rate: 100, reads: 0, keys: 5 });
  await enter(3, '', 0.2);
  expect(await type(3, '', 0.2, mark)).toEqual(['none']);
  expect((await type(3, 'put a 2', 0.3, mark)).at(-1)).toBe('PUT a=2');
});

test('the card of a watch that has failed stays until the next action', async () => {
  const { enter, cardOf } = openCluster();
  await enter(1, 'watch a');
  await enter(3, 'fault isolate 1', 15);
  expect(cardOf(1)).toMatchObject({ state: 'error', result: 'failed', isFinished: false });
  for (const line of ['put a 1', 'put a 2', 'compaction 3']) await enter(3, line);
  expect(cardOf(1)).toBeUndefined();
  await enter(2, 'watch a --rev=1', 6);
  expect(cardOf(2)?.state).toBe('error');
});

test('a lease runs down by the leader’s clock, has no number without a leader, and starts again', async () => {
  const { run, type, enter, cardOf } = openCluster();
  const bar = () => cardOf(1)?.leases?.map(({ forms, note }) => [forms[0], note].filter(Boolean).join(', '))[0];
  await enter(3, 'fault clock 3 x2');
  const times = await type(1, 'lease grant 10', 1.5, bar);
  expect([times[0], times[1], times.at(-1)]).toEqual(['lease 9.9 s', 'lease 9.8 s', 'lease 7.0 s']);
  await enter(1, `put k v --lease=${run.frame().leases[0]?.id}`);
  expect(cardViews(run, {}, drawnOf(['links']))).toMatchObject([
    { name: 'lease', member: 0, leases: [{ forms: { 0: 'k 6.6 s' } }] },
  ]);
  expect(cardViews(run, { internals: false })[0]?.leases).toMatchObject([{ forms: ['lease'], share: undefined }]);
  const [stopped, restarted] = await type(3, 'fault stop 3', 2.5, bar);
  expect([stopped, restarted]).toEqual(['lease, not counted down', 'lease 10 s, started again']);
  await enter(3, '', 12);
  expect(cardViews(run)).toEqual([]);
});

test('a lock has a holder and a queue, and no value that plays no part', async () => {
  const { run, enter } = openCluster();
  for (const line of ['put a 1', 'put b 2', 'get a']) await enter(1, line);
  expect(run.frame().askedKey).toBe('a');
  await enter(1, 'del a');
  expect(['a', 'b'].map((key) => isKeyKnown(run.frame(), key))).toEqual([false, true]);
  for (const client of [1, 2, 3]) await enter(client, 'lock job');
  expect(cardViews(run).map(({ result, leases }) => [result, leases?.length])).toEqual([
    ['holds the lock', 1],
    ['waits for client 1', 1],
    ['2nd in line', 1],
  ]);
  expect(run.frame().askedKey).toBe('');
});

test('the clients of a workload are one card', async () => {
  const { run } = openCluster();
  run.act({ type: 'workload', rate: 50, reads: 50, keys: 5 });
  await run.advanceTo(run.live() + SECOND);
  expect(cardViews(run)).toMatchObject([{ name: 'workload', note: '50 requests a second' }]);
});

test('a lease that a forced new cluster lacks has no bar', async () => {
  const { run, enter } = openCluster();
  for (const line of ['lease grant 60', 'fault stop 1', 'lease grant 70', 'fault stop 2,3']) await enter(3, line);
  await enter(3, 'fault start 1 --force-new-cluster', 4);
  expect(run.frame().leases.map(({ ttl }) => ttl)).toEqual([60]);
});

test('many clients share the last card', async () => {
  const { run } = openCluster();
  for (let client = 1; client <= 20; client++) run.act({ type: 'pauseClient', client });
  await run.advanceTo(run.live() + SECOND);
  const names = cardViews(run).map(({ name }) => name);
  expect([names.length, names[0]]).toEqual([8, '13 more clients']);
});

test('every write of a replaced leader is lost while its client waits', async () => {
  const { enter, cardOf } = openCluster();
  await enter(3, 'fault isolate 3');
  await enter(3, 'put a 1');
  await enter(2, 'put a 2 --endpoints=n3:2379', 3);
  expect([3, 2].map((client) => cardOf(client)?.result)).toEqual(['lost, will time out', 'lost, will time out']);
});

test('a read at a member that is down does not wait for a majority', async () => {
  const { type, enter } = openCluster();
  await enter(3, 'fault stop 1,2', 3);
  expect(await type(1, 'get a --consistency=s', 3)).toEqual(['n1 is down']);
});

test('a watch whose member’s entries are held counts events, not revisions', async () => {
  const { run, enter, cardOf } = openCluster();
  await enter(1, 'watch a');
  for (const line of ['fault hold MsgApp 3>1', 'put b 1']) await enter(3, line);
  expect(cardOf(1)?.result).toBe('n1 is behind');
  for (const line of ['put a 1', 'put a 2']) await enter(3, line, 0.06);
  expect(cardOf(1)?.result).toBe('2 events behind');
  expect(run.frame().calls[0]?.watch).toMatchObject({ isBehind: true, awaited: 2 });
});

test('late events are counted without the list of changes, until an event comes in time', async () => {
  const { run, enter, cardOf } = openCluster();
  await enter(1, 'watch a');
  for (const line of ['fault isolate 1', 'put a 1', 'put a 2', 'fault heal']) await enter(3, line, 0.25);
  expect(cardViews({ ...run, frame: () => ({ ...run.frame(), changeList: [] }) })[0]?.note).toBe('got 2 late events');
  await enter(3, 'put a 3');
  expect(cardOf(1)).toMatchObject({ result: 'PUT 3', note: undefined });
});

test('a lease whose revoke cannot commit ran out some time ago', async () => {
  const { run, enter, cardOf } = openCluster();
  await enter(3, 'lease grant 5');
  await enter(3, 'fault hold MsgAppResp all', 9);
  await enter(3, `lease timetolive ${run.frame().leases[0]?.id}`);
  expect(cardOf(3)).toMatchObject({ result: 'ran out 4 s ago', leases: [{ forms: { 0: 'lease ran out' } }] });
});

test('a small card keeps its name beside another client', async () => {
  const { run, enter } = openCluster();
  for (const client of [1, 2]) await enter(client, 'lock job');
  const titles = (width: number) =>
    cardViews(run)
      .map((view) => cardRows(view, width, { wraps: false, rows: 2 }, { fontSize: 16, charWidth: 1 })[0])
      .map((row) => `${row?.name}${row?.text}`);
  expect(titles(192)).toEqual(['client 1: lock job', 'client 2: lock job']);
  expect(titles(120)).toEqual(['client 1', 'client 2']);
  // A put that has lost its key must not take the arrow for one.
  for (const view of cardViews(run))
    for (let width = 100; width < 400; width += 4) {
      const rows = cardRows(
        { ...view, request: 'put color blue' },
        width,
        { wraps: false, rows: 1 },
        { fontSize: 16, charWidth: 1 },
      );
      expect(rows[0]?.text).not.toContain('→=');
    }
});

test('the bar of a lease that is not counted down is striped, unlike one that has run out', () => {
  const isStriped = (share?: number) => renderToStaticMarkup(LeaseBar({ width: 3, share, size: 16 })).includes('<path');
  expect([isStriped(), isStriped(0)]).toEqual([true, false]);
});

test.each(['lock job', 'elect db alice'])(
  'the lease of an interrupted `%s` is not on the card of the next command',
  async (line) => {
    const { run, enter, consoles } = openCluster();
    await enter(1, line);
    consoles.getState().shell(1)?.interrupt();
    await enter(1, '');
    expect(cardViews(run)).toMatchObject([{ leases: { length: 1 } }]);
    await enter(1, 'get a');
    expect(run.frame().leases).toHaveLength(1);
    expect(cardViews(run).map(({ request, leases }) => [request, leases])).toEqual([['get a', undefined]]);
    await enter(1, line);
    expect(cardViews(run)).toMatchObject([{ leases: { length: 1 } }]);
  },
);

test('a watch’s card keeps its side of a member during another client’s put', async () => {
  const { run, type, enter } = openCluster();
  const layout = withLabels(layoutStage(1, { width: 683, height: 516 }, 56), true);
  const sideOfWatch = () =>
    placeClientCards(cardViews(run), { layout, walls: [], labels: [] }, ENGLISH.stage)
      .filter(({ view }) => view.ordinal === 2)
      .map(({ x }) => (x > layout.box.width / 2 ? 'right' : 'left'))[0];
  await enter(2, '--endpoints=n1:2379 watch a');
  expect(await type(1, 'put a 1', 2, sideOfWatch)).toEqual(['right']);
});
