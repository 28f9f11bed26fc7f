/** Explains an election in progress: PreVote, vote requests, split votes and rejections. */

import { canBeElected, hears, isInFlight, modelOf, ownConfig } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { quorumOf } from '../frame/quorum.ts';
import {
  canSucceed,
  frontRunner,
  hasFailedEarlier,
  isCampaigning,
  remainingCandidates,
  splitVote,
  voteLossesOf,
} from '../selectors/election.ts';
import { mainVoteRejection } from '../selectors/voteRejections.ts';
import type { Finding, Rationale } from './explanation.ts';
import { explainObstacle } from './faults.ts';

type ElectionFinding = Finding & { readonly why: Rationale };

/** Describes the election from the front runner's point of view; undefined if there is no candidate and no split vote. */
export function explainElection(frame: Frame, members = frame.members): ElectionFinding | undefined {
  const candidates = members.filter((member) => isCampaigning(frame, member) && !hasFailedEarlier(frame, member));
  const topCandidate = frontRunner(frame, candidates);
  const split = explainSplit(frame);
  if (split !== undefined || topCandidate === undefined) return split;
  const rivals = candidates.filter(({ role, term }) => role === topCandidate.role && term === topCandidate.term);
  const activity = { type: 'campaigns', candidates: rivals.map(({ name }) => name) } as const;
  const refused = canSucceed(frame, topCandidate) ? undefined : mainVoteRejection(frame, topCandidate);
  if (refused !== undefined) return { activity, why: { type: 'refused', refused } };
  return {
    activity,
    why: explainUnelectable(frame, [topCandidate]) ?? explainLostVotes(frame, topCandidate) ?? countVotes(frame, topCandidate),
  };
}

/** Several candidates have voted for themselves, and none is ahead or none can win. */
function explainSplit(frame: Frame): ElectionFinding | undefined {
  const why = splitVote(frame);
  if (why?.isOver) return { activity: { type: 'splitVote', term: why.term }, why };
  return why && { activity: { type: 'campaigns', candidates: remainingCandidates(frame, why).map(({ name }) => name) }, why };
}

function countVotes(frame: Frame, candidate: MemberFrame): Rationale {
  const { term, name, role, votes } = candidate;
  const granted = votes.filter((vote) => vote === 'granted').length;
  const counts = { candidate: name, granted, needed: quorumOf(ownConfig(frame, candidate)) };
  if (role !== 'candidate') return { type: 'preVote', term: term + 1, ...counts };
  const isVoteInFlight = (voter: MemberFrame) =>
    isInFlight(modelOf(frame), 'voteGranted', voter, candidate, (vote) => vote.term === term);
  const unaware = frame.members.filter((member) => member.isVoter && member.term < term && hears(frame, member, candidate));
  return {
    type: 'votes',
    ...counts,
    votesInFlight: frame.members.filter(isVoteInFlight).map((voter) => voter.name),
    unaware: unaware.map((member) => member.name),
  };
}

/** Names the faults that keep all of these members from being elected. */
export function explainUnelectable(frame: Frame, members: readonly MemberFrame[]): Rationale | undefined {
  return explainObstacle(frame, (model) => members.some((member) => canBeElected(model, member) !== 'no'));
}

/** Names the lost messages of a candidate that cannot win its campaign. */
function explainLostVotes(frame: Frame, candidate: MemberFrame): Rationale | undefined {
  const losses = canSucceed(frame, candidate) ? undefined : voteLossesOf(frame, candidate);
  return losses && { type: 'votesLost', losses };
}
