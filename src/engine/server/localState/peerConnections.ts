/** Member state for peer connections, health probes and heartbeat timing. */
import type { MemberId } from '../../raft/index.ts';

export interface Links {
  /** Connected peers. */
  readonly peers: Map<MemberId, Connection>;
  /** Peers whose connection was lost, and to whom nothing has been sent since. */
  readonly lostWriters: Set<MemberId>;
  /** One per peer. */
  readonly probes: Map<MemberId, Probe>;
  /** Virtual µs of the last heartbeat sent to each peer. Cleared on a leader change. */
  readonly heartbeats: Map<MemberId, number>;
}

/** All in virtual µs. */
export interface Connection {
  readonly since: number;
  readonly roundTrip: number;
}

/** State of one peer's health prober. Times are in virtual µs. */
export interface Probe {
  readonly nextProbe: number;
  readonly nextLook: number;
  /** Moving average, starting from 0. */
  readonly roundTrip: number;
  /** How far this member's wall clock was ahead of the peer's at the last successful probe; undefined if they agreed. */
  readonly clockDrift: number | undefined;
}

export function createLinks(): Links {
  return { peers: new Map(), lostWriters: new Set(), probes: new Map(), heartbeats: new Map() };
}
