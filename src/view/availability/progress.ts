/** Questions about what is under way: whether an entry in the leader's log is committed, and whether a campaign is won. */
import { hasExpired, hasPassed, withHeartbeats } from '../frame/discreteState.ts';
import type { Flight, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, matchingIndex } from '../frame/lookup.ts';
import { isInFaultySync } from '../frame/machineSelectors.ts';
import type { LostVote } from '../frame/missingVotes.ts';
import { hasQuorum } from '../frame/quorum.ts';
import { groupOf, hasPendingChange } from './groups.ts';
import { isStable, mayBeMiscounted, mayHaveQuorum } from './leadership.ts';
import { canPersist, canRun, configOf, isVoterIn } from './members.ts';
import { connects, delivers, isInFlight } from './messages.ts';
import type { Answer, Model } from './model.ts';
import { guarantees, isCommitStuck } from './switches.ts';

/** Messages queue up during a slow fsync, and the frame does not show them. */
function mayHaveUnread(model: Model, member: MemberFrame): boolean {
  return isInFaultySync(model.frame, member) && canRun(model, member) !== 'no';
}

/**
 * Whether the leader counts the voter for `index`: itself once synced, and another once its acknowledgement has arrived. Raft §5.3.
 */
export function isCounted(leader: MemberFrame, voter: MemberFrame, index: number): boolean {
  return (voter === leader ? leader.durableIndex : (leader.progress[voter.ordinal - 1]?.match ?? 0)) >= index;
}

/** Whether the leader commits the entry at `index` in its present term. */
export function commitsEntry(model: Model, leader: MemberFrame, index: number): Answer {
  if (isStable(model, leader)) return 'yes';
  if (canRun(model, leader) === 'no' || isCommitStuck(model, leader)) return 'no';
  const mayReceive = (member: MemberFrame, matched: number) => {
    const continuesLog = (flight: Flight) => flight.index > matched && flight.index - flight.count <= matched;
    const needsSnapshot = matched + 1 < leader.firstIndex && guarantees(model, 'replication');
    return (
      delivers(model, needsSnapshot ? 'MsgSnap' : 'MsgApp', leader, member) !== 'no' ||
      isInFlight(model, 'append', leader, member, continuesLog) ||
      isInFlight(model, 'snapshot', leader, member) ||
      mayHaveUnread(model, member)
    );
  };
  const mayCount = (member: MemberFrame) => {
    const matched = member === leader ? index : matchingIndex(model.frame, member, leader);
    const mayPersist = canPersist(model, member) !== 'no' && (matched >= index || mayReceive(member, matched));
    const mayHave = mayPersist || Math.min(matched, member.durableIndex) >= index;
    return (
      isCounted(leader, member, index) ||
      mayBeMiscounted(model, leader, member) ||
      isInFlight(model, 'ack', member, leader, (ack) => ack.index >= index) ||
      (member !== leader && mayHaveUnread(model, leader) && Math.min(matched, member.durableIndex) >= index) ||
      (mayHave && delivers(model, 'MsgAppResp', member, leader) !== 'no')
    );
  };
  return mayHaveQuorum(model, leader, mayCount) ? 'uncertain' : 'no';
}

/** The term that it campaigns for, or otherwise its current term. */
export function campaignTerm({ role, term }: MemberFrame): number {
  return role === 'preCandidate' ? term + 1 : term;
}

/** The latest message of the candidate's present campaign that was lost on its way to or from the voter. */
export function lostVoteOf(candidate: MemberFrame, { ordinal }: MemberFrame): LostVote | undefined {
  return candidate.lostVotes?.findLast(
    ({ voter, term, isPreVote, sentAt }) =>
      voter === ordinal &&
      term === campaignTerm(candidate) &&
      // Successive rounds of PreVote share their term.
      (isPreVote ? candidate.role === 'preCandidate' && sentAt >= candidate.timerFrom : candidate.role === 'candidate'),
  );
}

/** The running voters that reject the candidate because of its log. Raft §5.4.1. */
function newerVoters(model: Model, candidate: MemberFrame): readonly MemberFrame[] {
  const voters = groupOf(model, candidate).filter((member) => isVoterIn(configOf(model, candidate), member));
  return guarantees(model, 'upToDateCheck') ? voters.filter((voter) => hasNewerLog(voter, candidate)) : [];
}

/** The kinds of flight and the types of message in each round of an election. */
const ROUNDS = {
  preVote: { request: 'preVote', grant: 'preVoteGranted', refusal: 'preVoteRefused', ask: 'MsgPreVote', reply: 'MsgPreVoteResp' },
  vote: { request: 'vote', grant: 'voteGranted', refusal: 'voteRefused', ask: 'MsgVote', reply: 'MsgVoteResp' },
} as const;

/** Whether a candidate gets the votes of a quorum, or a pre-candidate its pre-votes, before its election timer expires. */
export function winsCampaign(model: Model, candidate: MemberFrame): Answer {
  if (!guarantees(model, 'voteQuorum') || mayHaveUnread(model, candidate)) return 'uncertain';
  if (!mayHaveQuorum(model, candidate, (voter) => getsVote(model, candidate, voter) !== 'no')) return 'no';
  const granting = groupOf(model, candidate).filter((voter) => getsVote(model, candidate, voter) === 'yes');
  return hasQuorum(configOf(model, candidate), granting) && isUndisturbed(model, candidate) ? 'yes' : 'uncertain';
}

/** Looks for one vote in the candidate's tally, then in a response, then at the voter, and last at the request for it. */
function getsVote(model: Model, candidate: MemberFrame, voter: MemberFrame): Answer {
  const isPreVote = candidate.role === 'preCandidate';
  const round = isPreVote ? ROUNDS.preVote : ROUNDS.vote;
  const term = campaignTerm(candidate);
  const isOfTerm = (flight: Flight) => flight.term === term;
  const received = candidate.votes[voter.ordinal - 1];
  if (received === 'granted' || isInFlight(model, round.grant, voter, candidate, isOfTerm)) return 'yes';
  const isAsked = isInFlight(model, round.request, candidate, voter, isOfTerm);
  // A candidate sends its requests after its fsync. Until then, any refusal answers an earlier campaign.
  const isUnsent = !isPreVote && candidate.votes[candidate.ordinal - 1] !== 'granted';
  const hasRefused =
    !isUnsent &&
    (isInFlight(model, round.refusal, voter, candidate) || candidate.refusals.some((each) => each.voter === voter.ordinal));
  if (delivers(model, round.reply, voter, candidate) === 'no' || received === 'refused' || (hasRefused && !isAsked)) return 'no';
  const lost = lostVoteOf(candidate, voter);
  if (lost?.isGrant) return isAsked || mayHaveUnread(model, voter) ? 'uncertain' : 'no';
  if (voter.term === term && voter.vote === candidate.ordinal) return isPreVote ? 'uncertain' : 'yes';
  if (voter === candidate) return 'yes';
  const isLost = !isAsked && (lost !== undefined || delivers(model, round.ask, candidate, voter) === 'no');
  if (mayHaveUnread(model, voter)) return 'uncertain';
  return isLost ? 'no' : grantsRequest(model, candidate, voter, (isAsked || isUnsent) && !hasRefused);
}

/** Applies the voter's rules of Raft §5.2 and §5.4.1. `isAwaited` means that the request is still to come, and none was refused. */
function grantsRequest(model: Model, candidate: MemberFrame, voter: MemberFrame, isAwaited: boolean): Answer {
  const term = campaignTerm(candidate);
  const hasVoted = voter.term === term && voter.vote !== 0 && guarantees(model, 'safety');
  if (hasVoted || voter.term > term || newerVoters(model, candidate).includes(voter)) return 'no';
  return isAwaited && voter.term < term && !mayHearLeader(model, voter) ? 'yes' : 'uncertain';
}

/** With CheckQuorum, a member ignores candidates for an election timeout after it has heard its leader. Thesis §4.2.3. */
function mayHearLeader({ frame }: Model, { leader, timerFrom }: MemberFrame): boolean {
  const { timing } = frame;
  return timing.checkQuorum && leader !== 0 && !hasExpired(frame, timerFrom + timing.electionTimeout + timing.heartbeat);
}

/** Whether no leader, rival, timer or fault can interfere before the responses to the candidate have arrived. */
function isUndisturbed(model: Model, candidate: MemberFrame): boolean {
  const { environment, faults } = model.frame;
  const group = groupOf(model, candidate);
  const latency = Math.max(environment.latency, ...Object.values(environment.uneven), ...model.latencies.values());
  const duration = 2 * (latency + environment.jitter) + 4 * environment.diskSync;
  const isCalm = (member: MemberFrame) =>
    (member === candidate || member.role === 'follower') &&
    member.term <= candidate.term &&
    (!hasExpired(model.frame, member.timerAt - duration) || !isVoterIn(configOf(model, member), member)) &&
    canPersist(model, member) === 'yes' &&
    connects(model, candidate.ordinal, member.ordinal) === 'yes';
  const isHarmless = ({ from, to, term, lostAt, arrivesAt }: Flight) =>
    lostAt !== undefined ||
    !group.some(({ ordinal }) => ordinal === to) ||
    (term === campaignTerm(candidate) &&
      hasPassed(model.frame, arrivesAt - duration + 1) &&
      [from, to].includes(candidate.ordinal) &&
      group.some(({ ordinal }) => ordinal === from));
  const hasFaults =
    model.rules.length > 0 || faults.machines !== undefined || !guarantees(model, 'safety') || !guarantees(model, 'election');
  return (
    !hasFaults && group.every(isCalm) && withHeartbeats(model.frame).flights.every(isHarmless) && !hasPendingChange(model, group)
  );
}
