/** Member state for ticks and leader tracking. */
import { ZERO_ID } from '../../../base/index.ts';
import type { MemberId } from '../../raft/index.ts';

export interface TickClock {
  ticks: number;
  /** A tick arrived during a disk write and has not been passed to Raft yet. */
  hasPendingTick: boolean;
  /** Virtual µs of Raft's last tick. */
  tickedAt: number;
  /** The initial election tick advance is still pending. It happens once, when peers are connected. */
  mayAdvanceTicks: boolean;
  /** The leader in the last soft state that the server processed. */
  knownLeader: MemberId;
  /** When this member itself was last elected, virtual µs; undefined = never. etcd: leadElectedTime. */
  electedAt: number | undefined;
  /** Consecutive checks, one election timeout apart, that found no leader. */
  leaderlessChecks: number;
  /** How far the wall clock is ahead of the monotonic clock, µs; undefined = it has not been set. */
  wallOffset: number | undefined;
}

export function createClock(now: number, mayAdvanceTicks: boolean, wallOffset: number): TickClock {
  return {
    ticks: 0,
    hasPendingTick: false,
    tickedAt: now,
    mayAdvanceTicks,
    knownLeader: ZERO_ID,
    electedAt: undefined,
    leaderlessChecks: 0,
    wallOffset: wallOffset === 0 ? undefined : wallOffset,
  };
}
