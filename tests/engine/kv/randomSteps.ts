/** Generates random store operations for the model test. */
import { below, between, chance, type Id64, type Prng, pick, toId64, ZERO_ID } from '../../../src/base/index.ts';
import type { Compare, KeyRange, PutOptions, RangeOptions, WatchOptions } from '../../../src/engine/kv/index.ts';
import type { Model } from './model.ts';

export type Change =
  | { readonly type: 'put'; readonly options: PutOptions }
  | { readonly type: 'delete'; readonly keys: KeyRange }
  | { readonly type: 'range'; readonly options: RangeOptions };

export type Step =
  /** A transaction. Its conditions are evaluated, and its changes are made regardless of the result. */
  | { readonly type: 'write'; readonly conditions: readonly Compare[]; readonly changes: readonly Change[] }
  | { readonly type: 'range'; readonly options: RangeOptions }
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'compactStep'; readonly budget: number }
  /** Restarts from a snapshot of the store. */
  | { readonly type: 'restart' }
  /** Installs the snapshot of another member that has made further writes. */
  | { readonly type: 'install'; readonly writes: readonly (readonly Change[])[]; readonly compactTo: number }
  | { readonly type: 'watch'; readonly id: number; readonly options: WatchOptions }
  | { readonly type: 'cancel'; readonly id: number }
  | { readonly type: 'take' }
  | { readonly type: 'sync' }
  | { readonly type: 'settle' }
  | { readonly type: 'clone' }
  | { readonly type: 'hash'; readonly revision: number }
  | { readonly type: 'whole' };

/** Parameters of a run. */
export interface RunProfile {
  readonly keys: readonly string[];
  /** Maximum number of changes in a transaction. */
  readonly bulk: number;
  /** Maximum number of revisions that reads and compactions go back. */
  readonly depth: number;
  /** Approximate number of steps between draining the streams. */
  readonly takeEvery: number;
}

const WEIGHTS: readonly (readonly [Step['type'], number])[] = [
  ['write', 700],
  ['range', 700],
  ['compact', 40],
  ['compactStep', 150],
  ['restart', 4],
  ['install', 8],
  ['watch', 100],
  ['cancel', 15],
  ['sync', 100],
  ['clone', 8],
  ['hash', 8],
  ['whole', 1],
];
const TYPES = WEIGHTS.flatMap(([type, weight]) => new Array<Step['type']>(weight).fill(type));

export function drawStep(prng: Prng, variant: RunProfile, model: Model): Step {
  if (chance(prng, 1, variant.takeEvery)) return { type: chance(prng, 1, 10) ? 'settle' : 'take' };
  const { keys, depth } = variant;
  const type = pick(prng, TYPES);
  switch (type) {
    case 'write':
      return {
        type,
        conditions: drawSome(prng, 2, () => drawCondition(prng, variant, model)),
        changes: drawChanges(prng, variant, model),
      };
    case 'range':
      return { type, options: drawRange(prng, variant, model) };
    case 'compact': {
      // Usually compact only a tenth of the readable history, so that historical reads stay possible.
      const stride = Math.floor((model.revision - model.compactRevision) / 10);
      return { type, revision: chance(prng, 1, 5) ? drawRevision(prng, depth, model) : model.compactRevision + stride };
    }
    case 'hash':
      return { type, revision: drawRevision(prng, depth, model) };
    case 'compactStep':
      return { type, budget: pick(prng, [1, 1, 300, 10_000]) };
    case 'install': {
      const writes = drawSome(prng, 20, () => drawChanges(prng, variant, model));
      return { type, writes, compactTo: chance(prng, 1, 2) ? -1 : model.revision + below(prng, 5) };
    }
    case 'watch': {
      const startRevision = chance(prng, 1, 2) ? 0 : Math.max(1, drawRevision(prng, depth, model));
      const prevKv = chance(prng, 1, 2);
      const noPut = chance(prng, 1, 4);
      const noDelete = chance(prng, 1, 4);
      return { type, id: between(prng, 1, 8), options: { ...drawKeys(prng, keys), startRevision, prevKv, noPut, noDelete } };
    }
    case 'cancel':
      return { type, id: between(prng, 1, 8) };
    default:
      return { type };
  }
}

function drawSome<T>(prng: Prng, max: number, draw: () => T): T[] {
  return Array.from({ length: below(prng, max + 1) }, draw);
}

/** Half of the time one key, otherwise a range: of a few neighbours, of any size, empty, or open. */
function drawKeys(prng: Prng, keys: readonly string[]): KeyRange {
  const at = below(prng, keys.length);
  const key = keys[at] ?? '';
  if (chance(prng, 1, 2)) return { key, rangeEnd: '' };
  if (chance(prng, 2, 3)) return { key, rangeEnd: keys[at + below(prng, 20)] ?? '\0' };
  return { key, rangeEnd: chance(prng, 1, 2) ? '\0' : pick(prng, keys) };
}

/** The current one, close to it, or any; sometimes in the future or compacted. */
function drawRevision(prng: Prng, depth: number, model: Model): number {
  const revisionsBack = chance(prng, 1, 4) ? 0 : chance(prng, 1, 2) ? between(prng, -2, 12) : between(prng, 0, depth);
  return model.revision - revisionsBack;
}

function drawChanges(prng: Prng, variant: RunProfile, model: Model): Change[] {
  return Array.from({ length: between(prng, 1, chance(prng, 3, 4) ? 2 : variant.bulk) }, () => drawChange(prng, variant, model));
}

function drawChange(prng: Prng, variant: RunProfile, model: Model): Change {
  const kind = below(prng, 10);
  if (kind === 0) return { type: 'range', options: drawRange(prng, variant, model) };
  if (kind <= 2) {
    const keys = drawKeys(prng, variant.keys);
    return { type: 'delete', keys: chance(prng, 1, 2) ? { ...keys, rangeEnd: '' } : keys };
  }
  const ignore = chance(prng, 5, 6) ? 0 : between(prng, 1, 3);
  const options = { ignoreValue: ignore % 2 === 1, ignoreLease: ignore >= 2, lease: drawLease(prng), value: drawValue(prng) };
  return { type: 'put', options: { key: pick(prng, variant.keys), ...options } };
}

function drawValue(prng: Prng): string {
  return pick(prng, ['', 'x', 'y', 'z']);
}

function drawLease(prng: Prng): Id64 {
  return chance(prng, 1, 2) ? ZERO_ID : toId64(between(prng, 1, 2));
}

function drawRange(prng: Prng, { keys, depth }: RunProfile, model: Model): RangeOptions {
  const bound = () => (chance(prng, 3, 4) ? 0 : Math.max(1, drawRevision(prng, depth, model)));
  return {
    ...drawKeys(prng, keys),
    limit: chance(prng, 1, 2) ? between(prng, -1, 4) : below(prng, 100),
    revision: chance(prng, 1, 3) ? between(prng, -1, 0) : drawRevision(prng, depth, model),
    sortOrder: pick(prng, ['none', 'ascend', 'descend']),
    sortTarget: pick(prng, ['key', 'key', 'key', 'version', 'create', 'mod', 'value']),
    keysOnly: chance(prng, 1, 3),
    countOnly: chance(prng, 1, 4),
    minModRevision: bound(),
    maxModRevision: bound(),
    minCreateRevision: bound(),
    maxCreateRevision: bound(),
  };
}

function drawCondition(prng: Prng, { keys, depth }: RunProfile, model: Model): Compare {
  const common = { ...drawKeys(prng, keys), result: pick(prng, ['equal', 'greater', 'less', 'notEqual'] as const) };
  const revision = chance(prng, 1, 4) ? 0 : drawRevision(prng, depth, model);
  return pick<Compare>(prng, [
    { ...common, target: 'version', version: below(prng, 4) },
    { ...common, target: 'create', createRevision: revision },
    { ...common, target: 'mod', modRevision: revision },
    { ...common, target: 'value', value: drawValue(prng) },
    { ...common, target: 'lease', lease: drawLease(prng) },
  ]);
}
