/**
 * The model's facts about the present: who takes part, and who reaches whom. They predict nothing, because a link counts as long as
 * it may carry some type of message. Only direct links count, because Raft does not relay messages.
 */

import { memoize } from '../frame/discreteState.ts';
import type { ConfigFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { ordinalsOf } from '../frame/lookup.ts';
import { isBlocked } from '../frame/machineSelectors.ts';
import { idleState } from '../frame/membership.ts';
import { hasQuorum, tallyOf, type VoterCount } from '../frame/quorum.ts';
import { conditionsOf, configOf, isVoterIn } from './members.ts';
import { carries, isOpen } from './messages.ts';
import { modelOf } from './model.ts';

/**
 * Why a member takes no part in a quorum. 'blocked': it waits for an fsync that outlasts an election timeout. 'joining': it has
 * never run.
 */
export type Absence = 'stopped' | 'joining' | 'paused' | 'blocked';

const absenceOfProcess = memoize((frame: Frame, member: MemberFrame): Absence | undefined => {
  const { process } = conditionsOf(modelOf(frame), member);
  if (process === 'stopped') return idleState(member);
  if (process === 'paused') return process;
  return isBlocked(frame, member) ? 'blocked' : undefined;
});

/** Undefined if it takes part. A member of a cluster that was replaced counts as stopped in the new one. */
export function absenceOf(frame: Frame, member: MemberFrame): Absence | undefined {
  return member.former === undefined ? absenceOfProcess(frame, member) : 'stopped';
}

export function isActive(frame: Frame, member: MemberFrame): boolean {
  return absenceOf(frame, member) === undefined;
}

export function absentMembers(frame: Frame, absence: Absence): readonly MemberFrame[] {
  return frame.members.filter((member) => absenceOf(frame, member) === absence);
}

/** The configuration by which this member counts its quorum. */
export function ownConfig(frame: Frame, member: MemberFrame): ConfigFrame {
  return configOf(modelOf(frame), member);
}

function mayArrive(frame: Frame, from: MemberFrame, to: MemberFrame): boolean {
  return (from.former === undefined) === (to.former === undefined) && isOpen(modelOf(frame), from.ordinal, to.ordinal);
}

/** Both handle messages of the same cluster, and some from `from` may arrive at `member`. */
export function hears(frame: Frame, member: MemberFrame, from: MemberFrame): boolean {
  return [member, from].every((each) => absenceOfProcess(frame, each) === undefined) && mayArrive(frame, from, member);
}

/** They hear each other. A member that handles messages reaches itself. */
export function reaches(frame: Frame, one: MemberFrame, other: MemberFrame): boolean {
  return hears(frame, one, other) && hears(frame, other, one);
}

/** Whether they hear each other as soon as neither is blocked in fsync. */
export function reachesUnlessBlocked(frame: Frame, one: MemberFrame, other: MemberFrame): boolean {
  const runs = (member: MemberFrame) => [undefined, 'blocked'].includes(absenceOfProcess(frame, member));
  return runs(one) && runs(other) && mayArrive(frame, one, other) && mayArrive(frame, other, one);
}

/** Whether this leader's heartbeats may arrive at the member. */
export function getsHeartbeats(frame: Frame, member: MemberFrame, leader: MemberFrame): boolean {
  return hears(frame, member, leader) && carries(modelOf(frame), 'MsgHeartbeat', leader.ordinal, member.ordinal) !== 'no';
}

/** Counts the voters that pass a test, in the majority that is further from being reached. */
export function countVoters(frame: Frame, config: ConfigFrame, test: (voter: MemberFrame) => boolean): VoterCount {
  return tallyOf(config, ordinalsOf(frame.members.filter(test))).limiting;
}

/** The voters of its own configuration that a member reaches, itself included. */
export const countReached = memoize((frame: Frame, member: MemberFrame): VoterCount => {
  return countVoters(frame, ownConfig(frame, member), (voter) => reaches(frame, member, voter));
});

export function reachesQuorum(frame: Frame, member: MemberFrame): boolean {
  const { have, needed } = countReached(frame, member);
  return have >= needed;
}

/** Whether a member's messages arrive at a quorum, even if the responses do not. */
export function isHeardByQuorum(frame: Frame, member: MemberFrame): boolean {
  return hasQuorum(
    ownConfig(frame, member),
    frame.members.filter((other) => hears(frame, other, member)),
  );
}

/** Classifies a member's loss of quorum: 'replies' if a majority still receives its messages, and otherwise 'majority'. */
export function quorumLossOf(frame: Frame, member: MemberFrame): 'majority' | 'replies' {
  return isHeardByQuorum(frame, member) ? 'replies' : 'majority';
}

/** Whether it is a voter and has applied the change that made it one. Until then it does not campaign. */
export function mayCampaign(frame: Frame, member: MemberFrame): boolean {
  const hasConfig = member.config !== undefined || member.wasJoining !== true;
  return (member.isVoter || frame.unsafe.length > 0) && hasConfig && isVoterIn(ownConfig(frame, member), member);
}

/** Whether its links allow it to lead or be elected. A removed leader continues until the removal is committed. */
export function canLead(frame: Frame, member: MemberFrame): boolean {
  return (mayCampaign(frame, member) || member.role === 'leader') && isActive(frame, member) && reachesQuorum(frame, member);
}
