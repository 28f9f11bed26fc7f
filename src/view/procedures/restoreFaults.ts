/** The faults that restore a snapshot within the same run, as a drill does. */
import type { Bytes } from '../../base/index.ts';
import { type Fault, type FaultOf, MAX_MEMBERS, type Scenario } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';

/** The name at the prompt of a challenge's backup, which is its scenario's snapshot. */
export const BACKUP_FILE = 'backup.db';

export interface Restore {
  readonly snapshot: Bytes;
  /** Ordinals. */
  readonly members: readonly number[];
  readonly bumpRevision: number;
}

/**
 * The ordinals that `--initial-cluster` names, by host or else by name. An entry that names none, such as
 * `m1=http://10.0.0.1:2380`, gets the first free machine that is not destroyed. Without the flag: the scenario's initial members
 * that are not destroyed.
 */
export function membersToRestore({ members }: Frame, scenario: Scenario, initialCluster: string | undefined): readonly number[] {
  const machines = Array.from({ length: MAX_MEMBERS }, (_, i) => i + 1).filter((ordinal) => !members[ordinal - 1]?.isDestroyed);
  if (initialCluster === undefined) return machines.filter((ordinal) => ordinal <= scenario.members);
  // A member with several peer URLs has an entry for each.
  const byName = new Map(initialCluster.split(',').map((entry) => [entry.split('=')[0], entry]));
  const named = [...byName.values()].map((entry) => Number((/\/\/n([1-9])\b/.exec(entry) ?? /^n([1-9])=/.exec(entry))?.[1] ?? 0));
  const free = machines.filter((ordinal) => !named.includes(ordinal));
  return [...new Set(named.flatMap((ordinal) => ordinal || (free.shift() ?? [])))].sort((a, b) => a - b);
}

/** Kills every process, deletes every data directory and starts the restored members. */
export function restoreFaults(frame: Frame, scenario: Scenario, restore: Restore): readonly Fault[] {
  return [
    ...frame.members.filter(({ health }) => health === 'up').map(({ ordinal }): Fault => ({ type: 'crash', member: ordinal })),
    ...frame.members.map(({ ordinal }): Fault => ({ type: 'wipe', member: ordinal })),
    restoreAction(scenario, restore),
  ];
}

export function restoreAction(scenario: Scenario, { snapshot, members, bumpRevision }: Restore): FaultOf<'restore'> {
  const isInitial = members.length === scenario.members && members.every((ordinal) => ordinal <= scenario.members);
  return {
    type: 'restore',
    size: members.length,
    bumpRevision,
    ...(!isInitial && { members }),
    ...(snapshot !== scenario.snapshot && { snapshot }),
  };
}
