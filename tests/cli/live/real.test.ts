// The console's etcdctl prints the same bytes over HTTP/2 as against the simulated cluster directly. A served cluster stands in for
// a real etcd, behind a TLS proxy with a test certificate where needed.
// @module-tag long
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createHttp } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { createServer, type TlsOptions } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { utf8Encode, ZERO_ID } from '../../../src/base/index.ts';
import { openCluster, type RealCluster } from '../../../src/cli/live/clusterProxy.ts';
import type { TlsConfig } from '../../../src/cli/live/grpcConnection.ts';
import { preflight } from '../../../src/cli/live/preflight.ts';
import { createServedRun } from '../../../src/cli/serve/initialRun.ts';
import { openPort } from '../../../src/cli/serve/memberPort.ts';
import { endpointAt } from '../../../src/cli/serve/memberPortManager.ts';
import { type RealTimeCluster, startCluster } from '../../../src/cli/serve/realTimeCluster.ts';
import { type Server, startServer } from '../../../src/cli/serve/server.ts';
import { type ConsoleTarget, collectRun, compileLine, etcdctl } from '../../../src/console/index.ts';
import type { StreamResponse } from '../../../src/engine/server/index.ts';
import { WAIT_TIMEOUT_MS } from '../../scale.ts';

const PEM = readFileSync(new URL('member.pem', import.meta.url));
const VERIFIED_TLS: TlsConfig = { ca: PEM, skipVerify: false };

let server: Server;
let simulatedCluster: RealTimeCluster;
const cleanups: (() => void)[] = [];

beforeAll(async () => {
  server = await startServer({ members: 3, port: 0, seed: 1 });
  const clientPorts = server.endpoints.map((endpoint) => Number(endpoint.split(':')[1]));
  const run = createServedRun({ members: 3, seed: 1, clientPorts, snapshot: undefined });
  simulatedCluster = startCluster(run, {
    ordinalOf: (endpoint) => server.endpoints.indexOf(endpoint) + 1,
    ordinalOfMember: () => 0,
  });
});

afterAll(async () => {
  for (const close of cleanups) close();
  simulatedCluster.stop();
  await server.close();
});

function open(endpoints: readonly string[], security?: TlsConfig, login?: { name: string; password: string }): RealCluster {
  const cluster = openCluster({ endpoints, security, login });
  cleanups.push(cluster.close);
  return cluster;
}

interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number | undefined;
}

/** Runs a command until it exits or has printed enough lines. Drops the client library's log lines, which contain timestamps. */
function run(target: ConsoleTarget, line: readonly string[], { stdin = '', lines = 0 } = {}): Promise<CommandResult> {
  return new Promise((fulfil) => {
    let pollTimer: NodeJS.Timeout | undefined;
    const program = etcdctl(line, { env: {}, endpoints: server.endpoints, isPiped: true });
    const collected = collectRun(program, target, utf8Encode(stdin), false, {
      onExit: ({ code }) => {
        clearInterval(pollTimer);
        // It may exit before the call returns.
        setImmediate(() => fulfil({ stdout: collected.stdout, stderr: collected.stderr.replace(/^\{"level".*\n/gm, ''), code }));
      },
    });
    if (lines > 0 && collected.exit === undefined)
      pollTimer = setInterval(() => {
        if (collected.stdout.split('\n').length > lines) collected.running.interrupt();
      }, 5);
  });
}

const TXN = 'value("name") = "etcd"\n\nput a b\nget name\n\ndel name\n\n';

describe('etcdctl', () => {
  it('prints the same over HTTP/2 as against the simulated cluster', async () => {
    const real = open(server.endpoints).connect();
    const simulated = simulatedCluster.connect().target;
    const commands: readonly (readonly [line: string, how?: { stdin?: string; lines?: number }])[] = [
      ['put name etcd'],
      ['put name Zürich --prev-kv'],
      ['get name'],
      ['put name etcd -w json'],
      ['get name -w json'],
      ['get --prefix= -w fields'],
      ['txn', { stdin: TXN }],
      ['txn -w json', { stdin: TXN }],
      ['watch name --rev=3 -w json', { lines: 1 }],
      ['get name --rev=1000'],
      ['put name x --lease=77'],
      ['lease timetolive 77 --keys'],
      ['lease list'],
      ['compaction 4'],
      ['get name --rev=2'],
      ['watch name --rev=2'],
      ['member list -w table'],
      ['alarm list'],
      ['role add reader'],
      ['role grant-permission reader read a b'],
      ['role get reader'],
      ['user add root:pw'],
      ['user grant-role root root'],
      ['auth enable'],
      ['get name'],
      ['get name --user=root:pw'],
      ['get name --user=root:no'],
      ['user list --user=root:pw'],
      ['auth disable --user=root:pw'],
      ['del a --prefix --prev-kv'],
      ['put'],
    ];
    const printed: CommandResult[] = [];
    for (const [line, runOptions] of commands) {
      const words = line.split(' ');
      const [one, other] = await Promise.all([run(real, words, runOptions), run(simulated, words, runOptions)]);
      expect([line, one]).toEqual([line, other]);
      printed.push(one);
    }
    expect(printed.filter(({ code }) => code === 0).length).toBeGreaterThan(15);
    expect(printed[2]).toEqual({ stdout: 'name\nZ\xc3\xbcrich\n', stderr: '', code: 0 });
  });

  it('uses the credentials of --user, and renews their token', async () => {
    const plain = open(server.endpoints).connect();
    for (const line of [
      'user add admin:pw',
      'role add root',
      'user add root:pw',
      'user grant-role root root',
      'user grant-role admin root',
    ])
      await run(plain, line.split(' '));
    expect((await run(plain, ['auth', 'enable'])).code).toBe(0);
    const login = { name: 'admin', password: 'pw' };
    const access = { endpoints: server.endpoints, security: undefined, login };
    const cluster = open(server.endpoints, undefined, login);
    expect(await preflight(cluster, access)).toEqual([]);
    const target = cluster.connect();
    expect(await run(target, ['put', 'mine', 'x'])).toEqual({ stdout: 'OK\n', stderr: '', code: 0 });
    // Permissions have changed, so etcd rejects older tokens.
    await run(target, ['role', 'add', 'other']);
    expect(await run(target, ['get', 'mine'])).toEqual({ stdout: 'mine\nx\n', stderr: '', code: 0 });
    await expect(preflight(open(server.endpoints), { ...access, login: undefined })).rejects.toThrow('--user NAME');
    const wrong = { ...access, login: { name: 'admin', password: 'no' } };
    await expect(preflight(open(server.endpoints, undefined, wrong.login), wrong)).rejects.toThrow(
      '--user or the password is wrong',
    );
    expect((await run(target, ['auth', 'disable'])).code).toBe(0);
  });
});

it('reopens a watch with a new token when etcd 3.4 reports an expired one as permission denied', async () => {
  await run(simulatedCluster.connect().target, ['put', 'seen', 'x']);
  let denials = 1;
  const denied: StreamResponse = {
    type: 'watch',
    header: { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 1, raftTerm: 1 },
    events: [],
    created: true,
    canceled: true,
    cancelReason: 'etcdserver: permission denied',
    compactRevision: 0,
  };
  const old: ConsoleTarget = {
    ...simulatedCluster.connect().target,
    openStream(call, onEvent) {
      if (denials-- <= 0) return simulatedCluster.connect().target.openStream({ ...call, endpoints: server.endpoints }, onEvent);
      onEvent({ type: 'message', response: denied });
      return { id: undefined, cancel: () => undefined };
    },
  };
  const port = await openPort(0, endpointAt, () => ({ target: old, close: () => undefined }));
  cleanups.push(() => void port.close());
  const endpoint = endpointAt(port.port);
  const target = open([endpoint], undefined, { name: 'root', password: 'pw' }).connect();
  const watch = () => run(target, ['watch', 'seen', '--rev=5', `--endpoints=${endpoint}`], { lines: 1 });
  expect((await watch()).stdout).toContain('PUT');
  denials = 2;
  expect((await watch()).stderr).toContain('permission denied');
});

it('connects only to members of the cluster', async () => {
  const other = await startServer({ members: 1, port: 0, seed: 2 });
  const [otherEndpoint = ''] = other.endpoints;
  const target = open(server.endpoints.slice(0, 1)).connect();
  const ask = (endpoint = '') => run(target, ['get', 'nothing', `--endpoints=${endpoint}`]);
  expect((await ask(otherEndpoint)).stderr).toContain('only members of the cluster can be reached');
  // The endpoints in `member list` are allowed too.
  expect((await ask(server.endpoints[1])).code).toBe(1);
  await run(target, ['member', 'list']);
  expect((await ask(server.endpoints[1])).code).toBe(0);
  await other.close();
});

it('supports the JSON gateway in the console, and explains that other HTTP endpoints are unavailable', async () => {
  const target = open(server.endpoints).connect();
  const curl = (words: string) =>
    new Promise<string>((fulfil) => {
      const { program } = compileLine(`curl -s http://${server.endpoints[0]}${words}`, { env: {}, endpoints: server.endpoints }, 0);
      const collected = collectRun(program, target, '', false, { onExit: () => setImmediate(() => fulfil(collected.stdout)) });
    });
  await run(target, ['put', 'name', 'etcd']);
  expect(await curl(`/v3/kv/range -d '{"key":"bmFtZQ=="}'`)).toContain('"value":"ZXRjZA=="');
  expect(await curl('/health')).toContain('its HTTP endpoints');
});

/** The first member behind a TLS proxy. */
async function behindTls(options: TlsOptions = {}): Promise<string> {
  const [host = '', port] = (server.endpoints[0] ?? '').split(':');
  const tlsProxy = createServer({ cert: PEM, key: PEM, ALPNProtocols: ['h2'], ...options }, (socket) => {
    const member = connect(Number(port), host);
    for (const each of [socket, member]) each.on('error', () => undefined);
    socket.pipe(member).pipe(socket);
  });
  tlsProxy.on('tlsClientError', () => undefined);
  cleanups.push(() => tlsProxy.close());
  await new Promise<void>((fulfil) => tlsProxy.listen(0, '127.0.0.1', fulfil));
  return `127.0.0.1:${(tlsProxy.address() as AddressInfo).port}`; // it listens on a port
}

/** The preflight's complaint; '' if there is none. */
async function connectionError(endpoints: readonly string[], security?: TlsConfig): Promise<string> {
  const access = { endpoints, security, login: undefined };
  try {
    return (await preflight(open(endpoints, security), access)).join('\n');
  } catch (error) {
    return (error as Error).message;
  }
}

describe('a connection problem is reported with the flag that fixes it', () => {
  it('certificates', async () => {
    const endpoint = await behindTls();
    expect(await connectionError([endpoint], VERIFIED_TLS)).toBe('');
    expect(await connectionError([endpoint], { skipVerify: true })).toBe('');
    expect(await connectionError([endpoint.replace('127.0.0.1', 'localhost')], VERIFIED_TLS)).toContain(
      'is for 127.0.0.1: use one of its names in --endpoints',
    );
    expect(await connectionError([endpoint], { skipVerify: false })).toMatch(/is not trusted.*--cacert FILE/);
    expect(await connectionError([endpoint])).toMatch(/without TLS.*https:\/\/.*--cacert FILE/);
    expect(await connectionError([server.endpoints[0] ?? ''], VERIFIED_TLS)).toMatch(/does not use TLS/);
    const strict = await behindTls({ requestCert: true, rejectUnauthorized: true, ca: PEM });
    expect(await connectionError([strict], VERIFIED_TLS)).toMatch(/--cert FILE --key FILE/);
    expect(await connectionError([strict], { ...VERIFIED_TLS, cert: PEM, key: PEM })).toBe('');
  });

  it('a server that is not etcd, and an etcd that is too old', async () => {
    const web = createHttp((_, response) => response.end('hello')).listen(0, '127.0.0.1');
    cleanups.push(() => web.close());
    await once(web, 'listening');
    expect(await connectionError([`127.0.0.1:${(web.address() as AddressInfo).port}`])).toMatch(/does not speak gRPC/);
    const old: ConsoleTarget = {
      ...simulatedCluster.connect().target,
      request(call, onReply) {
        return simulatedCluster.connect().target.request({ ...call, endpoints: server.endpoints }, (outcome) => {
          const isStatus = outcome.ok && outcome.response.type === 'status';
          onReply(isStatus ? { ok: true, response: { ...outcome.response, version: '3.3.27' } } : outcome);
        });
      },
    };
    const port = await openPort(0, endpointAt, () => ({ target: old, close: () => undefined }));
    cleanups.push(() => void port.close());
    expect(await connectionError([endpointAt(port.port)])).toMatch(/is etcd 3.3.27: 3.4 or later/);
  });

  it('a closed port, alone or among working endpoints', async () => {
    const [stoppedEndpoint = '', ...others] = server.endpoints;
    await server.execute('stop 1');
    expect(await connectionError([stoppedEndpoint])).toMatch(/connection refused at .*--endpoints/);
    expect(await connectionError([stoppedEndpoint, ...others])).toMatch(/^connection refused at \S+ .*$/);
    await server.execute('start 1');
  });
});

describe('a learner first in --endpoints', () => {
  const login = { name: 'root', password: 'pw' };
  let own: Server;
  let endpoints: readonly string[];

  beforeAll(async () => {
    own = await startServer({ members: 1, port: 0, seed: 1 });
    const [voter = ''] = own.endpoints;
    const target = open([voter]).connect();
    await run(target, [`--endpoints=${voter}`, 'member', 'add', 'n2', '--learner', '--peer-urls=http://n2:2380']);
    const status = async () => JSON.stringify(await own.execute('status'));
    await vi.waitUntil(async () => /"n2","endpoint":"[^"]+","state":"running"/.test(await status()), WAIT_TIMEOUT_MS);
    endpoints = [/"n2","endpoint":"([^"]+)"/.exec(await status())?.[1] ?? '', voter];
    const refusal = async () => (await run(open(endpoints).connect(), [`--endpoints=${endpoints[0]}`, 'put', 'a', 'b'])).stderr;
    await vi.waitUntil(async () => (await refusal()).includes('rpc not supported for learner'), WAIT_TIMEOUT_MS);
  }, 120_000);
  afterAll(() => own.close());

  it('is skipped by calls, watches and keep-alives', async () => {
    const target = open(endpoints).connect();
    const ask = (line: string, lines = 0) => run(target, [`--endpoints=${endpoints}`, ...line.split(' ')], { lines });
    expect(await ask('put a b')).toMatchObject({ stdout: 'OK\n', code: 0 });
    expect((await ask('watch a --rev=1', 3)).stdout).toBe('PUT\na\nb\n');
    const lease = (await ask('lease grant 600')).stdout.split(' ')[1];
    expect((await ask(`lease keep-alive --once ${lease}`)).stdout).toContain('keepalived with TTL(600)');
  });

  it('is skipped when authenticating', async () => {
    expect(await preflight(open(endpoints, undefined, login), { endpoints, security: undefined, login })).toEqual([]);
  });
});

it.each(['{"type":"nosuch"}', '{"type":"txn","compare":7,"success":[null]}', '{"type":"authUserAdd","name":{},"options":null}'])(
  'the malformed request %s from a page gets an error',
  async (json) => {
    // The first endpoint is unknown, so that the request is encoded later, from a timer.
    const call = {
      endpoints: ['unknown:1', ...server.endpoints],
      request: JSON.parse(json),
      timeout: undefined,
      token: undefined,
    };
    const outcome = await new Promise((resolve) => open(server.endpoints).connect().request(call, resolve));
    expect(outcome).toMatchObject({ ok: false });
  },
);
