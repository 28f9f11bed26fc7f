/**
 * Collects the data for `/metrics`, `/version` and `/debug/vars` (etcd-io/etcd:server/etcdserver/metrics.go,
 * server/storage/mvcc/metrics.go).
 */
import { formatHex, ZERO_ID } from '../../../base/index.ts';
import { compactRevision, currentRevision, DEFAULT_RANGE_OPTIONS, range, slowWatcherCount } from '../../kv/index.ts';
import { status, statusJson } from '../../raft/index.ts';
import type { HistogramSample, InspectResponse, MetricSample } from '../api/index.ts';
import { boundsOf, type Histogram, type Labels } from '../localState/labelledMetrics.ts';
import { commandLineOf } from '../logging/startupLog.ts';
import { linkLabels } from '../peers/peerHealth.ts';
import { isActive } from '../peers/peerStreams.ts';
import { type FeatureGate, isFeatureEnabled } from '../process/serverFlags.ts';
import type { Member } from '../state/memberState.ts';
import { bytesInUse, DEFAULT_QUOTA, databaseBytes } from '../state/quota.ts';
import { headerOf } from '../state/responseHeader.ts';
import { wallTime } from '../state/wallClock.ts';
import { statusOf } from './maintenance.ts';

export function inspectionOf(member: Member): InspectResponse {
  const { version, storageVersion, isLearner } = statusOf(member);
  return {
    type: 'inspect',
    header: headerOf(member),
    wallTime: Math.floor(wallTime(member) / 1000),
    version,
    clusterVersion: member.membership.clusterVersion,
    storageVersion,
    hasLeader: member.raft.lead !== ZERO_ID,
    isLearner,
    alarms: member.alarms,
    metrics: metricsOf(member),
    corrections: correctionsOf(member),
    histograms: [...member.labelledMetrics.histograms.values()].map(sampleOf),
    commandLine: commandLineOf(member.config),
    raftStatus: statusJson(status(member.raft)),
  };
}

function metricsOf(member: Member): MetricSample[] {
  const { raft, config, kv } = member;
  const isOn = (value: boolean): number => (value ? 1 : 0);
  const one = (name: string, label: string, value: string): MetricSample => ({ name, labels: [[label, value]], value: 1 });
  const samples: Readonly<Record<string, number>> = {
    ...member.counters,
    etcd_debugging_auth_revision: member.auth.revision,
    etcd_debugging_mvcc_compact_revision: compactRevision(kv),
    etcd_debugging_mvcc_current_revision: currentRevision(kv),
    etcd_debugging_mvcc_keys_total: keyCount(member),
    etcd_debugging_mvcc_pending_events_total: 0, // events are always sent before the next input
    etcd_debugging_mvcc_slow_watcher_total: slowWatcherCount(kv),
    etcd_debugging_mvcc_watch_stream_total: member.calls.watches.size,
    etcd_debugging_mvcc_watcher_total: member.calls.watches.size,
    etcd_disk_defrag_inflight: 0, // defragmentation takes no virtual time
    etcd_mvcc_db_total_size_in_bytes: databaseBytes(member),
    etcd_mvcc_db_total_size_in_use_in_bytes: bytesInUse(member),
    etcd_server_has_leader: isOn(raft.lead !== ZERO_ID),
    etcd_server_is_leader: isOn(raft.lead === config.id),
    etcd_server_is_learner: isOn(raft.isLearner),
    etcd_server_proposals_applied_total: member.appliedIndex,
    etcd_server_proposals_committed_total: raft.log.committed,
    etcd_server_proposals_pending: member.writes.pending.size,
    etcd_server_quota_backend_bytes: config.quotaBytes || DEFAULT_QUOTA, // negative if the quota is disabled
    etcd_server_snapshot_apply_in_progress_total: 0, // applying a snapshot takes no virtual time
  };
  return [
    ...Object.entries(samples).map(([name, value]): MetricSample => ({ name, labels: [], value })),
    ...member.labelledMetrics.counts.values(),
    ...knownPeers(member),
    ...features(member),
    ...clusterVersion(member),
    one('etcd_server_id', 'server_id', formatHex(config.id)),
    one('etcd_server_version', 'server_version', statusOf(member).version),
  ];
}

/** etcd reports its streams rather than the connections of `peerHealth.ts`, and the leader of the last Ready that it processed. */
function correctionsOf(member: Member): NonNullable<InspectResponse['corrections']> {
  const { knownLeader } = member.clock;
  const states = [...member.links.states].filter(([, { streams }]) => streams !== 'none');
  return {
    etcd_network_active_peers: states.map(([peer]) => ({
      labels: linkLabels(member, peer),
      value: isActive(member, peer) ? 1 : 0,
    })),
    etcd_network_disconnected_peers_total: states
      .map(([peer, { disconnects }]) => ({ labels: linkLabels(member, peer), value: disconnects }))
      .filter(({ value }) => value > 0),
    etcd_server_has_leader: [{ labels: [], value: knownLeader === ZERO_ID ? 0 : 1 }],
    etcd_server_is_leader: [{ labels: [], value: knownLeader === member.config.id ? 1 : 0 }],
  };
}

function keyCount({ kv }: Member): number {
  const all = range(kv, { ...DEFAULT_RANGE_OPTIONS, key: '\0', rangeEnd: '\0', countOnly: true });
  return all.ok ? all.value.count : 0;
}

/** One sample per member, including this one: 1 for current members and 0 for removed ones. */
function knownPeers(member: Member): MetricSample[] {
  const { members, removed } = member.membership;
  const sample = (id: Member['config']['id'], value: number): MetricSample => ({
    name: 'etcd_network_known_peers',
    labels: linkLabels(member, id),
    value,
  });
  return [...members.map(({ id }) => sample(id, 1)), ...removed.map((id) => sample(id, 0))];
}

/** etcd's feature gates and their defaults. */
const GATES: readonly (readonly [name: string, stage: 'ALPHA' | 'BETA', isDefault: boolean])[] = [
  ['AllAlpha', 'ALPHA', false],
  ['AllBeta', 'BETA', false],
  ['CompactHashCheck', 'ALPHA', false],
  ['InitialCorruptCheck', 'ALPHA', false],
  ['LeaseCheckpoint', 'ALPHA', false],
  ['LeaseCheckpointPersist', 'ALPHA', false],
  ['SetMemberLocalAddr', 'ALPHA', false],
  ['StopGRPCServiceOnDefrag', 'ALPHA', false],
  ['TxnModeWriteWithSharedBuffer', 'BETA', true],
];

function features({ config }: Member): MetricSample[] {
  return GATES.map(([name, stage, isDefault]) => {
    const labels: Labels = [
      ['name', name],
      ['stage', stage],
    ];
    // The cast is safe, because unsupported gates are never in the options.
    const value = isDefault || isFeatureEnabled(config.options, name as FeatureGate) ? 1 : 0;
    return { name: 'etcd_server_feature_enabled', labels, value };
  });
}

/** Empty until the cluster version is set. */
function clusterVersion({ membership }: Member): MetricSample[] {
  const version = membership.clusterVersion.split('.').slice(0, 2).join('.');
  return version === '' ? [] : [{ name: 'etcd_cluster_version', labels: [['cluster_version', version]], value: 1 }];
}

function sampleOf({ name, labels, counts, count, sum }: Histogram): HistogramSample {
  let cumulative = 0;
  const buckets = boundsOf(name).map((bound, i) => {
    cumulative += counts[i] ?? 0;
    return [bound, cumulative] as const;
  });
  return { name, labels, buckets, count, sum };
}
