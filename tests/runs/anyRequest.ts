/**
 * Arbitrary API requests. They are derived from the API's types and not from the format, so a field that the format lacks is
 * caught.
 */
import * as fc from 'fast-check';
import type { Bytes, Id64 } from '../../src/base/index.ts';
import type { AlarmType, ApiRequest, Compare, Permission, TxnOperation } from '../../src/engine/server/index.ts';

type Type = ApiRequest['type'];
type RequestOf<Name extends Type> = Extract<ApiRequest, { readonly type: Name }>;

/** Usually text, sometimes invalid UTF-8. */
export const anyBytes: fc.Arbitrary<Bytes> = fc.oneof(
  { weight: 4, arbitrary: fc.constantFrom('name', 'color', '/cron/jobs/job1', 'a b', '', '\0', '"\\\n', 'Z\xc3\xbcrich') },
  {
    weight: 1,
    arbitrary: fc.array(fc.integer({ min: 0, max: 255 }), { maxLength: 6 }).map((codes) => String.fromCharCode(...codes)),
  },
);
export const anyText = fc.oneof(
  fc.constantFrom('put name etcd', '', '日志', '“quoted”'),
  fc.string({ unit: 'grapheme', maxLength: 12 }),
);
const anyId: fc.Arbitrary<Id64> = fc
  .oneof({ weight: 1, arbitrary: fc.constant(0n) }, { weight: 2, arbitrary: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }) })
  .map((id) => id.toString(16).padStart(16, '0') as Id64); // 16 hex digits
const number = fc.oneof({ weight: 3, arbitrary: fc.constantFrom(0, 1, 7) }, { weight: 1, arbitrary: fc.maxSafeInteger() });
const flag = fc.boolean();
const urls = fc.array(fc.constantFrom('http://n6:2380', 'http://n7:2380', ''), { maxLength: 2 });

const empty = <Name extends Type>(type: Name) => fc.record({ type: fc.constant(type) });
const byId = <Name extends Type>(type: Name) => fc.record({ type: fc.constant(type), id: anyId });
const byName = <Name extends Type>(type: Name) => fc.record({ type: fc.constant(type), name: anyBytes });
const byRole = <Name extends Type>(type: Name) => fc.record({ type: fc.constant(type), role: anyBytes });

const put = fc.record({
  type: fc.constant('put' as const),
  key: anyBytes,
  value: anyBytes,
  lease: anyId,
  prevKv: flag,
  ignoreValue: flag,
  ignoreLease: flag,
});
const range = fc.record({
  type: fc.constant('range' as const),
  key: anyBytes,
  rangeEnd: anyBytes,
  limit: number,
  revision: number,
  sortOrder: fc.constantFrom('none' as const, 'ascend' as const, 'descend' as const),
  sortTarget: fc.constantFrom('key' as const, 'version' as const, 'create' as const, 'mod' as const, 'value' as const),
  serializable: flag,
  keysOnly: flag,
  countOnly: flag,
  minModRevision: number,
  maxModRevision: number,
  minCreateRevision: number,
  maxCreateRevision: number,
});
const deleteRange = fc.record({ type: fc.constant('deleteRange' as const), key: anyBytes, rangeEnd: anyBytes, prevKv: flag });

const condition = {
  key: anyBytes,
  rangeEnd: anyBytes,
  result: fc.constantFrom('equal' as const, 'greater' as const, 'less' as const, 'notEqual' as const),
};
const compare: fc.Arbitrary<Compare> = fc.oneof(
  fc.record({ ...condition, target: fc.constant('version' as const), version: number }),
  fc.record({ ...condition, target: fc.constant('create' as const), createRevision: number }),
  fc.record({ ...condition, target: fc.constant('mod' as const), modRevision: number }),
  fc.record({ ...condition, target: fc.constant('value' as const), value: anyBytes }),
  fc.record({ ...condition, target: fc.constant('lease' as const), lease: anyId }),
);
const txn: fc.Arbitrary<RequestOf<'txn'>> = fc.letrec<{ txn: RequestOf<'txn'>; operations: TxnOperation[] }>((tie) => ({
  operations: fc.array(
    fc.oneof({ maxDepth: 3 }, put, range, deleteRange, fc.record({ type: fc.constant('empty' as const) }), tie('txn')),
    { maxLength: 2 },
  ),
  txn: fc.record({
    type: fc.constant('txn' as const),
    compare: fc.array(compare, { maxLength: 2 }),
    success: tie('operations'),
    failure: tie('operations'),
  }),
})).txn;

const permission: fc.Arbitrary<Permission> = fc.record({
  access: fc.constantFrom('read' as const, 'write' as const, 'readwrite' as const, 9),
  key: anyBytes,
  rangeEnd: anyBytes,
});

/** One generator for each request type; a new type must be added here. */
const REQUESTS: { readonly [Name in Type]: fc.Arbitrary<RequestOf<Name>> } = {
  put,
  range,
  deleteRange,
  txn,
  compaction: fc.record({ type: fc.constant('compaction'), revision: number, physical: flag }),
  watch: fc.record(
    {
      type: fc.constant('watch'),
      key: anyBytes,
      rangeEnd: anyBytes,
      startRevision: number,
      prevKv: flag,
      progressNotify: flag,
      noPut: flag,
      noDelete: flag,
      fragment: flag,
    },
    { requiredKeys: ['type', 'key', 'rangeEnd', 'startRevision', 'prevKv', 'progressNotify', 'noPut', 'noDelete'] },
  ),
  watchProgress: fc.record({
    type: fc.constant('watchProgress'),
    watches: fc.array(fc.integer({ min: 1, max: 99 }), { maxLength: 3 }),
  }),
  leaseGrant: fc.record({ type: fc.constant('leaseGrant'), id: anyId, ttl: number }),
  leaseRevoke: byId('leaseRevoke'),
  leaseKeepAlive: byId('leaseKeepAlive'),
  leaseTimeToLive: fc.record({ type: fc.constant('leaseTimeToLive'), id: anyId, keys: flag }),
  leaseLeases: empty('leaseLeases'),
  memberList: fc.record({ type: fc.constant('memberList'), linearizable: flag }),
  memberAdd: fc.record({ type: fc.constant('memberAdd'), peerUrls: urls, isLearner: flag }),
  memberRemove: byId('memberRemove'),
  memberUpdate: fc.record({ type: fc.constant('memberUpdate'), id: anyId, peerUrls: urls }),
  memberPromote: byId('memberPromote'),
  memberReplace: fc.record({ type: fc.constant('memberReplace'), id: anyId, peerUrls: urls }),
  status: empty('status'),
  hash: empty('hash'),
  hashKv: fc.record({ type: fc.constant('hashKv'), revision: number }),
  alarm: fc.record({
    type: fc.constant('alarm'),
    action: fc.constantFrom('get', 'activate', 'deactivate'),
    memberId: anyId,
    alarm: fc.constantFrom<AlarmType[]>('none', 'nospace', 'corrupt', 7),
  }),
  defragment: empty('defragment'),
  moveLeader: fc.record({ type: fc.constant('moveLeader'), targetId: anyId }),
  downgrade: fc.record({
    type: fc.constant('downgrade'),
    action: fc.constantFrom('validate', 'enable', 'cancel'),
    version: fc.constantFrom('3.5', '3.5.0', ''),
  }),
  snapshot: empty('snapshot'),
  authEnable: empty('authEnable'),
  authDisable: empty('authDisable'),
  authStatus: empty('authStatus'),
  authenticate: fc.record({ type: fc.constant('authenticate'), name: anyBytes, password: anyBytes }),
  authUserAdd: fc.record({ type: fc.constant('authUserAdd'), name: anyBytes, password: anyBytes, noPassword: flag }),
  authUserGet: byName('authUserGet'),
  authUserList: empty('authUserList'),
  authUserDelete: byName('authUserDelete'),
  authUserChangePassword: fc.record({ type: fc.constant('authUserChangePassword'), name: anyBytes, password: anyBytes }),
  authUserGrantRole: fc.record({ type: fc.constant('authUserGrantRole'), user: anyBytes, role: anyBytes }),
  authUserRevokeRole: fc.record({ type: fc.constant('authUserRevokeRole'), user: anyBytes, role: anyBytes }),
  authRoleAdd: byName('authRoleAdd'),
  authRoleGet: byRole('authRoleGet'),
  authRoleList: empty('authRoleList'),
  authRoleDelete: byRole('authRoleDelete'),
  authRoleGrantPermission: fc.record({
    type: fc.constant('authRoleGrantPermission'),
    name: anyBytes,
    permission: fc.option(permission, { nil: undefined }),
  }),
  authRoleRevokePermission: fc.record({
    type: fc.constant('authRoleRevokePermission'),
    role: anyBytes,
    key: anyBytes,
    rangeEnd: anyBytes,
  }),
  inspect: empty('inspect'),
  health: fc.record({
    type: fc.constant('health'),
    page: fc.constantFrom('health', 'livez', 'readyz'),
    part: fc.option(anyText, { nil: undefined }),
    excluded: fc.array(anyText, { maxLength: 2 }),
    serializable: flag,
  }),
};

export const anyRequest: fc.Arbitrary<ApiRequest> = fc.oneof(
  { weight: 10, arbitrary: put },
  ...Object.values(REQUESTS).map((arbitrary) => ({ weight: 1, arbitrary: arbitrary as fc.Arbitrary<ApiRequest> })), // each is one
);
