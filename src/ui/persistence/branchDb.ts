/**
 * The branch store: runs with their branches, by key. A key is a tab's name (its other branches), `saved <id>` (a saved run), or
 * the key of a recent run, which also has a summary. Writes are queued and retried; reads see queued writes.
 */
import type { DBSchema, IDBPDatabase } from 'idb';
import type { SerializedTree } from '../core/stores/branches.ts';
import type { RecentRun } from '../core/stores/recentRuns.ts';
import { commitAll } from './atomicTransaction.ts';
import { parseWrites, type StoredRecord, type StoredTree, serializeWrites } from './branchRecords.ts';
import { openDatabase } from './openDatabase.ts';
import { trackStorage } from './pendingStorage.ts';
import { type JsonKey, WEB_STORAGE } from './storage.ts';
import { createWriteQueue, type WriteBatch, type WriteQueue } from './writeQueue.ts';

interface Schema extends DBSchema {
  readonly trees: { key: string; value: StoredRecord; indexes: { savedAt: number } };
}

/**
 * Summaries share the object store: a new one would need a new database version, which locks out tabs that run an earlier release.
 */
const SUMMARY_PREFIX = 'summary ';
/** A temporary tree whose tab has no run any more is deleted after a day, ms. */
const ORPHAN_LIFETIME_MS = 24 * 3_600_000;

export const savedKey = (id: number): string => `saved ${id}`;

function withDatabase<T>(work: (db: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
  const opening = openDatabase<Schema>('branches', (upgraded, oldVersion) => {
    // Versions 2 and 3 have the same records; their journals may hold the actions of versions 2 and 5 of the run format.
    if (oldVersion < 1) upgraded.createObjectStore('trees').createIndex('savedAt', 'savedAt');
  });
  return trackStorage(opening.then((db) => work(db).finally(() => db.close())));
}

function commit(batch: WriteBatch<StoredRecord>): Promise<void> {
  return withDatabase(async (db) => {
    const transaction = db.transaction('trees', 'readwrite');
    await commitAll(transaction, (add) => {
      for (const [key, value] of batch)
        add(value === undefined ? transaction.store.delete(key) : transaction.store.put(value, key));
    });
  });
}

let queue: WriteQueue<StoredRecord> | undefined;
let onSettled = (_failureCount: number): void => {};

/** The first use resumes the writes that were pending when the page was last unloaded. */
function writes(): WriteQueue<StoredRecord> {
  if (queue !== undefined) return queue;
  const created = createWriteQueue(commit, (failureCount) => onSettled(failureCount));
  const open = (key: JsonKey) => key.open(parseWrites, { serialize: serializeWrites });
  const unloadBuffer = open(WEB_STORAGE.pendingBranches);
  // If several are present, an earlier release ran last in this tab, and its writes are the newer ones.
  for (const buffer of [unloadBuffer, open(WEB_STORAGE.pendingBranchesVersion2), open(WEB_STORAGE.pendingBranchesVersion1)]) {
    for (const [key, value] of buffer.read() ?? []) created.write(key, value);
    buffer.write(undefined);
  }
  window.addEventListener('pagehide', () => {
    unloadBuffer.write(undefined); // older writes must not outlive ones that do not fit
    if (created.pending.size > 0) unloadBuffer.write(created.pending);
  });
  queue = created;
  return created;
}

/** @param listener gets the number of consecutive failures after each attempt to write */
export function onTreeWrite(listener: (failureCount: number) => void): void {
  onSettled = listener;
}

/** The records whose keys are in a range. If IndexedDB is unavailable, only those that are queued. */
async function readRange(from: string, to: string): Promise<ReadonlyMap<string, StoredRecord>> {
  // A queued write may be committed, and leave the queue, while this reads.
  const queuedBefore = [...writes().pending];
  const stored = await withDatabase(async (db) => {
    const { store } = db.transaction('trees');
    const range = IDBKeyRange.bound(from, to);
    const [keys, values] = await Promise.all([store.getAllKeys(range), store.getAll(range)]);
    return keys.map((key, i) => [key, values[i]] as const);
  }).catch(() => []);
  const records = new Map<string, StoredRecord>();
  for (const [key, value] of [...stored, ...queuedBefore, ...writes().pending]) {
    if (value === undefined) records.delete(key);
    else if (key >= from && key <= to) records.set(key, value);
  }
  return records;
}

const readPrefix = (prefix: string) => readRange(prefix, `${prefix}\uffff`);

export async function readTree(key: string): Promise<StoredTree | undefined> {
  const record = (await readRange(key, key)).get(key);
  return record !== undefined && 'tree' in record ? record : undefined;
}

export async function listKeys(prefix: string): Promise<readonly string[]> {
  return [...(await readPrefix(prefix)).keys()];
}

export async function readSummaries(): Promise<readonly RecentRun[]> {
  return [...(await readPrefix(SUMMARY_PREFIX)).values()].filter((record) => 'kind' in record);
}

/**
 * @param serialized undefined deletes it
 * @param isTemporary {@link deleteOrphans} may delete it
 */
export function writeTree(key: string, serialized: SerializedTree | undefined, isTemporary = false): void {
  writes().write(key, serialized && { tree: serialized.tree, left: serialized.left, ...(isTemporary && { savedAt: Date.now() }) });
}

export function writeSummary(key: string, summary: RecentRun | undefined): void {
  writes().write(SUMMARY_PREFIX + key, summary);
}

/** The branches of a deleted saved run become temporary, and permanent again on undo. */
export async function setTemporary(key: string, isTemporary: boolean): Promise<void> {
  const serialized = await readTree(key);
  if (serialized !== undefined) writeTree(key, serialized, isTemporary);
}

/** @param tabs the tabs that have a stored run */
export async function deleteOrphans(tabs: ReadonlySet<string>): Promise<void> {
  const old = await withDatabase((db) =>
    db.getAllKeysFromIndex('trees', 'savedAt', IDBKeyRange.upperBound(Date.now() - ORPHAN_LIFETIME_MS)),
  );
  for (const key of old) if (!tabs.has(key) && !writes().pending.has(key)) writeTree(key, undefined);
}
