/**
 * The causal events of a run, as plain records. Members and clients are ordinals, and times are virtual µs. Each kind's comment
 * names its cause.
 */
import type { Bytes, Id64 } from '../../base/index.ts';
import type { Compare, KeyValue } from '../../engine/kv/index.ts';
import type { Entry, Message, RaftRole } from '../../engine/raft/index.ts';
import type { ApiError, ApiErrorCode, ApiRequest, ApiResponse, PeerMessage, StreamResponse } from '../../engine/server/index.ts';
import type { CallEnd } from '../environment/client/state.ts';
import type { HostConfig } from '../host/index.ts';
import type { Action, CallAction } from '../run/action.ts';
import type { SimTime } from '../run/scenario.ts';
import type { LossEffect, StopReason } from '../run/trace.ts';
import type { Check, LogPosition, VoteCheck } from './checks.ts';
import type { EventRef } from './eventRef.ts';
import type { Configuration, RaftState, RecordedProgress, Tally } from './raftState.ts';

export type CausalEvent = EventRef & {
  /** An earlier event. Null for the start, a user's action, a periodic timer, and an election timer that restarted itself. */
  readonly cause: EventRef | null;
} & (RunEvent | TimerEvent | NetworkEvent | ElectionEvent | LogEvent | CallEvent);

export type EventKind = CausalEvent['kind'];
export type EventOf<Kind extends EventKind> = Extract<CausalEvent, { readonly kind: Kind }>;

interface MemberFields {
  readonly member: number;
}

interface CallFields {
  readonly client: number;
  readonly call: number;
}

type RunEvent =
  | { readonly kind: 'start' }
  /** `isIneffective`: the message that it names was not in flight. */
  | { readonly kind: 'action'; readonly order: number; readonly action: Action; readonly isIneffective?: true }
  /** Cause: the start or a restart action. `state` is the member's after it has read its disk. */
  | (MemberFields &
      Pick<HostConfig, 'generation' | 'forcedFrom'> & {
        readonly kind: 'boot';
        readonly isJoining: boolean;
        readonly state: RaftState;
      })
  /**
   * Cause: the crash action, the shutdown action, the start that failed, the news of its removal, or the input that threw. Entries
   * after `state.durable` are lost.
   */
  | (MemberFields & { readonly kind: 'stop'; readonly reason: StopReason; readonly state: RaftState | undefined });

type TimerEvent = { readonly kind: 'timer' } & (
  | (MemberFields & {
      /** Cause: `resetBy`, unless that is this timer's previous expiry. */
      readonly timer: 'election';
      /** The randomized timeout that the member had drawn. It is counted in ticks, so the first may come early. */
      readonly timeout: SimTime;
      /** The event that last reset the timer; if `isForced`, the user's action that made it expire. */
      readonly resetBy: EventRef;
      readonly isForced: boolean;
      /** The leader that the member knew until now; 0 = none. */
      readonly lead: number;
      /** When it last heard from a leader; the time of its boot if this process never has. */
      readonly leaderHeardAt: SimTime;
      /** The term before the campaign. */
      readonly term: number;
    })
  /** `tick` stands for any other periodic task of the server, and is recorded only if it has an effect. */
  | (MemberFields & { readonly timer: 'heartbeat' | 'tick' })
  /** `active`: the members that responded since the last check, `interval` ago, and the leader itself. */
  | (MemberFields & {
      readonly timer: 'checkQuorum';
      readonly interval: SimTime;
      readonly active: readonly number[];
      readonly config: Configuration;
      readonly hasQuorum: boolean;
    })
  /** The member gives up on a request. Cause: its arrival. */
  | (MemberFields & CallFields & { readonly timer: 'request' })
  /** A request of the workload is due; `action` is the call that it makes. Cause: the workload's action. */
  | (CallFields & { readonly timer: 'workload'; readonly action: CallAction })
  /** The client's deadline, or the end of its backoff between two attempts. Cause: the call's action. */
  | (CallFields & { readonly timer: 'deadline' | 'backoff' })
);

interface InFlight {
  /** The message id: `ref` of its send row. */
  readonly flight: number;
  /** The sender. A forwarded message keeps its author's id in `message.from`. */
  readonly from: number;
  readonly to: number;
}

interface SentFields extends InFlight {
  /** When it reaches the receiver, unless it is lost or a fault changes that; see `EventLog.flightOf`. */
  readonly arrivesAt: SimTime;
  /** The event that produced it. It is also the cause, unless the message had to wait until its sender's state was durable. */
  readonly origin: EventRef;
  /** The fsync that it was held back for, whether or not it depends on it. */
  readonly waitedFor: EventRef | null;
}

/** A message that member `to` has stepped. For a local one, such as a timer's or its own acknowledgement, `from` is `to`. */
export interface RaftStep {
  readonly from: number;
  readonly to: number;
  readonly message: Message;
  readonly before: RaftState;
  readonly after: RaftState;
  /** Undefined for a timer's message. */
  readonly check: Check | undefined;
  readonly replies: readonly Message[];
  /** The receiver of each reply. */
  readonly recipients: readonly number[];
  /** The vote that a switch has carried into the message's higher term. */
  readonly keptVote?: number;
}

type LossReason = 'cut' | 'stopped' | 'absent' | LossEffect;

type NetworkEvent =
  /** `isCopy`: the network made it as a duplicate, and its cause is the user's action. */
  | (SentFields & { readonly kind: 'message'; readonly message: Message; readonly isCopy?: true })
  /** A message outside the Raft protocol. */
  | (SentFields & { readonly kind: 'peerMessage'; readonly message: PeerMessage })
  /** Cause: the message. `replies` are the messages that Raft produced, which may be sent later; see `EventLog.flightOf`. */
  | (InFlight & RaftStep & { readonly kind: 'receive'; readonly check: Check })
  | (InFlight & { readonly kind: 'peerReceive'; readonly message: PeerMessage })
  /**
   * Cause: for `cut`, the action that cut the link (a message sent on a cut link is lost at once); for `stopped`, the receiver's
   * stop; for `absent` (that member has never run at this address), the message; otherwise, the action that dropped it.
   */
  | (InFlight & { readonly kind: 'loss'; readonly reason: LossReason; readonly sent: EventRef })
  /** A message's arrival has changed; `arrivesAt` is undefined while it is held. Cause: the user's action. */
  | (InFlight & {
      readonly kind: 'messageFault';
      readonly effect: 'held' | 'released' | 'delayed' | 'reordered';
      readonly arrivesAt: SimTime | undefined;
      readonly sent: EventRef;
    })
  /** The transport reports on a peer. Recorded only if it has an effect. Cause: the loss, or the fault. */
  | (MemberFields & {
      readonly kind: 'notice';
      readonly notice: 'unreachable' | 'snapshotLost' | 'connected' | 'disconnected';
      readonly peer: number;
    });

export interface RoleState {
  readonly role: RaftRole;
  readonly term: number;
  readonly vote: number;
  readonly lead: number;
}

export type RoleReason =
  | 'boot'
  /** The election timer expired. */
  | 'timeout'
  | 'preVoteWon'
  | 'elected'
  /** A majority rejected the vote or pre-vote. */
  | 'campaignLost'
  /** A message had a higher term. */
  | 'higherTerm'
  /** A message came from the leader of the current term. */
  | 'leaderHeard'
  /** Only the vote changed. */
  | 'voted'
  /** CheckQuorum failed. */
  | 'quorumLost'
  /** MsgTimeoutNow arrived. */
  | 'transfer'
  /** A configuration change removed or demoted the leader. */
  | 'removed';

type ElectionEvent =
  /** A change of role, term, vote or known leader. Cause: the timer, message, vote, fsync or boot that `reason` names. */
  | (MemberFields & {
      readonly kind: 'role';
      readonly reason: RoleReason;
      /** At a boot, it equals `after`. */
      readonly before: RoleState;
      readonly after: RoleState;
      /** The responses counted when a campaign ended; empty if the member was not campaigning. */
      readonly tally: Tally;
      readonly config: Configuration;
    })
  /** A voter's decision. Cause: the receipt of the request. `term` is the term that the candidate asked for. */
  | (MemberFields & {
      readonly kind: 'vote';
      readonly candidate: number;
      readonly term: number;
      readonly isPreVote: boolean;
      readonly outcome: 'granted' | 'rejected' | 'ignored';
      readonly check: VoteCheck;
    });

/** A transaction's conditions, evaluated on the store as it was before the transaction. */
export interface TxnOutcome {
  readonly succeeded: boolean;
  /** All of them, although etcd stops at the first that fails. `pairs` are the first keys in its range; empty = no such key. */
  readonly compares: readonly { readonly compare: Compare; readonly holds: boolean; readonly pairs: readonly KeyValue[] }[];
  /** The transactions that are nested in the branch taken, in order. */
  readonly nested: readonly TxnOutcome[];
}

type LogEvent =
  /**
   * Entries `index` … `last`, all of `term`, were added to the log in memory. A leader has one event per entry. Cause: the
   * proposal, the message, the election or the boot. `requestId` is set on a leader, for an entry that was proposed.
   */
  | (MemberFields & {
      readonly kind: 'append';
      readonly term: number;
      readonly index: number;
      readonly last: number;
      readonly entries: readonly Entry[];
      readonly isLeader: boolean;
      readonly requestId: Id64 | undefined;
    })
  /** `removed`, from `index` on, conflicted with the leader's entry or snapshot `by`. Cause: the receipt of that message. */
  | (MemberFields & {
      readonly kind: 'truncate';
      readonly index: number;
      readonly removed: readonly Entry[];
      readonly by: LogPosition;
      readonly leader: number;
    })
  /** An fsync ended. Cause: the last append, snapshot, vote or term that it made durable. `entries` lists each run of one term. */
  | (MemberFields & {
      readonly kind: 'fsync';
      readonly startedAt: SimTime;
      readonly entries: readonly { readonly term: number; readonly index: number; readonly last: number }[];
      /** Present if it made a new term or vote durable. */
      readonly ballot: { readonly term: number; readonly vote: number } | undefined;
      /** The index of a snapshot that it made durable; 0 = none. */
      readonly snapshot: number;
    })
  /**
   * The commit index rose from `previous` to `index`, whose entry has `term`. Cause: on a leader, the acknowledgement or its own
   * fsync that completed the quorum; on a follower, the leader's message. `progress` is empty on a follower.
   */
  | (MemberFields & {
      readonly kind: 'commit';
      readonly previous: number;
      readonly index: number;
      readonly term: number;
      readonly isLeader: boolean;
      readonly progress: readonly RecordedProgress[];
      readonly config: Configuration;
    })
  /** Cause: the commit that covered it. `entry` is undefined for a snapshot's state, and for entries replayed during a boot. */
  | (MemberFields & {
      readonly kind: 'apply';
      readonly index: number;
      readonly entry: Entry | undefined;
      /** The commit index at that time. */
      readonly commit: number;
      /** The store's revision afterwards. The entry produced it if `changes` is not empty. A deletion has version 0. */
      readonly revision: number;
      readonly changes: readonly KeyValue[];
      readonly txn: TxnOutcome | undefined;
      /** The state machine refused the request, which then had no effect. */
      readonly error: ApiErrorCode | undefined;
    })
  /** A snapshot from the leader replaced the log (cause: its receipt), or the member saved its own (cause: an apply). */
  | (MemberFields & { readonly kind: 'snapshot'; readonly term: number; readonly index: number; readonly isFromLeader: boolean })
  /** The entries up to `index` were dropped from memory. */
  | (MemberFields & { readonly kind: 'compact'; readonly index: number })
  /** Cause: the apply of a configuration change, a snapshot or the boot. */
  | (MemberFields & { readonly kind: 'config'; readonly index: number; readonly config: Configuration })
  /** The leader found a lease expired since `expiredAt`. Cause: its grant, its last renewal, or this leader's first apply. */
  | (MemberFields & {
      readonly kind: 'leaseExpiry';
      readonly lease: Id64;
      /** Seconds, as granted. */
      readonly ttl: number;
      readonly expiredAt: SimTime;
      readonly keys: readonly Bytes[];
    });

type CallEvent =
  /** A client sends a request; attempts count from 1. Cause: the action, a failure, a backoff, or the response to a login. */
  | (MemberFields &
      CallFields & {
        readonly kind: 'request';
        readonly attempt: number;
        readonly request: ApiRequest;
        readonly arrivesAt: SimTime;
      })
  /** No process took the request. Cause: the member's stop, or the request if the member has never run. */
  | (MemberFields & CallFields & { readonly kind: 'requestLoss' })
  /** Cause: the request. `state` is the member's on arrival. */
  | (MemberFields & CallFields & { readonly kind: 'arrival'; readonly state: RaftState })
  /** The client's cancellation reached the member. Recorded only if it has an effect. Cause: the call's action. */
  | (MemberFields & CallFields & { readonly kind: 'cancel' })
  /**
   * The member handed a write to Raft, which appends it or forwards it to `lead`. Cause: its arrival; for the member's own write
   * (`call` 0), a lease's expiry or the current input. `waitedFor` is the event that gave the member a leader, if it had none.
   */
  | (MemberFields & {
      readonly kind: 'proposal';
      readonly call: number;
      readonly requestId: Id64;
      readonly lead: number;
      readonly isDropped: boolean;
      readonly waitedFor: EventRef | null;
    })
  /** The member asks for a read index for these calls. Cause: the first one's arrival, or the timer of a retry. */
  | (MemberFields & { readonly kind: 'readIndex'; readonly calls: readonly number[]; readonly isRetry: boolean })
  /** The calls are answered once `index` is applied. Cause: the leader's response, or the heartbeat response that made a quorum. */
  | (MemberFields & { readonly kind: 'readConfirmed'; readonly calls: readonly number[]; readonly index: number })
  /**
   * A member sends a response, a stream message such as a watch event, or an error. Cause: the apply, the confirmed read, the
   * request's timer, a change of leader, or the arrival. `txn` is set for a read-only transaction.
   */
  | (MemberFields &
      CallFields & {
        readonly kind: 'response';
        readonly arrivesAt: SimTime;
        readonly response: ApiResponse | undefined;
        readonly error: ApiError | undefined;
        readonly txn: TxnOutcome | undefined;
      })
  /** A stream message reached the caller. Cause: the response. */
  | (MemberFields & CallFields & { readonly kind: 'delivery'; readonly response: StreamResponse })
  /** An attempt failed; `member` is 0 for an unknown address. Cause: the response, the lost request, the stop or the pause. */
  | (MemberFields & CallFields & { readonly kind: 'failure'; readonly attempt: number; readonly error: ApiError })
  /** Cause: the response, the last failure, the deadline or the user's cancellation. */
  | (CallFields & { readonly kind: 'end'; readonly outcome: CallEnd });

/** A message and its fate. With neither `receive` nor `loss`, it is still in flight, is held, or waits at a paused member. */
export interface MessageTransit {
  readonly message: EventOf<'message' | 'peerMessage'>;
  readonly receive: EventOf<'receive' | 'peerReceive'> | undefined;
  readonly loss: EventOf<'loss'> | undefined;
  /** The changes of its arrival, in order. */
  readonly faults: readonly EventOf<'messageFault'>[];
  /** The messages that the receiver has sent in response. */
  readonly replies: readonly EventOf<'message' | 'peerMessage'>[];
}
