/** The time that each lease has left, by the clock of the leader that counts it down. */
import { machineOf, monotonicTime, SECOND } from '../../sim/index.ts';
import type { LeaseTimer } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';

export interface LeaseCountdown extends Pick<LeaseTimer, 'id' | 'ttl' | 'client' | 'key'> {
  /** The remaining time in seconds, or undefined while no leader counts the lease down. */
  readonly left: number | undefined;
  /** Whether a new leader has just restarted the countdown. */
  readonly isRestarted: boolean;
}

/** A countdown is shown as restarted for this many seconds. */
const RESTART_TIME = 3;

export function leaseCountdownsOf({ leases, members, faults, time, timing }: Frame): readonly LeaseCountdown[] {
  return leases.map(({ id, ttl, client, key, leader, term, endsAt, isInherited }) => {
    const member = members[leader - 1];
    const isCounted = member?.role === 'leader' && member.term === term && !faults.paused.includes(leader);
    const left = Math.max(0, endsAt - monotonicTime(machineOf(faults.machines, leader).clock, time)) / SECOND;
    const isRestarted = isCounted && isInherited && ttl + timing.electionTimeout / SECOND - left < RESTART_TIME;
    return { id, ttl, client, key, left: isCounted ? left : undefined, isRestarted };
  });
}
