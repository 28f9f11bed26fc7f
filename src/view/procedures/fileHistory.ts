/**
 * The operator's files as plain data, which autosave stores. Deleted files stay, so that a branch from an earlier time has them.
 */
import type { Bytes } from '../../base/index.ts';
import type { SimTime } from '../../sim/index.ts';
import type { FileTree } from './dataDirectory.ts';

export interface FileRecord {
  readonly path: string;
  /** The latest contents; null for a directory. */
  readonly data: Bytes | null;
  readonly createdAt: SimTime;
  readonly deletedAt?: SimTime | undefined;
}

/** New contents by path; undefined deletes the path. */
export type FileChanges = ReadonlyMap<string, Bytes | null | undefined>;

export const MAX_FILES_MIB = 8;
/** Counted for each record, which limits their number. */
const BLOCK_SIZE = 4096;

export function currentFiles(history: readonly FileRecord[]): FileTree {
  return new Map(history.flatMap(({ path, data, deletedAt }) => (deletedAt === undefined ? [[path, data] as const] : [])));
}

/** Undefined if the files would exceed the limit, even without the deleted ones. */
export function withChanges(history: readonly FileRecord[], changes: FileChanges, now: SimTime): readonly FileRecord[] | undefined {
  const existing = currentFiles(history);
  const next = history.map((record) => {
    if (record.deletedAt !== undefined || !changes.has(record.path)) return record;
    const data = changes.get(record.path);
    return data === undefined ? { ...record, deletedAt: now } : { ...record, data };
  });
  for (const [path, data] of changes) if (data !== undefined && !existing.has(path)) next.push({ path, data, createdAt: now });
  return [next, next.filter(({ deletedAt }) => deletedAt === undefined)].find(
    (records) => records.reduce((size, { data }) => size + BLOCK_SIZE + (data?.length ?? 0), 0) <= MAX_FILES_MIB * 2 ** 20,
  );
}

/** The history of a branch that begins at `end`. */
export function filesBefore(history: readonly FileRecord[], end: SimTime): readonly FileRecord[] {
  return history
    .filter(({ createdAt }) => createdAt < end)
    .map((record) => ((record.deletedAt ?? 0) < end ? record : { ...record, deletedAt: undefined }));
}
