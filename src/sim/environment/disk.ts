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
import type { LogIndex } from '../../engine/raft/index.ts';
import type { DiskRecord } from '../../engine/server/index.ts';
import type { SimTime } from '../run/scenario.ts';

export interface Disk {
  readonly records: Chunks<DiskRecord>;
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
  disk.synced = Math.max(disk.synced, position);
  if (disk.replacing === undefined || disk.replacing.end > disk.synced) return;
  chunkDrop(disk.records, disk.replacing.start);
  disk.replacing = undefined;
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
