/** Reads a member's Raft state into plain records, with members named by ordinal (0 = none, or a member without a slot). */
import {
  type MemberId,
  type ProgressView,
  progressViews,
  type RaftRole,
  raftFirstIndex,
  raftLastIndex,
  raftTermAt,
  storageLastIndex,
} from '../../engine/raft/index.ts';
import { faultySync, type Host, ordinalOf, tickLengthOf, timeAfterRaftTicks } from '../host/index.ts';
import type { SimTime } from '../run/scenario.ts';

export interface RaftState {
  readonly role: RaftRole;
  readonly term: number;
  readonly vote: number;
  readonly lead: number;
  readonly commit: number;
  readonly applied: number;
  /** The first index that is still in memory. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The last index that is on disk. */
  readonly durable: number;
  /** The randomized election timeout, in ticks. */
  readonly electionTimeout: number;
}

export interface RecordedProgress extends Omit<ProgressView, 'id'> {
  readonly member: number;
}

export interface Configuration {
  readonly voters: readonly number[];
  /** Empty unless the configuration is joint. */
  readonly votersOutgoing: readonly number[];
  readonly learners: readonly number[];
  /** The majority of `voters`. A joint configuration also needs `quorumOutgoing` of the outgoing voters. */
  readonly quorum: number;
  readonly quorumOutgoing: number;
}

/** The responses that a candidate or pre-candidate has counted, including its own vote. */
export interface Tally {
  readonly granted: readonly number[];
  readonly rejected: readonly number[];
}

export interface MemberRaftState extends RaftState {
  readonly member: number;
  readonly id: MemberId;
  readonly isPaused: boolean;
  readonly isLearner: boolean;
  readonly config: Configuration;
  /** The tick length, which is also the heartbeat interval, in virtual µs. */
  readonly tick: SimTime;
  /** When Raft next ticks; Infinity while a stalled fsync blocks it. */
  readonly nextTickAt: SimTime;
  /** When the election timer expires unless it is reset; 0 on a leader, and while a stalled fsync stops the timer. */
  readonly electionAt: SimTime;
  /** When a leader next checks its quorum; 0 on other members, and without CheckQuorum. Infinity during a stalled fsync. */
  readonly checkQuorumAt: SimTime;
  /** When this process last received a message from its leader; the time of its boot if it never has. */
  readonly leaderHeardAt: SimTime;
  /** When the fsync in progress ends; 0 = none, Infinity = it is stalled. */
  readonly syncEndsAt: SimTime;
  /** The target of a pending leadership transfer. */
  readonly transferee: number;
  readonly tally: Tally;
  /** On a leader: every member of the configuration, itself included, by ordinal. Otherwise empty. */
  readonly progress: readonly RecordedProgress[];
}

export function raftStateOf(host: Host): RaftState {
  const { raft, appliedIndex } = host.member;
  const lastIndex = raftLastIndex(raft);
  return {
    role: raft.role,
    term: raft.term,
    vote: ordinalOf(host, raft.vote),
    lead: ordinalOf(host, raft.lead),
    commit: raft.log.committed,
    applied: appliedIndex,
    firstIndex: raftFirstIndex(raft),
    lastIndex,
    lastTerm: raftTermAt(raft, lastIndex) ?? 0,
    // Within an fsync's input, the emitted value is still the earlier one. A leader's stored log has no stale tail.
    durable: raft.role === 'StateLeader' ? storageLastIndex(raft.storage) : host.emitted.durable,
    electionTimeout: raft.randomizedElectionTimeout,
  };
}

export function memberRaftStateOf(host: Host, isPaused: boolean): MemberRaftState {
  const { raft } = host.member;
  const isLeader = raft.role === 'StateLeader';
  const ticksToCheck = raft.config.electionTicks - raft.electionElapsed;
  return {
    ...raftStateOf(host),
    member: host.config.ordinal,
    id: raft.id,
    isPaused,
    isLearner: raft.isLearner,
    config: configurationOf(host),
    tick: tickLengthOf(host),
    nextTickAt: faultySync(host) === undefined ? host.nextTick : timeAfterRaftTicks(host, 1),
    electionAt: host.emitted.timerAt,
    checkQuorumAt: isLeader && raft.config.checkQuorum ? timeAfterRaftTicks(host, ticksToCheck) : 0,
    leaderHeardAt: host.leaderHeardAt,
    syncEndsAt: host.sync?.doneAt ?? 0,
    transferee: ordinalOf(host, raft.leadTransferee),
    tally: tallyOf(host, raft.tracker.votes),
    progress: progressOf(host),
  };
}

export function progressOf(host: Host): RecordedProgress[] {
  const { raft } = host.member;
  if (raft.role !== 'StateLeader') return [];
  return progressViews(raft)
    .map(({ id, ...view }) => ({ member: ordinalOf(host, id), ...view }))
    .sort((a, b) => a.member - b.member);
}

export function configurationOf(host: Host): Configuration {
  const { tracker, rules } = host.member.raft;
  const { voters, votersOutgoing, learners } = tracker.config;
  return {
    voters: ordinalsOf(host, voters),
    votersOutgoing: ordinalsOf(host, votersOutgoing),
    learners: ordinalsOf(host, learners),
    quorum: rules.quorumSize(voters.length),
    quorumOutgoing: votersOutgoing.length === 0 ? 0 : rules.quorumSize(votersOutgoing.length),
  };
}

export function tallyOf(host: Host, votes: ReadonlyMap<MemberId, boolean>): Tally {
  const voters = (isGranted: boolean) => [...votes.keys()].filter((id) => votes.get(id) === isGranted);
  return { granted: ordinalsOf(host, voters(true)), rejected: ordinalsOf(host, voters(false)) };
}

/** Sorted. */
export function ordinalsOf(host: Host, ids: readonly MemberId[]): number[] {
  return ids.map((id) => ordinalOf(host, id)).sort((a, b) => a - b);
}
