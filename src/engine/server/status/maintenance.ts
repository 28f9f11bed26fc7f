/**
 * Maintenance requests that one member serves locally: status, hashes, defragmentation and snapshot downloads
 * (etcd-io/etcd:server/etcdserver/api/v3rpc/maintenance.go).
 */
import { digestOf, goSize, ZERO_ID } from '../../../base/index.ts';
import { hashKv, kvState } from '../../kv/index.ts';
import type { SnapshotRequest, StatusResponse } from '../api/index.ts';
import { describeAlarm } from '../api/maintenance.ts';
import { OLD_STORAGE_VERSION, STORAGE_VERSION } from '../codec/clusterVersions.ts';
import { observe } from '../localState/labelledMetrics.ts';
import { sizeFields, writeServerLine } from '../logging/logger.ts';
import { logBboltOpened, logGrpcServing } from '../logging/startupLog.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import type { LineField } from '../process/serverLogLine.ts';
import { encodeSnapshotFile, HASH_SIZE } from '../restore/snapshotFile.ts';
import type { Member } from '../state/memberState.ts';
import { bytesInUse, databaseBytes, defragment, quotaOf } from '../state/quota.ts';
import { headerOf, NO_HEADER } from '../state/responseHeader.ts';
import { captureState } from '../stateMachine/stateSnapshot.ts';

/** The etcd version that members report. */
const VERSION = '3.6.14';
/** Bytes per chunk of a snapshot stream. etcd: snapshotSendBufferSize. */
const CHUNK_SIZE = 32 * 1024;

/** Builds the status response from local state. */
export function statusOf(member: Member): StatusResponse {
  const { raft, alarms } = member;
  const errors = alarms.map(describeAlarm);
  return {
    type: 'status',
    header: headerOf(member),
    version: VERSION,
    dbSize: databaseBytes(member),
    leader: raft.lead,
    raftIndex: raft.log.committed,
    raftTerm: member.appliedTerm,
    raftAppliedIndex: member.appliedIndex,
    errors: raft.lead === ZERO_ID ? ['etcdserver: no leader', ...errors] : errors,
    dbSizeInUse: bytesInUse(member),
    isLearner: raft.isLearner,
    storageVersion: member.changes.storageVersionDue === undefined ? STORAGE_VERSION : OLD_STORAGE_VERSION,
    dbSizeQuota: Math.min(quotaOf(member), Number.MAX_SAFE_INTEGER),
    downgradeInfo: { enabled: member.downgrade !== '', targetVersion: member.downgrade },
  };
}

/** Responds with the key-value hash that is used to compare members. */
export function answerHashKv(member: Member, call: CallId, revision: number): void {
  const result = hashKv(member.kv, revision);
  if (!result.ok) member.outputs.push({ type: 'refuse', call, error: result.error });
  else {
    observe(member.labelledMetrics, 'etcd_mvcc_hash_rev_duration_seconds', 0);
    member.outputs.push({ type: 'answer', call, response: { type: 'hashKv', header: headerOf(member), ...result.value } });
  }
}

/** Responds with a hash of this member's whole key-value store. */
export function answerHash(member: Member, call: CallId): void {
  observe(member.labelledMetrics, 'etcd_mvcc_hash_duration_seconds', 0);
  const hash = Number.parseInt(digestOf(kvState(member.kv).versions).slice(0, 8), 16);
  member.outputs.push({ type: 'answer', call, response: { type: 'hash', header: headerOf(member), hash } });
}

/** Rewrites the database without its free pages. This is atomic and takes no virtual time. */
export function answerDefragment(member: Member, call: CallId): void {
  const fileSize = databaseBytes(member);
  const inUse = bytesInUse(member);
  writeServerLine(member, 'info', 'starting defragment');
  const path: LineField = ['path', `${member.config.attributes.name}.etcd/member/snap/db`];
  writeServerLine(member, 'info', 'defragmenting', [
    path,
    ...sizeFields('current-db-size', fileSize),
    ...sizeFields('current-db-size-in-use', inUse),
  ]);
  defragment(member);
  logBboltOpened(member);
  writeServerLine(member, 'info', 'finished defragmenting directory', [
    path,
    ['current-db-size-bytes-diff', databaseBytes(member) - fileSize],
    ...sizeFields('current-db-size', databaseBytes(member)),
    ['current-db-size-in-use-bytes-diff', 0],
    ...sizeFields('current-db-size-in-use', inUse),
    ['took', '0s'],
  ]);
  writeServerLine(member, 'info', 'finished defragment');
  logGrpcServing(member);
  member.outputs.push({ type: 'answer', call, response: { type: 'defragment', header: NO_HEADER } });
}

/** Streams this member's state as a snapshot file, in chunks. */
export function beginSnapshot(member: Member, call: CallId, { isWhole }: SnapshotRequest): void {
  const file = encodeSnapshotFile(captureState(member), isWhole);
  const size = file.length - HASH_SIZE;
  const sizes: LineField[] = [
    ['total-bytes', size],
    ['size', goSize(size)],
  ];
  writeServerLine(member, 'info', 'sending database snapshot to client', [...sizes, ['storage-version', STORAGE_VERSION]]);
  writeServerLine(member, 'info', 'sending database sha256 checksum to client', [
    ['total-bytes', size],
    ['checksum-size', HASH_SIZE],
  ]);
  for (let at = 0; at < file.length; at += CHUNK_SIZE) {
    const blob = file.slice(at, at + CHUNK_SIZE);
    const remainingBytes = file.length - at - blob.length;
    const response = { type: 'snapshot' as const, header: headerOf(member), remainingBytes, blob, version: STORAGE_VERSION };
    member.outputs.push({ type: 'stream', call, response });
  }
  writeServerLine(member, 'info', 'successfully sent database snapshot to client', [
    ...sizes,
    ['took', '0s'],
    ['storage-version', STORAGE_VERSION],
  ]);
}
