/** HashKV: a CRC-32C of the store's history that matches etcd's bit for bit. */
import { type Bytes, fail, ok, type Result, ZERO_ID } from '../../base/index.ts';
import { survivesCompaction } from './compactionRetention.ts';
import { checkRevision } from './range.ts';
import type { Kv } from './state.ts';
import type { HashKvResult, KeyValue, RevisionError } from './types.ts';
import { isTombstone, type Version, visitVersionsFrom } from './versionLog.ts';

/**
 * Computes the hash that is used to compare members: CRC-32C over all pairs up to a revision, in etcd's storage format. For the
 * revision of a recent compaction it returns the hash stored by that compaction, with the previous compact revision. This also
 * applies to revision 0 after `compaction 0`.
 *
 * Raft makes the logs agree, but cannot notice a store that a bug or a bad disk has changed. Comparing hashes at one revision can.
 *
 * @param revision main revision; 0 = the current one
 * @see etcd-io/etcd:server/storage/mvcc/hash.go
 */
export function hashKv(kv: Kv, revision: number): Result<HashKvResult, RevisionError> {
  const stored = kv.compactionHashes.find((hash) => hash.hashRevision === revision);
  if (stored !== undefined) return ok(stored);
  const error = checkRevision(kv, revision);
  if (error !== undefined) return fail(error);
  const hashRevision = revision === 0 ? kv.revision : revision;
  // If no key is live, etcd skips nothing: every version that the last compaction retained is hashed.
  const retentionRevision = hasLiveKey(kv, hashRevision) ? hashRevision : kv.compactRevision;
  let crc = startHash();
  visitVersionsFrom(kv.log, 0, (version) => {
    if (version.kv.modRevision > hashRevision) return false;
    crc = hashVersion(crc, version, kv.compactRevision, () => survivesCompaction(kv, version, retentionRevision));
    return true;
  });
  return ok({ hash: finishHash(crc), compactRevision: kv.compactRevision, hashRevision });
}

function hasLiveKey(kv: Kv, revision: number): boolean {
  let found = false;
  visitVersionsFrom(kv.log, 0, (version) => {
    if (version.kv.modRevision > revision) return false;
    found = !isTombstone(version) && survivesCompaction(kv, version, revision);
    return !found;
  });
  return found;
}

/** The initial CRC, which covers the name of etcd's bucket. */
export function startHash(): number {
  return crcOf(~0, 'key');
}

/** Adds one stored version to the CRC, unless it is at or below the compact revision and `isKept` rejects it. */
export function hashVersion(crc: number, version: Version, compactRevision: number, isKept: () => boolean): number {
  const { modRevision } = version.kv;
  // A compacted version is skipped even if it is still stored, or healthy members would disagree while one is still sweeping.
  if (modRevision <= compactRevision && !isKept()) return crc;
  // etcd before 3.5.16 drops a tombstone at the compact revision, so it is skipped to make all releases agree.
  if (modRevision === compactRevision && isTombstone(version)) return crc;
  return crcOf(crcOf(crc, encodeRevision(version)), encodePair(version.kv));
}

export function finishHash(crc: number): number {
  return ~crc >>> 0;
}

/** etcd's key of a stored pair: main and sub, big endian, with a mark for tombstones (etcd: `revision.go`, BucketKeyToBytes). */
function encodeRevision(version: Version): Bytes {
  return `${uint64(version.kv.modRevision)}_${uint64(version.sub)}${isTombstone(version) ? 't' : ''}`;
}

/** Encodes a pair as mvccpb.KeyValue: fields in numeric order, zero values omitted. */
function encodePair(pair: KeyValue): Bytes {
  // The empty key marks a bumped revision, for which etcd stores an empty record (engine/server/restore/restore.ts).
  if (pair.key === '') return '';
  let out = `\x0a${varint(pair.key.length)}${pair.key}`;
  if (isDeletion(pair)) return out;
  out += `\x10${varint(pair.createRevision)}\x18${varint(pair.modRevision)}\x20${varint(pair.version)}`;
  if (pair.value !== '') out += `\x2a${varint(pair.value.length)}${pair.value}`;
  return pair.lease === ZERO_ID ? out : `${out}\x30${bigVarint(BigInt(`0x${pair.lease}`))}`;
}

function isDeletion(pair: KeyValue): boolean {
  return pair.version === 0;
}

function uint64(value: number): Bytes {
  let out = '';
  let rest = value;
  for (let i = 0; i < 8; i++) {
    out = String.fromCharCode(rest % 256) + out;
    rest = Math.floor(rest / 256);
  }
  return out;
}

function varint(value: number): Bytes {
  let out = '';
  let rest = value;
  for (; rest >= 128; rest = Math.floor(rest / 128)) out += String.fromCharCode((rest % 128) | 128);
  return out + String.fromCharCode(rest);
}

function bigVarint(value: bigint): Bytes {
  let out = '';
  let rest = value;
  for (; rest >= 128n; rest >>= 7n) out += String.fromCharCode(Number(rest & 127n) | 128);
  return out + String.fromCharCode(Number(rest));
}

/** Byte-wise lookup table for CRC-32C (Castagnoli polynomial, reflected). */
const CRC_TABLE: readonly number[] = Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0x82f63b78 : crc >>> 1;
  return crc;
});

function crcOf(crc: number, bytes: Bytes): number {
  let out = crc;
  // The table has an entry for each of the 256 bytes.
  for (let i = 0; i < bytes.length; i++) out = (out >>> 8) ^ (CRC_TABLE[(out ^ bytes.charCodeAt(i)) & 0xff] as number);
  return out;
}
