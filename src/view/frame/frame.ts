/**
 * Defines `Frame`, the readonly state of the whole cluster at one playhead. It is derived from the trace, and the UI
 * renders from it. Members are identified by ordinal (1, 2, …; 0 = none); times are virtual µs.
 */

import type { Chunks } from '../../base/index.ts';
import type {
  ChangeNote,
  InitialStore,
  MessageFaultEffect,
  StatusNote,
  StopReason,
  StoreNote,
  UnsafeSwitch,
} from '../../sim/index.ts';
import type { CallFrame } from './callFrame.ts';
import type { CallIndex } from './callIndex.ts';
import type { Change, ClusterFacts, LeaseTimer } from './changeTypes.ts';
import type { ConfigFrame } from './configFrame.ts';
import type { ActionDescription, ActiveFaults, PartitionOrigin } from './faultTypes.ts';
import type { FlightCourse } from './flightProgress.ts';
import type { LockSession } from './lockContenders.ts';
import type { CommittedLoss, EntryText, NewCluster } from './logTypes.ts';
import type { FlightKind } from './messageTypes.ts';
import type { LostVote, Refusal } from './missingVotes.ts';
import type { PhaseTable, TrackedOperation } from './operations.ts';
import type { Environment, RaftTiming } from './timing.ts';

export type { CallFrame, ConfigFrame, Environment, FlightKind, RaftTiming };

export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** 'stopped': crashed, or not started; 'threw': ended by an exception, which is a bug. A paused process is 'up'. */
export type Health = 'up' | 'stopped' | 'threw';

/** One voter's response, as the candidate knows it. */
export type Vote = 'granted' | 'refused' | 'waiting';

/** How a leader replicates to one peer. etcd: StateProbe, StateReplicate, StateSnapshot. */
export type PeerProgressState = 'probe' | 'replicate' | 'snapshot';

/** An entry's state at one member: in memory, on its disk, known to be committed, or applied. */
export type Fill = 'memory' | 'disk' | 'committed' | 'applied';

export interface PeerProgress {
  readonly match: number;
  readonly next: number;
  readonly state: PeerProgressState;
  /** Present from the peer's rejection of an AppendEntries until the first write after the logs match again. */
  readonly repair?: LogRepair | undefined;
}

/** The latest step in which a leader searches for the last entry that it shares with a follower. Raft §5.3. */
export interface LogRepair {
  /** 'rejected': the follower has responded; 'retried': the leader has lowered nextIndex; 'matched': it has got an ack since. */
  readonly step: 'rejected' | 'retried' | 'matched';
  readonly at: number;
  /** When the rejection reaches the leader; Infinity if it is sent over a cut link. */
  readonly arrivesAt: number;
  /** nextIndex before the leader's latest retry. */
  readonly from: number;
}

export interface MemberFrame {
  readonly ordinal: number;
  /** n1, n2, … */
  readonly name: string;
  readonly health: Health;
  readonly role: Role;
  readonly term: number;
  /** Ordinal; 0 = no vote in this term. */
  readonly vote: number;
  /** Ordinal of the leader it follows; itself when it leads; 0 = knows none. */
  readonly leader: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** Highest index on its own disk. */
  readonly durableIndex: number;
  /** The first index still in its log; earlier entries are in its snapshot. 1 = nothing is compacted. */
  readonly firstIndex: number;
  /** Number of snapshots from leaders that it has installed in this run. */
  readonly snapshotsInstalled: number;
  /** When its process started; undefined while it is stopped. */
  readonly startedAt?: number | undefined;
  readonly isVoter: boolean;
  /** With `no-joint-consensus`: the latest configuration has removed it, but it still votes under its own. */
  readonly isDisputed?: boolean | undefined;
  /** When it last applied a configuration. */
  readonly configAt?: number | undefined;
  /** Receives the log, but does not vote. */
  readonly isLearner: boolean;
  /** The configuration that it has applied, which may be older than the frame's. Undefined: none yet. */
  readonly config?: ConfigFrame | undefined;
  /** `member add` has assigned this slot, and the new member has not been started yet. */
  readonly isAdded?: boolean | undefined;
  /** The same, for a slot that was assigned while its previous member was still running, or after it had exited by itself. */
  readonly isReAdded?: boolean | undefined;
  /** Its process began as a new member, so it knows its peers from its flags. */
  readonly wasJoining?: boolean | undefined;
  /** A process has run in this slot; false for a member that has been added but not started. */
  readonly hasStarted: boolean;
  /** Term of each entry, by index; position 0 is unused. Read with `logTerm`. */
  readonly log: Chunks<number>;
  /** Election timer: runs from `timerFrom` to `timerAt`; both 0 for a leader and for a stopped member. */
  readonly timerFrom: number;
  readonly timerAt: number;
  /** While that timer runs, this is its whole length in ticks. */
  readonly timeoutTicks?: number;
  /** Its election timer had expired when it took its present role and term. */
  readonly hasTimedOut?: boolean;
  /** Candidates and pre-candidates: one per voter, by ordinal - 1. Empty otherwise. */
  readonly votes: readonly Vote[];
  /** The refusals of its last campaign; kept until it campaigns again or has a leader. */
  readonly refusals: readonly Refusal[];
  /** Since its latest request to each voter. Read with `lostVoteOf`. */
  readonly lostVotes?: readonly LostVote[] | undefined;
  /** When a leader last overwrote its entries, and from which index. */
  readonly truncation?: { readonly at: number; readonly index: number; readonly term: number } | undefined;
  /** When a conflict or a snapshot last removed uncommitted entries from its log: their number, and the last few of them. */
  readonly discarded?:
    | { readonly at: number; readonly count: number; readonly entries: readonly Pick<EntryText, 'term' | 'index'>[] }
    | undefined;
  /** When a later term last ended its leadership. */
  readonly deposedAt?: number | undefined;
  /** Leaders: the replication progress of each peer, by ordinal - 1 (undefined for itself). Empty otherwise. */
  readonly progress: readonly (PeerProgress | undefined)[];
  /** Leaders: when it last heard each peer, by ordinal - 1; 0 = not in this term. */
  readonly heardAt: readonly number[];
  /** The latest message in which it forwarded a client request to the leader; undefined = none yet. */
  readonly lastForwarded: Pick<Flight, 'id' | 'to' | 'sentAt' | 'arrivesAt'> | undefined;
  /** Last instant at which its role, term or leader changed. */
  readonly changedAt: number;
  /** When it last booted or stopped. */
  readonly since: number;
  /** How its last process ended, or that this one has received SIGTERM. Absent once it is started again. */
  readonly ending?: StopReason | 'shuttingDown' | undefined;
  /** Its data directory has been deleted, and no process has booted since. */
  readonly isWiped?: boolean | undefined;
  /** It has been wiped at some time. */
  readonly wasWiped?: boolean | undefined;
  /** Its log has entries that were committed, but that a later leader lacks: the first index, and the texts for its own log. */
  readonly lost?: { readonly from: number; readonly texts: Frame['texts'] } | undefined;
  /**
   * How long its last process had had its term when it ended, or began an fsync that never returned, µs. Undefined: since its boot.
   */
  readonly termAgeAtStop?: number | undefined;
  /** Its machine is gone, and never starts again. */
  readonly isDestroyed?: boolean | undefined;
  /** Present if its data is that of a cluster which another has replaced: the texts for its own log. */
  readonly former?: Pick<Frame, 'texts'> | undefined;
}

/** A message between members that is in flight at the playhead, or was just lost. */
export interface Flight {
  /** Unique in a run. */
  readonly id: number;
  readonly kind: FlightKind;
  readonly from: number;
  readonly to: number;
  readonly term: number;
  /**
   * Appends: index of the last entry carried, or of the preceding one; acks: the index accepted; snapshots: their index; else 0.
   */
  readonly index: number;
  /** Entries carried. */
  readonly count: number;
  readonly sentAt: number;
  /** When it arrives, or would have arrived; Infinity while it is held. */
  readonly arrivesAt: number;
  /** When it was, or will be, lost (link cut, receiver stopped); undefined = it arrives. */
  readonly lostAt: number | undefined;
  /** True for ReadIndex heartbeats and their responses. */
  readonly carriesRead: boolean;
  /** Appends and their rejections: the term of the sender's entry at `index` when it created the message; 0 = it had none. */
  readonly entryTerm?: number;
  /** Appends, with or without entries: prevLogTerm. Their prevLogIndex is `index - count`. */
  readonly prevTerm?: number;
  /** Appends without entries: the sender's commit index, which the last of the appends that it sent together carries. */
  readonly commitIndex?: number;
  /** Rejected votes and pre-votes: the reason. */
  readonly refusal?: Refusal | undefined;
  /** An ack or an empty append tells its receiver nothing new, so it decides nothing. */
  readonly isRedundant?: boolean;
  /** The last thing that a user's fault did to it. */
  readonly fault?: MessageFaultEffect;
  /** Set once its arrival has changed. Read it with `progressOf`. */
  readonly course?: FlightCourse;
}

/** A committed entry that etcd proposed by itself: the revocation of an expired lease, or an automatic compaction. */
export interface InternalWrite {
  readonly entry: EntryText;
  /** When it was committed. */
  readonly at: number;
}

/** A set of members that can reach each other, directly or through others. */
export interface Island {
  /** 'A', 'B', … in order of their lowest ordinal. */
  readonly label: string;
  /** Ordinals, ascending; running ones only. */
  readonly members: readonly number[];
  /** The quorum size. During joint consensus, this and `reached` are of the majority that is further from being reached. */
  readonly needed: number;
  /** The most voters that one of its members reaches directly, itself included. Learners do not count. */
  readonly reached: number;
  /** One of its members reaches a quorum directly. */
  readonly hasQuorum: boolean;
  /** Ordinal of its leader with the highest term; 0 = none. */
  readonly leader: number;
}

/** The line that draws an active partition (in fractions of the stage), and the links that it cuts. */
export interface WallFrame extends PartitionOrigin {
  readonly id: number;
  readonly line: { readonly x1: number; readonly y1: number; readonly x2: number; readonly y2: number };
  readonly links: readonly (readonly [number, number])[];
  readonly since: number;
}

/** The whole cluster at the playhead. */
export interface Frame {
  readonly time: number;
  /** By ordinal - 1. */
  readonly members: readonly MemberFrame[];
  /** A link table, true where messages are lost. Query it with `links.ts`. */
  readonly cut: readonly boolean[];
  /** By pair of members: when their link was last cut, and when it was last restored after their connection was lost; 0 = never. */
  readonly linkCutAt: readonly number[];
  readonly linkRestoredAt: readonly number[];
  readonly walls: readonly WallFrame[];
  readonly faults: ActiveFaults;
  /** Oldest first. */
  readonly flights: readonly Flight[];
  /** Open and just ended calls, oldest first. */
  readonly calls: readonly CallFrame[];
  /** By client: its latest failed call that has left `calls`. A hint may be made a whole advance after the failure. */
  readonly failedCalls?: Readonly<Partial<Record<number, CallFrame>>> | undefined;
  /** By client, except the workload: the call that ended last of those that have left `calls`. */
  readonly lastCalls?: Readonly<Partial<Record<number, CallFrame>>> | undefined;
  /** The highest commit index that any member ever knew, up to the playhead. */
  readonly highestCommitIndex: number;
  /** Term of each committed entry, by index. Read with `committedTerm`. */
  readonly committed: Chunks<number>;
  /** Oldest first. Once a leader is elected without them, they no longer count as committed. */
  readonly losses?: readonly CommittedLoss[];
  /** The leader of `lastLedTerm`, even if its process has ended since; 0 = it stepped down, or there has been no leader. */
  readonly lastLeader: number;
  /** The latest term that had a leader; 0 = none. */
  readonly lastLedTerm: number;
  /** When a leader was last elected or stepped down. The first election of an undisturbed cluster does not count. */
  readonly leadershipChangedAt?: number | undefined;
  /** The user's latest fault or repair. */
  readonly lastFault?: { readonly at: number; readonly description: ActionDescription } | undefined;
  /** The user's actions and the facts that became different, oldest first. Read with `changeRowsOf`. */
  readonly changeList: readonly Change[];
  readonly clusterFacts: ClusterFacts;
  /** Ordinals of the members that have lacked a change of a key for longer than replication takes. */
  readonly oldData: readonly number[];
  readonly leases: readonly LeaseTimer[];
  readonly islands: readonly Island[];
  /** Voters needed by every quorum: ⌊voters/2⌋ + 1, the higher of the two in a joint configuration. */
  readonly quorum: number;
  /** The latest configuration that any member has applied. */
  readonly config: ConfigFrame;
  /** If present, the configuration, committed entries and lookup tables of this frame are those of this cluster. */
  readonly newCluster?: NewCluster | undefined;
  readonly timing: RaftTiming;
  readonly environment: Environment;
  /** The scenario's unsafe switches. */
  readonly unsafe: readonly UnsafeSwitch[];
  /** The latest `lock` and `elect` commands, oldest first. */
  readonly lockSessions?: readonly LockSession[] | undefined;
  /** The key of the latest put that a leader appended for a client other than the workload. */
  readonly lastPutKey?: string | undefined;
  /** The latest single key that a put, get, del, watch or txn has named; '' after a `lock` or `elect`. */
  readonly askedKey?: string | undefined;
  /** The latest few, oldest first. */
  readonly internalWrites: readonly InternalWrite[];
  /** Entries by `${term}/${index}`: read with `entryText`. Grows; shared by all frames. */
  readonly texts: ReadonlyMap<string, EntryText>;
  /**
   * Index of the entry that created each revision of the latest leader's store; see `tablesOn` for another's. Grows; shared by all
   * frames.
   */
  readonly revisions: ReadonlyMap<number, number>;
  /** The inverse of `revisions`: the revision that the entry at an index created. Grows; shared by all frames. */
  readonly revisionAt: ReadonlyMap<number, number>;
  /** The changes of each key that any member has applied, by ascending index. Grows; shared by all frames. */
  readonly changes: ReadonlyMap<string, readonly ChangeNote[]>;
  /** The same changes by the index of their entry. Grows; shared by all frames. */
  readonly changesAt: ReadonlyMap<number, readonly ChangeNote[]>;
  /** The members' store notes during alarms. Read with `alarmAt`. Grows; shared by all frames. */
  readonly stores: readonly StoreNote[];
  /** The members' status notes. Read with `statusOf`. Grows; shared by all frames. */
  readonly statuses: readonly StatusNote[];
  /** The latest log entry of each call. Grows; shared by all frames. */
  readonly entryOfCall: ReadonlyMap<number, EntryText>;
  /** Read with `resultOf`. Grows; shared by all frames. */
  readonly callIndex: CallIndex;
  /** The open and latest requests, and each member's latest campaign, in the order of their latest changes. */
  readonly operations: readonly TrackedOperation[];
  /** Grows; shared by all frames. */
  readonly phaseTable: PhaseTable;
  /** The members' initial store: empty, unless they were restored from a snapshot. */
  readonly initialStore: InitialStore;
}
