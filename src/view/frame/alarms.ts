/** Selectors for store alarms (NOSPACE, CORRUPT), and for the steps that recover from a full store. */
import type { StoreNote } from '../../sim/index.ts';
import type { Frame, MemberFrame } from './frame.ts';

/** Why writes are rejected: a store is full, or differs from the others. */
export type Alarm = 'nospace' | 'corrupt';

/** The steps that make a full store accept writes again, in order. */
export type SpaceRecoveryStep = 'compaction' | 'defrag' | 'disarm';

/** A running member's latest store note. Notes from its earlier processes do not count. */
function storeOf(frame: Frame, { ordinal, health, since }: MemberFrame): StoreNote | undefined {
  if (health !== 'up') return undefined;
  return frame.stores.findLast(({ member, time }) => member === ordinal && time >= since && time <= frame.time);
}

/** The alarm as this member has applied it; members apply it at different times. */
export function alarmAt(frame: Frame, member: MemberFrame): Alarm | undefined {
  return storeOf(frame, member)?.alarm;
}

/**
 * The next step towards making a full store accept a write.
 *
 * @param size bytes of the write's key and value
 * @returns undefined unless the leader has a NOSPACE alarm
 */
export function nextSpaceRecoveryStep(frame: Frame, leader: MemberFrame | undefined, size: number): SpaceRecoveryStep | undefined {
  if (leader === undefined || alarmAt(frame, leader) !== 'nospace') return undefined;
  // Any member that is still out of space would raise the alarm again.
  const stores = frame.members.flatMap((member) => storeOf(frame, member) ?? []);
  if (stores.every(({ current }) => size < current)) return 'disarm';
  // While old versions occupy pages, a defragmented file would soon grow back.
  return stores.every(({ defragmented, compacted }) => size < defragmented && defragmented >= compacted) ? 'defrag' : 'compaction';
}
