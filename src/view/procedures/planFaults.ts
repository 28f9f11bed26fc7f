/** Translates the starts, stops and wipes of a manual challenge into the kernel's actions, given the operator's files. */
import { fail, memberName, ok, type Result } from '../../base/index.ts';
import { type Fault, isStart, restoredClusterOf, type Scenario } from '../../sim/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { listedMembers, problemsOf, restoredMembers } from './checkRestore.ts';
import { DB_FILE, dataDirectoriesIn, dataDirectoryOf, type FileTree, hasData, readRestoredDirectory } from './dataDirectory.ts';
import type { FileChanges } from './fileHistory.ts';
import { type ProcedureHint, procedureHint } from './procedureHint.ts';
import { restoreAction } from './restoreFaults.ts';

export interface FaultPlan {
  readonly faults: readonly Fault[];
  readonly changes: FileChanges;
  readonly hint?: ProcedureHint | undefined;
}

/** Exists while a restored member has been started and waits for the others. The kernel does not know of it yet. */
export function pidFileOf(member: number): string {
  return `/run/etcd-${memberName(member)}.pid`;
}

/** @param faults those of one line, which all have the same type */
export function planFaults(
  frame: Frame,
  scenario: Scenario,
  files: FileTree,
  faults: readonly Fault[],
): Result<FaultPlan, ProcedureHint> {
  const joining = faults.flatMap((fault) => (isStart(fault) && fault.type !== 'forceNewCluster' ? fault.member : []));
  const reAdded = joining.filter((member) => hasOldData(frame.members[member - 1]));
  if (reAdded.length > 0) return fail(procedureHint('oldData', reAdded));
  const starts = faults.filter(isStart).filter(({ member }) => frame.members[member - 1]?.health !== 'up');
  if (starts.length === 0) {
    const removed = faults.flatMap((fault) => {
      if (fault.type === 'wipe') return dataDirectoryOf(fault.member);
      return fault.type === 'crash' || fault.type === 'shutdown' ? pidFileOf(fault.member) : [];
    });
    return ok({ faults, changes: deletionOf(files, removed) });
  }
  const members = starts.map(({ member }) => member);
  const isForced = starts.some(({ type }) => type === 'forceNewCluster');
  const restored = restoredMembers(files);
  const others = members.filter((member) => !restored.has(member));
  const incomplete = others.find((member) => files.has(`${dataDirectoryOf(member)}/${DB_FILE}`));
  if (incomplete !== undefined) return fail(procedureHint('incomplete', [], `${memberName(incomplete)}.etcd`));

  const started = [...restored].filter(([member]) => members.includes(member) || files.has(pidFileOf(member)));
  const [, directory] = started[0] ?? [];
  if (directory === undefined)
    return ok({ faults, changes: new Map(), hint: joiningHint(frame, starts) ?? unusedRestoreHint(frame, files) });

  const [problem] = started.flatMap(([, each]) => problemsOf(frame, files, each));
  if (problem !== undefined) return fail(problem);
  if (others.length > 0) return fail(procedureHint('notRestored', others));
  if (isForced) return fail(procedureHint('forced', members));
  const listed = listedMembers(directory);
  const action = restoreAction(scenario, { snapshot: directory.snapshot, members: listed, bumpRevision: Number(directory.bump) });
  if (restoredClusterOf(scenario, action) === undefined) return fail(procedureHint('largeBump'));
  const missing = listed.filter((member) => !started.some(([each]) => each === member));
  if (missing.length > 0)
    return ok({
      faults: [],
      changes: new Map(members.map((member) => [pidFileOf(member), ''])),
      hint: procedureHint('waits', missing),
    });
  const leftover = frame.members.filter(hasData).map(({ ordinal }) => ordinal);
  if (leftover.length > 0) return fail(procedureHint('leftoverData', leftover));
  // From here on, the kernel has the data.
  return ok({ faults: [action], changes: deletionOf(files, [...listed.map(dataDirectoryOf), ...listed.map(pidFileOf)]) });
}

/** The kernel would delete it without a word. */
function hasOldData(member: MemberFrame | undefined): boolean {
  return hasData(member) && isNewlyAdded(member);
}

function isNewlyAdded(member: MemberFrame | undefined): boolean {
  return member?.isAdded === true || member?.isReAdded === true;
}

/** A start without a flag gets those that `member add` printed. */
function joiningHint(frame: Frame, starts: readonly Fault[]): ProcedureHint | undefined {
  const members = starts.flatMap((start) =>
    start.type === 'restart' && isNewlyAdded(frame.members[start.member - 1]) ? start.member : [],
  );
  return members.length === 0 ? undefined : procedureHint('joins', members);
}

/** For the first member of a stopped cluster that starts without the restored data. */
function unusedRestoreHint(frame: Frame, files: FileTree): ProcedureHint | undefined {
  if (frame.members.some(({ health }) => health === 'up')) return undefined;
  return dataDirectoriesIn(files.keys())
    .flatMap((path) => readRestoredDirectory(files, path) ?? [])
    .flatMap((directory) => problemsOf(frame, files, directory))
    .findLast(({ type }) => type === 'unusedDirectory');
}

function deletionOf(files: FileTree, roots: readonly string[]): FileChanges {
  const paths = [...files.keys()].filter((path) => roots.some((root) => `${path}/`.startsWith(`${root}/`)));
  return new Map(paths.map((path) => [path, undefined]));
}
