/** The data types of the quorum status: the one thing that the cluster is waiting for in a frame. */

import type { Absence, Claim, Prospect, Remedy } from '../availability/index.ts';
import type { Diagnosis } from '../diagnosis/index.ts';
import type { Explanation, Rationale, ToleranceCount } from '../explain/explanation.ts';
import type { ElectionObstacle } from '../facts/electionObstacle.ts';
import type { EntryOutlook } from '../facts/fate.ts';
import type { RequestProgress } from '../facts/requestProgress.ts';
import type { WriteOutcome } from '../facts/requestState.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { CallFrame, Fill } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import type { QuorumTally } from '../frame/quorum.ts';
import type { SnapshotNeed } from '../selectors/catchUp.ts';
import type { BallotState, SplitTally } from '../selectors/election.ts';

/** A voter's progress towards the next commit, from most to least advanced. */
export type DiskState =
  /** On the leader's own disk; counts towards the quorum. */
  | 'ownDisk'
  /** Its acknowledgement has reached the leader; counts towards the quorum. */
  | 'counted'
  /** Its acknowledgement is the next to arrive. */
  | 'ackNext'
  | 'ackSent'
  /** On its disk, with no acknowledgement in flight. */
  | 'onDisk'
  /** The acknowledgement was lost. */
  | 'ackLost'
  /** In its memory only; the disk write is in progress. */
  | 'inMemory'
  | 'appendSent'
  /** A message fault holds back its entry, or its acknowledgement. */
  | 'appendHeld'
  | 'ackHeld'
  /** A message fault drops every append to it. */
  | 'appendDropped'
  | 'waiting'
  | 'unreachable'
  | Absence;

/** How far a commit has propagated to one member. */
export type PropagationState = 'applied' | 'committed' | 'behind' | 'unreachable' | Absence;

/** Whether a leader reaches a voter. */
export type ReachState = 'reached' | 'unreachable' | Absence;

export interface Voter<State> {
  readonly member: number;
  readonly name: string;
  readonly state: State;
}

/** A decision's tally, and the voters of each of its majorities, the most advanced first. */
export interface ListedVoters<State> {
  readonly tally: QuorumTally;
  readonly voterLists: readonly (readonly Voter<State>[])[];
}

/** A commit or a campaign. `obstacle` says why it cannot complete, if a fault, a rejection or a lost message is the cause. */
type Decision<State> = ListedVoters<State> & Prospect & { readonly obstacle: Rationale | undefined };

/** One of several conflicting entries at the same index. */
export interface ConflictingEntry {
  readonly entry: EntryText;
  readonly fill: Fill;
  readonly holders: readonly string[];
  /** Number of voters that have it on disk. */
  readonly onDisk: number;
  /** The same number, with learners. */
  readonly disks: number;
  readonly fate: EntryOutlook;
  /** It was committed, and then a wipe has let a leader be elected without it. */
  readonly wasCommitted?: boolean;
  /** If it has been replaced by a committed entry: that it is overwritten on all of its holders. Empty unless that is certain. */
  readonly claims: readonly Claim[];
  /** The island that contains all of its running holders, if that island has no quorum; '' otherwise. */
  readonly island: string;
}

export type QuorumStatusData =
  | ({
      readonly type: 'commit';
      readonly leader: string;
      readonly term: number;
      readonly entry: EntryText;
      /** They receive the entry too, but do not count. */
      readonly learners: readonly Voter<DiskState>[];
      /** Number of older-term entries that can only commit together with this one. Raft §5.4.2. */
      readonly olderEntries: number;
      /** The member that will respond to the client after applying it; '' = no client is waiting, or the member has stopped. */
      readonly endpoint: string;
    } & Decision<DiskState>)
  | ({
      readonly type: 'votes';
      readonly candidate: string;
      readonly term: number;
      /** PreVote: no term changes yet. Thesis §9.6. */
      readonly isPreVote: boolean;
      /** These voters have a more up-to-date log. */
      readonly newer: readonly string[];
      /** Names of the other current candidates. */
      readonly otherCandidates: readonly string[];
    } & Decision<BallotState>)
  /** The votes are split: no candidate is ahead, or none can win. */
  | {
      readonly type: 'splitVote';
      readonly tally: SplitTally;
      /** `vote`: the candidate that each voted for; '' = none. */
      readonly voters: readonly (Voter<'itself' | 'other' | 'none' | Absence> & { readonly vote: string })[];
      readonly claims: readonly Claim[];
    }
  /** No member reaches a quorum, or none can be elected. */
  | {
      readonly type: 'noQuorum';
      readonly obstacle: ElectionObstacle;
      /** Empty if none is certain to be enough. */
      readonly remedies: readonly Remedy[];
      readonly faults: readonly ActionDescription[];
      readonly claims: readonly Claim[];
      /** The oldest request that waits for a quorum. */
      readonly request: RequestStatus | undefined;
    }
  | {
      readonly type: 'logConflict';
      readonly index: number;
      readonly needed: number;
      readonly entries: readonly ConflictingEntry[];
      /** The leader that can commit; '' = there is none. */
      readonly leader: string;
    }
  | RequestStatus
  | {
      readonly type: 'catchUp';
      readonly leader: string;
      readonly member: string;
      /** Its log matches the leader's up to this index, though the leader may not know yet. */
      readonly matchIndex: number;
      readonly target: number;
      readonly isProbing: boolean;
      readonly others: number;
      readonly isLearner: boolean;
      readonly snapshot: SnapshotNeed | undefined;
      /** Empty if it is not certain that the member catches up. */
      readonly claims: readonly Claim[];
      readonly faults: readonly ActionDescription[];
    }
  /** A leadership transfer whose MsgTimeoutNow is in flight. Thesis §3.10. */
  | { readonly type: 'transfer'; readonly leader: string; readonly to: string }
  /** Joint consensus: both majorities must agree. Raft §6. */
  | ({ readonly type: 'joint'; readonly term: number } & ListedVoters<ReachState>)
  | {
      readonly type: 'commitPropagation';
      readonly leader: string;
      readonly term: number;
      readonly entry: EntryText;
      readonly voters: readonly Voter<PropagationState>[];
      readonly needed: number;
    }
  | ({
      readonly type: 'idle';
      readonly leader: string;
      readonly term: number;
      readonly index: number;
      /** Number of voters that have applied everything up to `index`. */
      readonly upToDate: number;
      /** Any this many voters may fail and another can still lead; undefined if that is uncertain. */
      readonly tolerated: number | undefined;
      /** No member can commit a new entry. */
      readonly isBlocked: boolean;
      readonly faults: readonly ActionDescription[];
    } & Omit<ToleranceCount, 'tolerated'>)
  | ({ readonly type: 'condition' } & Explanation);

export interface RequestStatus extends RequestProgress {
  readonly type: 'request';
  readonly call: Pick<CallFrame, 'kind' | 'key' | 'value' | 'deadline'>;
  /** The member that was asked. */
  readonly member: string;
  readonly state: RequestState;
  readonly quorum: number;
  /** Undefined unless the request is stuck, and waiting will not help. */
  readonly diagnosis: Diagnosis | undefined;
  /** `safe`: the write is not committed, but every member that can be elected has it. Its leader may be blocked. */
  readonly outcome: WriteOutcome | 'safe' | 'safeButBlocked';
}
