/**
 * Locks a keep file for one process, as etcd locks its data directory. Node.js has no lock that ends with its process, so each
 * process creates a lock file with its own id and start time, and only then looks for other lock files: of two that start at once,
 * at most one continues. The lock file of a dead process is removed, which is safe because no other process can ever use that name.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { FileError } from './outputFiles.ts';

/**
 * A process's start time in any unit, which tells it from a later process with the same id. undefined: there is no such process.
 */
type StartTime = (pid: number) => string | undefined;

/**
 * Throws {@link FileError} if another process holds the lock, or the lock file cannot be created.
 * @returns releases the lock
 */
export function acquireFileLock(path: string, self = process.pid, startTimeOf: StartTime = processStartTime): () => void {
  const folder = dirname(path);
  const nameOf = (pid: number, startTime: string) => `${basename(path)}.${pid}-${startTime}.lock`;
  const own = nameOf(self, startTimeOf(self) ?? '');
  const release = () => rmSync(join(folder, own), { force: true });
  try {
    writeFileSync(join(folder, own), '', { flag: 'wx' });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException; // node:fs throws nothing else
    if (code === 'EEXIST') throw lockedError(path, self, own);
    throw new FileError(`${path}: ${message}`);
  }
  for (const name of readdirSync(folder)) {
    const pid = Number(/\.(\d+)-\w*\.lock$/.exec(name)?.[1]);
    if (name === own || !name.startsWith(`${basename(path)}.${pid}-`)) continue;
    if (name === nameOf(pid, startTimeOf(pid) ?? 'gone')) {
      release();
      throw lockedError(path, pid, name);
    }
    rmSync(join(folder, name), { force: true });
  }
  return release;
}

function lockedError(path: string, pid: number, lockFile: string): FileError {
  return new FileError(`${path} is kept by process ${pid} (lock file ${lockFile})`);
}

function processStartTime(pid: number): string | undefined {
  try {
    process.kill(pid, 0); // sends nothing
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return undefined;
  }
  try {
    // The name, in parentheses, may contain spaces. After it come the state and, as the twentieth field, the start time.
    const fields = readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ').at(-1)?.split(' ');
    return fields?.[0] === 'Z' ? undefined : fields?.[19]; // a zombie was killed, but its parent has not reaped it yet
  } catch {
    return ''; // not Linux: only the process id is compared
  }
}
