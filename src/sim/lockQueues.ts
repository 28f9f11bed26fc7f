/**
 * Finds the locks and elections in a member's store. etcd has no such objects: a contender puts `NAME/LEASE_ID` under its lease in
 * a txn, and of all keys below `NAME/` the one with the lowest create revision wins.
 *
 * @see etcd-io/etcd:client/v3/concurrency/mutex.go, election.go
 */
import { assert, type Bytes, byText, formatHex, prefixEnd } from '../base/index.ts';
import { DEFAULT_RANGE_OPTIONS, type KeyValue, range } from '../engine/kv/index.ts';
import type { Member } from '../engine/server/index.ts';
import { type History, runAt } from './replayHistory.ts';
import type { SimTime } from './run/scenario.ts';

export interface LockQueue {
  readonly name: Bytes;
  /** By create revision, so the holder is first. `client` is 0 for a key that no contender's txn wrote. */
  readonly contenders: readonly { readonly kv: KeyValue; readonly client: number }[];
}

/** The queues just before `time`, sorted by name. Needs the whole journal. */
export function lockQueuesAt(history: History, ordinal: number, time: SimTime): readonly LockQueue[] {
  const member = runAt(history, time).hosts.get(ordinal)?.member;
  if (member === undefined) return [];
  const clients = contendersOf(history, sessionKeys(member), time);
  const names = new Set([...clients.keys()].map((key) => key.slice(0, key.lastIndexOf('/'))));
  return [...names].sort(byText).map((name) => {
    const found = range(member.kv, { ...DEFAULT_RANGE_OPTIONS, key: `${name}/`, rangeEnd: prefixEnd(`${name}/`) });
    assert(found.ok, 'the current revision can always be read');
    const kvs = [...found.value.kvs].sort((a, b) => a.createRevision - b.createRevision);
    return { name, contenders: kvs.map((kv) => ({ kv, client: clients.get(kv.key) ?? 0 })) };
  });
}

/** The keys that end in the id of their own lease. */
function sessionKeys({ leases }: Member): ReadonlySet<Bytes> {
  return new Set([...leases.byId.values()].flatMap(({ id, keys }) => [...keys].filter((key) => key.endsWith(`/${formatHex(id)}`))));
}

/** The client whose txn compared the key's create revision and put it. A service registry has similar keys, but uses plain puts. */
function contendersOf({ run }: History, keys: ReadonlySet<Bytes>, time: SimTime): ReadonlyMap<Bytes, number> {
  const { journal } = run.kernel;
  const clients = new Map<Bytes, number>();
  for (let order = journal.length - 1; order >= 0 && clients.size < keys.size; order--) {
    const entry = journal[order];
    if (entry === undefined || entry.at >= time || entry.action.type !== 'call') continue;
    const { request, client } = entry.action;
    if (request.type !== 'txn') continue;
    for (const { key, target } of request.compare) {
      const isContender = target === 'create' && keys.has(key) && request.success.some((op) => op.type === 'put' && op.key === key);
      if (isContender && !clients.has(key)) clients.set(key, client);
    }
  }
  return clients;
}
