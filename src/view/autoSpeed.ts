/** Chooses the automatic playback speed, and the size of a step, from the cluster's activity. */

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
import type { CallFrame, Flight, FlightKind, Frame, MemberFrame, RaftTiming } from './frame/frame.ts';
import { logEnd, matchingIndex } from './frame/lookup.ts';
import { syncTimeOf } from './frame/machineSelectors.ts';
import { hasRecentRefusal } from './frame/recentVoteRefusals.ts';
import { quorumStatusOf } from './quorumStatus/index.ts';

/**
 * 'decide': slow motion while a decision is in progress; 'idle': all members hear a leader; 'overwrite': as slow as 'idle',
 * until a heartbeat reaches a member with conflicting entries; 'wait': real time, waiting for timeouts or showing a workload.
 */
export type SpeedMode = 'decide' | 'idle' | 'overwrite' | 'wait';

/**
 * Virtual seconds per real second. Within limits, a message or an fsync takes half a real second, and a heartbeat interval and an
 * election timeout take one. With the default settings the speeds are 1/50, 1/10 and 1.
 */
export function autoSpeedOf(mode: SpeedMode, { slowestStep, heartbeat, electionTimeout }: RaftTiming): number {
  const decide = clamp(slowestStep / 500_000, 1 / 250, 1 / 2);
  if (mode === 'decide') return decide;
  // Never below real time while waiting, because the clients' timeouts do not shrink with the cluster's.
  return mode === 'wait' ? clamp(electionTimeout / 1_000_000, 1, 10) : clamp(heartbeat / 1_000_000, decide, 1);
}

/** The leader that is about to step down because it is cut off from a running quorum. */
export function cutOffLeaderOf(frame: Frame): MemberFrame | undefined {
  const running = frame.members.filter(({ health }) => health === 'up');
  if (running.filter(({ isVoter }) => isVoter).length < frame.quorum) return undefined;
  return running.find(
    (member) => member.role === 'leader' && !reachesQuorum(frame, member) && stepsDown(modelOf(frame), member) === 'yes',
  );
}

/** Real time for which a cut-off leader lasts at least; ms. */
const MIN_CUT_OFF_MS = 8_000;

/**
 * The automatic speed's upper limit while there is a cut-off leader. It steps down no sooner than 0.8 election timeouts after the
 * cut, which this stretches to 8 real seconds: time to send it a write. Once it has had both, the rest of the wait for the election
 * is not stretched.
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

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

/** µs; one real second in slow motion. */
const MAX_WATCHED_SYNC = 20_000;

export function speedModeOf(frame: Frame): SpeedMode {
  if (frame.faults.workload !== undefined) return isDecidingUnderLoad(frame) ? 'decide' : 'wait';
  if (isDeciding(frame)) return 'decide';
  if (activeLeaders(frame).some((leader) => frame.members.some((member) => willOverwrite(frame, leader, member))))
    return 'overwrite';
  return frame.members.every((member) => hearsLeader(frame, member)) && hasNoPendingCall(frame) ? 'idle' : 'wait';
}

/** Whether its leader's heartbeats can reach it. A member that is not running counts as true. */
function hearsLeader(frame: Frame, member: MemberFrame): boolean {
  if (member.health !== 'up' || (member.role !== 'leader' && !isActive(frame, member))) return true;
  const leader = frame.members[member.leader - 1];
  return leader?.role === 'leader' && getsHeartbeats(frame, member, leader);
}

/** No client is waiting for a response; watches do not count. */
function hasNoPendingCall(frame: Frame): boolean {
  return frame.calls.every((call) => call.state !== 'open' || call.kind === 'watch');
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

function isDeciding(frame: Frame): boolean {
  for (const flight of frame.flights) if (isDecisive(frame, flight) && arrives(frame, flight)) return true;
  for (const call of frame.calls) {
    if (frame.time < call.arrivesAt) return true;
    if (call.answer !== undefined && frame.time < call.answer.arrivesAt) return true;
  }
  if (hasRecentRefusal(frame)) return true;
  return frame.members.some((member) => member.health === 'up' && isSyncingBriefly(frame, member));
}

/** Slow motion would stretch a slow fsync to many seconds, and a stalled one for ever. */
function isSyncingBriefly(frame: Frame, member: MemberFrame): boolean {
  return member.durableIndex < member.log.end - 1 && (syncTimeOf(frame, member.ordinal) ?? 0) <= MAX_WATCHED_SYNC;
}

/** How long a user's call is followed in slow motion under a workload, virtual µs. A normal one takes less than half of it. */
const FOLLOWED_CALL_TIME = 120_000;

/** Without pre-votes, which a minority repeats for as long as a partition stands. */
const SLOW_UNDER_LOAD: ReadonlySet<FlightKind> = new Set(['vote', 'voteGranted', 'voteRefused']);

/** A workload always has entries and reads on their way, so only elections and the user's own calls slow playback down. */
function isDecidingUnderLoad(frame: Frame): boolean {
  const isFollowed = ({ state, kind, begunAt }: CallFrame) =>
    state === 'open' && kind !== 'watch' && frame.time - begunAt < FOLLOWED_CALL_TIME;
  return frame.calls.some(isFollowed) || frame.flights.some((flight) => SLOW_UNDER_LOAD.has(flight.kind) && arrives(frame, flight));
}

function isDecisive(frame: Frame, flight: Flight): boolean {
  const [from, to] = [frame.members[flight.from - 1], frame.members[flight.to - 1]];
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
