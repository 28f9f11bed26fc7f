/**
 * Raft's rules as small pure functions. The engine calls them through `raft.rules`, so that the lab and the tests can replace one
 * and show what goes wrong.
 */
import { ZERO_ID } from '../../base/index.ts';
import { NO_LAB_HOOKS } from './labHooks.ts';
import type { ConfChangeV2, HardState, LogIndex, MemberId, MessageType, ReadOnlyOption, Term } from './types.ts';

export type VoteResult = 'VotePending' | 'VoteLost' | 'VoteWon';

/**
 * The quorum size of a majority configuration; at least 1 when there are voters. Any two quorums must share a member: with two of
 * four, both sides of a partition could elect a leader and commit. Raft §5.2.
 */
function quorumSize(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}

/** The result of a vote tally among one or more voters, of which `missing` have not answered yet. Raft §5.2. */
function electionResult(yes: number, missing: number, quorum: number): VoteResult {
  return yes >= quorum ? 'VoteWon' : yes + missing >= quorum ? 'VotePending' : 'VoteLost';
}

/**
 * May this vote be granted, ignoring the logs? One vote per term, or two candidates could both reach a quorum; and none once the
 * term has a known leader. The same candidate may ask twice, as a request can be duplicated. A pre-vote for a later term is
 * always free, because this term's vote says nothing about that one. Raft §5.2.
 */
function isVoteFree(vote: MemberId, lead: MemberId, candidate: MemberId, isFuturePreVote: boolean): boolean {
  return vote === candidate || (vote === ZERO_ID && lead === ZERO_ID) || isFuturePreVote;
}

/**
 * Is the candidate's last entry at least as new as ours? For each committed entry, every quorum includes a member that has it, so
 * this check keeps a candidate that lacks one from winning and overwriting it. The term counts before the length, because a
 * cut-off leader can have a long log of entries that were never committed. Raft §5.4.1.
 */
function isUpToDate(logTerm: Term, index: LogIndex, lastTerm: Term, lastIndex: LogIndex): boolean {
  return logTerm > lastTerm || (logTerm === lastTerm && index >= lastIndex);
}

/**
 * Does a live leader's lease require ignoring a vote request? That lease lasts for the minimum election timeout after the leader's
 * last message, and is unrelated to the leases of keys. Without it, one member that cannot hear the leader, such as a removed
 * one, could depose it at every timeout. This needs CheckQuorum: without that, a leader that can send but not receive would never
 * step down, and its heartbeats would block every election. Thesis §4.2.3.
 */
function isLeaseHeld(checkQuorum: boolean, lead: MemberId, electionElapsed: number, electionTicks: number): boolean {
  return checkQuorum && lead !== ZERO_ID && electionElapsed < electionTicks;
}

/**
 * May a leader commit up to an index that a quorum has? Only through an entry of its own term. Raft §5.4.2. Here is its
 * Figure 8, reduced to three members:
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
function mayCommit(quorumIndex: LogIndex, committed: LogIndex, termAtIndex: Term | undefined, term: Term): boolean {
  return quorumIndex > committed && termAtIndex === term && term !== 0;
}

/**
 * Does the log hold the entry that precedes an append? An equal index and term imply equal logs up to there (Log Matching), but
 * only because every append is checked. Otherwise a follower could keep a deposed leader's entry below the new ones, and apply
 * it. Raft §5.3.
 */
function matchesPrevious(termAtIndex: Term | undefined, logTerm: Term): boolean {
  return termAtIndex === logTerm;
}

/**
 * The commit index that a heartbeat carries. Unlike an append, a heartbeat does not check the follower's log. Beyond `matchIndex`
 * that log may hold a deposed leader's entries, which an uncapped commit index would commit.
 */
function heartbeatCommit(matchIndex: LogIndex, committed: LogIndex): LogIndex {
  return Math.min(matchIndex, committed);
}

/**
 * Must this message wait until everything before it is on disk? A vote or an acknowledgement is counted toward a quorum, so a
 * crash must not undo it. Appends need not wait, which lets the leader write in parallel with its followers. Raft Figure 2,
 * thesis §10.2.1.
 */
function waitsForDisk(type: MessageType): boolean {
  return type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp';
}

/**
 * Must the disk be synced before the messages of a Ready are sent? Not for a new commit index alone: if that is lost, the entries
 * are still there, and the next commit index covers them.
 */
function mustSync(entryCount: number, now: HardState, before: HardState): boolean {
  return entryCount > 0 || now.vote !== before.vote || now.term !== before.term;
}

/**
 * May a leader serve reads: has it committed an entry of its own term? It has every committed entry when elected, but until
 * then its commit index may be behind its predecessor's, and a read at that index would miss an acknowledged write. Raft §8.
 */
function mayTakeReads(termAtCommitted: Term | undefined, term: Term): boolean {
  return termAtCommitted === term;
}

/**
 * Must a quorum confirm the leader before a read is served? A cut-off leader does not know that it has been replaced, and would
 * answer without its successor's writes. A lease saves the round trip, but fails if the leader's clock is slow or its process is
 * paused. Raft §8, thesis §6.4.
 *
 * @param isSingleVoter the configuration has exactly one voter
 * @param _isVoter the leader is itself a voter. etcd's rule assumes this, so a removed leader with one voter remaining serves
 * reads from its own state (docs/dev/simulation.md)
 */
function mustConfirmRead(option: ReadOnlyOption, isSingleVoter: boolean, _isVoter: boolean): boolean {
  return option === 'safe' && !isSingleVoter;
}

/** Does a change need a joint configuration? `enterJoint` shows what goes wrong without one. Raft §6, thesis §4.3. */
function needsJoint(change: ConfChangeV2): boolean {
  return change.transition !== 'ConfChangeTransitionAuto' || change.changes.length > 1;
}

/**
 * May this many voters be added or removed in one step without a joint configuration? Members switch at different times, so every
 * old majority must overlap every new one. That always holds for one voter, but not for two: {1 2} is a majority of {1 2 3}, and
 * {3 4 5} of {1 2 3 4 5}. Thesis §4.1.
 *
 * That section has an erratum (ongardie/dissertation, README): leaders of different terms can each start a change from the same
 * configuration, and the majorities of the two results need not overlap. Its fix is that a leader first commits an entry of its
 * own term. In etcd a change takes effect only when it is applied, after the old configuration has committed it.
 */
function maySwitchInOneStep(changedVoters: number): boolean {
  return changedVoters <= 1;
}

/** etcd's rules. */
export const etcdRules = {
  quorumSize,
  electionResult,
  isVoteFree,
  isUpToDate,
  isLeaseHeld,
  mayCommit,
  matchesPrevious,
  heartbeatCommit,
  waitsForDisk,
  mustSync,
  mayTakeReads,
  mustConfirmRead,
  needsJoint,
  maySwitchInOneStep,
  lab: NO_LAB_HOOKS,
} as const;

export type RaftRules = typeof etcdRules;
