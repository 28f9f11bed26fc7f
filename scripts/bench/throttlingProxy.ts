/**
 * An HTTP proxy on loopback that behaves like a classroom's network: one link for all connections, a round trip, and plain http.
 */
import { once } from 'node:events';
import { createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

/** 5 Mbit/s. */
const BYTES_PER_MS = 625;
const ROUND_TRIP_MS = 80;
/** The responses in progress take turns on the link, with this many bytes each. */
const SLICE_SIZE = 4_096;
/** Browsers offer brotli only to https and loopback addresses. */
export const PLAIN_HTTP_HEADERS = { 'accept-encoding': 'gzip, deflate' };

export interface Transfer {
  readonly path: string;
  /** Sent so far, headers included. */
  bytes: number;
}

export interface ThrottlingProxy {
  readonly url: string;
  /** In the order of the requests. */
  readonly transfers: readonly Readonly<Transfer>[];
  close(): void;
}

/** @param target the server's URL */
export async function startThrottlingProxy(target: string): Promise<ThrottlingProxy> {
  const transfers: Transfer[] = [];
  const connected = new WeakSet<object>();
  let linkFreeAt = 0;
  const transmit = async (transfer: Transfer, size: number, readyAt: number) => {
    linkFreeAt = Math.max(linkFreeAt, readyAt) + size / BYTES_PER_MS;
    const sentAt = linkFreeAt; // the next slice follows from this time, so that a late timer costs no bandwidth
    await sleep(Math.max(0, sentAt - performance.now()));
    transfer.bytes += size;
    return sentAt;
  };
  const forward = async ({ url = '/', headers, socket }: IncomingMessage, response: ServerResponse) => {
    const transfer = { path: url, bytes: 0 };
    transfers.push(transfer);
    const latency = sleep(ROUND_TRIP_MS * (connected.has(socket) ? 1 : 2)); // a new connection needs a handshake
    connected.add(socket);
    const reply = await new Promise<IncomingMessage>((resolve, reject) =>
      get(target + url.slice(1), { headers: { ...headers, ...PLAIN_HTTP_HEADERS } }, resolve).on('error', reject),
    );
    const [body] = await Promise.all([buffer(reply), latency]);
    let readyAt = await transmit(transfer, reply.rawHeaders.join(': ').length, performance.now());
    response.writeHead(reply.statusCode ?? 502, reply.headers);
    for (let from = 0; from < body.length && !socket.destroyed; from += SLICE_SIZE) {
      const slice = body.subarray(from, from + SLICE_SIZE);
      readyAt = await transmit(transfer, slice.length, readyAt);
      response.write(slice);
    }
    response.end();
  };
  const server = createServer((request, response) => void forward(request, response).catch(() => response.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo; // it listens on TCP
  return { url: `http://127.0.0.1:${port}/`, transfers, close: () => server.close().closeAllConnections() };
}
