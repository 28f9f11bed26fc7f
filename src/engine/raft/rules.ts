/**
 * Raft's rules as small pure functions, injected when a node is created. {@link etcdRules} is the correct set. The
 * simulation's unsafe switches replace single rules; the engine does not know which set it has.
 */
import { ZERO_ID } from '../../base/index.ts';
import type { ConfChangeV2, Entry, HardState, LogIndex, MemberId, MessageType, RaftRole, ReadOnlyOption, Term } from './types.ts';

export type VoteResult = 'VotePending' | 'VoteLost' | 'VoteWon';

export interface RaftRules {
  /** Does a member that adopts a higher term become a follower? A leader that did not would lead a term that it never won. Raft §5.1. */
  readonly stepsDown: (role: RaftRole) => boolean;
  /** Is an append of an older term accepted? Its sender has been replaced, and could overwrite its successor's entries. Raft §5.1. */
  readonly acceptsOlderAppend: (role: RaftRole) => boolean;
  /** Is a vote of an older term counted? Its sender is free to vote for a rival in this one. Raft §5.2. */
  readonly countsOlderVote: (role: RaftRole) => boolean;
  /** votedFor at the start of a new term. If it were kept, a member could only ever vote for one candidate, or for itself. Raft Figure 2. */
  readonly voteInNewTerm: (vote: MemberId) => MemberId;
  /** votedFor after a message from the term's leader. If it were cleared, a late request could get a second vote. Raft §5.2. */
  readonly voteAfterAppend: (vote: MemberId) => MemberId;
  /**
   * The quorum size of a majority configuration; at least 1 when there are voters. Any two quorums must share a member: with two of
   * four, both sides of a partition could elect a leader and commit. Raft §5.2.
   */
  readonly quorumSize: (voterCount: number) => number;
  /** The result of a vote tally in one majority configuration with at least one voter. Raft §5.2. */
  readonly electionResult: (yes: number, missing: number, voterCount: number, quorum: number) => VoteResult;
  /**
   * May this vote be granted, ignoring the logs? One vote per term, or two candidates could both reach a quorum; and none once the
   * term has a known leader. The same candidate may ask twice, as a request can be duplicated. A pre-vote for a later term is
   * always free, because this term's vote says nothing about that one. Raft §5.2.
   */
  readonly isVoteFree: (vote: MemberId, lead: MemberId, candidate: MemberId, isFuturePreVote: boolean) => boolean;
  /**
   * Is the candidate's last entry at least as new as ours? For each committed entry, every quorum includes a member that has it, so
   * this check keeps a candidate that lacks one from winning and overwriting it. The term counts before the length, because a
   * cut-off leader can have a long log of entries that were never committed. Raft §5.4.1.
   */
  readonly isUpToDate: (logTerm: Term, index: LogIndex, lastTerm: Term, lastIndex: LogIndex) => boolean;
  /**
   * Does a live leader's lease require ignoring a vote request? Otherwise one member that cannot hear the leader, such as a removed
   * one, could depose it at every timeout. This needs CheckQuorum: without it, a leader that can send but not receive would never
   * step down, and its heartbeats would block every election. Thesis §4.2.3.
   */
  readonly isLeaseHeld: (checkQuorum: boolean, lead: MemberId, electionElapsed: number, electionTicks: number) => boolean;
  /**
   * May a leader commit up to an index that a quorum has? Only through an entry of its own term. Raft §5.4.2; its Figure 8 is
   * this with five members:
   *
   *     index        1 2 3
   *     member 1     1 2 4     leads term 4; entry 2 is from when it led term 2
   *     member 2     1 2       has just acknowledged entry 2
   *     member 3     1 3       led term 3, but never replicated its entry
   *
   * Two of three have member 1's entry 2, and still it can be lost: member 3's last term is later than member 2's, so the two
   * may elect it at term 5, and its entry 2 replaces the other. When member 2 has entry 3 as well, it no longer votes for
   * member 3, and both entries are committed at once.
   *
   * @param firstTerm the term of the first uncommitted entry. It must not matter: an older entry there would block every commit
   */
  readonly mayCommit: (
    quorumIndex: LogIndex,
    committed: LogIndex,
    termAtIndex: Term | undefined,
    term: Term,
    firstTerm?: Term,
  ) => boolean;
  /** A peer's matchIndex in a new term or role. What it acknowledged earlier may have been overwritten since. Raft Figure 2. */
  readonly initialMatchIndex: (previous: LogIndex, lastIndex: LogIndex) => LogIndex;
  /** A peer's nextIndex in a new term or role. It is only a guess, which the consistency check corrects. Raft §5.3. */
  readonly initialNextIndex: (lastIndex: LogIndex) => LogIndex;
  /** The index up to which an acknowledgement shows that the logs match. The leader's log may have grown since the append. Raft §5.3. */
  readonly acknowledgedIndex: (index: LogIndex, lastIndex: LogIndex) => LogIndex;
  /** The prevLogIndex to try after a rejection. Any lower one is correct; the hint saves round trips. Raft §5.3. */
  readonly retryIndex: (hint: LogIndex, rejected: LogIndex) => LogIndex;
  /**
   * Does the log hold the entry that precedes an append? An equal index and term imply equal logs up to there (Log Matching), but
   * only because every append is checked. Otherwise a follower could keep a deposed leader's entry below the new ones, and apply
   * it. Raft §5.3.
   */
  readonly matchesPrevious: (termAtIndex: Term | undefined, logTerm: Term) => boolean;
  /**
   * The index from which a matching append is written, replacing all later entries; 0 if it contains nothing new. Only a conflict
   * may truncate the log: a delayed append would otherwise remove later entries that this member has acknowledged, and that the
   * leader may have counted toward a commit.
   *
   * @param conflict the first index whose entry is missing or has a different term; 0 if all entries match
   */
  readonly appendFrom: (entries: readonly Entry[], conflict: LogIndex) => LogIndex;
  /**
   * The commit index that a heartbeat carries. Unlike an append, a heartbeat does not check the follower's log. Beyond `matchIndex`
   * that log may hold a deposed leader's entries, which an uncapped commit index would commit.
   */
  readonly heartbeatCommit: (matchIndex: LogIndex, committed: LogIndex) => LogIndex;
  /**
   * Must this message wait until everything before it is on disk? A vote or an acknowledgement is counted toward a quorum, so a
   * crash must not undo it. Appends need not wait, which lets the leader write in parallel with its followers. Raft Figure 2,
   * thesis §10.2.1.
   */
  readonly waitsForDisk: (type: MessageType) => boolean;
  /** The part of the hard state that is persisted. Raft Figure 2 (persistent state). */
  readonly durableHardState: (hardState: HardState) => HardState;
  /**
   * Must the disk be synced before the messages of a Ready are sent? Not for a new commit index alone: if that is lost, the entries
   * are still there, and the next commit index covers them.
   */
  readonly mustSync: (entryCount: number, now: HardState, before: HardState) => boolean;
  /**
   * May a leader serve reads: has it committed an entry of its own term? It has every committed entry from the start, but until
   * then its commit index may be behind its predecessor's, and a read at that index would miss an acknowledged write. Raft §8.
   */
  readonly mayTakeReads: (termAtCommitted: Term | undefined, term: Term) => boolean;
  /**
   * Must a quorum confirm the leader before a read is served? A cut-off leader does not know that it has been replaced, and would
   * answer without its successor's writes. A lease saves the round trip, but fails if the leader's clock is slow or its process is
   * paused. Raft §8, thesis §6.4.
   *
   * @param isSingleVoter the configuration has exactly one voter
   * @param isVoter the leader is itself a voter. etcd's rule assumes this, so a removed leader with one voter remaining serves
   * reads from its own state (docs/simulation.md)
   */
  readonly mustConfirmRead: (option: ReadOnlyOption, isSingleVoter: boolean, isVoter: boolean) => boolean;
  /** Does a change need a joint configuration? `enterJoint` shows what goes wrong without one. Raft §6, thesis §4.3. */
  readonly needsJoint: (change: ConfChangeV2) => boolean;
  /**
   * May this many voters be added or removed in one step without a joint configuration? Members switch at different times, so every
   * old majority must overlap every new one. That always holds for one voter, but not for two: {1 2} is a majority of {1 2 3}, and
   * {3 4 5} of {1 2 3 4 5}. Thesis §4.1.
   */
  readonly maySwitchInOneStep: (changedVoters: number) => boolean;
}

/** etcd's rules. */
export const etcdRules: RaftRules = {
  stepsDown: () => true,
  acceptsOlderAppend: () => false,
  countsOlderVote: () => false,
  voteInNewTerm: () => ZERO_ID,
  voteAfterAppend: (vote) => vote,
  quorumSize: (voterCount) => Math.floor(voterCount / 2) + 1,
  electionResult: (yes, missing, _voterCount, quorum) =>
    yes >= quorum ? 'VoteWon' : yes + missing >= quorum ? 'VotePending' : 'VoteLost',
  isVoteFree: (vote, lead, candidate, isFuturePreVote) =>
    vote === candidate || (vote === ZERO_ID && lead === ZERO_ID) || isFuturePreVote,
  isUpToDate: (logTerm, index, lastTerm, lastIndex) => logTerm > lastTerm || (logTerm === lastTerm && index >= lastIndex),
  isLeaseHeld: (checkQuorum, lead, electionElapsed, electionTicks) =>
    checkQuorum && lead !== ZERO_ID && electionElapsed < electionTicks,
  mayCommit: (quorumIndex, committed, termAtIndex, term) => quorumIndex > committed && termAtIndex === term && term !== 0,
  initialMatchIndex: () => 0,
  initialNextIndex: (lastIndex) => lastIndex + 1,
  acknowledgedIndex: (index) => index,
  retryIndex: (hint) => hint,
  matchesPrevious: (termAtIndex, logTerm) => termAtIndex === logTerm,
  appendFrom: (_entries, conflict) => conflict,
  heartbeatCommit: (matchIndex, committed) => Math.min(matchIndex, committed),
  waitsForDisk: (type) => type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp',
  durableHardState: (hardState) => hardState,
  mustSync: (entryCount, now, before) => entryCount > 0 || now.vote !== before.vote || now.term !== before.term,
  mayTakeReads: (termAtCommitted, term) => termAtCommitted === term,
  mustConfirmRead: (option, isSingleVoter) => option === 'safe' && !isSingleVoter,
  needsJoint: (change) => change.transition !== 'ConfChangeTransitionAuto' || change.changes.length > 1,
  maySwitchInOneStep: (changedVoters) => changedVoters <= 1,
};
