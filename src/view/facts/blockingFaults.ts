/** Names faults: those in the way of an operation, or all of them where the outcome is uncertain. */

import {
  type Answer,
  canAnyCommit,
  canCommit,
  commitsEntry,
  isActive,
  isAvailable,
  type Model,
  memberFaultsOf,
  modelOf,
  obstaclesTo,
} from '../availability/index.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { namesOf, ordinalsOf } from '../frame/lookup.ts';
import { isInFaultySync, syncTimeOf } from '../frame/machineSelectors.ts';
import { hasQuorum } from '../frame/quorum.ts';

export type FaultReason =
  /**
   * These members are waiting for their disks. Together with the faults in `others`, that blocks a quorum. `syncTime` is Infinity
   * for a stalled disk, and undefined if the members' fsync times differ.
   */
  | {
      readonly type: 'waitsForSync';
      readonly members: readonly string[];
      readonly syncTime: number | undefined;
      readonly others: readonly ActionDescription[];
    }
  /** With `isBlocking`, these faults stop what was asked about. Otherwise they are all active faults, and nothing is predicted. */
  | { readonly type: 'faults'; readonly faults: readonly ActionDescription[]; readonly isBlocking: boolean };

/** Names the active faults, beginning with those that are in the way of `question`. */
export function explainActiveFaults(frame: Frame, question: (model: Model) => Answer = isAvailable): FaultReason | undefined {
  const faults = memberFaultsOf(modelOf(frame), question);
  return faults.length === 0 ? undefined : { type: 'faults', faults, isBlocking: false };
}

/** Names only the active faults that involve one member. */
export function explainFaultsOf(frame: Frame, ordinal: number): FaultReason | undefined {
  const faults = memberFaultsOf(modelOf(frame), isAvailable).filter(({ members }) => members.includes(ordinal));
  return faults.length === 0 ? undefined : { type: 'faults', faults, isBlocking: false };
}

/** Names the message or disk faults that rule something out, if there are any. */
export function explainObstacle(frame: Frame, isPossible: (model: Model) => boolean): FaultReason | undefined {
  const faults = obstaclesTo(modelOf(frame), isPossible);
  if (faults.length === 0) return undefined;
  const syncing = faults.flatMap(({ is, members }) =>
    frame.members.filter((member) => is === 'diskStall' && members.includes(member.ordinal) && isInFaultySync(frame, member)),
  );
  return syncing.length === faults.length ? waitsForSync(frame, syncing) : { type: 'faults', faults, isBlocking: true };
}

/** The members `syncing` are missing from a quorum. If the rest would be one, other faults share the blame. */
export function explainSyncingVoters(frame: Frame, syncing: readonly MemberFrame[]): FaultReason | undefined {
  if (syncing.length === 0) return undefined;
  const rest = frame.members.filter((member) => member.hasStarted && !syncing.includes(member));
  const isOther = ({ is, members: [member = 0] }: ActionDescription) => !is.startsWith('disk') || ordinalsOf(rest).includes(member);
  return waitsForSync(
    frame,
    syncing,
    hasQuorum(frame.config, rest) ? memberFaultsOf(modelOf(frame), canAnyCommit).filter(isOther) : [],
  );
}

export function waitsForSync(
  frame: Frame,
  members: readonly MemberFrame[],
  others: readonly ActionDescription[] = [],
): FaultReason {
  const [syncTime, ...differing] = new Set(members.map(({ ordinal }) => syncTimeOf(frame, ordinal)));
  return { type: 'waitsForSync', members: namesOf(members), syncTime: differing.length === 0 ? syncTime : undefined, others };
}

/**
 * Names the fault that keeps a leader from committing the entry at `index`, or a new entry if `index` is omitted. Returns undefined
 * if the leader is only waiting for messages.
 */
export function explainCommitDelay(frame: Frame, leader: MemberFrame, index?: number): FaultReason | undefined {
  const syncing = frame.members.filter((member) => isInFaultySync(frame, member));
  const others = frame.members.filter((member) => isActive(frame, member) && !syncing.includes(member));
  if (syncing.length > 0 && !hasQuorum(frame.config, others)) return explainSyncingVoters(frame, syncing);
  return explainObstacle(
    frame,
    (model) => (index === undefined ? canCommit(model, leader) : commitsEntry(model, leader, index)) !== 'no',
  );
}

/** Names those of the members that wait for an fsync on a faulty disk. */
export function explainSyncing(frame: Frame, members: readonly (MemberFrame | undefined)[]): FaultReason | undefined {
  const syncing = frame.members.filter((member) => members.includes(member) && isInFaultySync(frame, member));
  return syncing.length === 0 ? undefined : waitsForSync(frame, syncing);
}
