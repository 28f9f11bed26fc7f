/**
 * Derives the headline above the stage from a frame: who leads, what is happening, and why. The result is data
 * (`explain/explanation.ts`), which each language formats.
 */

import { explainClientRequest, explainFirstEntry, explainRecentWrite, waitingActivity } from './explain/clientRequests.ts';
import { explainElection } from './explain/election.ts';
import type { Explanation, Finding, LeaderStatus, Rationale } from './explain/explanation.ts';
import { explainTolerance } from './explain/faultTolerance.ts';
import { explainBlocked, explainMachineFault, withDiskReason } from './explain/machines.ts';
import {
  explainFaults,
  explainJoint,
  explainLag,
  explainLogConflict,
  explainShutdown,
  explainTransfer,
} from './explain/members.ts';
import { withMessageFaults } from './explain/messageFaults.ts';
import { timeSinceQuorumContact } from './explain/quorumContact.ts';
import { withUnsafeSwitches } from './explain/unsafeRuns.ts';
import { explainFailedCampaign, mainVoteRejection } from './explain/voteRejections.ts';
import { alarmAt } from './frame/alarms.ts';
import { isCampaigning } from './frame/election.ts';
import { withFormerStopped, withPausedHealth } from './frame/faultSelectors.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import { timingOf, withBlockedHealth } from './frame/machineSelectors.ts';
import { firstTimer, votersOf } from './frame/membership.ts';
import { ruleAgainstQuorum } from './frame/messageRules.ts';
import { canLead, hears, isHeardByQuorum, reaches, reachesQuorum, votersReached } from './frame/reachability.ts';

export type {
  ClientOperation,
  ClusterActivity,
  Explanation,
  KeyChanges,
  LeaderStatus,
  Rationale,
  VoteRejection,
} from './explain/explanation.ts';
export type { RequestState } from './frame/requestState.ts';
export type { SafetyBreach } from './frame/safetyBreach.ts';

/** After this share of an election timeout without hearing a majority, a leader is about to step down. Thesis §6.2. */
const STEP_DOWN_WARNING = 0.7;

/** The headline for a frame. Silence durations are rounded down (`quorumSilence`). */
export function explain(current: Frame): Explanation {
  const old = current.members.find(({ former, role }) => former !== undefined && role === 'leader');
  const forced = current.members[(current.newCluster?.member ?? 0) - 1];
  if (old !== undefined && forced !== undefined)
    return {
      leaderStatus: { type: 'splitBrain' },
      activity: undefined,
      why: { type: 'splitBrain', old: old.name, forced: forced.name },
    };
  const frame = withBlockedHealth(withPausedHealth(withFormerStopped(current)));
  return withUnsafeSwitches(frame, withMessageFaults(frame, withDiskReason(frame, explainLeadership(frame))));
}

function explainLeadership(frame: Frame): Explanation {
  const leaders = frame.members.filter((member) => member.health === 'up' && member.role === 'leader');
  leaders.sort((a, b) => b.term - a.term);
  const [leader, older] = leaders;
  if (leader === undefined) return explainNoLeader(frame);
  if (older !== undefined) return explainTwoLeaders(frame, leader, older, leaders.length);
  if (!reachesQuorum(frame, leader)) return explainCutOff(frame, leader);
  return { leaderStatus: { type: 'leads', leader: leader.name, term: leader.term }, ...explainActivity(frame, leader) };
}

function explainNoLeader(frame: Frame): Explanation {
  const running = votersOf(frame).filter((member) => member.health === 'up');
  if (!running.some((member) => canLead(frame, member))) {
    const reached = Math.max(0, ...running.map((member) => votersReached(frame, member)));
    const why: Rationale = { type: 'tooFew', reached, members: votersOf(frame).length, needed: frame.quorum };
    return { leaderStatus: { type: 'noQuorum' }, activity: waitingActivity(frame), why };
  }
  const former = frame.members[frame.lastLeader - 1];
  const isFirstTerm = frame.members.every((member) => member.term === 0);
  const leaderStatus: LeaderStatus =
    isFirstTerm && former === undefined
      ? { type: 'noLeaderYet' }
      : {
          type: 'noLeader',
          stopped: former?.health === 'up' || former?.health === 'blocked' ? undefined : former?.name,
          isPaused: former?.health === 'paused',
        };
  const election = explainElection(frame);
  if (election !== undefined) return { leaderStatus, ...election };
  const rejected = frame.members.find((member) => member.health === 'up' && member.refusals.some(({ isAnswered }) => isAnswered));
  const refused = rejected === undefined ? undefined : mainVoteRejection(frame, rejected);
  if (rejected !== undefined && refused !== undefined) {
    return { leaderStatus, activity: { type: 'notElected', candidate: rejected.name }, why: { type: 'refused', refused } };
  }
  const first = firstTimer(frame);
  const why: Rationale = first === undefined ? { type: 'operational' } : { type: 'firstTimer', member: first.name };
  return { leaderStatus, activity: { type: 'awaitingTimeout' }, why };
}

function explainTwoLeaders(frame: Frame, current: MemberFrame, old: MemberFrame, leaders: number): Explanation {
  const canCommit = reachesQuorum(frame, current) && ruleAgainstQuorum(frame, current, 'MsgApp') === undefined;
  const leaderStatus: LeaderStatus = { type: 'twoLeaders', leaders, current: current.name, canCommit };
  // The old leader learns the new term from the current leader's messages, or from any other member's response. With PreVote and
  // CheckQuorum both off, a member does not respond to a leader of an earlier term.
  const responds = frame.timing.preVote || frame.timing.checkQuorum;
  const from = hears(frame, old, current)
    ? current
    : frame.members.find((member) => responds && member.term > old.term && reaches(frame, old, member));
  if (from !== undefined) {
    return { leaderStatus, activity: undefined, why: { type: 'learnsNewTerm', old: old.name, from: from.name, term: from.term } };
  }
  const silence = timeSinceQuorumContact(frame, old);
  const soon = frame.timing.checkQuorum && silence >= STEP_DOWN_WARNING * timingOf(frame, old.ordinal).electionTimeout;
  return { leaderStatus, activity: undefined, why: { type: 'stepsDown', old: old.name, silence, soon, current: current.name } };
}

function explainCutOff(frame: Frame, leader: MemberFrame): Explanation {
  const leaderStatus: LeaderStatus = { type: 'cutOffLeader', leader: leader.name, term: leader.term };
  const election = explainElection(frame);
  if (election !== undefined) return { leaderStatus, ...election };
  const silence = timeSinceQuorumContact(frame, leader);
  const reached = votersReached(frame, leader);
  const isHeard = isHeardByQuorum(frame, leader);
  const why: Rationale = { type: 'hearsNoQuorum', leader: leader.name, isHeard, reached, needed: frame.quorum, silence };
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
  const mayWin = frame.members.some((member) => isCampaigning(member) && reachesQuorum(frame, member));
  const lag = explainLag(frame, leader);
  return (
    explainLogConflict(frame, leader) ??
    (mayWin ? election : undefined) ??
    explainFailedCampaign(frame, leader) ??
    explainTransfer(frame, leader) ??
    explainShutdown(frame, leader) ??
    explainAlarm(frame, leader) ??
    explainClientRequest(frame, leader) ??
    explainRecentWrite(frame, leader) ??
    election ??
    explainFirstEntry(frame, leader) ??
    explainJoint(frame) ??
    // A snapshot is rare and brief, so it takes precedence over a lasting fault.
    (lag?.why.type === 'snapshot' ? lag : undefined) ??
    explainBlocked(frame) ??
    explainFaults(frame, leader) ??
    lag ??
    explainMachineFault(frame, leader) ?? { activity: undefined, why: explainTolerance(frame, leader) }
  );
}
