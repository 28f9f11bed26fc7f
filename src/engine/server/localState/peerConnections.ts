/** Member state for peer connections, health probes and heartbeat timing. */
import type { MemberId } from '../../raft/index.ts';
import type { PeerCondition } from '../process/inputsAndOutputs.ts';

export interface PeerLinks {
  /** Connected peers. */
  readonly peers: Map<MemberId, PeerConnection>;
  /** Each peer's state in the server log and the metrics. No response to a request depends on it. */
  readonly states: Map<MemberId, PeerState>;
  /** The peers that the leader has yet to ask for their version, and when the last request began or the last round ended. */
  versionCheck: { readonly peers: readonly MemberId[]; readonly since: number };
  /** Peers that answered the last such request. The next one reuses its connection. */
  readonly idleConnections: Set<MemberId>;
  /** Peers whose streams have ended, and to whom nothing has been sent since. */
  readonly lostWriters: Set<MemberId>;
  /** One per peer. */
  readonly probes: Map<MemberId, Probe>;
  /** Virtual µs of the last heartbeat sent to each peer. Cleared on a leader change. */
  readonly heartbeats: Map<MemberId, number>;
}

/** All in virtual µs. */
export interface PeerConnection {
  readonly since: number;
  readonly roundTrip: number;
}

export interface PeerState {
  readonly condition: PeerCondition;
  /** When the condition began, virtual µs. */
  readonly since: number;
  /** The process of the peer that was last seen. */
  readonly process: number;
  /** The peer is active while they are open. `none`: they have never been; `readOnly`: a write has timed out. */
  readonly streams: 'none' | 'open' | 'readOnly' | 'closed';
  /** How often the peer has become inactive. */
  readonly disconnects: number;
}

/** State of one peer's health prober. Times are in virtual µs. */
export interface Probe {
  readonly nextProbe: number;
  readonly nextStatusCheck: number;
  /** Moving average, starting from 0. */
  readonly roundTrip: number;
  /** How far this member's wall clock was ahead of the peer's at the last successful probe; undefined if they agreed. */
  readonly clockDrift: number | undefined;
  /** The snapshot transport's prober has a connection, which it keeps between probes. */
  readonly hasConnection: boolean;
}

export function createLinks(now: number): PeerLinks {
  return {
    peers: new Map(),
    states: new Map(),
    versionCheck: { peers: [], since: now },
    idleConnections: new Set(),
    lostWriters: new Set(),
    probes: new Map(),
    heartbeats: new Map(),
  };
}
