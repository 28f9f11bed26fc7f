/**
 * Encodes and decodes the snapshot files that `snapshot save` downloads and that a new cluster can be restored from. The format
 * is etcdscope's own; real etcd snapshots are bbolt databases.
 *
 *     "etcdscope snapshot 1\n"    magic string
 *     4 bytes, big endian         length of the JSON
 *     JSON in UTF-8               the {@link StateSnapshot}; bytes of keys, values and names as code points U+0000 … U+00FF
 *     32 bytes                    SHA-256 of everything before, as at the end of etcd's
 */
import { type Bytes, bigEndian32, fail, hexEncode, ok, type Result, sha256, utf8Decode, utf8Encode } from '../../../base/index.ts';
import type { StateSnapshot } from '../stateMachine/stateSnapshot.ts';
import { findInvalidPath } from './validateSnapshot.ts';

const MAGIC: Bytes = 'etcdscope snapshot 1\n';
const BODY_AT = MAGIC.length + 4;
/** Size of the SHA-256 checksum at the end of the file. */
export const HASH_SIZE = 32;
const PAGE_SIZE = 512;
/** The magic number in the first page of a bbolt database, which is the format of real etcd snapshots. */
const DATABASE_MAGIC: Bytes = '\xed\xda\x0c\xed';
const DATABASE_MAGIC_AT = 16;

/** Why a file is invalid, and where. Positions and sizes are in bytes. */
export type SnapshotFileError =
  /** The file has another format. `firstBytes` holds its first bytes; `isDatabase` is set for a real etcd database. */
  | { readonly code: 'foreign'; readonly firstBytes: Bytes; readonly isDatabase: boolean }
  /** The length field at `at` implies a file size of `declared`, but the actual size is `size`. */
  | { readonly code: 'size'; readonly at: number; readonly declared: number; readonly size: number }
  /** The checksum stored at `at` (`declared`) differs from the computed one (`computed`). Both are in hex. */
  | { readonly code: 'hash'; readonly at: number; readonly declared: string; readonly computed: string }
  /** The checksum is correct but the state is invalid. `path` names the first invalid value. */
  | { readonly code: 'state'; readonly path: string };

/**
 * Encodes a state as a snapshot file.
 *
 * @param padToPages pads the JSON with spaces so that the file is whole pages plus the checksum, as etcd's own client requires
 */
export function encodeSnapshotFile(state: StateSnapshot, padToPages = false): Bytes {
  const text = utf8Encode(JSON.stringify(state));
  const missing = padToPages ? (PAGE_SIZE - ((BODY_AT + text.length) % PAGE_SIZE)) % PAGE_SIZE : 0;
  const body = text + ' '.repeat(missing);
  const content = MAGIC + bigEndian32(body.length) + body;
  return content + sha256(content);
}

/** Decodes a snapshot file. The contents are parsed only after the checksum has been verified. */
export function decodeSnapshotFile(file: Bytes): Result<StateSnapshot, SnapshotFileError> {
  if (!file.startsWith(MAGIC)) {
    const isDatabase = file.slice(DATABASE_MAGIC_AT, DATABASE_MAGIC_AT + DATABASE_MAGIC.length) === DATABASE_MAGIC;
    return fail({ code: 'foreign', firstBytes: file.slice(0, MAGIC.length), isDatabase });
  }
  const hashAt = file.length - HASH_SIZE;
  const length = file.slice(MAGIC.length, BODY_AT);
  const declared = BODY_AT + readUint32(length) + HASH_SIZE;
  if (length.length < 4 || declared !== file.length) return fail({ code: 'size', at: MAGIC.length, declared, size: file.length });
  const hash = sha256(file.slice(0, hashAt));
  if (hash !== file.slice(hashAt))
    return fail({ code: 'hash', at: hashAt, declared: hexEncode(file.slice(hashAt)), computed: hexEncode(hash) });
  return readState(file.slice(BODY_AT, hashAt));
}

/** A short id for a file: the last 8 hex digits of its checksum. */
export function snapshotFileId(file: Bytes): string {
  return hexEncode(file.slice(-4));
}

function readUint32(bytes: Bytes): number {
  let value = 0;
  for (let i = 0; i < bytes.length; i++) value = value * 256 + bytes.charCodeAt(i);
  return value;
}

function readState(body: Bytes): Result<StateSnapshot, SnapshotFileError> {
  let state: unknown;
  try {
    state = JSON.parse(utf8Decode(body));
  } catch {
    return fail({ code: 'state', path: '' });
  }
  const path = findInvalidPath(state);
  return path === undefined ? ok(state as StateSnapshot) : fail({ code: 'state', path }); // validated above
}
