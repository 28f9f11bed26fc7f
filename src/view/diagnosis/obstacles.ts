/** Finds the fact that keeps a member from serving requests, if one fact does. Message rules and latencies are named as faults instead. */
import { canCommit, canRun, configOf, type Model } from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { isCut, isLinked } from '../frame/links.ts';
import { isBlocked } from '../frame/machineSelectors.ts';
import { membershipStatusOf, quorumHalves } from '../frame/membership.ts';
import type { RequestState } from '../selectors/requestState.ts';
import type { Obstacle, UnreachableVoters } from './types.ts';

export function obstacleOf(model: Model, member: MemberFrame, request: RequestState | undefined): Obstacle | undefined {
  const { frame } = model;
  if (membershipStatusOf(member) === 'removed') return { type: 'removed' };
  if (frame.faults.paused.includes(member.ordinal)) return { type: 'paused' };
  if (member.health === 'stopped' || member.health === 'threw') return { type: 'stopped' };
  if (configOf(model, member).learners.includes(member.ordinal)) return { type: 'learner' };
  const blocked = frame.members.filter((other) => isBlocked(frame, other)).map(({ name }) => name);
  if (blocked.includes(member.name)) return { type: 'fsync', blocked: [member.name] };
  const leader = frame.members.find((other) => other.role === 'leader' && canCommit(model, other) === 'yes');
  // A request that an earlier leader has handled did not fail for want of the current one.
  const handler = request !== undefined && 'leader' in request ? request.leader : leader?.name;
  if (leader !== undefined && handler === leader.name && !isLinked(frame, member.ordinal, leader.ordinal))
    return { type: 'link', leader: leader.name, lost: isCut(frame, member.ordinal, leader.ordinal) ? 'to' : 'from' };
  const running = frame.members.filter((other) => blocked.includes(other.name) || canRun(model, other) !== 'no');
  const quorum = missingQuorum(model, member, running);
  if (quorum !== undefined) return quorum;
  const unblocked = running.filter(({ name }) => !blocked.includes(name));
  if (missingQuorum(model, member, unblocked) !== undefined && blocked.length > 0) return { type: 'fsync', blocked };
  const followed = frame.members[member.leader - 1]?.name ?? '';
  return blocked.includes(followed) ? { type: 'fsync', blocked: [followed] } : undefined;
}

/** The first half of the member's own configuration in which too few of these members are linked to it. */
function missingQuorum(model: Model, member: MemberFrame, running: readonly MemberFrame[]): Obstacle | undefined {
  const { frame } = model;
  const halves = quorumHalves({ ...frame, config: configOf(model, member) });
  for (const { side, voters, needed } of halves) {
    const candidates = voters.filter((voter) => running.some(({ ordinal }) => ordinal === voter));
    const reached = candidates.filter((voter) => voter === member.ordinal || isLinked(frame, member.ordinal, voter)).length;
    if (reached >= needed) continue;
    const { unplacedVoters, unplacedOutgoing } = configOf(model, member);
    return {
      type: 'quorum',
      half: halves.length > 1 ? side : undefined,
      reached,
      includesItself: voters.includes(member.ordinal),
      voters: voters.length + (side === 'old' ? unplacedOutgoing : unplacedVoters),
      needed,
      isHeard: candidates.filter((voter) => !isCut(frame, member.ordinal, voter)).length >= needed,
    };
  }
  return undefined;
}

export function unreachableVoters(frame: Frame, { ordinal }: MemberFrame): UnreachableVoters {
  const others = frame.members.filter((other) => other.isVoter && other.ordinal !== ordinal);
  return {
    stopped: others.filter(({ health }) => health !== 'up').map(({ name }) => name),
    cut: others.filter((other) => other.health === 'up' && !isLinked(frame, ordinal, other.ordinal)).map(({ name }) => name),
  };
}
