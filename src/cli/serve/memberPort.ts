/**
 * A member's client port. As in etcd, it serves gRPC over HTTP/2 and JSON over HTTP/1.1, detected from a connection's first bytes.
 */
import { createServer as createHttp1 } from 'node:http';
import { createServer as createHttp2 } from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { isGatewayWebSocket, serveWebSocket } from './gatewayWebSocket.ts';
import { serveGrpc } from './grpcServer.ts';
import { type GuardedConnection, guardConnection } from './guardConnection.ts';
import { serveJson } from './jsonGatewayServer.ts';
import type { ClientSession } from './memberSource.ts';

export interface MemberPort {
  readonly port: number;
  /** Stops listening and resets every connection, like a crashed process. */
  close(): Promise<void>;
  /** Resets every connection, and keeps listening. */
  drop(): void;
  /** Stops or resumes reading while still accepting connections, like a paused process. */
  hold(isHeld: boolean): void;
}

/** The start of the HTTP/2 connection preface; no HTTP/1.1 request begins with it. */
const HTTP2_PREFACE = 'PRI * HTTP/2.0';
/** Go's limit for the request line and headers, in bytes. */
const MAX_HEADER_SIZE = 2 ** 20;
/** etcd does not limit how fast a client cancels streams. By default, Node sends GOAWAY after a burst of 1,000. */
const UNLIMITED_RESETS = { streamResetBurst: 2 ** 31 - 1, streamResetRate: 2 ** 31 - 1 };
/** Node's memory limit per connection, in MiB. etcd's clients may have any number of open streams. */
const SESSION_MEMORY = 256;
/** The HTTP/2 flow control window of a connection, in bytes. */
const CONNECTION_WINDOW = 2 ** 23;

/**
 * Listens on the loopback interface. Rejects if the port is unavailable.
 *
 * @param port 0: the system picks one
 * @param endpointOf maps the bound port to the endpoint by which targets address the member
 * @param connect makes a client for each connection; undefined: there is no cluster yet, and the connection is closed
 */
export function openPort(
  port: number,
  endpointOf: (port: number) => string,
  connect: () => ClientSession | undefined,
): Promise<MemberPort> {
  const sockets = new Map<Socket, GuardedConnection>();
  /** The connection being passed to the HTTP/2 server, which emits `session` synchronously. */
  let accepting: GuardedConnection | undefined;
  let isHeld = false;
  let endpoint = '';
  const grpc = createHttp2({
    ...UNLIMITED_RESETS,
    maxSessionMemory: SESSION_MEMORY,
    settings: { maxConcurrentStreams: 2 ** 32 - 1, initialWindowSize: 2 ** 20 },
  });
  grpc.on('session', (session) => {
    session.setLocalWindowSize(CONNECTION_WINDOW);
    const connection = accepting;
    session.on('stream', (stream, headers) => connection?.guard(serveGrpc)(stream, headers, endpoint, connection));
  });
  grpc.on('sessionError', () => undefined); // Node closes a connection that breaks the protocol
  const json = createHttp1({ shouldUpgradeCallback: isGatewayWebSocket, maxHeaderSize: MAX_HEADER_SIZE }, (request, response) => {
    const connection = sockets.get(request.socket);
    connection?.guard(serveJson)(request, response, endpoint, connection);
  });
  json.keepAliveTimeout = 0; // etcd never closes an idle connection
  json.on('upgrade', (request, socket, head) => {
    const connection = sockets.get(request.socket);
    connection?.guard(serveWebSocket)(request, socket, head, endpoint, connection);
  });
  const server = createServer({ noDelay: true }, (socket) => {
    if (isHeld) holdSocket(socket, true);
    const client = connect();
    if (client === undefined) {
      socket.destroy();
      return;
    }
    const connection = guardConnection(client, (error) => {
      process.stderr.write(`closed a connection to ${endpoint}: ${error instanceof Error ? error.stack : error}\n`);
      socket.destroy();
    });
    sockets.set(socket, connection);
    socket.on('error', () => undefined); // a client that leaves is no error
    socket.on('close', () => {
      sockets.delete(socket);
      client.close();
    });
    let received = Buffer.alloc(0);
    socket.on('data', function detectProtocol(part: Buffer) {
      received = Buffer.concat([received, part]);
      const start = received.toString('latin1', 0, HTTP2_PREFACE.length);
      if (start !== HTTP2_PREFACE && HTTP2_PREFACE.startsWith(start)) return; // undecided until more bytes arrive
      socket.off('data', detectProtocol);
      socket.pause();
      socket.unshift(received);
      accepting = connection;
      (start === HTTP2_PREFACE ? grpc : json).emit('connection', socket);
      process.nextTick(() => socket.resume());
    });
  });
  const drop = () => {
    for (const socket of sockets.keys()) socket.resetAndDestroy();
  };
  return new Promise((fulfil, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      const bound = (server.address() as AddressInfo).port; // it listens on a port
      endpoint = endpointOf(bound);
      fulfil({
        port: bound,
        hold(held) {
          isHeld = held;
          for (const socket of sockets.keys()) holdSocket(socket, held);
        },
        drop,
        close: () =>
          new Promise((closed) => {
            server.close(() => closed());
            drop();
          }),
      });
    });
  });
}

/** Once HTTP/2 owns a socket, only its private handle can pause reading; Node has no public API for that. */
function holdSocket(socket: Socket, isHeld: boolean): void {
  const { _handle: handle } = socket as unknown as { _handle: { readStop(): void; readStart(): void } | null };
  if (isHeld) handle?.readStop();
  else handle?.readStart();
}
