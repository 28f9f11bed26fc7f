/** The data types of the quorum status: the one thing that the cluster is waiting for in a frame. */

import type { Absence, Claim, ElectionObstacle, Prospect, Remedy } from '../availability/index.ts';
import type { Diagnosis } from '../diagnosis/index.ts';
import type { ToleranceCount } from '../explain/explanation.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { CallFrame, Fill } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import type { QuorumHalf } from '../frame/membership.ts';
import type { VoteRejection } from '../frame/missingVotes.ts';
import type { SnapshotNeed } from '../selectors/catchUp.ts';
import type { BallotState, SplitTally, VoteLosses } from '../selectors/election.ts';
import type { EntryFate } from '../selectors/entryFate.ts';
import type { WriteOutcome } from '../selectors/requestState.ts';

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

/** The progress of one majority; a joint configuration has two. Raft §6. */
export interface Half<State> {
  readonly side: QuorumHalf['side'];
  readonly needed: number;
  readonly have: number;
  /** Most advanced first. */
  readonly voters: readonly Voter<State>[];
}

/** Counts the voters for a commit or a campaign. In joint consensus, it counts the half that is further from its majority. */
export interface VoterTally<State> extends Omit<Half<State>, 'side'>, Prospect {
  /** Both halves of a joint configuration; empty otherwise. */
  readonly joint: readonly Half<State>[];
  /** The faults that block it. */
  readonly faults: readonly ActionDescription[];
}

/** One of several conflicting entries at the same index. */
export interface ConflictingEntry {
  readonly entry: EntryText;
  readonly fill: Fill;
  readonly holders: readonly string[];
  /** Number of voters that have it on disk. */
  readonly onDisk: number;
  /** The same number, with learners. */
  readonly disks: number;
  readonly fate: EntryFate;
  /** It was committed, and then a wipe has let a leader be elected without it. */
  readonly wasCommitted?: boolean;
  /** No member without it can be elected, so every possible leader keeps it. Raft §5.4.1. */
  readonly isSafe: boolean;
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
    } & VoterTally<DiskState>)
  | ({
      readonly type: 'votes';
      readonly candidate: string;
      readonly term: number;
      /** PreVote: no term changes yet. Thesis §9.6. */
      readonly isPreVote: boolean;
      /** If it cannot win, these voters have a more up-to-date log. */
      readonly newer: readonly string[];
      readonly losses: VoteLosses | undefined;
      /** The main reason for refusals, if the candidate cannot win. */
      readonly refused: VoteRejection | undefined;
      /** Names of the other current candidates. */
      readonly otherCandidates: readonly string[];
    } & VoterTally<BallotState>)
  /** The votes are split: no candidate is ahead, or none can win. */
  | {
      readonly type: 'splitVote';
      readonly tally: SplitTally;
      /** `vote`: the candidate that each voted for; '' = none. */
      readonly voters: readonly (Voter<'itself' | 'other' | 'none' | Absence> & { readonly vote: string })[];
      readonly claims: readonly Claim[];
    }
  /** No leader and no candidate yet; `first` will time out first. `stale`: a leader without a quorum; '' = none. */
  | { readonly type: 'noLeader'; readonly first: string; readonly stale: string }
  /** The followers hear this leader, so their timers do not expire, but it does not hear a quorum. Thesis §6.2. */
  | { readonly type: 'hearsNoQuorum'; readonly leader: string; readonly checkQuorum: boolean; readonly claims: readonly Claim[] }
  /** No member reaches a quorum, or none can be elected. */
  | {
      readonly type: 'noQuorum';
      readonly obstacle: ElectionObstacle;
      /** Empty if none is certain to be enough. */
      readonly remedies: readonly Remedy[];
      readonly faults: readonly ActionDescription[];
      readonly claims: readonly Claim[];
      /** The oldest call that is blocked. */
      readonly call: StuckCall | undefined;
      /** The member that the call was sent to, which it waits for even if others recover. '' = no call. */
      readonly endpoint: string;
    }
  | {
      readonly type: 'logConflict';
      readonly index: number;
      readonly needed: number;
      readonly entries: readonly ConflictingEntry[];
      /** The leader that can commit; '' = there is none. */
      readonly leader: string;
    }
  | {
      readonly type: 'stuck';
      readonly call: StuckCall;
      readonly diagnosis: Diagnosis;
      /** The member certainly serves no such request. */
      readonly fails: boolean;
      /**
       * `safe`: not committed, but every member that can be elected has it. `safeButBlocked`: and no present leader can commit it.
       */
      readonly outcome: WriteOutcome | 'safe' | 'safeButBlocked';
      readonly claims: readonly Claim[];
    }
  /**
   * A linearizable read (ReadIndex): the member asks the leader for its commit index, the leader confirms its leadership with a
   * quorum, and the index is returned. Thesis §6.4.
   */
  | {
      readonly type: 'read';
      readonly call: StuckCall;
      readonly leader: string;
      readonly member: string;
      readonly phase: 'asks' | 'confirms' | 'answers';
      /** Members that must confirm the leader, itself not counted. */
      readonly others: number;
      /** Empty unless they certainly do. */
      readonly claims: readonly Claim[];
    }
  /**
   * These members are blocked in fsync. `effect`: the others have no quorum, have one only
   * after a slow fsync, will elect a new leader, get no heartbeats with an uncertain outcome, or carry on.
   */
  | {
      readonly type: 'fsync';
      readonly members: readonly string[];
      readonly effect: 'noQuorum' | 'slow' | 'election' | 'noHeartbeats' | 'tolerated';
      readonly remedies: readonly Remedy[];
      readonly claims: readonly Claim[];
    }
  /** An open call's entry can never be committed, and no running member holds it any more. Raft §5.3. */
  | { readonly type: 'overwritten'; readonly call: StuckCall; readonly state: RequestState }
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
  | { readonly type: 'joint'; readonly term: number; readonly joint: readonly Half<ReachState>[] }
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
  /** Safety is lost in an unsafe run, so a quorum's decision can be overturned. */
  | { readonly type: 'breach' }
  /** A cluster that `--force-new-cluster` was to replace has a leader too, so no single quorum describes the members. */
  | { readonly type: 'splitBrain' }
  | { readonly type: 'starting' };

export type StuckCall = Pick<CallFrame, 'kind' | 'key' | 'value' | 'deadline'>;
