/** The facts from which explanations are formatted. Members are ordinals (0 = none), and times and durations are virtual µs. */

import type { MessageType, RaftRole } from '../../engine/raft/index.ts';
import type { ApiErrorCode } from '../../engine/server/index.ts';
import type { EventOf, LogPosition, StopReason } from '../../sim/index.ts';
import type { Remedy } from '../availability/index.ts';
import type { ElectionObstacle } from '../facts/electionObstacle.ts';
import type { RequestDelay } from '../facts/requestStory.ts';
import type { Alarm } from '../frame/alarms.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { QuorumTally } from '../frame/quorum.ts';
import type { CompareReport } from '../requests/types.ts';
import type { RuleUse } from '../rules/decision.ts';
import type { SnapshotNeed } from '../selectors/catchUp.ts';

/** The fields of each type of reason that describes an event. `use` is the main rule of the member's decision at it. */
interface EventFacts {
  start: unknown;
  action: { action: ActionDescription };
  cancelAction: unknown;
  boot: { member: number; term: number; lastIndex: number; isRestart: boolean };
  stop: { member: number; how: StopReason };

  /** The event is the result of a rule. Otherwise it has one of the types below. */
  decided: { member: number; use: RuleUse };

  electionTimer: { member: number };
  heartbeatTimer: { member: number };
  tick: { member: number };
  requestTimer: { member: number; waited: number };
  deadline: { waited: number };
  backoff: unknown;
  workloadRequest: { text: string };

  sent: { from: number; to: number; message: MessageType; use: RuleUse | undefined };
  peerSent: { from: number; to: number };
  received: { from: number; to: number; message: MessageType; use: RuleUse | undefined };
  peerReceived: { from: number; to: number };
  /** `since`: when the link was cut or the receiver stopped, or the time of the action that dropped it. */
  lost: {
    from: number;
    to: number;
    message: MessageType | undefined;
    how: EventOf<'loss'>['reason'] | 'cutInFlight';
    since: number;
  };
  /** `since`: the time of the user's action. */
  messageFault: {
    from: number;
    to: number;
    message: MessageType | undefined;
    effect: EventOf<'messageFault'>['effect'] | 'duplicated';
    since: number;
  };
  notice: { member: number; peer: number; notice: 'unreachable' | 'snapshotLost' | 'connected' | 'disconnected' };

  roleChanged: { member: number; term: number; role: RaftRole };
  follows: { member: number; term: number; leader: number };
  voteRecorded: { member: number; term: number; candidate: number };
  leaderRemoved: { member: number; term: number };
  startsAsFollower: { member: number; term: number };

  appended: { member: number; term: number; index: number; last: number; isAtBoot: boolean };
  fsync: { member: number };
  commitRaised: { member: number; index: number };
  applied: { member: number; index: number };
  snapshot: { member: number; index: number };
  compacted: { member: number; index: number };
  config: { member: number; voters: readonly number[]; isJoint: boolean };
  /** `ttl` is in seconds. `startedAt`: when the leader last restarted the lease's timer. */
  leaseExpired: {
    member: number;
    lease: string;
    ttl: number;
    startedAt: number;
    expiredAt: number;
    isExtended: boolean;
    keys: number;
  };

  request: { member: number; text: string; attempt: number };
  requestLost: { member: number };
  arrival: { member: number };
  cancelArrived: { member: number };
  proposal: { member: number; isInternal: boolean; use: RuleUse | undefined };
  readIndex: { member: number; isRetry: boolean };
  readConfirmed: { member: number; index: number };
  /** `index`: the entry that was applied, or the read index; 0 for a response from local state. */
  response: { member: number; after: 'apply' | 'readIndex' | 'local'; index: number };
  errorResponse: { member: number; code: ApiErrorCode; text: string };
  /** The member has refused to create a watch, or has ended it. `text` is etcd's reason. */
  watchRefused: { member: number; text: string };
  /** The first of `count` events in one message. `index` is 0 if the watch is catching up on earlier revisions. */
  watchEvent: { member: number; key: string; isDelete: boolean; revision: number; count: number; index: number };
  delivery: { member: number };
  attemptFailed: { member: number; code: ApiErrorCode; text: string };
  callEnded: { outcome: 'ok' | 'error' | 'timeout' | 'canceled' };
}

/** The fields of each type of reason that describes a state. */
interface StateFacts {
  /** A member that has not changed its term since it started. */
  termFromDisk: { member: number; term: number };
  notRunning: { member: number; isRemoved: boolean };
  paused: { member: number };
  /** It waits for an fsync. `took`: undefined for a stall. `isBlocking`: the storage is synchronous, as in etcd. */
  slowDisk: { member: number; took: number | undefined; isBlocking: boolean };
  learner: { member: number };
  notVoter: { member: number };
  /** `granted`: the votes that it has received. `cast`: those that voters have recorded, which a pre-vote never is. */
  campaigning: { member: number; isPreVote: boolean; granted: QuorumTally; cast: QuorumTally };
  firstTimer: { member: number; resetAt: number; dueAt: number; next: { member: number; dueAt: number } | undefined };
  /** Of the voters that the leader of `term` reaches, those `ahead` are in a later term, and the others are `accepting`. */
  laterTerm: { member: number; term: number; ahead: readonly number[]; accepting: QuorumTally; isUnanswered: boolean };
  /**
   * `reached`: the running voters that it can exchange messages with. `isOneWay`: further voters get its messages, but cannot
   * respond.
   */
  noQuorum: { member: number; reached: QuorumTally; isOneWay: boolean };
  noElection: { obstacle: ElectionObstacle; remedies: readonly Remedy[] };
  reaches: { member: number; reached: QuorumTally };
  faultInEffect: { action: ActionDescription; since: number };
  /** `term` and `lastTerm`: the member's term at its first and last timeout. */
  repeatedTimeouts: { member: number; count: number; until: number; term: number; lastTerm: number };
  behind: { leader: number; member: number; match: number; last: number };
  needsSnapshot: SnapshotNeed;
  alarm: { alarm: Alarm };
  leaderUnreachable: { member: number; leader: number; isRunning: boolean };

  /** The winner's timer expired at `at`, when the other's had `left` to run. `timeout` is 0 if a user made it expire. */
  timedOutLater: { winner: number; other: number; at: number; timeout: number; otherTimeout: number; left: number };
  /** `lag`: how long after the winner's the other's timer expired; negative if earlier. It had `granted` at `occurredAt`. */
  outvoted: { winner: number; other: number; occurredAt: number; lag: number; isPreVote: boolean; granted: QuorumTally };
  logBehind: { other: number; last: LogPosition; voter: number; voterLast: LogPosition; supporters: QuorumTally };
  stillLeader: { member: number; term: number };

  awaitsAcks: { leader: number; index: number; stored: QuorumTally };
  /** `ownIndex`: the leader's first entry of its own term. */
  olderTerm: { leader: number; leaderTerm: number; index: number; term: number; ownIndex: number };
  /** With a switch, the leader's first uncommitted entry blocks every commit. */
  commitStuck: { leader: number; leaderTerm: number; index: number; term: number };
  committedWithLater: { index: number; term: number; by: LogPosition };
  notOnLeader: { leader: number; leaderTerm: number; index: number; term: number };
  /** The committed entry at `byIndex` has `byTerm`. `isFinal`: no switch can undo a commit. */
  superseded: { index: number; term: number; byIndex: number; byTerm: number; isOfCall: boolean; isFinal: boolean };
  noLeaderForEntry: { index: number; term: number };

  waits: { state: RequestState };
  notResent: { member: number };
  awaitsCommitIndex: { member: number; commit: number };
  readPostponed: { leader: number; term: number };
  watching: { member: number };
  inProgress: { member: number };
  reconnecting: unknown;
  /** The compares that chose a txn's branch: the first that failed, or else all. */
  compared: { compares: readonly CompareReport[] };
  mayStillCommit: unknown;
  committedAnyway: { index: number; at: number };
}

/** The fields of each type of reason that appears only in an answer's summary or evidence. */
interface SummaryFacts {
  /** `isLasting`: no wipe or forced new cluster has put committed entries at risk. */
  majorityStored: { stored: QuorumTally; isLasting: boolean };
  lacksMajority: { stored: QuorumTally };
  /** `wasOnMajority`: a leader of a later term had copied it to a majority. Raft, Figure 8. */
  neverCommitted: { wasOnMajority: boolean; isOverwritten: boolean };
  /** `holders` is set if no majority ever had the entry. */
  leaderAppended: { leader: number; index: number; holders?: readonly number[] | undefined };
  onDisks: { stored: QuorumTally };
  leaderCommitted: { leader: number; index: number };
  /** `committed`: the index of the entry whose commit ruled this one out. */
  wonWithout: { leader: number; term: number; committed: number | undefined };
  overwritten: { members: readonly number[]; index: number; leader: number };
  localRead: { member: number; applied: number };
  /** The store lacks a finished write to `key`, which this action has lost. */
  missingWrite: { key: string; how: 'restore' | 'forceNewCluster' | 'wipe' };
  /** A fault that a request got past. It struck `members`, or a `message` between each of them and the leader. */
  setback: {
    fault: 'lost' | 'held' | 'delayed' | 'slowLink' | 'duplicated' | 'slowDisk' | 'stalledDisk' | 'down' | 'paused' | 'cutOff';
    members: readonly number[];
    message?: { readonly type: MessageType; readonly isFromLeader: boolean };
    recovery: SetbackRecovery;
    leader: number;
    isRead: boolean;
  };
  /** Why a request was delayed. If it waited for an election, `oldLeader` is the previous leader and its fault. */
  delay: RequestDelay & { isRead: boolean; oldLeader: Pick<ReasonOf<'setback'>, 'fault' | 'members' | 'leader'> | undefined };
  wonCampaign: {
    winner: number;
    start: 'first' | 'forced' | 'transfer' | 'retry' | 'alone' | FailedRival;
    /** The previous leader, if it was shutting down when the campaign began. */
    shuttingDown: number | undefined;
  };
  /** These voters refused a candidate for the same reason as the voter that the summary has named. */
  alsoRefused: { voters: readonly number[]; isIgnored: boolean };
  ttlRanOut: unknown;
  revokeProposed: { leader: number };
  votesSplit: { candidates: readonly number[] };
  unawareOfTerm: { member: number; term: number };
  principle: { name: Principle };
}

/** How a request got past a fault. `caughtUp`: the member that was asked learned of a commit from a later message. */
export type SetbackRecovery =
  'resentAfterHeartbeat' | 'resent' | 'confirmedLater' | 'askedAgain' | 'waited' | 'caughtUp' | 'didWithout' | 'countedOnce';

/** The general rules that answer a question together with its evidence. */
export type Principle =
  | 'neverAnswered'
  | 'neverResent'
  | 'needsLeader'
  | 'needsOwnLeader'
  | 'readNeedsMajority'
  | 'readsAfterConfirmation'
  | 'readsOwnLog'
  | 'retriesEndpoints'
  | 'pauseLooksSlow'
  | 'countsAllVoters'
  | 'awaitsTimeout'
  | 'followsHeartbeat'
  | 'higherTermWins';

/** A member that had timed out no later than the winner. */
interface FailedRival {
  readonly rival: number;
  readonly isTie: boolean;
  readonly cause: 'logBehind' | 'leaderAlive' | 'tooFewVotes';
  /** The members that refused it for this cause. */
  readonly voters: readonly number[];
}

type Tagged<Facts> = { [Type in keyof Facts]: { readonly type: Type } & Readonly<Facts[Type] & object> }[keyof Facts];

export type UndatedEventReason = Tagged<EventFacts>;
export type EventReason = UndatedEventReason & { readonly occurredAt: number };
export type StateReason = Tagged<StateFacts>;
export type SummaryReason = Tagged<SummaryFacts>;
export type Reason = EventReason | StateReason | SummaryReason;
export type ReasonOf<Type extends Reason['type']> = Extract<Reason, { readonly type: Type }>;
