// The server's end of the channel: who gets the key and a socket, and how subchannels behave. An HTTP request and a WebSocket with
// a browser's headers play the page.

import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect as connectTcp } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { CHANNEL_PATH, type Channel, createChannel, LOST, type Service, TAB, UNKNOWN } from '../../../src/channel/index.ts';
import { isOwnPage } from '../../../src/cli/page/originCheck.ts';
import { type StaticServer, serve } from '../../../src/cli/page/staticServer.ts';
import { tabPorts } from '../../../src/cli/serve/tabClusterPorts.ts';

/** Echoes every message, and ends the subchannel on request. */
const echo: Service = (greeting, line) => {
  line.send(greeting);
  return {
    onMessage: (message) => (message === 'end' ? line.end('asked') : line.send(message)),
    onEnd: (why) => received.push(why),
  };
};
/** The reasons with which the server's subchannels ended. */
const received: (string | undefined)[] = [];

function onPage(page: Channel): void {
  page.offer('echo', echo);
  page.offer(TAB, tabPorts(page, 0));
}

let server: StaticServer;
beforeAll(async () => {
  server = await serve({ root: 'public', base: '/some/where/', onPage });
});
afterAll(() => server.close());

interface RequestHeaders {
  readonly host?: string;
  readonly origin?: string | undefined;
}

const serverUrl = () => new URL(server.url);

/** The server's response to a key request. */
function requestKey({
  host = serverUrl().host,
  origin = `http://${host}`,
}: RequestHeaders = {}): Promise<{ status: number; key?: string }> {
  const { port, pathname } = serverUrl();
  return new Promise((fulfil, reject) => {
    const headers = { host, ...(origin === '' ? {} : { origin }) };
    const sent = request({ host: '127.0.0.1', port, path: `${pathname}${CHANNEL_PATH}`, method: 'POST', headers }, (response) => {
      let body = '';
      response.on('data', (part) => {
        body += part;
      });
      response.on('end', () => fulfil({ status: response.statusCode ?? 0, ...JSON.parse(body) }));
    });
    sent.on('error', reject).end();
  });
}

/** The page's end of the channel; undefined if the server refuses. */
function connect(
  key: string,
  { host = serverUrl().host, origin = `http://${host}` }: RequestHeaders = {},
): Promise<Channel | undefined> {
  const address = `${server.url.replace('http', 'ws')}${CHANNEL_PATH}?key=${key}`;
  const socket = new WebSocket(address, { headers: { host }, origin });
  const channel = createChannel('page', socket);
  socket.on('message', (text) => channel.receive(String(text)));
  return new Promise((fulfil) => {
    socket.on('open', () => fulfil(channel));
    socket.on('error', () => undefined);
    socket.on('close', () => {
      channel.onSocketClose();
      fulfil(undefined);
    });
  });
}

async function ownPage(): Promise<Channel> {
  const channel = await connect((await requestKey()).key ?? '');
  if (channel === undefined) throw new Error('the own page is let in');
  return channel;
}

/** The messages of a subchannel until it ends. */
function collect(channel: Channel, service: string, messages: readonly unknown[]): Promise<readonly unknown[]> {
  return new Promise((fulfil) => {
    const replies: unknown[] = [];
    const line = channel.open(service, 'hello', {
      onMessage: (message) => replies.push(message),
      onEnd: (why) => fulfil([...replies, { why }]),
    });
    for (const message of messages) line.send(message);
  });
}

describe('access', () => {
  it.each([
    ['a page of this server', {}, 200],
    ['the same by its name', { host: 'localhost:1' }, 200],
    ['another site', { origin: 'https://example.org' }, 403],
    ['another program’s page on this machine', { origin: 'http://localhost:1' }, 403],
    ['a name that was made to lead here', { host: 'example.org' }, 403],
    ['the address that others in the network have', { host: '192.0.2.7' }, 403],
    ['a client without an origin', { origin: '' }, 403],
  ])('%s', async (_who, requestHeaders, status) => {
    const answer = await requestKey(requestHeaders);
    expect(answer.status).toBe(status);
    expect(answer.key !== undefined).toBe(status === 200);
  });

  it('is denied to other machines, whatever their headers', () => {
    const requestFrom = (remoteAddress: string) => ({
      headers: { host: 'localhost:80', origin: 'http://localhost:80' },
      socket: { remoteAddress },
    });
    const isAllowed = (address: string) => isOwnPage(requestFrom(address) as IncomingMessage); // it reads no other field
    expect(['127.0.0.1', '::1', '::ffff:127.0.0.1'].map(isAllowed)).toEqual([true, true, true]);
    expect(['192.0.2.7', '::ffff:192.0.2.7', '2001:db8::1'].map(isAllowed)).toEqual([false, false, false]);
  });

  it('needs the key, and the same origin again', async () => {
    const { key = '' } = await requestKey();
    expect(await connect('')).toBeUndefined();
    expect(await connect(key.replace(/^./, (first) => (first === '0' ? '1' : '0')))).toBeUndefined();
    expect(await connect(key, { origin: 'https://example.org' })).toBeUndefined();
    expect(await connect(key, { host: 'example.org' })).toBeUndefined();
    const page = await connect(key);
    expect(page).toBeDefined();
    page?.close();
  });
});

describe('subchannels', () => {
  it('connect to services, several at once', async () => {
    const page = await ownPage();
    const bytes = String.fromCharCode(...Array.from({ length: 256 }, (_, i) => i));
    const all = await Promise.all([
      collect(page, 'echo', [bytes, 'end']),
      collect(page, 'echo', [{ a: [1, 'ä'] }, 'end']),
      collect(page, 'nothing', []),
    ]);
    expect(all).toEqual([['hello', bytes, { why: 'asked' }], ['hello', { a: [1, 'ä'] }, { why: 'asked' }], [{ why: UNKNOWN }]]);
    page.close();
  });

  it('end on both sides when the page disconnects', async () => {
    const page = await ownPage();
    received.length = 0;
    let markGreeted: () => void = () => undefined;
    const greeted = new Promise<void>((fulfil) => {
      markGreeted = fulfil;
    });
    const ended = new Promise((fulfil) => page.open('echo', 'hello', { onMessage: markGreeted, onEnd: fulfil }));
    await greeted;
    page.close();
    expect(await ended).toBe(LOST);
    await expect.poll(() => received).toEqual([LOST]);
    // A subchannel that is opened later ends at once.
    expect(await collect(page, 'echo', ['late'])).toEqual([{ why: LOST }]);
  });
});

describe('malformed input', () => {
  const greet = (greeting: unknown) => JSON.stringify({ line: 1, open: TAB, greeting });
  const notifications = (message: unknown) => [greet({ ports: [], cluster: ['up'] }), JSON.stringify({ line: 1, message })];

  it.each([
    [['{']],
    [['null']],
    [['7']],
    [['{"line":"1"}']],
    [['{"line":1,"open":"echo"}', '{"line":1,"open":"echo"}']],
    [[greet(null)]],
    [[greet({ ports: [], cluster: ['gone'] })]],
    [[greet({ ports: ['a.sock'], cluster: ['up'] })]],
    [notifications(null)],
    [notifications({ cluster: 5 })],
    [notifications({ member: -1, state: 'up' })],
  ])('%j closes that channel only', async (texts) => {
    const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const other = await ownPage();
    const socket = new WebSocket(`ws://${serverUrl().host}${serverUrl().pathname}${CHANNEL_PATH}?key=${(await requestKey()).key}`, {
      origin: serverUrl().origin,
    });
    await once(socket, 'open');
    for (const text of texts) socket.send(text);
    await once(socket, 'close');
    stderr.mockRestore();
    expect(await collect(other, 'echo', ['end'])).toEqual(['hello', { why: 'asked' }]);
    other.close();
  });

  it.each(['websocket', 'h2c', 'unknown'])('a refused upgrade to %s may be reset', async (protocol) => {
    const socket = connectTcp(server.port, '127.0.0.1');
    await once(socket, 'connect');
    socket.write(`GET /x HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: ${protocol}\r\n\r\n`);
    socket.resetAndDestroy();
    expect((await requestKey()).status).toBe(200);
  });
});
