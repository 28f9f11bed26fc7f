/** Single-threaded benchmarks of the key-value store at four sizes (`npm run bench -- kv`). */
import { type Bytes, ZERO_ID } from '../../../base/index.ts';
import {
  beginWrite,
  type Compare,
  compact,
  compactStep,
  compareHolds,
  createKv,
  createWatcher,
  currentRevision,
  endWrite,
  type Kv,
  type KvSnapshot,
  keySearchCost,
  kvDigest,
  type RangeOptions,
  range,
  restoreKv,
  snapshotKv,
  takeWatchResponses,
  writeDelete,
  writePut,
} from '../../../engine/kv/index.ts';
import type { BenchFigure } from '../figure.ts';
import { heapUsed, load, logProgress, measureInterleaved, median, printFigures, timed } from './timing.ts';

const SIZES = [1_000, 10_000, 100_000, 1_000_000] as const;
/** Versions examined per compaction step, as in etcd. */
const COMPACTION_STEP = 1_000;
const VALUE = flat('v'.repeat(100));

function main(): void {
  logProgress(`load ${load()}`);
  const figures: BenchFigure[] = [];
  for (const size of SIZES) figures.push(...measureAtSize(size));
  figures.push(...measureGrowth(figures), ...measureWatches(), ...measureCompaction(), ...measureSnapshots());
  printFigures(figures);
}

function measureAtSize(size: number): BenchFigure[] {
  const keys = shuffled(Array.from({ length: size }, (_, i) => keyOf(i)));
  const { figures, kv } = measureInserts(keys);
  figures.push(...measureSearchCost(kv, keys));
  // Each round first compacts the previous round's history.
  const count = 100_000;
  let next = 0;
  const nextKey = () => keys[next++ % size] as Bytes; // % length
  // A plain Map is the upper bound for a versioned store, and calibrates for the machine's speed.
  const map = new Map<Bytes, object>(keys.map((key) => [key, {}]));
  figures.push(
    ...measureInterleaved(
      [
        {
          id: `kv/put/keys=${size}`,
          slice: (start) => {
            compactAll(kv);
            start();
            for (let i = 0; i < count; i++) put(kv, nextKey());
            return count;
          },
        },
        {
          id: `kv-anchor/map-set/keys=${size}`,
          slice: (start) => {
            start();
            for (let i = 0; i < count; i++) {
              const key = nextKey();
              map.set(key, { key, createRevision: 1, modRevision: i, version: 1, value: VALUE, lease: ZERO_ID });
            }
            return count;
          },
        },
        {
          id: `kv/get/keys=${size}`,
          slice: (start) => {
            start();
            for (let i = 0; i < count; i++) expectCount(range(kv, rangeOptions(nextKey(), '', 0)), 1);
            return count;
          },
        },
        {
          id: `kv/range100/keys=${size}`,
          slice: (start) => {
            const last = keyOf(size - 100);
            start();
            for (let i = 0; i < 20_000; i++) {
              const from = nextKey();
              // biome-ignore lint/complexity/useMathMinMax: keys are strings
              expectCount(range(kv, rangeOptions(from < last ? from : last, '\0', 100)), 100);
            }
            return 20_000;
          },
        },
        {
          id: `kv/txn/keys=${size}`,
          slice: (start) => {
            start();
            for (let i = 0; i < count / 2; i++) runTxn(kv, nextKey(), nextKey());
            return count / 2;
          },
        },
        {
          id: `kv/delete/keys=${size}`,
          slice: (start) => {
            const batchSize = Math.min(size, count) / 2;
            const from = next;
            start();
            for (let i = 0; i < batchSize; i++) remove(kv, nextKey());
            next = from; // the next slice puts them back
            return batchSize;
          },
        },
        {
          id: `kv/put-back/keys=${size}`,
          slice: (start) => {
            const batchSize = Math.min(size, count) / 2;
            start();
            for (let i = 0; i < batchSize; i++) put(kv, nextKey());
            return batchSize;
          },
        },
      ],
      5,
    ),
  );
  return figures;
}

/** Machine-independent figures: the average cost of a key search. */
function measureSearchCost(kv: Kv, keys: readonly Bytes[]): BenchFigure[] {
  const costs = keys.slice(0, 1_000).map((key) => keySearchCost(kv, key));
  return (['nodes', 'comparisons', 'keys'] as const).map((field) => {
    const value = costs.reduce((sum, cost) => sum + cost[field], 0) / costs.length;
    return { id: `kv/search-${field}/keys=${keys.length}`, value, unit: 'count' };
  });
}

/** Cost per operation at the largest size, relative to the smallest. O(log n) gives 2. */
function measureGrowth(figures: readonly BenchFigure[]): BenchFigure[] {
  const smallest = SIZES[0];
  const largest = SIZES[SIZES.length - 1];
  const rates = new Map(figures.filter(({ unit }) => unit === '1/s').map(({ id, value }) => [id, value]));
  return [...rates].flatMap(([id, rate]) => {
    const name = id.replace(`/keys=${smallest}`, '');
    const rateAtLargest = rates.get(`${name}/keys=${largest}`);
    return name === id || rateAtLargest === undefined
      ? []
      : [{ id: `${name}/growth=${smallest}-${largest}`, value: rate / rateAtLargest, unit: 'count' }];
  });
}

/** Insert rate, for new keys in random order, and memory per key. Small sizes fill several stores. */
function measureInserts(keys: readonly Bytes[]): { readonly figures: BenchFigure[]; readonly kv: Kv } {
  const size = keys.length;
  const rates: number[] = [];
  let kv = createKv();
  let bytes = 0;
  for (let run = 0; run < 3; run++) {
    kv = createKv();
    const stores = [kv, ...Array.from({ length: Math.floor(100_000 / size) }, createKv)];
    const before = heapUsed();
    const { ms } = timed(() => {
      for (const store of stores) for (const key of keys) put(store, key);
    });
    rates.push((size * stores.length * 1_000) / ms);
    bytes = (heapUsed() - before) / (size * stores.length);
    if (stores.some((store) => currentRevision(store) !== size + 1)) throw new Error('a put was lost');
  }
  logProgress(`kv/insert/keys=${size}: ${rates.map(Math.round).join(', ')}/s, ${bytes.toFixed(0)} bytes a key, load ${load()}`);
  return {
    kv,
    figures: [
      { id: `kv/insert/keys=${size}`, value: median(rates), unit: '1/s' },
      { id: `kv/memory-per-key/keys=${size}`, value: bytes, unit: 'B' },
    ],
  };
}

/** 10,000 single-key watchers over 1,000 keys. One operation is a put and the delivery of its ten events. */
function measureWatches(): BenchFigure[] {
  const kv = createKv();
  const keys = shuffled(Array.from({ length: 1_000 }, (_, i) => keyOf(i)));
  for (const key of keys) put(kv, key);
  for (let id = 1; id <= 10_000; id++) {
    const key = keys[id % 1_000] as Bytes; // % length
    createWatcher(kv, id, { key, rangeEnd: '', startRevision: 0, prevKv: false, noPut: false, noDelete: false });
  }
  let next = 0;
  const figures = measureInterleaved(
    [
      {
        id: 'kv/watch-put/watchers=10000/keys=1000',
        slice: (start) => {
          compactAll(kv);
          start();
          for (let i = 0; i < 20_000; i++) {
            put(kv, keys[next++ % 1_000] as Bytes); // % length
            const events = takeWatchResponses(kv).length;
            if (events !== 10) throw new Error(`${events} events instead of 10`);
          }
          return 20_000;
        },
      },
    ],
    5,
  );
  return [
    ...figures,
    ...figures.map(({ value }) => ({ id: 'kv/watch-events/watchers=10000/keys=1000', value: value * 10, unit: '1/s' })),
  ];
}

/** Compacts a million revisions of 10,000 keys in steps, as a member does. */
function measureCompaction(): BenchFigure[] {
  const times: number[] = [];
  const pauses: number[] = [];
  for (let run = 0; run < 3; run++) {
    const kv = createKv();
    const keys = shuffled(Array.from({ length: 10_000 }, (_, i) => keyOf(i)));
    for (let i = 0; i < 1_000_000; i++) put(kv, keys[i % 10_000] as Bytes); // % length
    globalThis.gc?.();
    let pause = 0;
    const { ms } = timed(() => {
      compact(kv, currentRevision(kv));
      for (let isPending = true; isPending;) {
        const step = timed(() => compactStep(kv, COMPACTION_STEP));
        pause = Math.max(pause, step.ms);
        ({ isPending } = step.value);
      }
    });
    times.push(ms);
    pauses.push(pause);
  }
  logProgress(
    `kv/compact: ${times.map(Math.round).join(', ')} ms, longest pauses ${pauses.map((ms) => ms.toFixed(1)).join(', ')} ms, load ${load()}`,
  );
  return [
    { id: 'kv/compact/revisions=1000000', value: median(times), unit: 'ms' },
    { id: 'kv/compact/revisions=1000000/longest-pause', value: Math.max(...pauses), unit: 'ms' },
  ];
}

/** Saves and restores 100 MB of keys and values as the JSON of a snapshot file. */
function measureSnapshots(): BenchFigure[] {
  const kv = createKv();
  const value = flat('v'.repeat(1_000 - keyOf(0).length));
  for (let i = 0; i < 100_000; i++) put(kv, keyOf(i), value);
  const saved = timed(() => JSON.stringify(snapshotKv(kv)));
  const restored = timed(() => restoreKv(JSON.parse(saved.value) as KvSnapshot));
  if (kvDigest(restored.value) !== kvDigest(kv)) throw new Error('the restored store differs from the saved one');
  logProgress(`kv/snapshot: ${saved.ms.toFixed(0)} ms, restore ${restored.ms.toFixed(0)} ms, load ${load()}`);
  return [
    { id: 'kv/snapshot/mb=100', value: saved.ms, unit: 'ms' },
    { id: 'kv/restore/mb=100', value: restored.ms, unit: 'ms' },
  ];
}

function put(kv: Kv, key: Bytes, value = VALUE): void {
  const write = beginWrite(kv);
  writePut(write, { key, value, lease: ZERO_ID, ignoreValue: false, ignoreLease: false });
  endWrite(write);
}

function remove(kv: Kv, key: Bytes): void {
  const write = beginWrite(kv);
  if (writeDelete(write, { key, rangeEnd: '' }).deleted !== 1) throw new Error('a key is missing');
  endWrite(write);
}

/** A transaction of one condition and two puts. */
function runTxn(kv: Kv, one: Bytes, other: Bytes): void {
  const condition: Compare = { key: one, rangeEnd: '', target: 'version', result: 'greater', version: 0 };
  if (!compareHolds(kv, condition)) throw new Error('a key is missing');
  const write = beginWrite(kv);
  for (const key of [one, other]) writePut(write, { key, value: VALUE, lease: ZERO_ID, ignoreValue: false, ignoreLease: false });
  endWrite(write);
}

/** Compacts all history. */
function compactAll(kv: Kv): void {
  if (!compact(kv, currentRevision(kv)).ok) return;
  while (compactStep(kv, 1_000_000).isPending);
}

/** Lists every field, because an object spread costs more than the lookup. */
function rangeOptions(key: Bytes, rangeEnd: Bytes, limit: number): RangeOptions {
  return {
    key,
    rangeEnd,
    limit,
    revision: 0,
    sortOrder: 'none',
    sortTarget: 'key',
    keysOnly: false,
    countOnly: false,
    minModRevision: 0,
    maxModRevision: 0,
    minCreateRevision: 0,
    maxCreateRevision: 0,
  };
}

function expectCount(result: ReturnType<typeof range>, count: number): void {
  if (!result.ok || result.value.kvs.length !== count) throw new Error('a range returned the wrong number of keys');
}

function keyOf(number: number): Bytes {
  return flat(`/registry/keys/${String(number).padStart(10, '0')}`);
}

/** Flattens a V8 rope string; keys and values from decoded requests are flat. */
function flat(text: string): Bytes {
  return Buffer.from(text, 'latin1').toString('latin1');
}

/** Shuffles in place with a fixed seed. */
function shuffled<T>(items: T[]): T[] {
  let random = 1;
  for (let i = items.length - 1; i > 0; i--) {
    random = (Math.imul(random, 1_664_525) + 1_013_904_223) >>> 0;
    const j = Math.floor((random / 2 ** 32) * (i + 1));
    [items[i], items[j]] = [items[j] as T, items[i] as T]; // j <= i < length
  }
  return items;
}

main();
