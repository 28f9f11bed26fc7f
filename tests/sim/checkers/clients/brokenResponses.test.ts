/**
 * Changes one response, message or note of a correct run. The checkers must name the broken rule, or stay silent if it is still
 * legal.
 */
import { describe, expect, test } from 'vitest';
import { toId64 } from '../../../../src/base/index.ts';
import type {
  ApiErrorCode,
  KeyValue,
  TxnRequest,
  UnaryResponse,
  WatchEvent,
  WatchRequest,
} from '../../../../src/engine/server/index.ts';
import { type ClientNotification, type ReleasedOutput, ROW_KIND, SECOND } from '../../../../src/sim/index.ts';
import { act, ask, createLedCluster, followersOf, leaderOf, pass, watch } from '../../support.ts';
import { checkOutput, outputOf, putOf, range, send } from './support.ts';

const LEASE = toId64(7n);
const cluster = createLedCluster(3);
const leader = leaderOf(cluster);
const [follower = 0] = followersOf(cluster);
const at = (request: Parameters<typeof send>[1]) => send(cluster, request, leader);
const txn = (fields: Partial<TxnRequest>): TxnRequest => ({ type: 'txn', compare: [], success: [], failure: [], ...fields });
const watchAll: WatchRequest = { ...(watch('a') as WatchRequest), rangeEnd: 'z', prevKv: true };

const watcher = ask(cluster, watchAll, [follower, leader], { timeout: undefined, client: 2 });
pass(cluster, SECOND / 10);
const putA = at(putOf('a', '1')); // revision 2
const putB = at(putOf('b', '2')); // 3
const inner = txn({
  compare: [{ key: 'a', rangeEnd: '', result: 'equal', target: 'value', value: '1' }],
  success: [putOf('c', '4'), range('a')],
});
const nested = at(txn({ success: [putOf('a', '3'), inner] })); // 4
const readA = at(range('a'));
const readPast = at(range('a', { revision: 3 }));
const readSorted = at(range('a', { rangeEnd: 'z', sortTarget: 'value', sortOrder: 'descend', limit: 2 }));
const localFirst = at(range('b', { serializable: true }));
const localSecond = at(range('b', { serializable: true }));
send(cluster, { type: 'watchProgress', watches: [watcher] }, follower, { client: 2 });
act(cluster, { type: 'crash', member: follower });
const deleteB = at({ type: 'deleteRange', key: 'b', rangeEnd: '', prevKv: true }); // 5
pass(cluster, SECOND / 5);
at({ type: 'leaseGrant', id: LEASE, ttl: 2 });
at(putOf('l1', 'x', LEASE)); // 6
at(putOf('l2', 'x', LEASE)); // 7
const keepAlive = at({ type: 'leaseKeepAlive', id: LEASE });
const compaction = at({ type: 'compaction', revision: 4, physical: false });
const readCompacted = at(range('a', { revision: 3 }));
const readAtCompaction = at(range('a', { revision: 4 }));
const lateWatcher = ask(cluster, watch('a', 4), [leader], { timeout: undefined, client: 3 });
pass(cluster, 3 * SECOND); // the lease expires: 8
const readExpired = at(range('l', { rangeEnd: 'm' }));

const [output] = outputOf(cluster) as [ReleasedOutput];
const checkWith = (change: Partial<ReleasedOutput>) => checkOutput(cluster.run.kernel.scenario, [{ ...output, ...change }]);

type Change = (item: ClientNotification) => ClientNotification | readonly ClientNotification[];
type Fields = Record<string, unknown>;

function respond(call: number, change: (response: UnaryResponse & { kvs: KeyValue[] }) => Fields): Change {
  return (item) => {
    if (item.type !== 'end' || item.call !== call || item.outcome.type !== 'ok') return item;
    const { response } = item.outcome;
    return { ...item, outcome: { type: 'ok', response: { ...response, ...change(response as never) } } };
  };
}

const atRevision = (call: number, revision: number, fields: Fields = {}) =>
  respond(call, ({ header }) => ({ header: { ...header, revision }, ...fields }));

function end(call: number, outcome: Extract<ClientNotification, { type: 'end' }>['outcome']): Change {
  return (item) => (item.type === 'end' && item.call === call ? { ...item, outcome } : item);
}

const fail = (call: number, code: ApiErrorCode) => end(call, { type: 'error', error: { code } });

function responseOf(call: number): UnaryResponse & { kvs: KeyValue[] } {
  const item = output.notifications.find((each) => each.type === 'end' && each.call === call);
  if (item?.type !== 'end' || item.outcome.type !== 'ok') throw new Error(`call ${call} has failed`);
  return item.outcome.response as never;
}

/** Replaces the watch's message with the events of a revision by any number of messages. */
function deliver(revision: number, change: (events: WatchEvent[]) => readonly Fields[], call = watcher): Change {
  return (item) => {
    if (item.type !== 'message' || item.call !== call || item.response.type !== 'watch') return item;
    const { response } = item;
    if (response.events[0]?.kv.modRevision !== revision) return item;
    return change([...response.events]).map((fields) => ({ ...item, response: { ...response, ...fields } }));
  };
}

const oldA = responseOf(readPast).kvs;
const progress = (revision: number) => ({ events: [], header: { revision } });
const canceled = (compactRevision: number) => ({ events: [], canceled: true, compactRevision });
const moved = (event: WatchEvent | undefined, modRevision: number) => ({ ...event, kv: { ...event?.kv, modRevision } });

test('the unchanged run is decided and correct', () => {
  expect(checkWith({})).toMatchObject({ violations: [], undecided: 0 });
});

test.each<[string, string | undefined, Change]>([
  ['a read misses an acknowledged write', 'linearizability', atRevision(readA, 3, { kvs: oldA })],
  ['a serializable read is as stale', undefined, atRevision(localFirst, 3)],
  ['a member serves a lower revision than before', 'monotonicReads', atRevision(localSecond, 3)],
  ['a serializable read has a pair from after its revision', 'readsByRevision', atRevision(localFirst, 2)],
  ['a read has an old value at the right revision', 'readsByRevision', respond(readA, () => ({ kvs: oldA }))],
  ['a read has a revision that nobody applied', 'readsByRevision', atRevision(readExpired, 9)],
  ['a read of the past has the present value', 'readsByRevision', respond(readPast, () => ({ kvs: responseOf(readA).kvs }))],
  ['a range is in the wrong order', 'readsByRevision', respond(readSorted, ({ kvs }) => ({ kvs: kvs.toReversed() }))],
  ['a range counts only its pairs', 'readsByRevision', respond(readSorted, () => ({ count: 2 }))],
  ['a range hides that there is more', 'readsByRevision', respond(readSorted, () => ({ more: false }))],
  ['a pair has another version', 'readsByRevision', respond(readA, ({ kvs }) => ({ kvs: [{ ...kvs[0], version: 1 }] }))],
  ['a key outlives its lease', 'readsByRevision', respond(readExpired, () => ({ kvs: [{ ...oldA[0], key: 'l1' }] }))],
  ['two writes share a revision', 'revisionOrder', atRevision(putB, 2)],
  ['a write names a later revision', 'revisionOrder', atRevision(putA, 3)],
  ['a put invents a previous pair', 'linearizability', respond(putB, () => ({ prevKv: oldA[0] }))],
  ['a delete counts two keys', 'linearizability', respond(deleteB, () => ({ deleted: 2 }))],
  ['a transaction reports the other branch', 'linearizability', respond(nested, () => ({ succeeded: false }))],
  [
    'a nested comparison sees the outer put',
    'linearizability',
    respond(nested, (response) => ({
      responses: [response.type === 'txn' && response.responses[0], { type: 'txn', succeeded: false, responses: [] }],
    })),
  ],
  ['a refused write takes effect', 'linearizability', fail(putB, 'leaseNotFound')],
  ['a write that timed out takes effect', undefined, end(putB, { type: 'timeout' })],
  ['an existing revision is in the future', 'linearizability', fail(readPast, 'futureRevision')],
  ['the compact revision is not readable', 'readsByRevision', fail(readAtCompaction, 'compacted')],
  [
    'a compacted revision is readable',
    'linearizability',
    end(readCompacted, { type: 'ok', response: { ...responseOf(readPast), header: responseOf(compaction).header } }),
  ],
  ['a watch skips a revision', 'watchReliable', deliver(3, () => [])],
  ['a watch skips a revision while it reconnects', 'watchResumable', deliver(5, () => [])],
  [
    'a watch invents an event',
    'watchReliable',
    deliver(3, (events) => [{ events: [...events, { kv: { key: 'x', modRevision: 3 } }] }]),
  ],
  ['an event has another value', 'watchReliable', deliver(3, ([e]) => [{ events: [{ ...e, kv: { ...e?.kv, value: '?' } }] }])],
  ['an event lacks its previous pair', 'watchReliable', deliver(5, ([event]) => [{ events: [{ ...event, prevKv: undefined }] }])],
  ['a message comes twice', 'watchUnique', deliver(3, (events) => [{ events }, { events }])],
  ['an event comes twice in a message', 'watchUnique', deliver(3, (events) => [{ events: [...events, ...events] }])],
  ['an older event follows', 'watchOrdered', deliver(3, (events) => [{ events }, { events: [moved(events[0], 2)] }])],
  ['a message is out of order', 'watchOrdered', deliver(4, ([a, c]) => [{ events: [a, moved(c, 3)] }])],
  ['a revision is split', 'watchAtomic', deliver(4, ([a, c]) => [{ events: [a] }, { events: [c] }])],
  ['a revision is split into fragments', undefined, deliver(4, ([a, c]) => [{ events: [a], fragment: true }, { events: [c] }])],
  ['progress overtakes an event', 'watchProgress', deliver(3, (events) => [progress(3), { events }])],
  ['progress precedes an event', undefined, deliver(3, (events) => [progress(2), { events }])],
  ['a watch from the compact revision is canceled', 'watchResumable', deliver(4, () => [canceled(4)], lateWatcher)],
  ['a watch is canceled without a compaction', 'watchResumable', deliver(2, () => [canceled(3)])],
  ['a lease expires before the TTL of its keep-alive', 'leaseNeverEarly', respond(keepAlive, () => ({ ttl: 3 }))],
])('%s: %s', (_, rule, change) => {
  const notifications = output.notifications.flatMap(change);
  expect(notifications).not.toEqual(output.notifications);
  expect(checkWith({ notifications }).rules[0]).toBe(rule);
});

describe('a revocation', () => {
  const expiry = output.changes.findLast(({ key }) => key === 'l2');

  test('must delete every key of the lease, and no other', () => {
    const keyNotDeleted = checkWith({ changes: output.changes.filter((change) => change !== expiry) });
    expect(keyNotDeleted.violations).toMatchObject([
      { rule: 'leaseAllOrNothing', facts: [{ detail: { key: 'l2', value: LEASE } }, {}] },
    ]);
    const extra = output.changes.flatMap((change) => (change === expiry ? [change, { ...change, key: 'a' }] : [change]));
    expect(checkWith({ changes: extra }).rules).toEqual(['leaseAllOrNothing']);
  });

  test('leaves no lease that a key could be attached to', () => {
    const entries = output.entries.map((entry) => (entry.value === 'leaseGrant' ? { ...entry, key: '8' } : entry));
    expect(checkWith({ entries }).rules[0]).toBe('leaseAllOrNothing');
  });
});

test('a violation is reported when the response arrives, with both operations and what each saw', () => {
  const { violations, checker } = checkWith({
    notifications: output.notifications.flatMap(atRevision(localFirst, 3)).flatMap(atRevision(readA, 3)),
  });
  const returned = checker.byCall.get(readA)?.returned;
  expect(violations[0]).toMatchObject({
    time: returned,
    facts: [
      { call: nested, revision: 4 },
      { call: readA, revision: 3 },
    ],
  });
  expect(checker.conflict?.calls).toEqual([nested, readA]);
  const wrong = checkWith({ notifications: output.notifications.flatMap(respond(readPast, () => ({ kvs: [] }))) });
  expect(wrong.violations[0]?.facts).toMatchObject([
    { type: 'storeState', call: putA, detail: { key: 'a', value: '1' } },
    { type: 'response', call: readPast, detail: { key: 'a', value: undefined } },
  ]);
});

test('once members have applied different entries, only contradictions between responses count', () => {
  const rows = output.rows.map((row) => (row.kind === ROW_KIND.append && row.a === follower ? { ...row, term: 9 } : row));
  const miscounted = checkWith({ rows, notifications: output.notifications.flatMap(respond(readSorted, () => ({ count: 2 }))) });
  expect([miscounted.rules, miscounted.undecided > 10]).toEqual([[], true]);
  const otherValue = respond(localFirst, ({ kvs }) => ({ kvs: [{ ...kvs[0], value: '?' }] }));
  expect(checkWith({ rows, notifications: output.notifications.flatMap(otherValue) }).checker.conflict?.calls).toEqual([
    putB,
    localFirst,
  ]);
});
