/** API error codes with their gRPC statuses and etcd's exact messages (etcd-io/etcd:api/v3rpc/rpctypes/error.go). */
import type { Bytes } from '../../../base/index.ts';

/** gRPC status names. */
export type GrpcCode =
  | 'Canceled'
  | 'Unknown'
  | 'InvalidArgument'
  | 'DeadlineExceeded'
  | 'NotFound'
  | 'AlreadyExists'
  | 'PermissionDenied'
  | 'ResourceExhausted'
  | 'FailedPrecondition'
  | 'Aborted'
  | 'OutOfRange'
  | 'Unimplemented'
  | 'Internal'
  | 'Unavailable'
  | 'DataLoss'
  | 'Unauthenticated';

/** The ways in which a call can be rejected or fail. {@link describeApiError} maps a code to its message. */
export type ApiErrorCode =
  | 'emptyKey'
  | 'valueProvided'
  | 'leaseProvided'
  | 'invalidSortOption'
  | 'keyNotFound'
  | 'leaseNotFound'
  | 'compacted'
  | 'futureRevision'
  | 'noLeader'
  | 'leaderChanged'
  | 'stopped'
  | 'timeout'
  | 'timeoutDueToLeaderFail'
  | 'timeoutDueToConnectionLost'
  | 'tooManyRequests'
  | 'requestTooLarge'
  /** The message exceeds the sender's or the receiver's size limit. */
  | 'sentTooLarge'
  | 'receivedTooLarge'
  | 'deadlineExceeded'
  | 'canceled'
  | 'tooManyOperations'
  | 'duplicateKey'
  | 'invalidClientApiVersion'
  | 'leaseExists'
  | 'leaseTtlTooLarge'
  | 'notPrimaryLessor'
  | 'noSpace'
  | 'corrupt'
  | 'timeoutWaitAppliedIndex'
  | 'timeoutLeaderTransfer'
  | 'requestCanceled'
  | 'watchCanceled'
  | 'notLeader'
  | 'badLeaderTransferee'
  | 'notCapable'
  | 'learnerNotSupported'
  | 'unhealthyCluster'
  | 'notEnoughStartedMembers'
  | 'memberNotFound'
  | 'memberExists'
  | 'peerUrlExists'
  | 'badMemberUrls'
  | 'memberNotLearner'
  | 'learnerNotReady'
  | 'tooManyLearners'
  | 'clusterIdMismatch'
  | 'rootUserMissing'
  | 'rootRoleMissing'
  | 'userExists'
  | 'userEmpty'
  | 'userNotFound'
  | 'roleExists'
  | 'roleEmpty'
  | 'roleNotFound'
  | 'roleNotGranted'
  | 'permissionNotGranted'
  | 'permissionNotGiven'
  | 'authFailed'
  /** A password was given for a user who has none. */
  | 'passwordNotUsed'
  | 'passwordTooLong'
  | 'authNotEnabled'
  | 'invalidAuthManagement'
  | 'invalidAuthToken'
  | 'authRevisionOld'
  | 'permissionDenied'
  | 'downgradeVersionFormat'
  | 'downgradeVersionInvalid'
  | 'clusterVersionUnavailable'
  | 'downgradeInProgress'
  | 'noDowngradeInProgress'
  /** The downgrade action is not validate, enable or cancel. */
  | 'unknownMethod'
  /** The leader dropped the proposal, for example during a leadership transfer. */
  | 'proposalDropped'
  /** The member's process exited during the call. */
  | 'connectionLost'
  /** The client closed the connection after a keepalive timeout. */
  | 'connectionSilent'
  /** The deadline expired before the connection was established, because the member's process is paused. */
  | 'connectionPending'
  /** No process listens at the address. Only reported for calls that do not retry. */
  | 'connectionRefused'
  /** An error from a real etcd that has no code here; `grpc` and `text` hold its status and message. */
  | 'foreign';

export interface ApiError {
  readonly code: ApiErrorCode;
  /** For `sentTooLarge` and `receivedTooLarge`: the message size and the limit, in bytes. */
  readonly size?: number;
  readonly limit?: number;
  /** For `foreign` only. */
  readonly grpc?: GrpcCode;
  readonly text?: Bytes;
}

/** The gRPC status of each error and the message that etcd's client library reports. */
const ERROR_MESSAGES: Readonly<
  Record<Exclude<ApiErrorCode, 'sentTooLarge' | 'receivedTooLarge' | 'foreign'>, readonly [GrpcCode, string]>
> = {
  emptyKey: ['InvalidArgument', 'etcdserver: key is not provided'],
  valueProvided: ['InvalidArgument', 'etcdserver: value is provided'],
  leaseProvided: ['InvalidArgument', 'etcdserver: lease is provided'],
  invalidSortOption: ['InvalidArgument', 'etcdserver: invalid sort option'],
  keyNotFound: ['InvalidArgument', 'etcdserver: key not found'],
  leaseNotFound: ['NotFound', 'etcdserver: requested lease not found'],
  compacted: ['OutOfRange', 'etcdserver: mvcc: required revision has been compacted'],
  futureRevision: ['OutOfRange', 'etcdserver: mvcc: required revision is a future revision'],
  noLeader: ['Unavailable', 'etcdserver: no leader'],
  leaderChanged: ['Unavailable', 'etcdserver: leader changed'],
  stopped: ['Unavailable', 'etcdserver: server stopped'],
  timeout: ['Unavailable', 'etcdserver: request timed out'],
  timeoutDueToLeaderFail: ['Unavailable', 'etcdserver: request timed out, possibly due to previous leader failure'],
  timeoutDueToConnectionLost: ['Unavailable', 'etcdserver: request timed out, possibly due to connection lost'],
  tooManyRequests: ['Unknown', 'etcdserver: too many requests'],
  requestTooLarge: ['InvalidArgument', 'etcdserver: request is too large'],
  deadlineExceeded: ['DeadlineExceeded', 'context deadline exceeded'],
  canceled: ['Canceled', 'context canceled'],
  tooManyOperations: ['InvalidArgument', 'etcdserver: too many operations in txn request'],
  duplicateKey: ['InvalidArgument', 'etcdserver: duplicate key given in txn request'],
  invalidClientApiVersion: ['InvalidArgument', 'etcdserver: invalid client api version'],
  leaseExists: ['FailedPrecondition', 'etcdserver: lease already exists'],
  leaseTtlTooLarge: ['OutOfRange', 'etcdserver: too large lease TTL'],
  notPrimaryLessor: ['Unknown', 'not a primary lessor'],
  noSpace: ['ResourceExhausted', 'etcdserver: mvcc: database space exceeded'],
  corrupt: ['DataLoss', 'etcdserver: corrupt cluster'],
  timeoutWaitAppliedIndex: ['Unavailable', 'etcdserver: request timed out, waiting for the applied index took too long'],
  timeoutLeaderTransfer: [
    'Unknown',
    'rpc error: code = Unknown desc = etcdserver: request timed out, leader transfer took too long',
  ],
  requestCanceled: ['Canceled', 'etcdserver: request canceled'],
  watchCanceled: ['Canceled', 'etcdserver: watch canceled'],
  notLeader: ['FailedPrecondition', 'etcdserver: not leader'],
  badLeaderTransferee: ['FailedPrecondition', 'etcdserver: bad leader transferee'],
  notCapable: ['FailedPrecondition', 'etcdserver: not capable'],
  learnerNotSupported: ['FailedPrecondition', 'etcdserver: rpc not supported for learner'],
  unhealthyCluster: ['Unavailable', 'etcdserver: unhealthy cluster'],
  notEnoughStartedMembers: ['Unknown', 'etcdserver: re-configuration failed due to not enough started members'],
  memberNotFound: ['NotFound', 'etcdserver: member not found'],
  memberExists: ['FailedPrecondition', 'etcdserver: member ID already exist'],
  peerUrlExists: ['FailedPrecondition', 'etcdserver: Peer URLs already exists'],
  badMemberUrls: ['InvalidArgument', 'etcdserver: given member URLs are invalid'],
  memberNotLearner: ['FailedPrecondition', 'etcdserver: can only promote a learner member'],
  learnerNotReady: ['FailedPrecondition', 'etcdserver: can only promote a learner member which is in sync with leader'],
  tooManyLearners: ['FailedPrecondition', 'etcdserver: too many learner members in cluster'],
  clusterIdMismatch: ['FailedPrecondition', 'etcdserver: cluster ID mismatch'],
  rootUserMissing: ['FailedPrecondition', 'etcdserver: root user does not exist'],
  rootRoleMissing: ['FailedPrecondition', 'etcdserver: root user does not have root role'],
  userExists: ['FailedPrecondition', 'etcdserver: user name already exists'],
  userEmpty: ['InvalidArgument', 'etcdserver: user name is empty'],
  userNotFound: ['FailedPrecondition', 'etcdserver: user name not found'],
  roleExists: ['FailedPrecondition', 'etcdserver: role name already exists'],
  roleEmpty: ['InvalidArgument', 'etcdserver: role name is empty'],
  roleNotFound: ['FailedPrecondition', 'etcdserver: role name not found'],
  roleNotGranted: ['FailedPrecondition', 'etcdserver: role is not granted to the user'],
  permissionNotGranted: ['FailedPrecondition', 'etcdserver: permission is not granted to the role'],
  permissionNotGiven: ['InvalidArgument', 'etcdserver: permission not given'],
  authFailed: ['InvalidArgument', 'etcdserver: authentication failed, invalid user ID or password'],
  passwordNotUsed: [
    'Unknown',
    'rpc error: code = Unknown desc = auth: authentication failed, password was given for no password user',
  ],
  passwordTooLong: ['Unknown', 'rpc error: code = Unknown desc = bcrypt: password length exceeds 72 bytes'],
  authNotEnabled: ['FailedPrecondition', 'etcdserver: authentication is not enabled'],
  invalidAuthManagement: ['InvalidArgument', 'etcdserver: invalid auth management'],
  invalidAuthToken: ['Unauthenticated', 'etcdserver: invalid auth token'],
  authRevisionOld: ['InvalidArgument', 'etcdserver: revision of auth store is old'],
  permissionDenied: ['PermissionDenied', 'etcdserver: permission denied'],
  downgradeVersionFormat: ['InvalidArgument', 'etcdserver: wrong downgrade target version format'],
  downgradeVersionInvalid: ['InvalidArgument', 'etcdserver: invalid downgrade target version'],
  clusterVersionUnavailable: ['FailedPrecondition', 'etcdserver: cluster version not found during downgrade'],
  downgradeInProgress: ['FailedPrecondition', 'etcdserver: cluster has a downgrade job in progress'],
  noDowngradeInProgress: ['FailedPrecondition', 'etcdserver: no inflight downgrade job'],
  unknownMethod: ['Unknown', 'rpc error: code = Unknown desc = etcdserver: unknown method'],
  proposalDropped: ['Unknown', 'rpc error: code = Unknown desc = raft proposal dropped'],
  connectionLost: ['Unavailable', 'rpc error: code = Unavailable desc = error reading from server: EOF'],
  connectionSilent: ['Unavailable', 'rpc error: code = Unavailable desc = keepalive ping failed to receive ACK within timeout'],
  connectionPending: ['DeadlineExceeded', 'context deadline exceeded while waiting for connections to become ready'],
  connectionRefused: ['Unavailable', 'rpc error: code = Unavailable desc = connection error: connection refused'],
};

const EXHAUSTED = 'rpc error: code = ResourceExhausted desc = ';

/** Returns an error's gRPC status and the message that etcd's client library reports. */
export function describeApiError(error: ApiError): { readonly grpc: GrpcCode; readonly text: Bytes } {
  const { code, size, limit } = error;
  switch (code) {
    case 'sentTooLarge':
      return { grpc: 'ResourceExhausted', text: `${EXHAUSTED}trying to send message larger than max (${size} vs. ${limit})` };
    case 'receivedTooLarge':
      return { grpc: 'ResourceExhausted', text: `${EXHAUSTED}grpc: received message larger than max (${size} vs. ${limit})` };
    case 'foreign':
      return { grpc: error.grpc ?? 'Unknown', text: error.text ?? '' };
    default: {
      const [grpc, text] = ERROR_MESSAGES[code];
      return { grpc, text };
    }
  }
}

/** Maps a gRPC status and message back to an {@link ApiError}. @param text the message as sent on the wire */
export function parseApiError(grpc: GrpcCode, text: Bytes): ApiError {
  for (const [code, [, known]] of Object.entries(ERROR_MESSAGES)) {
    if (stripStatusPrefix(known) === text) return { code: code as ApiErrorCode }; // a key of the table
  }
  return { code: 'foreign', grpc, text: `rpc error: code = ${grpc} desc = ${text}` };
}

/** Strips the `rpc error: code = … desc = ` prefix that the client library adds to some messages. The wire has no such prefix. */
export function stripStatusPrefix(text: Bytes): Bytes {
  return text.replace(/^rpc error: code = \w+ desc = /, '');
}
