/** Request and response types of etcd's Maintenance service: status, hashes, alarms, defragmentation, snapshots and downgrades. */
import { type Bytes, formatDecimal, type Id64, ZERO_ID } from '../../../base/index.ts';
import type { HeaderOnlyResponse, ResponseHeader } from './header.ts';

/** etcd: StatusRequest. */
export interface StatusRequest {
  readonly type: 'status';
}

export interface StatusResponse {
  readonly type: 'status';
  readonly header: ResponseHeader;
  /** Server version, such as `3.6.14`. */
  readonly version: string;
  /** Bytes. */
  readonly dbSize: number;
  /** `ZERO_ID` if no leader is known. */
  readonly leader: Id64;
  /** The member's committed index. */
  readonly raftIndex: number;
  readonly raftTerm: number;
  readonly raftAppliedIndex: number;
  readonly errors: readonly string[];
  /** Bytes. */
  readonly dbSizeInUse: number;
  readonly isLearner: boolean;
  readonly storageVersion: string;
  /** Bytes; 0 = the default, which etcd reports in bytes as well. */
  readonly dbSizeQuota: number;
  readonly downgradeInfo: { readonly enabled: boolean; readonly targetVersion: string };
}

/** etcd: HashRequest. Hashes the whole store; intended for tests. */
export interface HashRequest {
  readonly type: 'hash';
}

export interface HashResponse {
  readonly type: 'hash';
  readonly header: ResponseHeader;
  readonly hash: number;
}

/** etcd: HashKVRequest. */
export interface HashKvRequest {
  readonly type: 'hashKv';
  /** 0 = the current revision. */
  readonly revision: number;
}

export interface HashKvResponse {
  readonly type: 'hashKv';
  readonly header: ResponseHeader;
  /** CRC-32C, unsigned. */
  readonly hash: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
}

/** etcd: AlarmType. An unknown enum number is preserved and blocks no requests. */
export type AlarmType = 'none' | 'nospace' | 'corrupt' | number;

export interface AlarmMember {
  readonly memberId: Id64;
  readonly alarm: AlarmType;
}

/** etcd: AlarmRequest. */
export interface AlarmRequest {
  readonly type: 'alarm';
  readonly action: 'get' | 'activate' | 'deactivate';
  /** Ignored by `get`, which lists the alarms of all members. */
  readonly memberId: Id64;
  readonly alarm: AlarmType;
}

export interface AlarmResponse {
  readonly type: 'alarm';
  readonly header: ResponseHeader;
  readonly alarms: readonly AlarmMember[];
}

/** etcd: DefragmentRequest. */
export interface DefragmentRequest {
  readonly type: 'defragment';
}

/** etcd: MoveLeaderRequest. */
export interface MoveLeaderRequest {
  readonly type: 'moveLeader';
  readonly targetId: Id64;
}

/** etcd: DowngradeRequest. */
export interface DowngradeRequest {
  readonly type: 'downgrade';
  readonly action: 'validate' | 'enable' | 'cancel';
  /** As typed: `3.5` or `3.5.0`. */
  readonly version: string;
}

export interface DowngradeResponse {
  readonly type: 'downgrade';
  readonly header: ResponseHeader;
  /** The cluster version. */
  readonly version: string;
}

/** etcd: SnapshotRequest. Opens a stream that ends after the last chunk. */
export interface SnapshotRequest {
  readonly type: 'snapshot';
  /** Pads the file to whole pages, which etcd's own client requires of a complete snapshot. Default: false. */
  readonly isWhole?: boolean;
}

/** One chunk of a snapshot file (format: `snapshotFile.ts`). */
export interface SnapshotResponse {
  readonly type: 'snapshot';
  readonly header: ResponseHeader;
  /** 0 in the last chunk. */
  readonly remainingBytes: number;
  readonly blob: Bytes;
  /** Storage version, `3.6.0`. */
  readonly version: string;
}

/** The unary maintenance requests. */
export type MaintenanceRequest =
  StatusRequest | HashRequest | HashKvRequest | AlarmRequest | DefragmentRequest | MoveLeaderRequest | DowngradeRequest;
export type MaintenanceResponse =
  | StatusResponse
  | HashResponse
  | HashKvResponse
  | AlarmResponse
  | DowngradeResponse
  | HeaderOnlyResponse<'defragment' | 'moveLeader'>;

/** Metadata of a file written by `snapshot save`. */
export interface SnapshotStatus {
  /** The last 32 bits of the file's checksum. */
  readonly hash: number;
  readonly revision: number;
  /** Number of live keys at that revision. */
  readonly keyCount: number;
  /** Bytes. */
  readonly size: number;
  /** The storage version. */
  readonly version: string;
}

/** Formats an alarm as Go prints a protobuf message, with a trailing space. */
export function describeAlarm({ memberId, alarm }: AlarmMember): string {
  const memberField = memberId === ZERO_ID ? '' : `memberID:${formatDecimal(memberId)} `;
  return memberField + (alarm === 'none' ? '' : `alarm:${String(alarm).toUpperCase()} `);
}
