/** The parts of a frame that come from the scenario, and never change. */
import type { Scenario } from '../../sim/index.ts';

/** The members' Raft timers, µs. */
export interface RaftTiming {
  readonly heartbeat: number;
  /** The lower bound of the randomized timeout. */
  readonly electionTimeout: number;
  /** The longer of the scenario's latency and its fsync time. */
  readonly slowestStep: number;
  /** Whether a leader steps down after an election timeout without a quorum. */
  readonly checkQuorum: boolean;
  readonly preVote: boolean;
}

/** The scenario's network, disks and quota, without faults. */
export type Environment = Pick<Scenario, 'latency' | 'jitter' | 'uneven' | 'diskSync' | 'bandwidth' | 'quotaBytes'>;

/** The longest message delay or fsync that certainly disturbs neither an election nor a request with etcdctl's timeout, µs. */
export function maxHarmlessDelay({ frame }: { readonly frame: { readonly timing: RaftTiming } }): number {
  return Math.min(frame.timing.electionTimeout / 8, 250_000);
}

/** A request, watch or member is late after this long, µs. A write through a follower takes four messages and two fsyncs. */
export function lateAfter({ heartbeat, slowestStep }: RaftTiming): number {
  return Math.max(2 * heartbeat, 8 * slowestStep);
}

/** A member or watch that misses a write is noticed only when it is late, and that still belongs to the write. */
export function areTogether(timing: RaftTiming, one: number, other: number): boolean {
  return Math.abs(other - one) <= lateAfter(timing) + timing.heartbeat;
}
