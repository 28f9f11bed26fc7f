// Control lines and recovery after a kill, observed over sockets. The tests retry until the cluster responds, and never sleep.
// @module-tag long
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { ClientHttp2Session } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { type Server, startServer } from '../../../src/cli/serve/server.ts';
import { readRunFile } from '../../../src/runs/index.ts';
import { type Call, dial, fieldsOf, type GrpcClient, message } from './grpcClient.ts';

const PUT = '/etcdserverpb.KV/Put';
const RANGE = '/etcdserverpb.KV/Range';
const WATCH = '/etcdserverpb.Watch/Watch';
const KEEP_ALIVE = '/etcdserverpb.Lease/LeaseKeepAlive';
const NO_LEADER = 'etcdserver: no leader';

let folder: string;
let servers: Server[] = [];
let clients: GrpcClient[] = [];

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'etcdscope-served-'));
});

afterEach(async () => {
  for (const client of clients) client.close();
  await Promise.all(servers.map((server) => server.close()));
  clients = [];
  servers = [];
});

afterAll(() => rmSync(folder, { recursive: true }));

async function start(options: Partial<Parameters<typeof startServer>[0]> = {}): Promise<Server> {
  const server = await startServer({ members: 3, port: 0, seed: 1, ...options });
  servers.push(server);
  return server;
}

function client(server: Server, member: number): GrpcClient {
  const dialed = dial(server.endpoints[member - 1] ?? '');
  clients.push(dialed);
  return dialed;
}

async function keyAt(server: Server, member: number, key: string): Promise<{ value: string | undefined; revision: number }> {
  const [kv] = fieldsOf(await client(server, member).unary(RANGE, { 1: key }), 2);
  const fieldOf = (field: number) => fieldsOf(kv?.bytes ?? '', field)[0];
  return { value: fieldOf(5)?.bytes, revision: fieldOf(3)?.value ?? 0 };
}

/** Retries: as in etcd, a member that has not noticed the leader's crash forwards the write to it, and the write is lost. */
async function putWithRetry(client: GrpcClient, key: string, value: string): Promise<void> {
  for (;;) {
    try {
      await client.unary(PUT, { 1: key, 2: value });
      return;
    } catch (error) {
      if (!String(error).includes('request timed out')) throw error;
    }
  }
}

async function leaderOf(server: Server): Promise<number> {
  const output = (await server.execute('status')) as unknown as { leader: string };
  return Number(output.leader.slice(1));
}

describe('a control script', () => {
  it('stops the leader: its port closes, the others continue, and it catches up after a restart', async () => {
    const server = await start();
    const leader = await leaderOf(server);
    const other = (leader % 3) + 1;
    await server.execute('time x20');
    expect(await server.execute(`stop ${leader}`)).toMatchObject({ ok: true });
    await expect(client(server, leader).unary(RANGE, { 1: 'a' })).rejects.toThrow('-1');
    await putWithRetry(client(server, other), 'a', 'x');
    expect(await leaderOf(server)).not.toBe(leader);
    await server.execute(`start ${leader}`);
    expect((await keyAt(server, leader, 'a')).value).toBe('x');
  });

  it('partitions the cluster over HTTP, and a cancelled call is cleaned up', async () => {
    const server = await start();
    const postControl = async (body: string, url = server.control) => {
      const answer = await fetch(url, { method: 'POST', body });
      return [answer.status, (await answer.text()).trim().split('\n')] as const;
    };
    const leader = await leaderOf(server);
    const [status, answers] = await postControl(`split ${leader}|${[1, 2, 3].filter((each) => each !== leader)}\nslow all 1ms`);
    expect([status, answers.length]).toEqual([200, 2]);
    const call = client(server, leader).open(PUT);
    call.send({ 1: 'lonely', 2: 'x' });
    call.stream.close(8); // as a client does whose deadline has passed
    expect((await call.ended).code).toBe(-1);
    await postControl('time x20\nheal');
    await putWithRetry(client(server, leader), 'a', 'x');
    expect((await postControl('explode'))[0]).toBe(400);
    expect((await postControl('status', server.control.replace(/.$/, 'x')))[0]).toBe(403);
  });

  it('isolates the leader and heals: status lists only members, and the run records only effective actions', async () => {
    const server = await start();
    await server.execute('time x0');
    for (const line of ['cut leader', 'heal']) expect(await server.execute(line)).toMatchObject({ ok: true });
    expect(await server.execute('status')).toMatchObject({ members: [{ name: 'n1' }, { name: 'n2' }, { name: 'n3' }] });
    const run = readRunFile(server.save().toString('latin1'));
    expect(run.ok && run.value.run.journal.map(({ action }) => action.type)).toEqual(['cut', 'heal']);
  });

  it('starts a wiped member: status gives the reason for its exit', async () => {
    const server = await start();
    for (const line of ['stop 2', 'wipe 2', 'start 2']) expect(await server.execute(line)).toMatchObject({ ok: true });
    expect(await server.execute('status')).toMatchObject({
      members: [{ error: undefined }, { state: 'stopped', error: expect.stringContaining('has already been bootstrapped') }, {}],
    });
  });

  it('freezes time: nothing happens after the response, and clients wait', async () => {
    const server = await start();
    const requester = client(server, 1);
    // The cluster lags behind the clock, as on a busy machine.
    for (const busyUntil = performance.now() + 20; performance.now() < busyUntil;);
    const paused = (await server.execute('time x0')) as unknown as { at: number };
    const put = requester.unary(PUT, { 1: 'a', 2: 'x' });
    // On the same connection, so that all earlier requests have arrived.
    const arrive = () => expect(requester.unary('/etcdserverpb.KV/Nothing', {})).rejects.toThrow('unknown method');
    const abandoned = requester.open(PUT);
    abandoned.send({ 1: 'given up', 2: 'x' });
    await arrive();
    abandoned.stream.close(8);
    await arrive();
    expect(await server.execute('status')).toMatchObject({ at: paused.at });
    await server.execute('time x1');
    await put;
    expect((await keyAt(server, 1, 'given up')).value).toBeUndefined();
  });

  it('ends require-leader streams without a leader, even if no request was sent on them', async () => {
    const server = await start({ options: { heartbeatInterval: 10_000, electionTimeout: 100_000 } });
    const open = (path: string) => client(server, 1).open(path, { hasleader: 'true' });
    const endOf = async (call: Call) => {
      await once(call.stream, 'response');
      call.stream.end();
      return (await call.ended).message;
    };
    const before = [WATCH, KEEP_ALIVE].map(open);
    await Promise.all(before.map(({ stream }) => once(stream.session as ClientHttp2Session, 'remoteSettings')));
    await client(server, 1).unary(RANGE, { 1: 'a' }); // by now the other streams have arrived too
    await server.execute('stop 2');
    await server.execute('stop 3');
    expect(await Promise.all(before.map(endOf))).toEqual([NO_LEADER, NO_LEADER]);
    expect(await Promise.all([WATCH, KEEP_ALIVE].map(open).map(endOf))).toEqual([NO_LEADER, NO_LEADER]);
  });

  it('resets the cluster, keeping its addresses', async () => {
    const server = await start({ members: 1 });
    await client(server, 1).unary(PUT, { 1: 'a', 2: 'x' });
    await server.execute('time x5');
    expect(await server.execute('seed 7')).toMatchObject({ ok: true });
    expect(await server.execute('status')).toMatchObject({ seed: 7, pace: 5 });
    expect((await keyAt(server, 1, 'a')).value).toBe(undefined);
  });
});

describe('recovery', () => {
  it('after a kill restores every acknowledged write', async () => {
    const keep = join(folder, 'kept');
    const server = await start({ keep });
    const { unary } = client(server, 1);
    await Promise.all(Array.from({ length: 50 }, (_, i) => unary(PUT, { 1: `k${i}`, 2: `\xff${i}` })));
    const last = fieldsOf(fieldsOf(await unary(PUT, { 1: 'last', 2: 'x' }), 1)[0]?.bytes ?? '', 3)[0]?.value;
    // As a kill in the middle of an append would leave it.
    const killed = join(folder, 'killed');
    copyFileSync(keep, killed);
    writeFileSync(killed, '{"type":"entr', { flag: 'a' });
    const again = await start({ keep: killed });
    expect(await keyAt(again, 2, 'last')).toEqual({ value: 'x', revision: last });
    const all = await client(again, 3).unary(RANGE, { 1: 'k', 2: 'l' });
    expect(fieldsOf(all, 4)[0]?.value).toBe(50);
    expect(all).toContain(message({ 5: '\xff49' }));
    // A second restart, without any write in between.
    const secondCopy = join(folder, 'twice');
    copyFileSync(killed, secondCopy);
    expect(await keyAt(await start({ keep: secondCopy }), 1, 'last')).toEqual({ value: 'x', revision: last });
    // Two servers on one file would lose each other's acknowledged writes.
    await expect(start({ keep })).rejects.toThrow(`${keep} is kept by process ${process.pid}`);
  });

  it('from a saved run starts another cluster', async () => {
    const server = await start();
    const { unary } = client(server, 1);
    for (const value of ['x', 'y']) await unary(PUT, { 1: 'a', 2: value });
    await server.execute('slow 1-2 3ms');
    const file = join(folder, 'run.etcdscope.json');
    writeFileSync(file, server.save());
    const other = await start({ run: file });
    expect(await keyAt(other, 3, 'a')).toEqual(await keyAt(server, 3, 'a'));
    await expect(start({ run: join(folder, 'nothing') })).rejects.toThrow('no such file');
  });
});
