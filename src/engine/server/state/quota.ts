/**
 * Tracks the size of a member's database and enforces the backend quota (etcd-io/etcd:server/storage/quota.go). As in etcd, only
 * defragmentation shrinks the database.
 */
import { currentRevision, DEFAULT_RANGE_OPTIONS, range, storedSizeOf, storedSizes } from '../../kv/index.ts';
import type { TxnOperation, TxnRequest } from '../api/index.ts';
import type { LoggedRequest } from '../codec/loggedRequests.ts';
import { observe } from '../localState/labelledMetrics.ts';
import { addPairs, compactDatabaseFile, createDatabaseFile, fileSize, usedSize } from '../stateMachine/databaseSize.ts';
import type { Member } from './memberState.ts';

/** etcd: DefaultQuotaBytes, 2 GiB. */
export const DEFAULT_QUOTA = 2_147_483_648;

/** Bytes charged for a put in addition to its key and value, and for a lease. etcd: kvOverhead, leaseOverhead. */
const PUT_OVERHEAD = 256;
const LEASE_COST = 64;

/** Size of the database file in bytes, including free pages. */
export function databaseBytes({ disk }: Member): number {
  return fileSize(disk.file);
}

/** Bytes in pages that are not free. */
export function bytesInUse({ disk }: Member): number {
  return usedSize(disk.file);
}

/** Adds the revisions written since the last call to the modelled file. */
export function growFile({ kv, disk }: Member): void {
  const revision = currentRevision(kv);
  if (revision === disk.fileRevision) return;
  disk.file = addPairs(disk.file, storedSizes(kv, disk.fileRevision + 1));
  disk.fileRevision = revision;
}

/** Frees the pages of compacted revisions. The file keeps its size. */
export function freePages({ kv, disk }: Member): void {
  disk.file = compactDatabaseFile(disk.file, storedSizes(kv, 0));
}

/** Rewrites the file without its free pages. */
export function defragment({ kv, disk }: Member): void {
  disk.file = createDatabaseFile(storedSizes(kv, 0));
  disk.fileRevision = currentRevision(kv);
}

/** The effective quota in bytes; infinite if it is disabled. */
export function quotaOf(member: Member): number {
  const quota = member.config.quotaBytes ?? 0;
  if (quota === 0) return DEFAULT_QUOTA;
  return quota < 0 ? Number.POSITIVE_INFINITY : quota;
}

/** Counts a backend commit if entries were applied. etcd commits every 100 ms; here a commit takes no virtual time. */
export function tickBackend({ labelledMetrics, appliedIndex }: Member): void {
  if (appliedIndex === labelledMetrics.committedIndex) return;
  labelledMetrics.committedIndex = appliedIndex;
  observe(labelledMetrics, 'etcd_disk_backend_commit_duration_seconds', 0);
}

/** Whether a request fits within the quota. One that adds no data always fits. */
export function fitsQuota(member: Member, request: LoggedRequest): boolean {
  const cost = quotaCostOf(request);
  return cost === 0 || databaseBytes(member) + cost < quotaOf(member);
}

/** Exclusive limits on the size in bytes (key plus value) of one more put. */
export interface PutHeadroom {
  readonly current: number;
  /** The limit after a defragmentation. */
  readonly defragmented: number;
  /** The limit after compacting to the current revision and defragmenting. */
  readonly compacted: number;
}

/** Computes the limits by scanning the whole store. */
export function putHeadroom(member: Member): PutHeadroom {
  const { kv } = member;
  const newest = range(kv, { ...DEFAULT_RANGE_OPTIONS, key: '\0', rangeEnd: '\0' });
  const liveSizes = newest.ok ? newest.value.kvs.map((pair) => storedSizeOf({ kv: pair })) : [];
  const headroomAt = (size: number) => quotaOf(member) - PUT_OVERHEAD - size;
  return {
    current: headroomAt(databaseBytes(member)),
    defragmented: headroomAt(fileSize(createDatabaseFile(storedSizes(kv, 0)))),
    compacted: headroomAt(fileSize(createDatabaseFile(liveSizes))),
  };
}

/** Bytes charged to the quota for a request. A transaction is charged for its larger branch. */
export function quotaCostOf(request: LoggedRequest): number {
  switch (request.type) {
    case 'put':
      return PUT_OVERHEAD + request.key.length + request.value.length;
    case 'txn':
      return costOfTxn(request);
    case 'leaseGrant':
      return LEASE_COST;
    default:
      return 0;
  }
}

function costOfTxn({ success, failure }: TxnRequest): number {
  const costOfAll = (operations: readonly TxnOperation[]) =>
    operations.reduce(
      (sum, operation) => sum + (operation.type === 'put' || operation.type === 'txn' ? quotaCostOf(operation) : 0),
      0,
    );
  return Math.max(costOfAll(success), costOfAll(failure));
}
