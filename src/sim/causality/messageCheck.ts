/**
 * Names the check that decided a message. It reads the decision from what Raft did (its replies, its recorded refusals and its new
 * state), and the compared values from the state before the step.
 */
import { ZERO_ID } from '../../base/index.ts';
import {
  labAcceptsOlderTerm,
  type MemberId,
  type Message,
  raftTermAt,
  type StepError,
  trackerQuorumIndex,
} from '../../engine/raft/index.ts';
import { virtualTime } from '../environment/machine.ts';
import { clockOf, type Host, ordinalOf, tickLengthOf } from '../host/index.ts';
import type { Check, LogPosition, ProgressMark, VoteCheck } from './checks.ts';
import { configurationOf, progressOf, type RaftState, raftStateOf, tallyOf } from './raftState.ts';

/** The state that a step may change, read before the step. */
export interface StepStart {
  readonly state: RaftState;
  readonly lead: MemberId;
  readonly vote: MemberId;
  /** The term of the member's entry at the message's `index`. */
  readonly termAtIndex: number | undefined;
  /** The leader's progress for the sender. */
  readonly progress: ProgressMark | undefined;
  /** A campaign's votes, including the one in this message. */
  readonly votes: ReadonlyMap<MemberId, boolean>;
  readonly timeoutDraws: number;
  readonly confirmedReads: number;
  readonly unconfirmedReads: number;
  readonly postponedReads: number;
  readonly readStates: number;
}

export interface StepResult {
  readonly after: RaftState;
  readonly replies: readonly Message[];
  readonly error: StepError | undefined;
  /** The number of new entries, and the index from which old ones were removed first (0 = none). */
  readonly appended: number;
  readonly truncatedFrom: number;
  /** The term of the first entry that was removed. */
  readonly truncatedTerm: number;
}

const NO_VOTES: ReadonlyMap<MemberId, boolean> = new Map();

export function stepStartOf(host: Host, message: Message): StepStart {
  const { raft } = host.member;
  const { votes } = raft.tracker;
  const isCounted =
    (message.type === 'MsgVoteResp' &&
      raft.role === 'StateCandidate' &&
      (message.term === raft.term || labAcceptsOlderTerm(raft.rules.lab, raft, message))) ||
    (message.type === 'MsgPreVoteResp' &&
      raft.role === 'StatePreCandidate' &&
      (message.reject ? message.term === raft.term : message.term >= raft.term));
  const counted = isCounted && !votes.has(message.from) ? [[message.from, !message.reject] as const] : [];
  return {
    state: raftStateOf(host),
    lead: raft.lead,
    vote: raft.vote,
    termAtIndex: message.type === 'MsgApp' ? raftTermAt(raft, message.index) : undefined,
    progress: progressMarkOf(host, message.from),
    votes: votes.size + counted.length === 0 ? NO_VOTES : new Map([...votes, ...counted]),
    timeoutDraws: raft.timeoutDraws,
    confirmedReads: raft.reads.confirmed,
    unconfirmedReads: raft.reads.unconfirmed.length,
    postponedReads: raft.postponedReads.length,
    readStates: raft.readStates.length,
  };
}

function progressMarkOf({ member: { raft } }: Host, id: MemberId): ProgressMark | undefined {
  const peer = raft.role === 'StateLeader' ? raft.tracker.progress.find((progress) => progress.id === id) : undefined;
  return peer && { matchIndex: peer.matchIndex, nextIndex: peer.nextIndex, state: peer.state };
}

export function voteCheckOf(host: Host, message: Message, { state }: StepStart): VoteCheck {
  const { raft, now } = host.member;
  const refusal = raft.refusals.at(-1); // the host takes the refusals after every input
  const logs = {
    candidateLast: { term: message.logTerm, index: message.index },
    ownLast: { term: state.lastTerm, index: state.lastIndex },
  };
  switch (refusal?.type) {
    case undefined:
      return { type: 'voteGranted', ...logs };
    case 'newerLog':
      return { type: 'logBehind', ...logs };
    case 'voted':
      return { type: 'alreadyVoted', term: refusal.term, vote: ordinalOf(host, refusal.vote) };
    case 'hearsLeader':
      return {
        type: 'leaderAlive',
        lead: ordinalOf(host, refusal.lead),
        heardAgo: refusal.lead === raft.id ? 0 : Math.max(0, virtualTime(clockOf(host), now) - host.leaderHeardAt),
        minTimeout: raft.config.electionTicks * tickLengthOf(host),
      };
    case 'laterTerm':
      return { type: 'staleTerm' };
  }
}

export function checkOf(host: Host, message: Message, start: StepStart, result: StepResult): Check {
  const { state: before } = start;
  const { type, term } = message;
  if (type === 'MsgVote' || type === 'MsgPreVote') return voteCheckOf(host, message, start);
  if (term !== 0 && term < before.term && !labAcceptsOlderTerm(host.member.raft.rules.lab, before, message))
    return { type: 'staleTerm' };
  const wrongRole: Check = { type: 'wrongRole' };
  const isNewTerm = term > before.term && !(type === 'MsgPreVoteResp' && !message.reject);
  switch (type) {
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      return result.after.role === 'StateLeader' ? wrongRole : followerCheck(host, message, start, result);
    case 'MsgVoteResp':
    case 'MsgPreVoteResp': {
      if (isNewTerm) break;
      if (before.role !== (type === 'MsgVoteResp' ? 'StateCandidate' : 'StatePreCandidate')) return wrongRole;
      const { role } = result.after;
      const outcome = role === before.role ? 'pending' : role === 'StateFollower' ? 'lost' : 'won';
      const tally = tallyOf(host, start.votes);
      return { type: 'voteCounted', isGranted: !message.reject, tally, config: configurationOf(host), result: outcome };
    }
    case 'MsgAppResp':
    case 'MsgHeartbeatResp':
      if (isNewTerm && result.after.role !== 'StateLeader') break;
      return start.progress === undefined ? wrongRole : leaderCheck(host, message, start, start.progress, result);
    default:
      return requestCheck(host, message, start, result) ?? wrongRole;
  }
  return { type: 'higherTerm' };
}

function followerCheck(host: Host, message: Message, { state, termAtIndex }: StepStart, result: StepResult): Check {
  const { commit, lastIndex } = state;
  if (message.type === 'MsgHeartbeat') return { type: 'heartbeatAccepted' };
  if (message.snapshot !== undefined) {
    const snapshot = { term: message.snapshot.term, index: message.snapshot.index };
    if (result.after.firstIndex > state.firstIndex) return { type: 'snapshotInstalled', snapshot };
    const reason = snapshot.index <= commit ? 'committed' : host.member.raft.log.committed > commit ? 'inLog' : 'notMember';
    return { type: 'snapshotIgnored', snapshot, reason };
  }
  const prev: LogPosition = { term: message.logTerm, index: message.index };
  const [reply] = result.replies;
  if (reply?.reject) {
    const hint = { term: reply.logTerm, index: reply.rejectHint };
    return termAtIndex === undefined
      ? { type: 'prevMissing', prev, lastIndex, hint }
      : { type: 'prevMismatch', prev, ownTerm: termAtIndex, hint };
  }
  if (prev.index < commit) return { type: 'belowCommit', prev, commit };
  const { appended, truncatedFrom, truncatedTerm } = result;
  const change = { appended, truncatedFrom, truncatedTerm };
  return { type: 'appendAccepted', prev, ownTerm: termAtIndex ?? 0, ...change, matchIndex: reply?.index ?? 0 };
}

function leaderCheck(host: Host, message: Message, start: StepStart, before: ProgressMark, result: StepResult): Check {
  const { raft } = host.member;
  const after = progressMarkOf(host, message.from) ?? before;
  if (message.type === 'MsgHeartbeatResp') {
    const confirmedReads = raft.reads.confirmed - start.confirmedReads;
    return { type: 'heartbeatAcked', progress: before, lastIndex: start.state.lastIndex, confirmedReads };
  }
  const { index } = message;
  if (message.reject) {
    // A leader that backs off moves nextIndex or changes the state, or at least sends the probe again.
    const isUnchanged = after.nextIndex === before.nextIndex && after.state === before.state && result.replies.length === 0;
    if (isUnchanged) return { type: 'staleRejection', progress: before };
    const hint = { term: message.logTerm, index: message.rejectHint };
    const ignoresHint = raft.rules.lab.retryIndex !== undefined;
    return { type: 'backedOff', rejectedIndex: index, hint, before, after, ...(ignoresHint && { ignoresHint }) };
  }
  if (after.matchIndex === before.matchIndex && after.state === before.state)
    return { type: 'staleAck', matchIndex: before.matchIndex };
  const quorumIndex = trackerQuorumIndex(raft.rules, raft.tracker);
  const quorumAt = { term: raftTermAt(raft, quorumIndex) ?? 0, index: quorumIndex };
  const quorum = { progress: progressOf(host), config: configurationOf(host), quorumAt };
  return { type: 'ackCounted', before, after, ...quorum, commit: result.after.commit };
}

/** Undefined if the member's role ignores the message. */
function requestCheck(host: Host, message: Message, start: StepStart, { after, replies, error }: StepResult): Check | undefined {
  const { raft } = host.member;
  const { state } = start;
  if (message.type === 'MsgTimeoutNow') {
    const isFollower = state.role === 'StateFollower' || message.term > state.term;
    return isFollower ? { type: 'timeoutNow', isCampaigning: after.role === 'StateCandidate' } : undefined;
  }
  if (message.type === 'MsgReadIndexResp')
    return raft.readStates.length > start.readStates
      ? { type: 'readIndexKnown', index: message.index, applied: state.applied }
      : undefined;
  if (after.role !== 'StateLeader')
    return replies.length > 0 ? { type: 'forwarded', lead: after.lead } : { type: 'dropped', reason: 'noLeader' };
  switch (message.type) {
    case 'MsgProp': {
      if (error === undefined) return { type: 'proposalAppended' };
      if (progressMarkOf(host, raft.id) === undefined) return { type: 'dropped', reason: 'removed' };
      return { type: 'dropped', reason: raft.leadTransferee === ZERO_ID ? 'tooLarge' : 'transfer' };
    }
    case 'MsgReadIndex':
      if (raft.postponedReads.length > start.postponedReads) {
        const committed = { term: raftTermAt(raft, state.commit) ?? 0, index: state.commit };
        return { type: 'readPostponed', term: state.term, committed };
      }
      return { type: 'readAccepted', index: state.commit, needsQuorum: raft.reads.unconfirmed.length > start.unconfirmedReads };
    case 'MsgTransferLeader':
      return { type: 'transfer', transferee: ordinalOf(host, message.from), isAccepted: raft.leadTransferee === message.from };
    default:
      return undefined;
  }
}
