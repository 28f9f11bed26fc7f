/** Explains an election in progress: PreVote, vote requests, split votes and rejections. */

import { canBeElected, hears, isActive, isInFlight, modelOf, ownConfig } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { quorumOf } from '../frame/quorum.ts';
import { canSucceed, frontRunner, isCampaigning, splitVote, voteLossesOf } from '../selectors/election.ts';
import type { ClusterActivity, Finding, Rationale } from './explanation.ts';
import { explainObstacle } from './faults.ts';
import { mainVoteRejection } from './voteRejections.ts';

/** Describes the election from the front runner's point of view; undefined if there is no candidate and no split vote. */
export function explainElection(frame: Frame): Finding | undefined {
  const candidates = frame.members.filter((member) => isCampaigning(frame, member));
  const topCandidate = frontRunner(frame, candidates);
  const split = explainSplit(frame);
  if (split !== undefined || topCandidate === undefined) return split;
  const rivals = candidates.filter(({ role, term }) => role === topCandidate.role && term === topCandidate.term);
  return topCandidate.role === 'candidate'
    ? explainCampaign(frame, topCandidate, rivals)
    : explainPreVote(frame, topCandidate, rivals);
}

/** Several candidates have voted for themselves, and none is ahead or none can win. */
function explainSplit(frame: Frame): Finding | undefined {
  const split = splitVote(frame);
  if (split === undefined) return undefined;
  const { term, isOver } = split;
  const candidates = split.candidates.map(({ member, votes }) => ({ name: member.name, votes }));
  const why: Rationale = { type: 'splitVotes', candidates, needed: frame.quorum, isOver, next: split.next?.name };
  if (isOver) return { activity: { type: 'noWinner', term }, why };
  // A member that voted for itself may have crashed or become a follower since.
  const names = split.candidates.filter(({ member }) => isCampaigning(frame, member)).map(({ member }) => member.name);
  const activity: ClusterActivity =
    names.length > 1
      ? { type: 'severalCandidates', candidates: names, term }
      : { type: 'campaigns', candidate: names.join(), term };
  return { activity, why };
}

function explainCampaign(frame: Frame, candidate: MemberFrame, rivals: readonly MemberFrame[]): Finding {
  const { term } = candidate;
  const activity: ClusterActivity =
    rivals.length > 1
      ? { type: 'severalCandidates', candidates: rivals.map((rival) => rival.name), term }
      : { type: 'campaigns', candidate: candidate.name, term };
  const refused = canSucceed(frame, candidate) ? undefined : mainVoteRejection(frame, candidate);
  if (refused !== undefined) return { activity, why: { type: 'refused', refused } };
  const isVoteInFlight = (voter: MemberFrame) =>
    isInFlight(modelOf(frame), 'voteGranted', voter, candidate, (vote) => vote.term === term);
  const unaware = frame.members.filter((member) => member.isVoter && member.term < term && hears(frame, member, candidate));
  const why: Rationale = {
    type: 'votes',
    candidate: candidate.name,
    granted: grantedTo(candidate),
    needed: quorumOf(ownConfig(frame, candidate)),
    votesInFlight: frame.members.filter(isVoteInFlight).map(({ name }) => name),
    unaware: unaware.map((member) => member.name),
  };
  return { activity, why: explainUnelectable(frame, [candidate]) ?? explainLostVotes(frame, [candidate]) ?? why };
}

function explainPreVote(frame: Frame, first: MemberFrame, rivals: readonly MemberFrame[]): Finding {
  const activity: ClusterActivity = { type: 'preVote', candidates: rivals.map((member) => member.name), term: first.term + 1 };
  const refused = canSucceed(frame, first) ? undefined : mainVoteRejection(frame, first);
  if (refused !== undefined) return { activity, why: { type: 'refused', refused } };
  return {
    activity,
    why: explainUnelectable(frame, [first]) ??
      explainLostVotes(frame, [first]) ?? {
        type: 'preVote',
        candidate: first.name,
        granted: grantedTo(first),
        needed: quorumOf(ownConfig(frame, first)),
      },
  };
}

/** The faults that keep all of these members from being elected; undefined if there are none. */
export function explainUnelectable(frame: Frame, members: readonly MemberFrame[]): Rationale | undefined {
  return explainObstacle(frame, (model) => members.some((member) => canBeElected(model, member) !== 'no'));
}

/** The lost messages of the first of these members that has some and cannot win its campaign. */
export function explainLostVotes(frame: Frame, members: readonly MemberFrame[]): Rationale | undefined {
  for (const member of members) {
    const losses = isCampaigning(frame, member) ? voteLossesOf(frame, member) : undefined;
    if (losses !== undefined && !canSucceed(frame, member)) return { type: 'votesLost', losses };
  }
  return undefined;
}

/** A leader of an earlier term has learned of the present one within the last heartbeat interval. Raft §5.1. */
export function explainStepDown(frame: Frame, leader: MemberFrame): Finding | undefined {
  const since = Math.max(leader.changedAt, frame.time - frame.timing.heartbeat);
  const old = frame.members.find(
    (member) => (member.deposedAt ?? 0) > since && member.term === leader.term && isActive(frame, member),
  );
  return old && { activity: { type: 'steppedDown', member: old.name }, why: { type: 'sawLaterTerm', old: old.name } };
}

function grantedTo(member: MemberFrame): number {
  return member.votes.filter((vote) => vote === 'granted').length;
}
