/** The kernel's state of the connections between members. */
import type { PeerChange } from '../host/index.ts';
import type { SimTime } from '../run/scenario.ts';

/** The transport connection between two members, which are notified when it is established or lost. */
export interface TransportConnection {
  readonly isUp: boolean;
  /** Incremented on every change, which invalidates a pending timeout notification. */
  readonly version: number;
  /** When both ends learn of the last change. Notifications never overtake each other. */
  readonly notifiedAt: SimTime;
}

/** The last change of a peer that was sent to a member, and the member's incarnation then. */
export interface SentPeerChange {
  readonly change: PeerChange;
  readonly incarnation: number;
  readonly arrival: SimTime;
}
