/**
 * Asks the availability model what keeps a member from its leader or a quorum. Where it is uncertain, the faults are only named.
 */

import { deepEqual } from '../../base/index.ts';
import { actionRef, type EventRef, isLinked, type MemberRaftState } from '../../sim/index.ts';
import {
  type Answer,
  canPersist,
  canRun,
  exchanges,
  guarantees,
  hears,
  type Model,
  mayCommitInTerm,
  membersIgnoring,
  type RaftRequest,
  reaches,
  reachesUnlessBlocked,
  remediesOf,
} from '../availability/index.ts';
import { quorumObstacleOf } from '../facts/electionObstacle.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { ordinalsOf } from '../frame/lookup.ts';
import { isBlocked, syncTimeOf } from '../frame/machineSelectors.ts';
import { type QuorumTally, tallyOf, voterOrdinalsOf } from '../frame/quorum.ts';
import type { ClusterState, StatusReasons } from './clusterState.ts';
import type { Unavailability } from './evidence.ts';
import { type FaultInEffect, faultStatus, faultsAffecting, faultsInEffect } from './faultsInEffect.ts';
import type { Reason, ReasonOf } from './reasons.ts';

/** The request for which a member in each role needs a quorum of responses. */
const REQUESTS = {
  StateLeader: 'MsgApp',
  StateCandidate: 'MsgVote',
  StatePreCandidate: 'MsgPreVote',
  StateFollower: 'MsgVote',
} as const;

/** Whether `other` responds to the member's request. It must persist an entry or a vote first. */
function responds(model: Model, request: RaftRequest, member: number, other: number): Answer {
  const from = model.frame.members[member - 1];
  const to = model.frame.members[other - 1];
  if (from === undefined || to === undefined) return 'no';
  const needsDisk = request === 'MsgApp' || request === 'MsgVote';
  return needsDisk && canPersist(model, to) === 'no' ? 'no' : exchanges(model, request, from, to);
}

function isActive({ members }: ClusterState, member: number): boolean {
  return members.get(member)?.isPaused === false;
}

/** The members with which a member has this relation of the availability model, such as `reaches`. */
export function peersOf({ model: { frame } }: ClusterState, member: number, relation = reaches): readonly MemberFrame[] {
  const own = frame.members[member - 1];
  return frame.members.filter((other) => own !== undefined && relation(frame, own, other));
}

/** The voters among these members, in the configuration of `state`. */
export function countAmong({ config }: MemberRaftState, members: readonly MemberFrame[]): QuorumTally {
  return tallyOf(config, ordinalsOf(members));
}

function isRemoved({ run: { kernel } }: ClusterState, member: number): boolean {
  const slot = kernel.members[member - 1];
  return slot !== undefined && slot.incarnation > 0 && !kernel.membership.members.some(({ id }) => id === slot.id);
}

/** The latest call that removed one of these members. */
function removalOf(cluster: ClusterState, members: readonly number[]): EventRef | null {
  const { kernel } = cluster.run;
  const ids = members.filter((member) => isRemoved(cluster, member)).map((member) => kernel.members[member - 1]?.id);
  const entry = kernel.journal.findLast(({ at, action }) => {
    const request = action.type === 'call' && at < cluster.time ? action.request : undefined;
    return (request?.type === 'memberRemove' || request?.type === 'memberReplace') && ids.includes(request.id);
  });
  return entry === undefined ? null : actionRef(entry);
}

/** Why a member does nothing; undefined if it is running. */
export function inactivity(cluster: ClusterState, member: number): StatusReasons | undefined {
  if (isActive(cluster, member)) return undefined;
  const reason: Reason = cluster.members.has(member)
    ? { type: 'paused', member }
    : { type: 'notRunning', member, isRemoved: isRemoved(cluster, member) };
  const own = cluster.model.frame.members.filter(({ ordinal }) => ordinal === member);
  const fault = faultsAffecting(cluster, (model) => own.map((each) => canRun(model, each))).at(-1);
  return { reasons: [reason], cause: fault?.action ?? removalOf(cluster, [member]) };
}

/** Undefined if the member runs, and no cut separates it from `peer`. */
export function absenceOf(cluster: ClusterState, member: number, peer: number): Unavailability | undefined {
  if (!isActive(cluster, member)) return cluster.members.has(member) ? 'paused' : 'down';
  return member === peer || isLinked(cluster.model.frame.cut, member, peer) ? undefined : 'cutOff';
}

/** The faults that may keep one of `others` from responding to the member's request; undefined if there are none. */
export function requestFaults(
  cluster: ClusterState,
  request: RaftRequest,
  member: number,
  others: readonly number[],
): StatusReasons | undefined {
  return faultStatus(faultsSilencing(cluster, request, member, others));
}

function faultsSilencing(cluster: ClusterState, request: RaftRequest, member: number, others: readonly number[]): FaultInEffect[] {
  return faultsAffecting(cluster, (model) => others.map((other) => responds(model, request, member, other)));
}

/** The faults that silence the `missing` voters, and the latest action that took one of them away. */
function absencesOf(
  cluster: ClusterState,
  request: RaftRequest,
  member: number,
  missing: readonly number[],
): { readonly faults: readonly FaultInEffect[]; readonly cause: EventRef | null } {
  const faults = missing.length === 0 ? [] : faultsSilencing(cluster, request, member, missing);
  return { faults, cause: faults.at(-1)?.action ?? removalOf(cluster, missing) };
}

/** Why a quorum does not or may not respond to a member; undefined if it certainly does, or if no fault is why it may not. */
export function missingQuorum(
  cluster: ClusterState,
  state: MemberRaftState,
  requestOverride?: RaftRequest,
): StatusReasons | undefined {
  const { member, config } = state;
  const { frame } = cluster.model;
  const own = frame.members[member - 1];
  const inactive = inactivity(cluster, member);
  if (inactive !== undefined || own === undefined) return inactive;
  if (isBlocked(frame, own)) return withSlowDisk(cluster, [member], { reasons: [], cause: null });
  const request = requestOverride ?? REQUESTS[state.role];
  const voters = voterOrdinalsOf(config);
  const peers = peersOf(cluster, member);
  const reached = countAmong(state, peers);
  const missing = voters.filter((voter) => !reached.members.includes(voter));
  if (!reached.isMet) {
    const { faults, cause } = absencesOf(cluster, request, member, missing);
    const isOneWay = frame.members.some((voter) => missing.includes(voter.ordinal) && hears(frame, voter, own));
    const blocked = frame.members.filter((voter) => missing.includes(voter.ordinal) && isBlocked(frame, voter));
    // The chain of causes leads to a single action, so the faults of several actions are listed.
    const hasSeveralCauses = faults.some(({ action }) => action.id !== cause?.id);
    const listed = (hasSeveralCauses && faultStatus(faults)?.reasons) || [];
    const status: StatusReasons = { reasons: [{ type: 'noQuorum', member, reached, isOneWay }, ...listed], cause };
    return withSlowDisk(cluster, countAmong(state, blocked).members, status);
  }
  const accepting = countAmong(
    state,
    peers.filter(({ term }) => term <= own.term),
  );
  if (own.role === 'leader' && !accepting.isMet && guarantees(cluster.model, 'termCheck') && !mayCommitInTerm(cluster.model, own)) {
    const ahead = reached.members.filter((voter) => !accepting.members.includes(voter));
    const isUnanswered = membersIgnoring(cluster.model, own).length > 0;
    const { cause } = absencesOf(cluster, request, member, missing);
    return { reasons: [{ type: 'laterTerm', member, term: own.term, ahead, accepting, isUnanswered }], cause };
  }
  const responding = voters.filter((voter) => responds(cluster.model, request, member, voter) === 'yes');
  return tallyOf(config, responding).isMet ? undefined : requestFaults(cluster, request, member, reached.members);
}

/** Why the cluster elects no leader, with the repairs; empty if nothing is in the way. */
export function noElection({ model }: ClusterState): readonly ReasonOf<'noElection'>[] {
  const obstacle = quorumObstacleOf(model.frame);
  return obstacle === undefined ? [] : [{ type: 'noElection', obstacle, remedies: remediesOf(model) }];
}

/** Adds `noElection`. If no member reaches a quorum, it replaces the count of a single one. */
export function withNoElection(cluster: ClusterState, reasons: readonly Reason[]): readonly Reason[] {
  const added = noElection(cluster);
  return [...reasons.filter(({ type }) => type !== 'noQuorum' || added[0]?.obstacle.type !== 'tooFew'), ...added];
}

/** Why a member cannot exchange messages with its leader; undefined if it may. */
export function unreachableLeader(cluster: ClusterState, member: number, leader: number): StatusReasons | undefined {
  if (peersOf(cluster, member, reachesUnlessBlocked).some(({ ordinal }) => ordinal === leader)) return undefined;
  const reason: Reason = { type: 'leaderUnreachable', member, leader, isRunning: isActive(cluster, leader) };
  return {
    reasons: [reason],
    cause: requestFaults(cluster, 'MsgHeartbeat', leader, [member])?.cause ?? removalOf(cluster, [leader]),
  };
}

/** Adds the first of `members` that waits for an fsync on a slow or stalled disk. Its disk's fault becomes the cause. */
export function withSlowDisk<S extends StatusReasons>(cluster: ClusterState, members: readonly number[], status: S): S {
  const { frame } = cluster.model;
  const syncOf = (member: number) => frame.faults.syncs?.[member];
  const member = members.find(
    (each) => cluster.members.has(each) && (syncOf(each)?.since ?? -1) >= (frame.members[each - 1]?.since ?? 0),
  );
  const took = member === undefined ? undefined : syncTimeOf(frame, member);
  if (member === undefined || took === undefined || status.reasons.some(({ type }) => type === 'slowDisk')) return status;
  const isBlocking = syncOf(member)?.isBlocking === true;
  const reason: Reason = { type: 'slowDisk', member, took: Number.isFinite(took) ? took : undefined, isBlocking };
  const fault = faultsInEffect(cluster).findLast(({ undo }) => undo.some((each) => each.type === 'disk' && each.member === member));
  const others = status.reasons.filter((each) => each.type !== 'faultInEffect' || !deepEqual(each.action, fault?.description));
  return { ...status, reasons: [...others, reason], cause: fault?.action ?? status.cause };
}
