/**
 * Writes the keep file of `serve --keep`: every applied entry is appended and synced before any client gets a response. When the
 * log has outgrown the store, the file is replaced atomically by a snapshot. docs/durability.md has the guarantees.
 */
import { closeSync, fdatasyncSync, fstatSync, ftruncateSync, openSync, renameSync, statSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { assert } from '../../base/index.ts';
import { confStateOf, type Entry, raftEntryAt, raftTermAt } from '../../engine/raft/index.ts';
import { captureState, type Member } from '../../engine/server/index.ts';
import type { Host, InlineRun } from '../../sim/index.ts';
import { encodeHeader, encodeLine, entryRecord, type KeepRecord, snapshotRecords, snapshotSize } from './keepFormat.ts';
import { attempt, FileError, followLinks, messageOf, replaceFile, syncFolder } from './outputFiles.ts';

/** Entries after the snapshot, at most: bounds the replay at startup. */
const MAX_ENTRIES = 50_000;
/** The file has at most twice the bytes of a snapshot of the store, plus this many. */
const SLACK_BYTES = 1024 * 1024;
/** A measurement of the store leads to a rewrite from this share of the limit on, so that measurements stay far apart. */
const REWRITE_SHARE = 0.75;
/** Lines are collected up to this size for one write. */
const WRITE_BYTES = 1024 * 1024;

/** Both methods throw {@link FileError}. After a failure the keeper is closed, and the file holds all that was persisted before. */
export interface KeepWriter {
  /** Writes and syncs what the member has applied since the last call. The first call of each generation replaces the file. */
  persist(member: Member, generation?: number): void;
  close(): void;
}

/** The end of the file: its size in bytes, its number of lines, and the checksum of the last one. */
interface Tail {
  readonly size: number;
  readonly lines: number;
  readonly crc: number;
}

/**
 * The running member that has applied the most entries, in the latest generation (`KernelMember.generation`). Every response of
 * that cluster came from a state no newer than its own.
 *
 * @param earlier processes that count too, although they may have ended
 */
export function newestMember({ hosts, kernel }: InlineRun, earlier: readonly Host[] = []): Member | undefined {
  let newest: Member | undefined;
  for (const { member, config } of [...hosts.values(), ...earlier]) {
    if (config.generation === kernel.membership.generation && member.appliedIndex > (newest?.appliedIndex ?? -1)) newest = member;
  }
  return newest;
}

/**
 * Returns a function that persists the run, to be called after each advance. A member that shuts down can respond and exit within
 * one advance, so the members that ran before it count too.
 */
export function createRunPersister(run: InlineRun, writer: KeepWriter): () => void {
  let earlier: readonly Host[] = [];
  return () => {
    const member = newestMember(run, earlier);
    earlier = [...run.hosts.values()];
    if (member !== undefined) writer.persist(member, run.kernel.membership.generation);
  };
}

/** @param warn called when the file had to be written again because another program changed it */
export function createKeepWriter(path: string, warn: (message: string) => void = () => undefined): KeepWriter {
  let target = followLinks(path);
  let file: number | undefined;
  let tail: Tail = { size: 0, lines: 0, crc: 0 };
  let snapshotIndex = 0;
  let savedIndex = 0;
  let savedGeneration = 0;
  let savedMember: Member | undefined;
  /** The size limit, and the compaction that had finished when the store was measured for it. */
  let limit = { bytes: 0, compaction: 0 };

  function writeChanges(member: Member, generation: number): void {
    const isNewCluster = generation !== savedGeneration;
    if (!isNewCluster && member.appliedIndex < savedIndex) return; // the members that were ahead have stopped
    const entries = file === undefined || isNewCluster ? undefined : appliedEntriesAfter(member, savedIndex);
    if (entries?.length === 0 || !recreateIfChanged(member)) {
      if (file !== undefined && entries !== undefined && entries.length > 0) append(file, entries);
      if (entries === undefined || member.appliedIndex - snapshotIndex > MAX_ENTRIES || hasOutgrownStore(member)) rewrite(member);
    }
    savedIndex = member.appliedIndex;
    savedGeneration = generation;
    savedMember = member;
  }

  /**
   * If the path no longer leads to the open file as it was written, the next start would not see an append.
   * @returns whether it rewrote
   */
  function recreateIfChanged(member: Member): boolean {
    if (file === undefined) return false;
    const openStats = fstatSync(file, { bigint: true });
    const found = statSync(path, { bigint: true, throwIfNoEntry: false });
    if (found?.dev === openStats.dev && found.ino === openStats.ino && found.size === BigInt(tail.size)) return false;
    release();
    target = followLinks(path);
    const backupPath = `${target}.replaced-${Date.now()}`;
    if (found !== undefined) renameSync(target, backupPath);
    rewrite(member);
    const change = found === undefined ? 'deleted or moved' : `changed by another program (its version is in ${backupPath})`;
    warn(`${path} was ${change}, and has been written again from the running store`);
    return true;
  }

  function append(fd: number, entries: readonly Entry[]): void {
    try {
      const written = writeRecords(fd, tail, entries.map(entryRecord));
      // A failed sync is not retried: the system may have dropped the data, and would then report success.
      fdatasyncSync(fd);
      // The header follows the sync, so it never counts a line that a power loss can take. The next sync covers it.
      writeHeader(fd, written);
      tail = written;
    } catch (error) {
      attempt(() => ftruncateSync(fd, tail.size)); // if this fails too, the next start drops the torn line
      throw error;
    }
  }

  /** Measuring costs O(versions), so it happens only when the file has reached its limit or a compaction has shrunk the store. */
  function hasOutgrownStore(member: Member): boolean {
    if (tail.size <= limit.bytes && member.kv.finishedCompactRevision === limit.compaction) return false;
    measure(member);
    return tail.size > limit.bytes * REWRITE_SHARE;
  }

  function measure(member: Member): void {
    limit = { bytes: 2 * snapshotSize(captureState(member)) + SLACK_BYTES, compaction: member.kv.finishedCompactRevision };
  }

  function rewrite(member: Member): void {
    const { raft, appliedIndex: index } = member;
    const term = raftTermAt(raft, index);
    assert(term !== undefined, 'the term of the last applied entry is known', { index });
    const snapshot = { index, term, confState: confStateOf(raft), data: '' };
    const records = snapshotRecords({ type: 'snapshot', snapshot, state: captureState(member) }, member.config.options ?? {});
    release(); // Windows cannot rename over an open file
    replaceFile(target, `${target}.next`, (next) => {
      tail = writeRecords(next, { size: encodeHeader(0).length, lines: 1, crc: 0 }, records);
      writeHeader(next, tail);
    });
    syncFolder(dirname(target));
    file = openSync(target, 'r+');
    snapshotIndex = index;
    measure(member);
  }

  function release(): void {
    const open = file;
    file = undefined;
    if (open !== undefined) closeSync(open);
  }

  function guarded(operation: () => void): void {
    try {
      operation();
    } catch (error) {
      attempt(release);
      const isSystemError = error instanceof Error && 'code' in error;
      throw isSystemError ? new FileError(`cannot write ${path}: ${messageOf(error)}`) : error;
    }
  }

  return {
    persist: (member, generation = 0) => guarded(() => writeChanges(member, generation)),
    close: () =>
      guarded(() => {
        if (savedMember !== undefined) recreateIfChanged(savedMember);
        if (file !== undefined) fdatasyncSync(file);
        release();
      }),
  };
}

/** @returns undefined if the member's log no longer has all of them */
function appliedEntriesAfter({ raft, appliedIndex }: Member, index: number): readonly Entry[] | undefined {
  const entries: Entry[] = [];
  for (let next = index + 1; next <= appliedIndex; next++) {
    const entry = raftEntryAt(raft, next);
    if (entry === undefined) return undefined;
    entries.push(entry);
  }
  return entries;
}

/** Writes records at the tail, and returns the new tail. */
function writeRecords(file: number, tail: Tail, records: Iterable<KeepRecord>): Tail {
  let { size, lines, crc } = tail;
  let pending = '';
  for (const record of records) {
    const encoded = encodeLine(record, crc);
    pending += encoded.line;
    crc = encoded.crc;
    lines++;
    if (pending.length < WRITE_BYTES) continue;
    size += writeAt(file, pending, size);
    pending = '';
  }
  size += writeAt(file, pending, size);
  return { size, lines, crc };
}

function writeHeader(file: number, { lines }: Tail): void {
  writeAt(file, encodeHeader(lines), 0);
}

/** @returns the number of bytes */
function writeAt(file: number, text: string, position: number): number {
  const bytes = Buffer.from(text);
  for (let done = 0; done < bytes.length;) done += writeSync(file, bytes, done, bytes.length - done, position + done);
  return bytes.length;
}
