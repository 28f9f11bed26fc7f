/**
 * Version 2 of the keep file: JSON lines with chained CRC-32 checksums (docs/formats.md). A header, a snapshot, the snapshot's key
 * versions in batches, then one line for each entry applied since.
 */
import { crc32 } from 'node:zlib';
import type { Bytes, Id64 } from '../../base/index.ts';
import type { StoredVersion } from '../../engine/kv/index.ts';
import { type Entry, type EntryType, makeEntry, type Snapshot } from '../../engine/raft/index.ts';
import type { ServerOptions, StateSnapshot } from '../../engine/server/index.ts';
import { freshScenario } from '../../sim/index.ts';
import type { CommittedLog, SnapshotRecord } from './rebuildStore.ts';

/** The header is overwritten in place, so its line count has a fixed width. */
const COUNT_DIGITS = 12;
/** A line of versions ends once it has reached this many bytes. */
const BATCH_BYTES = 64 * 1024;
/** Bytes of a version apart from its key and value, about. */
const VERSION_OVERHEAD = 64;
const CHECKSUM_FIELD = /,"crc":"[0-9a-f]{8}"\}/;

/** Key and value are in base64. */
type VersionRow = readonly [key: string, value: string, create: number, mod: number, version: number, lease: Id64, sub: number];

export type KeepRecord =
  | {
      readonly type: 'snapshot';
      readonly snapshot: Snapshot;
      readonly options: ServerOptions;
      /** Without its key versions: `versionCount` of them follow. */
      readonly state: StateSnapshot;
      readonly versionCount: number;
    }
  | { readonly type: 'versions'; readonly rows: readonly VersionRow[] }
  | { readonly type: 'entry'; readonly index: number; readonly term: number; readonly entryType: EntryType; readonly data: string };

/** Parses the lines after the header, for one version of the format. Each method throws an Error that describes the damage. */
export interface KeepParser {
  /** How many lines are known to have been written, the header included. */
  readonly writtenLines: number;
  add(line: string): void;
  /** Whether a last line without a newline can be an interrupted append. If not, it is passed to {@link add}. */
  isTorn(line: string): boolean;
  /** Whether the next line belongs to an append that a power loss interrupted. If so, the file's content ends before it. */
  hasHole?(line: string): boolean;
  finish(): CommittedLog;
}

/**
 * A record as a line, with its checksum.
 * @param previous the checksum of the line before; 0 for the header and the snapshot
 */
export function encodeLine(record: object, previous: number): { readonly line: string; readonly crc: number } {
  const body = JSON.stringify(record).slice(0, -1);
  const crc = crc32(body, previous);
  return { line: `${body}${checksumField(crc)}\n`, crc };
}

export function encodeHeader(lineCount: number): string {
  return encodeLine({ format: 'etcdscope kept 2', lines: String(lineCount).padStart(COUNT_DIGITS, '0') }, 0).line;
}

export function* snapshotRecords({ snapshot, state }: SnapshotRecord, options: ServerOptions): Generator<KeepRecord> {
  const { versions } = state.kv;
  yield { type: 'snapshot', snapshot, options, state: withVersions(state, []), versionCount: versions.length };
  let rows: VersionRow[] = [];
  let bytes = 0;
  for (const version of versions) {
    const { key, value, createRevision, modRevision, lease } = version.kv;
    rows.push([toBase64(key), toBase64(value), createRevision, modRevision, version.kv.version, lease, version.sub]);
    bytes += versionSize(version);
    if (bytes < BATCH_BYTES) continue;
    yield { type: 'versions', rows };
    rows = [];
    bytes = 0;
  }
  if (rows.length > 0) yield { type: 'versions', rows };
}

export function entryRecord({ index, term, type, data = '' }: Entry): KeepRecord {
  return { type: 'entry', index, term, entryType: type, data: toBase64(data) };
}

/** About how many bytes {@link snapshotRecords} takes, without encoding keys and values. */
export function snapshotSize(state: StateSnapshot): number {
  const rest = JSON.stringify(withVersions(state, [])).length;
  return state.kv.versions.reduce((sum, version) => sum + versionSize(version), rest);
}

export function withVersions(state: StateSnapshot, versions: readonly StoredVersion[]): StateSnapshot {
  return { ...state, kv: { ...state.kv, versions } };
}

/** Throws if the header is damaged. */
export function createParser(header: string): KeepParser {
  const writtenLines = Number(/"lines":"(\d+)"/.exec(header)?.[1]);
  if (`${header}\n` !== encodeHeader(writtenLines)) throw new Error('the header does not match its checksum');
  let crc = 0;
  let lineCount = 1;
  let head: Extract<KeepRecord, { type: 'snapshot' }> | undefined;
  const versions: StoredVersion[] = [];
  const entries: Entry[] = [];
  return {
    writtenLines,
    add(line) {
      lineCount++;
      crc = crc32(line.slice(0, -checksumField(0).length), crc);
      if (!line.endsWith(checksumField(crc)))
        throw new Error('wrong checksum: this line was changed or moved, or one before it is missing');
      const record: KeepRecord = JSON.parse(line); // the checksum shows that encodeLine wrote it, in this position
      if (record.type === 'snapshot') head = record;
      else if (record.type === 'entry')
        entries.push(makeEntry(record.term, record.index, record.entryType, fromBase64(record.data)));
      else for (const row of record.rows) versions.push(decodeVersion(row));
    },
    isTorn: (line) => !CHECKSUM_FIELD.test(line),
    // Blocks that never reached the disk read as zero bytes, which JSON does not contain. The header counts only synced lines.
    hasHole: (line) => lineCount >= writtenLines && line.includes('\0'),
    finish() {
      // A snapshot is complete before the file gets its name, so no crash explains this.
      if (head === undefined || versions.length !== head.versionCount) throw new Error('the file ends inside its snapshot');
      const { snapshot, state, options } = head;
      const base: SnapshotRecord = { type: 'snapshot', snapshot, state: withVersions(state, versions) };
      return { scenario: { ...freshScenario(1, 1), boot: 'etcd', options }, base, entries };
    },
  };
}

function decodeVersion([key, value, createRevision, modRevision, version, lease, sub]: VersionRow): StoredVersion {
  return { sub, kv: { key: fromBase64(key), value: fromBase64(value), createRevision, modRevision, version, lease } };
}

function versionSize({ kv }: StoredVersion): number {
  return Math.ceil(((kv.key.length + kv.value.length) * 4) / 3) + VERSION_OVERHEAD;
}

function checksumField(crc: number): string {
  return `,"crc":"${crc.toString(16).padStart(8, '0')}"}`;
}

function toBase64(bytes: Bytes): string {
  return Buffer.from(bytes, 'latin1').toString('base64');
}

function fromBase64(text: string): Bytes {
  return Buffer.from(text, 'base64').toString('latin1');
}
