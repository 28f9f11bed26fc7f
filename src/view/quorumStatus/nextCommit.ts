/** Quorum status of the next commit: which voters have persisted and acknowledged the entry. */

import {
  absenceOf,
  blockingRule,
  isActive,
  isCounted,
  lacksOwnEntry,
  modelOf,
  prospectOfEntry,
  reaches,
} from '../availability/index.ts';
import { explainCommitDelay } from '../facts/blockingFaults.ts';
import { ackTallyOf } from '../facts/tallies.ts';
import type { Flight, Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { isRoutineTraffic } from '../frame/workload.ts';
import type { DiskState, QuorumStatusData } from './types.ts';
import { listVoters, nameEntry } from './voterLists.ts';

const DISK_ORDER: readonly DiskState[] = [
  'ownDisk',
  'counted',
  'ackNext',
  'ackSent',
  'onDisk',
  'ackHeld',
  'ackLost',
  'inMemory',
  'appendSent',
  'waiting',
  'appendHeld',
  'appendDropped',
];

export function nextCommitStatus(frame: Frame, leader: MemberFrame): QuorumStatusData | undefined {
  const end = logEnd(leader.log);
  if (end <= leader.commitIndex || isRoutineTraffic(frame, leader, leader.commitIndex + 1, end)) return undefined;
  if (lacksOwnEntry({ frame }, leader)) return undefined;
  // Only an entry of the leader's own term commits by counting replicas; older ones commit with it. Raft §5.4.2.
  let index = leader.commitIndex + 1;
  while (index < end && logTerm(leader.log, index) < leader.term) index++;
  const states = frame.members.map((member) => diskState(frame, leader, member, index));
  const nextAck = firstAck(frame, leader, index, (member) => states[member - 1] === 'ackSent');
  if (nextAck !== 0) states[nextAck - 1] = 'ackNext';
  const stateOf = (member: MemberFrame) => states[member.ordinal - 1] as DiskState; // one state per member
  return {
    type: 'commit',
    leader: leader.name,
    term: leader.term,
    entry: nameEntry(frame, logTerm(leader.log, index), index),
    ...listVoters(frame, leader, ackTallyOf(frame, leader, index), stateOf, DISK_ORDER),
    learners: frame.members
      .filter((member) => member.isLearner)
      .map((member) => ({ member: member.ordinal, name: member.name, state: stateOf(member) })),
    olderEntries: index - leader.commitIndex - 1,
    endpoint: respondingMember(frame, logTerm(leader.log, index), index),
    ...prospectOfEntry(modelOf(frame), leader, index),
    obstacle: explainCommitDelay(frame, leader, index),
  };
}

function respondingMember(frame: Frame, term: number, index: number): string {
  const { calls, members } = frame;
  const call = calls.find((each) => each.index === index && each.term === term && each.state === 'open');
  const endpoint = call === undefined ? undefined : members[call.member - 1];
  return endpoint !== undefined && isActive(frame, endpoint) ? endpoint.name : '';
}

function diskState(frame: Frame, leader: MemberFrame, member: MemberFrame, index: number): DiskState {
  if (isCounted(leader, member, index)) return member === leader ? 'ownDisk' : 'counted';
  if (member === leader) return 'inMemory';
  const acks = frame.flights.filter(
    (flight) =>
      flight.kind === 'ack' &&
      flight.from === member.ordinal &&
      flight.to === leader.ordinal &&
      flight.term === leader.term &&
      flight.index >= index,
  );
  const acksInFlight = acks.filter((flight) => flight.lostAt === undefined);
  // An acknowledgement in flight counts even if the member has stopped since it sent it.
  if (acksInFlight.length > 0) return acksInFlight.every(({ fault }) => fault === 'held') ? 'ackHeld' : 'ackSent';
  const absence = absenceOf(frame, member);
  if (absence !== undefined) return absence;
  const linked = reaches(frame, leader, member);
  if (logTerm(member.log, index) === logTerm(leader.log, index)) {
    if (!linked && acks.length === 0) return member.durableIndex >= index ? 'onDisk' : 'unreachable';
    if (acks.length > 0) return 'ackLost';
    return member.durableIndex >= index ? 'onDisk' : 'inMemory';
  }
  if (!linked) return 'unreachable';
  const rule = blockingRule(modelOf(frame), 'MsgApp', leader.ordinal, member.ordinal);
  if (rule !== undefined) return rule.type === 'hold' ? 'appendHeld' : 'appendDropped';
  return frame.flights.some((flight) => carriesEntry(flight, leader, member, index)) ? 'appendSent' : 'waiting';
}

export function carriesEntry(flight: Flight, leader: MemberFrame, member: MemberFrame, index: number): boolean {
  return (
    flight.kind === 'append' &&
    flight.from === leader.ordinal &&
    flight.to === member.ordinal &&
    flight.lostAt === undefined &&
    flight.index >= index &&
    flight.index - flight.count < index
  );
}

/** Of the voters that pass the test, the one whose acknowledgement arrives first; 0 = none is in flight. */
function firstAck(frame: Frame, leader: MemberFrame, index: number, test: (member: number) => boolean): number {
  const acks = frame.flights
    .filter((flight) => flight.kind === 'ack' && flight.to === leader.ordinal && flight.index >= index)
    .filter(
      ({ from, lostAt, fault }) => lostAt === undefined && fault !== 'held' && frame.members[from - 1]?.isVoter && test(from),
    );
  return acks.sort((a, b) => a.arrivesAt - b.arrivesAt)[0]?.from ?? 0;
}
