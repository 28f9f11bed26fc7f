/**
 * Tests that a clone of a member shares no mutable state and that the digest covers every field. Fields are enumerated at run time,
 * so new ones are covered automatically.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { cloneMember, handleInput, type Member, memberDigest } from '../../../../src/engine/server/index.ts';
import { copyFlat, copyWith } from '../../../../src/engine/server/localState/clone.ts';
import {
  advanceTime,
  ask,
  type Cluster,
  call,
  createLedCluster,
  get,
  grant,
  heal,
  isolate,
  memberOf,
  must,
  put,
  watch,
} from '../cluster.ts';

/** Excluded fields: they have their own clone functions or are immutable. */
const OPAQUE_FIELDS: readonly string[] = ['config', 'raft', 'kv', 'leases', 'auth', 'membership'];

/** A leader that has just been isolated, with pending work in every part of its state. */
function busyCluster(): Cluster {
  const cluster = createLedCluster(3, { options: { autoCompaction: { mode: 'periodic', period: 3_600_000_000 } } });
  const leader = memberOf(cluster, 1);
  const [, second, third] = cluster.nodes.map(({ config }) => config.id);
  if (second === undefined || third === undefined) throw new Error('there are three members');
  for (const peer of [second, third]) handleInput(leader, { type: 'peer', peer, isConnected: true, roundTrip: 400 }, cluster.now);
  must(call(cluster, 1, { type: 'authUserAdd', name: 'root', password: 'pw', noPassword: false }), 'authUserAdd');
  must(call(cluster, 1, { type: 'authRoleAdd', name: 'root' }), 'authRoleAdd');
  must(call(cluster, 1, { type: 'authUserGrantRole', user: 'root', role: 'root' }), 'authUserGrantRole');
  const lease = grant(cluster, 1, 60);
  must(call(cluster, 1, put('k', 'v', { lease })), 'put');
  must(call(cluster, 1, { type: 'authEnable' }), 'authEnable');
  const { token } = must(call(cluster, 1, { type: 'authenticate', name: 'root', password: 'pw' }), 'authenticate');
  ask(cluster, 1, watch('k'), { token });
  must(call(cluster, 1, { type: 'compaction', revision: 2, physical: false }, token), 'compaction');
  advanceTime(cluster, 1_000_000);
  isolate(cluster, 1);
  ask(cluster, 1, put('k', 'w'), { token });
  ask(cluster, 1, get('k'), { token });
  ask(cluster, 1, { type: 'moveLeader', targetId: second }, { token });
  return cluster;
}

/** The member and the records that it consists of. */
function recordsOf(member: Member): ReadonlyMap<string, Record<string, unknown>> {
  // The fields that are not records are filtered out below.
  const own = member as unknown as Record<string, Record<string, unknown>>;
  const parts = Object.entries(own).filter(
    ([name, value]) => typeof value === 'object' && !Array.isArray(value) && !OPAQUE_FIELDS.includes(name),
  );
  return new Map([['member', own], ...parts]);
}

/** Changes a field, in place where possible. */
function change(record: Record<string, unknown>, field: string): void {
  const value = record[field];
  if (value instanceof Map) value.set('planted', 'planted');
  else if (value instanceof Set) value.add('planted');
  else if (Array.isArray(value)) value.push('planted');
  else record[field] = 'planted';
}

test('a change to any field of a clone leaves the original unchanged and alters the digest', () => {
  const member = memberOf(busyCluster(), 1);
  const before = memberDigest(member);
  const records = recordsOf(member);
  for (const [name, record] of records) {
    for (const field of Object.keys(record)) {
      if (name === 'member' && (OPAQUE_FIELDS.includes(field) || records.has(field))) continue;
      const copy = cloneMember(member);
      expect(memberDigest(copy)).toBe(before);
      change(recordsOf(copy).get(name) ?? {}, field);
      expect(memberDigest(copy), `a digest has ${name}.${field}`).not.toBe(before);
      expect(memberDigest(member), `a copy has a ${name}.${field} of its own`).toBe(before);
    }
  }
});

test('no part of a clone changes while the original continues', () => {
  const cluster = busyCluster();
  const member = memberOf(cluster, 1);
  const copy = cloneMember(member);
  const before = memberDigest(copy);
  const fresh = recordsOf(memberOf(createLedCluster(3), 1));
  for (const [name, record] of recordsOf(member)) expect(record, `something is in ${name}`).not.toEqual(fresh.get(name));
  heal(cluster);
  advanceTime(cluster, 10_000_000);
  for (let i = 0; i < 20; i++) ask(cluster, 1, put(`k${i}`, 'v'));
  advanceTime(cluster, 1_000_000);
  expect(memberDigest(member)).not.toBe(before);
  expect(memberDigest(copy)).toBe(before);
});

test('mutable state that a clone would share does not compile', () => {
  const list = [{ count: 0 }];
  const byName = new Map([['a', new Set([1])]]);
  const either: { readonly inner: { name: string } | undefined } = { inner: { name: 'a' } };
  // @ts-expect-error the records in the list
  expect(copyFlat({ list }).list[0]).toBe(list[0]);
  // @ts-expect-error the sets in the map
  expect(copyFlat({ byName }).byName.get('a')).toBe(byName.get('a'));
  // @ts-expect-error a record in a record, even if it need not be there
  expect(copyFlat({ either }).either.inner).toBe(either.inner);
  // @ts-expect-error a part without its copier
  expect(copyWith({ either }, {}).either.inner).toBe(either.inner);
  // @ts-expect-error a part whose copier is not enough
  const copier: (value: { readonly list: typeof list }) => { readonly list: typeof list } = copyFlat;
  expect(copier({ list }).list[0]).toBe(list[0]);
});
