/** Opens the IndexedDB databases listed in storage.ts. Separate from that file, so that the first view does not load `idb`. */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { DATABASES } from './storage.ts';

/**
 * Rejects if IndexedDB is unavailable. The connection closes when a newer release in another tab needs to upgrade the database.
 * @param upgrade creates the object stores added since `oldVersion`, which is 0 for a new database
 */
export async function openDatabase<Schema extends DBSchema>(
  database: keyof typeof DATABASES,
  upgrade: (db: IDBPDatabase<Schema>, oldVersion: number) => void,
): Promise<IDBPDatabase<Schema>> {
  const { name, version } = DATABASES[database];
  const db = await openDB<Schema>(name, version, { upgrade, blocking: () => db.close() });
  return db;
}
