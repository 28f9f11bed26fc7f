/**
 * A member's decision as the rules that it checked, with the values that it compared. Members are ordinals (0 = none). Results such
 * as `isGranted` are what the member did, so with an unsafe switch they may contradict the compared values.
 */
import type { RaftRole } from '../../engine/raft/index.ts';
import type { Configuration, EventRef, LogPosition, SimTime, Tally } from '../../sim/index.ts';
import type { AnyRule } from './ruleTable.ts';

export interface Decision {
  readonly member: number;
  readonly at: SimTime;
  /** The event at which it was made: a receipt, a timer, a proposal, an fsync, an apply or a boot. */
  readonly ref: EventRef;
  /** In the order in which they were checked; each rule at most once. At least one has decided. */
  readonly uses: readonly RuleUse[];
  /** Set if the decision is shown for a message that it sent. `rule` is set if a rule sends such messages, unlike responses. */
  readonly sent?: { readonly rule: AnyRule | undefined; readonly isInFlight: boolean };
}

/** `passed`: it was checked, and neither stopped the message nor changed anything. `decided`: it did one of these. */
export type RuleOutcome = 'passed' | 'decided';

export type RuleUse = { readonly outcome: RuleOutcome } & RuleValues;
export type RuleUseOf<Id extends AnyRule> = Extract<RuleUse, { readonly rule: Id }>;
export type RuleValues = { [Id in AnyRule]: Readonly<{ rule: Id } & ValuesByRule[Id]> }[AnyRule];

/** Both ends are included. */
export interface IndexRange {
  readonly first: number;
  readonly last: number;
}

export interface MatchIndex {
  readonly member: number;
  readonly matchIndex: number;
}

/** It decides if `term` < `currentTerm`. `currentTerm` is the one after `higherTerm`. */
interface TermCheck {
  from: number;
  term: number;
  currentTerm: number;
}

/**
 * `isForced`: the user made the timer expire. `term` is the one before the campaign. `leader` (0 = none) was last heard `silence`
 * ago.
 */
interface Timeout {
  timeout: SimTime;
  isForced: boolean;
  term: number;
  leader: number;
  silence: SimTime;
}

interface VoteCount {
  tally: Tally;
  config: Configuration;
}

interface ValuesByRule {
  /** An fsync ended, and the responses that waited for it may leave. At least one value is set; `snapshot` is an index or 0. */
  persist: { ballot: { term: number; vote: number } | undefined; entries: IndexRange | undefined; snapshot: number };

  voteTerm: TermCheck;
  /** It decides if the member has voted for another one. `votedFor` is the one after `higherTerm`, which a switch may have kept. */
  voteOnce: { term: number; votedFor: number; candidate: number; isKept?: true };
  /** The last check of a vote or pre-vote, so it always decides. */
  voteUpToDate: { candidate: number; candidateLast: LogPosition; ownLast: LogPosition; isGranted: boolean; isPreVote: boolean };

  /** Also of a heartbeat. Without PreVote and CheckQuorum, etcd does not answer an older term. */
  appendTerm: TermCheck & { isAnswered: boolean };
  /** `ownTerm` is undefined if the log ends before `prev`. It decides if it rejects, or if no later rule has anything to do. */
  appendPrev: { prev: LogPosition; ownTerm: number | undefined; lastIndex: number; isAccepted: boolean };
  /** Only if the message has entries. It decides if entries were `removed`: without a `conflict`, by `always-truncate`. */
  appendConflict: { conflict: { index: number; ownTerm: number; term: number } | undefined; removed: IndexRange | undefined };
  /** Only if the message has entries, and then it decides. `appended` is undefined if the log had them all. */
  appendNew: { sent: IndexRange; appended: IndexRange | undefined; lastIndex: number };
  /** It decides if `after` > `before`. `lastNew` is prevLogIndex plus the number of entries; undefined for a heartbeat. */
  appendCommit: { leaderCommit: number; lastNew: number | undefined; before: number; after: number };

  /** The leader's log starts at `firstIndex`, too late for the follower `to`. */
  snapshotSend: { to: number; firstIndex: number };
  /** A snapshot of an older term is not answered. */
  snapshotTerm: TermCheck;
  /**
   * It decides if the log is kept, because the snapshot's last entry is `committed` here or `inLog`. `commit` is the earlier one.
   */
  snapshotRetain: { snapshot: LogPosition; commit: number; reason: 'committed' | 'inLog' | undefined };
  /** `lastIndex` is that of the discarded log. */
  snapshotReplace: { snapshot: LogPosition; lastIndex: number };

  /** lastApplied became `index`. */
  apply: { index: number; commit: number };
  /** `currentTerm` and `role` are the earlier ones. Only a switch sets the optional fields. */
  higherTerm: TermCheck & { role: RaftRole; staysLeader?: true; keptVote?: number };

  followerTimeout: Timeout;

  /** `term` is the new one. */
  startElection: { term: number; last: LogPosition };
  /**
   * A vote was counted. It always decides; `config.quorum` is the quorum that the member used. Only a switch counts a vote of an
   * `olderTerm`.
   */
  winElection: VoteCount & { term: number; isWon: boolean; olderTerm?: number };
  /** A candidate or pre-candidate heard from the leader of its own term. */
  leaderFound: { leader: number; term: number };
  /** Also of a pre-candidate. */
  candidateTimeout: Timeout;

  heartbeat: { term: number; to: readonly number[] };
  /** Any proposal: a client's, or the server's own. */
  clientCommand: { entries: IndexRange; term: number };
  /** The appends with entries that the leader sent, one element per follower. `entries.first` was its nextIndex. */
  replicate: { lastIndex: number; sent: readonly { to: number; entries: IndexRange }[] };
  /** `matchIndex` is the new one, and `before` the earlier one. They are equal if the response only ends probing. */
  appendSucceeded: { follower: number; acknowledged: number; before: number; matchIndex: number; nextIndex: number };
  /** The follower rejected prevLogIndex `rejectedIndex`; the leader goes on from `nextIndex`. */
  appendFailed: { follower: number; rejectedIndex: number; nextIndex: number };
  /**
   * A quorum of `config` has the log up to `quorumAt`. It decides if that is above `before`: then the commit index rises to
   * `after`, or stays because `quorumAt.term` is not `currentTerm`. `matchIndexes` are the voters'.
   */
  leaderCommit: {
    matchIndexes: readonly MatchIndex[];
    config: Configuration;
    quorumAt: LogPosition;
    currentTerm: number;
    before: number;
    after: number;
  };

  /** A member restarted with this commit index instead of 0. */
  persistedCommit: { commit: number };
  /** A vote request of an older term gets no response. */
  ignoredOldVote: TermCheck;
  /** A member that has not voted in this term still rejects, because it knows the term's leader. */
  leaderKnown: { leader: number; candidate: number };
  /** prevLogIndex is below the commit index: the follower checks and appends nothing, and acknowledges `commit`. */
  belowCommit: { prevIndex: number; commit: number };
  /** A snapshot arrived as one message, not in chunks. */
  wholeSnapshot: { snapshot: LogPosition };
  configAtApply: /** The configuration changed when entry `index` was applied. */
    | { step: 'applied'; index: number; config: Configuration }
    /** A message was ignored, because its sender is not in the applied configuration. */
    | { step: 'unknownSender'; sender: number }
    /** A snapshot was ignored, because the receiver is not in its configuration. */
    | { step: 'notMember' }
    /** The member is no voter, or has a committed change to apply first. */
    | { step: 'cannotCampaign' };
  /** A message that is no longer relevant is ignored; Figure 2 does not say so. */
  staleMessage:
    | ({ step: 'olderTerm' } & TermCheck)
    | { step: 'wrongRole'; role: RaftRole }
    /** A response to an append that the leader has moved past. */
    | { step: 'outdated'; follower: number; index: number; matchIndex: number };
  /** `term` is the term that the pre-candidate would campaign in. */
  preVote:
    | { step: 'started'; term: number }
    | { step: 'answered'; term: number; candidate: number; isGranted: boolean }
    | ({ step: 'counted'; term: number; isWon: boolean } & VoteCount);
  /** Leadership transfer. */
  transfer:
    | { step: 'requested'; transferee: number; isAccepted: boolean }
    /** The leader told `transferee` to campaign. */
    | { step: 'handedOver'; transferee: number }
    | { step: 'timeoutNow'; leader: number }
    | { step: 'proposalDropped' };
  /** A new leader appended an empty entry. */
  noOp: { entry: LogPosition };
  /** A candidate or pre-candidate that can no longer win becomes a follower at once. */
  campaignLost: VoteCount & { isPreVote: boolean };
  separateHeartbeats: /** `commits`: the commit index in each heartbeat; `commit` is the leader's. */
    | { step: 'sent'; commit: number; commits: readonly { to: number; commit: number }[] }
    | { step: 'received'; leader: number; leaderCommit: number }
    | { step: 'acknowledged'; follower: number; matchIndex: number; lastIndex: number };
  checkQuorum: /** `active` includes the leader. Without a quorum it steps down. */
    | { step: 'checked'; active: readonly number[]; config: Configuration; hasQuorum: boolean }
    /** A vote or pre-vote request was ignored. `heardAgo` is 0 on the leader itself. A trace row lacks `minTimeout`. */
    | { step: 'voteIgnored'; candidate: number; leader: number; heardAgo: SimTime; minTimeout?: SimTime };
  /** A follower forwards a request to the leader instead of redirecting the client. */
  forwarding: { step: 'forwarded'; leader: number } | { step: 'dropped'; reason: 'noLeader' | 'removed' | 'tooLarge' };
  readIndex: /** The leader noted its commit index. */
    | { step: 'accepted'; index: number; needsQuorum: boolean }
    /** The leader has not committed an entry of its `term` yet. */
    | { step: 'postponed'; term: number; committed: LogPosition }
    /** A heartbeat response completed the quorum for `count` read requests. */
    | { step: 'confirmed'; count: number }
    /** A follower learned the read index. */
    | { step: 'known'; index: number; applied: number };
  /** The leader sent entries up to `sent` while its own disk had them only up to `durable`. */
  sendBeforeFsync: { sent: number; durable: number };
  /** The follower `sent` a hint, or the leader `used` it. */
  rejectionHints: { step: 'sent' | 'used'; rejectedIndex: number; hint: LogPosition };
}

/** Figure 2's persistent state. `last` is the end of the log. */
export interface PersistentState {
  readonly currentTerm: number;
  readonly votedFor: number;
  readonly last: LogPosition;
}

/** The variables of Figure 2's State box on a running member. */
export interface Figure2State extends PersistentState {
  readonly member: number;
  readonly role: RaftRole;
  /** The log's terms as runs, oldest first. Entries before the first run are compacted. */
  readonly log: readonly (IndexRange & { readonly term: number })[];
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** On a leader, one element for each other member. Otherwise empty. */
  readonly peers: readonly (MatchIndex & { readonly nextIndex: number })[];
  /** The state on the member's disk if it crashed now. */
  readonly afterCrash: PersistentState & {
    readonly commitIndex: number;
    /** The entries of its log that it would not have. */
    readonly lostEntries: IndexRange | undefined;
  };
}
