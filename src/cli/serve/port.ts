/** A member's client port, as etcd has it: gRPC over HTTP/2 and JSON over HTTP/1.1, told apart by the first bytes of a connection. */
import { createServer as createHttp1 } from 'node:http';
import { createServer as createHttp2, type Http2Session } from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { type Connection, guardConnection } from './connection.ts';
import { serveJson } from './http1.ts';
import { serveGrpc } from './http2.ts';
import type { Visitor } from './source.ts';
import { GatewayRequest, serveWebSocket } from './webSocket.ts';

export interface MemberPort {
  readonly port: number;
  /** The process is gone: nobody listens, and every connection is reset. */
  close(): Promise<void>;
  /** Resets every connection, and goes on listening. */
  drop(): void;
  /** The process stands still: the system takes connections, and nothing is read from them. */
  hold(isHeld: boolean): void;
}

/** The start of the HTTP/2 connection preface; no HTTP/1.1 request begins with it. */
const HTTP2_BEGINS = 'PRI * HTTP/2.0';
/** Go's limit for the request line and headers, in bytes. */
const MAX_HEADER_SIZE = 2 ** 20;
/** etcd does not limit how fast a client cancels streams. Node 20 ignores these options and sends GOAWAY after a burst of 1,000. */
const UNLIMITED_RESETS = { streamResetBurst: 2 ** 31 - 1, streamResetRate: 2 ** 31 - 1 };
/** Mebibytes that Node keeps for one connection's streams. etcd's clients may have any number under way. */
const SESSION_MEMORY = 256;
/** Bytes that a connection's streams may send together before they are read. */
const CONNECTION_WINDOW = 2 ** 23;

/**
 * Listens on the loopback interface. Rejects where the port cannot be had.
 *
 * @param port 0: the system picks one
 * @param endpointOf the address by which targets know the member, by its port
 * @param connect makes a client for each connection; undefined: there is no cluster yet, and the connection is closed
 */
export function openPort(
  port: number,
  endpointOf: (port: number) => string,
  connect: () => Visitor | undefined,
): Promise<MemberPort> {
  const sockets = new Map<Socket, Connection>();
  const sessions = new WeakMap<Http2Session, Connection>();
  /** The connection that is being handed over. */
  let coming: Connection | undefined;
  let isHeld = false;
  let endpoint = '';
  const grpc = createHttp2({
    ...UNLIMITED_RESETS,
    maxSessionMemory: SESSION_MEMORY,
    settings: { maxConcurrentStreams: 2 ** 32 - 1, initialWindowSize: 2 ** 20 },
  });
  grpc.on('session', (session) => {
    session.setLocalWindowSize(CONNECTION_WINDOW);
    if (coming !== undefined) sessions.set(session, coming);
  });
  grpc.on('sessionError', () => undefined); // whoever speaks something else is hung up on
  grpc.on('stream', (stream, headers) => {
    const connection = stream.session && sessions.get(stream.session);
    connection?.guard(serveGrpc)(stream, headers, endpoint, connection);
  });
  const json = createHttp1({ IncomingMessage: GatewayRequest, maxHeaderSize: MAX_HEADER_SIZE }, (request, response) => {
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
    const visitor = connect();
    if (visitor === undefined) {
      socket.destroy();
      return;
    }
    const connection = guardConnection(visitor, (error) => {
      process.stderr.write(`closed a connection to ${endpoint}: ${error instanceof Error ? error.stack : error}\n`);
      socket.destroy();
    });
    sockets.set(socket, connection);
    socket.on('error', () => undefined); // a client that leaves is no error
    socket.on('close', () => {
      sockets.delete(socket);
      visitor.leave();
    });
    let received = Buffer.alloc(0);
    socket.on('data', function detectProtocol(part: Buffer) {
      received = Buffer.concat([received, part]);
      const start = received.toString('latin1', 0, HTTP2_BEGINS.length);
      if (start !== HTTP2_BEGINS && HTTP2_BEGINS.startsWith(start)) return; // undecided until more bytes arrive
      socket.off('data', detectProtocol);
      socket.pause();
      socket.unshift(received);
      coming = connection;
      (start === HTTP2_BEGINS ? grpc : json).emit('connection', socket);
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

/** What HTTP/2 has taken over stops reading by its handle alone: Node has no other word for it. */
function holdSocket(socket: Socket, isHeld: boolean): void {
  const { _handle: handle } = socket as unknown as { _handle: { readStop(): void; readStart(): void } | null };
  if (isHeld) handle?.readStop();
  else handle?.readStart();
}
