/**
 * Model-based test of the store against a list of all changes (`model.ts`). It runs random transactions, conditions, historical
 * reads, incremental compactions, restarts, snapshot installs, diverging clones, and watchers whose streams are drained at random.
 * Every result must match the model, the stored versions are compared periodically, and each watcher must receive every change
 * once, in order and in whole revisions.
 *
 * Runs 50,000 operations times TEST_SCALE. A failure names its run and operation. Coverage counters are asserted, so that the test
 * cannot pass vacuously.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { createPrng, pick, ZERO_ID } from '../../../src/base/index.ts';
import {
  beginWrite,
  cancelWatcher,
  cloneKv,
  compact,
  compactStep,
  compareHolds,
  createKv,
  createWatcher,
  currentRevision,
  endWrite,
  getKey,
  getWatcher,
  hashKv,
  installSnapshot,
  type Kv,
  type KvSnapshot,
  type KvWrite,
  kvState,
  progressRevision,
  range,
  restoreKv,
  slowWatcherCount,
  snapshotKv,
  storedSizes,
  syncWatchers,
  takeWatchResponses,
  type WatcherResponse,
  type WatchOptions,
  writeDelete,
  writePut,
  writeRange,
  writeRevision,
} from '../../../src/engine/kv/index.ts';
import { expectEqual } from '../../expectEqual.ts';
import { seedsOf } from '../../scale.ts';
import { assertKeyTreeInvariants, assertVersionLogInvariants } from './invariants.ts';
import {
  cloneModel,
  createModel,
  type Model,
  modelCompare,
  modelDelete,
  modelEvents,
  modelGet,
  modelPairs,
  modelPut,
  modelRange,
  modelStored,
} from './model.ts';
import { type Change, drawStep, type RunProfile, type Step } from './randomSteps.ts';
import { getKeyAt } from './support.ts';

/** A store with its model and its watchers. */
interface Pair {
  kv: Kv;
  readonly model: Model;
  readonly watchers: Map<number, ReceivedEvents>;
}

/** The progress of one watcher. */
interface ReceivedEvents {
  readonly options: WatchOptions;
  /** The watcher has received all events before this revision. */
  next: number;
  /** The revision after its last event, or its start: the oldest revision that it may still need. */
  floor: number;
}

/** Coverage counters. */
const counts = {
  compactions: 0,
  refusedReads: 0,
  pastReads: 0,
  events: 0,
  victims: 0,
  compactedWatches: 0,
  installs: 0,
  hashes: 0,
};

/** Runs random steps on a store and up to two clones of it. */
function run(seed: number, operations: number, variant: RunProfile): void {
  const prng = createPrng(seed, 'kv against its model');
  const pairs: Pair[] = [{ kv: createKv(), model: createModel(), watchers: new Map() }];
  for (let operation = 1; operation <= operations; operation++) {
    const pair = pick(prng, pairs);
    const step = drawStep(prng, variant, pair.model);
    try {
      if (step.type === 'clone') addClone(pairs, pair);
      else apply(pair, step);
      expectEqual(currentRevision(pair.kv), pair.model.revision);
    } catch (error) {
      throw new Error(`seed ${seed}, operation ${operation}, ${JSON.stringify(step)}: ${String(error)}`, { cause: error });
    }
  }
  for (const pair of pairs) {
    settle(pair);
    checkWhole(pair);
  }
}

function addClone(pairs: Pair[], { kv, model, watchers }: Pair): void {
  const received = [...watchers].map(([id, watcher]) => [id, { ...watcher }] as const);
  pairs.push({ kv: cloneKv(kv), model: cloneModel(model), watchers: new Map(received) });
  if (pairs.length > 3) pairs.shift();
}

function apply(pair: Pair, step: Exclude<Step, { type: 'clone' }>): void {
  const { kv, model, watchers } = pair;
  switch (step.type) {
    case 'write':
      expectEqual(
        step.conditions.map((condition) => compareHolds(kv, condition)),
        step.conditions.map((condition) => modelCompare(model, condition)),
      );
      applyWrite(pair, step.changes);
      return;
    case 'range': {
      const answer = range(kv, step.options);
      const expected = modelRange(model, step.options, model.revision);
      expectEqual(answer.ok ? answer.value : answer.error.code, expected);
      if (!answer.ok) counts.refusedReads++;
      else if (step.options.revision > 0 && step.options.revision < model.revision) {
        counts.pastReads++;
        expectEqual(
          getKeyAt(kv, step.options.key, step.options.revision),
          modelGet(model, step.options.key, step.options.revision),
        );
      }
      return;
    }
    case 'compact':
      applyCompact(pair, step.revision);
      return;
    case 'compactStep':
      compactStep(kv, step.budget);
      return;
    case 'restart':
      pair.kv = restoreKv(roundTripSnapshot(kv));
      watchers.clear();
      return;
    case 'install':
      applyInstall(pair, step.writes, step.compactTo);
      return;
    case 'watch':
      applyWatch(pair, step.id, step.options);
      return;
    case 'cancel':
      // A compaction has canceled the watcher, but its response has not been taken yet.
      if (watchers.has(step.id) && getWatcher(kv, step.id) === undefined) take(pair);
      else expect(cancelWatcher(kv, step.id)).toBe(watchers.delete(step.id));
      return;
    case 'take':
      take(pair);
      return;
    case 'sync':
      sync(pair);
      return;
    case 'settle':
      settle(pair);
      return;
    case 'hash':
      checkHash(pair, step.revision);
      return;
    case 'whole':
      checkWhole(pair);
      return;
  }
}

function applyWrite({ kv, model }: Omit<Pair, 'watchers'>, changes: readonly Change[]): void {
  const write = beginWrite(kv);
  const main = model.revision + 1;
  for (const change of changes) applyChange(model, write, main, change);
  const changed = model.changes.at(-1)?.kv.modRevision === main;
  if (changed) model.revision = main;
  expectEqual(endWrite(write), { revision: model.revision, changed });
}

function applyChange(model: Model, write: KvWrite, main: number, change: Change): void {
  const lastChange = model.changes.at(-1);
  const sub = lastChange?.kv.modRevision === main ? lastChange.sub + 1 : 0;
  const visible = sub > 0 ? main : model.revision;
  expectEqual(writeRevision(write), visible);
  switch (change.type) {
    case 'range': {
      const answer = writeRange(write, change.options);
      expectEqual(answer.ok ? answer.value : answer.error.code, modelRange(model, change.options, visible));
      return;
    }
    case 'delete': {
      const found = modelPairs(model, change.keys, visible);
      expectEqual(writeDelete(write, change.keys), { deleted: found.length, prevKvs: found });
      for (const [i, { key }] of found.entries()) modelDelete(model, main, sub + i, key);
      return;
    }
    case 'put': {
      const { key, value, lease, ignoreValue, ignoreLease } = change.options;
      const before = modelGet(model, key, visible);
      const answer = writePut(write, change.options);
      if ((ignoreValue || ignoreLease) && before === undefined) {
        expectEqual(answer, { ok: false, error: { code: 'keyNotFound' } });
        return;
      }
      const kept = { value: ignoreValue ? (before?.value ?? '') : value, lease: ignoreLease ? (before?.lease ?? ZERO_ID) : lease };
      modelPut(model, main, sub, { key, ...kept });
      expectEqual(answer, { ok: true, value: { kv: modelGet(model, key, main), prevKv: before } });
      expectEqual(getKey(write.kv, key), modelGet(model, key, main));
    }
  }
}

function applyCompact({ kv, model }: Omit<Pair, 'watchers'>, revision: number): void {
  const answer = compact(kv, revision);
  if (revision <= model.compactRevision) expectEqual(answer, { ok: false, error: { code: 'compacted' } });
  else if (revision > model.revision) expectEqual(answer, { ok: false, error: { code: 'futureRevision' } });
  else {
    expectEqual(answer, { ok: true, value: revision });
    model.compactRevision = revision;
    counts.compactions++;
  }
}

function applyInstall({ kv, model }: Pair, writes: readonly (readonly Change[])[], compactTo: number): void {
  const ahead = { kv: restoreKv(snapshotKv(kv)), model };
  for (const changes of writes) applyWrite(ahead, changes);
  if (compactTo > model.compactRevision && compactTo <= model.revision) applyCompact(ahead, compactTo);
  installSnapshot(kv, roundTripSnapshot(ahead.kv));
  counts.installs++;
}

/** A snapshot after a JSON round trip. */
function roundTripSnapshot(kv: Kv): KvSnapshot {
  return JSON.parse(JSON.stringify(snapshotKv(kv))) as KvSnapshot; // parses what was just serialized
}

function applyWatch({ kv, model, watchers }: Pair, id: number, options: WatchOptions): void {
  if (watchers.has(id)) return;
  const answer = createWatcher(kv, id, options);
  const { key, rangeEnd, startRevision } = options;
  if (rangeEnd !== '' && rangeEnd !== '\0' && rangeEnd <= key) {
    expectEqual(answer, { ok: false, error: { code: 'emptyWatcherRange' } });
    return;
  }
  expectEqual(answer, { ok: true, value: model.revision });
  const start = startRevision === 0 ? model.revision + 1 : startRevision;
  watchers.set(id, { options, next: start, floor: start });
}

/** Drains the streams. Synced watchers must then have all events, and progress notifications must not report more. */
function take(pair: Pair): void {
  const { kv, model, watchers } = pair;
  for (const response of takeWatchResponses(kv)) checkResponse(pair, response);
  for (const [id, watcher] of watchers) {
    if (getWatcher(kv, id)?.state !== 'synced') continue;
    expectEqual(modelEvents(model, watcher.options, watcher.next, model.revision), []);
    watcher.next = Math.max(watcher.next, model.revision + 1);
  }
  const progress = progressRevision(kv, [...watchers.keys()]);
  if (progress !== undefined) for (const { next } of watchers.values()) expectEqual(next, progress + 1);
}

function checkResponse({ model, watchers }: Pair, { watcherId, revision, compactRevision, events }: WatcherResponse): void {
  const watcher = watchers.get(watcherId);
  if (watcher === undefined) throw new Error(`nobody watches under ${watcherId}`);
  if (compactRevision > 0) {
    expectEqual({ revision, events }, { revision: 0, events: [] });
    expect(compactRevision).toBeLessThanOrEqual(model.compactRevision);
    expect(watcher.floor).toBeLessThan(compactRevision);
    watchers.delete(watcherId);
    counts.compactedWatches++;
    return;
  }
  const last = events.at(-1)?.kv.modRevision ?? 0;
  // Exactly the expected events: none lost, none duplicated, and no revision split.
  const expected = modelEvents(model, watcher.options, watcher.next, last);
  expectEqual(
    events.map(({ type, kv }) => ({ type, kv })),
    expected,
  );
  expectEqual([events.length > 0, last <= revision, revision <= model.revision], [true, true, true]);
  for (const { kv: pair, prevKv } of events) {
    // A creation has no previous pair, even if the transaction deleted the key first.
    const hasBefore = watcher.options.prevKv && pair.createRevision !== pair.modRevision;
    const before = hasBefore ? modelGet(model, pair.key, pair.modRevision - 1) : undefined;
    // If that revision has been compacted since, the pair may or may not have been available.
    const mayLack = pair.modRevision - 1 < model.compactRevision;
    if (prevKv !== undefined || !mayLack) expectEqual(prevKv, before);
  }
  watcher.next = last + 1;
  watcher.floor = last + 1;
  counts.events += events.length;
}

function sync({ kv }: Pair): void {
  counts.victims += kv.watchers.victims.size;
  syncWatchers(kv);
}

/** Syncs and drains until every watcher is either synced or canceled by a compaction. */
function settle(pair: Pair): void {
  const { kv, model, watchers } = pair;
  // Victims are served in the first round, then history follows in batches of 1,000 revisions.
  for (let round = 0; round < 4 + model.revision / 1000; round++) {
    take(pair);
    sync(pair);
  }
  take(pair);
  expect(slowWatcherCount(kv)).toBe(0);
  for (const { next } of watchers.values()) expect(next).toBeGreaterThan(model.revision);
  const isAhead = [...watchers.values()].some(({ options }) => options.startRevision > model.revision);
  expect(progressRevision(kv, [...watchers.keys()])).toBe(watchers.size === 0 || isAhead ? undefined : model.revision);
}

/** A hash depends on (revision, compact revision) alone, so a store rebuilt from what should be stored has the same. */
function checkHash({ kv, model }: Pair, revision: number): void {
  const fresh = cloneKv(kv);
  fresh.compactionHashes = [];
  const answer = hashKv(fresh, revision);
  if (revision > model.revision) expectEqual(answer, { ok: false, error: { code: 'futureRevision' } });
  else if (revision > 0 && revision < model.compactRevision) expectEqual(answer, { ok: false, error: { code: 'compacted' } });
  else {
    counts.hashes++;
    expectEqual(answer, hashKv(rebuilt(model), revision));
  }
}

function rebuilt(model: Model): Kv {
  const { revision, compactRevision } = model;
  return restoreKv({ revision, compactRevision, finishedCompactRevision: compactRevision, versions: modelStored(model) });
}

/** Compares all stored versions, after finishing the pending compactions in a clone. */
function checkWhole({ kv, model }: Pair): void {
  const copy = cloneKv(kv);
  while (compactStep(copy, 1000).isPending);
  expectEqual(kvState(copy).versions, modelStored(model));
  expectEqual(storedSizes(copy, 0), storedSizes(rebuilt(model), 0));
  for (const { keys, log } of [kv, copy]) {
    assertKeyTreeInvariants(keys);
    assertVersionLogInvariants(log);
  }
  const everything = { key: '\0', rangeEnd: '\0' };
  const readable = Math.max(1, model.compactRevision);
  const step = Math.max(1, Math.floor((model.revision - readable) / 10));
  for (let revision = readable; revision <= model.revision; revision += step) {
    const pairs = modelPairs(model, everything, revision);
    expectEqual(
      pairs.map(({ key }) => getKeyAt(copy, key, revision)),
      pairs,
    );
  }
  expectEqual(hashKv({ ...copy, compactionHashes: [] }, 0), hashKv(rebuilt(model), 0));
}

/** Keys that collide, extend one another, and include the ends of the order of bytes. */
const FEW = ['a', 'a\0', 'aa', 'ab', 'b', '\x01', '\xff', '\xff\xff'];
const numbered = (count: number): string[] => Array.from({ length: count }, (_, i) => `k${String(i).padStart(4, '0')}`);

test.each<[string, number, number, RunProfile]>([
  ['few keys with many versions', 2, 10_000, { keys: FEW, bulk: 6, depth: 300, takeEvery: 2 }],
  ['few keys, streams that overflow', 2, 10_000, { keys: FEW, bulk: 4, depth: 2_000, takeEvery: 1_000 }],
  ['keys of several leaves, long transactions', 1, 7_500, { keys: numbered(300), bulk: 40, depth: 500, takeEvery: 20 }],
  ['keys of several levels', 1, 2_500, { keys: numbered(3_000), bulk: 150, depth: 1_000, takeEvery: 20 }],
])('%s', (_, seeds, operations, variant) => {
  for (const seed of seedsOf(seeds)) run(seed, operations, variant);
});

test('the runs covered every kind of event', () => {
  console.log(JSON.stringify(counts));
  expect(counts.compactions).toBeGreaterThan(500);
  expect(counts.refusedReads).toBeGreaterThan(1_500);
  expect(counts.pastReads).toBeGreaterThan(1_500);
  expect(counts.events).toBeGreaterThan(10_000);
  expect(counts.victims).toBeGreaterThan(5);
  expect(counts.compactedWatches).toBeGreaterThan(150);
  expect(counts.installs).toBeGreaterThan(100);
  expect(counts.hashes).toBeGreaterThan(75);
});
