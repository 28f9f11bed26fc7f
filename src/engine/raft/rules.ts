/**
 * Raft's safety rules as small pure functions, injected when a node is created. {@link etcdRules} is the correct set. The
 * simulation's unsafe switches replace single rules; the engine does not know which set it has.
 */
import { ZERO_ID } from '../../base/index.ts';
import type { ConfChangeV2, Entry, HardState, LogIndex, MemberId, MessageType, ReadOnlyOption, Term } from './types.ts';

export type VoteResult = 'VotePending' | 'VoteLost' | 'VoteWon';

export interface RaftRules {
  /** The quorum size of a majority configuration. At least 1 when there are voters. Raft §5.2. */
  readonly quorumSize: (voterCount: number) => number;
  /** The result of a vote tally in one majority configuration with at least one voter. Raft §5.2. */
  readonly electionResult: (yes: number, missing: number, voterCount: number, quorum: number) => VoteResult;
  /** May this vote be granted, ignoring the logs? One vote per term, and none while a leader is known. Raft §5.2. */
  readonly isVoteFree: (vote: MemberId, lead: MemberId, candidate: MemberId, isFuturePreVote: boolean) => boolean;
  /** Is the candidate's last entry at least as new as ours? Raft §5.4.1. */
  readonly isUpToDate: (logTerm: Term, index: LogIndex, lastTerm: Term, lastIndex: LogIndex) => boolean;
  /** Does a live leader's lease require ignoring a vote request? Thesis §4.2.3. */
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
   */
  readonly mayCommit: (quorumIndex: LogIndex, committed: LogIndex, termAtIndex: Term | undefined, term: Term) => boolean;
  /** Does the log hold the entry that precedes an append? Raft §5.3. */
  readonly matchesPrevious: (termAtIndex: Term | undefined, logTerm: Term) => boolean;
  /**
   * The index from which a matching append is written, replacing all later entries; 0 if it contains nothing new.
   *
   * @param conflict the first index whose entry is missing or has a different term; 0 if all entries match
   */
  readonly appendFrom: (entries: readonly Entry[], conflict: LogIndex) => LogIndex;
  /** The commit index that a heartbeat carries to a follower whose log matches up to `matchIndex`. Raft §5.3. */
  readonly heartbeatCommit: (matchIndex: LogIndex, committed: LogIndex) => LogIndex;
  /** Must this message wait until everything before it is on disk? Raft Figure 2 (responds after updating stable storage). */
  readonly waitsForDisk: (type: MessageType) => boolean;
  /** The part of the hard state that is persisted. Raft Figure 2 (persistent state). */
  readonly durableHardState: (hardState: HardState) => HardState;
  /** Must the disk be synced before the messages of a Ready are sent? */
  readonly mustSync: (entryCount: number, now: HardState, before: HardState) => boolean;
  /** May a leader serve reads: has it committed an entry of its own term? Raft §8. */
  readonly mayTakeReads: (termAtCommitted: Term | undefined, term: Term) => boolean;
  /**
   * Must a quorum confirm the leader before a read is served? Raft §8, thesis §6.4.
   *
   * @param isSingleVoter the configuration has exactly one voter
   * @param isVoter the leader is itself a voter. etcd's rule assumes this, so a removed leader with one voter remaining serves
   * reads from its own state (docs/simulation.md)
   */
  readonly mustConfirmRead: (option: ReadOnlyOption, isSingleVoter: boolean, isVoter: boolean) => boolean;
  /** Does a change need a joint configuration? Raft §6, thesis §4.3. */
  readonly needsJoint: (change: ConfChangeV2) => boolean;
  /** May this many voters be added or removed in one step without a joint configuration? Thesis §4.1. */
  readonly maySwitchInOneStep: (changedVoters: number) => boolean;
}

/** etcd's rules. */
export const etcdRules: RaftRules = {
  quorumSize: (voterCount) => Math.floor(voterCount / 2) + 1,
  electionResult: (yes, missing, _voterCount, quorum) =>
    yes >= quorum ? 'VoteWon' : yes + missing >= quorum ? 'VotePending' : 'VoteLost',
  isVoteFree: (vote, lead, candidate, isFuturePreVote) =>
    vote === candidate || (vote === ZERO_ID && lead === ZERO_ID) || isFuturePreVote,
  isUpToDate: (logTerm, index, lastTerm, lastIndex) => logTerm > lastTerm || (logTerm === lastTerm && index >= lastIndex),
  isLeaseHeld: (checkQuorum, lead, electionElapsed, electionTicks) =>
    checkQuorum && lead !== ZERO_ID && electionElapsed < electionTicks,
  mayCommit: (quorumIndex, committed, termAtIndex, term) => quorumIndex > committed && termAtIndex === term && term !== 0,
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
