/**
 * The IndexedDB database of saved runs. Each is stored as the bytes of its run file, which every later release can read, with a
 * summary for the list.
 */
import type { DBSchema } from 'idb';
import type { Bytes } from '../../base/index.ts';
import { commitAll } from './atomicTransaction.ts';
import { openDatabase } from './openDatabase.ts';
import { parseSavedRunSummary, type SavedRunSummary } from './savedRunSummary.ts';

interface Schema extends DBSchema {
  readonly notes: { key: number; value: SavedRunSummary };
  readonly files: { key: number; value: Bytes };
}

const STORES = ['notes', 'files'] as const;

export interface SavedRunDb {
  /** The newest first. */
  list(): Promise<readonly SavedRunSummary[]>;
  file(id: number): Promise<Bytes | undefined>;
  /**
   * Writes both atomically.
   * @param summary with the `id` of a deleted run to restore it, or without one for a new run
   */
  put(summary: Omit<SavedRunSummary, 'id'> & { readonly id?: number }, file: Bytes): Promise<SavedRunSummary>;
  /** Updates a summary, unless another tab has deleted the run. */
  change(summary: SavedRunSummary): Promise<void>;
  delete(id: number): Promise<void>;
}

/**
 * 52 random bits. An id must never be reused, because Undo (in any tab) and the stored branches still refer to a deleted run by it.
 * Counting on from the highest stored id would reuse it.
 */
function newSavedId(): number {
  const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
  return (high >>> 12) * 2 ** 32 + low;
}

/** Rejects if IndexedDB is unavailable. */
export async function openSavedRunDb(): Promise<SavedRunDb> {
  const db = await openDatabase<Schema>('savedRuns', (fresh) => {
    fresh.createObjectStore('notes', { keyPath: 'id' });
    fresh.createObjectStore('files');
  });
  return {
    async list() {
      const notes = (await db.getAll('notes')).flatMap((summary) => parseSavedRunSummary(summary) ?? []);
      return notes.sort((a, b) => b.savedAt - a.savedAt || b.id - a.id);
    },
    file: (id) => db.get('files', id),
    async put(input, file) {
      const summary: SavedRunSummary = { ...input, id: input.id ?? newSavedId() };
      const attempt = async () => {
        const change = db.transaction(STORES, 'readwrite');
        await commitAll(change, (add) => {
          add(change.objectStore('files').put(file, summary.id));
          add(change.objectStore('notes').put(summary));
        });
      };
      // The user is waiting, so it is retried only once.
      await attempt().catch(attempt);
      return summary;
    },
    async change(summary) {
      const change = db.transaction('notes', 'readwrite');
      if ((await change.store.getKey(summary.id)) !== undefined) await change.store.put(summary);
      await change.done;
    },
    async delete(id) {
      const change = db.transaction(STORES, 'readwrite');
      await Promise.all([change.objectStore('notes').delete(id), change.objectStore('files').delete(id), change.done]);
    },
  };
}
