// Tests the protobuf codec: bytes from a real etcdctl round-trip, and arbitrary input is decoded or rejected without throwing.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hexEncode, toId64, ZERO_ID } from '../../src/base/index.ts';
import { decode } from '../../src/engine/server/codec/decode.ts';
import type { ProtoMessage } from '../../src/engine/server/codec/descriptor.ts';
import { encode, sizeOf } from '../../src/engine/server/codec/encode.ts';
import type { RpcResponse } from '../../src/engine/server/codec/messages.ts';
import { REQUESTS, RESPONSES, WatchRequest } from '../../src/engine/server/codec/messages.ts';
import { scaled } from '../scale.ts';
import { anyMessage } from './anyMessage.ts';

const TYPES: Readonly<Record<string, ProtoMessage<RpcResponse>>> = {
  put: RESPONSES.put,
  get: RESPONSES.range,
  del: RESPONSES.deleteRange,
  txn: RESPONSES.txn,
};

test('bytes printed by etcdctl round-trip', () => {
  const path = new URL('../recorded/etcdctl/golden/protobuf.json', import.meta.url);
  const golden = JSON.parse(readFileSync(path, 'utf8')) as readonly { readonly args?: readonly string[]; readonly hex?: string }[];
  const known = golden.flatMap(({ args, hex }) => {
    const type = TYPES[args?.[0] ?? ''];
    return type === undefined || hex === undefined || hex === '' ? [] : [{ type, hex }];
  });
  expect(known.length).toBeGreaterThan(8);
  for (const { type, hex } of known) {
    const read = decode(type, Buffer.from(hex, 'hex').toString('latin1'));
    expect(hexEncode(read.ok ? encode(type, read.value) : '')).toBe(hex);
  }
});

test('every message round-trips and has the computed size', { tags: 'long' }, async () => {
  const types: ProtoMessage[] = [WatchRequest, ...Object.values(REQUESTS), ...Object.values(RESPONSES)];
  await fc.assert(
    fc.property(
      fc.constantFrom(...types).chain((type) => anyMessage(type, 3).map((value) => ({ type, value }))),
      ({ type, value }) => {
        const bytes = encode(type, value);
        expect(decode(type, bytes)).toEqual({ ok: true, value });
        expect(sizeOf(type, value)).toBe(bytes.length);
      },
    ),
    { numRuns: scaled(3_000) },
  );
});

test('negative numbers, including enums, take ten bytes', () => {
  const header = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 0, raftTerm: 0 };
  const alarm = { type: 'alarm', header, alarms: [{ memberId: toId64(7), alarm: -1 }] } as const;
  const bytes = encode(RESPONSES.alarm, alarm);
  expect(hexEncode(bytes)).toBe('120d080710ffffffffffffffffff01');
  expect(decode(RESPONSES.alarm, bytes)).toEqual({ ok: true, value: alarm });
  const lease = { type: 'leaseGrant', ttl: -5, id: toId64(2n ** 62n + 1n) } as const;
  expect(decode(REQUESTS.leaseGrant, encode(REQUESTS.leaseGrant, lease))).toEqual({ ok: true, value: lease });
});

test('an oversized number is clamped', () => {
  const largest = { ok: true, value: { type: 'hashKv', revision: Number.MAX_SAFE_INTEGER } };
  expect(decode(REQUESTS.hashKv, `\x08${'\xff'.repeat(8)}\x7f`)).toEqual(largest);
  const smallest = { ok: true, value: { type: 'hashKv', revision: Number.MIN_SAFE_INTEGER } };
  expect(decode(REQUESTS.hashKv, `\x08${'\x80'.repeat(9)}\x01`)).toEqual(smallest);
});

test('reads packed and unpacked lists, and skips unknown fields', () => {
  const create = (filters: string) => `\x0a${String.fromCharCode(filters.length)}${filters}`;
  const wanted = { ok: true, value: { create: { noPut: true, noDelete: true, key: '' } } };
  expect(decode(WatchRequest, create('\x2a\x02\x00\x01'))).toMatchObject(wanted);
  expect(decode(WatchRequest, create('\x28\x00\x28\x01'))).toMatchObject(wanted);
  expect(decode(WatchRequest, create('\xf8\x01\x05\x2a\x02\x00\x01\xfd\x01abcd'))).toMatchObject(wanted);
});

test('truncated or invalid input is rejected without throwing', async () => {
  expect(decode(REQUESTS.leaseGrant, '\x08')).toEqual({ ok: false, error: 'unexpected EOF' });
  expect(decode(REQUESTS.txn, '\x0a\x05ab')).toEqual({ ok: false, error: 'unexpected EOF' });
  expect(decode(REQUESTS.leaseGrant, '\x0a\x00')).toEqual({ ok: false, error: 'proto: wrong wireType = 2 for field TTL' });
  expect(decode(REQUESTS.leaseGrant, '\x7f')).toEqual({ ok: false, error: 'proto: illegal wireType 7' });
  await fc.assert(
    fc.property(
      fc.uint8Array({ maxLength: 40 }),
      fc.constantFrom<ProtoMessage[]>(REQUESTS.txn, WatchRequest, RESPONSES.txn),
      (bytes, type) => {
        const read = decode(type, Buffer.from(bytes).toString('latin1'));
        // What was read can be written and read again.
        if (read.ok) expect(decode(type, encode(type, read.value)).ok).toBe(true);
      },
    ),
  );
  let deep = '';
  for (let i = 0; i < 600; i++) deep = wrapped('\x12', wrapped('\x22', deep)); // success, request_txn
  expect(decode(REQUESTS.txn, deep)).toEqual({ ok: false, error: 'exceeded max recursion depth' });
});

function wrapped(tag: string, bytes: string): string {
  const size =
    bytes.length < 128 ? String.fromCharCode(bytes.length) : String.fromCharCode((bytes.length & 127) | 128, bytes.length >> 7);
  return tag + size + bytes;
}
