// Backpressure: when a page stops reading, its stream waits at the member, other pages are still served, and no data is lost. A
// response too large for a tab is refused as soon as its size is known. The member is a mock that streams snapshot chunks as etcd
// does.
// @module-tag long
import { createServer, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { CHANNEL_PATH, createChannel, openRemoteTarget, serveTarget } from '../../../src/channel/index.ts';
import { openCluster, type RealCluster } from '../../../src/cli/live/clusterProxy.ts';
import { type StaticServer, serve } from '../../../src/cli/page/staticServer.ts';
import { type ConsoleTarget, rangeRequest, type StreamEvent, type UnaryRequest } from '../../../src/console/index.ts';
import { frame, message } from '../serve/grpcClient.ts';

const MIB = 1024 * 1024;
const PART = 'x'.repeat(MIB / 8);
const PARTS = 8 * 64;

/** The size of the snapshots that it sends. */
let size = PARTS * PART.length;
/** Chunks that have been read from it. */
let sent = 0;

const member = createServer();
member.on('session', (session) => session.on('stream', route));

function route(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void {
  const path = String(headers[':path']);
  if (path.endsWith('/Snapshot')) answer(stream, snapshot());
  // A long response starts with its size.
  else if (path.endsWith('/Range')) answer(stream, [Buffer.from([0, 8, 0, 0, 0])]);
  else answer(stream, [frame(message({ 1: '' }))]);
}

function answer(stream: ServerHttp2Stream, parts: Iterable<Buffer>): void {
  stream.on('error', () => undefined); // the client has disconnected
  stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
  Readable.from(parts).pipe(stream);
}

function* snapshot(): Generator<Buffer> {
  for (let left = size - PART.length; left >= 0; left -= PART.length) {
    sent++;
    yield frame(message({ 2: left, 3: PART }));
  }
}

let endpoint: string;
let cluster: RealCluster;
let server: StaticServer;

beforeAll(async () => {
  await new Promise<void>((fulfil) => member.listen(0, '127.0.0.1', fulfil));
  endpoint = `127.0.0.1:${(member.address() as AddressInfo).port}`; // it listens on a port
  cluster = openCluster({ endpoints: [endpoint], security: undefined, login: undefined });
  server = await serve({
    root: 'public',
    onPage: (page) => page.offer('live', (_, subchannel) => serveTarget(cluster.connect(), subchannel)),
  });
});

afterAll(async () => {
  cluster.close();
  member.close();
  await server.close();
});

/** A page's channel to the cluster, and its socket. */
async function openPage(): Promise<{ readonly socket: WebSocket; readonly target: ConsoleTarget }> {
  const { origin } = new URL(server.url);
  const keyResponse = await fetch(`${server.url}${CHANNEL_PATH}`, { method: 'POST', headers: { origin } });
  const { key } = (await keyResponse.json()) as { key: string };
  const socket = new WebSocket(`${server.url.replace('http', 'ws')}${CHANNEL_PATH}?key=${key}`, { origin });
  const channel = createChannel('page', socket);
  socket.on('message', (text) => channel.receive(String(text)));
  await new Promise((fulfil) => socket.on('open', fulfil));
  return { socket, target: openRemoteTarget(channel, 'live', undefined).target };
}

function sendRequest(target: ConsoleTarget, request: UnaryRequest): Promise<string> {
  return new Promise((fulfil) => {
    target.request({ endpoints: [endpoint], request, timeout: undefined, token: undefined }, (outcome) =>
      fulfil(outcome.ok ? 'ok' : JSON.stringify(outcome.error)),
    );
  });
}

/** @param onBytes receives the number of bytes that arrived */
function takeSnapshot(target: ConsoleTarget, onBytes: (count: number) => void): Promise<StreamEvent> {
  const stream = { endpoints: [endpoint], request: { type: 'snapshot' }, requireLeader: false, token: undefined } as const;
  return new Promise((fulfil) => {
    target.openStream(stream, (event) => {
      if (event.type === 'end') fulfil(event);
      else if (event.response.type === 'snapshot') onBytes(event.response.blob.length);
    });
  });
}

it('pauses a snapshot at the member while the page does not read', async () => {
  const slow = await openPage();
  const quick = await openPage();
  let receivedBytes = 0;
  const end = takeSnapshot(slow.target, (count) => {
    receivedBytes += count;
  });
  slow.socket.pause();
  for (let before = -1; before !== sent;) {
    before = sent;
    for (let i = 0; i < 50; i++) expect(await sendRequest(quick.target, { type: 'leaseLeases' })).toBe('ok');
  }
  expect(sent).toBeGreaterThan(0);
  expect(sent * PART.length).toBeLessThan(24 * MIB);
  slow.socket.resume();
  expect(await end).toEqual({ type: 'end', error: undefined });
  expect(receivedBytes).toBe(size);
});

it('refuses a response that is too large for a tab before it arrives', async () => {
  const { target } = await openPage();
  expect(await sendRequest(target, rangeRequest('all', ''))).toContain('the response exceeds the 64 MiB');
  size = 257 * MIB;
  sent = 0;
  const end = await takeSnapshot(target, () => undefined);
  expect(JSON.stringify(end)).toContain('the snapshot exceeds the 256 MiB');
  expect(sent * PART.length).toBeLessThan(24 * MIB);
});
