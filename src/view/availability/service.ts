/** Questions about service: whether a member serves a request, and how many members may fail. */

import { SECOND, type StatusNote } from '../../sim/index.ts';
import { alarmAt } from '../frame/alarms.ts';
import { memoize } from '../frame/discreteState.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { hasQuorum } from '../frame/quorum.ts';
import { type Group, groupOf, groupsOf, haveSameVoters, latestConfig } from './groups.ts';
import {
  canAnyCommit,
  canBeElected,
  canCommit,
  electableMembers,
  futureLeaders,
  isLeader,
  isStable,
  keepsFollowing,
  mayHaveQuorum,
  replicates,
} from './leadership.ts';
import { canRun, conditionsOf, configOf, horizonOf, statusOf } from './members.ts';
import { allOf, connects, delivers, exchanges } from './messages.ts';
import { type Answer, type Model, modelAfter } from './model.ts';
import { guarantees } from './switches.ts';

/** A put, or a linearizable get. */
export type RequestKind = 'write' | 'read';

/** Whether a client that keeps sending new requests to this member gets an OK. */
export function canServe(model: Model, member: MemberFrame, request: RequestKind): Answer {
  if (canRun(model, member) === 'no') {
    // A stalled fsync blocks only Raft, which a read does not enter if it needs no quorum.
    const bypassesRaft = request === 'read' && !guarantees(model, 'readQuorum');
    return bypassesRaft && conditionsOf(model, member).process === 'running' ? 'uncertain' : 'no';
  }
  const group = groupOf(model, member);
  const leaders = futureLeaders(model, group);
  const isVoter = latestConfig(model, group).voters.includes(member.ordinal);
  const mayFailAnyway = mayBeRejected(model, request) || (request === 'read' && !guarantees(model, 'majority'));
  if (isVoter && !mayFailAnyway && leaders.length > 0 && !mayStayUnready(model, member)) {
    const needed: readonly RequestKind[] = publicationOf(model, member) === undefined ? [request] : [request, 'write'];
    if (leaders.every((leader) => needed.every((kind) => servesThrough(model, member, leader, kind) === 'yes'))) return 'yes';
  }
  const needsQuorum =
    request === 'write' ? guarantees(model, 'writeQuorum') : guarantees(model, 'readQuorum') && guarantees(model, 'safety');
  if (!needsQuorum) return 'uncertain';
  const mayServe = (leader: MemberFrame) =>
    request === 'write'
      ? canCommit(model, leader) !== 'no'
      : (isLeader(model, leader) || canBeElected(model, leader) !== 'no') &&
        mayHaveQuorum(model, leader, (other) => exchanges(model, 'MsgHeartbeat', leader, other) !== 'no');
  const possible = (leaders.length > 0 ? leaders : group).filter(mayServe);
  // A member that no longer leads forwards a request once more, so only the way back must be direct.
  const reply = request === 'write' ? 'MsgApp' : 'MsgReadIndexResp';
  const isOpen = (leader: MemberFrame) =>
    isStable(model, leader)
      ? servesThrough(model, member, leader, request) !== 'no'
      : delivers(model, reply, leader, member) !== 'no';
  return possible.some(isOpen) ? 'uncertain' : 'no';
}

/** Whether the very next request succeeds, because no election has to come first. */
export function servesImmediately(model: Model, member: MemberFrame, request: RequestKind): boolean {
  const leader = model.frame.members[member.leader - 1];
  const isReady =
    publicationOf(model, member) === undefined &&
    leader !== undefined &&
    isStable(model, leader) &&
    keepsFollowing(model, leader, member);
  return isReady && leader.progress[member.ordinal - 1]?.state !== 'snapshot' && canServe(model, member, request) === 'yes';
}

/** A member that is started serves no client until it has published its attributes through the log. */
function publicationOf(model: Model, member: MemberFrame): StatusNote['publication'] {
  return member.health === 'up' ? statusOf(model, member)?.publication : 'waiting';
}

/** Whether that proposal may be lost, and be repeated too late. etcd repeats it after 5 s and two election timeouts. */
function mayStayUnready(model: Model, member: MemberFrame): boolean {
  const publication = publicationOf(model, member);
  if (publication === undefined || canRun(model, member) === 'no') return false;
  const { electionTimeout, preVote } = model.frame.timing;
  const retryTime = (5 * SECOND + 2 * electionTimeout) / conditionsOf(model, member).clockRate;
  // An election may take three timeouts, and lose one more proposal.
  if (retryTime + 3 * electionTimeout <= horizonOf(model)) return false;
  const group = groupOf(model, member);
  const leaders = group.filter((other) => isLeader(model, other));
  const keepsFirstLeader = leaders.length === 0 ? preVote : leaders.every((leader) => isStable(model, leader));
  // A member that receives the entry within a snapshot does not notice it.
  return publication === 'proposed' || !keepsFirstLeader || group.some(({ firstIndex }) => firstIndex > 1);
}

function servesThrough(model: Model, member: MemberFrame, leader: MemberFrame, request: RequestKind): Answer {
  if (member === leader) return canRun(model, member);
  const follows = replicates(model, leader, member) === 'yes' ? 'yes' : 'uncertain';
  const path =
    request === 'write'
      ? allOf(delivers(model, 'MsgProp', member, leader), delivers(model, 'MsgApp', leader, member))
      : exchanges(model, 'MsgReadIndex', member, leader);
  return allOf(follows, path);
}

/** The frame does not have the size of a store, so any put may exceed a quota below this many bytes. */
const AMPLE_QUOTA = 256 * 1024;

/** Whether an alarm rejects such requests, or may be raised by one. */
function mayBeRejected({ frame }: Model, request: RequestKind): boolean {
  const { quotaBytes = 0 } = frame.environment;
  if (request === 'write' && quotaBytes > 0 && quotaBytes < AMPLE_QUOTA) return true;
  const alarms = frame.members.map((member) => alarmAt(frame, member));
  return alarms.includes('corrupt') || (request === 'write' && alarms.includes('nospace'));
}

/** Whether one of these members leads or is elected, and one serves writes. Omitted: any member. */
export function isAvailable(model: Model, members: Group = model.frame.members): Answer {
  const answer = canAnyCommit(model, members);
  if (answer !== 'yes') return answer;
  const serves = members.some((member) => mayStayUnready(model, member))
    ? members.some((member) => canServe(model, member, 'write') === 'yes')
    : !mayBeRejected(model, 'write');
  return serves ? 'yes' : 'uncertain';
}

export interface Tolerance {
  /** The voters that run and are not paused. */
  readonly voters: readonly MemberFrame[];
  /** Any this many of them may fail, and some set of one more certainly may not. */
  readonly tolerated: number;
  /** If `tolerated` is 0, those without which nothing can be committed. */
  readonly critical: readonly MemberFrame[];
  /** The cluster certainly serves writes now. Otherwise only `critical` is certain, and `tolerated` is 0. */
  readonly isServing: boolean;
}

/** With more voters, modelling every set of crashes takes longer than a frame, so the tolerance is left uncertain. */
const MAX_ENUMERATED_VOTERS = 7;

/** Undefined if it is uncertain, or if the cluster is not available even now. */
export const toleranceOf = memoize((model: Model): Tolerance | undefined => {
  const availability = isAvailable(model);
  // The page explains the tolerance by majorities, which are not enough where a switch prevents elections.
  if (availability === 'no' || !guarantees(model, 'election')) return undefined;
  const isServing = availability === 'yes';
  const voters = model.frame.members.filter((member) => member.isVoter && canRun(model, member) !== 'no');
  const uniform = groupsOf(model).find((group) => isServing && isUniform(model, group));
  if (uniform === undefined && voters.length > MAX_ENUMERATED_VOTERS) return undefined;
  const without = (lost: Group): Answer => {
    const remains = (member: MemberFrame) => !lost.includes(member);
    if (uniform !== undefined) return hasQuorum(model.frame.config, uniform.filter(remains)) ? 'yes' : 'no';
    return isAvailable(
      modelAfter(
        model,
        lost.map(({ ordinal }) => ({ type: 'crash', member: ordinal })),
      ),
    );
  };
  let tolerated = isServing ? Math.max(0, voters.length - model.frame.quorum) : 0;
  while (tolerated > 0 && !subsets(voters, tolerated).every((lost) => without(lost) === 'yes')) tolerated--;
  if (tolerated > 0)
    return subsets(voters, tolerated + 1).some((lost) => without(lost) === 'no')
      ? { voters, tolerated, critical: [], isServing }
      : undefined;
  const critical = voters.filter((member) => without([member]) === 'no');
  return critical.length > 0 ? { voters, tolerated, critical, isServing } : undefined;
});

/** Whether every quorum of the group's members elects a leader, so that counting replaces up to 126 models of crashes. */
function isUniform(model: Model, group: Group): boolean {
  const { config, members } = model.frame;
  return (
    !group.some((member) => mayStayUnready(model, member)) &&
    members.every((member) => canRun(model, member) === 'no' || haveSameVoters(configOf(model, member), config)) &&
    group.every((one) => group.every((other) => connects(model, one.ordinal, other.ordinal) === 'yes')) &&
    electableMembers(model, group).length > 0
  );
}

/** All subsets of the given size; at most 126 for nine members. */
export function subsets<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return items.flatMap((first, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [first, ...rest]));
}
