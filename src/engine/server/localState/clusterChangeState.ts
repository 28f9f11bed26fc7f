/** Member state for pending cluster changes: its own publication and removal, conf changes, promotions and leadership transfers. */
import type { Id64 } from '../../../base/index.ts';
import type {
  MemberAddRequest,
  MemberPromoteRequest,
  MemberRemoveRequest,
  MemberReplaceRequest,
  MemberUpdateRequest,
} from '../api/index.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';

export interface ClusterChanges {
  /** Set until this member's attributes have been published. */
  publication: Publication | undefined;
  /** Virtual µs at which to retry the storage version update; undefined if no retry is pending. */
  storageVersionDue: number | undefined;
  /** By request id. */
  readonly configurations: Map<Id64, PendingConfiguration>;
  leaderTransfers: readonly PendingLeaderTransfer[];
  waitingPromotions: readonly PendingPromotion[];
  /** Virtual µs at which this member exits; undefined unless it was removed. */
  stopAt: number | undefined;
  /** Absent until SIGTERM, so that it is no part of other members' digests. */
  shutdown?: Shutdown;
}

/** The step of a graceful shutdown: it waits for open client calls, for the new leader, or for the disk write up to `position`. */
export type Shutdown =
  | { readonly step: 'drain'; readonly startedAt: number }
  | { readonly step: 'transfer'; readonly startedAt: number; readonly transferee: Id64 }
  | { readonly step: 'stop'; readonly position: number };

/** Requests that become a conf change. */
export type MembershipChangeRequest =
  MemberAddRequest | MemberRemoveRequest | MemberUpdateRequest | MemberPromoteRequest | MemberReplaceRequest;

/** A conf change that a client or peer is waiting for. Only the client's deadline limits the wait. */
export interface PendingConfiguration {
  readonly requestId: Id64;
  readonly call: CallId;
  /** The peer that forwarded the request; undefined for this member's own client. */
  readonly requester: Id64 | undefined;
  readonly type: MembershipChangeRequest['type'];
}

/** A learner promotion that must be forwarded to the leader. */
export interface PendingPromotion {
  readonly call: CallId;
  readonly id: Id64;
  readonly startedAt: number;
  /** The leader that it was last forwarded to; `ZERO_ID` = none yet. */
  readonly forwardedTo: Id64;
}

/** A transfer of leadership that a client waits for. */
export interface PendingLeaderTransfer {
  readonly call: CallId;
  readonly from: Id64;
  readonly target: Id64;
  readonly startedAt: number;
}

/** A pending proposal of this member's attributes. The member serves no clients until it is applied. */
export interface Publication {
  readonly requestId: Id64;
  readonly proposedAt: number;
}

export function createClusterChanges(): ClusterChanges {
  return {
    publication: undefined,
    storageVersionDue: undefined,
    configurations: new Map(),
    leaderTransfers: [],
    waitingPromotions: [],
    stopAt: undefined,
  };
}
