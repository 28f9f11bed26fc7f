/** The member's wall clock. Timers and durations use `member.now`, which is monotonic as in Go and never jumps. */
import { goTime } from '../../../base/index.ts';
import type { Member } from './memberState.ts';

/** µs since 1970. */
export function wallTime({ config, clock, now }: Member): number {
  return Math.max(0, config.epoch * 1000 + now + (clock.wallOffset ?? 0));
}

/** Formats a reading of the monotonic clock as a log timestamp. */
export function formatWallTime(member: Member, at: number): string {
  return goTime(0, Math.max(0, wallTime(member) - (member.now - at)));
}
