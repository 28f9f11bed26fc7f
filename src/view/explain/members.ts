/**
 * Explains the state of the other members under a leader that can commit: log conflicts, transfers, joint consensus, faults and
 * lag.
 */
import { chunkAt } from '../../base/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { cutPairs } from '../frame/links.ts';
import { commonPrefixEnd } from '../frame/lookup.ts';
import { catchUp, idleState, isPresent, membershipStatusOf, quorumHalves, snapshotIndex, transferOf } from '../frame/membership.ts';
import { hears, reaches } from '../frame/reachability.ts';
import type { Finding, Rationale } from './explanation.ts';
import { explainTolerance } from './faultTolerance.ts';

/** A reachable member has an entry that conflicts with the leader's. Raft §5.3. */
export function explainLogConflict(frame: Frame, leader: MemberFrame): Finding | undefined {
  const conflicting = frame.members.filter((member) => reaches(frame, leader, member) && conflictAt(member, leader) !== undefined);
  const [first] = conflicting;
  const index = first === undefined ? undefined : conflictAt(first, leader);
  if (first === undefined || index === undefined) return undefined;
  const term = chunkAt(first.log, index) ?? 0;
  return {
    note: { type: 'replaces', members: conflicting.map((member) => member.name), index },
    why: { type: 'neverCommitted', leader: leader.name, index, term },
  };
}

/** A leadership transfer, while its MsgTimeoutNow is in flight. Thesis §3.10. */
export function explainTransfer(frame: Frame, leader: MemberFrame): Finding | undefined {
  const transfer = transferOf(frame);
  const to = transfer?.from === leader.ordinal ? frame.members[transfer.to - 1]?.name : undefined;
  if (to === undefined) return undefined;
  return { note: { type: 'handsOver', to }, why: { type: 'handsOver', leader: leader.name, to, term: leader.term } };
}

export function explainJoint(frame: Frame): Finding | undefined {
  const [old, incoming] = quorumHalves(frame);
  if (old === undefined || incoming === undefined) return undefined;
  return { note: { type: 'joint' }, why: { type: 'joint', old: old.needed, new: incoming.needed } };
}

export function explainFaults(frame: Frame, leader: MemberFrame): Finding | undefined {
  const members = frame.members.filter((member) => isPresent(member) && membershipStatusOf(member) !== 'removed');
  const named = (some: readonly MemberFrame[]) => some.map((member) => member.name);
  const why = explainTolerance(frame, leader);
  const threw = members.filter((member) => member.health === 'threw');
  if (threw.length > 0) return { note: { type: 'threw', members: named(threw) }, why: { type: 'goesOn' } };
  const paused = members.filter((member) => member.health === 'paused');
  if (paused.length > 0) return { note: { type: 'paused', members: named(paused) }, why };
  const idle = members.filter((member) => member.health === 'stopped');
  const stopped = idle.filter((member) => idleState(member) === 'stopped');
  if (stopped.length > 0) return { note: { type: 'stopped', members: named(stopped) }, why };
  if (idle.length > 0) return { note: { type: 'joining', members: named(idle) }, why };
  const deaf = members.filter((member) => member !== leader && !hears(frame, member, leader));
  const mute = members.filter((member) => member !== leader && !deaf.includes(member) && !hears(frame, leader, member));
  if (deaf.length + mute.length > 0) return { note: { type: 'cutOff', deaf: named(deaf), mute: named(mute) }, why };
  const count = cutPairs(frame);
  return count === 0 ? undefined : { note: { type: 'linksCut', count }, why };
}

export function explainLag(frame: Frame, leader: MemberFrame): Finding | undefined {
  const last = leader.log.end - 1;
  const lagging = frame.members
    .filter(
      (member) =>
        member !== leader && reaches(frame, leader, member) && (catchUp(frame, member) !== undefined || lags(member, leader)),
    )
    .sort((a, b) => a.log.end - b.log.end)[0];
  if (lagging === undefined) return undefined;
  const why: Rationale =
    catchUp(frame, lagging) === 'snapshot'
      ? {
          type: 'snapshot',
          leader: leader.name,
          member: lagging.name,
          index: snapshotIndex(leader, lagging) || leader.firstIndex - 1,
        }
      : { type: 'lags', leader: leader.name, member: lagging.name, has: commonPrefixEnd(lagging.log, leader.log), last };
  return { note: { type: 'catchesUp', member: lagging.name, isLearner: lagging.isLearner }, why };
}

function lags(member: MemberFrame, leader: MemberFrame): boolean {
  return (member.isVoter || member.isLearner) && member.log.end - 1 < leader.commitIndex;
}

/** The first index at which two logs have different terms; undefined if one is a prefix of the other. */
function conflictAt(member: MemberFrame, leader: MemberFrame): number | undefined {
  const last = Math.min(member.log.end, leader.log.end) - 1;
  let found: number | undefined;
  // Search backwards: logs that agree at an index agree at all earlier ones (Log Matching, Raft §5.3).
  for (let index = last; index > 0 && chunkAt(member.log, index) !== chunkAt(leader.log, index); index--) {
    if (chunkAt(member.log, index) === undefined || chunkAt(leader.log, index) === undefined) break; // compacted
    found = index;
  }
  return found;
}
