/** The effect of the operator's file commands on the members: removing a data directory is a wipe. */
import { fail, ok, type Result } from '../../base/index.ts';
import { MAX_MEMBERS, ordinalsUpTo } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { problemsOf } from './checkRestore.ts';
import {
  dataDirectoriesIn,
  dataDirectoryOf,
  type FileTree,
  hasData,
  placeholdersOf,
  readRestoredDirectory,
} from './dataDirectory.ts';
import type { FileChanges } from './fileHistory.ts';
import { pidFileOf } from './planFaults.ts';
import { type ProcedureHint, procedureHint } from './procedureHint.ts';

/** The members whose disks the changes remove. Fails if they touch a running member's data, or only part of a disk. */
export function wipedBy(frame: Frame, files: FileTree, changes: FileChanges): Result<readonly number[], ProcedureHint> {
  const touched = ordinalsUpTo(MAX_MEMBERS).filter((member) =>
    [...changes.keys()].some((path) => path.startsWith(`${dataDirectoryOf(member)}/member/`)),
  );
  const running = touched.filter((member) => frame.members[member - 1]?.health === 'up' || files.has(pidFileOf(member)));
  if (running.length > 0) return fail(procedureHint('running', running));
  const wiped = touched.filter((member) => hasData(frame.members[member - 1]));
  const isDeleted = (path: string) => changes.has(path) && changes.get(path) === undefined;
  const partial = wiped.filter((member) => [...placeholdersOf(member)].some(([path, data]) => data !== null && !isDeleted(path)));
  return partial.length > 0 ? fail(procedureHint('partialChange', partial)) : ok(wiped);
}

/**
 * Hints about the data directories that have been restored, copied or moved.
 * @param files with the changes applied
 */
export function hintsOnNewDirectories(frame: Frame, files: FileTree, changes: FileChanges): readonly ProcedureHint[] {
  const paths = dataDirectoriesIn(changes.keys());
  // Changes do not name their source, so an empty `db` or `*.db` is taken for a copy of a member's database.
  if ([...changes].some(([path, data]) => data === '' && /[/.]db$/.test(path))) return [procedureHint('placeholder')];
  return paths.flatMap((path) => readRestoredDirectory(files, path) ?? []).flatMap((each) => problemsOf(frame, files, each));
}
