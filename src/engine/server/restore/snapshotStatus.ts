/** Computes the summary that `etcdutl snapshot status` prints for a snapshot file. */
import type { Bytes } from '../../../base/index.ts';
import type { KvSnapshot } from '../../kv/index.ts';
import type { SnapshotStatus } from '../api/maintenance.ts';
import { decodeSnapshotFile, snapshotFileId } from './snapshotFile.ts';

/** @returns undefined if the file is damaged or not a snapshot */
export function snapshotStatus(file: Bytes): SnapshotStatus | undefined {
  const decoded = decodeSnapshotFile(file);
  if (!decoded.ok) return undefined;
  const { kv, membership } = decoded.value;
  return {
    hash: Number.parseInt(snapshotFileId(file), 16),
    revision: kv.revision,
    keyCount: countKeys(kv),
    size: file.length,
    version: membership.clusterVersion,
  };
}

/** Counts the live keys at the latest revision. */
export function countKeys({ versions }: KvSnapshot): number {
  const keys = new Set<Bytes>();
  for (const { kv: pair } of versions) {
    if (pair.version === 0) keys.delete(pair.key);
    else if (pair.key !== '') keys.add(pair.key); // the empty key only marks a bumped revision
  }
  return keys.size;
}
