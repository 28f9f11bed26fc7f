/**
 * The operator's side of a challenge with `manual: true`: one set of files for all consoles, which includes the members' data
 * directories. File commands and fault lines pass through it, on the page and in the lesson compiler.
 */
import { fail, ok, type Result } from '../../base/index.ts';
import type { Fault, Scenario, SimTime } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { restoredMembers } from './checkRestore.ts';
import { type FileTree, HOME_DIRECTORY, hasData, placeholdersOf } from './dataDirectory.ts';
import { currentFiles, type FileChanges, type FileRecord, MAX_FILES_MIB, withChanges } from './fileHistory.ts';
import { type FaultPlan, pidFileOf, planFaults } from './planFaults.ts';
import { hintsOnNewDirectories, wipedBy } from './planFileChanges.ts';
import { type ProcedureHint, procedureHint } from './procedureHint.ts';
import { BACKUP_FILE } from './restoreFaults.ts';

export interface SharedFiles {
  list(): FileTree;
  /** Applies all of the changes, or none. */
  apply(changes: FileChanges): Result<readonly ProcedureHint[], ProcedureHint>;
}

export interface ManualOperation extends SharedFiles {
  /** The machines with a restored directory, which need not be members yet. */
  restored(): readonly number[];
  /** Whether the member has been started from a restored directory, and waits for the others. */
  isWaiting(member: number): boolean;
  /** Performs the faults of one line. Fails without a hint if the run refuses them. */
  inject(faults: readonly Fault[]): Result<Omit<FaultPlan, 'changes'>, ProcedureHint | undefined>;
}

interface OperatedRun {
  readonly scenario: Scenario;
  /** Includes the actions that have not been executed yet. */
  frame(): Frame;
  /** The time that an action would get. */
  now(): SimTime;
  act(faults: readonly Fault[]): boolean;
  onChange?(history: readonly FileRecord[]): void;
}

/** @param stored the files to continue with, as `onChange` reported them */
export function createManualOperation(run: OperatedRun, stored?: readonly FileRecord[]): ManualOperation {
  const { snapshot } = run.scenario;
  let history =
    stored ?? (snapshot === undefined ? [] : [{ path: `${HOME_DIRECTORY}/${BACKUP_FILE}`, data: snapshot, createdAt: 0 }]);
  const files = () => currentFiles(history);

  function commit({ faults, changes }: FaultPlan): Result<undefined, ProcedureHint | undefined> {
    const next = changes.size === 0 ? history : withChanges(history, changes, run.now());
    if (next === undefined) return fail(procedureHint('tooLarge', [], `${MAX_FILES_MIB} MiB`));
    if (faults.length > 0 && !run.act(faults)) return fail(undefined);
    history = next;
    run.onChange?.(history);
    return ok(undefined);
  }

  return {
    list() {
      const disks = run.frame().members.filter(hasData);
      return new Map([...files(), ...disks.flatMap(({ ordinal }) => [...placeholdersOf(ordinal)])]);
    },
    apply(changes) {
      const wiped = wipedBy(run.frame(), files(), changes);
      if (!wiped.ok) return wiped;
      const members = wiped.value;
      // `rm -r n1.etcd/member` leaves the directory itself.
      const folders = members.flatMap((member) => [...placeholdersOf(member)]);
      const done = commit({
        faults: members.map((member) => ({ type: 'wipe', member })),
        changes: new Map([...folders, ...changes]),
      });
      if (!done.ok) return fail(done.error ?? procedureHint('cannotWipe', members));
      return ok([
        ...(members.length > 0 ? [procedureHint('wiped', members)] : []),
        ...hintsOnNewDirectories(run.frame(), files(), changes),
      ]);
    },
    restored: () => [...restoredMembers(files()).keys()],
    isWaiting: (member) => files().has(pidFileOf(member)),
    inject(faults) {
      const plan = planFaults(run.frame(), run.scenario, files(), faults);
      const done = plan.ok ? commit(plan.value) : plan;
      return done.ok ? plan : done;
    },
  };
}
