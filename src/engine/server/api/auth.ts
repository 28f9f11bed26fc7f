/** Request and response types of etcd's Auth service: users, roles and permissions. */
import type { Bytes } from '../../../base/index.ts';
import type { HeaderOnlyResponse, ResponseHeader } from './header.ts';

/** etcd: authpb.Permission. */
export interface Permission {
  /** An unknown enum number is preserved and grants no access. */
  readonly access: 'read' | 'write' | 'readwrite' | number;
  readonly key: Bytes;
  /** As in a range: '' = exactly `key`, '\0' = every key from `key` on. */
  readonly rangeEnd: Bytes;
}

/**
 * Names, passwords and tokens are {@link Bytes} (UTF-8). The token sent with a request identifies its user; etcdctl calls
 * `authenticate` for a new token before each call.
 */
export type AuthRequest =
  | { readonly type: 'authEnable' }
  | { readonly type: 'authDisable' }
  | { readonly type: 'authStatus' }
  | { readonly type: 'authenticate'; readonly name: Bytes; readonly password: Bytes }
  | { readonly type: 'authUserAdd'; readonly name: Bytes; readonly password: Bytes; readonly noPassword: boolean }
  | { readonly type: 'authUserGet'; readonly name: Bytes }
  | { readonly type: 'authUserList' }
  | { readonly type: 'authUserDelete'; readonly name: Bytes }
  | { readonly type: 'authUserChangePassword'; readonly name: Bytes; readonly password: Bytes }
  | { readonly type: 'authUserGrantRole'; readonly user: Bytes; readonly role: Bytes }
  | { readonly type: 'authUserRevokeRole'; readonly user: Bytes; readonly role: Bytes }
  | { readonly type: 'authRoleAdd'; readonly name: Bytes }
  | { readonly type: 'authRoleGet'; readonly role: Bytes }
  | { readonly type: 'authRoleList' }
  | { readonly type: 'authRoleDelete'; readonly role: Bytes }
  /** A request with an undefined `permission` is rejected. */
  | { readonly type: 'authRoleGrantPermission'; readonly name: Bytes; readonly permission: Permission | undefined }
  | { readonly type: 'authRoleRevokePermission'; readonly role: Bytes; readonly key: Bytes; readonly rangeEnd: Bytes };

export type AuthResponse =
  | HeaderOnlyResponse<
      | 'authEnable'
      | 'authDisable'
      | 'authUserAdd'
      | 'authUserDelete'
      | 'authUserChangePassword'
      | 'authUserGrantRole'
      | 'authUserRevokeRole'
      | 'authRoleAdd'
      | 'authRoleDelete'
      | 'authRoleGrantPermission'
      | 'authRoleRevokePermission'
    >
  | { readonly type: 'authStatus'; readonly header: ResponseHeader; readonly enabled: boolean; readonly authRevision: number }
  | { readonly type: 'authenticate'; readonly header: ResponseHeader; readonly token: Bytes }
  | { readonly type: 'authUserGet'; readonly header: ResponseHeader; readonly roles: readonly Bytes[] }
  | { readonly type: 'authUserList'; readonly header: ResponseHeader; readonly users: readonly Bytes[] }
  | { readonly type: 'authRoleGet'; readonly header: ResponseHeader; readonly permissions: readonly Permission[] }
  | { readonly type: 'authRoleList'; readonly header: ResponseHeader; readonly roles: readonly Bytes[] };
