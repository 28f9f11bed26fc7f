/**
 * Processes one message: compares terms, handles the types common to all roles, then dispatches by role (etcd-io/raft:raft.go,
 * Step). Whatever is named `lab…` is off in a correct member, and can be skipped (`labHooks.ts`).
 *
 * In the paper's terms, `MsgVote` is RequestVote, `MsgApp` and `MsgHeartbeat` are AppendEntries, and `MsgSnap` is InstallSnapshot.
 * `MsgHup` (the election timeout) and `MsgStorage…` (the member's own disk and state machine) never cross the network.
 */
import { ZERO_ID } from '../../base/index.ts';
import { handleVoteRequest, startCampaign, voteLine } from './election.ts';
import { encodedSize } from './entry.ts';
import { stepCandidate, stepFollower } from './follower.ts';
import { assertRaftInvariants } from './invariants.ts';
import { labAcceptsOlderTerm, labAdoptTermInRole } from './labHooks.ts';
import { stepLeader } from './leader.ts';
import { INFO, writeLine } from './lineSink.ts';
import { createMessage } from './message.ts';
import { appliedTo } from './proposals.ts';
import { shrinkUncommitted } from './replication.ts';
import { becomeFollower } from './roles.ts';
import { send } from './send.ts';
import { type Raft, TRANSFER_CONTEXT } from './state.ts';
import type { Message, Snapshot, StepError } from './types.ts';
import { stableSnapshotTo, stableTo } from './unstable.ts';
import { recordVoteRefusal } from './voteRefusals.ts';

/** Steps a message without validating its sender. */
export function stepCore(raft: Raft, message: Message): StepError | undefined {
  let error: StepError | undefined;
  raft.observer?.beforeStep(message);
  if (settleTerms(raft, message)) error = dispatch(raft, message);
  assertRaftInvariants(raft);
  raft.observer?.afterStep(message, error);
  return error;
}

/** Applies the term rules of Raft §5.1. @returns false if the message needs no further handling */
function settleTerms(raft: Raft, message: Message): boolean {
  if (message.term === 0 || message.term === raft.term) return true; // term 0: local, or a forwarded request
  if (labAcceptsOlderTerm(raft.rules.lab, raft, message)) return true;
  return message.term > raft.term ? handleHigherTerm(raft, message) : answerLowerTerm(raft, message);
}

/**
 * Adopts the term and steps down, or a leader would lead a term that it never won. The exceptions are messages that are no evidence
 * that the current leader's term is over.
 */
function handleHigherTerm(raft: Raft, message: Message): boolean {
  const { type } = message;
  const isRequest = type === 'MsgVote' || type === 'MsgPreVote';
  if (isRequest && message.context !== TRANSFER_CONTEXT) {
    const { electionTicks, checkQuorum } = raft.config;
    if (raft.rules.isLeaseHeld(checkQuorum, raft.lead, raft.electionElapsed, electionTicks)) {
      // Refusing the vote is not enough. If this member adopted the term, its next response would depose the leader. Thesis §4.2.3.
      writeLine(raft.lines, INFO, 'leaseNotExpired', [...voteLine(raft, message), electionTicks - raft.electionElapsed]);
      recordVoteRefusal(raft, message, 'hearsLeader', false);
      return false;
    }
  }
  // A pre-vote and its grant carry a term that is only proposed. Adopting it would cause the disruption that PreVote exists to
  // prevent. A rejection carries the voter's real term.
  if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !message.reject)) return true;
  writeLine(raft.lines, INFO, 'higherTerm', [raft.id, raft.term, type, message.from, message.term]);
  if (labAdoptTermInRole(raft.rules.lab, raft, message.term)) return true;
  // Only a leader sends these. A candidate must not be taken for one: `isVoteFree` would then refuse its own request.
  const isFromLeader = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap';
  becomeFollower(raft, message.term, isFromLeader ? message.from : ZERO_ID);
  return true;
}

/**
 * A peer's message of an older term changes no state: its sender may be a deposed leader, a voter may since have voted for a
 * rival, and a response may be about a log that has changed. Figure 2 rejects every such request with the current term. etcd
 * ignores them, except where silence could leave a member stuck.
 */
function answerLowerTerm(raft: Raft, message: Message): boolean {
  const { type } = message;
  if ((raft.config.checkQuorum || raft.config.preVote) && (type === 'MsgHeartbeat' || type === 'MsgApp')) {
    // This member's term is above the leader's, and with either option its campaigns may never spread that term. It could be left
    // out for good. The response deposes the leader, and the next election is in a term that this member accepts.
    send(raft, createMessage('MsgAppResp', message.from));
  } else if (type === 'MsgPreVote') {
    // A pre-candidate does not raise its own term. If it alone had a log that can win, and nobody told it the current term, it
    // would ask for an outdated one forever and no leader would be elected.
    writeLine(raft.lines, INFO, 'rejectedVote', voteLine(raft, message));
    recordVoteRefusal(raft, message, 'laterTerm');
    const answer = createMessage('MsgPreVoteResp', message.from);
    answer.term = raft.term;
    answer.reject = true;
    send(raft, answer);
  } else if (type === 'MsgStorageAppendResp') {
    // Since this write began, one leader may have replaced its entries and another restored them. Term and index would match, while
    // the replacement is still to be written over them on disk, so they must stay unstable. A snapshot is committed and has no such
    // risk.
    if (message.index !== 0) writeLine(raft.lines, INFO, 'lowerTermStorageAppend', [raft.id, raft.term, message.term]);
    if (message.snapshot !== undefined) snapshotStored(raft, message.snapshot);
  } else {
    writeLine(raft.lines, INFO, 'lowerTerm', [raft.id, raft.term, type, message.from, message.term]);
    if (type === 'MsgVote') recordVoteRefusal(raft, message, 'laterTerm', false);
  }
  return false;
}

function dispatch(raft: Raft, message: Message): StepError | undefined {
  switch (message.type) {
    case 'MsgHup':
      startCampaign(raft, raft.config.preVote ? 'preElection' : 'election');
      return undefined;
    case 'MsgStorageAppendResp':
      if (message.index !== 0) stableTo(raft.lines, raft.log.unstable, message.logTerm, message.index);
      if (message.snapshot !== undefined) snapshotStored(raft, message.snapshot);
      return undefined;
    case 'MsgStorageApplyResp': {
      const last = message.entries[message.entries.length - 1];
      if (last !== undefined) {
        appliedTo(raft, last.index, encodedSize(message.entries));
        shrinkUncommitted(raft, message.entries);
      }
      return undefined;
    }
    case 'MsgVote':
    case 'MsgPreVote':
      // A learner answers too. It may not know yet that it was promoted, and the candidate may need its vote to win.
      handleVoteRequest(raft, message);
      return undefined;
    default:
      break;
  }
  if (raft.role === 'StateLeader') return stepLeader(raft, message);
  return raft.role === 'StateFollower' ? stepFollower(raft, message) : stepCandidate(raft, message);
}

function snapshotStored(raft: Raft, snapshot: Snapshot): void {
  stableSnapshotTo(raft.log.unstable, snapshot.index);
  appliedTo(raft, snapshot.index, 0);
}
