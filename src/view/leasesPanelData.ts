/** Data for the leases panel: each lease's remaining time, the member whose clock expires it, and its keys. */

export interface PastLease {
  /** Hex without leading zeroes, as etcdctl prints it. */
  readonly id: string;
  /** As granted, seconds. */
  readonly ttl: number;
  /** When the leader will expire it, virtual µs; 0 while there is no leader to track expiry. */
  readonly endsAt: number;
  /** A new leader has extended it to its full TTL plus an election timeout, and no client has renewed it since. */
  readonly isExtended: boolean;
  /** The first few keys in byte order, decoded as UTF-8. */
  readonly keys: readonly string[];
  /** Keys, those not listed included. */
  readonly keyCount: number;
}

export interface PastLeases {
  /** By id. */
  readonly leases: readonly PastLease[];
  /** Ordinal of the leader whose clock expires leases; 0 = none, so no lease can expire. */
  readonly clock: number;
}

export type LeaseClock =
  /** `share` is the remaining fraction of the TTL, 0 … 1. It is capped, because a new leader extends a lease beyond its TTL. */
  | { readonly type: 'running'; readonly seconds: number; readonly share: number }
  | { readonly type: 'paused' }
  /** It has expired, and its revocation is being replicated. */
  | { readonly type: 'ended' };

/**
 * A lease's remaining time.
 *
 * @param now virtual µs
 */
export function leaseClock({ ttl, endsAt }: PastLease, now: number): LeaseClock {
  if (endsAt === 0) return { type: 'paused' };
  if (now >= endsAt) return { type: 'ended' };
  const seconds = (endsAt - now) / 1_000_000;
  return { type: 'running', seconds: Math.ceil(seconds), share: Math.min(1, seconds / ttl) };
}
