/** Takes, restores and installs snapshots of the store. */
import { assert } from '../../base/index.ts';
import { createJob } from './compaction.ts';
import { updateNewest } from './keyTree.ts';
import type { Kv } from './state.ts';
import { createKv, type StoredVersion, toStored } from './store.ts';
import { appendVersion, listVersions } from './versionLog.ts';
import { unsyncWatchers } from './watch.ts';

/** The persistent contents of a store as plain data, for the disk and for lagging members. Key-values are shared with the store. */
export interface KvSnapshot {
  readonly revision: number;
  /** The last scheduled compaction. If it is unfinished, it resumes after a restart. */
  readonly compactRevision: number;
  readonly finishedCompactRevision: number;
  /**
   * In the order of execution. The newest values alone would not do: a member restored from them could not serve past reads or
   * watches as the others do. The key index is left out, as it follows from these.
   */
  readonly versions: readonly StoredVersion[];
}

/** Captures the store's contents, without watchers. Costs O(versions); to defer that, clone now and snapshot the clone later. */
export function snapshotKv(kv: Kv): KvSnapshot {
  assert(!kv.isWriting, 'a snapshot is taken between writes');
  const { revision, compactRevision, finishedCompactRevision } = kv;
  return { revision, compactRevision, finishedCompactRevision, versions: listVersions(kv.log).map(toStored) };
}

/** Rebuilds a store after a restart, with no watchers and no compaction hashes. */
export function restoreKv(snapshot: KvSnapshot): Kv {
  const kv = createKv();
  load(kv, snapshot);
  return kv;
}

/**
 * Replaces the contents with another member's snapshot. The revisions that it skips were never written here, so synced watchers
 * have not seen them. They become unsynced, and read those events from history.
 */
export function installSnapshot(kv: Kv, snapshot: KvSnapshot): void {
  assert(!kv.isWriting, 'a snapshot is installed between writes');
  const { owner, log, keys } = createKv();
  Object.assign(kv, { owner, log, keys });
  load(kv, snapshot);
  unsyncWatchers(kv.watchers);
}

function load(kv: Kv, snapshot: KvSnapshot): void {
  const { compactRevision, finishedCompactRevision } = snapshot;
  let revision = 1;
  for (const { sub, kv: pair } of snapshot.versions) {
    kv.keys = updateNewest(kv.keys, kv.owner, pair.key, (newest) => {
      return appendVersion(kv.log, kv.owner, newest, pair, sub, snapshot.compactRevision);
    });
    revision = Math.max(revision, pair.modRevision);
  }
  // Every revision from the compact revision on has at least one stored version, possibly a tombstone.
  assert(revision === snapshot.revision, 'the current revision follows from what is stored', {
    revision,
    declared: snapshot.revision,
  });
  kv.revision = revision;
  kv.compactRevision = compactRevision;
  kv.finishedCompactRevision = finishedCompactRevision;
  const isUnfinished = compactRevision > finishedCompactRevision;
  // An interrupted sweep starts over, which is harmless. It stores no hash, because some of the versions to be hashed may be gone.
  kv.compactions = isUnfinished ? [createJob(compactRevision, finishedCompactRevision, false)] : [];
}
