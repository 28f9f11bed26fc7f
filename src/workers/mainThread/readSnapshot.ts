/** Validates and summarizes a file written by `snapshot save`, before a cluster is restored from it. */
import { type Bytes, decodeForSearch, fail, hasByteOrderMark, octetsOf, ok, type Result, utf8Decode } from '../../base/index.ts';
import {
  countKeys,
  decodeSnapshotFile,
  type SnapshotFileError,
  type StateSnapshot,
  snapshotFileId,
} from '../../engine/server/index.ts';
import { clusterToken } from '../../sim/index.ts';

export { snapshotStatus } from '../../engine/server/index.ts';

export interface SnapshotSummary {
  /** The file's original bytes, without any changes made by an editor. */
  readonly file: Bytes;
  readonly fileId: string;
  readonly revision: number;
  /** -1: never compacted. */
  readonly compactRevision: number;
  /** Number of keys at the latest revision. */
  readonly keyCount: number;
  readonly leaseCount: number;
  /** Authentication is enabled, so clients must log in. */
  readonly hasAuth: boolean;
  /** The --initial-cluster-token of a cluster restored from this file. */
  readonly token: string;
}

/** Why a file cannot be restored. */
export type SnapshotReadError =
  | SnapshotFileError
  /** The file exceeds `maxSize` bytes, the limit for a page. */
  | { readonly code: 'large'; readonly size: number; readonly maxSize: number }
  /** A text editor has changed the file irreversibly. */
  | { readonly code: 'edited'; readonly as: EditedAs };

/** The evidence of editing: a byte-order mark, changed line endings, or binary bytes re-encoded as text. */
export type EditedAs = 'mark' | 'lines' | 'text';

/** File size limit. Each member, the bus and the historian hold their own store: 1.4 GB in total for five members. */
export const MAX_SNAPSHOT_BYTES = 32_000_000;

/** Number of bytes from each end of a file that {@link precheckSnapshot} needs. */
export const PRECHECK_BYTES = 64;

/** The most bytes that a reversible edit adds: a byte-order mark, and line endings in the few bytes outside the JSON. */
const MAX_ADDED_BYTES = 64;

/**
 * Rejects a file from its first and last bytes and its size, because a dropped file may be huge, even with a valid header. Returns
 * undefined if the file is worth reading in full.
 */
export function precheckSnapshot(head: Bytes, tail: Bytes, size: number): SnapshotReadError | undefined {
  const raw = decodeSnapshotFile(head);
  const read = !raw.ok && raw.error.code === 'foreign' ? decodeSnapshotFile(revertEditorChanges(head)) : raw;
  if (raw.ok || read.ok) return undefined; // the head is the whole file
  const { error } = read;
  if (error.code === 'foreign') return diagnose(raw.error, head, tail);
  if (error.code !== 'size') return undefined;
  if (size < error.declared || size > error.declared + MAX_ADDED_BYTES) return diagnose({ ...error, size }, head, tail);
  return size > MAX_SNAPSHOT_BYTES ? { code: 'large', size, maxSize: MAX_SNAPSHOT_BYTES } : undefined;
}

/** Parses a snapshot file. Bytes added by an editor are removed if the hash then matches. */
export function readSnapshot(input: Bytes): Result<SnapshotSummary, SnapshotReadError> {
  const decoded = decodeSnapshotFile(input);
  if (decoded.ok) return ok(summarize(input, decoded.value));
  const file = revertEditorChanges(input);
  const reverted = decodeSnapshotFile(file);
  return reverted.ok ? ok(summarize(file, reverted.value)) : fail(diagnose(decoded.error, input, input.slice(-PRECHECK_BYTES)));
}

function summarize(file: Bytes, { kv, leases, auth }: StateSnapshot): SnapshotSummary {
  const { revision, compactRevision } = kv;
  return {
    file,
    fileId: snapshotFileId(file),
    revision,
    compactRevision,
    keyCount: countKeys(kv),
    leaseCount: leases.length,
    hasAuth: auth.isEnabled,
    token: clusterToken({ naming: 'explorer', snapshot: file }),
  };
}

/** Removes the byte-order mark, CRs and trailing newlines that an editor adds. The embedded JSON contains no newline. */
function revertEditorChanges(file: Bytes): Bytes {
  const plain = file.replace(/^\xef\xbb\xbf/, '').replaceAll('\r\n', '\n');
  const read = decodeSnapshotFile(plain);
  const isLonger = !read.ok && read.error.code === 'size' && read.error.declared < plain.length;
  return isLonger && /^\n+$/.test(plain.slice(read.error.declared)) ? plain.slice(0, read.error.declared) : plain;
}

/** Attributes a decoding error to a text editor if there is evidence for that. */
function diagnose(error: SnapshotFileError, head: Bytes, tail: Bytes): SnapshotReadError {
  const octets = octetsOf(head);
  if (hasByteOrderMark(octets) && decodeForSearch(octets).startsWith('etcdscope snapshot')) return { code: 'edited', as: 'mark' };
  if (/^etcdscope snapshot \d+\r/.test(head)) return { code: 'edited', as: 'lines' };
  const hasGrown = error.code === 'hash' || (error.code === 'size' && error.size > error.declared);
  return hasGrown && isText(tail) ? { code: 'edited', as: 'text' } : error;
}

/** A hash is almost never valid UTF-8. An editor that treats it as text turns each byte above 0x7f into two or three bytes. */
function isText(tail: Bytes): boolean {
  const end = tail
    .slice(-24)
    .replace(/^[\x80-\xbf]+/, '')
    .replaceAll('\xef\xbf\xbd', '\xc3\xbf');
  return /[^\0-\x7f]/.test(end) && !utf8Decode(end).includes('\ufffd');
}
