/**
 * Log lines of a starting member (etcd-io/etcd:server/embed/etcd.go, server/etcdserver/bootstrap.go).
 * A member has no files or sockets: paths are those that etcd would use in a data directory named after the member, durations are
 * zero, and machine-dependent fields are omitted.
 */
import { goDuration, withoutScheme } from '../../../base/index.ts';
import { currentRevision } from '../../kv/index.ts';
import { shortVersion } from '../codec/clusterVersions.ts';
import type { MemberConfig } from '../process/memberConfig.ts';
import { type AutoCompaction, electionTicks, isFeatureEnabled, maxRequestBytes, tickIntervalOf } from '../process/serverFlags.ts';
import type { LineField } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';
import { bytesInUse, DEFAULT_QUOTA, databaseBytes } from '../state/quota.ts';
import { describeMember } from '../stateMachine/membership.ts';
import { idField, memberIdFields, sizeFields, writeServerLine } from './logger.ts';
import { logPeerAdded, logRemoteAdded } from './peerLog.ts';

/** etcd: server version. */
const VERSION = '3.6.14';
const CHECKPOINT_WARNING =
  'Detected that checkpointing is enabled without persistence. Consider enabling feature gate LeaseCheckpointPersist';
const SINGLE_PORT_WARNING = 'Running http and grpc server on single port. This is not recommended for production.';

/** The command line of the equivalent etcd process. */
export function commandLineOf(config: MemberConfig): readonly string[] {
  const args = ['etcd', `--name=${config.attributes.name}`, `--initial-cluster=${initialCluster(config)}`];
  if (config.forceNewCluster === true) args.push('--force-new-cluster');
  return config.isJoining ? [...args, '--initial-cluster-state=existing'] : args;
}

/** The disk state at `--force-new-cluster`: the commit index, and the number of entries after it. */
export interface ForcedStart {
  readonly commit: number;
  readonly discarded: number;
}

/**
 * Logs the steps before Raft starts. Call it before emitting Raft's lines.
 * @param isFirst the disk is empty
 */
export function logStartupBeforeRaft(member: Member, isFirst: boolean, hasSnapshot: boolean, forced?: ForcedStart): void {
  const { config } = member;
  const { clientUrls } = config.attributes;
  const dir = dataDir(config);
  const write = (level: 'info' | 'warn', message: string, fields: readonly LineField[] = [], logger = '') =>
    member.outputs.push({ type: 'log', line: { level, logger, message, fields } });
  const checkFlags = () => {
    write('warn', SINGLE_PORT_WARNING);
    if (isFeatureEnabled(config.options, 'LeaseCheckpoint') && !isFeatureEnabled(config.options, 'LeaseCheckpointPersist'))
      write('warn', CHECKPOINT_WARNING);
  };
  checkFlags();
  write('info', 'Running: ', [['args', commandLineOf(config)]]);
  if (isFirst)
    write('info', 'Initialize and start etcd server', [
      ['data-dir', dir],
      ['dir-type', 'empty'],
    ]);
  else
    write('info', 'server has already been initialized', [
      ['data-dir', dir],
      ['dir-type', 'member'],
    ]);
  checkFlags();
  write('info', 'configuring peer listeners', [['listen-peer-urls', ownPeerUrls(config)]]);
  write('info', 'configuring client listeners', [['listen-client-urls', clientUrls]]);
  write('info', 'starting an etcd server', serverFields(config, isFirst));
  logBackendOpened(member);
  // etcd persists its consistent index, which covers everything committed before the restart.
  const consistentIndex = isFirst ? 0 : Math.max(member.replayTo, member.disk.snapshotIndex);
  write('info', 'restore consistentIndex', [['index', consistentIndex]]);
  if (!isFirst) {
    if (!hasSnapshot) write('info', 'No snapshot found. Recovering WAL from scratch!');
    else {
      write('info', 'recovered v2 store from snapshot', [['snapshot-index', member.disk.snapshotIndex]]);
      const indexes: LineField[] = [
        ['consistent-index', consistentIndex],
        ['snapshot-index', member.disk.snapshotIndex],
      ];
      write('info', 'Skipping snapshot backend', indexes);
    }
    write('info', 'recovered v3 backend', [
      ...sizeFields('backend-size', databaseBytes(member)),
      ...sizeFields('backend-size-in-use', bytesInUse(member)),
    ]);
    write('info', 'Bootstrapping WAL from snapshot');
    if (forced !== undefined && forced.discarded > 0) {
      write('info', 'discarding uncommitted WAL entries', [
        ['entry-index', forced.commit + 1],
        ['commit-index-from-wal', forced.commit],
        ['number-of-discarded-entries', forced.discarded],
      ]);
    }
    write('info', forced === undefined ? 'restarting local member' : 'forcing restart member', [
      ...identityFields(config),
      ...(forced === undefined ? [] : [['wal-commit-index', forced.commit] as const]),
      ['commit-index', member.replayTo],
    ]);
  }
  write('info', 'bootstrapping cluster');
  write('info', 'bootstrapping storage');
  if (!isFirst) {
    if (!hasSnapshot) {
      for (const each of member.membership.members) {
        write('info', 'Detected member only in v3store but missing in v2store', [['member', describeMember(each)]]);
      }
    }
    logRecoveredCluster(member);
  }
  write('info', 'bootstrapping raft');
  if (isFirst) {
    const [cluster, local] = identityFields(config);
    write('info', 'starting local member', [local, cluster]);
  }
  write('info', 'bootstrap successfully');
}

/** Logs the steps between Raft's start and the first tick. */
export function logStartupAfterRaft(member: Member): void {
  const { config, logins } = member;
  const { provider } = logins;
  if (provider.type === 'simple') writeServerLine(member, 'warn', 'simple token is not cryptographically signed');
  else if (provider.unknown.length > 0) writeServerLine(member, 'warn', 'unknown JWT options', [['keys', provider.unknown]]);
  logStoreRestored(member);
  writeServerLine(member, 'debug', 'Refreshing rangePermCache');
  logQuota(member);
  const known = member.membership.members.length > 0 ? member.membership.members : config.cluster.members;
  const peers = known.filter(({ id }) => id !== config.id);
  // A joining member learns the membership from the log. Until then it contacts the peers in its config.
  if (config.isJoining && member.membership.members.length === 0) for (const peer of peers) logRemoteAdded(member, peer);
  for (const peer of peers) logPeerAdded(member, peer);
  const version = member.membership.clusterVersion;
  writeServerLine(member, 'info', 'starting etcd server', [
    idField('local-member-id', config.id),
    ['local-server-version', VERSION],
    ...(version === ''
      ? ([['cluster-version', 'to_be_decided']] as const)
      : ([idField('cluster-id', config.cluster.clusterId), ['cluster-version', shortVersion(version)]] as const)),
  ]);
  writeServerLine(member, 'info', 'now serving peer/client/metrics', [
    idField('local-member-id', config.id),
    ['initial-advertise-peer-urls', ownPeerUrls(config)],
    ['listen-peer-urls', ownPeerUrls(config)],
    ['advertise-client-urls', config.attributes.clientUrls],
    ['listen-client-urls', config.attributes.clientUrls],
    ['listen-metrics-urls', []],
  ]);
  for (const url of ownPeerUrls(config)) {
    writeServerLine(member, 'info', 'serving peer traffic', [['address', withoutScheme(url)]]);
    writeServerLine(member, 'info', 'cmux::serve', [['address', withoutScheme(url)]]);
  }
  for (const [folder, suffix] of [
    ['snap', 'snap.db'],
    ['snap', 'snap'],
    ['wal', 'wal'],
  ] as const) {
    const fields: LineField[] = [
      ['dir', `${dataDir(config)}/member/${folder}`],
      ['suffix', suffix],
      ['max', 5],
      ['interval', '30s'],
    ];
    writeServerLine(member, 'info', 'started to purge file', fields);
  }
  if (member.clock.mayAdvanceTicks && known.length > 1) {
    writeServerLine(member, 'info', 'starting initial election tick advance', [['election-ticks', electionTicks(config.options)]]);
  }
}

/** Logs that the member serves clients, which it does once it has published its attributes. */
export function logReadyToServe(member: Member): void {
  writeServerLine(member, 'info', 'ready to serve client requests');
  logGrpcServing(member);
  writeServerLine(member, 'info', 'notifying init daemon');
  writeServerLine(member, 'info', 'successfully notified init daemon');
  for (const url of member.config.attributes.clientUrls) {
    writeServerLine(member, 'info', 'serving client traffic insecurely; this is strongly discouraged!', [
      ['traffic', 'grpc+http'],
      ['address', withoutScheme(url)],
    ]);
  }
}

/** Logs that the gRPC service is available, at startup or after a defragmentation. */
export function logGrpcServing(member: Member): void {
  writeServerLine(member, 'info', 'grpc service status changed', [
    ['service', ''],
    ['status', 'SERVING'],
  ]);
}

/** Logs the opening of the backend database. */
export function logBackendOpened(member: Member): void {
  const path = `${dataDir(member.config)}/member/snap/db`;
  logBboltOpened(member);
  writeServerLine(member, 'info', 'opened backend db', [
    ['path', path],
    ['took', '0s'],
  ]);
}

/** Logs bbolt's own lines for opening a database file. */
export function logBboltOpened({ config, outputs }: Member): void {
  const path = `${dataDir(config)}/member/snap/db`;
  const write = (message: string) => outputs.push({ type: 'log', line: { level: 'info', logger: 'bbolt', message, fields: [] } });
  write(
    `Opening db file (${path}) with mode -rw------- and with options: {Timeout: 0s, NoGrowSync: false, NoFreelistSync: true, PreLoadFreelist: false, FreelistType: hashmap, ReadOnly: false, MmapFlags: 8000, InitialMmapSize: 10737418240, PageSize: 0, NoSync: false, OpenFile: 0x0, Mlock: false, Logger: *zap.Logger}`,
  );
  write(`Opening bbolt db (${path}) successfully`);
}

/** Logs the restored revision and compaction state of the key-value store. */
export function logStoreRestored(member: Member): void {
  const compacted = member.kv.finishedCompactRevision;
  if (compacted > 0) {
    writeServerLine(member, 'info', 'restored last compact revision', [
      ['meta-bucket-name-key', 'finishedCompactRev'],
      ['restored-compact-revision', compacted],
    ]);
  }
  writeServerLine(member, 'info', 'kvstore restored', [['current-rev', currentRevision(member.kv)]]);
  // An unfinished compaction, or the one that a restore with `--mark-compacted` scheduled.
  const unfinished = member.kv.compactions[0];
  if (unfinished === undefined) return;
  writeServerLine(member, 'info', 'resume scheduled compaction', [['scheduled-compact-revision', unfinished.revision]]);
  writeServerLine(member, 'info', 'compact tree index', [['revision', unfinished.revision]]);
}

/** Logs the membership and cluster version recovered from the store. */
export function logRecoveredCluster(member: Member): void {
  const { members, clusterVersion } = member.membership;
  const short: LineField[] = clusterVersion === '' ? [] : [['cluster-version', shortVersion(clusterVersion)]];
  if (short.length > 0) writeServerLine(member, 'info', 'enabled capabilities for version', short);
  for (const { id, peerUrls, isLearner } of members) {
    writeServerLine(member, 'info', 'recovered/added member from store', [
      ...memberIdFields(member),
      idField('recovered-remote-peer-id', id),
      ['recovered-remote-peer-urls', peerUrls],
      ['recovered-remote-peer-is-learner', isLearner],
    ]);
  }
  if (short.length > 0) writeServerLine(member, 'info', 'set cluster version from store', short);
}

function logQuota(member: Member): void {
  const configured = member.config.quotaBytes ?? 0;
  const name: LineField = ['quota-name', 'v3-applier'];
  if (configured < 0) {
    writeServerLine(member, 'info', 'disabled backend quota', [name, ['quota-size-bytes', configured]]);
    return;
  }
  const sizes = sizeFields('quota-size', configured === 0 ? DEFAULT_QUOTA : configured);
  const message = configured === 0 ? 'enabled backend quota with default value' : 'enabled backend quota';
  writeServerLine(member, 'info', message, [name, ...sizes]);
}

function serverFields(config: MemberConfig, isFirst: boolean): LineField[] {
  const { name, clientUrls } = config.attributes;
  const dir = dataDir(config);
  const isNew = isFirst && !config.isJoining;
  return [
    ['etcd-version', VERSION],
    ['member-initialized', !isFirst],
    ['name', name],
    ['data-dir', dir],
    ['wal-dir', ''],
    ['wal-dir-dedicated', ''],
    ['member-dir', `${dir}/member`],
    ['force-new-cluster', config.forceNewCluster === true],
    ['heartbeat-interval', goDuration(tickIntervalOf(config.options))],
    ['election-timeout', goDuration(electionTicks(config.options) * tickIntervalOf(config.options))],
    ['initial-election-tick-advance', true],
    ['snapshot-count', config.snapshotCount],
    ['max-wals', 5],
    ['max-snapshots', 5],
    ['snapshot-catchup-entries', config.catchUpEntries],
    ['initial-advertise-peer-urls', ownPeerUrls(config)],
    ['listen-peer-urls', ownPeerUrls(config)],
    ['advertise-client-urls', clientUrls],
    ['listen-client-urls', clientUrls],
    ['listen-metrics-urls', []],
    ['experimental-local-address', ''],
    ['cors', ['*']],
    ['host-whitelist', ['*']],
    ['initial-cluster', isFirst ? initialCluster(config) : ''],
    ['initial-cluster-state', isNew ? 'new' : 'existing'],
    ['initial-cluster-token', isFirst ? 'etcd-cluster' : ''],
    ['quota-backend-bytes', config.quotaBytes || DEFAULT_QUOTA],
    ['max-request-bytes', maxRequestBytes(config.options)],
    ['max-concurrent-streams', 4_294_967_295],
    ['pre-vote', config.preVote],
    ['feature-gates', (config.options?.featureGates ?? []).map((gate) => `${gate}=true`).join(',')],
    ['initial-corrupt-check', false],
    ['corrupt-check-time-interval', '0s'],
    ['compact-check-time-interval', '1m0s'],
    ...compactionFields(config.options?.autoCompaction),
    ['discovery-url', ''],
    ['discovery-proxy', ''],
    ['discovery-token', ''],
    ['discovery-endpoints', ''],
    ['discovery-dial-timeout', '2s'],
    ['discovery-request-timeout', '5s'],
    ['discovery-keepalive-time', '2s'],
    ['discovery-keepalive-timeout', '6s'],
    ['discovery-insecure-transport', true],
    ['discovery-insecure-skip-tls-verify', false],
    ['discovery-cert', ''],
    ['discovery-key', ''],
    ['discovery-cacert', ''],
    ['discovery-user', ''],
    ['downgrade-check-interval', '5s'],
    ['max-learners', 1],
    ['v2-deprecation', 'write-only'],
  ];
}

/** As in etcd, a retention given in revisions is printed as a duration of that many nanoseconds. */
function compactionFields(config: AutoCompaction | undefined): LineField[] {
  const duration = config?.mode === 'periodic' ? config.period : (config?.retention ?? 0) / 1000;
  const retention = goDuration(duration);
  return [
    ['auto-compaction-mode', config?.mode ?? 'periodic'],
    ['auto-compaction-retention', retention],
    ['auto-compaction-interval', retention],
  ];
}

/** The fields of the lines about closing the server. */
export function serverIdentityFields(config: MemberConfig): LineField[] {
  return [
    ['name', config.attributes.name],
    ['data-dir', dataDir(config)],
    ['advertise-peer-urls', ownPeerUrls(config)],
    ['advertise-client-urls', config.attributes.clientUrls],
  ];
}

function identityFields({ cluster, id }: MemberConfig): [LineField, LineField] {
  return [idField('cluster-id', cluster.clusterId), idField('local-member-id', id)];
}

export function dataDir({ attributes }: MemberConfig): string {
  return `${attributes.name}.etcd`;
}

function ownPeerUrls({ attributes }: MemberConfig): readonly string[] {
  return attributes.peerUrls;
}

function initialCluster({ cluster, isJoining, attributes }: MemberConfig): string {
  const members = isJoining ? [...cluster.members.filter(({ name }) => name !== attributes.name), attributes] : cluster.members;
  return members.map(({ name, peerUrls }) => `${name}=${peerUrls.join(',')}`).join(',');
}
