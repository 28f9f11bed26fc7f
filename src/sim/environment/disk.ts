/**
 * A member's simulated disk: append-only records with a synced position. A crash keeps the synced records and loses the rest, so
 * the contents depend only on what the member wrote and when its syncs ended. The kernel owns it, so it outlives the member's
 * worker.
 */
import {
  assert,
  type Chunks,
  chunkDrop,
  chunkPush,
  chunkSlice,
  chunkTruncate,
  cloneChunks,
  createChunks,
} from '../../base/index.ts';
import type { Entry, LogIndex } from '../../engine/raft/index.ts';
import type { DiskRecord } from '../../engine/server/index.ts';
import type { SimTime } from '../run/scenario.ts';

/** Records between two merges. */
const MERGE_INTERVAL = 512;
/** A record with this many entries is not merged again, so that copies of the disk keep sharing it. */
const LONG_RECORD = 128;

export interface Disk {
  records: Chunks<DiskRecord>;
  /** Records before this position are durable. */
  synced: number;
  /** Once the records in [start, end) are durable, all records before `start` are dropped. */
  replacing: { readonly start: number; readonly end: number } | undefined;
  /** With `no-fsync`: the latest syncs, oldest first, each with the position of its first record. */
  cached?: readonly { readonly time: SimTime; readonly start: number }[];
  /** With `applied-index-without-data`: the last entry that changed the store, and those whose changes were lost in crashes. */
  newestChange?: LogIndex;
  lostChanges?: readonly LogIndex[];
}

/** An empty disk. */
export function createDisk(): Disk {
  return { records: createChunks<DiskRecord>(), synced: 0, replacing: undefined };
}

/**
 * Appends records, which are not durable yet. Returns the position after them.
 *
 * @param replaces drop all earlier records once these are durable
 */
export function diskWrite(disk: Disk, records: readonly DiskRecord[], replaces: boolean): number {
  const start = disk.records.end;
  for (const record of records) chunkPush(disk.records, record);
  if (replaces) disk.replacing = { start, end: disk.records.end };
  return disk.records.end;
}

/** Marks everything before `position` as durable. */
export function diskSynced(disk: Disk, position: number): void {
  assert(position <= disk.records.end, 'the synced position has been written', { position, end: disk.records.end });
  const isMergeDue = Math.floor(position / MERGE_INTERVAL) > Math.floor(disk.synced / MERGE_INTERVAL);
  disk.synced = Math.max(disk.synced, position);
  if (disk.replacing !== undefined && disk.replacing.end <= disk.synced) {
    chunkDrop(disk.records, disk.replacing.start);
    disk.replacing = undefined;
  }
  // `replacing` and `cached` refer to positions that a merge would change.
  if (isMergeDue && disk.replacing === undefined && disk.cached === undefined) mergeSynced(disk);
}

/**
 * Replaces the durable records by fewer that boot the same member, because two records for each entry take more memory than the
 * entry. Superseded hard states are dropped and consecutive entries joined. The list then starts later, so later positions stay.
 */
function mergeSynced(disk: Disk): void {
  const { records, synced } = disk;
  const durable = chunkSlice(records, records.start, synced);
  const hardState = durable.findLast(({ type }) => type === 'hardState');
  const merged: DiskRecord[] = [];
  let joined: Entry[] = [];
  for (const record of durable) {
    if (record.type === 'hardState' && record !== hardState) continue;
    if (record.type !== 'entries' || record.entries.length >= LONG_RECORD) {
      merged.push(record);
      joined = [];
    } else if (joined.length > 0 && record.entries[0]?.index === (joined.at(-1)?.index ?? 0) + 1) joined.push(...record.entries);
    else {
      joined = [...record.entries];
      merged.push({ type: 'entries', entries: joined });
    }
  }
  disk.records = createChunks(synced - merged.length);
  for (const record of [...merged, ...chunkSlice(records, synced, records.end)]) chunkPush(disk.records, record);
}

/** Drops the unsynced records. */
export function diskCrash(disk: Disk): void {
  chunkTruncate(disk.records, disk.synced);
  disk.replacing = undefined;
}

/** All current records, for a boot. */
export function diskRecords(disk: Disk): DiskRecord[] {
  return chunkSlice(disk.records, disk.records.start, disk.records.end);
}

/** A copy that shares its chunks. */
export function cloneDisk(disk: Disk): Disk {
  return { ...disk, records: cloneChunks(disk.records) };
}
