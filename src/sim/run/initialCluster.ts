/** Derives the initial cluster from a scenario: member identities, disk contents and the initial store. */

import { assert, keyText, utf8Decode, ZERO_ID } from '../../base/index.ts';
import { makeEntry } from '../../engine/raft/index.ts';
import {
  type ClusterIdentity,
  type DiskRecord,
  decodeSnapshotFile,
  encodeCommand,
  identifyCluster,
  type LoggedRequest,
  type MemberInfo,
  readRestoreOptions,
  restoredRecords,
  type StateSnapshot,
  snapshotFileId,
} from '../../engine/server/index.ts';
import type { FaultOf } from './action.ts';
import { plainPut } from './plainPut.ts';
import { addressOf, type PresetLog, type Scenario } from './scenario.ts';

/** Names, addresses and ids of a scenario's initial members, by ordinal - 1. */
export function clusterOf(scenario: Scenario): ClusterIdentity {
  const addresses = Array.from({ length: scenario.members }, (_, i) => addressOf(scenario, i + 1));
  return identifyCluster(addresses, clusterToken(scenario));
}

/** etcd's --initial-cluster-token. A restored cluster gets a different one, so that it is never mistaken for the original. */
export function clusterToken({ naming, snapshot }: Pick<Scenario, 'naming' | 'snapshot'>): string {
  const token = naming === 'explorer' ? 'etcd-cluster' : 'golden';
  return snapshot === undefined ? token : `${token}-${snapshotFileId(snapshot)}`;
}

/** The records on each initial member's disk at time 0, by ordinal - 1. */
export function initialDiskRecords(scenario: Scenario): readonly (readonly DiskRecord[])[] {
  const saved = savedState(scenario);
  const { members } = clusterOf(scenario);
  if (saved === undefined) return members.map((_, i) => presetRecords(members, scenario.logs?.[i + 1]));
  const records = restoredRecords(saved, withoutClientUrls(scenario, members), scenario.restoreOptions);
  return members.map(() => records);
}

/** The snapshot record that the members of a restored cluster boot from; undefined for any other cluster. */
export function restoredStateOf(scenario: Scenario): Extract<DiskRecord, { type: 'snapshot' }> | undefined {
  if (scenario.snapshot === undefined) return undefined;
  return initialDiskRecords(scenario)[0]?.find((record) => record.type === 'snapshot');
}

/** The cluster that a `restore` action starts. */
export interface RestoredCluster {
  /** Ascending, in the order of `cluster.members`. */
  readonly ordinals: readonly number[];
  readonly cluster: ClusterIdentity;
  /** The same on every member's disk. */
  readonly records: readonly DiskRecord[];
}

/** Undefined without a readable snapshot, if the bump is too large, or if `size` is not the number of members. */
export function restoredClusterOf(scenario: Scenario, action: FaultOf<'restore'>): RestoredCluster | undefined {
  const { size, bumpRevision, snapshot = scenario.snapshot } = action;
  const named = action.members ?? Array.from({ length: scenario.members }, (_, i) => i + 1);
  const ordinals = [...new Set(named)].sort((a, b) => a - b);
  if (snapshot === undefined || ordinals.length !== size) return undefined;
  const saved = decodeSnapshotFile(snapshot);
  if (!saved.ok) return undefined;
  const options = readRestoreOptions(String(bumpRevision), bumpRevision > 0, saved.value.kv.revision);
  if (!options.ok) return undefined;
  const addresses = ordinals.map((ordinal) => addressOf(scenario, ordinal));
  const cluster = identifyCluster(addresses, clusterToken({ ...scenario, snapshot }));
  return { ordinals, cluster, records: restoredRecords(saved.value, withoutClientUrls(scenario, cluster.members), options.value) };
}

/** Members of a lean cluster do not publish their client URLs, so these are preset. */
function withoutClientUrls({ boot }: Scenario, members: readonly MemberInfo[]): readonly MemberInfo[] {
  return boot === 'lean' ? members : members.map((member) => ({ ...member, clientUrls: [] }));
}

function presetRecords(members: readonly MemberInfo[], log: PresetLog | undefined): readonly DiskRecord[] {
  if (log === undefined) return [];
  const { terms, term, vote, commit } = log;
  const hardState = { term, vote: members[vote - 1]?.id ?? ZERO_ID, commit };
  const entries = terms.map((each, i) => {
    const request = presetPut(each, i + 1);
    // No request id, because no client waits for it.
    return makeEntry(each, i + 1, 'EntryNormal', encodeCommand({ requestId: ZERO_ID, request, auth: { user: '', revision: 0 } }));
  });
  return [
    { type: 'hardState', hardState },
    { type: 'entries', entries },
  ];
}

/** The request in an entry of a preset log, such as `put i3 t2`. */
export function presetPut(term: number, index: number): Extract<LoggedRequest, { type: 'put' }> {
  return plainPut(`i${index}`, `t${term}`);
}

/** The members' initial store, for display. */
export interface InitialStore {
  /** The log index that the store corresponds to; 0 = the store is empty. */
  readonly index: number;
  /** By key, in order of last modification. Long values are truncated. */
  readonly values: ReadonlyMap<string, string>;
}

/** Values are truncated to this length; a `get` returns the whole value. */
const MAX_VALUE_LENGTH = 400;

export function initialStoreOf(scenario: Scenario): InitialStore {
  const saved = savedState(scenario);
  const values = new Map<string, string>();
  for (const { kv } of saved?.kv.versions ?? []) {
    if (kv.key === '') continue; // a placeholder for a bumped revision
    const key = keyText(kv.key);
    values.delete(key);
    if (kv.version > 0) values.set(key, utf8Decode(kv.value.slice(0, MAX_VALUE_LENGTH)));
  }
  return { index: saved === undefined ? 0 : scenario.members, values };
}

function savedState({ snapshot }: Scenario): StateSnapshot | undefined {
  if (snapshot === undefined) return undefined;
  const saved = decodeSnapshotFile(snapshot);
  assert(saved.ok, 'the snapshot of the scenario is readable', {});
  return saved.value;
}
