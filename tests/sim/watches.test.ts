/**
 * Checks clients' watches against the list of all changes (`tests/engine/kv/model.ts`) while members crash, restart, pause, are
 * isolated, get snapshots, change leader and compact. Events arrive exactly once, in order, and in whole revisions. A watch resumes
 * at another member where it left off, a compacted start is reported as etcd does, and progress is only notified when nothing is
 * missing.
 *
 * Events are counted and asserted. A failure prints its seed.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { below, between, chance, createPrng, type Prng, pick } from '../../src/base/index.ts';
import { currentRevision, getWatcher, kvState, type StoredVersion } from '../../src/engine/kv/index.ts';
import type { Member, WatchRequest } from '../../src/engine/server/index.ts';
import { MESSAGE_CODE, MILLISECOND, ROW_KIND, SECOND } from '../../src/sim/index.ts';
import { addChange, createModel, type Model, modelEvents, modelGet } from '../engine/kv/model.ts';
import { expectEqual } from '../expectEqual.ts';
import { seedsOf } from '../scale.ts';
import {
  act,
  ask,
  type Cluster,
  createLedCluster,
  endOf,
  followersOf,
  healAll,
  isolate,
  leaderOf,
  messagesOf,
  pass,
  put,
  watch,
} from './support.ts';

const SEEDS = seedsOf(4);
const KEYS = ['a', 'b', 'c', 'd'];

const counts = { watches: 0, events: 0, resumed: 0, compacted: 0, leaderless: 0, progress: 0, victims: 0, snapshots: 0 };

/** A run with every change that its members have stored. */
interface World {
  readonly cluster: Cluster;
  readonly prng: Prng;
  readonly stored: Map<string, StoredVersion>;
  /** By member: the revision up to which it has been read. */
  readonly collectedRevisions: Map<number, number>;
  revision: number;
  readonly watches: Map<number, WatchRequest>;
  /** Those that their clients ended. */
  readonly cancelled: Set<number>;
}

/** Collects the changes that members have applied. They are committed, so all members agree on them. */
function collectVersions(world: World): void {
  for (const [ordinal, { member }] of world.cluster.run.hosts) {
    counts.victims += member.kv.watchers.victims.size;
    const revision = currentRevision(member.kv);
    if (world.collectedRevisions.get(ordinal) === revision) continue;
    world.collectedRevisions.set(ordinal, revision);
    world.revision = Math.max(world.revision, revision);
    for (const version of kvState(member.kv).versions) {
      const id = `${version.kv.modRevision}/${version.sub}`;
      const known = world.stored.get(id);
      if (known === undefined) world.stored.set(id, version);
      else expectEqual(version, known);
    }
  }
}

/** The list of all changes. It is complete, because no compaction goes beyond what has been read. */
function modelOf({ stored, revision }: World): Model {
  const model = createModel();
  const inOrder = [...stored.values()].sort((a, b) => a.kv.modRevision - b.kv.modRevision || a.sub - b.sub);
  for (const change of inOrder) {
    expect(change.kv.modRevision).toBeLessThanOrEqual(model.revision + 1);
    model.revision = change.kv.modRevision;
    addChange(model, change);
  }
  expect(model.revision).toBe(revision);
  return model;
}

function injectFault(world: World): void {
  const { cluster, prng } = world;
  const members = cluster.run.kernel.members.map(({ ordinal }) => ordinal);
  const member = chance(prng, 1, 3) ? leaderOf(cluster) || 1 : pick(prng, members);
  switch (below(prng, 8)) {
    case 0:
    case 1:
      act(cluster, { type: 'crash', member });
      break;
    case 2:
      for (const down of members) act(cluster, { type: 'restart', member: down });
      break;
    case 3:
      act(cluster, { type: 'pause', member });
      break;
    case 4:
      for (const paused of members) act(cluster, { type: 'resume', member: paused });
      break;
    case 5:
      isolate(cluster, [member]);
      break;
    default:
      healAll(cluster);
  }
}

/** One client sends a request, to a member that may be down, isolated or lagging. */
function request(world: World): void {
  const { cluster, prng, watches } = world;
  const members = cluster.run.kernel.members.map(({ ordinal }) => ordinal);
  const first = pick(prng, members);
  const endpoints = [first, ...members.filter((ordinal) => ordinal !== first)];
  const client = between(prng, 1, 3);
  const key = pick(prng, KEYS);
  const kind = below(prng, 20);
  if (kind === 0) {
    const revision = world.revision - below(prng, 20);
    ask(cluster, { type: 'compaction', revision, physical: false }, endpoints, { client });
  } else if (kind <= 3) {
    const rangeEnd = chance(prng, 1, 2) ? '' : pick(prng, [...KEYS, '\0']);
    ask(cluster, { type: 'deleteRange', key, rangeEnd, prevKv: false }, endpoints, { client });
  } else if (kind <= 6) {
    const [noPut, noDelete, prevKv, requireLeader] = [1, 1, 4, 2].map((of) => chance(prng, of, 8)) as [
      boolean,
      boolean,
      boolean,
      boolean,
    ];
    const startRevision = chance(prng, 1, 2) ? 0 : Math.max(1, world.revision + between(prng, -30, 5));
    const rangeEnd = chance(prng, 1, 2) ? '' : '\0';
    const watch: WatchRequest = { type: 'watch', key, rangeEnd, startRevision, prevKv, progressNotify: false, noPut, noDelete };
    watches.set(ask(cluster, watch, endpoints, { client, requireLeader, timeout: undefined }), watch);
  } else if (kind === 7 && watches.size > 0) {
    const call = pick(prng, [...watches.keys()]);
    if (chance(prng, 1, 4)) {
      act(cluster, { type: 'cancel', call });
      world.cancelled.add(call);
    } else ask(cluster, { type: 'watchProgress', watches: [call] }, endpoints, { client: clientOf(world, call) });
  } else {
    // A member that was away applies a burst all at once.
    for (let i = chance(prng, 1, 20) ? 150 : 1; i > 0; i--) ask(cluster, put(key, String(i)), endpoints, { client });
  }
}

/** A message on an open stream must come from that stream's client. */
function clientOf({ cluster }: World, call: number): number {
  for (const { action } of cluster.run.kernel.journal) if (action.type === 'call' && action.call === call) return action.client;
  return 1;
}

/** Checks what a client received on one watch. */
function check({ cluster, cancelled }: World, truth: Model, call: number, watchRequest: WatchRequest): void {
  const messages = messagesOf(cluster, call);
  const attempts = cluster.rows.filter(({ kind, ref }) => kind === ROW_KIND.call && ref === call).length;
  counts.watches++;
  if (attempts > 1) counts.resumed++;
  const [created, ...rest] = messages;
  const end = endOf(cluster, call)?.outcome;
  if (end === undefined) expect(created).toBeDefined();
  else if (end.type === 'error') {
    expect(end.error.code).toBe('noLeader');
    counts.leaderless++;
  } else expect(end.type).toBe('canceled');
  if (created === undefined) return;
  expect(created).toMatchObject({ created: true, canceled: false, events: [] });
  const from = created.header.revision;
  // Disconnected before any event, it resumes from its creation revision, not after it, as etcd's client does.
  const mayRepeat =
    attempts > 1 &&
    watchRequest.startRevision === 0 &&
    rest.find(({ events }) => events.length > 0)?.events[0]?.kv.modRevision === from;
  let next = watchRequest.startRevision > 0 ? watchRequest.startRevision : mayRepeat ? from : from + 1;
  let isOpen = true;
  for (const { header, created: isCreated, canceled, compactRevision, events } of rest) {
    expectEqual([isCreated, isOpen], [false, true]);
    if (canceled) {
      expect({ revision: header.revision, events }).toEqual({ revision: 0, events: [] });
      expect(next).toBeLessThan(compactRevision);
      counts.compacted++;
      isOpen = false;
    } else if (events.length === 0) {
      expect(modelEvents(truth, watchRequest, next, header.revision)).toEqual([]);
      next = Math.max(next, header.revision + 1);
      counts.progress++;
    } else {
      const last = events.at(-1)?.kv.modRevision ?? 0;
      expectEqual(
        events.map(({ type, kv }) => ({ type, kv })),
        modelEvents(truth, watchRequest, next, last),
      );
      if (header.revision < last) expect.fail(`revision ${header.revision} in the header of event ${last}`);
      for (const { kv, prevKv } of events)
        if (prevKv !== undefined) expectEqual(prevKv, modelGet(truth, kv.key, kv.modRevision - 1));
      next = last + 1;
      counts.events += events.length;
    }
  }
  if (end === undefined) expect(modelEvents(truth, watchRequest, next, truth.revision)).toEqual([]);
  // Only its client ends a watch, unless the server gives a reason.
  if (end?.type === 'canceled') expect(!isOpen || cancelled.has(call)).toBe(true);
  else expect(isOpen).toBe(true);
}

function run(seed: number): void {
  const prng = createPrng(seed, 'watches');
  const isTight = seed % 4 !== 0;
  const scenario = {
    ...(isTight ? { snapshotCount: 20, catchUpEntries: 5 } : {}),
    storageWrites: pick(prng, ['sync', 'async'] as const),
  };
  const cluster = createLedCluster(seed % 4 === 3 ? 5 : 3, { seed, scenario });
  const world: World = {
    cluster,
    prng,
    stored: new Map(),
    collectedRevisions: new Map(),
    revision: 1,
    watches: new Map(),
    cancelled: new Set(),
  };
  for (let step = 0; step < 150; step++) {
    if (chance(prng, 1, 8)) injectFault(world);
    else request(world);
    pass(cluster, between(prng, 1, 100) * MILLISECOND);
    collectVersions(world);
  }
  healAll(cluster);
  for (const { ordinal } of cluster.run.kernel.members) {
    act(cluster, { type: 'resume', member: ordinal });
    act(cluster, { type: 'restart', member: ordinal });
  }
  for (let second = 0; second < 10; second++) {
    pass(cluster, SECOND);
    collectVersions(world);
  }
  expect(cluster.failedMembers).toEqual([]);
  counts.snapshots += cluster.rows.filter(({ kind, p }) => kind === ROW_KIND.send && p === MESSAGE_CODE.snapshot).length;
  const truth = modelOf(world);
  for (const [call, watch] of world.watches) check(world, truth, call, watch);
}

test(`${SEEDS.length} seeds`, () => {
  for (const seed of SEEDS) {
    try {
      run(seed);
    } catch (error) {
      throw new Error(`seed ${seed}: ${String(error)}`, { cause: error });
    }
  }
  console.log(JSON.stringify(counts));
  expect(counts.watches).toBeGreaterThan(12 * SEEDS.length);
  expect(counts.events).toBeGreaterThan(600 * SEEDS.length);
  expect(counts.resumed).toBeGreaterThan(6 * SEEDS.length);
  expect(counts.compacted).toBeGreaterThan(1.2 * SEEDS.length);
  expect(counts.leaderless).toBeGreaterThan(0.6 * SEEDS.length);
  expect(counts.progress).toBeGreaterThan(1.2 * SEEDS.length);
  expect(counts.victims).toBeGreaterThan(1.2 * SEEDS.length);
  expect(counts.snapshots).toBeGreaterThan(0.36 * SEEDS.length);
});

test('a follower that catches up faster than a stream drains makes its watcher a victim, which misses nothing', () => {
  const cluster = createLedCluster(3, { seed: 2 });
  const leader = leaderOf(cluster);
  const [follower = 0] = followersOf(cluster);
  const call = ask(cluster, watch('a'), [follower], { timeout: undefined });
  pass(cluster, SECOND);
  isolate(cluster, [follower]);
  for (let i = 1; i <= 300; i++) ask(cluster, put('a', String(i)), [leader]);
  pass(cluster, SECOND);
  expect(messagesOf(cluster, call)).toHaveLength(1);
  healAll(cluster);
  const states: string[] = [];
  for (let step = 0; step < 1000; step++) {
    pass(cluster, MILLISECOND);
    const state = getWatcher(hostOf(cluster, follower).kv, call)?.state ?? '';
    if (states.at(-1) !== state) states.push(state);
  }
  // At the next tick it gets its pending events, and the rest of the history.
  expect(states).toEqual(['synced', 'victim', 'synced']);
  const messages = messagesOf(cluster, call).slice(1);
  expect(messages.slice(-2).map(({ header, events }) => [header.revision, events.length])).toEqual([
    [130, 1],
    [301, 171],
  ]);
  expect(messages).toHaveLength(130);
  const values = messages.flatMap(({ events }) => events.map(({ kv }) => kv.value));
  expect(values).toEqual(Array.from({ length: 300 }, (_, i) => String(i + 1)));
});

test('a watch whose start is compacted while it moves to another member gets the compact revision', () => {
  const cluster = createLedCluster(3);
  const [first = 0, second = 0] = followersOf(cluster);
  const call = ask(cluster, watch('a'), [first, second], { timeout: undefined });
  for (let i = 1; i <= 3; i++) ask(cluster, put('a', String(i)), [leaderOf(cluster)]);
  pass(cluster, SECOND);
  expect(messagesOf(cluster, call).flatMap(({ events }) => events)).toHaveLength(3);
  isolate(cluster, [first]);
  for (let i = 4; i <= 6; i++) ask(cluster, put('a', String(i)), [leaderOf(cluster)]);
  pass(cluster, SECOND);
  ask(cluster, { type: 'compaction', revision: 6, physical: false }, [leaderOf(cluster)]);
  pass(cluster, SECOND);
  // It has received up to 4 and would resume at 5.
  act(cluster, { type: 'crash', member: first });
  pass(cluster, SECOND);
  const last = messagesOf(cluster, call).at(-1);
  expect(last).toMatchObject({ canceled: true, compactRevision: 6, events: [], header: { revision: 0 } });
  expect(endOf(cluster, call)?.outcome.type).toBe('canceled');
});

function hostOf({ run }: Cluster, ordinal: number): Member {
  const host = run.hosts.get(ordinal);
  if (host === undefined) throw new Error(`member ${ordinal} does not run`);
  return host.member;
}
