/** Explains disk and clock faults: as the reason for what the headline reports, or by themselves in an idle cluster. */

import { absentMembers, isActive } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { clockRateOf, isInFaultySync, syncTimeOf, timingOf, wallClockErrorOf } from '../frame/machineSelectors.ts';
import { canDecide, votersOf } from '../frame/membership.ts';
import type { Finding, Rationale } from './explanation.ts';
import { affectedLeader, serviceOf, waitsForSync } from './faults.ts';
import type { Situation } from './latestEvent.ts';

const ordinalOf = ({ ordinal }: MemberFrame): number => ordinal;

/** A running voter whose next fsync will not return. */
export function explainStalledVoter(frame: Frame): Rationale | undefined {
  const stalled = votersOf(frame).find(
    (voter) => isActive(frame, voter) && syncTimeOf(frame, voter.ordinal) === Number.POSITIVE_INFINITY,
  );
  return stalled && diskReason(stalled, Number.POSITIVE_INFINITY);
}

/** Those of these members that wait for an fsync on a faulty disk; undefined if none does. */
export function explainSyncing(frame: Frame, members: readonly (MemberFrame | undefined)[]): Rationale | undefined {
  const syncing = frame.members.filter((member) => members.includes(member) && isInFaultySync(frame, member));
  return syncing.length === 0 ? undefined : waitsForSync(frame, syncing);
}

function diskReason({ name, durableIndex, log }: MemberFrame, syncTime: number): Rationale {
  return { type: 'disk', member: name, syncTime, isIdle: durableIndex >= log.end - 1 };
}

export function explainBlocked(frame: Frame, _: MemberFrame, situation: Situation): Finding | undefined {
  const blocked = absentMembers(frame, 'blocked');
  if (blocked.length === 0) return undefined;
  const activity = { type: 'blocked', members: blocked.map(({ name }) => name) } as const;
  return { activity, service: serviceOf(situation, blocked), why: waitsForSync(frame, blocked) };
}

/** A running member with a machine fault: that of the latest fault, or else the leader, or else the first. */
function affectedMember({ frame, leader, latest }: Situation, hasFault: (ordinal: number) => boolean): MemberFrame | undefined {
  if (frame.faults.machines === undefined) return undefined;
  const named = frame.members[(latest.fault?.members[0] ?? 0) - 1];
  return [named, leader, ...frame.members].find((member) => member && isActive(frame, member) && hasFault(member.ordinal));
}

/** A slow or stalled disk that blocks nothing at the moment. */
export function explainDisk(frame: Frame, _: MemberFrame, situation: Situation): Finding | undefined {
  const member = affectedMember(situation, (ordinal) => syncTimeOf(frame, ordinal) !== undefined);
  const syncTime = member && syncTimeOf(frame, member.ordinal);
  if (member === undefined || syncTime === undefined) return undefined;
  const isStalled = syncTime === Number.POSITIVE_INFINITY;
  const healthy = votersOf(frame).filter((voter) => isActive(frame, voter) && syncTimeOf(frame, voter.ordinal) === undefined);
  const isNeeded = !canDecide(frame, healthy.map(ordinalOf));
  const delaysWrites = isNeeded && !isStalled && !situation.isWithheld && frame.unsafe.length === 0;
  const activity = { type: 'disk', member: member.name, isStalled, delaysWrites } as const;
  return { activity, service: delaysWrites ? undefined : serviceOf(situation), why: diskReason(member, syncTime) };
}

export function explainClockRate(frame: Frame, leader: MemberFrame, situation: Situation): Finding | undefined {
  const skewed = affectedMember(situation, (ordinal) => clockRateOf(frame, ordinal) !== 1);
  if (skewed === undefined) return undefined;
  const { name: member, ordinal } = skewed;
  const isFast = clockRateOf(frame, ordinal) > 1;
  const why = { type: 'clockRate', member, isFast, isLeader: skewed === leader, ...timingOf(frame, ordinal) } as const;
  return {
    activity: { type: 'clockRate', member, isFast },
    service: serviceOf(situation),
    stillLeads: affectedLeader(situation),
    why,
  };
}

export function explainWallClock(frame: Frame, _: MemberFrame, situation: Situation): Finding | undefined {
  const wrong = affectedMember(situation, (ordinal) => wallClockErrorOf(frame, ordinal) !== 0);
  if (wrong === undefined) return undefined;
  const activity = { type: 'wallClock', member: wrong.name, error: wallClockErrorOf(frame, wrong.ordinal) } as const;
  return { activity, service: serviceOf(situation), why: { type: 'wallClock' } };
}
