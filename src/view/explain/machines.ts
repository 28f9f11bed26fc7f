/** Explains disk and clock faults: as the reason for what the headline reports, or by themselves. */

import { isActive } from '../availability/index.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { clockRateOf, syncTimeOf, timingOf } from '../frame/machineSelectors.ts';
import { votersOf } from '../frame/membership.ts';
import { hasQuorum } from '../frame/quorum.ts';
import type { Finding, Rationale } from './explanation.ts';
import type { Situation } from './situation.ts';

/** Names a running voter whose next fsync will not return. */
export function explainStalledVoter(frame: Frame): Rationale | undefined {
  const stalled = votersOf(frame).find(
    (voter) => isActive(frame, voter) && syncTimeOf(frame, voter.ordinal) === Number.POSITIVE_INFINITY,
  );
  return stalled && diskReason(stalled, Number.POSITIVE_INFINITY);
}

function diskReason({ name, durableIndex, log }: MemberFrame, syncTime: number): Rationale {
  return { type: 'disk', member: name, syncTime, isIdle: durableIndex >= log.end - 1 };
}

/** Explains a running member's disk or clock fault, if the fault is still active but blocks nothing at the moment. */
export function explainMachine(situation: Situation, member: MemberFrame, fault: ActionDescription): Finding | undefined {
  const { frame, leader } = situation;
  const { name, ordinal } = member;
  if (!isActive(frame, member)) return undefined;
  const syncTime = syncTimeOf(frame, ordinal);
  if (fault.is.startsWith('disk') && syncTime !== undefined) return explainDisk(situation, member, syncTime);
  // Jumps add up, so the sentence states this one and not the clock's error.
  const activity = { type: 'fault', fault, isActive: false } as const;
  if (fault.is === 'clockJump') return { activity, why: { type: 'wallClock' } };
  if (fault.is !== 'clockRate') return undefined;
  const isFast = clockRateOf(frame, ordinal) > 1;
  const why = { type: 'clockRate', member: name, isFast, isLeader: member === leader, ...timingOf(frame, ordinal) } as const;
  return { activity, why };
}

function explainDisk(situation: Situation, member: MemberFrame, syncTime: number): Finding {
  const { frame } = situation;
  const isStalled = syncTime === Number.POSITIVE_INFINITY;
  const healthy = votersOf(frame).filter((voter) => isActive(frame, voter) && syncTimeOf(frame, voter.ordinal) === undefined);
  const isNeeded = !hasQuorum(frame.config, healthy);
  const delaysWrites = isNeeded && !isStalled && !situation.isWithheld && frame.unsafe.length === 0;
  const activity = { type: 'disk', member: member.name, isStalled, delaysWrites } as const;
  return { activity, why: diskReason(member, syncTime) };
}
