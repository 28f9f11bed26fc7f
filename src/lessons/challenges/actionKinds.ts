/** Classifies actions by the kinds that a challenge can allow. A request is classified by its content, never by its label. */
import type { ActionKind } from '../../runs/index.ts';
import type { Action, CallAction, Fault } from '../../sim/index.ts';

type Request = CallAction['request'];

const FAULT_KINDS: Readonly<Record<Fault['type'], ActionKind>> = {
  crash: 'stop',
  shutdown: 'stop',
  restart: 'start',
  startExisting: 'start',
  restore: 'start',
  pause: 'pause',
  resume: 'pause',
  electionTimeout: 'timeout',
  timeoutFirst: 'first',
  wipe: 'wipe',
  forceNewCluster: 'forceNewCluster',
  cut: 'cut',
  heal: 'heal',
  healMessages: 'heal',
  slow: 'slow',
  dropMessage: 'messages',
  delayMessage: 'messages',
  duplicateMessage: 'messages',
  dropNext: 'messages',
  drop: 'messages',
  hold: 'messages',
  release: 'messages',
  loss: 'messages',
  duplicate: 'messages',
  reorder: 'messages',
  disk: 'disk',
  clock: 'clock',
  pauseClient: 'clients',
  resumeClient: 'clients',
  isolateClient: 'clients',
  rejoinClient: 'clients',
  workload: 'workload',
};

const REQUEST_KINDS: Readonly<Record<Request['type'], ActionKind | 'read'>> = {
  range: 'read',
  watch: 'read',
  watchProgress: 'read',
  put: 'write',
  deleteRange: 'write',
  txn: 'write',
  leaseGrant: 'lease',
  leaseRevoke: 'lease',
  leaseKeepAlive: 'lease',
  leaseTimeToLive: 'read',
  leaseLeases: 'read',
  compaction: 'maintenance',
  defragment: 'maintenance',
  alarm: 'maintenance',
  downgrade: 'maintenance',
  status: 'read',
  hash: 'read',
  hashKv: 'read',
  snapshot: 'read',
  inspect: 'read',
  health: 'read',
  memberList: 'read',
  memberAdd: 'member',
  memberRemove: 'member',
  memberUpdate: 'member',
  memberPromote: 'member',
  memberReplace: 'member',
  moveLeader: 'moveLeader',
  authenticate: 'read',
  authStatus: 'read',
  authUserGet: 'read',
  authUserList: 'read',
  authRoleGet: 'read',
  authRoleList: 'read',
  authEnable: 'auth',
  authDisable: 'auth',
  authUserAdd: 'auth',
  authUserDelete: 'auth',
  authUserChangePassword: 'auth',
  authUserGrantRole: 'auth',
  authUserRevokeRole: 'auth',
  authRoleAdd: 'auth',
  authRoleDelete: 'auth',
  authRoleGrantPermission: 'auth',
  authRoleRevokePermission: 'auth',
};

/** `read` is always allowed. Undefined for a request that etcd does not have. */
export function kindOf(action: Action): ActionKind | 'read' | undefined {
  if (action.type === 'cancel') return 'read';
  if (action.type !== 'call') return FAULT_KINDS[action.type];
  const { request } = action;
  if (!Object.hasOwn(REQUEST_KINDS, request.type)) return undefined;
  return onlyReads(request) ? 'read' : REQUEST_KINDS[request.type];
}

/** The kind of the first of these actions that is not allowed. */
export function forbiddenKind(allowed: readonly ActionKind[], actions: readonly Action[]): ActionKind | undefined {
  return actions.map(kindOf).find((kind): kind is ActionKind => kind !== undefined && kind !== 'read' && !allowed.includes(kind));
}

function onlyReads(request: Request): boolean {
  if (request.type === 'alarm') return request.action === 'get';
  return (
    request.type === 'txn' && [request.success, request.failure].every((branch) => branch?.every(({ type }) => type === 'range'))
  );
}
