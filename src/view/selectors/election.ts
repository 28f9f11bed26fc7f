/** Selectors for an election in progress: each voter's ballot state, the front runner, and split votes. Raft §5.2. */

import {
  type Absence,
  absenceOf,
  campaignTerm,
  guarantees,
  isActive,
  lostVoteOf,
  modelOf,
  reaches,
  winsCampaign,
} from '../availability/index.ts';
import { firstTimer, leaderWithQuorum } from '../facts/leader.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { votersOf } from '../frame/membership.ts';

/** The state of one voter's vote for a candidate. */
type BallotState =
  /** The candidate's own vote. */
  | 'itself'
  | 'granted'
  | 'grantSent'
  /** The voter is persisting its vote before it responds. Raft §5.2, Figure 2. */
  | 'writing'
  | 'refusalSent'
  | 'grantLost'
  | 'requestLost'
  /** The request is in flight. */
  | 'asked'
  /** The candidate is still persisting its own vote, and sends no requests until then. */
  | 'unasked'
  /** No message is in flight in either direction. */
  | 'waiting'
  | 'refused'
  /** The voter hears a leader and ignores the request. Thesis §4.2.3. */
  | 'ignored'
  | 'unreachable'
  | Absence;

/** The voter received the request and did not grant it. */
const REFUSED: readonly BallotState[] = ['refusalSent', 'refused', 'ignored'];
/** Votes that the candidate has, or will have unless a message is lost. */
const GRANTED: readonly BallotState[] = ['itself', 'granted', 'grantSent', 'writing'];

export function ballotState(frame: Frame, candidate: MemberFrame, member: MemberFrame): BallotState {
  const vote = candidate.votes[member.ordinal - 1];
  if (member === candidate) return vote === 'granted' ? 'itself' : 'writing'; // its own vote is persisted first
  if (vote === 'granted') return 'granted';
  if (vote === 'refused') return 'refused';
  const isPreVote = candidate.role === 'preCandidate';
  const inFlight = frame.flights.filter((flight) => flight.lostAt === undefined);
  const responses = inFlight.filter((flight) => flight.from === member.ordinal && flight.to === candidate.ordinal);
  // A response in flight arrives even if its sender has stopped since.
  if (responses.some((flight) => flight.kind === (isPreVote ? 'preVoteGranted' : 'voteGranted'))) return 'grantSent';
  if (responses.some((flight) => flight.kind === (isPreVote ? 'preVoteRefused' : 'voteRefused'))) return 'refusalSent';
  const lost = lostVoteOf(candidate, member);
  if (lost?.isGrant) return 'grantLost';
  const absence = absenceOf(frame, member);
  if (absence !== undefined) return absence;
  if (candidate.refusals.some(({ voter, isAnswered }) => voter === member.ordinal && !isAnswered)) return 'ignored';
  if (!reaches(frame, candidate, member)) return 'unreachable';
  const asked = inFlight.some(
    (flight) =>
      flight.from === candidate.ordinal && flight.to === member.ordinal && flight.kind === (isPreVote ? 'preVote' : 'vote'),
  );
  if (asked) return 'asked';
  if (!isPreVote && member.term === candidate.term && member.vote === candidate.ordinal) return 'writing';
  if (lost !== undefined) return 'requestLost';
  return candidate.votes[candidate.ordinal - 1] === 'granted' ? 'waiting' : 'unasked';
}

/** The voters, by name, whose vote a candidate lacks because the vote or the request for it was lost. */
export interface VoteLosses {
  readonly candidate: string;
  readonly isPreVote: boolean;
  readonly grants: readonly string[];
  readonly requests: readonly string[];
}

/** Undefined if there are none. */
export function voteLossesOf(frame: Frame, candidate: MemberFrame): VoteLosses | undefined {
  const namesIn = (state: BallotState) =>
    frame.members.filter((member) => ballotState(frame, candidate, member) === state).map(({ name }) => name);
  const grants = namesIn('grantLost');
  const requests = namesIn('requestLost');
  if (grants.length + requests.length === 0) return undefined;
  return { candidate: candidate.name, isPreVote: candidate.role === 'preCandidate', grants, requests };
}

/** Whether the candidate can still reach a majority of votes or pre-votes. */
export function canSucceed(frame: Frame, candidate: MemberFrame): boolean {
  return winsCampaign(modelOf(frame), candidate) !== 'no';
}

/** Whether the candidate's requests are still to be sent, or on their way to a voter. */
export function awaitsVoters(frame: Frame, candidate: MemberFrame): boolean {
  const isAwaited = (voter: MemberFrame): boolean => ['unasked', 'asked'].includes(ballotState(frame, candidate, voter));
  return isCampaigning(frame, candidate) && votersOf(frame).some(isAwaited);
}

/** Votes received plus votes in flight. */
function expectedVotes(frame: Frame, candidate: MemberFrame): number {
  return votersOf(frame).filter((voter) => GRANTED.includes(ballotState(frame, candidate, voter))).length;
}

export function isCampaigning(frame: Frame, member: MemberFrame): boolean {
  return (member.role === 'candidate' || member.role === 'preCandidate') && isActive(frame, member);
}

/**
 * Whether the member's campaign had failed before the latest heal or change of leadership. Its failure does not explain the
 * present.
 */
export function hasFailedEarlier(frame: Frame, member: MemberFrame): boolean {
  const { lastFault, leadershipChangedAt = 0 } = frame;
  const since = Math.max(leadershipChangedAt, lastFault?.description.is === 'heal' ? lastFault.at : 0);
  const setbacks = [...member.refusals.map(({ at }) => at), ...(member.lostVotes ?? []).map(({ sentAt }) => sentAt)];
  return setbacks.length > 0 && Math.max(...setbacks) < since && !(isCampaigning(frame, member) && canSucceed(frame, member));
}

/** Whether a voter's response to a candidate is obsolete: it has since voted for a rival, or refused one with a newer term. */
export function isResponseObsolete(frame: Frame, voter: MemberFrame, candidate: MemberFrame): boolean {
  return frame.members.some((other) => {
    if (other === candidate || !isCampaigning(frame, other)) return false;
    const state = ballotState(frame, other, voter);
    return (
      GRANTED.includes(state) || state === 'grantLost' || (campaignTerm(other) > campaignTerm(candidate) && REFUSED.includes(state))
    );
  });
}

/** The candidate to describe: ranked by whether it can still win, candidate before pre-candidate, term, and votes. */
export function frontRunner(frame: Frame, campaigning: readonly MemberFrame[]): MemberFrame | undefined {
  const ranks = campaigning.map((member) => ({
    member,
    rank: [
      Number(canSucceed(frame, member)),
      Number(member.role === 'candidate'),
      member.term,
      expectedVotes(frame, member),
      -member.ordinal,
    ],
  }));
  ranks.sort((a, b) => b.rank.reduce((sum, value, i) => sum || value - (a.rank[i] ?? 0), 0));
  return ranks[0]?.member;
}

/** The voters that have voted for the candidate in its term, whether or not it has received their votes. */
export function votesCastFor(frame: Frame, { term, ordinal, votes }: MemberFrame): readonly MemberFrame[] {
  // If votedFor may be left from an earlier term, only the received votes are certain.
  if (!guarantees({ frame }, 'voteReset')) return votersOf(frame).filter((voter) => votes[voter.ordinal - 1] === 'granted');
  return votersOf(frame).filter((voter) => voter.term === term && voter.vote === ordinal);
}

/** Several candidates in one term, none of them ahead. */
export interface SplitTally {
  readonly type: 'splitVotes';
  readonly needed: number;
  readonly term: number;
  /** The candidates of that term in order of ordinals, with the votes cast for each. */
  readonly candidates: readonly { readonly name: string; readonly votes: number }[];
  /** None of them can win any more. */
  readonly isOver: boolean;
  /** The member whose timer will start the next term; undefined while candidates remain, because they draw new timeouts. */
  readonly next: string | undefined;
}

/** The split vote of the latest term, if it has no leader and several candidates, none of which is approaching a majority. */
export function splitVote(frame: Frame): SplitTally | undefined {
  if (!guarantees({ frame }, 'voteReset')) return undefined;
  const voters = votersOf(frame);
  const running = voters.filter((member) => isActive(frame, member));
  const term = Math.max(0, ...running.map((member) => member.term));
  if (term <= frame.lastLedTerm || leaderWithQuorum(frame) !== undefined) return undefined;
  if (running.some((member) => member.role === 'preCandidate')) return undefined; // the next election has begun
  // A member that is paused or blocked in fsync keeps its queued messages, so it may still vote or win.
  const mayDecide = (member: MemberFrame) =>
    member.health === 'up' && !isActive(frame, member) && (member.role === 'candidate' || member.term < term || member.vote === 0);
  if (voters.some(mayDecide)) return undefined;
  const ofTerm = voters.filter((member) => member.term === term);
  const candidates = ofTerm
    .filter((member) => member.vote === member.ordinal)
    .map((member) => ({ name: member.name, votes: votesCastFor(frame, member).length }));
  if (candidates.length < 2 || candidates.some(({ votes }) => votes >= frame.quorum)) return undefined;
  const isOver = !running.some((member) => member.role === 'candidate' && canSucceed(frame, member));
  const next = running.some((member) => isCampaigning(frame, member)) ? undefined : firstTimer(frame)?.name;
  return isOver || candidates.every(({ votes }) => votes === 1)
    ? { type: 'splitVotes', needed: frame.quorum, term, candidates, isOver, next }
    : undefined;
}

/** A member that voted for itself may have crashed or become a follower since. */
export function remainingCandidates(frame: Frame, { candidates }: SplitTally): readonly MemberFrame[] {
  return frame.members.filter((member) => isCampaigning(frame, member) && candidates.some(({ name }) => name === member.name));
}
