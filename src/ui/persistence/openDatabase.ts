/** Opens the IndexedDB databases listed in storage.ts. Separate from that file, so that the first view does not load `idb`. */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { DATABASES } from './storage.ts';

type Database = keyof typeof DATABASES;

/** `blocked`: a tab with an earlier release holds a database open. `outdated`: a later release has upgraded one. */
type VersionConflict = 'blocked' | 'outdated';

/** How long another tab has to close its connection before the upgrade counts as blocked. */
const UPGRADE_TIMEOUT_MS = 3_000;

const conflicts = new Map<Database, VersionConflict>();

/** Why a database cannot be opened, if another release is the reason. */
export function versionConflict(): VersionConflict | undefined {
  return [...conflicts.values()][0];
}

/**
 * Rejects if IndexedDB is unavailable, or on a {@link VersionConflict}. The connection closes when a newer release in another tab
 * needs to upgrade the database.
 * @param upgrade creates the object stores added since `oldVersion`, which is 0 for a new database
 */
export async function openDatabase<Schema extends DBSchema>(
  database: Database,
  upgrade: (db: IDBPDatabase<Schema>, oldVersion: number) => void,
): Promise<IDBPDatabase<Schema>> {
  const { name, version } = DATABASES[database];
  // Another request would only queue behind the blocked one.
  if (conflicts.get(database) === 'blocked') throw new Error(`the upgrade of ${name} is blocked`);
  const opening: Promise<IDBPDatabase<Schema>> = openDB<Schema>(name, version, { upgrade, blocking: () => void close() });
  const close = () => opening.then((db) => db.close());
  try {
    if (await isBlocked(database, opening)) {
      conflicts.set(database, 'blocked');
      // A request cannot be cancelled. It completes the upgrade as soon as the other tab closes its connection.
      const unblock = () => conflicts.delete(database);
      close().then(unblock, unblock);
      throw new Error(`the upgrade of ${name} is blocked`);
    }
    return await opening;
  } catch (error) {
    if (error instanceof DOMException && error.name === 'VersionError') conflicts.set(database, 'outdated');
    throw error;
  }
}

/** Does not rely on the `blocked` event, which a request does not get while it is queued behind another tab's blocked upgrade. */
function isBlocked(database: Database, opening: Promise<unknown>): Promise<boolean> {
  const { name, version } = DATABASES[database];
  return new Promise((resolve, reject) => {
    const check = async () => {
      const stored = (await indexedDB.databases()).find((each) => each.name === name)?.version ?? version;
      if (stored < version) resolve(true);
    };
    // Where `databases` is missing (Firefox before 126), the request keeps waiting.
    const timer = setTimeout(() => check().catch(() => undefined), UPGRADE_TIMEOUT_MS);
    opening.then(() => resolve(false), reject).then(() => clearTimeout(timer), reject);
  });
}
