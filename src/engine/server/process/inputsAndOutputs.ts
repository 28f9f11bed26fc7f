/** The inputs and outputs of a member, as plain data. They are its only interface to the simulation. */
import type { Bytes, Id64 } from '../../../base/index.ts';
import type { KeyValue } from '../../kv/index.ts';
import type { Entry, HardState, LogIndex, LogLine, MemberId, Message, Snapshot } from '../../raft/index.ts';
import type { ApiError, ApiErrorCode } from '../api/errors.ts';
import type {
  ApiRequest,
  LeaseKeepAliveRequest,
  LeaseTimeToLiveRequest,
  MemberInfo,
  StreamResponse,
  UnaryResponse,
} from '../api/index.ts';
import type { StateSnapshot } from '../stateMachine/stateSnapshot.ts';
import type { ServerLine } from './serverLogLine.ts';

/** Identifies a client's call or stream. Unique within a run. */
export type CallId = number;

/** By how many µs the member's wall clock is ahead of a peer's. Peers whose clocks agree with it are omitted. */
export interface WallClockLead {
  readonly peer: MemberId;
  readonly lead: number;
}

/** How a peer appears on the network. A `cut` link, in either direction, hides the state of its process. */
export type PeerCondition = 'up' | 'paused' | 'down' | 'cut';

/** `rejected`: a process of a removed peer has dialed this member at startup, and has exited on the response. */
export type PeerObservation = PeerCondition | 'rejected';

export type MemberInput =
  /** One heartbeat interval (100 ms by default) has passed on the member's clock. */
  | { readonly type: 'tick'; readonly wallClockLeads?: readonly WallClockLead[] }
  /** The wall clock was set, and is now `offset` µs ahead of the monotonic clock. */
  | { readonly type: 'wallClock'; readonly offset: number }
  /** Fires the election timer now, as if no leader had been heard for a full timeout. */
  | { readonly type: 'electionTimeout' }
  /** Replaces the randomized election timeout by another that Raft could have drawn. */
  | { readonly type: 'setElectionTimeout'; readonly ticks: number }
  /** SIGTERM. */
  | { readonly type: 'shutdown' }
  /** A peer's message has arrived. */
  | {
      readonly type: 'message';
      readonly message: Message;
      /** With MsgSnap: the applied state. */
      readonly state?: StateSnapshot;
    }
  | {
      readonly type: 'request';
      readonly call: CallId;
      readonly request: ApiRequest;
      /** For streams: close the stream when this member has had no leader for three election timeouts. */
      readonly requireLeader: boolean;
      /** The token from an `authenticate` call. Undefined for an anonymous request. */
      readonly token?: Bytes | undefined;
    }
  /** The client canceled the call or disconnected. */
  | { readonly type: 'cancel'; readonly call: CallId }
  /** All records before `position` are durable. */
  | { readonly type: 'synced'; readonly position: number }
  /** A send to this peer was refused. */
  | { readonly type: 'unreachable'; readonly peer: MemberId }
  /** A peer connected or disconnected. `roundTrip` is the time that connecting took, in virtual µs. */
  | { readonly type: 'peer'; readonly peer: MemberId; readonly isConnected: true; readonly roundTrip: number }
  | { readonly type: 'peer'; readonly peer: MemberId; readonly isConnected: false }
  /** A snapshot will not reach a peer. */
  | { readonly type: 'snapshotLost'; readonly peer: MemberId }
  /** A peer's message outside the Raft protocol has arrived. */
  | { readonly type: 'peerMessage'; readonly from: MemberId; readonly message: PeerMessage };

/** Requests that only the leader can serve. */
export type LeaderRequest = LeaseKeepAliveRequest | LeaseTimeToLiveRequest;

/** The leader's reply. For an unknown lease, `ttl` is 0 in a keep-alive and -1 in a time-to-live reply. */
export type LeaderAnswer =
  | { readonly type: 'leaseKeepAlive'; readonly ttl: number }
  | { readonly type: 'leaseTimeToLive'; readonly ttl: number; readonly grantedTtl: number; readonly keys: readonly Bytes[] };

export type LeaderOutcome =
  { readonly ok: true; readonly answer: LeaderAnswer } | { readonly ok: false; readonly code: ApiErrorCode };

/** Messages between members outside the Raft protocol. etcd sends these over peer HTTP. */
export type PeerMessage =
  /** Forwards a promotion to the leader, which alone knows the learner's progress. */
  | { readonly type: 'promote'; readonly call: CallId; readonly id: Id64 }
  /** The reply to `promote`. `error` is undefined on success. */
  | { readonly type: 'promoted'; readonly call: CallId; readonly error: ApiError | undefined }
  /** Forwards a client's lease request to the leader. The sender chooses `id`. */
  | { readonly type: 'leaderRequest'; readonly id: number; readonly request: LeaderRequest }
  /** The reply to `leaderRequest`. */
  | { readonly type: 'leaderOutcome'; readonly id: number; readonly outcome: LeaderOutcome }
  /** A snapshot has been received. */
  | { readonly type: 'snapshotReceived' }
  /** Notifies the receiver that it was permanently removed from the cluster. */
  | { readonly type: 'removed' };

/** A record on a member's disk. An entry at index i replaces all entries from i on. */
export type DiskRecord =
  | { readonly type: 'hardState'; readonly hardState: HardState }
  | { readonly type: 'entries'; readonly entries: readonly Entry[] }
  /** Everything up to its index is in `state`. */
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot; readonly state: StateSnapshot };

export type MemberOutput =
  | {
      readonly type: 'send';
      readonly message: Message;
      /** With MsgSnap: the applied state and its estimated size in bytes. */
      readonly state?: StateSnapshot;
      readonly size?: number;
    }
  | { readonly type: 'sendPeer'; readonly to: MemberId; readonly message: PeerMessage }
  /**
   * `position` is the disk position after the last of these records. `sync`: a `synced` input must follow when they are durable.
   * `replaces`: once they are durable, all earlier records can be dropped.
   */
  | {
      readonly type: 'write';
      readonly records: readonly DiskRecord[];
      readonly position: number;
      readonly sync: boolean;
      readonly replaces: boolean;
    }
  /** The response to a unary call. */
  | { readonly type: 'answer'; readonly call: CallId; readonly response: UnaryResponse }
  /** An error that ends a call or a stream. */
  | { readonly type: 'refuse'; readonly call: CallId; readonly error: ApiError }
  /** One message of a stream. */
  | { readonly type: 'stream'; readonly call: CallId; readonly response: StreamResponse }
  /** A call was proposed to the local Raft, which may forward it to the leader. Its entry will carry this request id. */
  | { readonly type: 'proposed'; readonly call: CallId; readonly requestId: Id64 }
  /**
   * A call waits: until this member is ready for it, knows a leader, has a read index, has applied the read index `index`, or has
   * raised the alarm after which it refuses the call.
   */
  | {
      readonly type: 'waiting';
      readonly call: CallId;
      readonly for: 'ready' | 'leader' | 'readIndex' | 'apply' | 'alarm';
      readonly index?: LogIndex;
    }
  /** A proposal that a peer has forwarded was neither appended nor forwarded again. */
  | { readonly type: 'proposalDropped'; readonly message: Message }
  /** The leader has started a lease's countdown, which ends at that reading of its clock. `isInherited`: on becoming the leader. */
  | {
      readonly type: 'leaseTimer';
      readonly lease: Id64;
      readonly ttl: number;
      readonly endsAt: number;
      readonly isInherited: boolean;
    }
  /** An applied entry advanced the store to `revision`. A deletion has version 0. */
  | { readonly type: 'applied'; readonly index: LogIndex; readonly revision: number; readonly changes: readonly KeyValue[] }
  /** The members, and the ids of the removed ones, as they are after `index` was applied. */
  | {
      readonly type: 'members';
      readonly index: LogIndex;
      readonly members: readonly MemberInfo[];
      readonly removed: readonly Id64[];
    }
  /** The process exits because the member was removed from the cluster, or has shut down. */
  | { readonly type: 'exit' }
  | { readonly type: 'log'; readonly line: LogLine | ServerLine };
