/** The records of the branch database, and the JSON form of its pending writes in the unload buffer. */
import type { SerializedTree } from '../core/stores/branches.ts';
import type { RecentRun } from '../core/stores/recentRuns.ts';
import type { SerializedRun } from '../core/stores/serializedRun.ts';
import type { WriteBatch } from './writeQueue.ts';

/** Only temporary trees have `savedAt`, ms since 1970. */
export type StoredTree = SerializedTree & { readonly savedAt?: number };
export type StoredRecord = StoredTree | RecentRun;

type JsonTree = Omit<StoredTree, 'left'> & { readonly left: readonly (readonly [number, SerializedRun])[] };
type JsonWrite = readonly [key: string, value: JsonTree | RecentRun | null];
/** Release 7237d82 wrote only the tree of the tab itself. */
type LegacyTail = JsonTree & { readonly tab: string };
export type BufferedWrites = readonly JsonWrite[] | LegacyTail;

/** Undefined: there are none. */
export function serializeWrites(pending: WriteBatch<StoredRecord>): BufferedWrites | undefined {
  const writes = [...pending].map(([key, value]): JsonWrite => [key, value === undefined ? null : toJson(value)]);
  return writes.length > 0 ? writes : undefined;
}

export function parseWrites(buffered: BufferedWrites = []): WriteBatch<StoredRecord> {
  const writes: readonly JsonWrite[] =
    'tab' in buffered ? [[buffered.tab, { tree: buffered.tree, left: buffered.left, savedAt: Date.now() }]] : buffered;
  return new Map(writes.map(([key, value]) => [key, value === null ? undefined : fromJson(value)]));
}

/** Omits checkpoints, which only save time. */
function toJson(record: StoredRecord): JsonTree | RecentRun {
  return 'tree' in record
    ? { ...record, left: [...record.left].map(([id, run]) => [id, { ...run, checkpoint: undefined }]) }
    : record;
}

function fromJson(record: JsonTree | RecentRun): StoredRecord {
  return 'tree' in record ? { ...record, left: new Map(record.left) } : record;
}
