/** Starts the clusters of the `serve` benchmarks as child processes: `etcdscope serve`, and a real etcd. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { isInstalled } from '../shared/installation.ts';

const MEMBERS = 3;

export interface ClusterProcess {
  readonly name: string;
  readonly endpoints: readonly string[];
  /** Process id of the first member. */
  readonly pid: number;
  stop(): Promise<void>;
}

/** @param options additional command-line arguments */
export async function startServed(options: readonly string[] = []): Promise<ClusterProcess> {
  const own = process.argv[1] ?? '';
  const program = isInstalled ? [own, 'serve'] : [...process.execArgv, join(dirname(own), 'serve.ts')];
  const server = spawn(process.execPath, [...program, '--port', '0', '--members', `${MEMBERS}`, ...options], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  for await (const line of createInterface({ input: server.stdout })) {
    const endpoints = /^ETCDCTL_ENDPOINTS=(.*)$/.exec(line)?.[1]?.split(',');
    if (endpoints !== undefined) return { name: 'serve', endpoints, pid: server.pid ?? 0, stop: () => stop([server]) };
  }
  throw new Error('the server exited before it printed its endpoints');
}

/** Starts a real etcd cluster on free ports. */
export async function startEtcd(program: string): Promise<ClusterProcess> {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-bench-'));
  const ports = await freePorts(2 * MEMBERS);
  const url = (i: number) => `http://127.0.0.1:${ports[i]}`;
  const peers = Array.from({ length: MEMBERS }, (_, i) => `m${i}=${url(i + MEMBERS)}`).join(',');
  const members = Array.from({ length: MEMBERS }, (_, i) => {
    const client = url(i);
    const peer = url(i + MEMBERS);
    const args = [
      ...['--name', `m${i}`, '--data-dir', join(folder, `m${i}`), '--log-level', 'error', '--initial-cluster', peers],
      ...['--listen-client-urls', client, '--advertise-client-urls', client],
      ...['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer],
    ];
    return spawn(program, args, { stdio: 'ignore' });
  });
  const endpoints = ports.slice(0, MEMBERS).map((port) => `127.0.0.1:${port}`);
  for (const endpoint of endpoints) {
    const isHealthy = () =>
      fetch(`http://${endpoint}/health`).then(
        ({ ok }) => ok,
        () => false,
      );
    while (!(await isHealthy())) await new Promise((fulfil) => setTimeout(fulfil, 100));
  }
  return {
    name: 'serve/etcd',
    endpoints,
    pid: members[0]?.pid ?? 0,
    async stop() {
      await stop(members);
      rmSync(folder, { recursive: true });
    },
  };
}

async function stop(processes: readonly ChildProcess[]): Promise<void> {
  await Promise.all(
    processes.map(async (each) => {
      if (each.exitCode !== null) return;
      each.kill();
      await once(each, 'exit');
    }),
  );
}

async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port); // it listens on a port
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
