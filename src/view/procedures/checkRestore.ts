/** Decides whether restored data directories form one cluster. The simulation has only one, so it can start nothing else. */
import { MAX_MEMBERS, ordinalsUpTo } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import {
  DEFAULT_INITIAL_CLUSTER,
  dataDirectoryOf,
  type FileTree,
  HOME_DIRECTORY,
  machineAt,
  peersOf,
  type RestoredDirectory,
  readRestoredDirectory,
} from './dataDirectory.ts';
import { type ProcedureHint, procedureHint } from './procedureHint.ts';

/** The values that every member's restore must share, by flag; '' is the snapshot file. */
const SHARED: Readonly<Record<string, (directory: RestoredDirectory) => unknown>> = {
  '--initial-cluster': ({ cluster }) => JSON.stringify(peersOf(cluster)),
  '--initial-cluster-token': ({ token }) => token,
  '--bump-revision': ({ bump }) => Number(bump),
  '': ({ snapshot }) => snapshot,
};

/** The members whose data directories a restore has written. */
export function restoredMembers(files: FileTree): ReadonlyMap<number, RestoredDirectory> {
  return new Map(
    ordinalsUpTo(MAX_MEMBERS).flatMap((member) => {
      const directory = readRestoredDirectory(files, dataDirectoryOf(member));
      return directory === undefined ? [] : [[member, directory] as const];
    }),
  );
}

/** The machines of `--initial-cluster`, ascending. */
export function listedMembers({ cluster }: RestoredDirectory): readonly number[] {
  return [...new Set(peersOf(cluster).map(({ url }) => machineAt(url)))].sort();
}

/** The reasons why no member can start from this directory, the most basic first. */
export function problemsOf(frame: Frame, files: FileTree, directory: RestoredDirectory): readonly ProcedureHint[] {
  const restored = [...restoredMembers(files)];
  const [member] = restored.find(([, { path }]) => path === directory.path) ?? [];
  const flags = flagProblemOf(frame, directory, member);
  if (member === undefined)
    return [procedureHint('unusedDirectory', [], directory.path.replace(`${HOME_DIRECTORY}/`, '')), ...(flags ? [flags] : [])];
  if (flags !== undefined) return [flags];
  const running = frame.members.filter(({ health }) => health === 'up').map(({ ordinal }) => ordinal);
  const differences = restored.flatMap(([other, theirs]) =>
    Object.entries(SHARED).flatMap(([flag, read]) =>
      read(theirs) === read(directory) ? [] : procedureHint('differs', [member, other].sort(), flag),
    ),
  );
  return [...differences.slice(0, 1), ...(running.length > 0 ? [procedureHint('othersRunning', running)] : [])];
}

/** @param member the member whose data directory it is, if any */
function flagProblemOf(frame: Frame, directory: RestoredDirectory, member: number | undefined): ProcedureHint | undefined {
  if (directory.cluster === DEFAULT_INITIAL_CLUSTER) return procedureHint('missingFlags');
  const peers = peersOf(directory.cluster);
  const unknown = peers.find(({ url }) => machineAt(url) === 0);
  if (unknown !== undefined) return procedureHint('unknownUrl', [], unknown.url);
  const destroyed = listedMembers(directory).filter((ordinal) => frame.members[ordinal - 1]?.isDestroyed);
  if (destroyed.length > 0) return procedureHint('destroyed', destroyed);
  const foreign = peers.find(({ name, url }) => name === directory.name && machineAt(url) !== member);
  return member === undefined || foreign === undefined ? undefined : procedureHint('otherMember', [member], foreign.url);
}
