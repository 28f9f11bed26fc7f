/** MVCC compaction: takes effect for reads immediately, then removes superseded versions in incremental steps. */
import { assert, fail, ok, type Result } from '../../base/index.ts';
import { survivesCompaction } from './compactionRetention.ts';
import { finishHash, hashVersion, startHash } from './hashKv.ts';
import { findNewest, removeKey } from './keyTree.ts';
import type { CompactionJob, Kv } from './state.ts';
import type { HashKvResult, RevisionError } from './types.ts';
import { isTombstone, sweepChunk, type Version } from './versionLog.ts';

/** Number of compaction hashes retained. etcd: hashStorageMaxSize. */
const STORED_HASHES = 10;

/** The result of one step of physical compaction. */
export interface CompactStepResult {
  /** The compaction that this step finished, for the log line; undefined if none. */
  readonly finished: number | undefined;
  /** More steps are needed. */
  readonly isPending: boolean;
  /** Number of versions removed. */
  readonly removed: number;
}

/**
 * Schedules a compaction. Every change adds a version, so without compactions the store would grow even if its keys did not. Reads
 * below `revision` fail from now on, and later calls to {@link compactStep} remove the unreachable versions.
 *
 * @returns the revision; fails with `compacted` up to the compact revision, and with `futureRevision` above the current one
 */
export function compact(kv: Kv, revision: number): Result<number, RevisionError> {
  assert(!kv.isWriting, 'a compaction is accepted between writes');
  // Moving the compact revision back would allow reads of versions that are gone.
  if (revision <= kv.compactRevision) return fail({ code: 'compacted' });
  // Moving it past the current revision would make that one count as compacted.
  if (revision > kv.revision) return fail({ code: 'futureRevision' });
  kv.compactions.push(createJob(revision, kv.compactRevision, kv.compactions.length === 0));
  kv.compactRevision = revision;
  return ok(revision);
}

export function createJob(revision: number, previousRevision: number, storesHash: boolean): CompactionJob {
  return { revision, previousRevision, storesHash, cursor: 0, crc: startHash() };
}

/**
 * Advances the oldest unfinished compaction, stopping early if it finishes. Sweeping a large store at once would hold up every
 * write behind it. Reads cannot tell how far it has got, as it removes only what they may no longer ask for.
 *
 * @param budget the number of versions to scan; it may be exceeded by up to 255
 */
export function compactStep(kv: Kv, budget: number): CompactStepResult {
  assert(!kv.isWriting, 'a compaction works between writes');
  const job = kv.compactions[0];
  if (job === undefined) return { finished: undefined, isPending: false, removed: 0 };
  let removed = 0;
  for (let left = budget; left > 0;) {
    const { visited, next } = sweepChunk(kv.log, kv.owner, job.cursor, job.revision, (version) => {
      const isKept = visitVersion(kv, job, version);
      if (!isKept) removed++;
      return isKept;
    });
    if (next === undefined) {
      finish(kv, job);
      return { finished: job.revision, isPending: kv.compactions.length > 0, removed };
    }
    job.cursor = next;
    left -= Math.max(1, visited);
  }
  return { finished: undefined, isPending: true, removed };
}

/** Hashes one version at or below the job's revision, and returns whether it is retained. */
function visitVersion(kv: Kv, job: CompactionJob, version: Version): boolean {
  const isKept = survivesCompaction(kv, version, job.revision);
  if (job.storesHash) job.crc = hashVersion(job.crc, version, job.previousRevision, () => isKept);
  if (!isKept && isTombstone(version)) {
    // The sweep goes oldest first, so the versions that this tombstone hid are dropped before it and cannot reappear. The key
    // leaves the index unless it has been put again; otherwise every key that ever existed would stay there.
    const isNewest = findNewest(kv.keys, version.kv.key)?.position === version.position;
    if (isNewest) kv.keys = removeKey(kv.keys, kv.owner, version.kv.key);
  }
  return isKept;
}

function finish(kv: Kv, job: CompactionJob): void {
  kv.compactions.shift();
  kv.finishedCompactRevision = job.revision;
  if (!job.storesHash) return;
  const hash: HashKvResult = { hash: finishHash(job.crc), compactRevision: job.previousRevision, hashRevision: job.revision };
  kv.compactionHashes = [...kv.compactionHashes, hash].slice(-STORED_HASHES);
}
