/** Quorum status during an election: which votes a candidate is waiting for, or a split vote. */

import { absenceOf, campaignTerm, canLead, modelOf, newerVoters, prospectOfCampaign } from '../availability/index.ts';
import { explainFailingCampaign } from '../explain/election.ts';
import { leaderWithQuorum } from '../facts/leader.ts';
import { voteTallyOf } from '../facts/tallies.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { namesOf } from '../frame/lookup.ts';
import { votersOf } from '../frame/membership.ts';
import {
  type BallotState,
  ballotState,
  frontRunner,
  hasFailedEarlier,
  isCampaigning,
  remainingCandidates,
  splitVote,
} from '../selectors/election.ts';
import type { QuorumStatusData } from './types.ts';
import { listVoters } from './voterLists.ts';

const BALLOT_ORDER: readonly BallotState[] = [
  'itself',
  'granted',
  'grantSent',
  'writing',
  'asked',
  'unasked',
  'waiting',
  'grantLost',
  'requestLost',
  'refusalSent',
  'refused',
  'ignored',
];

export function electionStatus(frame: Frame): QuorumStatusData | undefined {
  const campaigning = frame.members.filter((member) => isCampaigning(frame, member) && !hasFailedEarlier(frame, member));
  // Skip candidates that cannot reach a quorum or oppose a leader that can commit: they campaign forever without effect.
  const leader = leaderWithQuorum(frame);
  const viable = campaigning.filter((member) => canLead(frame, member) && (leader === undefined || leader.term < member.term));
  const candidate = frontRunner(frame, viable);
  if (candidate === undefined) return undefined;
  const rivals = campaigning.filter(
    (member) => member !== candidate && member.role === candidate.role && member.term === candidate.term,
  );
  const isPreVote = candidate.role === 'preCandidate';
  const stateOf = (member: MemberFrame) => ballotState(frame, candidate, member);
  return {
    type: 'votes',
    candidate: candidate.name,
    term: campaignTerm(candidate),
    isPreVote,
    ...listVoters(frame, candidate, voteTallyOf(frame, candidate), stateOf, BALLOT_ORDER),
    ...prospectOfCampaign(modelOf(frame), candidate),
    obstacle: explainFailingCampaign(frame, candidate),
    newer: namesOf(newerVoters(modelOf(frame), candidate)),
    otherCandidates: namesOf(rivals),
  };
}

/** Several candidates share a term, and none is ahead or none can win. */
export function splitVoteStatus(frame: Frame): QuorumStatusData | undefined {
  const split = splitVote(frame);
  if (split === undefined) return undefined;
  const { term, isOver } = split;
  return {
    type: 'splitVote',
    tally: split,
    voters: votersOf(frame).map((voter) => {
      const vote = voter.term === term ? frame.members[voter.vote - 1] : undefined;
      const state = vote === undefined ? (absenceOf(frame, voter) ?? 'none') : vote === voter ? 'itself' : 'other';
      return { member: voter.ordinal, name: voter.name, state, vote: vote?.name ?? '' };
    }),
    claims: isOver ? remainingCandidates(frame, split).flatMap((member) => prospectOfCampaign(modelOf(frame), member).claims) : [],
  };
}
