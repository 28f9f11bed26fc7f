/** The auth store: replicated users and roles (etcd-io/etcd:server/auth/store.go). The state is immutable. */
import { type Bytes, bcryptMatches, byText, fail, ok, type Result, unreachable } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { AuthResponse, Permission, ResponseHeader } from '../api/index.ts';
import type { LoggedAuthRequest } from '../codec/loggedRequests.ts';

export const ROOT: Bytes = 'root';

export interface User {
  readonly name: Bytes;
  /** Undefined if the user cannot log in with a password. */
  readonly passwordHash: Bytes | undefined;
  /** In byte order. */
  readonly roles: readonly Bytes[];
}

export interface AuthRole {
  readonly name: Bytes;
  /** Sorted by key. Permissions with the same key stay in the order of their grants. */
  readonly permissions: readonly Permission[];
}

export interface AuthState {
  readonly isEnabled: boolean;
  /** Starts at 1 and increases with each change. */
  readonly revision: number;
  /** Sorted by name. */
  readonly users: readonly User[];
  /** Sorted by name. */
  readonly roles: readonly AuthRole[];
}

/** The initial state: auth is disabled and there are no users or roles. */
export const NO_AUTH: AuthState = { isEnabled: false, revision: 1, users: [], roles: [] };

export function findUser(auth: AuthState, name: Bytes): User | undefined {
  return auth.users.find((user) => user.name === name);
}

export function findRole(auth: AuthState, name: Bytes): AuthRole | undefined {
  return auth.roles.find((role) => role.name === name);
}

/** Verifies a user's password. Returns undefined if it is correct. */
export function checkPassword(auth: AuthState, name: Bytes, password: Bytes): ApiErrorCode | undefined {
  if (!auth.isEnabled) return 'authNotEnabled';
  const user = findUser(auth, name);
  if (user === undefined) return 'authFailed';
  if (user.passwordHash === undefined) return 'passwordNotUsed';
  return bcryptMatches(user.passwordHash, password) ? undefined : 'authFailed';
}

/**
 * Applies a change or a query to the auth store. The caller has already checked the requesting user's permissions.
 *
 * @param token the token to return for `authenticate`
 */
export function applyAuth(
  auth: AuthState,
  request: LoggedAuthRequest,
  header: ResponseHeader,
  token: Bytes,
): Result<{ readonly auth: AuthState; readonly response: AuthResponse }, ApiErrorCode> {
  const unchanged = (response: AuthResponse) => ok({ auth, response });
  switch (request.type) {
    case 'authStatus':
      return unchanged({ type: 'authStatus', header, enabled: auth.isEnabled, authRevision: auth.revision });
    case 'authenticate':
      if (!auth.isEnabled) return fail('authNotEnabled');
      // The password was verified before proposing. Since then the user may have been deleted, or re-created without a password.
      return findUser(auth, request.name)?.passwordHash === undefined
        ? fail('authFailed')
        : unchanged({ type: 'authenticate', header, token });
    case 'authUserGet': {
      const user = findUser(auth, request.name);
      return user === undefined ? fail('userNotFound') : unchanged({ type: 'authUserGet', header, roles: user.roles });
    }
    case 'authUserList':
      return unchanged({ type: 'authUserList', header, users: auth.users.map((user) => user.name) });
    case 'authRoleGet': {
      const role = findRole(auth, request.role);
      if (role === undefined) return fail('roleNotFound');
      return unchanged({ type: 'authRoleGet', header, permissions: role.name === ROOT ? [ROOT_PERMISSION] : role.permissions });
    }
    case 'authRoleList':
      return unchanged({ type: 'authRoleList', header, roles: auth.roles.map((role) => role.name) });
    default: {
      const changed = change(auth, request);
      return changed.ok ? ok({ auth: changed.value, response: { type: request.type, header } }) : changed;
    }
  }
}

const ROOT_PERMISSION: Permission = { access: 'readwrite', key: '', rangeEnd: '\0' };

type AuthChange = Exclude<
  LoggedAuthRequest,
  { type: 'authStatus' | 'authenticate' | 'authUserGet' | 'authUserList' | 'authRoleGet' | 'authRoleList' }
>;

function change(auth: AuthState, request: AuthChange): Result<AuthState, ApiErrorCode> {
  switch (request.type) {
    case 'authEnable':
      return enable(auth);
    case 'authDisable':
      return ok(auth.isEnabled ? withNextRevision(auth, { isEnabled: false }) : auth);
    case 'authUserAdd': {
      const { name, passwordHash, noPassword } = request;
      if (name === '') return fail('userEmpty');
      if (findUser(auth, name) !== undefined) return fail('userExists');
      return ok(withUser(auth, { name, passwordHash: noPassword ? undefined : passwordHash, roles: [] }));
    }
    case 'authUserDelete':
      if (auth.isEnabled && request.name === ROOT) return fail('invalidAuthManagement');
      if (findUser(auth, request.name) === undefined) return fail('userNotFound');
      return ok(withNextRevision(auth, { users: auth.users.filter((user) => user.name !== request.name) }));
    case 'authUserChangePassword': {
      const user = findUser(auth, request.name);
      if (user === undefined) return fail('userNotFound');
      // A user created without a password stays without one.
      const passwordHash = user.passwordHash === undefined ? undefined : request.passwordHash;
      return ok(withUser(auth, { ...user, passwordHash }));
    }
    case 'authUserGrantRole':
      return grantRole(auth, request.user, request.role);
    case 'authUserRevokeRole':
      return revokeRole(auth, request.user, request.role);
    case 'authRoleAdd':
      if (request.name === '') return fail('roleEmpty');
      if (findRole(auth, request.name) !== undefined) return fail('roleExists');
      return ok(withRole(auth, { name: request.name, permissions: [] }));
    case 'authRoleDelete':
      return deleteRole(auth, request.role);
    case 'authRoleGrantPermission':
      return grantPermission(auth, request.name, request.permission);
    case 'authRoleRevokePermission': {
      const role = findRole(auth, request.role);
      if (role === undefined) return fail('roleNotFound');
      const remaining = role.permissions.filter((one) => one.key !== request.key || one.rangeEnd !== request.rangeEnd);
      if (remaining.length === role.permissions.length) return fail('permissionNotGranted');
      return ok(withRole(auth, { ...role, permissions: remaining }));
    }
    default:
      return unreachable(request);
  }
}

/** Requires a user `root` with the role `root`. Does not change the auth revision. */
function enable(auth: AuthState): Result<AuthState, ApiErrorCode> {
  if (auth.isEnabled) return ok(auth);
  const root = findUser(auth, ROOT);
  if (root === undefined) return fail('rootUserMissing');
  return root.roles.includes(ROOT) ? ok({ ...auth, isEnabled: true }) : fail('rootRoleMissing');
}

function grantRole(auth: AuthState, name: Bytes, role: Bytes): Result<AuthState, ApiErrorCode> {
  const user = findUser(auth, name);
  if (user === undefined) return fail('userNotFound');
  // The role `root` can be granted even if it has not been added.
  if (role !== ROOT && findRole(auth, role) === undefined) return fail('roleNotFound');
  return ok(user.roles.includes(role) ? auth : withUser(auth, { ...user, roles: [...user.roles, role].sort(byText) }));
}

function revokeRole(auth: AuthState, name: Bytes, role: Bytes): Result<AuthState, ApiErrorCode> {
  if (auth.isEnabled && name === ROOT && role === ROOT) return fail('invalidAuthManagement');
  const user = findUser(auth, name);
  if (user === undefined) return fail('userNotFound');
  if (!user.roles.includes(role)) return fail('roleNotGranted');
  return ok(withUser(auth, { ...user, roles: user.roles.filter((one) => one !== role) }));
}

function deleteRole(auth: AuthState, name: Bytes): Result<AuthState, ApiErrorCode> {
  if (auth.isEnabled && name === ROOT) return fail('invalidAuthManagement');
  if (findRole(auth, name) === undefined) return fail('roleNotFound');
  const users = auth.users.map((user) =>
    user.roles.includes(name) ? { ...user, roles: user.roles.filter((one) => one !== name) } : user,
  );
  return ok(withNextRevision(auth, { users, roles: auth.roles.filter((role) => role.name !== name) }));
}

function grantPermission(auth: AuthState, name: Bytes, permission: Permission | undefined): Result<AuthState, ApiErrorCode> {
  if (permission === undefined) return fail('permissionNotGiven');
  const { key, rangeEnd } = permission;
  const isRange = key !== '' && (rangeEnd === '' || rangeEnd === '\0' || key < rangeEnd);
  if (!isRange) return fail('invalidAuthManagement');
  const role = findRole(auth, name);
  if (role === undefined) return fail('roleNotFound');
  // As in etcd, only the first permission with this key is compared, so regranting a later one adds a duplicate.
  const at = role.permissions.findIndex((one) => one.key >= key);
  const first = role.permissions[at];
  const isGranted = first?.key === key && first.rangeEnd === rangeEnd;
  const permissions = isGranted
    ? role.permissions.with(at, permission)
    : [...role.permissions, permission].sort((a, b) => byText(a.key, b.key));
  return ok(withRole(auth, { ...role, permissions }));
}

function withUser(auth: AuthState, user: User): AuthState {
  const others = auth.users.filter(({ name }) => name !== user.name);
  return withNextRevision(auth, { users: [...others, user].sort((a, b) => byText(a.name, b.name)) });
}

function withRole(auth: AuthState, role: AuthRole): AuthState {
  const others = auth.roles.filter(({ name }) => name !== role.name);
  return withNextRevision(auth, { roles: [...others, role].sort((a, b) => byText(a.name, b.name)) });
}

function withNextRevision(auth: AuthState, fields: Partial<AuthState>): AuthState {
  return { ...auth, ...fields, revision: auth.revision + 1 };
}
