/** The two switches that act at a crash: `no-fsync` loses the newest writes, and `applied-index-without-data` the newest change. */
import { chunkSlice } from '../../base/index.ts';
import type { LogIndex } from '../../engine/raft/index.ts';
import { type Disk, diskCrash } from '../environment/disk.ts';
import { type Scenario, SECOND, type SimTime } from '../run/scenario.ts';

/** With `no-fsync`, how long a write stays in the page cache before the operating system writes it back. */
const WRITEBACK_DELAY: SimTime = SECOND;

/** Call before the disk is marked as synced. With `no-fsync`, the records of this sync reach only the page cache. */
export function noteSync({ unsafe }: Scenario, disk: Disk, time: SimTime): void {
  if (unsafe?.includes('no-fsync') !== true) return;
  // A snapshot replaces the earlier records, and is a separate file that is still synced.
  if (disk.replacing !== undefined) disk.cached = [];
  else disk.cached = [...cachedAt(disk, time), { time, start: disk.synced }];
}

/** Call when the member applies an entry that changes its store. Entries that it replays after a restart do not count. */
export function noteChange({ unsafe }: Scenario, disk: Disk, index: LogIndex): void {
  if (unsafe?.includes('applied-index-without-data') === true && index > (disk.newestChange ?? 0)) disk.newestChange = index;
}

/**
 * Loses what the switches have left unsaved. Call after a crash, which counts as a power failure; an exit loses nothing.
 *
 * @returns the first index of the log entries that were acknowledged as durable and are lost; 0 if there are none
 */
export function loseUnsavedData(disk: Disk, time: SimTime): LogIndex {
  const { newestChange, lostChanges = [] } = disk;
  if (newestChange !== undefined && !lostChanges.includes(newestChange)) disk.lostChanges = [...lostChanges, newestChange];
  const [oldest] = cachedAt(disk, time);
  if (oldest === undefined) return 0;
  const lost = chunkSlice(disk.records, oldest.start, disk.records.end);
  disk.cached = [];
  disk.synced = oldest.start;
  diskCrash(disk);
  const firstIndexes = lost.flatMap((record) => (record.type === 'entries' ? (record.entries[0]?.index ?? []) : []));
  return firstIndexes.length === 0 ? 0 : Math.min(...firstIndexes);
}

function cachedAt({ cached = [] }: Disk, time: SimTime): NonNullable<Disk['cached']> {
  return cached.filter((sync) => sync.time > time - WRITEBACK_DELAY);
}
