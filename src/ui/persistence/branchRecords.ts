/** The records of the branch database, and the JSON form of its pending writes in the unload buffer. */
import type { SerializedTree } from '../core/stores/branches.ts';
import type { RecentRun } from '../core/stores/recentRuns.ts';
import type { SerializedRun } from '../core/stores/serializedRun.ts';
import { array, arrayOf, object, objectOf, string } from './parsers.ts';
import type { WriteBatch } from './writeQueue.ts';

/** Only temporary trees have `savedAt`, ms since 1970. */
export type StoredTree = SerializedTree & { readonly savedAt?: number };
export type StoredRecord = StoredTree | RecentRun;

type JsonTree = Omit<StoredTree, 'left'> & { readonly left: readonly (readonly [number, SerializedRun])[] };
type JsonWrite = readonly [key: string, value: JsonTree | RecentRun | null];

export function serializeWrites(pending: WriteBatch<StoredRecord>): readonly JsonWrite[] {
  return [...pending].map(([key, value]) => [key, value === undefined ? null : toJson(value)]);
}

export function parseWrites(json: unknown): WriteBatch<StoredRecord> {
  if (Array.isArray(json))
    return new Map(json.map(array).map(([key, value]) => [string(key), value === null ? undefined : fromJson(value)]));
  // Release 7237d82 wrote only the tree of the tab itself.
  const { tab, tree, left } = object(json);
  return parseWrites([[tab, { tree, left, savedAt: Date.now() }]]);
}

/** Omits checkpoints, which only save time. */
function toJson(record: StoredRecord): JsonTree | RecentRun {
  return 'tree' in record
    ? { ...record, left: [...record.left].map(([id, run]) => [id, { ...run, checkpoint: undefined }]) }
    : record;
}

function fromJson(json: unknown): StoredRecord {
  const outline =
    'tree' in object(json) ? { tree: objectOf({ branches: arrayOf(object) }), left: arrayOf(array) } : { key: string };
  const record = objectOf(outline)(json) as unknown as JsonTree | RecentRun; // the rest is trusted, like the database's records
  return 'tree' in record ? { ...record, left: new Map(record.left) } : record;
}
