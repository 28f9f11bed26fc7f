/** Parses the revision flags of `etcdutl snapshot restore` (etcd-io/etcd:etcdutl/etcdutl/snapshot_command.go). */
import { fail, ok, type Result } from '../../../base/index.ts';
import { MAX_RESTORED_REVISION } from './validateSnapshot.ts';

export interface RestoreOptions {
  /** Added to the snapshot's latest revision; 0 leaves it unchanged. etcdutl: --bump-revision. */
  readonly bumpRevision: number;
  /** Marks all earlier revisions as compacted. Must be set exactly when `bumpRevision` is. etcdutl: --mark-compacted. */
  readonly markCompacted: boolean;
}

/** Revisions stay as they were saved. */
export const NO_BUMP: RestoreOptions = { bumpRevision: 0, markCompacted: false };

/**
 * Parses the flags from user input.
 *
 * @param bump the value of `--bump-revision`; '' if omitted
 * @param latest the snapshot's latest revision
 * @returns the options, or the message that etcdutl prints after `Error: `
 */
export function readRestoreOptions(bump: string, markCompacted: boolean, latest: number): Result<RestoreOptions, string> {
  const bumpRevision = Number(bump);
  const isInteger = /^\d*$/.test(bump);
  // etcd allows up to 2^63. Here revisions are safe integers, and the store needs headroom for later writes.
  if (!isInteger || bumpRevision + latest > MAX_RESTORED_REVISION) {
    const text = JSON.stringify(bump);
    const reason = isInteger ? 'value out of range' : 'invalid syntax';
    return fail(`invalid argument ${text} for "--bump-revision" flag: strconv.ParseUint: parsing ${text}: ${reason}`);
  }
  // etcdutl's message misnames its own flag.
  if (bumpRevision > 0 !== markCompacted) return fail('--mark-compacted required if --revision-bump > 0');
  return ok({ bumpRevision, markCompacted });
}
