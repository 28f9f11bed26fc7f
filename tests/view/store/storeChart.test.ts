/** What the Store chart shows for each kind of request. */
import { expect, it } from 'vitest';
import { toId64, utf8Encode } from '../../../src/base/index.ts';
import { defaultDelete, defaultWatch } from '../../../src/console/program/defaultRequests.ts';
import { beginWrite, createKv, endWrite, writePut } from '../../../src/engine/kv/index.ts';
import type { TxnRequest } from '../../../src/engine/server/index.ts';
import { DEFAULT_WORKLOAD } from '../../../src/sim/index.ts';
import { buildStoreChart, type StoreChartData } from '../../../src/view/index.ts';
import { compaction, enqueue, get, isolation, labeledBars, put, startChartedRun } from './chartedRun.ts';

const emphasized = (chart: StoreChartData) => labeledBars(chart, (bar) => bar.emphasis);

/** a has versions at revisions 2 and 4, and c at 3. */
function start() {
  const run = startChartedRun();
  for (const request of [put('a', '1'), put('c', '1'), put('a', '2')]) run.ask(request);
  return run;
}

it('draws a bare store, and keeps Chinese, binary and long data as text', () => {
  const kv = createKv();
  expect(buildStoreChart(kv, { rows: 4, columns: 6 })).toMatchObject({ rows: [], columns: [{ revision: 1 }] });
  const write = beginWrite(kv);
  writePut(write, put('\xff\n', '"\0"'));
  writePut(write, put(utf8Encode('键'), utf8Encode('值'.repeat(9_999))));
  endWrite(write);
  expect(buildStoreChart(kv, { rows: 4, columns: 6 }).rows).toMatchObject([
    { key: '键', bars: [{ value: `${'值'.repeat(399)}…` }] },
    { key: '\\xff\\n', bars: [{ value: '"\\x00"' }] },
  ]);
});

it('draws the latest read: empty, stale, waiting, failed, or of a revision that the store lacks', () => {
  const { ask, act, wait, chart } = start();
  ask(get('b', { rangeEnd: 'c' }));
  expect(chart().request).toMatchObject({ text: 'get b --prefix', operations: [{ range: { firstRow: 1, endRow: 1 }, count: 0 }] });
  act(isolation('cut', 3));
  ask(put('a', '3'));
  ask(get('a', { serializable: true }), { member: 3 });
  expect(chart()).toMatchObject({
    member: 1,
    revision: 5,
    request: { operations: [{ revision: 4 }], result: { member: 3, stale: { revision: 5 } } },
  });
  ask(get('a'), { member: 3 });
  expect(chart().request).toMatchObject({ state: 'waiting', operations: [{ revision: 0 }] });
  wait(2_000);
  expect(chart().request?.state).toBe('failed');
  ask(compaction(4));
  // The current values come first, and then the last revision that was compacted.
  expect(chart({ columns: 2 })).toMatchObject({ compactRevision: 4, columns: [{ revision: 4 }, { revision: 5 }] });
  expect(chart({ columns: 3 }).columns[0]?.revision).toBe(3);
  for (const [revision, type] of [
    [2, 'compacted'],
    [9, 'futureRevision'],
  ] as const) {
    ask(get('c', { revision }));
    expect(chart().request).toMatchObject({ state: 'failed', operations: [{ revision }], result: { type } });
  }
  act({ type: 'crash', member: 1 });
  expect([chart().member, chart({ member: 1 }).isUp]).toEqual([2, false]);
});

it('evaluates nested compares before the first write, and says less after a compaction', () => {
  const { ask, chart } = start();
  const equals = (key: string, value: string) => ({ key, rangeEnd: '', target: 'value', result: 'equal', value }) as const;
  const nested: TxnRequest = { type: 'txn', compare: [equals('a', '2')], success: [defaultDelete('c')], failure: [] };
  const call = ask({ type: 'txn', compare: [equals('b', '1'), equals('c', '1')], success: [], failure: [put('a', '3'), nested] });
  expect(chart().request?.compares).toMatchObject([
    { holds: false, found: 'absent' },
    { holds: undefined, found: undefined },
    { holds: true, expected: 'value = "2"', field: 'value', revision: 4, found: { row: 0, from: 4, actual: '"2"' } },
  ]);
  ask(compaction(5));
  expect(chart({ call }).request?.compares).toMatchObject(
    [undefined, undefined, true].map((holds) => ({ holds, found: undefined })),
  );
});

it('draws the last change of a key that a txn deletes and puts again', () => {
  const { ask, chart } = start();
  ask({ type: 'txn', compare: [], success: [{ ...defaultDelete('c'), rangeEnd: '\0' }, put('c', '2')], failure: [] });
  expect(emphasized(chart())).toEqual(['c@3 deleted', 'c@5 written']);
});

it('says why a watch has ended, and delivers nothing to a paused client', () => {
  const { ask, act, wait, chart } = start();
  ask(defaultWatch('a', '', 0), { member: 3, client: 2 });
  expect(chart().request).toMatchObject({ text: 'watch a', state: 'ok' });
  act({ type: 'pauseClient', client: 2 });
  ask(put('a', '3'));
  expect(chart().watches).toMatchObject([{ member: 3, from: 5, delivered: 0, pending: 1 }]);
  act({ type: 'resumeClient', client: 2 });
  act(isolation('cut', 3));
  wait(7_000);
  ask(put('a', '4'));
  expect(chart().watches).toMatchObject([{ delivered: 1, pending: 0, end: { cause: 'error', message: 'etcdserver: no leader' } }]);
  ask(compaction(5));
  ask(defaultWatch('a', '', 2), { client: 2, ms: 1 });
  for (let ms = 0; ms < 150; ms++, wait(1)) expect(chart().watches).toMatchObject([{ pending: 0 }]);
  expect(chart().watches).toMatchObject([{ end: { cause: 'compacted', from: 2, to: 5 } }]);
});

it.each([5, 6])('after compaction %i, promises events to a paused client, but not to an isolated one', (compacted) => {
  const { ask, act, chart } = start();
  for (const client of [2, 3]) ask(defaultWatch('a', '', 0), { client });
  act({ type: 'pauseClient', client: 2 });
  act({ type: 'isolateClient', client: 3 });
  for (const request of [put('a', '3'), put('a', '4'), compaction(compacted)]) ask(request);
  expect(chart().watches).toMatchObject([
    { pending: 2, unknownFrom: 0, events: [5, 6].map((revision) => ({ revision, type: 'PUT', isDelivered: false })) },
    { pending: 0, unknownFrom: 4, events: [] },
  ]);
});

it('gives the revision from which a watch has resumed', () => {
  const { ask, act, chart } = start();
  ask(defaultWatch('a', '', 0), { member: 3, client: 2 });
  ask(put('a', '3'));
  expect(chart().watches).toMatchObject([{ from: 5, resumedFrom: 0 }]);
  act({ type: 'crash', member: 3 });
  act({ type: 'restart', member: 3 }, 3_000);
  expect(chart().watches).toMatchObject([{ from: 5, resumedFrom: 6 }]);
});

it('follows a lock through an expiry and a revocation', () => {
  const { ask, wait, chart } = startChartedRun();
  for (const client of [3, 2, 1]) {
    const id = toId64(BigInt(client));
    ask({ type: 'leaseGrant', id, ttl: client === 3 ? 2 : 60 }, { client });
    ask(enqueue(id), { client, blocks: true });
  }
  const roles = () =>
    labeledBars(chart(), ({ lock, kind }) => (lock ? `${lock.client} ${lock.state} ${lock.since || lock.position}` : kind));
  expect(roles()).toEqual(['job/1@4 1 waits 2', 'job/2@3 2 waits 1', 'job/3@2 3 holds 2']);
  expect(chart({ rows: 1 })).toMatchObject({ request: { text: 'lock job' }, leases: [{ id: '1', ttl: 60, client: 1 }] });
  const [first = 0, second] = chart().columns.map(({ entry }) => entry?.index);
  expect(second, 'a lease grant has an index, but no revision').toBe(first + 2);
  wait(2_000);
  ask({ type: 'leaseRevoke', id: toId64(1n) });
  expect(roles()).toEqual(['job/1@4 1 waited 0', 'job/1@6 revoked', 'job/2@3 2 holds 5', 'job/3@2 3 held 2', 'job/3@5 expired']);
  expect(emphasized(chart())).toEqual(['job/1@4 deleted']);
});

it('draws keep-alives while they continue, and lets them displace no command of another client', () => {
  const { ask, wait, chart, run } = startChartedRun();
  const id = toId64(0x27789b76daa80001n);
  ask({ type: 'leaseGrant', id, ttl: 6 });
  ask(put('a', 'up', id));
  const time = run.kernel.now;
  const renew = () => ask({ type: 'leaseKeepAlive', id }, { ms: 2_100 });
  const [call] = [renew(), renew()];
  expect(chart()).toMatchObject({ request: { call }, leases: [{ renewals: 2 }] });
  expect(chart({ time })).toMatchObject({ request: { text: 'put a up --lease=277…001' }, leases: [{ renewals: 0 }] });
  wait(1_000);
  expect(chart().request).toBeUndefined();
  renew();
  ask({ type: 'txn', compare: [], success: [put('b', 'x'), get('a')], failure: [get('b')] }, { client: 2 });
  renew();
  expect(chart().request?.branches).toEqual({ success: 'put b x, get a', failure: 'get b' });
  const waiting = ask({ type: 'leaseKeepAlive', id }, { client: 2, ms: 1 });
  expect(chart().request).toMatchObject({ call: waiting, state: 'waiting' });
});

it('draws a call of the workload only if it is selected', () => {
  const { act, ask, chart, notifications } = start();
  act({ type: 'workload', ...DEFAULT_WORKLOAD, rate: 10, reads: 0 }, 500);
  expect(chart().request).toBeUndefined();
  ask(get('c'), { ms: 500 });
  expect(emphasized(chart())).toEqual(['c@3 read']);
  const call = notifications.find(({ type }) => type === 'begin')?.call ?? 0;
  expect(emphasized(chart({ call }))).toEqual([expect.stringMatching(/@5 written$/)]);
});

it('draws no request of one cluster on the store of another', () => {
  const { ask, act, chart } = start();
  act({ type: 'crash', member: 3 });
  act(isolation('cut', 3));
  const call = ask(put('a', '3'));
  act({ type: 'forceNewCluster', member: 3 }, 3_000);
  ask(put('a', '3'), { member: 3 });
  expect([chart().member, emphasized(chart())]).toEqual([3, ['a@5 written']]);
  expect([chart({ call }).request, chart({ member: 1 }).request]).toEqual([undefined, undefined]);
});

it('draws no response of a member whose revisions have diverged from those of the store', () => {
  const { ask, chart } = start();
  ask({ type: 'txn', compare: [], success: [put('c', '1'), { ...get('c'), revision: 99 }], failure: [] }, { member: 2 });
  ask(get('a'), { member: 2 });
  expect([1, 2].map((member) => chart({ member }).request?.state)).toEqual([undefined, 'ok']);
});

it('leaves out the keys between those of a txn, unless all fit or the user has scrolled', () => {
  const kv = createKv();
  const write = beginWrite(kv);
  for (const key of 'abcdefghijkl') writePut(write, put(key, '1'));
  endWrite(write);
  const txn: TxnRequest = { type: 'txn', compare: [], success: [get('b'), get('k')], failure: [] };
  const header = { clusterId: toId64(1), memberId: toId64(1), revision: 2, raftTerm: 1 };
  const response = { type: 'txn', header, succeeded: true, responses: [] } as const;
  const request = { call: 1, text: 'txn', state: 'ok', request: txn, response } as const;
  const shown = (window: object) => {
    const { rows, otherKeys } = buildStoreChart(kv, { rows: 6, columns: 6, ...window }, { request });
    return [rows.map(({ key }) => key).join(''), otherKeys];
  };
  expect(shown({})).toEqual(['bk', 10]);
  expect(shown({ firstRow: 0 })).toEqual(['abcdef', undefined]);
  expect(shown({ rows: 14 })).toEqual(['abcdefghijkl', undefined]);
});
