/** Elections: campaigning, granting votes and tallying them (etcd-io/raft:raft.go). Raft §5.2, §5.4.1; PreVote: thesis §9.6. */
import { unreachable, ZERO_ID } from '../../base/index.ts';
import { DEBUG, INFO, WARN, writeLine } from './lineSink.ts';
import { lastIndex, lastTerm, someEntry } from './log.ts';
import { createMessage } from './message.ts';
import { broadcastAppend } from './replication.ts';
import { becomeCandidate, becomeFollower, becomeLeader, becomePreCandidate } from './roles.ts';
import { send } from './send.ts';
import { isPromotable, type Raft, TRANSFER_CONTEXT } from './state.ts';
import { allVoters, recordVote, tallyVotes } from './tracker.ts';
import type { Entry, Message } from './types.ts';
import { recordVoteRefusal, voteUnavailableReason } from './voteRefusals.ts';

/** A PreVote round, a real election, or an election for a leadership transfer, which skips PreVote and overrides leader leases. */
type CampaignKind = 'preElection' | 'election' | 'transfer';

/** Starts a campaign if this member is eligible. etcd: hup. */
export function startCampaign(raft: Raft, kind: CampaignKind): void {
  if (raft.role === 'StateLeader') {
    writeLine(raft.lines, DEBUG, 'alreadyLeader', [raft.id]);
    return;
  }
  if (!isPromotable(raft)) {
    writeLine(raft.lines, WARN, 'unpromotable', [raft.id]);
    return;
  }
  // A configuration takes effect when it is applied. A member that is behind with applying could count votes in one that is several
  // changes old, whose majorities need not overlap the current ones, and become a second leader.
  if (hasUnappliedConfChange(raft)) {
    writeLine(raft.lines, WARN, 'pendingChangesBlockCampaign', [raft.id, raft.term]);
    return;
  }
  writeLine(raft.lines, INFO, 'startingElection', [raft.id, raft.term]);
  campaign(raft, kind);
}

/**
 * The receiver of RequestVote, for MsgVote and MsgPreVote. `settleTerms` has already dealt with an older term, and adopted the
 * higher term of a real vote.
 */
export function handleVoteRequest(raft: Raft, message: Message): void {
  const { rules } = raft;
  const isPreVote = message.type === 'MsgPreVote';
  const isFree = rules.isVoteFree(raft.vote, raft.lead, message.from, isPreVote && message.term > raft.term);
  const ownTerm = lastTerm(raft.log);
  const ownIndex = lastIndex(raft.log);
  const isGranted = isFree && rules.isUpToDate(message.logTerm, message.index, ownTerm, ownIndex);
  writeLine(raft.lines, INFO, isGranted ? 'castVote' : 'rejectedVote', voteLine(raft, message));
  if (!isGranted) recordVoteRefusal(raft, message, isFree ? 'newerLog' : voteUnavailableReason(raft));
  const answer = createMessage(isPreVote ? 'MsgPreVoteResp' : 'MsgVoteResp', message.from);
  // A granted pre-vote carries the proposed term: this member's own may be below the pre-candidate's, which would drop the response
  // as stale. A rejection carries this member's term, so that a candidate that is behind catches up.
  answer.term = isGranted ? message.term : raft.term;
  answer.reject = !isGranted;
  send(raft, answer);
  // `send` only queues the response, which leaves after this vote is on disk. The timer restarts so that this member does not
  // compete with its own candidate. A pre-vote promises nothing, so it changes neither.
  if (isGranted && !isPreVote) {
    raft.electionElapsed = 0;
    raft.vote = message.from;
  }
}

/** The arguments of the three lines about a vote request. */
export function voteLine(raft: Raft, message: Message) {
  return [
    raft.id,
    lastTerm(raft.log),
    lastIndex(raft.log),
    raft.vote,
    message.type,
    message.from,
    message.logTerm,
    message.index,
    raft.term,
  ] as const;
}

/** Counts a response to this member's current campaign. */
export function handleVoteResponse(raft: Raft, message: Message): void {
  writeLine(raft.lines, INFO, message.reject ? 'receivedVoteRejection' : 'receivedVote', [
    raft.id,
    message.type,
    message.from,
    raft.term,
  ]);
  recordVote(raft.tracker, message.from, !message.reject);
  const { granted, rejected, result } = tallyVotes(raft.rules, raft.tracker);
  writeLine(raft.lines, INFO, 'hasReceivedVotes', [raft.id, granted, message.type, rejected]);
  switch (result) {
    case 'VoteWon':
      if (raft.role === 'StatePreCandidate') campaign(raft, 'election');
      else {
        // The first append also announces the winner, before other members time out and start another election.
        becomeLeader(raft);
        broadcastAppend(raft);
      }
      break;
    case 'VoteLost':
      becomeFollower(raft, raft.term, ZERO_ID);
      break;
    case 'VotePending':
      break;
    default:
      unreachable(result);
  }
}

function campaign(raft: Raft, kind: CampaignKind): void {
  if (!isPromotable(raft)) writeLine(raft.lines, WARN, 'unpromotableCampaign', [raft.id]);
  const isPreVote = kind === 'preElection';
  if (isPreVote) becomePreCandidate(raft);
  else becomeCandidate(raft);
  const term = isPreVote ? raft.term + 1 : raft.term;
  const type = isPreVote ? 'MsgPreVote' : 'MsgVote';
  for (const id of allVoters(raft.tracker.config)) {
    if (id === raft.id) {
      // Its own vote also counts only once it is on disk. Otherwise it could win, crash, and vote for a rival in the same term.
      const own = createMessage(isPreVote ? 'MsgPreVoteResp' : 'MsgVoteResp', id);
      own.term = term;
      send(raft, own);
      continue;
    }
    const request = createMessage(type, id);
    request.term = term;
    request.index = lastIndex(raft.log);
    request.logTerm = lastTerm(raft.log);
    writeLine(raft.lines, INFO, 'sentVoteRequest', [raft.id, request.logTerm, request.index, type, id, raft.term]);
    if (kind === 'transfer') request.context = TRANSFER_CONTEXT;
    send(raft, request);
  }
}

function hasUnappliedConfChange(raft: Raft): boolean {
  const { log } = raft;
  if (log.applied >= log.committed) return false;
  return someEntry(log, log.applied + 1, log.committed + 1, raft.config.maxCommittedSizePerReady, isConfChange);
}

function isConfChange(entry: Entry): boolean {
  return entry.type !== 'EntryNormal';
}
