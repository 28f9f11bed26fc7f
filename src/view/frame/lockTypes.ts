/** The state of a lock or election, from one contender's side. */
import type { LockContender } from './lockContenders.ts';

/** A place in the queue. `client` is 0 for a key that no known contender wrote. */
export interface LockOwner {
  readonly client: number;
  readonly key: string;
}

/** How a key left the queue: its owner deleted it, its lease expired or was revoked, or another request deleted it. */
export interface LockDeparture extends LockOwner {
  readonly cause: 'released' | 'expired' | 'revoked' | 'deleted';
  readonly index: number;
  readonly revision: number | undefined;
  /** It is certain that its client has not noticed. */
  readonly isUnaware: boolean;
}

export type LockStatus = { readonly kind: LockContender['kind']; readonly name: string; readonly client: number } & (
  | {
      readonly state: 'holding';
      readonly waiters: readonly LockOwner[];
      /** The holder from which it took over. */
      readonly previous: LockDeparture | undefined;
      /** Its client still waits for the news. */
      readonly isUnaware: boolean;
    }
  /** `position` counts the waiters from 1. */
  | { readonly state: 'waiting'; readonly holder: LockOwner; readonly position: number }
  /** `successor`: the holder that took over from it. */
  | {
      readonly state: 'left';
      readonly departure: LockDeparture;
      readonly wasHolder: boolean;
      readonly successor: LockOwner | undefined;
    }
);
