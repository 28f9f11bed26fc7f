/** Explains disk and clock faults: as the reason for what the headline reports, or by themselves in an idle cluster. */
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { blockedMembers, clockRateOf, isInFaultySync, syncTimeOf, timingOf, wallClockErrorOf } from '../frame/machineSelectors.ts';
import { canDecide, votersOf } from '../frame/membership.ts';
import type { Explanation, Finding, Rationale } from './explanation.ts';

/** Reasons that count running or reachable members, and would misreport a blocked member as down or cut off. */
const COUNTING_MEMBERS: readonly Rationale['type'][] = ['tooFew', 'hearsNoQuorum', 'faultTolerance'];
/** Steps of a request that its member or the leader cannot take during an fsync. */
const REQUEST_STEPS: readonly Rationale['type'][] = ['onMajority', 'forwarded', 'readChecks', 'request'];

/** Names the fsync where it is the real reason. */
export function withDiskReason(frame: Frame, explanation: Explanation): Explanation {
  if (frame.faults.machines === undefined) return explanation;
  const { leaderStatus, activity, why } = explanation;
  const blocked = blockedMembers(frame);
  const leader = blocked.find(({ role, term }) => role === 'leader' && term === frame.lastLedTerm);
  if (leader !== undefined && (leaderStatus.type === 'noLeader' || leaderStatus.type === 'noQuorum')) {
    const first = why.type === 'firstTimer' ? why.member : undefined;
    const isElection = first === undefined && why.type !== 'tooFew' && why.type !== 'operational';
    return {
      leaderStatus: { type: 'blockedLeader', leader: leader.name },
      activity,
      why: isElection ? why : { type: 'noHeartbeats', leader: leader.name, first },
    };
  }
  const waiting = blocked.length > 0 && COUNTING_MEMBERS.includes(why.type) ? blocked : delayingMembers(frame, explanation);
  if (waiting.length > 0) return { leaderStatus, activity, why: waitsForSync(frame, waiting) };
  if (why.type !== 'idle' && why.type !== 'faultTolerance') return explanation;
  // The fault tolerance would count a voter that cannot persist the next write.
  const stalled = votersOf(frame).find(
    ({ health, ordinal }) => health === 'up' && syncTimeOf(frame, ordinal) === Number.POSITIVE_INFINITY,
  );
  return stalled === undefined ? explanation : { leaderStatus, activity, why: diskReason(stalled, Number.POSITIVE_INFINITY) };
}

function diskReason({ name, durableIndex, log }: MemberFrame, syncTime: number): Rationale {
  return { type: 'disk', member: name, syncTime, isIdle: durableIndex >= log.end - 1 };
}

/** The members whose fsync keeps the latest request waiting. */
function delayingMembers(frame: Frame, { leaderStatus, activity, why }: Explanation): readonly MemberFrame[] {
  const syncing = frame.members.filter((member) => isInFaultySync(frame, member));
  if (why.type === 'counting') {
    const others = frame.members.filter((member) => member.health === 'up' && !syncing.includes(member));
    return canDecide(
      frame,
      others.map(({ ordinal }) => ordinal),
    )
      ? []
      : syncing;
  }
  if (leaderStatus.type !== 'leads' || activity?.type === 'answered' || !REQUEST_STEPS.includes(why.type)) return [];
  if ('member' in why) return syncing.filter(({ name }) => name === why.member);
  const asked = frame.calls.findLast(({ state, kind }) => state === 'open' && kind !== 'watch')?.member;
  const waitsForLeader = why.type === 'onMajority' || why.type === 'readChecks';
  return syncing.filter(({ ordinal, name }) => ordinal === asked || (waitsForLeader && name === leaderStatus.leader));
}

function waitsForSync(frame: Frame, members: readonly MemberFrame[]): Rationale {
  return { type: 'waitsForSync', members: members.map(({ name }) => name), syncTime: commonSyncTime(frame, members) };
}

/** Undefined if their disks differ. */
function commonSyncTime(frame: Frame, members: readonly MemberFrame[]): number | undefined {
  const [syncTime, ...others] = new Set(members.map(({ ordinal }) => syncTimeOf(frame, ordinal)));
  return others.length === 0 ? syncTime : undefined;
}

export function explainBlocked(frame: Frame): Finding | undefined {
  const blocked = blockedMembers(frame);
  if (blocked.length === 0) return undefined;
  return { activity: { type: 'blocked', members: blocked.map(({ name }) => name) }, why: waitsForSync(frame, blocked) };
}

/** A disk or clock fault of a running voter that blocks nothing at the moment. The leader's comes first. */
export function explainMachineFault(frame: Frame, leader: MemberFrame): Finding | undefined {
  if (frame.faults.machines === undefined) return undefined;
  const members = [leader, ...votersOf(frame).filter(({ health }) => health === 'up')];
  for (const member of members) {
    const { name, ordinal } = member;
    const syncTime = syncTimeOf(frame, ordinal);
    if (syncTime === undefined) continue;
    const activity = { type: 'disk', member: name, isStalled: syncTime === Number.POSITIVE_INFINITY } as const;
    return { activity, why: diskReason(member, syncTime) };
  }
  const skewed = members.find(({ ordinal }) => clockRateOf(frame, ordinal) !== 1);
  if (skewed !== undefined) {
    const { name: member, ordinal } = skewed;
    const isFast = clockRateOf(frame, ordinal) > 1;
    const why = { type: 'clockRate', member, isFast, isLeader: skewed === leader, ...timingOf(frame, ordinal) } as const;
    return { activity: { type: 'clockRate', member, isFast }, why };
  }
  const wrong = members.find(({ ordinal }) => wallClockErrorOf(frame, ordinal) !== 0);
  if (wrong === undefined) return undefined;
  return {
    activity: { type: 'wallClock', member: wrong.name, error: wallClockErrorOf(frame, wrong.ordinal) },
    why: { type: 'wallClock' },
  };
}
