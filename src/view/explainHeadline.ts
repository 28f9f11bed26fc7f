/**
 * Derives the headline above the stage from a frame: who leads, what is happening, and why. The result is data
 * (`explain/explanation.ts`), which each language formats.
 */

import {
  absenceOf,
  absentMembers,
  activeLeaders,
  bestReach,
  canAnyCommit,
  canLead,
  claimCommit,
  claimNoCommit,
  claimNoElection,
  claimStepDown,
  countReached,
  firstTimer,
  groupOf,
  isActive,
  isHeardByQuorum,
  mayCommitInTerm,
  membersIgnoring,
  modelOf,
  reachesQuorum,
  sourceOfNewerTerm,
} from './availability/index.ts';
import { explainClientRequest, explainFirstEntry, waitingActivity } from './explain/clientRequests.ts';
import { explainElection, explainLostVotes, explainStepDown, explainUnelectable } from './explain/election.ts';
import type { Explanation, Finding, LeaderStatus, Rationale } from './explain/explanation.ts';
import { explainCommitDelay, explainObstacle, explainSyncingVoters } from './explain/faults.ts';
import { explainTolerance } from './explain/faultTolerance.ts';
import { explainBlocked, explainMachineFault } from './explain/machines.ts';
import {
  explainFaults,
  explainJoint,
  explainLag,
  explainLogConflict,
  explainPendingTransfer,
  explainRemovedLeader,
  explainShutdown,
  explainTransfer,
} from './explain/members.ts';
import { timeSinceQuorumContact } from './explain/quorumContact.ts';
import { explainInternalWrite } from './explain/storeChanges.ts';
import { withUnsafeSwitches } from './explain/unsafeRuns.ts';
import { explainFailedCampaign, mainVoteRejection } from './explain/voteRejections.ts';
import { alarmAt } from './frame/alarms.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import { timingOf } from './frame/machineSelectors.ts';
import { isCampaigning } from './selectors/election.ts';
import { oldClusterLeader } from './selectors/safetyBreach.ts';

export type {
  ClientOperation,
  ClusterActivity,
  Explanation,
  LeaderStatus,
  Rationale,
  VoteRejection,
} from './explain/explanation.ts';
export type { RequestState } from './selectors/requestState.ts';
export type { SafetyBreach } from './selectors/safetyBreach.ts';

/** After this share of an election timeout without hearing a majority, a leader is about to step down. Thesis §6.2. */
const STEP_DOWN_WARNING = 0.7;

/** The headline for a frame. Silence durations are rounded down (`quorumSilence`). */
export function explain(frame: Frame): Explanation {
  const old = oldClusterLeader(frame);
  const forced = frame.members[(frame.newCluster?.member ?? 0) - 1];
  if (old !== undefined && forced !== undefined)
    return {
      leaderStatus: { type: 'splitBrain' },
      activity: undefined,
      why: { type: 'splitBrain', old: old.name, forced: forced.name },
    };
  return withUnsafeSwitches(frame, explainLeadership(frame));
}

function explainLeadership(frame: Frame): Explanation {
  const leaders = activeLeaders(frame);
  const [leader, older] = leaders;
  if (leader === undefined) return explainNoLeader(frame);
  if (older !== undefined) return explainTwoLeaders(frame, leader, older, leaders);
  if (!reachesQuorum(frame, leader)) return explainCutOff(frame, leader);
  return { leaderStatus: { type: 'leads', leader: leader.name, term: leader.term }, ...explainActivity(frame, leader) };
}

function explainNoLeader(frame: Frame): Explanation {
  const model = modelOf(frame);
  // A paused or blocked leader keeps its role, also after a later term has begun.
  const suspended = frame.members.find(
    (member) => member.role === 'leader' && member.health === 'up' && member.former === undefined,
  );
  const former = frame.members[frame.lastLeader - 1] ?? suspended;
  const absence = former && absenceOf(frame, former);
  const isFirstTerm = frame.members.every((member) => member.term === 0);
  let leaderStatus: LeaderStatus = { type: 'noLeader', stopped: absence && former?.name, isPaused: absence === 'paused' };
  if (former === undefined && isFirstTerm) leaderStatus = { type: 'noLeaderYet' };
  else if (former !== undefined && absence === 'blocked') leaderStatus = { type: 'blockedLeader', leader: former.name };
  const blockedLeader = leaderStatus.type === 'blockedLeader' ? leaderStatus.leader : undefined;
  if (!frame.members.some((member) => canLead(frame, member))) {
    const activity = waitingActivity(frame);
    if (blockedLeader !== undefined)
      return { leaderStatus, activity, why: { type: 'noHeartbeats', leader: blockedLeader, first: undefined } };
    const claims = claimNoElection(model, frame.members);
    const noCommit = claimNoCommit(model, frame.members);
    const { have: reached, voters: members, needed, side } = bestReach(frame, frame.members);
    const why = explainHiddenAbsence(frame) ?? { type: 'tooFew', reached, members, needed, side, claims: noCommit };
    if (claims.length > 0 && noCommit.length > 0)
      return { leaderStatus: suspended === undefined ? { type: 'noQuorum', claims } : leaderStatus, activity, why };
    return { leaderStatus, ...(explainElection(frame) ?? { activity, why }) };
  }
  const election = explainElection(frame);
  if (election !== undefined) return { leaderStatus, ...election };
  const rejected = frame.members.find((member) => isActive(frame, member) && member.refusals.some(({ isAnswered }) => isAnswered));
  const refused = rejected === undefined ? undefined : mainVoteRejection(frame, rejected);
  if (rejected !== undefined && refused !== undefined) {
    return { leaderStatus, activity: { type: 'notElected', candidate: rejected.name }, why: { type: 'refused', refused } };
  }
  const first = firstTimer(frame)?.name;
  const activity = { type: 'awaitingTimeout' } as const;
  if (blockedLeader !== undefined) return { leaderStatus, activity, why: { type: 'noHeartbeats', leader: blockedLeader, first } };
  const why: Rationale = first === undefined ? { type: 'operational' } : { type: 'firstTimer', member: first };
  return { leaderStatus, activity, why: explainUnelectable(frame, frame.members) ?? why };
}

/** Why a quorum is missing, where a count of connected members does not explain it. */
function explainHiddenAbsence(frame: Frame): Rationale | undefined {
  return (
    explainSyncingVoters(frame, absentMembers(frame, 'blocked')) ??
    explainObstacle(frame, (model) => canAnyCommit(model) !== 'no') ??
    explainLostVotes(frame, frame.members)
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
      activity: undefined,
      why: { type: 'learnsNewTerm', old: old.name, from: from.name, term: from.term, claims },
    };
  const sinceQuorumContact = timeSinceQuorumContact(frame, old);
  const isImminent = claims.length > 0 && sinceQuorumContact >= STEP_DOWN_WARNING * timingOf(frame, old.ordinal).electionTimeout;
  const why: Rationale = {
    type: 'stepsDown',
    old: old.name,
    sinceQuorumContact,
    isImminent,
    ignoredBy: membersIgnoring(model, old).map(({ name }) => name),
    current: current.name,
    claims: isImminent ? claims : [],
  };
  return { leaderStatus, activity: undefined, why };
}

function explainCutOff(frame: Frame, leader: MemberFrame): Explanation {
  const { name, term } = leader;
  const claims = claimNoCommit(modelOf(frame), [leader]);
  const leaderStatus: LeaderStatus =
    claims.length > 0 ? { type: 'cutOffLeader', leader: name, term, claims } : { type: 'leads', leader: name, term };
  const election = explainElection(frame);
  if (election !== undefined) return { leaderStatus, ...election };
  const sinceQuorumContact = timeSinceQuorumContact(frame, leader);
  const { have: reached, needed, side } = countReached(frame, leader);
  const isHeard = isHeardByQuorum(frame, leader);
  const obstacle = explainSyncingVoters(frame, absentMembers(frame, 'blocked')) ?? explainCommitDelay(frame, leader);
  const why: Rationale = obstacle ?? { type: 'hearsNoQuorum', leader: name, isHeard, reached, needed, side, sinceQuorumContact };
  return { leaderStatus, activity: waitingActivity(frame), why };
}

/** Takes precedence over a write in progress, which will be rejected anyway. */
function explainAlarm(frame: Frame, leader: MemberFrame): Finding | undefined {
  const alarm = alarmAt(frame, leader);
  return alarm === undefined ? undefined : { activity: { type: 'alarm', alarm }, why: { type: 'alarm', alarm } };
}

/** The most relevant activity under a leader that can commit. */
function explainActivity(frame: Frame, leader: MemberFrame): Pick<Explanation, 'activity' | 'why'> {
  const election = explainElection(frame);
  // A candidate that cannot reach a quorum campaigns forever, so client requests take precedence over it.
  const mayWin = frame.members.some((member) => isCampaigning(frame, member) && reachesQuorum(frame, member));
  const lag = explainLag(frame, leader);
  const stepDown = explainStepDown(frame, leader);
  return (
    explainLogConflict(frame, leader) ??
    (mayWin ? election : undefined) ??
    (stepDown === undefined ? explainFailedCampaign(frame, leader) : undefined) ??
    explainTransfer(frame, leader) ??
    explainShutdown(frame, leader) ??
    explainPendingTransfer(frame, leader) ??
    explainAlarm(frame, leader) ??
    explainClientRequest(frame, leader) ??
    explainInternalWrite(frame, leader) ??
    explainRemovedLeader(leader) ??
    election ??
    explainFirstEntry(frame, leader) ??
    explainJoint(frame) ??
    // A snapshot is rare and brief, so it takes precedence over a lasting fault.
    (lag?.why.type === 'snapshot' ? lag : undefined) ??
    stepDown ??
    explainBlocked(frame) ??
    explainFaults(frame, leader) ??
    lag ??
    explainMachineFault(frame, leader) ?? {
      activity: frame.faults.rules.length > 0 ? { type: 'unreliable' } : undefined,
      why: explainTolerance(frame, leader),
    }
  );
}
