/**
 * Compares message sizes with the `request stats` logged by a real etcd 3.6.14. tests/console/protobufCodec.test.ts covers all
 * message types.
 */
import { expect, test } from 'vitest';
import { type Id64, toId64 } from '../../../../src/base/index.ts';
import { headerOnlySize, operationSize, requestSize, responseSize } from '../../../../src/engine/server/codec/messageSize.ts';
import type { ResponseHeader } from '../../../../src/engine/server/index.ts';
import { del, get, put } from '../cluster.ts';

const HEADER: ResponseHeader = {
  clusterId: toId64(16093773063307364880n),
  memberId: toId64(7254984457005631914n),
  revision: 5,
  raftTerm: 2,
};

test('sizes match a real etcd’s log', () => {
  expect(requestSize(put('a', '1'))).toBe(6);
  expect(requestSize(put('x', '', { ignoreValue: true }))).toBe(5);
  expect(requestSize(put('la', '1', { lease: '09aaa2112d053e08' as Id64 }))).toBe(17);
  expect(requestSize(put('k10', 'x'.repeat(2000)))).toBe(2008);
  expect(requestSize(get('a', { revision: 99 }))).toBe(5);
  expect(requestSize({ ...del('foo'), prevKv: true })).toBe(7);
  const failure = [put('w', 'w\xc3\xa9\t', { prevKv: true }), { ...del('a', 'b'), prevKv: true }];
  expect(failure.reduce((sum, operation) => sum + operationSize(operation), 0)).toBe(23);
  expect(responseSize({ type: 'put', header: HEADER, prevKv: undefined })).toBe(27);
  expect(responseSize({ type: 'range', header: HEADER, kvs: [], more: false, count: 0 })).toBe(27);
  expect(headerOnlySize(HEADER)).toBe(27);
  const pair = { key: 'p', createRevision: 67, modRevision: 67, version: 1, value: '1', lease: toId64(0) };
  expect(responseSize({ type: 'range', header: HEADER, kvs: [pair], more: false, count: 1 })).toBe(43);
  // As returned by the store. etcd logs `range_response_count:1 size:22` for a longer pair.
  expect(responseSize({ type: 'range', header: HEADER, kvs: [pair], more: false, count: 1 }, false)).toBe(20);
});
