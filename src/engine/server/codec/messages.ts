/**
 * Protobuf descriptors of etcd's API messages (etcd-io/etcd:api/etcdserverpb/rpc.proto and raft_internal.proto,
 * api/mvccpb/kv.proto, api/authpb/auth.proto, api/membershippb/membership.proto). They drive the gRPC and JSON encodings, log
 * entries, log lines, sizes and two of etcdctl's output formats. Output that etcd formats by hand (redacted log lines, the `fields`
 * format) is hand-written here too. Over 400 lines because it is a single table.
 */
import { type Bytes, type Id64, varint64Size, varintSize, ZERO_ID } from '../../../base/index.ts';
import type * as api from '../api/index.ts';
import {
  at,
  bool,
  bytes,
  choice,
  enumField,
  id,
  int64,
  lease,
  list,
  maybe,
  message,
  one,
  oneOf,
  type ProtoMessage,
  reshaped,
  sparse,
  string,
  text,
  uint32,
  uint64,
} from './descriptor.ts';

export const KeyValue: ProtoMessage<api.KeyValue> = {
  ...message<api.KeyValue>({
    key: bytes('key'),
    createRevision: int64('create_revision'),
    modRevision: int64('mod_revision'),
    version: int64('version'),
    value: bytes('value'),
    lease: lease('lease'),
  }),
  measure: pairSize,
};

/** The only hand-written size function. Responses contain many key-values, and the generic path is four times slower. */
function pairSize({ key, createRevision, modRevision, version, value, lease }: api.KeyValue): number {
  const numbers = varintFieldSize(createRevision) + varintFieldSize(modRevision) + varintFieldSize(version);
  return numbers + bytesFieldSize(key) + bytesFieldSize(value) + (lease === ZERO_ID ? 0 : 1 + varint64Size(lease));
}

function varintFieldSize(value: number): number {
  return value === 0 ? 0 : 1 + varintSize(value);
}

function bytesFieldSize({ length }: Bytes): number {
  return length === 0 ? 0 : 1 + varintSize(length) + length;
}

export const Event = message<api.WatchEvent>({
  type: enumField('type', 'put', 'delete'),
  kv: one('kv', KeyValue),
  prevKv: maybe('prev_kv', KeyValue),
});
const Permission = message<api.Permission>({
  access: enumField('permType', 'read', 'write', 'readwrite'),
  key: bytes('key'),
  rangeEnd: bytes('range_end'),
});
const Member = message<api.MemberInfo>({
  id: id('ID'),
  name: text('name'),
  peerUrls: list(text('peerURLs')),
  clientUrls: list(text('clientURLs')),
  isLearner: bool('isLearner'),
});
const alarm = enumField('alarm', 'none', 'nospace', 'corrupt');

// Keys.

const Range = message<api.RangeRequest>({
  type: 'range',
  key: bytes('key'),
  rangeEnd: bytes('range_end'),
  limit: int64('limit'),
  revision: int64('revision'),
  sortOrder: enumField('sort_order', 'none', 'ascend', 'descend'),
  sortTarget: enumField('sort_target', 'key', 'version', 'create', 'mod', 'value'),
  serializable: bool('serializable'),
  keysOnly: bool('keys_only'),
  countOnly: bool('count_only'),
  minModRevision: int64('min_mod_revision'),
  maxModRevision: int64('max_mod_revision'),
  minCreateRevision: int64('min_create_revision'),
  maxCreateRevision: int64('max_create_revision'),
});
const Put = message<api.PutRequest>({
  type: 'put',
  key: bytes('key'),
  value: bytes('value'),
  lease: lease('lease'),
  prevKv: bool('prev_kv'),
  ignoreValue: bool('ignore_value'),
  ignoreLease: bool('ignore_lease'),
});
const DeleteRange = message<api.DeleteRangeRequest>({
  type: 'deleteRange',
  key: bytes('key'),
  rangeEnd: bytes('range_end'),
  prevKv: bool('prev_kv'),
});

interface Comparison {
  readonly result: api.CompareResult;
  readonly target: api.Compare['target'];
  readonly key: Bytes;
  readonly version?: number | undefined;
  readonly createRevision?: number | undefined;
  readonly modRevision?: number | undefined;
  readonly value?: Bytes | undefined;
  readonly lease?: Id64 | undefined;
  readonly rangeEnd: Bytes;
}

const COMPARE_ONEOF = 'etcdserverpb.Compare.target_union';
export const Compare = reshaped<api.Compare, Comparison>(
  message<Comparison>({
    result: enumField('result', 'equal', 'greater', 'less', 'notEqual'),
    target: enumField('target', 'version', 'create', 'mod', 'value', 'lease'),
    key: bytes('key'),
    version: oneOf(COMPARE_ONEOF, int64('version')),
    createRevision: oneOf(COMPARE_ONEOF, int64('create_revision')),
    modRevision: oneOf(COMPARE_ONEOF, int64('mod_revision')),
    value: oneOf(COMPARE_ONEOF, bytes('value')),
    lease: oneOf(COMPARE_ONEOF, lease('lease')),
    rangeEnd: at(64, bytes('range_end')),
  }),
  (compare) => compare,
  compareOf,
);

/**
 * Normalizes a decoded comparison as etcd evaluates it. An operand that does not match the target counts as zero, an unknown result
 * always holds, and an unknown target compares as equal (etcd-io/etcd:server/etcdserver/txn/txn.go, compareKV).
 */
function compareOf(fields: Comparison): api.Compare {
  const { key, rangeEnd, result, target, version = 0, createRevision = 0, modRevision = 0, value = '', lease = ZERO_ID } = fields;
  const always: api.Compare = { key, rangeEnd, result: 'greater', target: 'version', version: -1 };
  // A value comparison always fails for a missing key.
  if (typeof result === 'number') return target === 'value' ? { ...always, version: 0 } : always;
  switch (target) {
    case 'version':
      return { key, rangeEnd, result, target, version };
    case 'create':
      return { key, rangeEnd, result, target, createRevision };
    case 'mod':
      return { key, rangeEnd, result, target, modRevision };
    case 'value':
      return { key, rangeEnd, result, target, value };
    case 'lease':
      return { key, rangeEnd, result, target, lease };
    default:
      return result === 'equal' ? always : { ...always, result: 'less' };
  }
}

export const RequestOp: ProtoMessage<api.TxnOperation> = choice<Exclude<api.TxnOperation, api.EmptyOperation>, api.EmptyOperation>(
  'etcdserverpb.RequestOp.request',
  {
    range: maybe('request_range', Range),
    put: maybe('request_put', Put),
    deleteRange: maybe('request_delete_range', DeleteRange),
    txn: maybe('request_txn', () => Txn),
  },
  { type: 'empty' },
);
const Txn: ProtoMessage<api.TxnRequest> = message<api.TxnRequest>({
  type: 'txn',
  compare: list(one('compare', Compare)),
  success: list(one('success', RequestOp)),
  failure: list(one('failure', RequestOp)),
});

// Watches.

/** A watch request with its client-assigned id. If the id is missing or zero, the member assigns one. */
export type WatchCreation = api.WatchRequest & { readonly watchId?: Id64 };

/** A client message on a watch stream. Exactly one field is set. */
export interface WatchStreamRequest {
  readonly create?: WatchCreation | undefined;
  readonly cancel?: { readonly watchId: Id64 } | undefined;
  readonly progress?: object | undefined;
}

type Filter = 'noput' | 'nodelete';
type Filtered = Omit<WatchCreation, 'noPut' | 'noDelete'> & { readonly filters: readonly Filter[] };

const WatchCreate = reshaped<WatchCreation, Filtered>(
  message<Filtered>({
    type: 'watch',
    key: bytes('key'),
    rangeEnd: bytes('range_end'),
    startRevision: int64('start_revision'),
    progressNotify: bool('progress_notify'),
    filters: list(enumField('filters', 'noput', 'nodelete')),
    prevKv: bool('prev_kv'),
    watchId: lease('watch_id'),
    fragment: bool('fragment'),
  }),
  ({ noPut, noDelete, ...rest }) => ({
    ...rest,
    filters: [...(noPut ? ['noput' as const] : []), ...(noDelete ? ['nodelete' as const] : [])],
  }),
  ({ filters, ...rest }) => ({ ...rest, noPut: filters.includes('noput'), noDelete: filters.includes('nodelete') }),
);
const WATCH_ONEOF = 'etcdserverpb.WatchRequest.request_union';
export const WatchRequest = message<WatchStreamRequest>({
  create: oneOf(WATCH_ONEOF, maybe('create_request', WatchCreate)),
  cancel: oneOf(WATCH_ONEOF, maybe('cancel_request', message<{ readonly watchId: Id64 }>({ watchId: lease('watch_id') }))),
  progress: oneOf(WATCH_ONEOF, maybe('progress_request', message({}))),
});

// Requests.

/** Requests that have their own gRPC method. */
export type RpcRequest = Exclude<
  api.ApiRequest,
  { readonly type: 'watch' | 'watchProgress' | 'memberReplace' | 'inspect' | 'health' }
>;
type ByType<T extends { readonly type: string }> = { readonly [P in T['type']]: ProtoMessage<Extract<T, { readonly type: P }>> };

/** A new user. Clients send the password; the log stores its hash in Base64. */
export interface NewUser {
  readonly name: Bytes;
  readonly password?: Bytes;
  readonly options: { readonly noPassword: boolean };
  readonly hashed?: Bytes;
}
export const NewUser = message<NewUser>({
  name: string('name'),
  password: string('password'),
  options: sparse('options', message({ noPassword: bool('no_password') })),
  hashed: string('hashedPassword'),
});
/** A password change, with the same two forms. */
export const NewPassword = message<Omit<NewUser, 'options'>>({
  name: string('name'),
  password: string('password'),
  hashed: string('hashedPassword'),
});

export const REQUESTS: ByType<RpcRequest> = {
  range: Range,
  put: Put,
  deleteRange: DeleteRange,
  txn: Txn,
  compaction: message({ type: 'compaction', revision: int64('revision'), physical: bool('physical') }),
  leaseGrant: message({ type: 'leaseGrant', ttl: int64('TTL'), id: lease('ID') }),
  leaseRevoke: message({ type: 'leaseRevoke', id: lease('ID') }),
  leaseKeepAlive: message({ type: 'leaseKeepAlive', id: lease('ID') }),
  leaseTimeToLive: message({ type: 'leaseTimeToLive', id: lease('ID'), keys: bool('keys') }),
  leaseLeases: message({ type: 'leaseLeases' }),
  memberAdd: message({ type: 'memberAdd', peerUrls: list(text('peerURLs')), isLearner: bool('isLearner') }),
  memberRemove: message({ type: 'memberRemove', id: id('ID') }),
  memberUpdate: message({ type: 'memberUpdate', id: id('ID'), peerUrls: list(text('peerURLs')) }),
  memberList: message({ type: 'memberList', linearizable: bool('linearizable') }),
  memberPromote: message({ type: 'memberPromote', id: id('ID') }),
  alarm: message({ type: 'alarm', action: enumField('action', 'get', 'activate', 'deactivate'), memberId: id('memberID'), alarm }),
  status: message({ type: 'status' }),
  defragment: message({ type: 'defragment' }),
  hash: message({ type: 'hash' }),
  hashKv: message({ type: 'hashKv', revision: int64('revision') }),
  snapshot: message<{ readonly type: 'snapshot' }>({ type: 'snapshot' }),
  moveLeader: message({ type: 'moveLeader', targetId: id('targetID') }),
  downgrade: message({ type: 'downgrade', action: enumField('action', 'validate', 'enable', 'cancel'), version: text('version') }),
  authEnable: message({ type: 'authEnable' }),
  authDisable: message({ type: 'authDisable' }),
  authStatus: message({ type: 'authStatus' }),
  authenticate: message({ type: 'authenticate', name: string('name'), password: string('password') }),
  authUserAdd: reshaped(
    NewUser,
    ({ name, password, noPassword }) => ({ name, password, options: { noPassword } }),
    ({ name, password = '', options }) => ({ type: 'authUserAdd', name, password, ...options }),
  ),
  authUserGet: message({ type: 'authUserGet', name: string('name') }),
  authUserList: message({ type: 'authUserList' }),
  authUserDelete: message({ type: 'authUserDelete', name: string('name') }),
  authUserChangePassword: reshaped(
    NewPassword,
    ({ name, password }) => ({ name, password }),
    ({ name, password = '' }) => ({ type: 'authUserChangePassword', name, password }),
  ),
  authUserGrantRole: message({ type: 'authUserGrantRole', user: string('user'), role: string('role') }),
  authUserRevokeRole: message({ type: 'authUserRevokeRole', user: string('name'), role: string('role') }),
  authRoleAdd: message({ type: 'authRoleAdd', name: string('name') }),
  authRoleGet: message({ type: 'authRoleGet', role: string('role') }),
  authRoleList: message({ type: 'authRoleList' }),
  authRoleDelete: message({ type: 'authRoleDelete', role: string('role') }),
  authRoleGrantPermission: message({
    type: 'authRoleGrantPermission',
    name: string('name'),
    permission: maybe('perm', Permission),
  }),
  authRoleRevokePermission: message({
    type: 'authRoleRevokePermission',
    role: string('role'),
    key: bytes('key'),
    rangeEnd: bytes('range_end'),
  }),
};

// Responses.

export const ResponseHeader = message<api.ResponseHeader>({
  clusterId: id('cluster_id'),
  memberId: id('member_id'),
  revision: int64('revision'),
  raftTerm: uint64('raft_term'),
});
export const header = sparse('header', ResponseHeader);
const members = list(one('members', Member));

const LeaseStatus = reshaped<Id64, { readonly id: Id64 }>(
  message({ id: lease('ID') }),
  (id) => ({ id }),
  ({ id }) => id,
);

/** Responses that have a protobuf message, including stream messages. */
export type RpcResponse =
  | Exclude<api.ApiResponse, { readonly type: 'watch' | 'memberReplace' | 'inspect' | 'health' }>
  /** `watchId` identifies the watch when several share a stream. */
  | (api.WatchResponse & { readonly watchId?: Id64 });

const RangeResponse = message<api.RangeResponse>({
  type: 'range',
  header,
  kvs: list(one('kvs', KeyValue)),
  more: bool('more'),
  count: int64('count'),
});
const PutResponse = message<api.PutResponse>({ type: 'put', header, prevKv: maybe('prev_kv', KeyValue) });
const DeleteRangeResponse = message<api.DeleteRangeResponse>({
  type: 'deleteRange',
  header,
  deleted: int64('deleted'),
  prevKvs: list(one('prev_kvs', KeyValue)),
});
const ResponseOp: ProtoMessage<api.TxnOperationResponse> = choice<api.TxnOperationResponse>('etcdserverpb.ResponseOp.response', {
  range: maybe('response_range', RangeResponse),
  put: maybe('response_put', PutResponse),
  deleteRange: maybe('response_delete_range', DeleteRangeResponse),
  txn: maybe('response_txn', () => InnerTxnResponse),
});
const responses = list(one('responses', ResponseOp));
const succeeded = bool('succeeded');
/** A nested transaction's response always includes its header, even though that is empty. */
const InnerTxnResponse: ProtoMessage<api.TxnResponse> = message({
  type: 'txn',
  header: one('header', ResponseHeader),
  succeeded,
  responses,
});

export const RESPONSES: ByType<RpcResponse> = {
  range: RangeResponse,
  put: PutResponse,
  deleteRange: DeleteRangeResponse,
  txn: message({ type: 'txn', header, succeeded, responses }),
  compaction: message({ type: 'compaction', header }),
  watch: message({
    type: 'watch',
    header,
    watchId: lease('watch_id'),
    created: bool('created'),
    canceled: bool('canceled'),
    compactRevision: int64('compact_revision'),
    cancelReason: text('cancel_reason'),
    fragment: bool('fragment'),
    events: at(11, list(one('events', Event))),
  }),
  watchProgress: message({ type: 'watchProgress', header }),
  leaseGrant: message({ type: 'leaseGrant', header, id: lease('ID'), ttl: int64('TTL') }),
  leaseRevoke: message({ type: 'leaseRevoke', header }),
  leaseKeepAlive: message({ type: 'leaseKeepAlive', header, id: lease('ID'), ttl: int64('TTL') }),
  leaseTimeToLive: message({
    type: 'leaseTimeToLive',
    header,
    id: lease('ID'),
    ttl: int64('TTL'),
    grantedTtl: int64('grantedTTL'),
    keys: list(bytes('keys')),
  }),
  leaseLeases: message({ type: 'leaseLeases', header, leases: list(one('leases', LeaseStatus)) }),
  memberAdd: message({ type: 'memberAdd', header, member: one('member', Member), members }),
  memberRemove: message({ type: 'memberRemove', header, members }),
  memberUpdate: message({ type: 'memberUpdate', header, members }),
  memberList: message({ type: 'memberList', header, members }),
  memberPromote: message({ type: 'memberPromote', header, members }),
  alarm: message({ type: 'alarm', header, alarms: list(one('alarms', message({ memberId: id('memberID'), alarm }))) }),
  status: message({
    type: 'status',
    header,
    version: text('version'),
    dbSize: int64('dbSize'),
    leader: id('leader'),
    raftIndex: uint64('raftIndex'),
    raftTerm: uint64('raftTerm'),
    raftAppliedIndex: uint64('raftAppliedIndex'),
    errors: list(text('errors')),
    dbSizeInUse: int64('dbSizeInUse'),
    isLearner: bool('isLearner'),
    storageVersion: text('storageVersion'),
    dbSizeQuota: int64('dbSizeQuota'),
    downgradeInfo: one('downgradeInfo', message({ enabled: bool('enabled'), targetVersion: text('targetVersion') })),
  }),
  hash: message({ type: 'hash', header, hash: uint32('hash') }),
  hashKv: message({
    type: 'hashKv',
    header,
    hash: uint32('hash'),
    compactRevision: int64('compact_revision'),
    hashRevision: int64('hash_revision'),
  }),
  snapshot: message({
    type: 'snapshot',
    header,
    remainingBytes: uint64('remaining_bytes'),
    blob: bytes('blob'),
    version: text('version'),
  }),
  defragment: message({ type: 'defragment', header }),
  moveLeader: message({ type: 'moveLeader', header }),
  downgrade: message({ type: 'downgrade', header, version: text('version') }),
  authEnable: message({ type: 'authEnable', header }),
  authDisable: message({ type: 'authDisable', header }),
  authStatus: message({ type: 'authStatus', header, enabled: bool('enabled'), authRevision: uint64('authRevision') }),
  authenticate: message({ type: 'authenticate', header, token: string('token') }),
  authUserAdd: message({ type: 'authUserAdd', header }),
  authUserGet: message({ type: 'authUserGet', header, roles: list(string('roles')) }),
  authUserList: message({ type: 'authUserList', header, users: list(string('users')) }),
  authUserDelete: message({ type: 'authUserDelete', header }),
  authUserChangePassword: message({ type: 'authUserChangePassword', header }),
  authUserGrantRole: message({ type: 'authUserGrantRole', header }),
  authUserRevokeRole: message({ type: 'authUserRevokeRole', header }),
  authRoleAdd: message({ type: 'authRoleAdd', header }),
  authRoleGet: message({ type: 'authRoleGet', header, permissions: list(one('perm', Permission)) }),
  authRoleList: message({ type: 'authRoleList', header, roles: list(string('roles')) }),
  authRoleDelete: message({ type: 'authRoleDelete', header }),
  authRoleGrantPermission: message({ type: 'authRoleGrantPermission', header }),
  authRoleRevokePermission: message({ type: 'authRoleRevokePermission', header }),
};
