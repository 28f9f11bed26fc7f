// A served cluster over real sockets, with an independent client: etcd's field numbers, gRPC statuses and HTTP. Its time follows
// the wall clock, so no test asserts a duration.
// @module-tag long
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import { type Server, startServer } from '../../../src/cli/serve/server.ts';
import { varintField } from '../../base/varintField.ts';
import { dial, fieldsOf, frame, type GrpcClient, message } from './grpcClient.ts';

const PUT = '/etcdserverpb.KV/Put';
const RANGE = '/etcdserverpb.KV/Range';
const WATCH = '/etcdserverpb.Watch/Watch';

let server: Server;
let clients: GrpcClient[];

beforeAll(async () => {
  server = await startServer({ members: 3, port: 0, seed: 1 });
  clients = server.endpoints.map(dial);
});

afterAll(async () => {
  for (const client of clients) client.close();
  await server.close();
});

const client = (member: number) => clients[member - 1] as GrpcClient; // there are three

/** Reads a key from a member; undefined if it does not exist. */
async function valueAt(member: number, key: string): Promise<string | undefined> {
  const [kv] = fieldsOf(await client(member).unary(RANGE, { 1: key }), 2);
  return kv && fieldsOf(kv.bytes, 5)[0]?.bytes;
}

describe('gRPC', () => {
  it('reads at one member what was put at another', async () => {
    const put = await client(1).unary(PUT, { 1: 'name', 2: 'etcd' });
    const revision = fieldsOf(fieldsOf(put, 1)[0]?.bytes ?? '', 3)[0]?.value;
    expect(revision).toBeGreaterThan(1);
    const [kv] = fieldsOf(await client(2).unary(RANGE, { 1: 'name' }), 2);
    expect(kv?.bytes).toBe(message({ 1: 'name', 2: revision ?? 0, 3: revision ?? 0, 4: 1, 5: 'etcd' }));
  });

  it('decides a transaction by a comparison over a range, whose end is field 64', async () => {
    await client(1).unary(PUT, { 1: 'range/b', 2: 'x' });
    // Nothing below range/ was created at revision 1.
    const compare = message({ 1: 3, 2: 1, 3: 'range/', 5: 1, 64: 'range0' });
    const txn = await client(3).unary('/etcdserverpb.KV/Txn', {
      1: compare,
      2: message({ 2: message({ 1: 'decided', 2: 'yes' }) }),
    });
    expect(fieldsOf(txn, 2)[0]?.value).toBe(1);
    expect(await valueAt(1, 'decided')).toBe('yes');
  });

  it('reports errors as etcd does', async () => {
    await expect(client(1).unary(PUT, { 2: 'x' })).rejects.toThrow('3: etcdserver: key is not provided');
    await expect(client(1).unary(RANGE, { 1: 'a', 4: 1_000_000 })).rejects.toThrow(
      '11: etcdserver: mvcc: required revision is a future revision',
    );
    await expect(client(1).unary('/etcdserverpb.KV/Nothing', {})).rejects.toThrow(
      '12: unknown method Nothing for service etcdserverpb.KV',
    );
    await expect(client(1).unary('/some.Service/Ask', {})).rejects.toThrow('12: unknown service some.Service');
  });

  it('takes requests up to 1.5 MiB', async () => {
    await client(1).unary(PUT, { 1: 'large', 2: 'x'.repeat(1_500_000) });
    await expect(client(1).unary(PUT, { 1: 'large', 2: 'x'.repeat(1_600_000) })).rejects.toThrow(
      '3: etcdserver: request is too large',
    );
    await expect(client(1).unary(PUT, { 1: 'large', 2: 'x'.repeat(2_200_000) })).rejects.toThrow(
      '8: grpc: received message larger than max (2200012 vs. 2097152)',
    );
    expect((await valueAt(1, 'large'))?.length).toBe(1_500_000);
  });

  it('multiplexes watches on one stream, and cancels them independently', async () => {
    const watch = client(2).open(WATCH);
    watch.send({ 1: message({ 1: 'seen/', 2: 'seen0' }) });
    watch.send({ 1: message({ 1: 'seen/b', 7: 9 }) });
    const created = [await watch.next(), await watch.next()];
    expect(created.map((output = '') => [fieldsOf(output, 2)[0]?.value ?? 0, fieldsOf(output, 3)[0]?.value])).toEqual([
      [0, 1],
      [9, 1],
    ]);
    watch.send({ 2: message({ 1: 9 }) });
    const canceled = (await watch.next()) ?? '';
    expect([fieldsOf(canceled, 2)[0]?.value, fieldsOf(canceled, 4)[0]?.value]).toEqual([9, 1]);
    await client(1).unary(PUT, { 1: 'seen/b', 2: 'x' });
    const event = fieldsOf((await watch.next()) ?? '', 11);
    expect(event.map(({ bytes }) => fieldsOf(fieldsOf(bytes, 2)[0]?.bytes ?? '', 1)[0]?.bytes)).toEqual(['seen/b']);
    watch.stream.close();
  });

  it('answers a progress request once, even after one that it ignored', async () => {
    const put = await client(2).unary(PUT, { 1: 'far/', 2: 'x' });
    const revision = fieldsOf(fieldsOf(put, 1)[0]?.bytes ?? '', 3)[0]?.value ?? 0;
    const watch = client(2).open(WATCH);
    // Field 3, an empty message.
    const requestProgress = () => watch.stream.write(frame('\x1a\x00'));
    // A watch that begins later has no progress yet.
    watch.send({ 1: message({ 1: 'far/', 3: revision + 1 }) });
    requestProgress();
    watch.send({ 1: message({ 1: 'far/other' }) });
    for (let i = 0; i < 2; i++) expect(fieldsOf((await watch.next()) ?? '', 3)[0]?.value).toBe(1);
    await client(2).unary(PUT, { 1: 'far/', 2: 'y' });
    expect(fieldsOf((await watch.next()) ?? '', 11)).toHaveLength(1);
    requestProgress();
    watch.send({ 1: message({ 1: 'far/last' }) });
    const output = [await watch.next(), await watch.next()];
    expect(output.map((each = '') => fieldsOf(each, 3)[0]?.value)).toEqual([undefined, 1]);
    watch.stream.close();
  });

  it('lets a slow watcher catch up without blocking other clients', async () => {
    const slow = dial(server.endpoints[1] ?? '');
    const watch = slow.open(WATCH);
    watch.send({ 1: message({ 1: 'flood/', 2: 'flood0' }) });
    await watch.next();
    watch.stream.pause();
    // More than the server buffers for one client.
    const count = 60;
    for (let i = 0; i < count; i++) await client(1).unary(PUT, { 1: `flood/${i}`, 2: 'x'.repeat(100_000) });
    watch.stream.resume();
    const keys: (string | undefined)[] = [];
    while (keys.length < count) {
      const events = fieldsOf((await watch.next()) ?? '', 11);
      keys.push(...events.map(({ bytes }) => fieldsOf(fieldsOf(bytes, 2)[0]?.bytes ?? '', 1)[0]?.bytes));
    }
    expect(keys).toEqual(Array.from({ length: count }, (_, i) => `flood/${i}`));
    slow.close();
  });

  it('keeps a lease alive, and passes a lock to the next waiter', async () => {
    const lease = fieldsOf(await client(1).unary('/etcdserverpb.Lease/LeaseGrant', { 1: 60 }), 2)[0]?.id ?? ZERO_ID;
    const keepAlive = client(2).open('/etcdserverpb.Lease/LeaseKeepAlive');
    keepAlive.stream.write(frame(varintField(1, lease)));
    expect(fieldsOf((await keepAlive.next()) ?? '', 3)[0]?.value).toBe(60);
    keepAlive.stream.end();
    expect((await keepAlive.ended).code).toBe(0);

    const lock = '/v3lockpb.Lock/Lock';
    const first = fieldsOf(await client(1).unary(lock, { 1: 'door' }), 2)[0]?.bytes ?? '';
    const second = client(2).unary(lock, { 1: 'door' });
    await client(3).unary('/v3lockpb.Lock/Unlock', { 1: first });
    expect(fieldsOf(await second, 2)[0]?.bytes).toMatch(/^door\//);
  });
});

describe('HTTP/1.1 at the same port', () => {
  const page = async (path: string, body?: string) => {
    const answer = await fetch(`http://${server.endpoints[0]}${path}`, body === undefined ? {} : { method: 'POST', body });
    return [answer.status, await answer.text()] as const;
  };

  it('serves the HTTP endpoints of a member, and the JSON gateway', async () => {
    expect(await page('/health')).toEqual([200, '{"health":"true","reason":""}']);
    expect(await page('/version')).toEqual([200, expect.stringContaining('"etcdserver":"3.6.14"')]);
    expect(await page('/metrics')).toEqual([200, expect.stringContaining('etcd_server_has_leader 1')]);
    await client(1).unary(PUT, { 1: 'json', 2: 'x' });
    expect(await page('/v3/kv/range', '{"key":"anNvbg=="}')).toEqual([200, expect.stringContaining('"value":"eA=="')]);
    expect((await page('/v3/kv/put', '{"value":"eA=="}'))[0]).toBe(400);
  });
});
