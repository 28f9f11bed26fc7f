/**
 * The data types of the headline above the stage, which each language formats. Members are identified by name; times are virtual
 * µs.
 */

import type { UnsafeSwitch } from '../../sim/index.ts';
import type { Claim, WithClaims } from '../availability/index.ts';
import type { ElectionObstacle } from '../facts/electionObstacle.ts';
import type { RequestProgress, RequestWait } from '../facts/requestProgress.ts';
import type { Alarm } from '../frame/alarms.ts';
import type { RequestState, StopKind } from '../frame/callPhase.ts';
import type { StatedChange, WatchAt, WatchObstacle } from '../frame/changeTypes.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { LockStatus } from '../frame/lockTypes.ts';
import type { SafetyBreach } from '../frame/logTypes.ts';
import type { VoteRejection } from '../frame/missingVotes.ts';
import type { NetworkShape } from '../frame/networkShape.ts';
import type { VoterCount } from '../frame/quorum.ts';
import type { SnapshotNeed } from '../selectors/catchUp.ts';
import type { SplitTally, VoteLosses } from '../selectors/election.ts';
import type { LostWrite } from '../selectors/lostWrite.ts';

/** Says who leads. The large line shows this status when the explanation has no `activity`. */
export type LeaderStatus =
  | { readonly type: 'leads'; readonly leader: string; readonly term: number }
  /**
   * Several members consider themselves leader. `canCommit` is true if only `current` can commit, false if none can, and undefined
   * if that is uncertain.
   */
  | {
      readonly type: 'twoLeaders';
      readonly leaders: number;
      readonly current: string;
      readonly canCommit: boolean | undefined;
      readonly claims: readonly Claim[];
    }
  /** A cluster that `--force-new-cluster` was to replace has a leader too. */
  | { readonly type: 'splitBrain' }
  | { readonly type: 'breach'; readonly breach: SafetyBreach }
  /** The leader cannot reach a quorum. */
  | { readonly type: 'cutOffLeader'; readonly leader: string; readonly term: number; readonly claims: readonly Claim[] }
  /** The leader waits for an fsync that outlasts an election timeout. */
  | { readonly type: 'blockedLeader'; readonly leader: string }
  /** No leader has been elected yet. */
  | { readonly type: 'noLeaderYet' }
  /** There is no leader. `stopped` names the previous one, if it was stopped or paused. */
  | ({ readonly type: 'noLeader'; readonly stopped: string | undefined; readonly isPaused: boolean } & StopKind)
  /** No member can be elected. Without an obstacle, message or disk faults are the cause. */
  | { readonly type: 'noElection'; readonly obstacle: ElectionObstacle | undefined; readonly claims: readonly Claim[] };

/** An activity is the data of one sentence about a change or a condition, in the large line, the list or Now. */
export type ClusterActivity =
  | StatedChange
  /** A command has a result. It has a `duration` if it succeeded, but took several heartbeat intervals. */
  | { readonly type: 'result'; readonly result: CommandResult; readonly duration?: number | undefined }
  | { readonly type: 'lock'; readonly status: LockStatus }
  /** The watch's member had no leader for three election timeouts. */
  | ({ readonly type: 'watchCanceled' } & WatchAt)
  /** A resumed watch got `count` events, of which `older` had happened before its creation. */
  | { readonly type: 'watchReplayed'; readonly clients: readonly number[]; readonly count: number; readonly older: number }
  | { readonly type: 'lostWrite'; readonly write: LostWrite }
  /** A command is open. */
  | ({ readonly type: 'command'; readonly command: string; readonly call: number } & Omit<RequestProgress, 'wait'>)
  /** A fault or repair has changed no fact. With `isActive`, it is in the list of active faults. */
  | { readonly type: 'fault'; readonly fault: ActionDescription; readonly isActive: boolean }
  | { readonly type: 'network'; readonly shape: NetworkShape }
  /** These members ask for pre-votes or votes. */
  | { readonly type: 'campaigns'; readonly candidates: readonly string[] }
  /** These members have entries that differ from the leader's. */
  | { readonly type: 'conflicts'; readonly members: readonly string[] }
  | { readonly type: 'watchBehind'; readonly client: number; readonly count: number }
  /** `delaysWrites`: the voters with healthy disks are no quorum. */
  | { readonly type: 'disk'; readonly member: string; readonly isStalled: boolean; readonly delaysWrites: boolean };

type Votes = VoterCount & { readonly candidate: string };

/** Any `tolerated` of the `members` voters may fail. If none may, the loss of any of `critical` would prevent a leader. */
interface ToleranceCount extends WithClaims {
  readonly members: number;
  readonly learners: number;
  readonly tolerated: number;
  readonly critical: readonly string[];
}

/** A rationale is the data of the small line, which gives the reason for the large one. */
export type Rationale =
  /** All members are running and hear the leader. */
  | ({ readonly type: 'idle'; readonly heartbeat: number } & ToleranceCount)
  /** The fault tolerance is uncertain, although no fault is active. */
  | { readonly type: 'heartbeats'; readonly heartbeat: number }
  | { readonly type: 'singleMember' }
  /** The voters that have a machine are too few for a majority. */
  | { readonly type: 'unplacedVoter' }
  /** The leader is blocked in fsync. The election timer of `first` expires first. */
  | { readonly type: 'noHeartbeats'; readonly leader: string; readonly first: string | undefined }
  /** The member's disk is slow or stalled. With `isIdle`, its whole log is on disk. */
  | { readonly type: 'disk'; readonly member: string; readonly syncTime: number; readonly isIdle: boolean }
  /** The member's clock runs at another rate, which gives its timers these lengths in virtual time. */
  | {
      readonly type: 'clockRate';
      readonly member: string;
      readonly isFast: boolean;
      readonly isLeader: boolean;
      readonly heartbeat: number;
      readonly electionTimeout: number;
    }
  | { readonly type: 'wallClock' }
  /** The small line names the parts of the shape, and then states its `effect` on the cluster. */
  | { readonly type: 'network'; readonly shape: NetworkShape; readonly effect: ClusterActivity | undefined }
  /** A fault is active, or no member may fail. */
  | ({ readonly type: 'faultTolerance'; readonly running: number; readonly needed: number } & ToleranceCount)
  | { readonly type: 'noElection'; readonly obstacle: ElectionObstacle }
  | { readonly type: 'firstTimer'; readonly member: string }
  | ({ readonly type: 'preVote'; readonly term: number } & Votes)
  /**
   * The candidate collects votes. Those of `votesInFlight` are on their way, and the members `unaware` have not heard of the term.
   */
  | ({ readonly type: 'votes'; readonly votesInFlight: readonly string[]; readonly unaware: readonly string[] } & Votes)
  | { readonly type: 'refused'; readonly refused: VoteRejection }
  | { readonly type: 'votesLost'; readonly losses: VoteLosses }
  | { readonly type: 'sawLaterTerm'; readonly old: string; readonly term: number }
  /** The leader of `term` has overwritten entries from `index` on. */
  | { readonly type: 'gaveUp'; readonly term: number; readonly index: number }
  | SplitTally
  | RequestWait
  | {
      readonly type: 'stepsDown';
      readonly old: string;
      readonly sinceQuorumContact: number;
      readonly isImminent: boolean;
      /** These members ignore the old leader's messages (`membersIgnoring`). */
      readonly ignoredBy: readonly string[];
      readonly claims: readonly Claim[];
      readonly current: string;
    }
  /** The old leader can hear a member of the newer term, and will step down at the next message. Raft §5.1. */
  | {
      readonly type: 'learnsNewTerm';
      readonly old: string;
      readonly from: string;
      readonly term: number;
      readonly claims: readonly Claim[];
    }
  /** The small line gives the result's details. If the request got no response, it had stopped in the state `request`. */
  | { readonly type: 'result'; readonly result: CommandResult; readonly request: RequestState | undefined }
  | { readonly type: 'lostWrite'; readonly write: LostWrite }
  /** These are general rules, each of which explains one type of change. */
  | { readonly type: 'leasesRestarted' | 'lateEvents' | 'watchResumes' | 'watchNeedsLeader' | 'timeoutIsNoFailure' | 'checkQuorum' }
  /** The small line states a condition: the cause of the large line, or one that the page shows nowhere else. */
  | { readonly type: 'condition'; readonly condition: ClusterActivity }
  | { readonly type: 'watchObstacle'; readonly member: string; readonly cause: WatchObstacle }
  /** The entry has revoked an expired lease. */
  | { readonly type: 'revoked'; readonly lease: string; readonly index: number }
  | { readonly type: 'wonVotes'; readonly leader: string; readonly voters: readonly string[]; readonly members: number }
  /** A member has caught up from the leader's log, or by a snapshot. */
  | { readonly type: 'queuedWhilePaused' }
  | { readonly type: 'resent'; readonly isSnapshot: boolean }
  /** A later term has committed entries without this one. */
  | { readonly type: 'superseded'; readonly index: number; readonly term: number }
  /** These members have conflicting entries. They are grouped by the first index that the leader overwrites, in ascending order. */
  | {
      readonly type: 'overwrites';
      readonly leader: string;
      readonly conflicts: readonly { readonly index: number; readonly members: readonly string[] }[];
      /** There are claims only if all of the entries are certain to be overwritten. */
      readonly claims: readonly Claim[];
    }
  | ({
      readonly type: 'lags';
      readonly leader: string;
      readonly member: string;
      readonly matchIndex: number;
      readonly last: number;
    } & WithClaims)
  | ({ readonly type: 'snapshot' } & SnapshotNeed & WithClaims)
  | { readonly type: 'transfer'; readonly leader: string; readonly to: string; readonly term: number }
  | { readonly type: 'transferTimeout' }
  | { readonly type: 'leaderRemoved' }
  /** Majorities of both the old and the new voters are needed. */
  | { readonly type: 'joint'; readonly old: number; readonly new: number }
  /** The sentence says what still works during the alarm, and how to clear it. */
  | { readonly type: 'alarm'; readonly alarm: Alarm }
  /** `old` leads the original cluster; `forced` was started with `--force-new-cluster`. */
  | { readonly type: 'splitBrain'; readonly old: string; readonly forced: string }
  | { readonly type: 'breach'; readonly breach: SafetyBreach }
  /** A switch keeps the leader's commit index at `index`. */
  | { readonly type: 'commitStuck'; readonly leader: string; readonly index: number }
  /** A switch makes the usual reason untrue, so the sentence states only the leader's commit index. */
  | { readonly type: 'commitIndex'; readonly leader: string; readonly index: number }
  /** The rule that would explain this step is off. */
  | { readonly type: 'unsafe'; readonly name: UnsafeSwitch }
  /** The member has received SIGTERM. */
  | { readonly type: 'shuttingDown'; readonly member: string; readonly isLeader: boolean }
  | { readonly type: 'none' };

/**
 * The data of the two lines. Without an activity, the large line says who leads. Without a reason, `quorumReason` decides the small
 * line.
 */
export interface Finding {
  readonly activity?: ClusterActivity | undefined;
  readonly why?: Rationale | undefined;
}

export interface Explanation extends Finding {
  readonly leaderStatus: LeaderStatus;
  readonly why: Rationale;
  /** The activity is about a request of this client, which the sentence must name. */
  readonly owner?: number | undefined;
}
