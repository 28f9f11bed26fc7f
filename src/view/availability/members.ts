/** Questions about one member: whether it runs, can start and can persist, and which configuration it uses. */

import type { StatusNote } from '../../sim/index.ts';
import type { MemberConditions } from '../fold/faults/conditions.ts';
import { memoize } from '../frame/discreteState.ts';
import type { ConfigFrame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { isInFaultySync } from '../frame/machineSelectors.ts';
import { maxHarmlessDelay } from '../frame/timing.ts';
import { type Answer, HORIZON, type Model } from './model.ts';
import { guarantees } from './switches.ts';

const ABSENT: MemberConditions = { process: 'stopped', data: 'wiped', syncTime: 0, clockRate: 1 };

export function conditionsOf({ members }: Model, { ordinal }: MemberFrame): MemberConditions {
  return members[ordinal - 1] ?? ABSENT;
}

/** The latest status of the member's process in the frame; undefined if it is stopped there. */
export function statusOf({ frame }: Model, { ordinal, health }: MemberFrame, at = frame.time): StatusNote | undefined {
  return health === 'up' ? frame.statuses.findLast(({ member, time }) => member === ordinal && time <= at) : undefined;
}

/** The configuration that this member has applied. One that has applied none yet will learn the latest. */
export function configOf({ frame }: Model, member: MemberFrame): ConfigFrame {
  return member.config ?? frame.config;
}

export function isVoterIn({ voters, votersOutgoing }: ConfigFrame, { ordinal }: MemberFrame): boolean {
  return voters.includes(ordinal) || votersOutgoing.includes(ordinal);
}

export function isMemberOf(config: ConfigFrame, member: MemberFrame): boolean {
  return isVoterIn(config, member) || config.learners.includes(member.ordinal);
}

/** The longest election timeout that it can draw: one tick less than twice the shortest, µs. */
export function longestTimeout(model: Model, member: MemberFrame): number {
  const { electionTimeout, heartbeat } = model.frame.timing;
  return Math.ceil((2 * electionTimeout - heartbeat) / conditionsOf(model, member).clockRate);
}

/** `HORIZON` in µs. */
export function horizonOf({ frame }: Model): number {
  return HORIZON * frame.timing.electionTimeout;
}

/** Whether it sends and handles messages. A member with a slow or stalled disk stops doing so at its next write. */
export const canRun = memoize((model: Model, member: MemberFrame): Answer => {
  const { process, data, syncTime } = conditionsOf(model, member);
  if (process === 'stopped' || process === 'paused') return 'no';
  if (syncTime === Number.POSITIVE_INFINITY && isInFaultySync(model.frame, member)) return 'no';
  return process === 'exiting' ||
    data !== 'intact' ||
    syncTime > maxHarmlessDelay(model) ||
    mayPanic(model, member) ||
    mayExitAsRemoved(model, member)
    ? 'uncertain'
    : 'yes';
});

/** Whether it can write a new entry or a vote to its disk. */
export function canPersist(model: Model, member: MemberFrame): Answer {
  const isStalled = conditionsOf(model, member).syncTime === Number.POSITIVE_INFINITY;
  return isStalled && guarantees(model, 'durability') ? 'no' : canRun(model, member);
}

/** Whether their link is cut in either direction, which ends their connection. A message rule does not. */
export function hasCut({ cuts }: Model, one: MemberFrame, other: MemberFrame): boolean {
  return cuts.has(`${one.ordinal}>${other.ordinal}`) || cuts.has(`${other.ordinal}>${one.ordinal}`);
}

/** Whether a plain start gives a stopped member a process that keeps running. */
export function canStart(model: Model, member: MemberFrame): Answer {
  if (member.isDestroyed) return 'no';
  if (member.ending === 'removed' && member.isAdded !== true) return 'no';
  if (!member.isVoter && !member.isLearner) return member.hasStarted ? 'uncertain' : 'no';
  if (conditionsOf(model, member).data !== 'wiped') return mayPanic(model, member) ? 'uncertain' : 'yes';
  // A peer that responds reports that the member has been bootstrapped before.
  const responds = (peer: MemberFrame) =>
    conditionsOf(model, peer).process === 'running' &&
    peer.wasWiped !== true &&
    peer.appliedIndex > 0 &&
    !hasCut(model, member, peer);
  return model.frame.members.some(responds) ? 'no' : 'uncertain';
}

/** Whether a member of a replaced cluster, which has removed this one, has made it exit or may do so. */
function mayExitAsRemoved(model: Model, member: MemberFrame): boolean {
  if (model.frame.newCluster === undefined || !isMemberOf(model.frame.config, member)) return false;
  const hasRemoved = (other: MemberFrame) =>
    other.former !== undefined && conditionsOf(model, other).process !== 'stopped' && !isMemberOf(configOf(model, other), member);
  return statusOf(model, member)?.isRemoved === true || model.frame.members.some(hasRemoved);
}

/** Whether its log may contradict what a leader knows of it. Only lost data or an unsafe switch can cause that. */
function mayPanic(model: Model, member: MemberFrame): boolean {
  const { frame } = model;
  if (member.isAdded === true) return false;
  if (member.former !== undefined || member.ending === 'panic' || member.health === 'threw') return true;
  if (member.lost !== undefined) return true;
  if (member.health === 'stopped' && !guarantees(model, 'durability')) return true;
  if (guarantees(model, 'safety') && !frame.members.some(({ wasWiped }) => wasWiped)) return false;
  const { commitIndex, log } = member;
  const hasLostEntries = member.wasWiped === true && logEnd(log) < frame.highestCommitIndex;
  return (
    hasLostEntries ||
    frame.members.some((leader) => {
      if (leader.role !== 'leader' || leader === member) return false;
      if ((leader.progress[member.ordinal - 1]?.match ?? 0) > logEnd(log)) return true;
      const isComparable = leader.term >= member.term && commitIndex >= leader.firstIndex;
      return isComparable && logTerm(leader.log, commitIndex) !== logTerm(log, commitIndex);
    })
  );
}
