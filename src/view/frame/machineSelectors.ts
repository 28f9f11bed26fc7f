/** Selectors for disk and clock faults. */

import { machineOf, wallClockError } from '../../sim/index.ts';
import { exactTime } from './discreteState.ts';
import type { Frame, MemberFrame, RaftTiming } from './frame.ts';

/** Duration of an fsync on a member's faulty disk, µs; Infinity if it is stalled. Undefined for a healthy disk. */
export function syncTimeOf({ faults }: Frame, ordinal: number): number | undefined {
  const { syncTime } = machineOf(faults.machines, ordinal);
  return syncTime === 'stall' ? Number.POSITIVE_INFINITY : syncTime;
}

export function clockRateOf({ faults }: Frame, ordinal: number): number {
  return machineOf(faults.machines, ordinal).clock.rate;
}

/** How far a member's wall clock is ahead, µs; negative if it is behind. */
export function wallClockErrorOf(frame: Frame, ordinal: number): number {
  const { clock } = machineOf(frame.faults.machines, ordinal);
  return wallClockError(clock, clock.rate === 1 ? frame.time : exactTime(frame));
}

/** A member's Raft timers in virtual time, to the nearest millisecond if its clock has a wrong rate. */
export function timingOf(frame: Frame, ordinal: number): RaftTiming {
  const rate = clockRateOf(frame, ordinal);
  if (rate === 1) return frame.timing;
  const scale = (time: number) => Math.max(1, Math.round(time / rate / 1000)) * 1000;
  return { ...frame.timing, heartbeat: scale(frame.timing.heartbeat), electionTimeout: scale(frame.timing.electionTimeout) };
}

/**
 * Whether etcd's Ready loop waits for an fsync on a faulty disk. The member then sends nothing, applies nothing and does not tick.
 */
export function isInFaultySync(
  { faults }: Pick<Frame, 'faults'>,
  { ordinal, health, since }: Pick<MemberFrame, 'ordinal' | 'health' | 'since'>,
): boolean {
  const sync = faults.syncs?.[ordinal];
  // No row ends the sync of a process that crashes.
  return sync?.isBlocking === true && sync.since >= since && health === 'up';
}

/** Whether that fsync lasts at least an election timeout, so that the others cannot tell the member from one that is down. */
export function isBlocked(frame: Frame, member: MemberFrame): boolean {
  return isInFaultySync(frame, member) && (syncTimeOf(frame, member.ordinal) ?? 0) >= frame.timing.electionTimeout;
}
