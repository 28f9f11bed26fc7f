// Seeded fuzzing of what a member's port parses: gRPC frames, protobuf, JSON, HTTP paths and control lines. Nothing may throw or
// hang, and the member must still run afterwards.
// @module-tag long
import { once } from 'node:events';
import { request } from 'node:http';
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { messageField, varint } from '../../../src/base/index.ts';
import { encodeFrame, readFrames } from '../../../src/cli/serve/grpcFraming.ts';
import { type Server, startServer } from '../../../src/cli/serve/server.ts';
import { UNARY_METHODS } from '../../../src/console/gateway/requestRoutes.ts';
import { GRPC_UNARY } from '../../../src/console/grpc/methods.ts';
import { decode } from '../../../src/engine/server/codec/decode.ts';
import { isDelimited, type ProtoMessage } from '../../../src/engine/server/codec/descriptor.ts';
import { REQUESTS, RESPONSES, WatchRequest } from '../../../src/engine/server/codec/messages.ts';
import { scaled } from '../../scale.ts';
import { dial, type GrpcClient } from './grpcClient.ts';

const RUNS = { numRuns: scaled(200) };

const anyBytes = fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes).toString('latin1'));
/** Small numbers, unknown enum values, 2^32, 2^63 - 1, -2^63 and -1. */
const anyVarint = fc.constantFrom(
  ...[0, 1, 2, 3, 4, 9, 2 ** 32].map(varint),
  `${'\xff'.repeat(8)}\x7f`,
  `${'\x80'.repeat(9)}\x01`,
  `${'\xff'.repeat(9)}\x01`,
);

/** Well-formed protobuf of this type, with values that no client library would send. */
function anyEncoding(type: ProtoMessage, depth: number): fc.Arbitrary<string> {
  const fields = type.fields.map(({ kind, number, message }) => {
    if (!isDelimited(kind)) return anyVarint.map((value) => varint(number * 8) + value);
    const text = fc.oneof(fc.constantFrom('a', 'b', '\0', 'root'), anyBytes);
    const value = kind !== 'message' ? text : depth > 0 ? anyEncoding(message(), depth - 1) : fc.constant('');
    return value.map((bytes) => messageField(number, bytes));
  });
  return fc.tuple(...fields.map((field) => fc.oneof(field, fc.constant('')))).map((parts) => parts.join(''));
}

let server: Server;
let client: GrpcClient;

beforeAll(async () => {
  server = await startServer({ members: 1, port: 0, seed: 1 });
  client = dial(server.endpoints[0] ?? '');
});

beforeEach(() => void vi.spyOn(process.stderr, 'write'));

afterEach(async () => {
  expect(process.stderr.write).not.toHaveBeenCalled(); // a port reports there each exception that it catches
  expect(await server.execute('status')).toMatchObject({ leader: 'n1', members: [{ state: 'running' }] });
});

afterAll(async () => {
  client.close();
  await server.close();
});

/** What a frame reader reports for these chunks. */
async function readChunks(chunks: readonly Buffer[]): Promise<readonly unknown[]> {
  const received: unknown[] = [];
  let hasEnded = false;
  const stream = Readable.from(chunks);
  readFrames(stream, {
    maxSize: 100,
    isGzip: true,
    isFinished: () => hasEnded,
    onMessage: (message) => received.push(message),
    onError({ code }) {
      hasEnded = true;
      received.push(code);
    },
    onEnd: (isTruncated) => received.push(isTruncated),
  });
  await once(stream, 'end');
  return received;
}

test('gRPC frames give the same messages or error however they are chunked', async () => {
  const property = fc.property(fc.array(anyBytes), anyBytes, fc.integer({ min: 1, max: 9 }), async (messages, junk, size) => {
    const bytes = Buffer.concat([...messages.map(encodeFrame), Buffer.from(junk, 'latin1')]);
    const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
    const whole = await readChunks([bytes]);
    expect(whole.slice(0, messages.length)).toEqual(messages);
    expect(await readChunks(chunks)).toEqual(whole);
  });
  await fc.assert(property, RUNS);
});

test('damaged protobuf is decoded or refused with a reason', async () => {
  const types: ProtoMessage[] = [...Object.values(REQUESTS), ...Object.values(RESPONSES), WatchRequest];
  const cases = fc.oneof(...types.map((type) => fc.tuple(fc.constant(type), anyEncoding(type, 2))));
  const property = fc.property(cases, fc.nat(60), fc.nat(3), anyBytes, ([type, bytes], at, cut, junk) => {
    expect(decode(type, bytes).ok).toBe(true);
    const damaged = decode(type, bytes.slice(0, at) + junk + bytes.slice(at + cut));
    if (!damaged.ok) expect(damaged.error).toMatch(/^(proto: |unexpected EOF)/);
  });
  await fc.assert(property, { numRuns: scaled(1_000) });
});

test('every unary gRPC call ends with a status', async () => {
  // These two rightly take the cluster away from later cases.
  const methods = [...GRPC_UNARY].filter(([, type]) => type !== 'memberAdd' && type !== 'authEnable');
  const calls = fc.oneof(...methods.map(([path, type]) => fc.tuple(fc.constant(path), anyEncoding(REQUESTS[type], 3))));
  const property = fc.property(calls, async ([path, bytes]) => {
    const call = client.open(path);
    call.stream.end(encodeFrame(bytes));
    expect((await call.ended).code).toBeGreaterThanOrEqual(0);
  });
  await fc.assert(property, { numRuns: scaled(400) });
});

test('a watch stream survives any requests', async () => {
  const property = fc.property(fc.array(anyEncoding(WatchRequest, 2), { maxLength: 4 }), async (requests) => {
    const call = client.open('/etcdserverpb.Watch/Watch');
    for (const bytes of requests) call.stream.write(encodeFrame(bytes));
    await client.unary('/etcdserverpb.KV/Range', { 1: 'a' });
    call.stream.end(encodeFrame('\xff'));
    expect((await call.ended).code).toBe(13);
  });
  await fc.assert(property, { numRuns: scaled(50) });
});

test.each([500, 990, 5_000])('a transaction that is nested %i deep gets a status', async (depth) => {
  let txn = '';
  for (let i = 0; i < depth; i += 2) txn = messageField(2, messageField(4, txn));
  const call = client.open('/etcdserverpb.KV/Txn');
  call.stream.end(encodeFrame(txn));
  expect((await call.ended).code).toBeGreaterThanOrEqual(0);
});

function statusOf(url: string, path: string, method: string, body: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const sent = request(url, { path, method }, (response) => resolve(response.resume().statusCode));
    sent.on('error', reject).end(method === 'POST' ? body : undefined);
  });
}

test('every HTTP path and JSON body gets a response', async () => {
  const parts = fc.constantFrom(
    '/',
    '/',
    'v3',
    'v3beta',
    '..',
    '%',
    '%2e',
    '%00',
    '%0d%0a',
    '?',
    '=',
    '&',
    'ÿ',
    'health',
    'readyz',
  );
  const paths = fc.oneof(
    fc.array(parts).map((path) => `/${path.join('')}`),
    fc.constantFrom(...[...UNARY_METHODS.keys()].filter((path) => /^\/(kv|lease)/.test(path)).map((path) => `/v3${path}`)),
  );
  const names = fc.constantFrom('key', 'value', 'lease', 'ID', 'TTL', 'limit', 'revision', 'compare', 'success', '__proto__');
  const values = fc.oneof(fc.constantFrom<unknown>('YQ==', '1e400', '-9223372036854775808'), fc.jsonValue({ maxDepth: 2 }));
  const bodies = fc.oneof(
    fc.dictionary(names, values).map((value) => JSON.stringify(value)),
    anyBytes,
  );
  const property = fc.property(paths, fc.constantFrom('POST', 'POST', 'GET', 'HEAD'), bodies, async (path, method, body) => {
    expect(await statusOf(`http://${server.endpoints[0]}`, path, method, body)).toBeGreaterThanOrEqual(200);
    expect([400, 403]).toContain(await statusOf(server.control, path, method, body));
  });
  await fc.assert(property, RUNS);
});

test('every control line is carried out or refused', async () => {
  const own = await startServer({ members: 3, port: 0, seed: 1 });
  const verbs = fc.constantFrom('stop', 'start', 'pause', 'resume', 'cut', 'split', 'slow', 'heal', 'timeout', 'time', 'toString');
  const parts = fc.constantFrom(
    '0',
    '1',
    '2',
    '3',
    '9',
    '-',
    '>',
    ',',
    '|',
    ' ',
    'n',
    'x',
    '.',
    'leader',
    'all',
    ' 1us',
    ' 60s',
    '中',
  );
  const property = fc.property(verbs, fc.array(parts, { maxLength: 4 }), async (verb, words) => {
    const status = await statusOf(own.control, new URL(own.control).pathname, 'POST', `${verb} ${words.join('')}`);
    expect([200, 400]).toContain(status);
  });
  await fc.assert(property, RUNS).finally(own.close);
});
