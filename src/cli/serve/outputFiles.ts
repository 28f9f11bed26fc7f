/** File operations for `--keep` and `--save`: checks at startup, symbolic links, and atomic replacement. */
import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import { UsageError } from '../shared/parseArguments.ts';

/** A file is damaged, locked or cannot be written. Reported in one line, without a pointer to `--help`. */
export class FileError extends UsageError {}

/** Errors that forbid creating or renaming a file in a folder, although the file itself may be writable. */
const NOT_REPLACEABLE = ['EACCES', 'EPERM', 'EBUSY', 'EROFS', 'ENAMETOOLONG'];

/** Errors with which Windows and some network file systems refuse to sync a folder. */
const FOLDER_SYNC_UNSUPPORTED = ['EPERM', 'EISDIR', 'EBADF', 'EINVAL', 'ENOTSUP'];

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? ''; // node:fs throws nothing else
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Throws {@link UsageError} if the file cannot be written. Called at startup, because at exit the run would be lost. */
export function checkWritable(path: string): void {
  try {
    const file = statSync(path, { throwIfNoEntry: false });
    if (file?.isDirectory() === true) throw new UsageError(`${path} is a folder`);
    const folder = dirname(file === undefined ? followLinks(path) : path);
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
      throw new UsageError(`${path}: there is no folder ${folder}`);
    accessSync(file === undefined ? folder : path, constants.W_OK);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`${path}: ${messageOf(error)}`);
  }
}

/** False for a device, a pipe or a socket, which a rename must not replace. */
export function isRegularOrMissing(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() ?? true;
}

/** The path at the end of a chain of symbolic links. Unlike `realpath`, it also resolves a link whose target does not exist yet. */
export function followLinks(path: string): string {
  statSync(path, { throwIfNoEntry: false }); // throws ELOOP on a cycle
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  const target = readlinkSync(path);
  // Not `join`: it would cancel a `..` against a folder that is itself a link.
  return followLinks(isAbsolute(target) ? target : `${dirname(path)}${sep}${target}`);
}

/** Whether two paths that passed {@link checkWritable} name the same file, which need not exist. */
export function isSameFile(a: string, b: string): boolean {
  if (!isRegularOrMissing(a) || !isRegularOrMissing(b)) return false;
  const canonical = (path: string) => join(realpathSync.native(dirname(path)), basename(path));
  return canonical(followLinks(a)) === canonical(followLinks(b));
}

/**
 * Replaces a file atomically: fills a temporary file, syncs it, and renames it over the target. The mode stays, and so does the
 * owner if this process may set it. If this throws, the target is unchanged and the temporary file is removed. The rename is
 * durable only after {@link syncFolder}.
 *
 * @param target not a symbolic link
 * @param temporary in the target's folder; a leftover of that name is removed
 * @param fill writes the whole content to a file descriptor
 */
export function replaceFile(target: string, temporary: string, fill: (file: number) => void): void {
  const old = statSync(target, { throwIfNoEntry: false });
  rmSync(temporary, { force: true });
  const file = openSync(temporary, 'wx', old === undefined ? 0o666 : 0o600);
  try {
    try {
      if (old !== undefined) {
        // Both fail on file systems without owners and modes, such as FAT.
        attempt(() => fchownSync(file, old.uid, old.gid));
        attempt(() => fchmodSync(file, old.mode & 0o7777));
      }
      fill(file);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameSync(temporary, target);
  } catch (error) {
    attempt(() => rmSync(temporary, { force: true }));
    throw error;
  }
}

/** Makes the folder's new and renamed entries survive a power loss, on systems that can sync a folder. */
export function syncFolder(path: string): void {
  let folder: number | undefined;
  try {
    folder = openSync(path, 'r');
    fsyncSync(folder);
  } catch (error) {
    if (!FOLDER_SYNC_UNSUPPORTED.includes(codeOf(error))) throw error;
  } finally {
    attempt(() => folder !== undefined && closeSync(folder)); // it was only read
  }
}

/** Creates a folder with any missing parents, for its owner only, so that they survive a power loss. */
export function createFolder(path: string): void {
  const first = mkdirSync(path, { recursive: true, mode: 0o700 });
  if (first === undefined) return;
  // Absolute paths without links, so that each parent is a prefix of the text.
  const top = realpathSync(first);
  for (let created = realpathSync(path); created.startsWith(top); created = dirname(created)) syncFolder(dirname(created));
}

/** Runs a file operation whose failure changes nothing for the caller. */
export function attempt(operation: () => void): void {
  try {
    operation();
  } catch {
    // The caller continues either way.
  }
}

/**
 * Writes a run file, or falls back to the system's temporary folder.
 * @returns a message for the user; undefined: the run is at `path`
 */
export function saveRun(path: string, run: Buffer): string | undefined {
  const failure = tryWrite(path, run);
  if (failure === undefined) return undefined;
  let folder: string;
  try {
    folder = mkdtempSync(join(tmpdir(), 'etcdscope-'));
  } catch (error) {
    return `no run was saved: ${path}: ${failure}; ${messageOf(error)}`;
  }
  const fallback = join(folder, basename(path));
  const secondFailure = tryWrite(fallback, run);
  if (secondFailure === undefined) return `${path}: ${failure}: the run is in ${fallback}`;
  attempt(() => rmSync(folder, { recursive: true }));
  return `no run was saved: ${path}: ${failure}; ${fallback}: ${secondFailure}`;
}

/** @returns the reason of a failure */
function tryWrite(path: string, content: Buffer): string | undefined {
  try {
    if (!isRegularOrMissing(path) || !tryReplace(followLinks(path), content)) writeFileSync(path, content);
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** @returns false if the file can only be written in place: its folder is read-only, or it is mounted into a container */
function tryReplace(target: string, content: Buffer): boolean {
  try {
    replaceFile(target, `${target}.${process.pid}.next`, (file) => writeFileSync(file, content));
    attempt(() => syncFolder(dirname(target)));
    return true;
  } catch (error) {
    if (NOT_REPLACEABLE.includes(codeOf(error))) return false;
    throw error;
  }
}
