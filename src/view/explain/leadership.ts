/** Explains who leads, and what is wrong if no single leader reaches a quorum. */

import {
  absenceOf,
  absentMembers,
  canAnyCommit,
  claimCommit,
  claimNoCommit,
  claimNoElection,
  claimStepDown,
  groupOf,
  isActive,
  mayCommitInTerm,
  membersIgnoring,
  modelOf,
  reachesQuorum,
  sourceOfNewerTerm,
} from '../availability/index.ts';
import { explainActiveFaults, explainCommitDelay, explainObstacle, explainSyncingVoters } from '../facts/blockingFaults.ts';
import { electionObstacleOf } from '../facts/electionObstacle.ts';
import { activeLeaders, firstTimer, highestTermLeader, oldClusterLeader, soleLeaderWithQuorum } from '../facts/leader.ts';
import { memberShortageOf } from '../facts/shortage.ts';
import { memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { namesOf } from '../frame/lookup.ts';
import { timingOf } from '../frame/machineSelectors.ts';
import { stopKindOf } from '../frame/stopLabel.ts';
import { hasFailedEarlier, isCampaigning } from '../selectors/election.ts';
import { mainVoteRejection } from '../selectors/voteRejections.ts';
import { explainElection, explainUnelectable } from './election.ts';
import type { Explanation, LeaderStatus, Rationale } from './explanation.ts';
import { timeSinceQuorumContact } from './quorumContact.ts';
import type { Situation } from './situation.ts';

/** After this share of an election timeout without hearing a majority, a leader is about to step down. Thesis §6.2. */
const STEP_DOWN_WARNING = 0.7;

export const situationOf = memoize((frame: Frame, isWithheld: boolean): Situation => {
  const leader = soleLeaderWithQuorum(frame);
  const { leaderStatus: status, why } = explainLeadership(frame, leader);
  const isClaim = isWithheld && (status.type === 'twoLeaders' || status.type === 'cutOffLeader');
  const leaderStatus = isClaim ? { ...status, canCommit: undefined, claims: [] } : status;
  return { frame, leader, leadership: { leaderStatus, why }, isWithheld };
});

function explainLeadership(frame: Frame, leader: MemberFrame | undefined): Explanation {
  const old = oldClusterLeader(frame);
  const forced = frame.members[(frame.newCluster?.member ?? 0) - 1];
  if (old !== undefined && forced !== undefined)
    return { leaderStatus: { type: 'splitBrain' }, why: { type: 'splitBrain', old: old.name, forced: forced.name } };
  if (leader !== undefined)
    return { leaderStatus: { type: 'leads', leader: leader.name, term: leader.term }, why: { type: 'none' } };
  const leaders = activeLeaders(frame);
  const [current, older] = leaders;
  if (current === undefined) return explainNoLeader(frame);
  return older === undefined ? explainCutOffLeader(frame, current) : explainTwoLeaders(frame, current, older, leaders);
}

function explainNoLeader(frame: Frame): Explanation {
  // A paused or blocked leader keeps its role, also after a later term has begun.
  const former = frame.members[frame.lastLeader - 1] ?? highestTermLeader(frame);
  const absence = former && absenceOf(frame, former);
  if (former !== undefined && absence === 'blocked') {
    const hasAnyTimedOut = frame.members.some((member) => isCampaigning(frame, member));
    const first = hasAnyTimedOut ? undefined : firstTimer(frame)?.name;
    const why: Rationale = { type: 'noHeartbeats', leader: former.name, first };
    return { leaderStatus: { type: 'blockedLeader', leader: former.name }, why };
  }
  const obstacle = electionObstacleOf(frame);
  const why: Rationale = obstacle === undefined ? explainVacancy(frame) : { type: 'noElection', obstacle };
  const claims = claimNoElection(modelOf(frame), frame.members);
  if (claims.length > 0) return { leaderStatus: { type: 'noElection', obstacle, claims }, why };
  if (former === undefined && frame.lastLedTerm === 0) return { leaderStatus: { type: 'noLeaderYet' }, why };
  const stop = { stopped: absence && former?.name, isPaused: absence === 'paused', ...(former && stopKindOf([former])) };
  return { leaderStatus: { type: 'noLeader', ...stop }, why };
}

/** Describes an election that neither links nor logs rule out. */
function explainVacancy(frame: Frame): Rationale {
  const rejected = frame.members.find(
    (member) => isActive(frame, member) && !hasFailedEarlier(frame, member) && member.refusals.some(({ isAnswered }) => isAnswered),
  );
  const refused = rejected && mainVoteRejection(frame, rejected);
  const first = firstTimer(frame);
  const isStuck = canAnyCommit(modelOf(frame)) === 'no';
  return (
    (isStuck ? explainSyncingVoters(frame, absentMembers(frame, 'blocked')) : undefined) ??
    explainElection(frame)?.why ??
    (refused && { type: 'refused', refused }) ??
    explainUnelectable(frame, frame.members) ??
    explainObstacle(frame, (model) => canAnyCommit(model) !== 'no') ??
    (first === undefined ? (explainActiveFaults(frame) ?? { type: 'none' }) : { type: 'firstTimer', member: first.name })
  );
}

function explainTwoLeaders(frame: Frame, current: MemberFrame, old: MemberFrame, leaders: readonly MemberFrame[]): Explanation {
  const model = modelOf(frame);
  const areDeposed = leaders.every((leader) => leader === current || !mayCommitInTerm(model, leader));
  const commits = areDeposed && reachesQuorum(frame, current) ? claimCommit(model, groupOf(model, current)) : [];
  const noCommit = claimNoCommit(model, leaders);
  const leaderStatus: LeaderStatus = {
    type: 'twoLeaders',
    leaders: leaders.length,
    current: current.name,
    canCommit: commits.length > 0 || (noCommit.length > 0 ? false : undefined),
    claims: commits.length > 0 ? [...commits, ...claimNoCommit(model, [old])] : noCommit,
  };
  const from = sourceOfNewerTerm(model, old);
  const claims = claimStepDown(model, old);
  if (from !== undefined)
    return {
      leaderStatus,
      why: { type: 'learnsNewTerm', old: old.name, from: from.name, term: from.term, claims },
    };
  const sinceQuorumContact = timeSinceQuorumContact(frame, old);
  const isImminent = claims.length > 0 && sinceQuorumContact >= STEP_DOWN_WARNING * timingOf(frame, old.ordinal).electionTimeout;
  const why: Rationale = {
    type: 'stepsDown',
    old: old.name,
    sinceQuorumContact,
    isImminent,
    ignoredBy: namesOf(membersIgnoring(model, old)),
    current: current.name,
    claims: isImminent ? claims : [],
  };
  return { leaderStatus, why };
}

function explainCutOffLeader(frame: Frame, leader: MemberFrame): Explanation {
  const { name, term } = leader;
  const claims = claimNoCommit(modelOf(frame), [leader]);
  const leaderStatus: LeaderStatus = { type: 'cutOffLeader', leader: name, term, claims };
  const sinceQuorumContact = timeSinceQuorumContact(frame, leader);
  const shortage = memberShortageOf(frame, leader);
  const obstacle = explainSyncingVoters(frame, absentMembers(frame, 'blocked')) ?? explainCommitDelay(frame, leader);
  const why: Rationale =
    obstacle ?? (shortage ? { type: 'hearsNoQuorum', leader: name, ...shortage, sinceQuorumContact } : { type: 'none' });
  return { leaderStatus, why };
}
