/** A harness for driving members manually: no tick, delivery or sync happens unless the test triggers it. */
import { ZERO_ID } from '../../../src/base/index.ts';
import type { Message } from '../../../src/engine/raft/index.ts';
import {
  bootMember,
  type DiskRecord,
  handleInput,
  type Member,
  type MemberConfig,
  type MemberInput,
  type MemberOutput,
  type RangeRequest,
  takeOutputs,
  type UnaryRequest,
} from '../../../src/engine/server/index.ts';
import { advance, createKernel, freshScenario } from '../../../src/sim/index.ts';

/** A member with all of its outputs and its disk. */
export interface ManualMember {
  readonly config: MemberConfig;
  member: Member;
  readonly outputs: MemberOutput[];
  readonly disk: DiskRecord[];
  /** Positions of writes that have not been reported as synced. */
  unsynced: number[];
}

export interface ManualCluster {
  readonly manualMembers: readonly ManualMember[];
  now: number;
}

/** A cluster as the simulation would start it. */
export function createManualCluster(members: number): ManualCluster {
  // A kernel's first request is to boot its members, which yields their configs.
  const first = advance(createKernel(freshScenario(members, 1)), 1, 'horizons').next();
  const work = first.done === true ? [] : first.value;
  const manualMembers = work.flatMap((item): ManualMember[] => {
    if (item.type !== 'boot') return [];
    const config = item.config.member;
    return [{ config, member: bootMember(config, [], 0), outputs: [], disk: [], unsynced: [] }];
  });
  if (manualMembers.length !== members) throw new Error('every member is booted');
  const cluster = { manualMembers, now: 0 };
  for (const manualMember of manualMembers) recordOutputs(manualMember, takeOutputs(manualMember.member));
  return cluster;
}

/** The member of an ordinal. */
export function manualMemberOf(cluster: ManualCluster, ordinal: number): ManualMember {
  const manualMember = cluster.manualMembers[ordinal - 1];
  if (manualMember === undefined) throw new Error(`there is no member ${ordinal}`);
  return manualMember;
}

/** Sends one input, one microsecond later. @returns the resulting outputs */
export function feed(cluster: ManualCluster, ordinal: number, input: MemberInput): readonly MemberOutput[] {
  const manualMember = manualMemberOf(cluster, ordinal);
  cluster.now++;
  const outputs = handleInput(manualMember.member, input, cluster.now).filter((output) => output.type !== 'log');
  recordOutputs(manualMember, outputs);
  return outputs;
}

/** A tick, a tenth of a second later. */
export function tick(cluster: ManualCluster, ordinal: number): readonly MemberOutput[] {
  cluster.now += 100_000;
  return feed(cluster, ordinal, { type: 'tick' });
}

/** Reports all pending writes as durable. */
export function sync(cluster: ManualCluster, ordinal: number): readonly MemberOutput[] {
  const manualMember = manualMemberOf(cluster, ordinal);
  const [position, ...rest] = manualMember.unsynced;
  if (position === undefined) return [];
  manualMember.unsynced = rest;
  return feed(cluster, ordinal, { type: 'synced', position });
}

export function ask(
  cluster: ManualCluster,
  ordinal: number,
  call: number,
  request: Extract<MemberInput, { type: 'request' }>['request'],
): readonly MemberOutput[] {
  return feed(cluster, ordinal, { type: 'request', call, request, requireLeader: false });
}

/** Messages among outputs. */
export function sent(outputs: readonly MemberOutput[]): Message[] {
  return outputs.flatMap((output) => (output.type === 'send' ? [output.message] : []));
}

/** Delivers messages and syncs disks until the cluster is idle. */
export function settle(cluster: ManualCluster, first: readonly Message[] = []): void {
  const queue = first.slice();
  for (let moves = 0; moves < 10_000; moves++) {
    const message = queue.shift();
    if (message !== undefined) {
      const to = cluster.manualMembers.findIndex((manualMember) => manualMember.config.id === message.to) + 1;
      queue.push(...sent(feed(cluster, to, { type: 'message', message })));
      continue;
    }
    const waiting = cluster.manualMembers.findIndex((manualMember) => manualMember.unsynced.length > 0) + 1;
    if (waiting === 0) return;
    queue.push(...sent(sync(cluster, waiting)));
  }
  throw new Error('a cluster comes to rest');
}

/** An idle cluster led by member 1. */
export function createManualClusterWithLeader(members: number): ManualCluster {
  const cluster = createManualCluster(members);
  for (let ticks = 0; ticks < 25 && manualMemberOf(cluster, 1).member.raft.role !== 'StateLeader'; ticks++)
    settle(cluster, sent(tick(cluster, 1)));
  if (manualMemberOf(cluster, 1).member.raft.role !== 'StateLeader') throw new Error('member 1 leads');
  settle(cluster, sent(tick(cluster, 1)));
  for (const manualMember of cluster.manualMembers) manualMember.outputs.length = 0;
  return cluster;
}

export function put(key: string, value: string, options: Partial<Extract<UnaryRequest, { type: 'put' }>> = {}): UnaryRequest {
  return { type: 'put', key, value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false, ...options };
}

export function get(key: string, serializable = false): RangeRequest {
  return {
    type: 'range',
    key,
    rangeEnd: '',
    limit: 0,
    revision: 0,
    sortOrder: 'none',
    sortTarget: 'key',
    serializable,
    keysOnly: false,
    countOnly: false,
    minModRevision: 0,
    maxModRevision: 0,
    minCreateRevision: 0,
    maxCreateRevision: 0,
  };
}

/** The outputs addressed to a call. */
export function answersTo(manualMember: ManualMember, call: number): MemberOutput[] {
  return manualMember.outputs.filter((output) => (output.type === 'answer' || output.type === 'refuse') && output.call === call);
}

function recordOutputs(manualMember: ManualMember, outputs: readonly MemberOutput[]): void {
  for (const output of outputs) {
    manualMember.outputs.push(output);
    if (output.type !== 'write') continue;
    manualMember.disk.push(...output.records);
    if (output.sync) manualMember.unsynced.push(output.position);
  }
}
