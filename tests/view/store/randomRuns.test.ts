/**
 * Compares the Store chart with what the clients of random runs received. The expectations are taken while a run goes on, and the
 * charts after its end, so that nothing later may leak into them.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { between, chance, createPrng, formatHex, type Prng, pick, toId64, utf8Encode } from '../../../src/base/index.ts';
import { defaultWatch } from '../../../src/console/program/defaultRequests.ts';
import { type KeyRange, type KeyValue, type Kv, kvState, range } from '../../../src/engine/kv/index.ts';
import type { ApiRequest, TxnOperation, UnaryResponse } from '../../../src/engine/server/index.ts';
import type { Action, ClientNotification } from '../../../src/sim/index.ts';
import type { StoreChartData } from '../../../src/view/index.ts';
import { seedsOf } from '../../scale.ts';
import { compaction, enqueue, get, isolation, labeledBars, put, startChartedRun } from './chartedRun.ts';

const KEYS = ['/a/1', '/a/2', '/a/3', '/b', utf8Encode('键'), '\xfe', '\xff'];
const idOf = ({ key, modRevision }: KeyValue) => `${key}@${modRevision}`;

function randomRange(prng: Prng): KeyRange {
  return { key: pick(prng, [...KEYS, '/a/', '\0']), rangeEnd: pick(prng, ['', '', '\0', '\0', '/a0', pick(prng, KEYS)]) };
}

/** Deletes return what they removed, and puts write `value`, which identifies their call. */
function randomOperation(prng: Prng, revision: number, value: string, depth = 0): Exclude<TxnOperation, { type: 'empty' }> {
  const sometimes = (high: number) => (chance(prng, 1, 4) ? between(prng, 1, high) : 0);
  const some = <T>(create: () => T) => Array.from({ length: between(prng, 1, 2) }, create);
  const branch = () => some(() => randomOperation(prng, revision, value, depth + 1));
  const kind = between(prng, 0, depth < 2 ? 9 : 7);
  if (kind < 4) return put(pick(prng, KEYS), value);
  if (kind === 4) {
    const { key, rangeEnd } = randomRange(prng);
    // With an open end, etcd lets a txn change a key twice in one revision, which has room for one bar.
    return { type: 'deleteRange', key, rangeEnd: depth > 0 && rangeEnd === '\0' ? '\xff' : rangeEnd, prevKv: true };
  }
  if (kind > 7) {
    const compare = some(
      () => ({ ...randomRange(prng), target: 'version', result: 'less', version: between(prng, 1, 3) }) as const,
    );
    return { type: 'txn', compare, success: branch(), failure: branch() };
  }
  return get('', {
    ...randomRange(prng),
    // A txn's own read of a missing revision makes the stores diverge, as in etcd (`withoutReads`).
    revision: depth === 1 ? 0 : sometimes(revision + 2),
    limit: sometimes(2),
    minModRevision: sometimes(revision),
    maxCreateRevision: sometimes(revision),
    sortTarget: pick(prng, ['key', 'mod', 'value']),
    sortOrder: pick(prng, ['none', 'descend']),
    keysOnly: chance(prng, 1, 6),
    countOnly: chance(prng, 1, 8),
    serializable: chance(prng, 1, 2),
  });
}

/** The versions that a get can still return, and the deletions that a watch can still deliver. */
function reachableChanges(kv: Kv): ReadonlyMap<string, KeyValue> {
  const pairs = kvState(kv)
    .versions.map((each) => each.kv)
    .filter((pair) => pair.modRevision >= kv.compactRevision);
  const oldest = range(kv, get('\0', { rangeEnd: '\0', revision: Math.max(1, kv.compactRevision) }));
  return new Map([...(oldest.ok ? oldest.value.kvs : []), ...pairs].map((pair) => [idOf(pair), pair]));
}

function flatten(response: UnaryResponse): readonly UnaryResponse[] {
  return response.type === 'txn' ? response.responses.flatMap(flatten) : [response];
}

function expectedEmphasis(kv: Kv, call: number, response: UnaryResponse | undefined): string[] {
  const stored = reachableChanges(kv);
  const parts = response === undefined ? [] : flatten(response);
  const labels = new Map<string, string>();
  for (const part of parts) if (part.type === 'range') for (const pair of part.kvs) labels.set(idOf(pair), 'read');
  for (const [id, pair] of stored) if (pair.value === `v${call}`) labels.set(id, 'written');
  for (const part of parts)
    if (part.type === 'deleteRange' && part.header.revision <= kv.revision)
      for (const pair of part.prevKvs) labels.set(idOf(pair), 'deleted');
  return [...labels].flatMap(([id, label]) => (stored.get(id)?.version ? `${id} ${label}` : [])).sort();
}

function eventsOf(notifications: readonly ClientNotification[], call: number): string[] {
  return notifications.flatMap((each) =>
    each.call === call && each.type === 'message' && each.response.type === 'watch'
      ? each.response.events.map(({ kv }) => idOf(kv))
      : [],
  );
}

/** Adds the labels that it has compared to `seen`. */
function checkRun(seed: number, seen: Set<string>): void {
  const prng = createPrng(seed, 'store chart');
  const { run, notifications, act, ask, chart } = startChartedRun(seed);
  const checks: (() => void)[] = [];
  let isolated = 1;
  for (let latest = 1; latest <= 60; latest++) {
    if (latest % 20 === 10) isolated = between(prng, 1, 3);
    if (latest % 10 === 0) act(isolation(latest % 20 === 10 ? 'cut' : 'heal', isolated), 1);
    const member = between(prng, 1, 3);
    const kv = run.hosts.get(member)?.member.kv as Kv; // no member stops
    const startRevision = pick(prng, [0, between(prng, 1, kv.revision + 2)]);
    const filters = { noPut: chance(prng, 1, 6), noDelete: chance(prng, 1, 4) };
    const watch = { ...defaultWatch('', '', startRevision), ...randomRange(prng), ...filters };
    const rare: readonly ApiRequest[] = [watch, watch, compaction(between(prng, 1, kv.revision + 1))];
    const request = chance(prng, 1, 6) ? pick(prng, rare) : randomOperation(prng, kv.revision, `v${latest}`);
    ask(request, { member: between(prng, 1, 3), client: request === watch ? 2 : 1, ms: pick(prng, [2, 15, 25, 100, 400]) });

    const time = run.kernel.now;
    const received = notifications.slice();
    const stored = reachableChanges(kv);
    for (const call of [latest, between(prng, 1, latest)]) {
      const end = received.find((each) => each.call === call && each.type === 'end');
      const response = end?.type === 'end' && end.outcome.type === 'ok' ? end.outcome.response : undefined;
      const expected = expectedEmphasis(kv, call, response);
      checks.push(() => {
        const context = `seed ${seed}, call ${call} at n${member} after call ${latest}`;
        const whole = chart({ time, member, call });
        expect(
          labeledBars(whole, () => 'stored'),
          context,
        ).toEqual([...stored.keys()].map((id) => `${id} stored`).sort());
        // Without a response, no client knows what was deleted.
        expect(
          labeledBars(whole, ({ emphasis }) => (response || emphasis !== 'deleted' ? emphasis : undefined)),
          context,
        ).toEqual(expected);
        for (const each of expected) seen.add(each.split(' ')[1] ?? '');

        for (const lane of whole.watches) {
          const dots = (isDelivered: boolean) =>
            labeledBars(whole, (bar) =>
              bar.dots.some((dot) => dot.call === lane.call && dot.isDelivered === isDelivered) ? 'dot' : undefined,
            );
          const drawable = (ids: readonly string[]) =>
            [...new Set(ids)]
              .filter((id) => stored.has(id))
              .map((id) => `${id} dot`)
              .sort();
          const delivered = eventsOf(received, lane.call);
          expect([lane.delivered, dots(true)], context).toEqual([delivered.length, drawable(delivered)]);
          if (lane.end !== undefined) expect(dots(false), context).toEqual([]);
          if (lane.from === 0 || notifications.some((each) => each.call === lane.call && each.type === 'end')) continue;
          const later = eventsOf(notifications, lane.call).slice(delivered.length);
          expect(dots(false), context).toEqual(
            drawable(later.filter((id) => (stored.get(id)?.modRevision ?? 0) >= whole.compactRevision)),
          );
          if (lane.delivered > 0 && lane.pending > 0) seen.add('dots');
        }

        const part = chart({ time, member, call, rows: 2, columns: 3 });
        const isInWindow = (from: number, to: number) => part.columns.some(({ revision }) => from <= revision && revision < to);
        // Keys that lie far apart are shown without those between them.
        const own = whole.rows.filter(({ bytes }) => part.rows.some((row) => row.bytes === bytes));
        const rows = part.otherKeys ? own : whole.rows.slice(part.firstRow, part.firstRow + 2);
        expect(part.rows, context).toEqual(
          rows.map((row) => ({ ...row, bars: row.bars.filter(({ from, to }) => isInWindow(from, to)) })),
        );
        // The window follows a write or a plain get, if this store has that revision.
        const followed =
          whole.request?.writeRevision || (whole.request?.compares.length === 0 && whole.request.operations[0]?.revision);
        if (expected.length > 0 && followed && followed > whole.compactRevision && followed <= whole.revision)
          expect(
            labeledBars(part, (bar) => bar.emphasis),
            context,
          ).not.toEqual([]);
      });
    }
  }
  act(isolation('heal', isolated), 4_000);
  for (const check of checks) check();
}

it('emphasizes the versions that were read, written or deleted, and fills the dots of delivered events', () => {
  const seen = new Set<string>();
  for (const seed of seedsOf(3)) checkRun(seed, seen);
  expect([...seen].sort()).toEqual(['deleted', 'dots', 'read', 'written']);
});

/** The action that starts a fault, and the one that ends it. */
function randomFault(prng: Prng): readonly [Action, Action] {
  const client = between(prng, 1, 3);
  const member = between(prng, 2, 3);
  return pick<readonly [Action, Action]>(prng, [
    [
      { type: 'pauseClient', client },
      { type: 'resumeClient', client },
    ],
    [
      { type: 'isolateClient', client },
      { type: 'rejoinClient', client },
    ],
    [
      { type: 'crash', member },
      { type: 'restart', member },
    ],
    [isolation('cut', member), isolation('heal', member)],
  ]);
}

/** Clients 1 to 3 watch a lock's queue through two faults, while others join it, proclaim, leave it and compact. */
function runWithFaults(seed: number) {
  const prng = createPrng(seed, 'store chart with faults');
  const { act, ask, wait, chart, notifications } = startChartedRun(seed);
  for (const client of [1, 2, 3]) ask(defaultWatch('job/', 'job0', 0), { client, member: client, blocks: true, ms: 20 });
  const faults = [randomFault(prng), randomFault(prng)];
  const charts: StoreChartData[] = [];
  const leases = [];
  for (let step = 0; step < 14; step++) {
    for (const [at, [start]] of faults.entries()) if (step === 2 + 4 * at) act(start, 5);
    const options = { client: 4 + step, ms: 60 };
    if (step < 2 || chance(prng, 1, 3)) {
      const id = toId64(BigInt(20 - step));
      leases.push(id);
      ask({ type: 'leaseGrant', id, ttl: 60 }, options);
      ask(enqueue(id), { ...options, blocks: true });
    } else {
      const id = pick(prng, leases);
      const compact = compaction((charts.at(-1)?.revision ?? 1) - between(prng, 0, 1));
      ask(pick<ApiRequest>(prng, [{ type: 'leaseRevoke', id }, put(`job/${formatHex(id)}`, 'v', id), compact]), options);
    }
    charts.push(chart({ member: between(prng, 1, 3) }), chart());
  }
  for (const [, end] of faults) act(end, 5);
  wait(6_000);
  return { charts, last: chart(), notifications };
}

it('promises only events that arrive unless the watch is canceled, and gives a lock one holder at each revision', () => {
  const seen = new Set<string>();
  for (const seed of seedsOf(6)) {
    const { charts, last, notifications } = runWithFaults(seed);
    for (const [at, { watches, rows, revision, compactRevision }] of charts.entries()) {
      const context = `seed ${seed}, chart ${at}`;
      for (const { call, delivered, pending, unknownFrom, events } of watches) {
        const final = last.watches.find((lane) => lane.call === call);
        const arrived = eventsOf(notifications, call).map((id) => Number(id.split('@')[1]));
        expect(final, context).toMatchObject({ delivered: arrived.length, pending: 0, unknownFrom: 0 });
        // Each revision has one event, so a lane with nothing unknown accounts for all of them.
        if (unknownFrom === 0 && at % 2 === 1) expect(delivered + pending, context).toBe(revision - 1);
        if (pending > 0) seen.add(final?.end?.cause ?? (unknownFrom > 0 ? 'at least' : 'arrived'));
        if (final?.end !== undefined) continue;
        expect(arrived.length, context).toBeGreaterThanOrEqual(delivered + pending);
        for (const event of events)
          expect(event.isDelivered ? arrived.slice(0, delivered) : arrived.slice(delivered), context).toContain(event.revision);
      }
      for (let column = Math.max(2, compactRevision); column <= revision; column++) {
        const queue = rows.flatMap(({ bars }) =>
          bars.filter(({ kind, from, to }) => kind === 'value' && from <= column && column < to),
        );
        const solid = queue.filter(({ lock }) => !lock?.state.startsWith('wait') && (lock?.since ?? 0) <= column);
        expect(solid, context).toEqual(queue.sort((a, b) => a.createRevision - b.createRevision).slice(0, 1));
        if (solid.some(({ lock, from }) => (lock?.since ?? 0) > from)) seen.add('hand-over');
      }
    }
  }
  expect([...seen]).toEqual(expect.arrayContaining(['arrived', 'at least', 'compacted', 'hand-over']));
});
