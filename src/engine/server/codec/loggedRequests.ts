/** Types of the requests stored in log entries. The proposing member has already hashed passwords and chosen random values. */
import type { Bytes, Id64 } from '../../../base/index.ts';
import type {
  AlarmRequest,
  AuthRequest,
  CompactionRequest,
  DeleteRangeRequest,
  HeaderOnlyResponse,
  LeaseGrantRequest,
  LeaseRevokeRequest,
  PutRequest,
  TxnOperation,
  TxnRequest,
  UnaryResponse,
} from '../api/index.ts';

/** Like {@link AuthRequest}, but with password hashes, and with a token instead of a password in `authenticate`. */
export type LoggedAuthRequest =
  | Exclude<AuthRequest, { type: 'authenticate' | 'authUserAdd' | 'authUserChangePassword' }>
  /** `token` is the prefix of a simple token. The index is appended when the entry is applied. */
  | { readonly type: 'authenticate'; readonly name: Bytes; readonly token: Bytes }
  | { readonly type: 'authUserAdd'; readonly name: Bytes; readonly passwordHash: Bytes; readonly noPassword: boolean }
  | { readonly type: 'authUserChangePassword'; readonly name: Bytes; readonly passwordHash: Bytes };

/** Remaining lease TTLs, replicated by the leader so that its successor can continue from them. */
export interface LeaseCheckpointRequest {
  readonly type: 'leaseCheckpoint';
  /** @property remainingTtl seconds; 0 = the lease was renewed and has its full TTL */
  readonly checkpoints: readonly { readonly id: Id64; readonly remainingTtl: number }[];
}

/** Requests that go through the log. */
export type LoggedRequest =
  | PutRequest
  | DeleteRangeRequest
  | TxnRequest
  | CompactionRequest
  | LeaseGrantRequest
  | LeaseRevokeRequest
  | AlarmRequest
  | LeaseCheckpointRequest
  /** etcd: DowngradeInfoSetRequest. '' ends a downgrade. */
  | { readonly type: 'downgradeInfo'; readonly target: string }
  | LoggedAuthRequest;

/** The result of applying a request: a client response, or an internal one. */
export type LoggedResponse = UnaryResponse | HeaderOnlyResponse<'leaseCheckpoint'>;

/** Whether the auth store handles this request. */
export function isLoggedAuth(request: LoggedRequest): request is LoggedAuthRequest {
  return request.type.startsWith('auth');
}

/** Whether the request is a read-only auth query, which only the member with the waiting client executes. */
export function isAuthQuery({ type }: LoggedRequest): boolean {
  return type === 'authUserGet' || type === 'authRoleGet' || type === 'authStatus';
}

/**
 * Removes a transaction's top-level ranges, as members without a waiting client do before executing it. If one of those ranges
 * fails (compacted or future revision, or permission denied), the transaction fails only on the member with the client, and the
 * members diverge, as they do in etcd 3.6.14 (etcd-io/etcd:server/etcdserver/server.go, removeNeedlessRangeReqs).
 */
export function withoutReads<R extends LoggedRequest>(request: R): R | TxnRequest {
  if (request.type !== 'txn') return request;
  const isRead = ({ type }: TxnOperation) => type === 'range';
  if (!request.success.some(isRead) && !request.failure.some(isRead)) return request;
  const others = (operations: readonly TxnOperation[]) => operations.filter((operation) => !isRead(operation));
  return { ...request, success: others(request.success), failure: others(request.failure) };
}

/** The requesting user, as resolved by the member that received the request. etcd: auth.AuthInfo. */
export interface AuthInfo {
  /** '' = anonymous. */
  readonly user: Bytes;
  /** The auth revision at that time; 0 = anonymous. */
  readonly revision: number;
}

export const ANONYMOUS: AuthInfo = { user: '', revision: 0 };
