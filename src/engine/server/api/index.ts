/**
 * Request and response types of the etcd v3 API. Fields follow etcd's protobuf messages (etcd-io/etcd:api/etcdserverpb/rpc.proto);
 * a field that protobuf omits is zero here.
 * Keys and values are {@link Bytes}; 64-bit ids are {@link Id64}; revisions, terms and counts are safe integers.
 */
import type { AuthRequest, AuthResponse } from './auth.ts';
import type { ClusterRequest, ClusterResponse } from './cluster.ts';
import type { ApiError } from './errors.ts';
import type { HeaderOnlyResponse } from './header.ts';
import type { HealthRequest, HealthResponse, InspectRequest, InspectResponse } from './http.ts';
import type { KvRequest, KvResponse } from './kv.ts';
import type { LeaseRequest, LeaseResponse } from './lease.ts';
import type { MaintenanceRequest, MaintenanceResponse, SnapshotRequest, SnapshotResponse } from './maintenance.ts';
import type { WatchProgressRequest, WatchRequest, WatchResponse } from './watch.ts';

export type * from './auth.ts';
export type * from './cluster.ts';
export type * from './header.ts';
export * from './http.ts';
export type * from './kv.ts';
export type * from './lease.ts';
export * from './maintenance.ts';
export type * from './watch.ts';

/** Requests with a single response. */
export type UnaryRequest =
  | KvRequest
  | WatchProgressRequest
  | LeaseRequest
  | ClusterRequest
  | MaintenanceRequest
  | AuthRequest
  | InspectRequest
  | HealthRequest;
/** Requests that open a response stream. */
export type StreamRequest = WatchRequest | SnapshotRequest;
export type ApiRequest = UnaryRequest | StreamRequest;

export type UnaryResponse =
  | KvResponse
  | HeaderOnlyResponse<'watchProgress'>
  | LeaseResponse
  | ClusterResponse
  | MaintenanceResponse
  | AuthResponse
  | InspectResponse
  | HealthResponse;
export type StreamResponse = WatchResponse | SnapshotResponse;
export type ApiResponse = UnaryResponse | StreamResponse;

/** How a unary call ended. */
export type CallOutcome =
  { readonly ok: true; readonly response: UnaryResponse } | { readonly ok: false; readonly error: ApiError };

/** etcdctl's symbol for each result that a compare can ask for. */
export const COMPARE_OPERATORS = { equal: '=', notEqual: '!=', greater: '>', less: '<' } as const;

/** The gRPC method for each request type; '' for requests that are not part of etcd's gRPC API. */
export const GRPC_METHODS = {
  range: 'KV/Range',
  put: 'KV/Put',
  deleteRange: 'KV/DeleteRange',
  txn: 'KV/Txn',
  compaction: 'KV/Compact',
  leaseGrant: 'Lease/LeaseGrant',
  leaseRevoke: 'Lease/LeaseRevoke',
  leaseKeepAlive: 'Lease/LeaseKeepAlive',
  leaseTimeToLive: 'Lease/LeaseTimeToLive',
  leaseLeases: 'Lease/LeaseLeases',
  watchProgress: 'Watch/Watch',
  memberList: 'Cluster/MemberList',
  memberAdd: 'Cluster/MemberAdd',
  memberRemove: 'Cluster/MemberRemove',
  memberUpdate: 'Cluster/MemberUpdate',
  memberPromote: 'Cluster/MemberPromote',
  memberReplace: '',
  status: 'Maintenance/Status',
  inspect: '',
  health: '',
  hash: 'Maintenance/Hash',
  hashKv: 'Maintenance/HashKV',
  alarm: 'Maintenance/Alarm',
  defragment: 'Maintenance/Defragment',
  moveLeader: 'Maintenance/MoveLeader',
  downgrade: 'Maintenance/Downgrade',
  authEnable: 'Auth/AuthEnable',
  authDisable: 'Auth/AuthDisable',
  authStatus: 'Auth/AuthStatus',
  authenticate: 'Auth/Authenticate',
  authUserAdd: 'Auth/UserAdd',
  authUserGet: 'Auth/UserGet',
  authUserList: 'Auth/UserList',
  authUserDelete: 'Auth/UserDelete',
  authUserChangePassword: 'Auth/UserChangePassword',
  authUserGrantRole: 'Auth/UserGrantRole',
  authUserRevokeRole: 'Auth/UserRevokeRole',
  authRoleAdd: 'Auth/RoleAdd',
  authRoleGet: 'Auth/RoleGet',
  authRoleList: 'Auth/RoleList',
  authRoleDelete: 'Auth/RoleDelete',
  authRoleGrantPermission: 'Auth/RoleGrantPermission',
  authRoleRevokePermission: 'Auth/RoleRevokePermission',
} as const satisfies Record<UnaryRequest['type'], string>;
