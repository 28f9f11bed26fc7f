/** Raft's data types. Messages, states and fields have etcd-io/raft's names, so that both sources can be read side by side. */
import { type Bytes, type Id64, ZERO_ID } from '../../base/index.ts';

/** A member's id; `ZERO_ID` = none (etcd: None). */
export type MemberId = Id64;
/** An election epoch; 0 before the first election, never decreases on a member. Raft §5.1. */
export type Term = number;
/** A position in the log, 1-based; 0 means "before the first entry". Raft §5.3. */
export type LogIndex = number;

/** etcd: AppendThread, the pseudo-member that stores entries when storage writes are asynchronous. */
export const APPEND_THREAD = 'ffffffffffffffff' as MemberId; // 2^64 - 1
/** etcd: ApplyThread. */
export const APPLY_THREAD = 'fffffffffffffffe' as MemberId; // 2^64 - 2

export type EntryType = 'EntryNormal' | 'EntryConfChange' | 'EntryConfChangeV2';

/** One slot of the log. Immutable once made; shared between log, messages and Readys. */
export interface Entry {
  readonly term: Term;
  readonly index: LogIndex;
  readonly type: EntryType;
  /** undefined ≠ '' only for the encoded size. A new leader's first entry is a normal entry without data. */
  readonly data: Bytes | undefined;
  /** Size in etcd's encoding, computed once by `makeEntry`. Used for size limits, apply budgets and storage reads. */
  readonly encodedSize: number;
}

/**
 * Persistent state, apart from the entries. Raft Figure 2 has only the term and the vote. Storing the commit index too lets a
 * restarted member apply its log, and so recover its configuration, without waiting for a leader.
 */
export interface HardState {
  readonly term: Term;
  readonly vote: MemberId;
  readonly commit: LogIndex;
}

export type RaftRole = 'StateFollower' | 'StatePreCandidate' | 'StateCandidate' | 'StateLeader';

/** Volatile state. It is safe to lose: every member restarts as a follower, and the next heartbeat names the leader. */
export interface SoftState {
  readonly lead: MemberId;
  readonly role: RaftRole;
}

/** A configuration as a snapshot stores it, since the entries that produced it get compacted. See {@link TrackerConfig}. */
export interface ConfState {
  readonly voters: readonly MemberId[];
  readonly votersOutgoing: readonly MemberId[];
  readonly learners: readonly MemberId[];
  readonly learnersNext: readonly MemberId[];
  readonly autoLeave: boolean;
}

/** Empty iff `index` is 0. */
export interface Snapshot {
  readonly index: LogIndex;
  readonly term: Term;
  readonly confState: ConfState;
  readonly data: Bytes;
}

export type MessageType =
  | 'MsgHup'
  | 'MsgBeat'
  | 'MsgProp'
  | 'MsgApp'
  | 'MsgAppResp'
  | 'MsgVote'
  | 'MsgVoteResp'
  | 'MsgSnap'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResp'
  | 'MsgUnreachable'
  | 'MsgSnapStatus'
  | 'MsgCheckQuorum'
  | 'MsgTransferLeader'
  | 'MsgTimeoutNow'
  | 'MsgReadIndex'
  | 'MsgReadIndexResp'
  | 'MsgPreVote'
  | 'MsgPreVoteResp'
  | 'MsgStorageAppend'
  | 'MsgStorageAppendResp'
  | 'MsgStorageApply'
  | 'MsgStorageApplyResp'
  | 'MsgForgetLeader';

/**
 * A message to a peer, to the member itself or to one of its storage threads. Besides the first four fields, each type uses those
 * listed here. The others keep the defaults from `createMessage`, so that all messages share one hidden class.
 *
 * | type | from → to | fields |
 * | --- | --- | --- |
 * | MsgApp | leader → peer | `entries`, which follow the one at `index`, of term `logTerm`; `commit` |
 * | MsgAppResp | peer → leader | accepted: `index`, up to which the logs are equal (0: only reports a higher term) |
 * | | | rejected: `reject`; `index` as in the append; `rejectHint` and `logTerm`: where the logs may match |
 * | MsgHeartbeat | leader → peer | `commit`, capped at the peer's match index; `context`, the last unconfirmed read |
 * | MsgHeartbeatResp | peer → leader | `context` as in the heartbeat |
 * | MsgSnap | leader → peer | `snapshot`; the response is a MsgAppResp |
 * | MsgPreVote, MsgVote | candidate → voter | `index` and `logTerm` of its last entry; `context`, for a leadership transfer |
 * | MsgPreVoteResp, MsgVoteResp | voter → candidate | `reject` |
 * | MsgProp | any member → leader | `entries`, without term and index |
 * | MsgReadIndex | any member → leader | `entries[0].data`, the caller's id for the read |
 * | MsgReadIndexResp | leader → requester | `index`, to be applied before the read; `entries` as in the request |
 * | MsgTransferLeader | any member → leader | `from`: the transferee |
 * | MsgTimeoutNow | leader → transferee | none: campaign immediately |
 * | MsgHup, MsgBeat, MsgCheckQuorum | own clock | none: campaign, send heartbeats, check that a quorum is active |
 * | MsgForgetLeader | own driver | none |
 * | MsgUnreachable | own transport | `from`: the unreachable peer |
 * | MsgSnapStatus | own transport | `from`: the snapshot's receiver; `reject`: it was lost |
 * | MsgStorageAppend | member → append thread | `entries`, `snapshot`; `term`, `vote`, `commit` if one has changed; `responses` |
 * | MsgStorageAppendResp | append thread → member | `index` and `logTerm` of the last durable entry; `snapshot` |
 * | MsgStorageApply | member → apply thread | `entries` to apply; `responses` |
 * | MsgStorageApplyResp | apply thread → member | the same `entries` |
 */
export interface Message {
  readonly type: MessageType;
  readonly to: MemberId;
  readonly from: MemberId;
  /**
   * The sender's term; in a pre-vote and its grant, the proposed term. 0 in MsgProp, MsgReadIndex and most local messages. Raft
   * §5.1.
   */
  readonly term: Term;
  /** The term of the entry at `index`; in a rejection, of the entry at `rejectHint`. */
  readonly logTerm: Term;
  readonly index: LogIndex;
  readonly entries: readonly Entry[];
  /** The index up to which the receiver may commit. */
  readonly commit: LogIndex;
  /** The member's vote in `term`. */
  readonly vote: MemberId;
  readonly snapshot: Snapshot | undefined;
  readonly reject: boolean;
  /** The index at which the sender's log may match the leader's; see `findConflictByTerm`. */
  readonly rejectHint: LogIndex;
  readonly context: Bytes | undefined;
  /** Messages for the storage thread to send once its work is done. */
  readonly responses: readonly Message[];
}

/** The answer to a ReadIndex request made on this member. */
export interface ReadState {
  readonly index: LogIndex;
  readonly context: Bytes;
}

/**
 * The driver's next work, in order: persist `hardState`, `snapshot` and `entries` (an entry at index i replaces everything stored
 * at i and after); send `messages` (a leader may send before its own write is done); apply `snapshot` and `committedEntries`,
 * calling `applyConfChange` for each conf change; call `advance`. The driver owns the arrays, and the engine never changes them
 * afterwards.
 */
export interface Ready {
  /** Present iff it changed. */
  readonly softState: SoftState | undefined;
  /** Present iff it changed. */
  readonly hardState: HardState | undefined;
  readonly readStates: readonly ReadState[];
  /** To be written to stable storage. */
  readonly entries: readonly Entry[];
  /** To be written to stable storage and applied before the entries. */
  readonly snapshot: Snapshot | undefined;
  readonly committedEntries: readonly Entry[];
  readonly messages: readonly Message[];
  /** False: `hardState` and `entries` may be written without waiting for the disk. */
  readonly mustSync: boolean;
}

/**
 * Why an input was rejected. These are expected errors, not bugs. Texts: {@link RAFT_ERROR_TEXT}.
 * `snapshotTemporarilyUnavailable` and the other storage errors: etcd-io/raft:storage.go.
 */
export type StepError = 'proposalDropped' | 'localMessage' | 'peerNotFound';
export type StorageError = 'compacted' | 'unavailable' | 'snapshotOutOfDate' | 'snapshotTemporarilyUnavailable';

/** etcd's text for each error. */
export const RAFT_ERROR_TEXT: Readonly<Record<StepError | StorageError, string>> = {
  proposalDropped: 'raft proposal dropped',
  localMessage: 'raft: cannot step raft local message',
  peerNotFound: 'raft: cannot step as peer not found',
  compacted: 'requested index is unavailable due to compaction',
  unavailable: 'requested entry at index is unavailable',
  snapshotOutOfDate: 'requested index is older than the existing snapshot',
  snapshotTemporarilyUnavailable: 'snapshot is temporarily unavailable',
};

export type ConfChangeType = 'ConfChangeAddNode' | 'ConfChangeRemoveNode' | 'ConfChangeUpdateNode' | 'ConfChangeAddLearnerNode';
export type ConfChangeTransition =
  'ConfChangeTransitionAuto' | 'ConfChangeTransitionJointImplicit' | 'ConfChangeTransitionJointExplicit';

/** One operation on the membership, as etcd's server proposes it (etcd: raftpb.ConfChange). */
export interface ConfChangeV1 {
  readonly version: 1;
  readonly type: ConfChangeType;
  /** `ZERO_ID`: the application vetoed the change. */
  readonly nodeId: MemberId;
  /** Opaque to Raft. etcd stores the member's description here. */
  readonly context: Bytes | undefined;
  /** Opaque to Raft. etcd uses it to match the applied change to its request. */
  readonly id: Id64 | undefined;
}

export interface ConfChangeOperation {
  readonly type: ConfChangeType;
  readonly nodeId: MemberId;
}

/** Any number of operations, applied through a joint configuration if necessary. An empty list leaves it. Thesis §4.3. */
export interface ConfChangeV2 {
  readonly version: 2;
  readonly transition: ConfChangeTransition;
  readonly changes: readonly ConfChangeOperation[];
  readonly context: Bytes | undefined;
}

export type ConfChange = ConfChangeV1 | ConfChangeV2;

/** A member's configuration as its tracker has it. All lists ascending and never changed in place. */
export interface TrackerConfig {
  readonly voters: readonly MemberId[];
  /** The outgoing half; empty unless joint. */
  readonly votersOutgoing: readonly MemberId[];
  readonly learners: readonly MemberId[];
  /**
   * Outgoing voters that become learners when the joint configuration is left. Until then the outgoing quorum may need them, and a
   * member is never both a voter and a learner.
   */
  readonly learnersNext: readonly MemberId[];
  /** Leave the joint configuration as soon as it is applied. */
  readonly autoLeave: boolean;
}

export type ProgressState = 'StateProbe' | 'StateReplicate' | 'StateSnapshot';

/** A copy of a leader's replication progress for one peer. Thesis §10.2.2 (pipelining). */
export interface ProgressView {
  readonly id: MemberId;
  /** etcd: Progress.Match. */
  readonly matchIndex: LogIndex;
  /** etcd: Progress.Next. */
  readonly nextIndex: LogIndex;
  readonly state: ProgressState;
  readonly isLearner: boolean;
  readonly isPaused: boolean;
  readonly recentActive: boolean;
  /** Index of the snapshot in flight; 0 = none. */
  readonly pendingSnapshot: LogIndex;
  /** Number of in-flight appends. */
  readonly inflightCount: number;
}

export interface BasicStatus {
  readonly id: MemberId;
  readonly hardState: HardState;
  readonly softState: SoftState;
  readonly applied: LogIndex;
  /** `ZERO_ID`: no transfer is pending. */
  readonly leadTransferee: MemberId;
}

export interface Status extends BasicStatus {
  /** etcd's Status never shows autoLeave: it is false here. */
  readonly config: TrackerConfig;
  /** Every peer, ascending, the leader itself included; empty unless leader. */
  readonly progress: readonly ProgressView[];
}

/**
 * How a leader serves linearizable reads: by confirming with a quorum each time, or by trusting its lease (thesis §6.4, §6.4.1).
 */
export type ReadOnlyOption = 'safe' | 'leaseBased';

export const EMPTY_CONF_STATE: ConfState = { voters: [], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
export const EMPTY_HARD_STATE: HardState = { term: 0, vote: ZERO_ID, commit: 0 };
export const EMPTY_SNAPSHOT: Snapshot = { index: 0, term: 0, confState: EMPTY_CONF_STATE, data: '' };

/** Why a vote was not granted. `isAnswered` is true if the member sent a rejection, and false if it ignored the request. */
export type VoteRefusal = { readonly candidate: MemberId; readonly isAnswered: boolean } & (
  | {
      /** The voter's log is more up to date. Raft §5.4.1. */
      readonly type: 'newerLog';
      readonly lastTerm: Term;
      readonly lastIndex: LogIndex;
      readonly candidateTerm: Term;
      readonly candidateIndex: LogIndex;
    }
  /** It has already voted in this term. Raft §5.2. */
  | { readonly type: 'voted'; readonly term: Term; readonly vote: MemberId }
  /** It knows a live leader, possibly itself. Thesis §4.2.3. */
  | { readonly type: 'hearsLeader'; readonly term: Term; readonly lead: MemberId }
  /** The candidate's term is older than the voter's. Raft §5.1. */
  | { readonly type: 'laterTerm'; readonly term: Term; readonly requestTerm: Term }
);
