/**
 * Serializes a run in mid-execution as plain data, from which it continues identically elsewhere. It omits what the receiver
 * already has: the scenario, the journal, and the rules, which are functions and follow from the scenario's switches.
 */
import { assert, deepEqual } from '../base/index.ts';
import type { DiskRecord } from '../engine/server/index.ts';
import type { InlineRun } from './driver/inlineDriver.ts';
import type { Disk } from './environment/disk.ts';
import type { Host } from './host/index.ts';
import type { Kernel } from './kernel/index.ts';
import type { JournalEntry } from './run/action.ts';
import type { Scenario } from './run/scenario.ts';
import { type PlainMemberConfig, rulesOf, withRules } from './unsafe/brokenRules.ts';

export type SerializedKernel = Omit<Kernel, 'scenario' | 'rules' | 'journal'>;

export interface SerializedHost extends Omit<Host, 'config' | 'member'> {
  readonly config: Omit<Host['config'], 'member'> & { readonly member: PlainMemberConfig };
  readonly member: Omit<Host['member'], 'config' | 'raft'> & { readonly raft: Omit<Host['member']['raft'], 'rules'> };
}

/** Call only between two advances. The result shares the kernel's state, so pack or post it before the kernel continues. */
function serializeKernel(kernel: Kernel): SerializedKernel {
  const { scenario, rules, journal: _journal, ...stored } = kernel;
  assert(deepEqual(rules, rulesOf(scenario.unsafe)), 'a serialized cluster has the rules of its scenario');
  const share = sharedSnapshots();
  return { ...stored, members: stored.members.map((member) => ({ ...member, disk: share(member.disk) })) };
}

type SnapshotRecord = Extract<DiskRecord, { type: 'snapshot' }>;

/** Deduplicates identical snapshots that members took at the same index, because snapshots are most of what disks hold. */
function sharedSnapshots(): (disk: Disk) => Disk {
  const known: SnapshotRecord[] = [];
  // A chunk may have holes before the disk's first record.
  const isSnapshot = (record: DiskRecord | undefined): record is SnapshotRecord => record?.type === 'snapshot';
  const shared = (record: DiskRecord): DiskRecord => {
    if (!isSnapshot(record)) return record;
    const same = known.find((other) => other.snapshot.index === record.snapshot.index && deepEqual(other, record));
    if (same === undefined) known.push(record);
    return same ?? record;
  };
  return (disk) => {
    const chunks = disk.records.chunks.map((chunk) => (chunk.some(isSnapshot) ? chunk.map(shared) : chunk));
    return { ...disk, records: { ...disk.records, chunks } };
  };
}

/** @param journal the whole journal, or only the entries that have not been executed */
export function deserializeKernel(stored: SerializedKernel, scenario: Scenario, journal: readonly JournalEntry[]): Kernel {
  // Executed entries that are not given remain holes, so that `order` stays valid.
  const fullJournal = new Array<JournalEntry>(stored.done);
  for (const entry of journal) fullJournal[entry.order] = entry;
  return { ...stored, scenario, rules: rulesOf(scenario.unsafe), journal: fullJournal };
}

/** The result shares the host's state, as with {@link serializeKernel}. */
export function serializeHost({ config, member, ...host }: Host): SerializedHost {
  const { raftRules: _raft, serverRules: _server, ...memberConfig } = config.member;
  const { config: _config, raft, ...rest } = member;
  const { rules: _rules, ...consensus } = raft;
  return { ...host, config: { ...config, member: memberConfig }, member: { ...rest, raft: consensus } };
}

export function deserializeHost({ config, member, ...host }: SerializedHost): Host {
  const memberConfig = withRules(config.member, config.unsafe);
  return {
    ...host,
    config: { ...config, member: memberConfig },
    member: { ...member, config: memberConfig, raft: { ...member.raft, rules: memberConfig.raftRules } },
  };
}

/** The kernel and the running hosts, by ordinal. */
export interface SerializedCluster {
  readonly kernel: SerializedKernel;
  readonly hosts: ReadonlyMap<number, SerializedHost>;
}

export function serializeCluster({ kernel, hosts }: InlineRun): SerializedCluster {
  return { kernel: serializeKernel(kernel), hosts: new Map([...hosts].map(([ordinal, host]) => [ordinal, serializeHost(host)])) };
}

/** @param journal see {@link deserializeKernel} */
export function deserializeCluster(
  { kernel, hosts }: SerializedCluster,
  scenario: Scenario,
  journal: readonly JournalEntry[],
): InlineRun {
  return {
    kernel: deserializeKernel(kernel, scenario, journal),
    hosts: new Map([...hosts].map(([ordinal, host]) => [ordinal, deserializeHost(host)])),
    pacing: 'horizons',
  };
}
