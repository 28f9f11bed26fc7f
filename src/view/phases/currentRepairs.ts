/** Finds the repairs of logs at the playhead: those that have begun, and those to which the next heartbeats will lead. */
import { modelOf, replicates } from '../availability/index.ts';
import { activeLeaders } from '../facts/leader.ts';
import { hasPassed, memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, matchingIndex } from '../frame/lookup.ts';
import { type RepairOperation, repairOperationOf } from '../frame/operations.ts';
import { repairPlanOf } from '../frame/repairPlan.ts';

export interface CurrentRepair {
  readonly repair: RepairOperation;
  /** A repair is `waiting` until the leader sends its first AppendEntries. */
  readonly status: 'waiting' | 'moving' | 'stuck' | 'failed' | 'done';
}

/** The latest repair of each follower, or its coming one. The one that shows most of Raft §5.3 is the first. */
export const currentRepairs = memoize((frame: Frame): readonly CurrentRepair[] => {
  if (frame.faults.workload !== undefined) return [];
  const repairs = frame.members.flatMap((member) => currentRepairOf(frame, member) ?? []);
  const rank = ({ repair }: CurrentRepair): number => 2 * Number(repair.transfer === 'overwrite') + Number(repair.backsUp);
  return repairs.sort((a, b) => rank(b) - rank(a));
});

export function isUnderWay({ status }: CurrentRepair): boolean {
  return status === 'waiting' || status === 'moving';
}

function currentRepairOf(frame: Frame, member: MemberFrame): CurrentRepair | undefined {
  const repair = repairOperationOf(frame.operations, member.ordinal);
  const begun = repair && { repair, status: repairStatusOf(frame, repair) };
  if (begun?.status === 'moving' || begun?.status === 'stuck') return begun;
  const awaited = awaitedRepairOf(frame, member);
  return awaited === undefined ? begun : { repair: awaited, status: 'waiting' };
}

export function repairStatusOf(frame: Frame, repair: RepairOperation): CurrentRepair['status'] {
  const leader = frame.members[repair.leader - 1];
  const follower = frame.members[repair.member - 1];
  if (repair.phase === 'caughtUp') {
    // With an unsafe switch, matchIndex can cover entries that the follower does not have.
    const differs = frame.unsafe.length > 0 && leader && follower && matchingIndex(frame, follower, leader) < repair.lastIndex;
    return differs ? 'failed' : 'done';
  }
  if (leader?.role !== 'leader' || leader.term !== repair.term) return 'failed';
  if (follower === undefined || follower.since > repair.begunAt || follower.term > repair.term) return 'failed';
  return replicates(modelOf(frame), leader, follower) === 'no' ? 'stuck' : 'moving';
}

/** The leader sends again what was lost when the follower responds to a heartbeat. */
function awaitedRepairOf(frame: Frame, follower: MemberFrame): RepairOperation | undefined {
  const [leader] = activeLeaders(frame);
  const progress = leader?.progress[follower.ordinal - 1];
  if (leader === undefined || progress === undefined || follower.term > leader.term) return undefined;
  if (matchingIndex(frame, follower, leader) >= logEnd(leader.log) || expectsEntries(frame, follower)) return undefined;
  if (frame.unsafe.length > 0 || replicates(modelOf(frame), leader, follower) !== 'yes') return undefined;
  return {
    type: 'repair',
    id: '',
    version: 0,
    member: follower.ordinal,
    leader: leader.ordinal,
    term: leader.term,
    begunAt: Number.POSITIVE_INFINITY,
    phase: progress.next < leader.firstIndex ? 'snapshot' : 'check',
    starts: {},
    lastIndex: logEnd(leader.log),
    ...repairPlanOf(frame, follower, leader, progress.next - 1),
  };
}

/** Entries are on their way to the follower, or the leader sends more as soon as it gets the follower's response. */
function expectsEntries({ flights }: Frame, { ordinal }: MemberFrame): boolean {
  return flights.some(({ kind, from, to, lostAt }) => {
    const concerns = kind === 'append' ? to === ordinal : kind === 'ack' && from === ordinal;
    return concerns && lostAt === undefined;
  });
}

/** The followers' responses to one heartbeat, and so the checks that follow them, are at most this many steps apart. */
const MAX_SPREAD_STEPS = 1.5;

/**
 * When the last follower has rejected an AppendEntries or changed its log. It is undefined while another one is about to do so, so
 * that playback rests once for all of them.
 */
export function lastRepairDecisionOf(frame: Frame): number | undefined {
  const moving = currentRepairs(frame).flatMap(({ repair, status }) => (status === 'moving' ? repair : []));
  const decidedAt = Math.max(0, ...moving.map((repair) => repair.decidedAt ?? 0));
  const { slowestStep } = frame.timing;
  function isDue({ check }: RepairOperation): boolean {
    if (check === undefined || check.ownTerm !== undefined) return false;
    // A response may wait for an fsync.
    return check.arrivesAt <= decidedAt + MAX_SPREAD_STEPS * slowestStep && !hasPassed(frame, check.arrivesAt + slowestStep / 2);
  }
  return decidedAt === 0 || moving.some(isDue) ? undefined : decidedAt;
}
