/** Explains disk and clock faults: as the reason for what the headline reports, or by themselves in an idle cluster. */

import { absentMembers, isActive } from '../availability/index.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { clockRateOf, isInFaultySync, syncTimeOf, timingOf, wallClockErrorOf } from '../frame/machineSelectors.ts';
import { votersOf } from '../frame/membership.ts';
import type { Finding, Rationale } from './explanation.ts';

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

export function waitsForSync(frame: Frame, members: readonly MemberFrame[], others: readonly ActionDescription[] = []): Rationale {
  return { type: 'waitsForSync', members: members.map(({ name }) => name), syncTime: commonSyncTime(frame, members), others };
}

/** Undefined if their disks differ. */
function commonSyncTime(frame: Frame, members: readonly MemberFrame[]): number | undefined {
  const [syncTime, ...others] = new Set(members.map(({ ordinal }) => syncTimeOf(frame, ordinal)));
  return others.length === 0 ? syncTime : undefined;
}

export function explainBlocked(frame: Frame): Finding | undefined {
  const blocked = absentMembers(frame, 'blocked');
  if (blocked.length === 0) return undefined;
  return { activity: { type: 'blocked', members: blocked.map(({ name }) => name) }, why: waitsForSync(frame, blocked) };
}

/** A disk or clock fault of a running voter that blocks nothing at the moment. The leader's comes first. */
export function explainMachineFault(frame: Frame, leader: MemberFrame): Finding | undefined {
  if (frame.faults.machines === undefined) return undefined;
  const members = [leader, ...votersOf(frame).filter((voter) => isActive(frame, voter))];
  for (const member of members) {
    const { name, ordinal } = member;
    const syncTime = syncTimeOf(frame, ordinal);
    if (syncTime === undefined) continue;
    const activity = { type: 'disk', member: name, isStalled: syncTime === Number.POSITIVE_INFINITY } as const;
    return { activity, why: diskReason(member, syncTime) };
  }
  const skewed = members.find(({ ordinal }) => clockRateOf(frame, ordinal) !== 1);
  if (skewed !== undefined) {
    const { name: member, ordinal } = skewed;
    const isFast = clockRateOf(frame, ordinal) > 1;
    const why = { type: 'clockRate', member, isFast, isLeader: skewed === leader, ...timingOf(frame, ordinal) } as const;
    return { activity: { type: 'clockRate', member, isFast }, why };
  }
  const wrong = members.find(({ ordinal }) => wallClockErrorOf(frame, ordinal) !== 0);
  if (wrong === undefined) return undefined;
  return {
    activity: { type: 'wallClock', member: wrong.name, error: wallClockErrorOf(frame, wrong.ordinal) },
    why: { type: 'wallClock' },
  };
}
