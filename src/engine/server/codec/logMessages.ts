/**
 * Protobuf descriptors for the contents of log entries (etcd-io/etcd:api/etcdserverpb/raft_internal.proto,
 * api/membershippb/membership.proto).
 */
import { type Bytes, base64Decode, base64Encode, type Id64 } from '../../../base/index.ts';
import {
  at,
  bool,
  id,
  int64,
  lease,
  list,
  maybe,
  message,
  type OneofVariants,
  one,
  type ProtoField,
  type ProtoMessage,
  reshaped,
  string,
  text,
  uint64,
} from './descriptor.ts';
import type { AuthInfo, LoggedRequest } from './loggedRequests.ts';
import { NewPassword, NewUser, REQUESTS } from './messages.ts';

/** Changes that members propose themselves: the cluster version and their own attributes. */
export type ClusterChange =
  | { readonly type: 'clusterVersion'; readonly version: string }
  | { readonly type: 'memberAttributes'; readonly id: Id64; readonly name: string; readonly clientUrls: readonly string[] };

type Logged<T extends string> = Extract<LoggedRequest | ClusterChange, { readonly type: T }>;

/** The request id, the requesting user and the auth revision. */
export interface RequestHeader extends AuthInfo {
  readonly requestId: Id64;
}

const header = at(
  100,
  one<RequestHeader>('header', message({ requestId: id('ID'), user: string('username'), revision: uint64('auth_revision') })),
);
const LeaseCheckpoint = message<Logged<'leaseCheckpoint'>>({
  type: 'leaseCheckpoint',
  checkpoints: list(one('checkpoints', message({ id: lease('ID'), remainingTtl: int64('remaining_TTL') }))),
});
const Authenticate = message<Logged<'authenticate'>>({
  type: 'authenticate',
  name: string('name'),
  token: at(3, string('simple_token')),
});
const AuthUserAdd = reshaped<Logged<'authUserAdd'>, NewUser>(
  NewUser,
  ({ name, noPassword, passwordHash }) => ({ name, options: { noPassword }, hashed: base64Encode(passwordHash) }),
  ({ name, options, hashed = '' }) => ({ type: 'authUserAdd', name, passwordHash: base64Decode(hashed) ?? '', ...options }),
);
const AuthUserChangePassword = reshaped<Logged<'authUserChangePassword'>, Omit<NewUser, 'options'>>(
  NewPassword,
  ({ name, passwordHash }) => ({ name, hashed: base64Encode(passwordHash) }),
  ({ name, hashed = '' }) => ({ type: 'authUserChangePassword', name, passwordHash: base64Decode(hashed) ?? '' }),
);
const DowngradeInfo = reshaped<Logged<'downgradeInfo'>, { enabled: boolean; target: Bytes }>(
  message({ enabled: bool('enabled'), target: string('ver') }),
  ({ target }) => ({ enabled: target !== '', target }),
  ({ target }) => ({ type: 'downgradeInfo', target }),
);
type Attributes = Pick<Logged<'memberAttributes'>, 'name' | 'clientUrls'>;
const MemberAttributes = reshaped<Logged<'memberAttributes'>, { id: Id64; attributes: Attributes }>(
  message({
    id: id('member_ID'),
    attributes: one('member_attributes', message({ name: text('name'), clientUrls: list(text('client_urls')) })),
  }),
  ({ id, name, clientUrls }) => ({ id, attributes: { name, clientUrls } }),
  ({ id, attributes }) => ({ type: 'memberAttributes', id, ...attributes }),
);

export const InternalRaftRequest = message<OneofVariants<LoggedRequest | ClusterChange> & { readonly header: RequestHeader }>({
  header,
  put: entry(4, 'put', REQUESTS.put),
  deleteRange: entry(5, 'delete_range', REQUESTS.deleteRange),
  txn: entry(6, 'txn', REQUESTS.txn),
  compaction: entry(7, 'compaction', REQUESTS.compaction),
  leaseGrant: entry(8, 'lease_grant', REQUESTS.leaseGrant),
  leaseRevoke: entry(9, 'lease_revoke', REQUESTS.leaseRevoke),
  alarm: entry(10, 'alarm', REQUESTS.alarm),
  leaseCheckpoint: entry(11, 'lease_checkpoint', LeaseCheckpoint),
  authEnable: entry(1000, 'auth_enable', REQUESTS.authEnable),
  authDisable: entry(1011, 'auth_disable', REQUESTS.authDisable),
  authenticate: entry(1012, 'authenticate', Authenticate),
  authStatus: entry(1013, 'auth_status', REQUESTS.authStatus),
  authUserAdd: entry(1100, 'auth_user_add', AuthUserAdd),
  authUserDelete: entry(1101, 'auth_user_delete', REQUESTS.authUserDelete),
  authUserGet: entry(1102, 'auth_user_get', REQUESTS.authUserGet),
  authUserChangePassword: entry(1103, 'auth_user_change_password', AuthUserChangePassword),
  authUserGrantRole: entry(1104, 'auth_user_grant_role', REQUESTS.authUserGrantRole),
  authUserRevokeRole: entry(1105, 'auth_user_revoke_role', REQUESTS.authUserRevokeRole),
  authUserList: entry(1106, 'auth_user_list', REQUESTS.authUserList),
  authRoleList: entry(1107, 'auth_role_list', REQUESTS.authRoleList),
  authRoleAdd: entry(1200, 'auth_role_add', REQUESTS.authRoleAdd),
  authRoleDelete: entry(1201, 'auth_role_delete', REQUESTS.authRoleDelete),
  authRoleGet: entry(1202, 'auth_role_get', REQUESTS.authRoleGet),
  authRoleGrantPermission: entry(1203, 'auth_role_grant_permission', REQUESTS.authRoleGrantPermission),
  authRoleRevokePermission: entry(1204, 'auth_role_revoke_permission', REQUESTS.authRoleRevokePermission),
  clusterVersion: entry(1300, 'cluster_version_set', message({ type: 'clusterVersion', version: text('ver') })),
  memberAttributes: entry(1301, 'cluster_member_attr_set', MemberAttributes),
  downgradeInfo: entry(1302, 'downgrade_info_set', DowngradeInfo),
});

function entry<T>(number: number, name: string, descriptor: ProtoMessage<T>): ProtoField<T | undefined> {
  return at(number, maybe(name, descriptor));
}
