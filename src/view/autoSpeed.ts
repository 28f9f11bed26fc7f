/** Chooses the automatic playback speed, and the size of a step, from the activity of the cluster and of the consoles. */

import { clamp, formatHex } from '../base/index.ts';
import type { ClientActivity } from '../sim/index.ts';
import {
  activeLeaders,
  carries,
  getsHeartbeats,
  isActive,
  modelOf,
  reaches,
  reachesQuorum,
  stepsDown,
} from './availability/index.ts';
import { memoize } from './frame/discreteState.ts';
import { lastFaultOrElectionAt } from './frame/faultSelectors.ts';
import type { CallFrame, Flight, FlightKind, Frame, MemberFrame, RaftTiming } from './frame/frame.ts';
import { logEnd, matchingIndex } from './frame/lookup.ts';
import { syncTimeOf } from './frame/machineSelectors.ts';
import { hasRecentRefusal } from './frame/recentVoteRefusals.ts';
import { quorumStatusOf } from './quorumStatus/index.ts';
import type { PastLease } from './store/leaseData.ts';

/**
 * 'decide': slow motion while a decision is in progress; 'idle': all members hear a leader; 'overwrite': as slow as 'idle',
 * until a heartbeat reaches a member with conflicting entries; 'wait': real time, waiting for timeouts or showing a workload;
 * 'script': real time, for a script's requests after its first; 'countdown': real time, until a `sleep` ends or a lease expires.
 */
export type SpeedMode = 'decide' | 'idle' | 'overwrite' | 'wait' | 'script' | 'countdown';

/** The scripts, timers and leases that the user may be waiting for. */
export interface Waits extends ClientActivity {
  readonly leases: readonly PastLease[];
}

/**
 * Virtual seconds per real second. Within limits, a message or an fsync takes half a real second, and a heartbeat interval and an
 * election timeout take one. With the default settings the speeds are 1/50, 1/10 and 1.
 */
export function autoSpeedOf(mode: SpeedMode, { slowestStep, heartbeat, electionTimeout }: RaftTiming): number {
  if (mode === 'script' || mode === 'countdown') return 1;
  const decide = clamp(slowestStep / 500_000, 1 / 250, 1 / 2);
  if (mode === 'decide') return decide;
  // Never below real time while waiting, because the clients' timeouts do not shrink with the cluster's.
  return mode === 'wait' ? clamp(electionTimeout / 1_000_000, 1, 10) : clamp(heartbeat / 1_000_000, decide, 1);
}

/** The leader that is about to step down because it is cut off from a running quorum. */
export const cutOffLeaderOf = memoize((frame: Frame): MemberFrame | undefined => {
  const running = frame.members.filter(({ health }) => health === 'up');
  if (running.filter(({ isVoter }) => isVoter).length < frame.quorum) return undefined;
  return running.find(
    (member) => member.role === 'leader' && !reachesQuorum(frame, member) && stepsDown(modelOf(frame), member) === 'yes',
  );
});

/** Real time for which a cut-off leader lasts at least; ms. */
const MIN_CUT_OFF_MS = 8_000;

/**
 * The automatic speed's upper limit while there is a cut-off leader. It steps down no sooner than 0.8 election timeouts after the
 * cut, which this stretches to 8 real seconds: time to send it a write. Once it has had both, the rest of the wait for the election
 * is not stretched. Outside lessons, the playback clock lifts the limit earlier.
 *
 * @param shownMs real time for which it has been cut off
 */
export function speedLimitOf(frame: Frame, cutOff: MemberFrame, shownMs: number): number {
  const hasWrite = frame.calls.some(
    ({ state, phase }) => state === 'open' && phase.type === 'appended' && phase.leader === cutOff.ordinal,
  );
  const isOnlyWaiting = shownMs >= MIN_CUT_OFF_MS && hasWrite && activeLeaders(frame).length === 1;
  return isOnlyWaiting ? Number.POSITIVE_INFINITY : frame.timing.electionTimeout / 10_000_000;
}

/** µs; one real second in slow motion. */
const MAX_WATCHED_SYNC = 20_000;

/**
 * @param waits omitted if only the cluster decides, as in a lesson
 * @param discrete an earlier frame with the same discrete state, whose model is cached
 * @param hurries each large line gets its own time to be read, so every wait for a timer may pass quickly
 */
export function speedModeOf(frame: Frame, waits?: Waits, discrete = frame, hurries = false): SpeedMode {
  const awaited = waits && awaitedModeOf(frame, waits);
  const calls = awaited === undefined ? frame.calls : frame.calls.filter(({ id }) => !waits?.automaticCalls.has(id));
  const hasFollowedCall = calls.some((call) => isFollowed(frame, call));
  if (frame.faults.workload !== undefined) return hasFollowedCall || isElectingUnderLoad(frame) ? 'decide' : 'wait';
  if (awaited === 'script' && !hasFollowedCall && !isElectingOrRepairing(frame) && !isOverwriting(discrete)) return 'script';
  // A candidate that knows no leader keeps its rejected votes on screen, so playback need not slow down for them.
  const members = hurries ? frame.members.filter(({ leader }) => leader !== 0) : frame.members;
  if (isDeciding(frame, calls) || hasRecentRefusal({ time: frame.time, members })) return 'decide';
  if (isOverwriting(discrete)) return 'overwrite';
  if (hurries && cutOffLeaderOf(discrete) !== undefined) return 'wait';
  return allHearLeader(discrete) && hasNoPendingCall({ calls }) ? (awaited ?? 'idle') : 'wait';
}

const isOverwriting = memoize((frame: Frame): boolean =>
  activeLeaders(frame).some((leader) => frame.members.some((member) => willOverwrite(frame, leader, member))),
);

const allHearLeader = memoize((frame: Frame): boolean => frame.members.every((member) => hearsLeader(frame, member)));

/** The messages and fsyncs, one after another, in which a request is answered and applied everywhere. */
const STEPS_PER_REQUEST = 5;
/** A lease that has longer to live does not speed up playback; µs. */
const MAX_LEASE_WAIT = 60_000_000;

/** The mode for the user's wait, if there is one. A fault or an election suspends it for the duration of one request. */
function awaitedModeOf(frame: Frame, waits: Waits): 'script' | 'countdown' | undefined {
  const isRecent = (time = Number.NEGATIVE_INFINITY) => frame.time - time <= STEPS_PER_REQUEST * frame.timing.slowestStep;
  if (isRecent(lastFaultOrElectionAt(frame))) return undefined;
  if (isRecent(waits.scriptActiveAt)) return 'script';
  const renewed = waits.renewedLeases.map(formatHex);
  const isRunningOut = ({ id, keyCount, endsAt }: PastLease) =>
    keyCount > 0 && endsAt > 0 && endsAt - frame.time <= MAX_LEASE_WAIT && !renewed.includes(id);
  return waits.isSleeping || waits.leases.some(isRunningOut) ? 'countdown' : undefined;
}

/** The messages of reads and writes in a healthy cluster. */
export const ROUTINE_FLIGHTS: ReadonlySet<FlightKind> = new Set([
  'forward',
  'append',
  'ack',
  'commit',
  'readIndex',
  'readIndexAnswer',
  'heartbeat',
  'heartbeatAck',
]);

function isElectingOrRepairing(frame: Frame): boolean {
  return frame.flights.some((flight) => !ROUTINE_FLIGHTS.has(flight.kind) && isDecisive(frame, flight) && arrives(frame, flight));
}

/** Whether its leader's heartbeats can reach it. A member that is not running counts as true. */
function hearsLeader(frame: Frame, member: MemberFrame): boolean {
  if (member.health !== 'up' || (member.role !== 'leader' && !isActive(frame, member))) return true;
  const leader = frame.members[member.leader - 1];
  return leader?.role === 'leader' && getsHeartbeats(frame, member, leader);
}

/** No client is waiting for a response; watches do not count. */
function hasNoPendingCall({ calls }: Pick<Frame, 'calls'>): boolean {
  return calls.every((call) => call.state !== 'open' || call.kind === 'watch');
}

/** A step ends at the next row that matches `stop`, and no later than `until` (virtual µs). */
export interface StepLimit {
  readonly stop: 'decision' | 'heartbeat';
  readonly until: number;
}

/**
 * The limit of the next step. In an idle cluster the next decision may be minutes away, so steps alternate between the sending of
 * the heartbeats and their arrival.
 */
export function stepLimitOf(frame: Frame): StepLimit {
  const isIdle = hasNoPendingCall(frame) && (speedModeOf(frame) === 'idle' || quorumStatusOf(frame).type === 'idle');
  if (!isIdle) return { stop: 'decision', until: Number.POSITIVE_INFINITY };
  const heartbeats = frame.flights.filter(
    (flight) => flight.kind === 'heartbeat' && flight.lostAt === undefined && flight.course === undefined,
  );
  const heardAt = Math.max(0, ...heartbeats.map((flight) => flight.arrivesAt));
  return heardAt > frame.time ? { stop: 'decision', until: heardAt } : { stop: 'heartbeat', until: Number.POSITIVE_INFINITY };
}

/** The earliest time at which an election timer expires unless it is reset; Infinity if no timer is running. */
export function earliestDeadline(frame: Frame): number {
  let earliest = Number.POSITIVE_INFINITY;
  for (const member of frame.members) if (member.timerAt > 0) earliest = Math.min(earliest, member.timerAt);
  return earliest;
}

function isDeciding(frame: Frame, calls: readonly CallFrame[]): boolean {
  for (const flight of frame.flights) if (isDecisive(frame, flight) && arrives(frame, flight)) return true;
  for (const call of calls) {
    if (frame.time < call.arrivesAt) return true;
    if (call.answer !== undefined && frame.time < call.answer.arrivesAt) return true;
  }
  return frame.members.some((member) => member.health === 'up' && isSyncingBriefly(frame, member));
}

/** Slow motion would stretch a slow fsync to many seconds, and a stalled one for ever. */
export function isSyncingBriefly(frame: Frame, member: MemberFrame): boolean {
  return member.durableIndex < member.log.end - 1 && (syncTimeOf(frame, member.ordinal) ?? 0) <= MAX_WATCHED_SYNC;
}

/**
 * How long a user's call is followed in slow motion beside a workload or a script, virtual µs. A normal one takes less than half of
 * it.
 */
const FOLLOWED_CALL_TIME = 120_000;

function isFollowed(frame: Frame, { state, kind, begunAt }: CallFrame): boolean {
  return state === 'open' && kind !== 'watch' && frame.time - begunAt < FOLLOWED_CALL_TIME;
}

/** Without pre-votes, which a minority repeats for as long as a partition stands. */
const SLOW_UNDER_LOAD: ReadonlySet<FlightKind> = new Set(['vote', 'voteGranted', 'voteRefused']);

/** A workload always has entries and reads on their way, so only elections and the user's own calls slow playback down. */
function isElectingUnderLoad(frame: Frame): boolean {
  return frame.flights.some((flight) => SLOW_UNDER_LOAD.has(flight.kind) && arrives(frame, flight));
}

function isDecisive(frame: Frame, flight: Flight): boolean {
  const from = frame.members[flight.from - 1];
  const to = frame.members[flight.to - 1];
  if (from === undefined || to === undefined) return false;
  switch (flight.kind) {
    case 'heartbeat':
      return flight.carriesRead || willOverwrite(frame, from, to);
    case 'heartbeatAck':
      return flight.carriesRead || willOverwrite(frame, to, from);
    case 'preVote':
      return isPreVoteDecisive(frame, from);
    case 'preVoteGranted':
      return isPreVoteDecisive(frame, to);
    case 'commit':
    case 'timeoutNow':
    case 'other':
      return false;
    default:
      return true;
  }
}

/** Whether the leader's next append will overwrite entries of the member. After a partition, a heartbeat leads to that append. */
function willOverwrite(frame: Frame, leader: MemberFrame, member: MemberFrame): boolean {
  return (
    leader.role === 'leader' &&
    leader.term >= member.term &&
    matchingIndex(frame, member, leader) < Math.min(logEnd(member.log), logEnd(leader.log)) &&
    reaches(frame, leader, member) &&
    carries(modelOf(frame), 'MsgApp', leader.ordinal, member.ordinal) !== 'no'
  );
}

/** A minority repeats its pre-votes in vain. In slow motion they would only prolong the wait for a client's timeout. */
function isPreVoteDecisive(frame: Frame, candidate: MemberFrame): boolean {
  return hasNoPendingCall(frame) || reachesQuorum(frame, candidate);
}

/** A delayed or held message slows playback only for this long before it arrives, µs. */
const SLOW_BEFORE_ARRIVAL = 20_000;

/** A message that is lost, or addressed to a member that is down, decides nothing. */
function arrives(frame: Frame, flight: Flight): boolean {
  if (flight.course !== undefined && flight.arrivesAt > frame.time + SLOW_BEFORE_ARRIVAL) return false;
  return flight.lostAt === undefined && frame.members[flight.to - 1]?.health === 'up';
}
