/** The reasons that name faults: those in the way of what the headline describes, or all of them where the outcome is uncertain. */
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
import { isInFaultySync } from '../frame/machineSelectors.ts';
import { canDecide } from '../frame/membership.ts';
import { MESSAGE_TYPE_OF } from '../frame/messageTypes.ts';
import type { Rationale } from './explanation.ts';
import { waitsForSync } from './machines.ts';

/** Those in the way of `question` come first. Undefined if there is none. */
export function explainActiveFaults(frame: Frame, question: (model: Model) => Answer = isAvailable): Rationale | undefined {
  const faults = memberFaultsOf(modelOf(frame), question);
  return faults.length === 0 ? undefined : { type: 'faults', faults, isBlocking: false };
}

/** The message or disk faults that rule something out; undefined if none does. */
export function explainObstacle(frame: Frame, isPossible: (model: Model) => boolean): Rationale | undefined {
  const faults = obstaclesTo(modelOf(frame), isPossible);
  if (faults.length === 0) return undefined;
  const syncing = faults.flatMap(({ is, members }) =>
    frame.members.filter((member) => is === 'diskStall' && members.includes(member.ordinal) && isInFaultySync(frame, member)),
  );
  return syncing.length === faults.length ? waitsForSync(frame, syncing) : { type: 'faults', faults, isBlocking: true };
}

/** These members are missing from a quorum. If the rest would be one, other faults share the blame. Undefined if there are none. */
export function explainSyncingVoters(frame: Frame, syncing: readonly MemberFrame[]): Rationale | undefined {
  if (syncing.length === 0) return undefined;
  const rest = frame.members.filter((member) => member.hasStarted && !syncing.includes(member)).map(({ ordinal }) => ordinal);
  const isOther = ({ is, members: [member = 0] }: ActionDescription) => !is.startsWith('disk') || rest.includes(member);
  return waitsForSync(frame, syncing, canDecide(frame, rest) ? memberFaultsOf(modelOf(frame), canAnyCommit).filter(isOther) : []);
}

/** The fault that keeps a leader from committing the entry at `index`, or else a new one; undefined if it only waits for messages. */
export function explainCommitDelay(frame: Frame, leader: MemberFrame, index?: number): Rationale | undefined {
  const syncing = frame.members.filter((member) => isInFaultySync(frame, member));
  const others = frame.members
    .filter((member) => isActive(frame, member) && !syncing.includes(member))
    .map(({ ordinal }) => ordinal);
  if (syncing.length > 0 && !canDecide(frame, others)) return explainSyncingVoters(frame, syncing);
  return explainObstacle(
    frame,
    (model) => (index === undefined ? canCommit(model, leader) : commitsEntry(model, leader, index)) !== 'no',
  );
}

/** The messages that a fault of this instant has dropped. A crash at the same instant matters more. */
export function explainDropped({ time, flights, members, lastFaultOrElectionAt }: Frame): Rationale | undefined {
  if (lastFaultOrElectionAt !== time || members.some(({ since }) => since === time)) return undefined;
  const dropped = flights.filter(({ fault, lostAt }) => fault === 'dropped' && lostAt === time);
  const [first] = dropped;
  if (first === undefined) return undefined;
  const nameOf = (member: number) => members[member - 1]?.name ?? '';
  const message = MESSAGE_TYPE_OF[first.kind];
  const alike = dropped.filter(({ from, kind }) => from === first.from && MESSAGE_TYPE_OF[kind] === message);
  const to = [...new Set(alike.map((flight) => nameOf(flight.to)))].sort();
  return { type: 'dropped', message, from: nameOf(first.from), to, others: dropped.length - alike.length };
}
