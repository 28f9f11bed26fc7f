/** Gives the explanations the cluster's state at a time in the run's past. */
import { raftTermAt } from '../../engine/raft/index.ts';
import {
  type CausalEvent,
  type Configuration,
  type EventLog,
  type EventOf,
  type EventRef,
  type History,
  type InlineRun,
  type MemberRaftState,
  memberRaftStateOf,
} from '../../sim/index.ts';
import { type Model, modelOf } from '../availability/index.ts';
import type { Frame } from '../frame/frame.ts';
import type { Reason } from './reasons.ts';

/** A run's past. */
export interface WhySource {
  readonly history: History;
  /** The run and its frame just before `time`, for reading only. */
  stateAt(time: number): { readonly run: InlineRun; readonly frame: Frame };
}

/** The context of every explanation. It covers the events before `time`. */
export interface WhyContext {
  readonly source: WhySource;
  readonly log: EventLog;
  readonly time: number;
}

export interface ClusterState {
  readonly time: number;
  readonly run: InlineRun;
  /** The members that have a process, paused or not, by ordinal. */
  readonly members: ReadonlyMap<number, MemberRaftState>;
  readonly model: Model;
}

/** Reasons, and the event that brought them about. */
export interface StatusReasons {
  readonly reasons: readonly Reason[];
  readonly cause: EventRef | null;
}

export function clusterStateAt(source: WhySource, time: number): ClusterState {
  const { run, frame } = source.stateAt(time);
  const isPaused = (member: number) => run.kernel.members[member - 1]?.isPaused === true;
  const members = new Map([...run.hosts].map(([member, host]) => [member, memberRaftStateOf(host, isPaused(member))]));
  return { time, run, members, model: modelOf(frame) };
}

/** The term of a member's entry at `index`; 0 if it has none there, or has compacted it. */
export function termAt({ run }: ClusterState, member: number, index: number): number {
  const raft = run.hosts.get(member)?.member.raft;
  return (raft && raftTermAt(raft, index)) ?? 0;
}

/** The voters of both halves of a configuration, after the member `first`. */
export function votersOf({ voters, votersOutgoing }: Configuration, first: number): readonly number[] {
  const others = [...voters, ...votersOutgoing].filter((voter) => voter !== 0).sort();
  return [...new Set([first, ...others])];
}

/** Whether the run has no unsafe switch. */
export function followsRaft({ source }: WhyContext): boolean {
  return !source.history.run.kernel.scenario.unsafe?.length;
}

export function isWin(event: CausalEvent, term: number): event is EventOf<'role'> {
  return event.kind === 'role' && event.reason === 'elected' && event.after.term === term;
}

/** @param member chooses the cluster, if a forced new one has reused the term */
export function winOf({ log, time }: WhyContext, term: number, member?: number): EventOf<'role'> | undefined {
  return log.eventsOfTerm(term, time, member).find((event) => isWin(event, term));
}
