/** The local server's end of the channel (`src/channel/multiplexer.ts`): a WebSocket for each page that it has served. */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { CHANNEL_PATH, type Channel, createChannel } from '../../channel/index.ts';
import { isKey, isOwnPage, newKey } from './originCheck.ts';

/**
 * A page is disconnected when this many bytes are buffered for it. With flow control that never happens: the limit covers the
 * largest response, at up to six JSON characters per byte, plus the data in flight.
 */
const MAX_BUFFERED_BYTES = 512 * 1024 * 1024;

/** WebSocket close code (RFC 6455, 7.4.1). */
const POLICY_VIOLATION = 1008;

export interface Channels {
  /**
   * Responds with the channel key if the request comes from the server's own page.
   * @returns false for any other URL or method
   */
  handleKeyRequest(request: IncomingMessage, response: ServerResponse): boolean;
  close(): void;
}

/** Called for each page that connects. The page's messages are held until it resolves. */
export type OnPage = (page: Channel) => void | Promise<void>;

/** @param base the page's URL path */
export function openChannels(server: Server, base: string, onPage: OnPage): Channels {
  const path = `${base}${CHANNEL_PATH}`;
  const key = newKey();
  const sockets = new WebSocketServer({ noServer: true });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    // Node removes its own error listener from an upgraded socket; without one, a connection reset ends the process.
    socket.on('error', () => undefined);
    const [requestedPath, given = ''] = (request.url ?? '').split('?key=');
    if (requestedPath !== path || !isOwnPage(request) || !isKey(given, key))
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n', () => socket.destroy());
    else sockets.handleUpgrade(request, socket, head, (page) => void acceptPage(page, onPage));
  });
  return {
    handleKeyRequest(request, response) {
      if (request.method !== 'POST' || request.url !== path) return false;
      const isOwn = isOwnPage(request);
      response.writeHead(isOwn ? 200 : 403, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' });
      response.end(JSON.stringify(isOwn ? { key } : {}));
      return true;
    },
    close() {
      for (const page of sockets.clients) page.terminate();
    },
  };
}

/** Pauses the socket while `onPage` lazy-loads its services. */
async function acceptPage(page: WebSocket, onPage: OnPage): Promise<void> {
  const channel = channelOver(page);
  page.pause();
  try {
    await onPage(channel);
  } catch (error) {
    fail(page, channel, error);
  }
  page.resume();
}

/** Closes one page's channel; the server and the other pages go on. */
function fail(page: WebSocket, channel: Channel, error: unknown): void {
  process.stderr.write(`closed the channel to a page: ${String(error)}\n`);
  page.close(POLICY_VIOLATION);
  channel.close();
}

function channelOver(page: WebSocket): Channel {
  const channel = createChannel('server', {
    send(text) {
      page.send(text);
      if (page.bufferedAmount > MAX_BUFFERED_BYTES) page.terminate();
    },
    close: () => page.close(),
  });
  page.on('message', (text) => {
    try {
      channel.receive(String(text));
    } catch (error) {
      fail(page, channel, error); // a service throws on a message of the wrong shape
    }
  });
  page.on('close', channel.onSocketClose);
  page.on('error', () => undefined); // `close` follows
  return channel;
}
