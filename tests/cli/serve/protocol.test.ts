// The transports of a member's port: gRPC headers and frames, HTTP/1.1 connections, and the gateway over WebSocket. Expected
// statuses and texts are those of etcd 3.6.14.
// @module-tag long
import { once } from 'node:events';
import { Agent, get, type IncomingMessage } from 'node:http';
import { constants } from 'node:http2';
import { connect } from 'node:net';
import { deflateSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { openPort } from '../../../src/cli/serve/memberPort.ts';
import { endpointAt } from '../../../src/cli/serve/memberPortManager.ts';
import { type Server, startServer } from '../../../src/cli/serve/server.ts';
import type { ConsoleTarget } from '../../../src/console/index.ts';
import { dial, fieldsOf, frame, type GrpcClient, message } from './grpcClient.ts';

const PUT = '/etcdserverpb.KV/Put';
const RANGE = '/etcdserverpb.KV/Range';
const WATCH = '/etcdserverpb.Watch/Watch';
const LOCK = '/v3lockpb.Lock/Lock';
const HEALTH = '/grpc.health.v1.Health';
const MAX_REQUEST = 2_300_000;

let server: Server;
let endpoint: string;
let client: GrpcClient;

beforeAll(async () => {
  server = await startServer({ members: 1, port: 0, seed: 1, options: { maxRequestBytes: MAX_REQUEST } });
  endpoint = server.endpoints[0] ?? '';
  client = dial(endpoint);
});

afterAll(async () => {
  client.close();
  await server.close();
});

const base64 = (text: string) => Buffer.from(text).toString('base64');

async function post(path: string, body: object | string): Promise<readonly [status: number, body: string]> {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  const response = await fetch(`http://${endpoint}/v3/${path}`, { method: 'POST', body: text });
  return [response.status, await response.text()];
}

/** Sends each part in a TCP segment of its own, and returns the first bytes of the response. */
async function sendRaw(...parts: readonly string[]): Promise<string> {
  const socket = connect({ host: '127.0.0.1', port: Number(endpoint.split(':')[1]), noDelay: true });
  const response = once(socket, 'data');
  for (const part of parts) {
    await new Promise((written) => socket.write(part, 'latin1', written));
    await client.unary(RANGE, { 1: 'a' }); // a round trip, during which the server reads the part
  }
  const [data] = await response;
  socket.destroy();
  return data.toString('latin1');
}

describe('gRPC', () => {
  it.each([1, 2, 3])('keeps %i watches open after the client half-closes', async (count) => {
    const watch = client.open(WATCH);
    for (let i = 0; i < count; i++) watch.send({ 1: message({ 1: `half/${i}` }) });
    watch.stream.end();
    for (let i = 0; i < count; i++) await watch.next();
    await client.unary(PUT, { 1: `half/${count - 1}`, 2: 'x' });
    expect(fieldsOf((await watch.next()) ?? '', 11)).toHaveLength(1);
    watch.stream.close(constants.NGHTTP2_CANCEL);
  });

  it.each([
    [WATCH, '30m', message({ 1: message({ 1: 'a' }) })],
    ['/etcdserverpb.Lease/LeaseKeepAlive', '30000u', message({ 1: 1 })],
    [`${HEALTH}/Watch`, '30000000n', ''],
  ])('cancels %s at grpc-timeout %s', async (path, timeout, request) => {
    const call = client.open(path, { 'grpc-timeout': timeout });
    call.stream.write(frame(request));
    await call.ended;
    expect(call.stream.rstCode).toBe(constants.NGHTTP2_CANCEL);
  });

  it('takes a waiter out of a lock’s queue at its deadline', async () => {
    await client.unary(LOCK, { 1: 'door' });
    await expect(client.unary(LOCK, { 1: 'door' }, { 'grpc-timeout': '100m' })).rejects.toThrow('-1');
    await expect
      .poll(async () => fieldsOf(await client.unary(RANGE, { 1: 'door/', 2: 'door0' }), 2), { timeout: 60_000 })
      .toHaveLength(1);
  });

  const KEY = message({ 1: 'a' });
  const withFormat = (format: number, bytes: Buffer) => frame(bytes.toString('latin1')).fill(format, 0, 1);

  it.each<[Record<string, string>, Buffer, number, string]>([
    [{ 'grpc-timeout': '99999999H' }, frame(KEY), 0, ''],
    [{ 'grpc-timeout': '0S' }, frame(KEY), 4, 'context deadline exceeded'],
    [{ 'grpc-timeout': '5' }, frame(KEY), 13, 'malformed grpc-timeout: transport: timeout string is too short: "5"'],
    [{ 'grpc-timeout': '1x' }, frame(KEY), 13, 'malformed grpc-timeout: transport: timeout unit is not recognized: "1x"'],
    [{ 'grpc-encoding': 'gzip' }, withFormat(1, gzipSync(KEY)), 0, ''],
    [{ 'grpc-encoding': 'identity' }, frame(KEY), 0, ''],
    ...['deflate', 'snappy', 'zstd'].map((name): [Record<string, string>, Buffer, number, string] => [
      { 'grpc-encoding': name },
      name === 'deflate' ? withFormat(1, deflateSync(KEY)) : frame(KEY),
      12,
      `grpc: Decompressor is not installed for grpc-encoding "${name}"`,
    ]),
    [{}, withFormat(1, gzipSync(KEY)), 13, 'grpc: compressed flag set with identity or empty encoding'],
    [{}, withFormat(2, Buffer.from(KEY)), 13, 'grpc: received unexpected payload format 2'],
    [{}, frame('\x08\x01'), 13, 'grpc: error unmarshalling request: proto: wrong wireType = 0 for field Key'],
    [{}, Buffer.alloc(0), 2, 'EOF'],
    [{ 'content-type': 'text/x' }, frame(KEY), 3, 'invalid gRPC request content-type "text/x"'],
  ])('case %#: %j', async (headers, body, code, text) => {
    const call = client.open(RANGE, headers);
    call.stream.end(body);
    expect(await call.ended).toEqual({ code, message: text });
  });

  it('ends a watch whose last frame is truncated', async () => {
    const call = client.open(WATCH);
    call.stream.end(frame(KEY).subarray(0, 6));
    expect(await call.ended).toEqual({ code: 13, message: 'unexpected EOF' });
  });

  it.each(['nosuch', 'etcdserverpb.KV', ' '])('does not know the health of the service "%s"', async (service) => {
    await expect(client.unary(`${HEALTH}/Check`, { 1: service })).rejects.toThrow('5: unknown service');
    const watch = client.open(`${HEALTH}/Watch`);
    watch.send({ 1: service });
    expect(await watch.next()).toBe('\x08\x03');
    watch.stream.close(constants.NGHTTP2_CANCEL);
  });

  it('knows the health of the whole server', async () => {
    expect(await client.unary(`${HEALTH}/Check`, {})).toBe('\x08\x01');
    expect(await client.unary(`${HEALTH}/List`, {})).toBe('\x0a\x06\x0a\x00\x12\x02\x08\x01');
  });

  it.each([
    [3_000, constants.NGHTTP2_CANCEL],
    [100, constants.NGHTTP2_NO_ERROR],
    [100, constants.NGHTTP2_INTERNAL_ERROR],
  ])('keeps a watch while %i other streams of its connection are reset with code %i', async (count, code) => {
    const own = dial(endpoint);
    const watch = own.open(WATCH);
    watch.send({ 1: message({ 1: 'standing' }) });
    await watch.next();
    for (let sent = 0; sent < count; sent += 100) {
      const calls = Array.from({ length: 100 }, () => own.open(WATCH));
      for (const call of calls) call.send({ 1: message({ 1: 'brief' }) });
      await calls[0]?.next();
      for (const call of calls) call.stream.close(code);
    }
    await own.unary(PUT, { 1: 'standing', 2: 'x' });
    expect(fieldsOf((await watch.next()) ?? '', 11)).toHaveLength(1);
    own.close();
  });

  it.each([1, 2, 13, 20])('accepts a preface that is split after %i bytes', async (at) => {
    const preface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0';
    expect((await sendRaw(preface.slice(0, at), preface.slice(at))).charAt(3)).toBe('\x04'); // a SETTINGS frame
  });
});

describe('HTTP/1.1', () => {
  const HOST = 'HTTP/1.1\r\nHost: a\r\n';

  it.each([
    [200, ['P', `OST /v3/maintenance/status ${HOST}Content-Length: 0\r\n\r\n`]],
    [200, [`POST /v3/kv/range ${HOST}Connection: Upgrade\r\nUpgrade: h2c\r\nContent-Length: 14\r\n\r\n`, '{"key":"YQ=="}']],
    [200, [`GET http://a/version ${HOST}\r\n`]],
    [200, [`GET /version ${HOST}Cookie: ${'a'.repeat(50_000)}\r\n\r\n`]],
    [400, [`GET * ${HOST}\r\n`]],
    [400, [`GET /%zz ${HOST}\r\n`]],
    [400, [`GET /version ${HOST}no colon\r\n\r\n`]],
    [400, [`POST /v3/kv/put ${HOST}Transfer-Encoding: chunked\r\n\r\nxyz\r\n`]],
    [400, [`GET /v3/watch ${HOST}Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n`]],
  ])('answers %i to raw request %#', async (status, parts) => {
    expect(await sendRaw(...parts)).toMatch(new RegExp(`^HTTP/1.1 ${status} `));
  });

  it('sets no idle timeout on a connection', async () => {
    const agent = new Agent({ keepAlive: true });
    for (const url of [`http://${endpoint}/version`, `http://${endpoint}/nosuch`, `${server.control}/nosuch`]) {
      const { headers } = await new Promise<IncomingMessage>((resolve) => get(url, { agent }, resolve));
      expect([headers.connection, headers['keep-alive']]).toEqual(['keep-alive', undefined]);
    }
    agent.destroy();
  });

  it('limits JSON by --max-request-bytes, and refuses more with an error', async () => {
    // The member gets this put and refuses it for its missing key, so that the test stores no megabytes.
    const value = (size: number) => ({ value: base64('x'.repeat(size)) });
    const accepted = [400, expect.stringContaining('key is not provided')];
    expect(await post('kv/put', value(MAX_REQUEST - 100))).toEqual(accepted);
    expect((await post('kv/range', '{"key":"YQ=="}'.padEnd(9_000_000)))[0]).toBe(200);
    expect(await post('kv/put', value(MAX_REQUEST + 600_000))).toEqual([429, expect.stringContaining('vs. 2824288)')]);
    expect(await post('kv/put', ' '.repeat(5 * MAX_REQUEST))).toEqual([429, expect.stringContaining('"code":8')]);
  });

  it.each(['resident_memory_bytes', 'cpu_seconds_total', 'start_time_seconds'])('has the metric process_%s', async (name) => {
    const metrics = await (await fetch(`http://${endpoint}/metrics`)).text();
    expect(Number(new RegExp(`^process_${name} (.*)$`, 'm').exec(metrics)?.[1])).toBeGreaterThan(0);
  });

  it('refuses an oversized body at the control port with an error', async () => {
    expect((await fetch(server.control, { method: 'POST', body: 'x'.repeat(3_000_000) })).status).toBe(413);
  });
});

describe('the gateway over WebSocket', () => {
  async function open(path: string, protocols: string[] = [], headers: Record<string, string> = {}) {
    const socket = new WebSocket(`ws://${endpoint}${path}`, protocols, { headers });
    const received: unknown[] = [];
    socket.on('message', (data) => received.push(JSON.parse(String(data))));
    const closed = once(socket, 'close');
    await once(socket, 'open');
    return {
      socket,
      closed,
      send: (value: object) => socket.send(JSON.stringify(value)),
      async next() {
        if (received.length === 0) await once(socket, 'message');
        return received.shift();
      },
    };
  }

  it.each(['/v3/watch', '/v3beta/watch'])('%s creates, delivers and cancels', async (path) => {
    const watch = await open(path);
    watch.send({ create_request: { key: base64(path) } });
    expect(await watch.next()).toMatchObject({ result: { created: true } });
    await client.unary(PUT, { 1: path, 2: 'x' });
    expect(await watch.next()).toMatchObject({ result: { events: [{ kv: { value: base64('x') } }] } });
    // One value in two messages, the second of them binary.
    watch.socket.send('{\n"cancel_request":');
    watch.socket.send(Buffer.from('{}}'));
    expect(await watch.next()).toMatchObject({ result: { canceled: true } });
    watch.socket.close();
  });

  it('answers each keep-alive, and closes after malformed JSON', async () => {
    await post('lease/grant', { ID: 7, TTL: 600 });
    const alive = await open('/v3/lease/keepalive');
    for (let i = 0; i < 2; i++) {
      alive.send({ ID: 7 });
      expect(await alive.next()).toMatchObject({ result: { ID: '7', TTL: '600' } });
    }
    alive.socket.send('x');
    await alive.closed;
  });

  it('observes an election', async () => {
    const observe = await open('/v3/election/observe');
    observe.send({ name: base64('office') });
    await post('election/campaign', { name: base64('office'), value: base64('me') });
    expect(await observe.next()).toMatchObject({ result: { kv: { value: base64('me') } } });
    observe.socket.close();
  });

  it.each([
    ['/v3/kv/put', '{"key":"YQ=="}', { header: {} }],
    ['/v3/kv/put', '{}', { code: 3, message: 'etcdserver: key is not provided' }],
    ['/v3/kv/range', '{]', { code: 3 }],
    ['/v3/maintenance/snapshot', '{}', { result: { blob: expect.any(String) } }],
    ['/v3/nosuch', '{}', { code: 5, message: 'Not Found' }],
  ])('%s answers %s and closes', async (path, request, response) => {
    const call = await open(path);
    call.socket.send(request);
    expect(await call.next()).toMatchObject(response);
    await call.closed;
  });

  it('takes a token from the subprotocol or a cookie', async () => {
    await post('auth/user/add', { name: 'root', password: 'pw' });
    await post('auth/user/grant', { user: 'root', role: 'root' });
    await post('auth/enable', {});
    const { token } = JSON.parse((await post('auth/authenticate', { name: 'root', password: 'pw' }))[1]);
    const calls = [
      await open('/v3/kv/range'),
      await open('/v3/kv/range', ['Bearer', token]),
      await open('/v3/kv/range', [], { Cookie: `a=b; token=${token}` }),
    ];
    for (const call of calls) call.send({ key: base64('a') });
    const responses = await Promise.all(calls.map((call) => call.next()));
    await client.unary('/etcdserverpb.Auth/AuthDisable', {}, { token });
    expect(responses).toMatchObject([{ code: 3 }, { header: {} }, { header: {} }]);
  });
});

it('closes only the connection whose request throws', async () => {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const fail = () => {
    throw new Error('a bug');
  };
  const target: ConsoleTarget = { now: () => 0, request: fail, openStream: fail, sleep: fail };
  const port = await openPort(0, endpointAt, () => ({ target, close() {} }));
  await expect(fetch(`http://${endpointAt(port.port)}/version`)).rejects.toThrow();
  await expect(dial(endpointAt(port.port)).unary(RANGE, { 1: 'a' })).rejects.toThrow('-1');
  await once(new WebSocket(`ws://${endpointAt(port.port)}/v3/watch`), 'close');
  expect(stderr.mock.calls.filter(([text]) => String(text).includes('a bug'))).toHaveLength(3);
  stderr.mockRestore();
  await port.close();
});
