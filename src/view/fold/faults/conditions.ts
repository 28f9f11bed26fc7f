/**
 * The state of each member's process, disk and clock, and of the links between members. The availability model starts from the
 * fault-free state, and applies the `effect` of each active fault (see table.ts) to predict what the cluster can still do.
 */
import type { CutCause, Links, MessageRule } from '../../../sim/index.ts';
import type { Frame } from '../../frame/frame.ts';

export interface MemberConditions {
  /** 'exiting': the process has received SIGTERM. */
  process: 'running' | 'exiting' | 'paused' | 'stopped';
  /** 'wiped': the data directory is empty. 'suspect': the member may lack entries that it has acknowledged, so Raft may panic. */
  data: 'intact' | 'wiped' | 'suspect';
  /** Duration of an fsync, µs; Infinity if the disk is stalled. */
  syncTime: number;
  clockRate: number;
}

export interface Conditions {
  readonly frame: Frame;
  /** By ordinal - 1. */
  readonly members: readonly MemberConditions[];
  /** By `linkKey`: the causes of each cut, and the latencies that differ from the scenario's. */
  readonly cuts: Map<string, readonly CutCause[]>;
  readonly latencies: Map<string, number>;
  rules: readonly MessageRule[];
}

export function linkKey([from, to]: Links[number]): string {
  return `${from}>${to}`;
}

/** The conditions without any fault. */
export function faultFreeConditions(frame: Frame): Conditions {
  const members = frame.members.map(
    (): MemberConditions => ({ process: 'running', data: 'intact', syncTime: frame.environment.diskSync, clockRate: 1 }),
  );
  return { frame, members, cuts: new Map(), latencies: new Map(), rules: [] };
}

/** Changes a member's conditions; with `ifProcess`, only if its process is in that state. */
export function changeMember(
  { members }: Conditions,
  ordinal: number,
  change: Partial<MemberConditions>,
  ifProcess?: MemberConditions['process'],
): void {
  const member = members[ordinal - 1];
  if (member !== undefined && (ifProcess ?? member.process) === member.process) Object.assign(member, change);
}

/** The `effect` of a fault that does not alter the availability model's predictions, or that the frame already reflects. */
export function noEffect(): void {}
