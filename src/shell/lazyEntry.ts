/** Entry point of the lazy-loaded part of the shell. */
import type { Bytes } from '../base/index.ts';
import type { ScriptShell, Scripts, SharedFiles } from '../console/index.ts';
import type { MissingValues } from './rewrite/missingPrograms.ts';
import { ScriptRun } from './scriptRun.ts';
import { SessionState } from './session/sessionState.ts';
import type { Clock } from './system/clock.ts';
import { FileMirror } from './system/fileMirror.ts';
import { readBytes } from './system/fileSystem.ts';

export interface ScriptsOptions {
  /** Emits the hint about a missing program even if its stderr is redirected. */
  readonly reportsHiddenErrors?: boolean;
  /** The files of a manual challenge, which replace the session's own. */
  readonly sharedFiles?: SharedFiles | undefined;
}

export interface LoadedShell extends ScriptShell, Pick<Scripts, 'save' | 'read' | 'hasFolder' | 'hasUserData'> {
  /** See `Scripts.fork`. The arguments are those of {@link createBash}. */
  fork(functions: Set<string>, missingValues: MissingValues): LoadedShell;
}

/**
 * @param functions names of the functions defined so far; the shell adds to it
 * @param missingValues variables and files left empty by missing programs; the shell adds to it
 * @param files saved before the shell was loaded
 */
export function createBash(
  functions: Set<string>,
  missingValues: MissingValues,
  files: readonly (readonly [path: string, data: Bytes, written: Date])[],
  clock: Clock,
  { reportsHiddenErrors = false, sharedFiles }: ScriptsOptions,
): LoadedShell {
  const session = new SessionState(functions, missingValues, clock);
  session.reportsHiddenErrors = reportsHiddenErrors;
  session.mirror = sharedFiles && new FileMirror(session.fs, sharedFiles);
  for (const [path, data, mtime] of files) session.save(path, data, mtime);
  return shellOf(session);
}

function shellOf(session: SessionState): LoadedShell {
  return {
    fork: (functions, missingValues) => shellOf(session.fork(functions, missingValues)),
    createPasteChecker: (env) => session.createPasteChecker(env),
    hasOptionsOrTraps: () => session.hasRules(),
    hasJobs: () => session.jobs.running().length > 0,
    isBusy: () => session.jobs.running().some(({ program }) => program.waiting() === undefined),
    endJobs: () => session.jobs.end(),
    run: (script, target, io) => new ScriptRun(session, script, target, io),
    save: (path, data) => session.save(path, data),
    hasFolder: (path) => session.diskAt(session.folder).hasFolder(path),
    hasUserData: () => session.functions.size > 0 || (session.mirror === undefined && session.fs.userPaths().length > 0),
    read: (path) => readBytes(session.fs, session.folder, path),
  };
}
