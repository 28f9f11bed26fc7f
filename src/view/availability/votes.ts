/** Questions about the votes that a member may get in any campaign, given the links, their latencies and the logs. */
import { hasPassed, memoize, withHeartbeats } from '../frame/discreteState.ts';
import type { Flight, FlightKind, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, logEnd } from '../frame/lookup.ts';
import { isInFaultySync } from '../frame/machineSelectors.ts';
import { hasQuorum } from '../frame/quorum.ts';
import type { Group } from './groups.ts';
import { canPersist, canRun, configOf, isVoterIn, longestTimeout } from './members.ts';
import { delivers, isInFlight, latencyOf } from './messages.ts';
import type { Model } from './model.ts';
import { guarantees, isRejectedBySwitch } from './switches.ts';

/** These can change a member's log or its commit index. */
const FROM_LEADER: readonly FlightKind[] = ['append', 'commit', 'heartbeat', 'snapshot'];

/** Whether it runs in the frame as well, and has no backlog of messages or ticks that the frame does not show. */
function isPrompt(model: Model, member: MemberFrame): boolean {
  const { frame } = model;
  const runs = member.health === 'up' && !frame.faults.paused.includes(member.ordinal) && !isInFaultySync(frame, member);
  return runs && canRun(model, member) === 'yes';
}

function hasVotedFor(voter: MemberFrame, member: MemberFrame): boolean {
  return member.role === 'candidate' && voter.vote === member.ordinal && voter.term === member.term;
}

/**
 * Whether every vote of this voter arrives after the member's election timer has ended the campaign that asked for it. Raft §5.6.
 */
function isTooLate(model: Model, member: MemberFrame, voter: MemberFrame): boolean {
  const { environment, flights } = model.frame;
  const back = latencyOf(model, voter.ordinal, member.ordinal) - environment.jitter;
  const timeout = longestTimeout(model, member);
  if (latencyOf(model, member.ordinal, voter.ordinal) - environment.jitter + back <= timeout || !isPrompt(model, member))
    return false;
  if (member.role !== 'candidate') return true;
  // The present campaign may have begun before the link became slow.
  const deadline = Math.max(member.timerAt, member.timerFrom + timeout);
  const mayHaveRequest = hasVotedFor(voter, member) || !isPrompt(model, voter);
  const isInTime = flights.some(
    ({ kind, from, to, term, arrivesAt }) =>
      kind === 'vote' && from === member.ordinal && to === voter.ordinal && term === member.term && arrivesAt + back <= deadline,
  );
  return !isInTime && !(mayHaveRequest && !hasPassed(model.frame, deadline - back + 1));
}

/** Whether the candidate has the vote, or it is on its way and may arrive within the campaign. */
function hasVote(model: Model, member: MemberFrame, voter: MemberFrame): boolean {
  const deadline = isPrompt(model, member)
    ? Math.max(member.timerAt, member.timerFrom + longestTimeout(model, member))
    : Number.POSITIVE_INFINITY;
  const isArriving = isInFlight(
    model,
    'voteGranted',
    voter,
    member,
    ({ term, arrivesAt }) => term === member.term && arrivesAt <= deadline,
  );
  return member.role === 'candidate' && (member.votes[voter.ordinal - 1] === 'granted' || isArriving);
}

/** Whether the member may get this vote, if its log is new enough. */
export function mayGetVote(model: Model, member: MemberFrame, voter: MemberFrame): boolean {
  if (hasVote(model, member, voter)) return true;
  const isAsked =
    delivers(model, 'MsgVote', member, voter) !== 'no' || isInFlight(model, 'vote', member, voter) || hasVotedFor(voter, member);
  const responds = canPersist(model, voter) !== 'no' && delivers(model, 'MsgVoteResp', voter, member) !== 'no';
  return isAsked && responds && !isTooLate(model, member, voter);
}

/**
 * Whether only a leader could change the group's logs and configurations, and no member can win with those that it has. An old log
 * alone rules out no member, because another may win first and bring it up to date. Raft §5.4.1.
 */
export const isDeadlocked = memoize((model: Model, group: Group): boolean => {
  if (!guarantees(model, 'safety') || group.some(({ role }) => role === 'leader')) return false;
  const { members } = model.frame;
  const isSettled = (member: MemberFrame) =>
    isPrompt(model, member) && member.appliedIndex >= member.commitIndex && member.durableIndex >= logEnd(member.log);
  const isArriving = ({ kind, to, lostAt }: Flight) =>
    lostAt === undefined && FROM_LEADER.includes(kind) && group.some(({ ordinal }) => ordinal === to);
  const mayWin = (member: MemberFrame) => {
    const accepts = (voter: MemberFrame) => !hasNewerLog(voter, member) && !isRejectedBySwitch(model, member, voter);
    const grants = (voter: MemberFrame) =>
      hasVote(model, member, voter) || (mayGetVote(model, member, voter) && (hasVotedFor(voter, member) || accepts(voter)));
    return isVoterIn(configOf(model, member), member) && hasQuorum(configOf(model, member), members.filter(grants));
  };
  return group.every(isSettled) && !group.some(mayWin) && !withHeartbeats(model.frame).flights.some(isArriving);
});
