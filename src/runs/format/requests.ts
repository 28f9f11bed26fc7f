/** Shapes of all API requests. A new request field does not compile until it is added here. */
import { ZERO_ID } from '../../base/index.ts';
import type { ApiRequest, Permission, SnapshotRequest, WatchRequest } from '../../engine/server/index.ts';
import { BYTES, NUMBER, TEXT } from '../notation/sharedShapes.ts';
import { list, named, optional, record, required, variants, withDefault } from '../validation/containers.ts';
import { flag, id64, integer, word } from '../validation/scalars.ts';
import type { Shape } from '../validation/shape.ts';
import { DELETE_RANGE, KV_DEFINITIONS, PUT, RANGE, TXN } from './kvRequests.ts';

const NO_FIELDS = record({});
const TEXTS = list(TEXT, { most: 100 });
const CALL = integer(1, Number.MAX_SAFE_INTEGER);
const byId = record({ id: required(id64) });
const byName = record({ name: required(BYTES) });
const byRole = record({ role: required(BYTES) });
const userAndRole = record({ user: required(BYTES), role: required(BYTES) });
const nameAndPassword = record({ name: required(BYTES), password: withDefault(BYTES, '') });

const PERMISSION: Shape<Permission> = record<Permission>({
  access: required(wordOrNumber('read', 'write', 'readwrite')),
  key: required(BYTES),
  rangeEnd: withDefault(BYTES, ''),
});

export const REQUEST = named('request', () =>
  variants<'type', ApiRequest>('type', {
    range: RANGE,
    put: PUT,
    deleteRange: DELETE_RANGE,
    txn: TXN,
    compaction: record({ revision: required(NUMBER), physical: withDefault(flag, false) }),
    watch: record<Omit<WatchRequest, 'type'>>({
      key: required(BYTES),
      rangeEnd: withDefault(BYTES, ''),
      startRevision: withDefault(NUMBER, 0),
      prevKv: withDefault(flag, false),
      progressNotify: withDefault(flag, false),
      noPut: withDefault(flag, false),
      noDelete: withDefault(flag, false),
      fragment: optional(flag),
    }),
    watchProgress: record({ watches: required(list(CALL, { most: 100_000 })) }),
    leaseGrant: record({ id: withDefault(id64, ZERO_ID), ttl: required(NUMBER) }),
    leaseRevoke: byId,
    leaseKeepAlive: byId,
    leaseTimeToLive: record({ id: required(id64), keys: withDefault(flag, false) }),
    leaseLeases: NO_FIELDS,
    memberList: record({ linearizable: withDefault(flag, true) }),
    memberAdd: record({ peerUrls: required(TEXTS), isLearner: withDefault(flag, false) }),
    memberRemove: byId,
    memberUpdate: record({ id: required(id64), peerUrls: required(TEXTS) }),
    memberPromote: byId,
    memberReplace: record({ id: required(id64), peerUrls: required(TEXTS) }),
    status: NO_FIELDS,
    hash: NO_FIELDS,
    hashKv: record({ revision: withDefault(NUMBER, 0) }),
    alarm: record({
      action: withDefault(word('get', 'activate', 'deactivate'), 'get'),
      memberId: withDefault(id64, ZERO_ID),
      alarm: withDefault(wordOrNumber('none', 'nospace', 'corrupt'), 'none'),
    }),
    defragment: NO_FIELDS,
    moveLeader: record({ targetId: required(id64) }),
    downgrade: record({ action: required(word('validate', 'enable', 'cancel')), version: withDefault(TEXT, '') }),
    snapshot: record<Omit<SnapshotRequest, 'type'>>({ isWhole: optional(flag, 'Whether it is for etcd’s own client') }),
    authEnable: NO_FIELDS,
    authDisable: NO_FIELDS,
    authStatus: NO_FIELDS,
    authenticate: nameAndPassword,
    authUserAdd: record({ name: required(BYTES), password: withDefault(BYTES, ''), noPassword: withDefault(flag, false) }),
    authUserGet: byName,
    authUserList: NO_FIELDS,
    authUserDelete: byName,
    authUserChangePassword: nameAndPassword,
    authUserGrantRole: userAndRole,
    authUserRevokeRole: userAndRole,
    authRoleAdd: byName,
    authRoleGet: byRole,
    authRoleList: NO_FIELDS,
    authRoleDelete: byRole,
    authRoleGrantPermission: record({ name: required(BYTES), permission: optional(PERMISSION) }),
    authRoleRevokePermission: record({ role: required(BYTES), key: required(BYTES), rangeEnd: withDefault(BYTES, '') }),
    inspect: NO_FIELDS,
    health: record({
      page: required(word('health', 'livez', 'readyz')),
      part: optional(TEXT),
      excluded: withDefault(TEXTS, []),
      serializable: withDefault(flag, false),
    }),
  }),
);

export const REQUEST_DEFINITIONS = [REQUEST, ...KV_DEFINITIONS];

/** An enum by name, or by number: etcd preserves values that it has no name for. */
function wordOrNumber<const W extends string>(...words: readonly W[]): Shape<W | number> {
  const one = word(...words);
  return {
    check: (json, context) => (Number.isSafeInteger(json) ? undefined : one.check(json, context)),
    read: (json) => json as W | number, // as checked
    write: (value) => value,
    schema: { anyOf: [one.schema, NUMBER.schema] },
  };
}
