/** The retention rule of compaction: which versions of a key remain. */
import { assert } from '../../base/index.ts';
import { findNewest } from './keyTree.ts';
import type { Kv } from './state.ts';
import { isTombstone, type Version, versionAtRevision } from './versionLog.ts';

/**
 * Whether a version survives a compaction at `revision`, which must not be below the version's own. Each key's newest version up to
 * that revision survives, however old: it is the key's value at `revision`, and dropping it would lose live data. A tombstone
 * survives only if it is at exactly that revision, because a watch may start there and would miss the deletion.
 *
 *     put at 2, put at 4, deleted at 6     compacted at 3: 2 4 6     at 5: 4 6     at 6: 6     at 7: nothing is left
 */
export function survivesCompaction(kv: Kv, version: Version, revision: number): boolean {
  if (isTombstone(version) && version.kv.modRevision < revision) return false;
  const newest = findNewest(kv.keys, version.kv.key);
  assert(newest !== undefined, 'every stored version is in the index', { key: version.kv.key });
  return versionAtRevision(kv.log, newest, revision)?.position === version.position;
}
