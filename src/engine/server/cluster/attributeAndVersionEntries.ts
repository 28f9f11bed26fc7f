/** Proposes and applies the entries that members write themselves: member attributes (publishing) and the cluster version. */
import { formatHex, goDuration } from '../../../base/index.ts';
import { CLUSTER_VERSION, OLD_STORAGE_VERSION, STORAGE_VERSION, shortVersion } from '../codec/clusterVersions.ts';
import { type ClusterCommand, encodeClusterCommand } from '../codec/requestCodec.ts';
import { idField, memberIdFields, writeServerLine } from '../logging/logger.ts';
import { logReadyToServe } from '../logging/startupLog.ts';
import { isPeriodDue, requestTimeout, timeoutReason } from '../peers/timeouts.ts';
import { VERSION_INTERVAL } from '../peers/versionCheck.ts';
import { isReplay } from '../state/isReplaying.ts';
import type { Member } from '../state/memberState.ts';
import { nextRequestId } from '../state/requestId.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { publishMember } from '../stateMachine/membership.ts';
import { emitMembers } from './applyConfChange.ts';

/** Applies a cluster command. Runs on every member. */
export function applyClusterCommand(member: Member, command: ClusterCommand): void {
  if (command.type === 'clusterVersion') {
    setClusterVersion(member, command.version);
    return;
  }
  if (member.membership.removed.includes(command.id)) {
    writeServerLine(member, 'warn', 'skipped attributes update of removed member', [
      ...memberIdFields(member),
      idField('updated-peer-id', command.id),
    ]);
  }
  member.membership = publishMember(member.membership, command.id, command.name, command.clientUrls);
  emitMembers(member, member.appliedIndex + 1);
  if (member.changes.publication?.requestId !== command.requestId) return;
  member.changes.publication = undefined;
  writeServerLine(member, 'info', 'published local member to cluster through raft', [
    ['local-member-id', formatHex(member.config.id)],
    ['local-member-attributes', `{Name:${command.name} ClientURLs:[${command.clientUrls.join(' ')}]}`],
    ['cluster-id', formatHex(member.config.cluster.clusterId)],
    ['publish-timeout', goDuration(requestTimeout(member))],
  ]);
  logReadyToServe(member);
}

/** Proposes this member's name and client URLs. {@link tickCluster} retries after a timeout. */
export function publishAttributes(member: Member): void {
  const requestId = nextRequestId(member);
  const { name, clientUrls } = member.config.attributes;
  member.changes.publication = { requestId, proposedAt: member.now };
  proposeCluster(member, { type: 'memberAttributes', requestId, id: member.config.id, name, clientUrls });
}

/** Proposes the initial cluster version, once the leader has committed an entry. */
export function decideClusterVersion(member: Member): void {
  if (member.config.boot === 'lean' || member.raft.role !== 'StateLeader' || member.membership.clusterVersion !== '') return;
  writeServerLine(member, 'info', 'setting up initial cluster version using v3 API', [['cluster-version', '3.6']]);
  proposeCluster(member, { type: 'clusterVersion', requestId: nextRequestId(member), version: CLUSTER_VERSION });
}

/** Retries a timed-out publication, decides the cluster version and retries a delayed storage version update. */
export function tickCluster(member: Member): void {
  const { publication } = member.changes;
  if (publication !== undefined && member.now - publication.proposedAt >= requestTimeout(member)) {
    writeServerLine(member, 'warn', 'failed to publish local member to cluster through raft', [
      ['local-member-id', formatHex(member.config.id)],
      [
        'local-member-attributes',
        `{Name:${member.config.attributes.name} ClientURLs:[${member.config.attributes.clientUrls.join(' ')}]}`,
      ],
      ['publish-timeout', goDuration(requestTimeout(member))],
      ['error', internalErrorText(timeoutReason(member, publication.proposedAt))],
    ]);
    member.writes.waitingProposals = member.writes.waitingProposals.filter(({ requestId }) => requestId !== publication.requestId);
    publishAttributes(member);
  }
  if (isPeriodDue(member, VERSION_INTERVAL)) decideClusterVersion(member);
  if (member.changes.storageVersionDue !== undefined && member.now >= member.changes.storageVersionDue) {
    member.changes.storageVersionDue = undefined;
    raiseStorageVersion(member);
  }
}

function proposeCluster(member: Member, command: ClusterCommand): void {
  const data = encodeClusterCommand(command);
  member.writes.waitingProposals = [...member.writes.waitingProposals, { requestId: command.requestId, call: 0, data }];
}

function setClusterVersion(member: Member, version: string): void {
  const before = shortVersion(member.membership.clusterVersion);
  member.membership = { ...member.membership, clusterVersion: version };
  const short = shortVersion(version);
  if (isReplay(member) || before !== '') {
    writeServerLine(member, 'info', 'updated cluster version', [
      ...memberIdFields(member),
      ['from', isReplay(member) ? short : before],
      ['to', short],
    ]);
    return;
  }
  writeServerLine(member, 'info', 'set initial cluster version', [...memberIdFields(member), ['cluster-version', short]]);
  writeServerLine(member, 'info', 'enabled capabilities for version', [['cluster-version', short]]);
  if (member.raft.role === 'StateLeader') {
    writeServerLine(member, 'info', 'cluster version is updated', [['cluster-version', short]]);
  }
  if (!member.config.isJoining) {
    raiseStorageVersion(member);
    return;
  }
  // A joining member receives the version with the rest of the log, before its backend is first committed, so etcd retries later.
  const error = 'missing term information';
  writeServerLine(member, 'warn', 'Failed to detect schema version', [['error', error]]);
  writeServerLine(member, 'error', 'failed to update storage version', [
    ['cluster-version', version],
    ['error', `cannot detect storage schema version: ${error}`],
  ]);
  member.changes.storageVersionDue = member.now + VERSION_INTERVAL;
}

/** A new store starts at the previous version and is upgraded as soon as the cluster version is set. */
function raiseStorageVersion(member: Member): void {
  writeServerLine(member, 'info', 'cluster version differs from storage version.', [
    ['cluster-version', member.membership.clusterVersion],
    ['storage-version', OLD_STORAGE_VERSION],
  ]);
  writeServerLine(member, 'info', 'updated storage version', [['new-storage-version', STORAGE_VERSION]]);
}
