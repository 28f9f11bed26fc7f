/**
 * Tests `etcdscope live` against a real etcd with TLS and authentication, with both wrong and correct flags. Prints `ok …` or `FAIL
 * …` for each case.
 *
 *     ETCD=PATH tsx scripts/clients/liveTlsAndAuth.ts
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { utf8Decode } from '../../src/base/index.ts';
import { openCluster, type RealCluster } from '../../src/cli/live/clusterProxy.ts';
import { CONNECTION_OPTIONS, readConnectionConfig } from '../../src/cli/live/connectionConfig.ts';
import { preflight } from '../../src/cli/live/preflight.ts';
import { parseCommandLine } from '../../src/cli/shared/parseArguments.ts';
import { type ConsoleTarget, collectRun, etcdctl } from '../../src/console/index.ts';
import { createAuthority } from './certificateAuthority.ts';
import { freePorts } from './freePorts.ts';

const { ETCD: etcd } = process.env;
if (etcd === undefined) throw new Error('set ETCD to the path of etcd');

/** Lifetime of an unused auth token, in seconds. */
const TOKEN_TTL = 2;
const TIMEOUT_MS = 30_000;

const folder = mkdtempSync(join(tmpdir(), 'etcdscope-guarded-'));
const ours = createAuthority(folder, 'ours');
const others = createAuthority(folder, 'others');
const server = ours.issue('member');
const root = ours.issue('root');
const first = await freePorts(2);
const endpoint = `127.0.0.1:${first}`;
const open: RealCluster[] = [];
let member: ChildProcess | undefined;

const TLS = [`--endpoints=https://${endpoint}`, `--cacert=${ours.cert}`] as const;
const AS_ROOT = [...TLS, '--user=root', '--password=secret'] as const;

/** Starts etcd. @param args additional flags */
async function start(...args: readonly string[]): Promise<void> {
  const clients = `https://${endpoint}`;
  const peers = `http://127.0.0.1:${first + 1}`;
  const log = openSync(join(folder, 'log'), 'a');
  member = spawn(
    etcd as string, // checked at startup
    [
      ...['--name', 'm1', '--data-dir', join(folder, 'data'), '--logger', 'zap'],
      ...['--listen-client-urls', clients, '--advertise-client-urls', clients],
      ...['--listen-peer-urls', peers, '--initial-advertise-peer-urls', peers, '--initial-cluster', `m1=${peers}`],
      ...['--cert-file', server.cert, '--key-file', server.key, '--auth-token-ttl', `${TOKEN_TTL}`, ...args],
    ],
    { stdio: ['ignore', log, log], env: { PATH: process.env.PATH } },
  );
  await sleep(500);
}

async function stop(): Promise<void> {
  if (member === undefined || member.exitCode !== null) return;
  const exited = once(member, 'exit');
  member.kill('SIGKILL');
  await exited;
}

/** Connects as `etcdscope live` does with these arguments. `message` is the preflight's complaint; '' if there is none. */
async function connect(args: readonly string[]): Promise<{ readonly message: string; readonly target: ConsoleTarget }> {
  const access = await readConnectionConfig(parseCommandLine(args, CONNECTION_OPTIONS), {});
  const cluster = openCluster(access);
  open.push(cluster);
  const message = await preflight(cluster, access).then(
    (faults) => faults.join('\n'),
    (error: Error) => error.message,
  );
  return { message, target: cluster.connect() };
}

/** Runs an etcdctl command and returns its output. @param shouldStop interrupts a streaming command */
function runEtcdctl(target: ConsoleTarget, line: string, shouldStop?: (printed: string) => boolean): Promise<string> {
  return new Promise((fulfil) => {
    const program = etcdctl(line.split(' '), { env: {}, endpoints: [endpoint], isPiped: true });
    let poll: NodeJS.Timeout | undefined;
    const run = collectRun(program, target, '', false, {
      onExit: () => {
        clearInterval(poll);
        setImmediate(() => fulfil(utf8Decode(run.stdout + run.stderr.replace(/^\{"level".*\n/gm, ''))));
      },
    });
    if (shouldStop === undefined) return;
    const until = Date.now() + TIMEOUT_MS;
    poll = setInterval(() => {
      if (shouldStop(run.stdout) || Date.now() > until) run.running.interrupt();
    }, 20);
  });
}

function expect(what: string, actual: string, expected: string | RegExp): void {
  const isRight = typeof expected === 'string' ? actual === expected : expected.test(actual);
  console.log(isRight ? `ok   ${what}` : `FAIL ${what}: "${actual}", not ${expected}`);
}

/** Connects, retrying until the newly started member responds. */
async function connectWhenReady(args: readonly string[]): Promise<ConsoleTarget> {
  for (const until = Date.now() + TIMEOUT_MS; ; await sleep(200)) {
    const { message, target } = await connect(args);
    if (message === '' || Date.now() > until) {
      expect(`opens with ${args.map((arg) => arg.replace(/=.*/, '')).join(' ')}`, message, '');
      return target;
    }
  }
}

async function expectConnectError(what: string, args: readonly string[], advice: RegExp): Promise<void> {
  expect(what, (await connect(args)).message, advice);
}

async function runChecks(): Promise<void> {
  await start();
  const plain = await connectWhenReady(TLS);
  for (const line of ['user add root:secret', 'role add root', 'user grant-role root root', 'auth enable'])
    expect(line, await runEtcdctl(plain, line), /\S/);

  await expectConnectError('no TLS', [`--endpoints=${endpoint}`], /https:\/\/.*--cacert FILE/);
  await expectConnectError('no CA certificate', [`--endpoints=https://${endpoint}`], /--cacert FILE/);
  await expectConnectError('a wrong CA', [`--endpoints=${endpoint}`, `--cacert=${others.cert}`], /--cacert FILE/);
  await expectConnectError('no user', TLS, /--user NAME/);
  await expectConnectError('a wrong password', [...TLS, '--user=root', '--password=no'], /--user or the password is wrong/);
  await expectConnectError('an unknown user', [...TLS, '--user=nobody:secret'], /--user or the password is wrong/);

  const target = await connectWhenReady(AS_ROOT);
  expect('a put', await runEtcdctl(target, 'put name etcd'), 'OK\n');
  await sleep((TOKEN_TTL + 2) * 1_000);
  expect('a get with an expired token', await runEtcdctl(target, 'get name'), 'name\netcd\n');
  // After a reconnect, etcd's clients may repeat the last revision, so it must concern another key.
  await runEtcdctl(target, 'put other x');
  await sleep((TOKEN_TTL + 2) * 1_000);
  const watchOutput = runEtcdctl(target, 'watch name', (printed) => printed.includes('back'));
  await sleep(500);
  await stop();
  expect('a get while the member is down', await runEtcdctl(target, 'get name --command-timeout=1s'), /Error: /);
  await start();
  await connectWhenReady(AS_ROOT);
  expect('a put after the restart', await runEtcdctl(target, 'put name back'), 'OK\n');
  expect('a watch across the restart', await watchOutput, 'PUT\nname\nback\n');

  await stop();
  await start('--client-cert-auth', '--trusted-ca-file', ours.cert);
  await connectWhenReady([...AS_ROOT, `--cert=${root.cert}`, `--key=${root.key}`]);
  await expectConnectError('no client certificate', AS_ROOT, /--cert FILE --key FILE/);
  const { cert, key } = others.issue('root');
  await expectConnectError(
    'an untrusted client certificate',
    [...AS_ROOT, `--cert=${cert}`, `--key=${key}`],
    /--cert FILE --key FILE/,
  );
  const certTarget = await connectWhenReady([...TLS, `--cert=${root.cert}`, `--key=${root.key}`]);
  expect('a user by certificate alone', await runEtcdctl(certTarget, 'get name'), 'name\nback\n');
}

try {
  await runChecks();
} finally {
  for (const cluster of open) cluster.close();
  await stop();
  rmSync(folder, { recursive: true, force: true });
}
process.exit();
