/** Member state for pending disk writes, the modelled database file and snapshots in transit. */
import type { LogIndex, MemberId, Message, Ready } from '../../raft/index.ts';
import { createDatabaseFile, type DatabaseFile } from '../stateMachine/databaseSize.ts';
import type { StateSnapshot } from '../stateMachine/stateSnapshot.ts';

export interface DiskProgress {
  /** Records written so far, by this process and those before it. */
  position: number;
  /** Pending writes in order; at most one with synchronous storage. */
  writing: readonly PendingDiskWrite[];
  /** Last index that a snapshot on the disk covers. */
  snapshotIndex: LogIndex;
  /** The modelled layout of the database file; see `databaseSize.ts`. */
  file: DatabaseFile;
  /** The last store revision included in `file`. */
  fileRevision: number;
  sentSnapshots: readonly SentSnapshot[];
  /** The applied state of a received snapshot, held until Raft returns that snapshot in a Ready. */
  receivedState: StateSnapshot | undefined;
}

/** A disk write that is not durable yet. */
export interface PendingDiskWrite {
  /** Undefined for a local snapshot. */
  readonly ready: Ready | undefined;
  /** The write is durable once the disk is synced up to this position. */
  readonly position: number;
  /** Virtual µs. */
  readonly startedAt: number;
  /** Whether the write requested a sync. */
  readonly sync: boolean;
  /** Messages to send once the write is durable. */
  readonly after: readonly Message[];
}

/** A snapshot on its way to a peer; the log is not compacted meanwhile. */
export interface SentSnapshot {
  readonly peer: MemberId;
  readonly index: LogIndex;
  /** Virtual µs. */
  readonly sentAt: number;
  readonly size: number;
  /** Virtual µs until which it blocks log compaction after delivery; undefined while in transit. */
  readonly releaseAt: number | undefined;
}

/**
 * @param position the position after the last record on disk
 * @param snapshotIndex the index of the snapshot on disk
 */
export function createDisk(position: number, snapshotIndex: LogIndex): DiskProgress {
  return {
    position,
    writing: [],
    snapshotIndex,
    file: createDatabaseFile([]),
    fileRevision: 0,
    sentSnapshots: [],
    receivedState: undefined,
  };
}
