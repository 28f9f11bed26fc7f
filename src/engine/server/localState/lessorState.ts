/** Member state for lease expiry and for lease requests that wait for the leader. */
import type { Bytes, Id64 } from '../../../base/index.ts';
import type { MemberId } from '../../raft/index.ts';
import type { ResponseHeader } from '../api/index.ts';
import type { CallId, LeaderRequest } from '../process/inputsAndOutputs.ts';

export interface Lessor {
  /** Only the primary lessor tracks expiry. On other members leases never expire. */
  isPrimary: boolean;
  /** Virtual µs at which each lease expires; empty unless primary. */
  readonly endsAt: Map<Id64, number>;
  /** Leases whose full TTL this member restarted on becoming leader, and that have not been renewed since. */
  readonly extended: Set<Id64>;
  /** Expired leases whose revocation was proposed, with the time at which to retry. */
  readonly revoking: Map<Id64, number>;
  /** Expired leases queued for revocation. */
  due: readonly Id64[];
  /** Scheduled checkpoints in time order. As in etcd, a lease can appear more than once. Mutated in place. */
  readonly checkpoints: ScheduledCheckpoint[];
  /** Request id of the checkpoint being replicated. As in etcd, it blocks the expiry scan. */
  checkpointing: Id64 | undefined;
  /** Checkpointed remaining TTLs, in seconds, that are held in memory but not persisted. */
  readonly remaining: Map<Id64, number>;
  leaderCalls: readonly LeaderCall[];
  /** Counter for the ids of forwarded requests and leadership checks. */
  leaderRequestCount: number;
}

/** @property at virtual µs */
export interface ScheduledCheckpoint {
  readonly id: Id64;
  readonly at: number;
}

export type LeaderCaller =
  | { readonly type: 'client'; readonly call: CallId; readonly header: ResponseHeader; readonly token: Bytes | undefined }
  | { readonly type: 'peer'; readonly peer: MemberId; readonly id: number };

/** A pending lease request that only the leader can serve. */
export interface LeaderCall {
  readonly caller: LeaderCaller;
  readonly request: LeaderRequest;
  /** Virtual µs of the first forward or retry, which starts the request timeout. Undefined while it is served locally. */
  readonly forwardingSince: number | undefined;
  readonly state:
    | { readonly type: 'new' }
    /** There is no leader, or it is unreachable. The call is retried at `at`. */
    | { readonly type: 'pausing'; readonly at: number; readonly isLeaderless: boolean }
    /** This member may have been deposed, and is confirming its leadership with the read that has this id. */
    | { readonly type: 'checking'; readonly read: number }
    | { readonly type: 'checked'; readonly isConfirmed: boolean }
    /** This member is the leader and must apply up to `index` first. */
    | { readonly type: 'applying'; readonly index: number; readonly until: number }
    /** The lease has expired, and the call waits for its revocation to be applied. */
    | { readonly type: 'revoking' }
    /** The renewal waits for this request to clear the lease's checkpoint. */
    | { readonly type: 'clearing'; readonly requestId: Id64 }
    | { readonly type: 'sent'; readonly to: MemberId; readonly id: number };
}

export function createLessor(): Lessor {
  return {
    isPrimary: false,
    endsAt: new Map(),
    extended: new Set(),
    revoking: new Map(),
    due: [],
    checkpoints: [],
    checkpointing: undefined,
    remaining: new Map(),
    leaderCalls: [],
    leaderRequestCount: 0,
  };
}
