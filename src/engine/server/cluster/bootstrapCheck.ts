/**
 * The starts that fail because of a peer. A member with an empty data directory is checked against its peers' member lists
 * (etcd-io/etcd:server/etcdserver/bootstrap.go, bootstrapNewClusterNoWAL and bootstrapExistingClusterNoWAL).
 */
import { formatHex } from '../../../base/index.ts';
import type { MemberInfo } from '../api/index.ts';
import { idField } from '../logging/logger.ts';
import { REMOVAL_LINES } from '../logging/peerLog.ts';
import { commandLineOf, dataDir, serverIdentityFields } from '../logging/startupLog.ts';
import type { MemberConfig } from '../process/memberConfig.ts';
import type { LineField, LineLevel, ServerLine } from '../process/serverLogLine.ts';
import { describeMember } from '../stateMachine/membership.ts';

/** The process exits after logging these lines. */
export interface BootstrapFailure {
  readonly reason: 'alreadyBootstrapped' | 'noPeers' | 'notListed' | 'removed';
  readonly lines: readonly ServerLine[];
}

/**
 * Undefined if the member may start. With `--initial-cluster-state new`, it may if no peer responds.
 *
 * @param members the member list of a peer; undefined if none responds
 */
export function checkBootstrap(config: MemberConfig, members: readonly MemberInfo[] | undefined): BootstrapFailure | undefined {
  const listed = members?.find(({ id }) => id === config.id);
  if (!config.isJoining) {
    if (listed === undefined || listed.clientUrls.length === 0) return undefined;
    return failure(config, 'alreadyBootstrapped', `member ${formatHex(config.id)} has already been bootstrapped`);
  }
  if (members === undefined) {
    const error = 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
    return failure(config, 'noPeers', error);
  }
  if (listed !== undefined) return undefined;
  const list = members.map((member) => `&${describeMember(member)}`).join(' ');
  const cluster = `{ClusterID:${formatHex(config.cluster.clusterId)} Members:[${list}] RemovedMemberIDs:[]}`;
  return failure(config, 'notListed', `error validating peerURLs ${cluster}: member count is unequal`);
}

/** The start of a member with data, whose first connection a peer rejects because it has removed the member. */
export function rejectedStart(config: MemberConfig): BootstrapFailure {
  const restart = config.forceNewCluster === true ? 'forcing restart member' : 'restarting local member';
  const lines = [
    line('info', 'Running: ', ['args', commandLineOf(config)]),
    line('info', 'server has already been initialized', ['data-dir', dataDir(config)], ['dir-type', 'member']),
    line('info', restart, idField('cluster-id', config.cluster.clusterId), idField('local-member-id', config.id)),
    ...REMOVAL_LINES,
  ];
  return { reason: 'removed', lines };
}

function line(level: LineLevel, message: string, ...fields: LineField[]): ServerLine {
  return { level, logger: '', message, fields };
}

function failure(config: MemberConfig, reason: BootstrapFailure['reason'], error: string): BootstrapFailure {
  const lines = [
    line('info', 'Running: ', ['args', commandLineOf(config)]),
    line('info', 'Initialize and start etcd server', ['data-dir', dataDir(config)], ['dir-type', 'empty']),
    line('info', 'bootstrapping cluster'),
    line('error', 'bootstrap failed', ['error', error]),
    line('info', 'closing etcd server', ...serverIdentityFields(config)),
    line('info', 'closed etcd server', ...serverIdentityFields(config)),
    line('fatal', 'discovery failed', ['error', error]),
  ];
  return { reason, lines };
}
