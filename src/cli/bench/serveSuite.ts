/** Benchmarks `etcdscope serve` over gRPC: puts and gets per second, and watch latency, optionally compared with a real etcd. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2';
import { bytesField } from '../../base/index.ts';
import { encodeFrame } from '../serve/grpcFraming.ts';
import { UsageError } from '../shared/parseArguments.ts';
import { startEtcd, startServed } from './clusterProcesses.ts';
import type { BenchFigure } from './figure.ts';

/** Concurrent callers, and their total number of requests. */
const LOADS = [
  { callers: 1, requests: 2_000 },
  { callers: 64, requests: 20_000 },
] as const;
const KEYS = 1_000;
const EVENTS = 500;
const MEMORY_AFTER = [90_000, 900_000] as const;
/**
 * Without compaction the store grows with every write, as etcd's does. Revision mode runs only every five minutes, too rarely for
 * this.
 */
const COMPACTION = ['--auto-compaction-mode', 'periodic', '--auto-compaction-retention', '10s'];

/** @param etcd path of an etcd binary to compare with, if any */
export function measureServe(etcd: string | undefined): (log: (line: string) => void) => Promise<readonly BenchFigure[]> {
  return async (log) => {
    if (etcd !== undefined && !existsSync(etcd)) throw new UsageError(`--etcd: ${etcd} does not exist`);
    const peers = [await startServed(), ...(etcd === undefined ? [] : [await startEtcd(etcd)])];
    const figures: BenchFigure[] = [];
    try {
      for (const { callers, requests } of LOADS) {
        for (const method of ['puts', 'gets'] as const) {
          for (const { name, endpoints } of peers) {
            const sessions = endpoints.map((endpoint) => connect(`http://${endpoint}`));
            await runLoad(sessions, method, callers, requests / 10); // warm-up
            const seconds = await runLoad(sessions, method, callers, requests);
            for (const session of sessions) session.close();
            const id = `${name}/${method}/callers=${callers}`;
            figures.push({ id, value: requests / seconds, unit: '/s' });
            log(`${id} ${Math.round(requests / seconds)}/s`);
          }
        }
      }
      for (const { name, endpoints } of peers) {
        const ms = await watchDelay(endpoints);
        figures.push({ id: `${name}/put-to-event-p50`, value: ms, unit: 'ms' });
        log(`${name}/put-to-event-p50 ${ms.toFixed(2)} ms`);
      }
    } finally {
      await Promise.all(peers.map((peer) => peer.stop()));
    }
    return figures;
  };
}

/** Resident memory of a served cluster after each of {@link MEMORY_AFTER} puts, to show whether it levels off. */
export async function measureServeMemory(log: (line: string) => void): Promise<readonly BenchFigure[]> {
  const peer = await startServed(COMPACTION);
  const sessions = peer.endpoints.map((endpoint) => connect(`http://${endpoint}`));
  const figures: BenchFigure[] = [];
  try {
    let done = 0;
    for (const requests of MEMORY_AFTER) {
      await runLoad(sessions, 'puts', 64, requests - done);
      done = requests;
      const id = `serve/memory/requests=${requests}`;
      const value = Number(execFileSync('ps', ['-o', 'rss=', '-p', `${peer.pid}`], { encoding: 'utf8' })) / 1_024;
      figures.push({ id, value, unit: 'MiB' });
      log(`${id} ${Math.round(value)} MiB`);
    }
  } finally {
    for (const session of sessions) session.close();
    await peer.stop();
  }
  return figures;
}

/** Median latency in ms from a put at one member to its watch event at another. */
async function watchDelay([first = '', second = '']: readonly string[]): Promise<number> {
  const writer = connect(`http://${first}`);
  const watcher = connect(`http://${second}`);
  const stream = open(watcher, '/etcdserverpb.Watch/Watch');
  stream.write(encodeFrame(bytesField(1, bytesField(1, 'watched'))));
  const nextMessage = () => new Promise((fulfil) => stream.once('data', fulfil));
  await nextMessage(); // the watch is created
  const delays: number[] = [];
  for (let i = 0; i < EVENTS; i++) {
    const event = nextMessage();
    const start = performance.now();
    const put = call(writer, '/etcdserverpb.KV/Put', bytesField(1, 'watched') + bytesField(2, `${i}`));
    await event;
    delays.push(performance.now() - start);
    await put;
  }
  stream.close();
  for (const session of [writer, watcher]) session.close();
  return delays.sort((a, b) => a - b)[EVENTS / 2] ?? 0;
}

/** @returns the elapsed seconds */
async function runLoad(
  sessions: readonly ClientHttp2Session[],
  method: 'puts' | 'gets',
  callers: number,
  requests: number,
): Promise<number> {
  let next = 0;
  const start = performance.now();
  await Promise.all(
    Array.from({ length: callers }, async (_, i) => {
      while (next < requests) {
        const key = bytesField(1, `k${next++ % KEYS}`);
        const session = sessions[i % sessions.length] as ClientHttp2Session; // the list is not empty
        if (method === 'puts') await call(session, '/etcdserverpb.KV/Put', key + bytesField(2, '0123456789'));
        else await call(session, '/etcdserverpb.KV/Range', key);
      }
    }),
  );
  return (performance.now() - start) / 1_000;
}

function call(session: ClientHttp2Session, path: string, message: string): Promise<void> {
  return new Promise((fulfil, reject) => {
    const stream = open(session, path);
    let status: unknown;
    stream.on('response', (headers) => {
      status = headers['grpc-status'];
    });
    stream.on('trailers', (headers) => {
      status = headers['grpc-status'];
    });
    stream.on('error', reject);
    stream.on('close', () => (status === '0' ? fulfil() : reject(new Error(`${path}: status ${status}`))));
    stream.resume();
    stream.end(encodeFrame(message));
  });
}

function open(session: ClientHttp2Session, path: string): ClientHttp2Stream {
  return session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' });
}
