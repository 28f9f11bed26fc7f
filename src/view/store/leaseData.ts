/** Each lease's remaining time, the member whose clock expires it and its keys; expired leases; and locks. */
import { isWorkloadCall } from '../../sim/index.ts';
import { isLeaseExpiry } from '../frame/entryTexts.ts';
import type { Frame } from '../frame/frame.ts';

/** How long an expired lease stays listed, virtual µs. */
const EXPIRED_LINGER_TIME = 60_000_000;
const MAX_DELETED_KEYS = 20;

/** A lease whose expiry has been committed and applied. */
export interface ExpiredLease {
  readonly id: string;
  /** The entry that revoked it, and when that was committed. */
  readonly term: number;
  readonly index: number;
  readonly at: number;
  /** The first few keys that were deleted with it, and the number of all of them. */
  readonly keys: readonly string[];
  readonly keyCount: number;
}

/** A lock or an election, as the keys below its name. */
export interface PastLock {
  readonly name: string;
  readonly kind: 'lock' | 'election';
  /** The first few by create revision: the holder, and then the waiters in the order in which they will get it. */
  readonly contenders: readonly PastContender[];
  readonly count: number;
}

export interface PastContender {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  /** '' = none. */
  readonly lease: string;
  /** 0 = no contender wrote this key, but it is below the name and so takes a place in the queue. */
  readonly client: number;
}

/** The client that a lease was last granted to before `time`; undefined for the workload's, and for one from a snapshot. */
export function leaseClient({ callIndex, time: now }: Frame, id: string, time = now): number | undefined {
  return callIndex.leaseEntries
    .get(id)
    ?.map(({ call }) => (isWorkloadCall(call) ? undefined : callIndex.byCall.get(call)?.result))
    .findLast((result) => result?.type === 'leaseGranted' && result.at <= time)?.client;
}

/** The leases that have expired lately, newest first. */
export function expiredLeases(frame: Frame): readonly ExpiredLease[] {
  const applied = Math.max(...frame.members.map((member) => member.appliedIndex));
  const byId = new Map<string, ExpiredLease>();
  for (const { entry, at } of frame.internalWrites) {
    const { key: id, term, index } = entry;
    if (!isLeaseExpiry(entry) || index > applied || frame.time - at >= EXPIRED_LINGER_TIME) continue;
    const changes = frame.changesAt.get(index) ?? [];
    // The leader proposes a revocation again if the first is slow to commit.
    if (changes.length === 0 && byId.has(id)) continue;
    const keys = changes.slice(0, MAX_DELETED_KEYS).map(({ key }) => key);
    byId.set(id, { id, term, index, at, keys, keyCount: changes.length });
  }
  return [...byId.values()].sort((a, b) => b.index - a.index);
}

export interface PastLease {
  /** Hex without leading zeroes, as etcdctl prints it. */
  readonly id: string;
  /** As granted, seconds. */
  readonly ttl: number;
  /** When the leader will expire it, virtual µs; 0 while there is no leader to track expiry. */
  readonly endsAt: number;
  /** The rate of the leader's clock, by which the TTL counts down. Default: 1. */
  readonly rate?: number;
  /** A new leader has extended it to its full TTL plus an election timeout, and no client has renewed it since. */
  readonly isExtended: boolean;
  /** The client that it was granted to. Only the chart sets it. */
  readonly client?: number | undefined;
  /** The keep-alives that have been answered. Only the chart counts them. */
  readonly renewals?: number | undefined;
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
 * A lease's remaining time by the leader's clock, rounded down as by `lease timetolive`: to tenths in its last 10 s, or else to
 * seconds.
 *
 * @param now virtual µs
 */
export function leaseClock({ ttl, endsAt, rate = 1 }: PastLease, now: number): LeaseClock {
  if (endsAt === 0) return { type: 'paused' };
  if (now >= endsAt) return { type: 'ended' };
  const seconds = ((endsAt - now) * rate) / 1_000_000;
  return {
    type: 'running',
    seconds: Number(formatSecondsLeft(seconds)),
    share: Math.min(1, seconds / ttl),
  };
}

/** A lease's time is rounded down, as `lease timetolive` does. Its last ten seconds have a decimal. */
export function formatSecondsLeft(seconds: number): string {
  return seconds < 10 ? (Math.floor(seconds * 10) / 10).toFixed(1) : String(Math.floor(seconds));
}
