/** The version log: all stored versions in write order, in copy-on-write chunks, with skip pointers for historical reads. */
import { assert } from '../../base/index.ts';
import type { KeyValue } from './types.ts';

/**
 * A copy-on-write token, compared by identity. A store may mutate only nodes that carry its token. Cloning gives both stores new
 * tokens, so each copies a shared node before changing it.
 */
export type Owner = Record<string, never>;

/** The position of a version that does not exist. */
export const NO_POSITION = -1;

/**
 * One immutable change of one key. A key's versions form a list from newest to oldest, linked by log positions instead of
 * references, so compaction can drop old versions without touching newer ones: a missing position ends the list. `jump` is a skip
 * pointer that finds any revision among n versions in O(log n) steps (Myers, "An applicative random-access stack", 1983).
 */
export interface Version {
  /** A tombstone if `kv.version` is 0. Its main revision is `kv.modRevision`. */
  readonly kv: KeyValue;
  /** Place among the changes of its main revision, from 0. */
  readonly sub: number;
  readonly position: number;
  /** Position of the key's version before this one. */
  readonly previous: number;
  /** Position of the version `span` steps back. */
  readonly jump: number;
  readonly span: number;
  /** `span` of the version at `jump`; 0 if there is none, or if it is where jumps end. */
  readonly jumpSpan: number;
}

/** A run of versions in the order of positions. */
interface VersionChunk {
  readonly owner: Owner;
  readonly versions: Version[];
  /** Cached digest of the versions. Cleared when they change. */
  digest: string | undefined;
}

/**
 * All stored versions in write order. Positions have gaps after a compaction and are never reused: a link to a dropped version
 * would otherwise lead to some other key's.
 */
export interface VersionLog {
  /** The owner that may mutate `chunks` and `firstPositions`. */
  owner: Owner;
  chunks: VersionChunk[];
  /** firstPositions[i] is the position of the first version of chunks[i]. */
  firstPositions: number[];
  nextPosition: number;
}

/** Maximum number of versions in a chunk. After a clone, a write copies one chunk and the chunk list instead of every version. */
export const CHUNK_SIZE = 256;

export function createVersionLog(owner: Owner): VersionLog {
  return { owner, chunks: [], firstPositions: [], nextPosition: 0 };
}

/** Returns a copy that shares every chunk, and the chunk list until either side changes it. Both stores must take new owners. */
export function cloneVersionLog(log: VersionLog): VersionLog {
  return { owner: log.owner, chunks: log.chunks, firstPositions: log.firstPositions, nextPosition: log.nextPosition };
}

/** Estimates a version's size in etcd's storage format: a 17-byte revision key, the key and value, and the numeric fields. */
export function storedSizeOf({ kv }: Pick<Version, 'kv'>): number {
  return 17 + kv.key.length + kv.value.length + (kv.version === 0 ? 3 : 16);
}

/** True for a deletion. */
export function isTombstone(version: Version): boolean {
  return version.kv.version === 0;
}

/**
 * Appends a change of a key whose newest version so far is `newest`.
 *
 * @param oldest the oldest readable revision; skip pointers never jump over a version at or below it
 */
export function appendVersion(
  log: VersionLog,
  owner: Owner,
  newest: Version | undefined,
  kv: KeyValue,
  sub: number,
  oldest: number,
): Version {
  const version = linkVersion(log, newest, kv, sub, oldest);
  log.nextPosition++;
  ownChunkList(log, owner);
  const last = log.chunks.length - 1;
  const chunk = log.chunks[last];
  if (chunk === undefined || chunk.versions.length >= CHUNK_SIZE) {
    log.chunks.push({ owner, versions: [version], digest: undefined });
    log.firstPositions.push(version.position);
  } else if (chunk.owner === owner) {
    chunk.versions.push(version);
    chunk.digest = undefined;
  } else {
    const versions = chunk.versions.slice();
    versions.push(version);
    log.chunks[last] = { owner, versions, digest: undefined };
  }
  return version;
}

/** The version at a position, or undefined if there never was one or it has been compacted. */
export function versionAt(log: VersionLog, position: number): Version | undefined {
  if (position < 0) return undefined;
  const at = chunkOf(log, position);
  const chunk = log.chunks[at];
  if (chunk === undefined) return undefined;
  const { versions } = chunk;
  // Where nothing was dropped from the chunk, the offset is known.
  const dense = versions[position - (log.firstPositions[at] ?? 0)];
  if (dense?.position === position) return dense;
  let low = 0;
  let high = versions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((versions[middle] as Version).position < position)
      low = middle + 1; // middle < versions.length
    else high = middle;
  }
  const found = versions[low];
  return found?.position === position ? found : undefined;
}

/** The newest version with main revision <= `revision`, from `newest` back; undefined if there is none. */
export function versionAtRevision(log: VersionLog, newest: Version, revision: number): Version | undefined {
  let version = newest;
  while (version.kv.modRevision > revision) {
    const far = version.jump === version.previous ? undefined : versionAt(log, version.jump);
    // Jump only to a version that is still too new. Any other jump could pass over the answer.
    if (far !== undefined && far.kv.modRevision > revision) version = far;
    else {
      const near = versionAt(log, version.previous);
      if (near === undefined) return undefined;
      version = near;
    }
  }
  return version;
}

/** Visits the versions with main revision >= `from` in order, until `visit` returns false. */
export function visitVersionsFrom(log: VersionLog, from: number, visit: (version: Version) => boolean): void {
  let low = 0;
  let high = log.chunks.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (firstOf(log, middle).kv.modRevision < from) low = middle + 1;
    else high = middle;
  }
  // The previous chunk may end with versions in range.
  for (let i = Math.max(0, low - 1); i < log.chunks.length; i++) {
    const { versions } = chunkAt(log, i);
    // Searching from the end is quick for the newest revisions, which most callers want.
    const start = i < low ? versions.findLastIndex(({ kv }) => kv.modRevision < from) + 1 : 0;
    for (let j = start; j < versions.length; j++) if (!visit(versions[j] as Version)) return; // j < length
  }
}

/** The result of one bounded step of a compaction sweep. */
export interface SweepStep {
  /** Number of versions scanned. */
  readonly visited: number;
  /** The position at which the next step begins; undefined at the end of the sweep. */
  readonly next: number | undefined;
}

/**
 * Scans the chunk that holds the first version at or after `position`, and drops the versions with main revision <= `through` for
 * which `keep` returns false. Touches at most one chunk.
 */
export function sweepChunk(
  log: VersionLog,
  owner: Owner,
  position: number,
  through: number,
  keep: (version: Version) => boolean,
): SweepStep {
  const at = chunkOf(log, position);
  const chunk = log.chunks[at];
  if (chunk === undefined) return { visited: 0, next: undefined };
  // Versions before `position` are skipped: `replaceChunk` can merge chunks, and `keep` hashes what it sees, so it must see each
  // only once.
  const remaining: Version[] = [];
  let visited = 0;
  let reachedEnd = false;
  for (const version of chunk.versions) {
    if (reachedEnd || version.kv.modRevision > through) {
      reachedEnd = true;
      remaining.push(version);
    } else if (version.position < position) remaining.push(version);
    else {
      visited++;
      if (keep(version)) remaining.push(version);
    }
  }
  // Read before `replaceChunk`, which may remove this chunk and renumber the rest.
  const next = reachedEnd ? undefined : log.firstPositions[at + 1];
  if (remaining.length < chunk.versions.length) replaceChunk(log, owner, at, remaining);
  return { visited, next };
}

/** The versions of the newest main revision, in order. */
export function newestVersions(log: VersionLog): Version[] {
  const newest: Version[] = [];
  for (let i = log.chunks.length - 1; i >= 0; i--) {
    const { versions } = chunkAt(log, i);
    for (let j = versions.length - 1; j >= 0; j--) {
      const version = versions[j] as Version; // j < length
      if (newest[0] !== undefined && version.kv.modRevision !== newest[0].kv.modRevision) return newest.reverse();
      newest.push(version);
    }
  }
  return newest.reverse();
}

/** All stored versions, in order. */
export function listVersions(log: VersionLog): Version[] {
  const all: Version[] = [];
  for (const { versions } of log.chunks) all.push(...versions); // `flatMap` is many times slower
  return all;
}

/** One digest for each chunk, computed once as long as the chunk does not change. */
export function chunkDigests(log: VersionLog, digest: (versions: readonly Version[]) => string): string[] {
  return log.chunks.map((chunk) => {
    chunk.digest ??= digest(chunk.versions);
    return chunk.digest;
  });
}

/** Links a new version into a skew-binary list: two equal spans of length n at the head combine into one of 2n + 1. */
function linkVersion(log: VersionLog, newest: Version | undefined, kv: KeyValue, sub: number, oldest: number): Version {
  const position = log.nextPosition;
  if (newest === undefined) return { kv, sub, position, previous: NO_POSITION, jump: NO_POSITION, span: 1, jumpSpan: 0 };
  if (newest.kv.modRevision <= oldest) {
    return { kv, sub, position, previous: newest.position, jump: newest.position, span: 1, jumpSpan: 0 };
  }
  if (newest.span !== newest.jumpSpan) {
    return { kv, sub, position, previous: newest.position, jump: newest.position, span: 1, jumpSpan: newest.span };
  }
  // If the jump target was compacted, so were all older versions, and the list ends there.
  const jumpTarget = versionAt(log, newest.jump);
  const span = 2 * newest.span + 1;
  return {
    kv,
    sub,
    position,
    previous: newest.position,
    jump: jumpTarget?.jump ?? NO_POSITION,
    span,
    jumpSpan: jumpTarget?.jumpSpan ?? 0,
  };
}

/** Number of the last chunk that begins at or before `position`; 0 if all begin later. */
function chunkOf(log: VersionLog, position: number): number {
  const { firstPositions } = log;
  const last = firstPositions.length - 1;
  const lastFirst = firstPositions[last];
  if (lastFirst === undefined || position >= lastFirst) return Math.max(0, last);
  // The newest chunks are full: count back from the end, then check.
  const guess = last - Math.ceil((lastFirst - position) / CHUNK_SIZE);
  // Both indexes are in range, because `guess` is less than `last`.
  if (guess >= 0 && (firstPositions[guess] as number) <= position && position < (firstPositions[guess + 1] as number)) return guess;
  let low = 0;
  let high = last;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if ((firstPositions[middle] as number) <= position)
      low = middle; // middle <= last
    else high = middle - 1;
  }
  return low;
}

function replaceChunk(log: VersionLog, owner: Owner, at: number, versions: Version[]): void {
  ownChunkList(log, owner);
  const first = versions[0];
  const before = log.chunks[at - 1];
  if (first === undefined) {
    log.chunks.splice(at, 1);
    log.firstPositions.splice(at, 1);
  } else if (before !== undefined && before.versions.length + versions.length <= CHUNK_SIZE / 2) {
    // Merge sparse neighbours, so that the chunk list shrinks with the log.
    log.chunks.splice(at - 1, 2, { owner, versions: before.versions.concat(versions), digest: undefined });
    log.firstPositions.splice(at, 1);
  } else {
    log.chunks[at] = { owner, versions, digest: undefined };
    log.firstPositions[at] = first.position;
  }
}

function ownChunkList(log: VersionLog, owner: Owner): void {
  if (log.owner === owner) return;
  log.chunks = log.chunks.slice();
  log.firstPositions = log.firstPositions.slice();
  log.owner = owner;
}

function chunkAt(log: VersionLog, index: number): VersionChunk {
  const chunk = log.chunks[index];
  assert(chunk !== undefined, 'a chunk number lies inside the log', { index });
  return chunk;
}

function firstOf(log: VersionLog, index: number): Version {
  const first = chunkAt(log, index).versions[0];
  assert(first !== undefined, 'a chunk is never empty', { index });
  return first;
}
