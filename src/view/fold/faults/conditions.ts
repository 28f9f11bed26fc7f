/** The conditions under which the members run. The `effect` of each row of the fault table changes them. */
import type { CutCause, Links, MessageRule } from '../../../sim/index.ts';
import type { Frame } from '../../frame/frame.ts';

export interface MemberConditions {
  /** 'exiting': it has received SIGTERM. */
  process: 'running' | 'exiting' | 'paused' | 'stopped';
  /** 'wiped': its data directory is empty. 'suspect': it may lack entries that it has acknowledged, so Raft may panic. */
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

/** The effect of a fault that changes no answer of the model, or whose consequences the frame already shows. */
export function noEffect(): void {}
