/** Entry point of the lazy-loaded part of the shell. */
import type { Bytes } from '../base/index.ts';
import type { ScriptShell, Scripts } from '../console/index.ts';
import type { MissingValues } from './rewrite/missingPrograms.ts';
import { ScriptRun } from './scriptRun.ts';
import { SessionState } from './session/sessionState.ts';
import type { Clock } from './system/clock.ts';
import { readBytes } from './system/fileSystem.ts';

/**
 * @param functions names of the functions defined so far; the shell adds to it
 * @param unmade variables and files left empty by missing programs; the shell adds to it
 * @param files saved before the shell was loaded
 */
export function createBash(
  functions: Set<string>,
  unmade: MissingValues,
  files: readonly (readonly [path: string, data: Bytes, written: Date])[],
  clock: Clock,
  reportsHiddenErrors: boolean,
): ScriptShell & Pick<Scripts, 'save' | 'read' | 'hasFolder' | 'hasUserData'> {
  const home = new SessionState(functions, unmade, clock);
  home.reportsHiddenErrors = reportsHiddenErrors;
  for (const [path, data, written] of files) home.save(path, data, written);
  return {
    createPasteChecker: (env) => home.judgePaste(env),
    hasOptionsOrTraps: () => home.hasRules(),
    hasJobs: () => home.jobs.running().length > 0,
    isBusy: () => home.jobs.running().some(({ program }) => program.waiting() === undefined),
    endJobs: () => home.jobs.end(),
    run: (script, target, io) => new ScriptRun(home, script, target, io),
    save: (path, data) => home.save(path, data),
    hasFolder: (path) => home.diskAt(home.folder).hasFolder(path),
    hasUserData: () => functions.size > 0 || home.fs.hasUserFiles(),
    read: (path) => readBytes(home.fs, home.folder, path),
  };
}
