/** Explains an election in progress: PreVote, vote requests, split votes and rejections. */

import { canBeElected, hears, isInFlight, modelOf } from '../availability/index.ts';
import { explainObstacle } from '../facts/blockingFaults.ts';
import { voteTallyOf } from '../facts/tallies.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { namesOf } from '../frame/lookup.ts';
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

type ElectionFinding = Finding & { readonly why: Rationale };

/** Describes the election from the front runner's point of view; undefined if there is no candidate and no split vote. */
export function explainElection(frame: Frame, members = frame.members): ElectionFinding | undefined {
  const candidates = members.filter((member) => isCampaigning(frame, member) && !hasFailedEarlier(frame, member));
  const topCandidate = frontRunner(frame, candidates);
  const split = explainSplit(frame);
  if (split !== undefined || topCandidate === undefined) return split;
  const rivals = candidates.filter(({ role, term }) => role === topCandidate.role && term === topCandidate.term);
  const activity = { type: 'campaigns', candidates: namesOf(rivals) } as const;
  return { activity, why: explainFailingCampaign(frame, topCandidate) ?? countVotes(frame, topCandidate) };
}

/** Names the rejection, the faults or the lost messages because of which a candidate cannot win. */
function explainFailingCampaign(frame: Frame, candidate: MemberFrame): Rationale | undefined {
  if (canSucceed(frame, candidate)) return explainUnelectable(frame, [candidate]);
  const refused = mainVoteRejection(frame, candidate);
  if (refused !== undefined) return { type: 'refused', refused };
  const losses = voteLossesOf(frame, candidate);
  return explainUnelectable(frame, [candidate]) ?? (losses && { type: 'votesLost', losses });
}

/** Several candidates have voted for themselves, and none is ahead or none can win. */
function explainSplit(frame: Frame): ElectionFinding | undefined {
  const why = splitVote(frame);
  if (why?.isOver) return { activity: { type: 'splitVote', term: why.term }, why };
  return why && { activity: { type: 'campaigns', candidates: namesOf(remainingCandidates(frame, why)) }, why };
}

function countVotes(frame: Frame, candidate: MemberFrame): Rationale {
  const { term, name, role } = candidate;
  const counts = { candidate: name, ...voteTallyOf(frame, candidate).limiting };
  if (role !== 'candidate') return { type: 'preVote', term: term + 1, ...counts };
  const isVoteInFlight = (voter: MemberFrame) =>
    isInFlight(modelOf(frame), 'voteGranted', voter, candidate, (vote) => vote.term === term);
  const unaware = frame.members.filter((member) => member.isVoter && member.term < term && hears(frame, member, candidate));
  return {
    type: 'votes',
    ...counts,
    votesInFlight: frame.members.filter(isVoteInFlight).map((voter) => voter.name),
    unaware: namesOf(unaware),
  };
}

/** Names the faults that keep all of these members from being elected. */
export function explainUnelectable(frame: Frame, members: readonly MemberFrame[]): Rationale | undefined {
  return explainObstacle(frame, (model) => members.some((member) => canBeElected(model, member) !== 'no'));
}
