/** IndexedDB writes are lost on unload, so the pending writes of the branch store go synchronously to sessionStorage. */

import type { SerializedTree } from '../core/stores/branches.ts';
import type { RecentRun } from '../core/stores/recentRuns.ts';
import type { SerializedRun } from '../core/stores/serializedRun.ts';
import type { Batch } from './writeQueue.ts';

const KEY = 'etcdscope.branches.tail';

/** Only temporary trees have `savedAt`, ms since 1970. */
export type StoredTree = SerializedTree & { readonly savedAt?: number };
export type StoredRecord = StoredTree | RecentRun;

type JsonTree = Omit<StoredTree, 'left'> & { readonly left: readonly (readonly [number, SerializedRun])[] };
type JsonWrite = readonly [key: string, value: JsonTree | RecentRun | null];
/** Release 7237d82 wrote only the tree of the tab itself. */
type LegacyTail = JsonTree & { readonly tab: string };

export function stashPendingWrites(pending: Batch<StoredRecord>): void {
  try {
    window.sessionStorage.removeItem(KEY);
    const writes = [...pending].map(([key, value]): JsonWrite => [key, value === undefined ? null : toJson(value)]);
    if (writes.length > 0) window.sessionStorage.setItem(KEY, JSON.stringify(writes));
  } catch {
    // Forbidden or full: only the committed records remain.
  }
}

export function takeStashedWrites(): Batch<StoredRecord> {
  try {
    // Only `stashPendingWrites`, of this release or an earlier one, writes this key.
    const tail = JSON.parse(window.sessionStorage.getItem(KEY) ?? '[]') as readonly JsonWrite[] | LegacyTail;
    window.sessionStorage.removeItem(KEY);
    const writes: readonly JsonWrite[] =
      'tab' in tail ? [[tail.tab, { tree: tail.tree, left: tail.left, savedAt: Date.now() }]] : tail;
    return new Map(writes.map(([key, value]) => [key, value === null ? undefined : fromJson(value)]));
  } catch {
    return new Map(); // forbidden
  }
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
