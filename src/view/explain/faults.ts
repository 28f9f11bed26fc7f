/** Names faults: the user's latest, those in the way of what the headline describes, or all of them where the outcome is uncertain. */
import {
  type Answer,
  canAnyCommit,
  canCommit,
  claimNoCommit,
  claimSuccess,
  commitsEntry,
  isActive,
  isAvailable,
  type Model,
  memberFaultsOf,
  modelOf,
  obstaclesTo,
} from '../availability/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { isInFaultySync, syncTimeOf } from '../frame/machineSelectors.ts';
import { canDecide, isPresent } from '../frame/membership.ts';
import { MESSAGE_TYPE_OF } from '../frame/messageTypes.ts';
import type { Finding, Rationale, ServiceStatus } from './explanation.ts';
import type { Situation } from './latestEvent.ts';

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

export function waitsForSync(frame: Frame, members: readonly MemberFrame[], others: readonly ActionDescription[] = []): Rationale {
  const [syncTime, ...differing] = new Set(members.map(({ ordinal }) => syncTimeOf(frame, ordinal)));
  const names = members.map(({ name }) => name);
  return { type: 'waitsForSync', members: names, syncTime: differing.length === 0 ? syncTime : undefined, others };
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
export function explainDropped({ frame: { time, flights, members, lastFault } }: Situation): Finding | undefined {
  if (lastFault?.at !== time || members.some(({ since }) => since === time)) return undefined;
  const dropped = flights.filter(({ fault, lostAt }) => fault === 'dropped' && lostAt === time);
  const [first] = dropped;
  if (first === undefined) return undefined;
  const nameOf = (member: number) => members[member - 1]?.name ?? '';
  const message = MESSAGE_TYPE_OF[first.kind];
  const alike = dropped.filter(({ from, kind }) => from === first.from && MESSAGE_TYPE_OF[kind] === message);
  const to = [...new Set(alike.map((flight) => nameOf(flight.to)))].sort();
  return { activity: { type: 'dropped', message, from: nameOf(first.from), to, others: dropped.length - alike.length } };
}

/** The user's latest fault while it is active, or any other action while it is recent. */
export function explainLatestFault(situation: Situation): Finding | undefined {
  const { fault, isRecent } = situation.latest;
  if (fault === undefined) return undefined;
  const alike = activeFaultsOf(situation.frame)
    .map(({ description }) => description)
    .filter(({ is, text }) => is === fault.is && fault.variant !== 'reset' && (is === 'slow' || text === fault.text));
  const active = alike.find(({ members }) => `${members}` === `${fault.members}`) ?? (alike.length === 1 ? alike[0] : undefined);
  if (active === undefined && !isRecent) return undefined;
  const activity = { type: 'fault', fault: active ?? fault, isActive: active !== undefined } as const;
  return { activity, service: serviceOf(situation), stillLeads: affectedLeader(situation) };
}

/** The leader, if the user's latest fault names only it, and it has led since before. */
export function affectedLeader({ leader, latest: { fault, at } }: Situation): string | undefined {
  return leader !== undefined && `${fault?.members}` === `${leader.ordinal}` && leader.changedAt < at ? leader.name : undefined;
}

/** Whether writes succeed at all voters but the `named` ones, or at some member, or at none. Undefined if that is uncertain. */
export function serviceOf({ frame, isWithheld }: Situation, named: readonly MemberFrame[] = []): ServiceStatus | undefined {
  if (isWithheld) return undefined;
  const model = modelOf(frame);
  const others = named.length === 0 ? [] : frame.members.filter((member) => isPresent(member) && !named.includes(member));
  const each = others.flatMap((member) => claimSuccess(model, member, 'write'));
  if (others.length > 1 && each.length === others.length) return { works: true, others: others.length, claims: each };
  const some = claimSuccess(model, undefined, 'write');
  const claims = some.length > 0 ? some : claimNoCommit(model, frame.members);
  return claims.length === 0 ? undefined : { works: some.length > 0, claims };
}
