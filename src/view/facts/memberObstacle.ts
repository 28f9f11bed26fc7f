/**
 * Finds the fact that keeps a member from serving requests, if one fact does. Partial loss and single message types are named as
 * faults instead.
 */

import { memberName } from '../../base/index.ts';
import { canCommit, configOf, hasCut, hears, type Model, modelOf, reaches, reachesQuorum } from '../availability/index.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { isBlocked } from '../frame/machineSelectors.ts';
import { membershipStatusOf } from '../frame/membership.ts';
import type { ElectionObstacle } from './electionObstacle.ts';
import { quorumObstacleOf } from './electionObstacle.ts';
import { activeLeaders } from './leader.ts';
import type { MemberShortage } from './shortage.ts';
import { memberShortageOf } from './shortage.ts';

/** A fact that keeps the member from serving requests. */
export type Obstacle =
  | { readonly type: 'removed' | 'learner' | 'stopped' | 'paused' }
  /** It is blocked in fsync, or the leader or the voters that it needs are. */
  | { readonly type: 'fsync'; readonly blocked: readonly string[] }
  /** The leader can commit, but no message gets to it (`to`), or only none from it (`from`). */
  | { readonly type: 'link'; readonly leader: string; readonly lost: 'to' | 'from' }
  /** The whole cluster lacks a leader that reaches a quorum. `isChange`: the request is a membership change. */
  | { readonly type: 'election'; readonly cause: ElectionObstacle; readonly isChange: boolean }
  | ({ readonly type: 'quorum' } & MemberShortage);

/** The voters that a member cannot reach, because they are not running or a link is cut. */
export type UnreachableVoters = Readonly<Record<'stopped' | 'cut', readonly string[]>>;

export function obstacleOf(
  model: Model,
  member: MemberFrame,
  request: RequestState | undefined,
  isChange: boolean,
): Obstacle | undefined {
  const { frame } = model;
  if (membershipStatusOf(member) === 'removed') return { type: 'removed' };
  if (frame.faults.paused.includes(member.ordinal)) return { type: 'paused' };
  if (member.health !== 'up') return { type: 'stopped' };
  if (configOf(model, member).learners.includes(member.ordinal)) return { type: 'learner' };
  const blocked = frame.members.filter((other) => isBlocked(frame, other)).map(({ name }) => name);
  if (blocked.includes(member.name)) return { type: 'fsync', blocked: [member.name] };
  const leader = activeLeaders(frame).find((other) => canCommit(model, other) === 'yes');
  // A request that an earlier leader has handled did not fail for want of the current one.
  const handler = request !== undefined && 'leader' in request ? request.leader : leader?.name;
  if (leader !== undefined && handler === leader.name && !reaches(frame, member, leader))
    return { type: 'link', leader: leader.name, lost: hears(frame, leader, member) ? 'from' : 'to' };
  const quorum = memberShortageOf(frame, member);
  const cause = quorumObstacleOf(frame);
  // Where a leader may yet be elected, the member's own lack of a quorum is the surer reason.
  if (cause !== undefined && (cause.claims.length > 0 || quorum === undefined)) return { type: 'election', cause, isChange };
  if (quorum !== undefined) return { type: 'quorum', ...quorum };
  if (!reachesQuorum(frame, member)) return { type: 'fsync', blocked };
  const followed = memberName(member.leader);
  return blocked.includes(followed) ? { type: 'fsync', blocked: [followed] } : undefined;
}

/** Its sentence says that a link is cut, so message rules do not count. */
export function unreachableVoters(frame: Frame, member: MemberFrame): UnreachableVoters {
  const others = frame.members.filter((other) => other.isVoter && other !== member);
  return {
    stopped: others.filter(({ health }) => health !== 'up').map(({ name }) => name),
    cut: others.filter((other) => other.health === 'up' && hasCut(modelOf(frame), member, other)).map(({ name }) => name),
  };
}
