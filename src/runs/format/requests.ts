/** Shapes of all API requests. A new request field does not compile until it is added here. */
import { ZERO_ID } from '../../base/index.ts';
import type { ApiRequest, Permission, SnapshotRequest, WatchRequest } from '../../engine/server/index.ts';
import { list, named, needed, perhaps, record, usually, variants } from '../shape/containers.ts';
import type { Shape } from '../shape/shape.ts';
import { flag, id64, integer, word } from '../shape/values.ts';
import { DELETE_RANGE, KV_DEFINITIONS, PUT, RANGE, TXN } from './kvRequests.ts';
import { BYTES, NUMBER, TEXT } from './units.ts';

const NOTHING = record({});
const TEXTS = list(TEXT, { most: 100 });
const CALL = integer(1, Number.MAX_SAFE_INTEGER);
const byId = record({ id: needed(id64) });
const byName = record({ name: needed(BYTES) });
const byRole = record({ role: needed(BYTES) });
const userAndRole = record({ user: needed(BYTES), role: needed(BYTES) });
const nameAndPassword = record({ name: needed(BYTES), password: usually(BYTES, '') });

const PERMISSION: Shape<Permission> = record<Permission>({
  access: needed(wordOrNumber('read', 'write', 'readwrite')),
  key: needed(BYTES),
  rangeEnd: usually(BYTES, ''),
});

export const REQUEST = named('request', () =>
  variants<'type', ApiRequest>('type', {
    range: RANGE,
    put: PUT,
    deleteRange: DELETE_RANGE,
    txn: TXN,
    compaction: record({ revision: needed(NUMBER), physical: usually(flag, false) }),
    watch: record<Omit<WatchRequest, 'type'>>({
      key: needed(BYTES),
      rangeEnd: usually(BYTES, ''),
      startRevision: usually(NUMBER, 0),
      prevKv: usually(flag, false),
      progressNotify: usually(flag, false),
      noPut: usually(flag, false),
      noDelete: usually(flag, false),
      fragment: perhaps(flag),
    }),
    watchProgress: record({ watches: needed(list(CALL, { most: 100_000 })) }),
    leaseGrant: record({ id: usually(id64, ZERO_ID), ttl: needed(NUMBER) }),
    leaseRevoke: byId,
    leaseKeepAlive: byId,
    leaseTimeToLive: record({ id: needed(id64), keys: usually(flag, false) }),
    leaseLeases: NOTHING,
    memberList: record({ linearizable: usually(flag, true) }),
    memberAdd: record({ peerUrls: needed(TEXTS), isLearner: usually(flag, false) }),
    memberRemove: byId,
    memberUpdate: record({ id: needed(id64), peerUrls: needed(TEXTS) }),
    memberPromote: byId,
    memberReplace: record({ id: needed(id64), peerUrls: needed(TEXTS) }),
    status: NOTHING,
    hash: NOTHING,
    hashKv: record({ revision: usually(NUMBER, 0) }),
    alarm: record({
      action: usually(word('get', 'activate', 'deactivate'), 'get'),
      memberId: usually(id64, ZERO_ID),
      alarm: usually(wordOrNumber('none', 'nospace', 'corrupt'), 'none'),
    }),
    defragment: NOTHING,
    moveLeader: record({ targetId: needed(id64) }),
    downgrade: record({ action: needed(word('validate', 'enable', 'cancel')), version: usually(TEXT, '') }),
    snapshot: record<Omit<SnapshotRequest, 'type'>>({ isWhole: perhaps(flag, 'Whether it is for etcd’s own client') }),
    authEnable: NOTHING,
    authDisable: NOTHING,
    authStatus: NOTHING,
    authenticate: nameAndPassword,
    authUserAdd: record({ name: needed(BYTES), password: usually(BYTES, ''), noPassword: usually(flag, false) }),
    authUserGet: byName,
    authUserList: NOTHING,
    authUserDelete: byName,
    authUserChangePassword: nameAndPassword,
    authUserGrantRole: userAndRole,
    authUserRevokeRole: userAndRole,
    authRoleAdd: byName,
    authRoleGet: byRole,
    authRoleList: NOTHING,
    authRoleDelete: byRole,
    authRoleGrantPermission: record({ name: needed(BYTES), permission: perhaps(PERMISSION) }),
    authRoleRevokePermission: record({ role: needed(BYTES), key: needed(BYTES), rangeEnd: usually(BYTES, '') }),
    inspect: NOTHING,
    health: record({
      page: needed(word('health', 'livez', 'readyz')),
      part: perhaps(TEXT),
      excluded: usually(TEXTS, []),
      serializable: usually(flag, false),
    }),
  }),
);

export const REQUEST_DEFINITIONS = [REQUEST, ...KV_DEFINITIONS];

/** An enum by name, or by number: etcd preserves values that it has no name for. */
function wordOrNumber<const W extends string>(...words: readonly W[]): Shape<W | number> {
  const one = word(...words);
  return {
    check: (json, spot) => (Number.isSafeInteger(json) ? undefined : one.check(json, spot)),
    read: (json) => json as W | number, // as checked
    write: (value) => value,
    schema: { anyOf: [one.schema, NUMBER.schema] },
  };
}
