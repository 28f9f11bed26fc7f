/**
 * Explains the state of the other members under a leader that can commit: log conflicts, transfers, joint consensus, faults and
 * lag.
 */

import {
  absenceOf,
  carries,
  catchesUp,
  claimCatchUp,
  claimOverwrites,
  delivers,
  hears,
  isActive,
  modelOf,
  reaches,
  replicates,
  statusOf,
} from '../availability/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { cutPairs } from '../frame/links.ts';
import { logEnd, logTerm, matchingIndex } from '../frame/lookup.ts';
import {
  idleState,
  isPresent,
  membershipStatusOf,
  quorumHalves,
  snapshotInFlight,
  transferOf,
  votersOf,
} from '../frame/membership.ts';
import { isSnapshotArriving, laggingMembers, needsSnapshot } from '../selectors/catchUp.ts';
import { fateOf } from '../selectors/entryFate.ts';
import type { Finding, Rationale } from './explanation.ts';
import { explainActiveFaults, explainObstacle } from './faults.ts';
import { explainTolerance } from './faultTolerance.ts';

/** Reachable members have entries that conflict with the leader's, each from its own index on. Raft §5.3. */
export function explainLogConflict(frame: Frame, leader: MemberFrame): Finding | undefined {
  const found = frame.members.flatMap((member) => {
    const index = conflictAt(frame, member, leader);
    return index === undefined ? [] : { member, index };
  });
  if (found.length === 0) return undefined;
  const indexes = [...new Set(found.map(({ index }) => index))].sort((a, b) => a - b);
  const conflicts = indexes.map((index) => ({
    index,
    members: found.filter((one) => one.index === index).map(({ member }) => member.name),
  }));
  return {
    activity: { type: 'replaces', members: found.map(({ member }) => member.name) },
    why: { type: 'overwrites', leader: leader.name, conflicts, claims: claimOverwrites(modelOf(frame), leader, found) },
  };
}

/** A leadership transfer, while its MsgTimeoutNow is in flight to a member that can act on it. Thesis §3.10. */
export function explainTransfer(frame: Frame, leader: MemberFrame): Finding | undefined {
  const transfer = transferOf(frame);
  const target = transfer?.from === leader.ordinal ? frame.members[transfer.to - 1] : undefined;
  if (target === undefined || !isActive(frame, target)) return undefined;
  const to = target.name;
  const obstacle = explainObstacle(frame, (model) => carries(model, 'MsgTimeoutNow', leader.ordinal, target.ordinal) !== 'no');
  return { activity: { type: 'transfer', to }, why: obstacle ?? { type: 'transfer', leader: leader.name, to, term: leader.term } };
}

/** The rest of a transfer, in which the leader waits for its target. */
export function explainPendingTransfer(frame: Frame, leader: MemberFrame): Finding | undefined {
  if (statusOf(modelOf(frame), leader)?.isTransferring !== true) return undefined;
  return { activity: { type: 'transferPending' }, why: explainActiveFaults(frame) ?? { type: 'transferTimeout' } };
}

export function explainRemovedLeader(leader: MemberFrame): Finding | undefined {
  if (membershipStatusOf(leader) !== 'removed') return undefined;
  return { activity: { type: 'leaderRemoved' }, why: { type: 'leaderRemoved' } };
}

export function explainShutdown(frame: Frame, leader: MemberFrame): Finding | undefined {
  const member = frame.members.find(({ health, ending }) => health === 'up' && ending === 'shuttingDown');
  if (member === undefined) return undefined;
  const isLeader = member === leader && votersOf(frame).length > 1;
  return { activity: { type: 'shuttingDown', member: member.name }, why: { type: 'shuttingDown', isLeader } };
}

export function explainJoint(frame: Frame): Finding | undefined {
  const [old, incoming] = quorumHalves(frame);
  if (old === undefined || incoming === undefined) return undefined;
  return { activity: { type: 'joint' }, why: { type: 'joint', old: old.needed, new: incoming.needed } };
}

export function explainFaults(frame: Frame, leader: MemberFrame): Finding | undefined {
  const members = frame.members.filter((member) => isPresent(member) && membershipStatusOf(member) !== 'removed');
  const namesOf = (some: readonly MemberFrame[]) => some.map((member) => member.name);
  const why = explainTolerance(frame, leader);
  const threw = members.filter((member) => member.health === 'threw');
  if (threw.length > 0) return { activity: { type: 'threw', members: namesOf(threw) }, why: { type: 'operational' } };
  const paused = members.filter((member) => absenceOf(frame, member) === 'paused');
  if (paused.length > 0) return { activity: { type: 'paused', members: namesOf(paused) }, why };
  const idle = members.filter((member) => !isActive(frame, member));
  const stopped = idle.filter((member) => idleState(member) === 'stopped');
  if (stopped.length > 0) return { activity: { type: 'stopped', members: namesOf(stopped) }, why };
  if (idle.length > 0) return { activity: { type: 'joining', members: namesOf(idle) }, why };
  const notHearing = members.filter((member) => member !== leader && !hears(frame, member, leader));
  const notHeard = members.filter((member) => member !== leader && !notHearing.includes(member) && !hears(frame, leader, member));
  if (notHearing.length + notHeard.length > 0)
    return { activity: { type: 'cutOff', notHearing: namesOf(notHearing), notHeard: namesOf(notHeard) }, why };
  const count = cutPairs(frame);
  return count === 0 ? undefined : { activity: { type: 'linksCut', count }, why };
}

/** Of the reachable members that lack committed entries, describes the one that is furthest behind. */
export function explainLag(frame: Frame, leader: MemberFrame): Finding | undefined {
  const [lagging] = laggingMembers(frame, leader);
  if (lagging === undefined) return undefined;
  const isCompacted = needsSnapshot(frame, leader, lagging);
  const claims = claimCatchUp(modelOf(frame), leader, lagging);
  const names = { leader: leader.name, member: lagging.name };
  const why: Rationale = isCompacted
    ? { type: 'snapshot', ...names, compacted: leader.firstIndex - 1, index: snapshotInFlight(frame, leader, lagging) }
    : { type: 'lags', ...names, matchIndex: matchingIndex(frame, lagging, leader), last: logEnd(leader.log) };
  if (claims.length === 0) {
    const obstacle = explainObstacle(
      frame,
      (model) => delivers(model, isCompacted ? 'MsgSnap' : 'MsgApp', leader, lagging) !== 'no',
    );
    return {
      activity: { type: 'fallsBehind', member: lagging.name },
      why: isSnapshotArriving(frame, leader, lagging)
        ? why
        : (obstacle ?? explainActiveFaults(frame, (model) => catchesUp(model, leader, lagging)) ?? explainTolerance(frame, leader)),
    };
  }
  return { activity: { type: 'catchesUp', member: lagging.name, isLearner: lagging.isLearner, claims }, why };
}

/** The first index at which a member that the leader reaches has a conflicting entry; undefined if there is none. */
function conflictAt(frame: Frame, member: MemberFrame, leader: MemberFrame): number | undefined {
  // The leader sends nothing to a removed member, and a member of a later term rejects what it sends.
  if (!(member.isVoter || member.isLearner) || member.term > leader.term || !reaches(frame, leader, member)) return undefined;
  if (replicates(modelOf(frame), leader, member) === 'no') return undefined;
  const index = matchingIndex(frame, member, leader) + 1;
  // Below the leader's first index, a snapshot replaces the whole log instead.
  if (index < leader.firstIndex || index > Math.min(logEnd(member.log), logEnd(leader.log))) return undefined;
  return fateOf(frame, logTerm(member.log, index), index) === 'committed' ? undefined : index;
}
