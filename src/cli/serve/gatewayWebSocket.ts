/** The JSON gateway over a WebSocket: the client's messages are the request body, and each line of the response is a message. */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { type HttpSink, maxBodySize, proxiedRequest } from '../../console/index.ts';
import type { GuardedConnection } from './guardConnection.ts';
import { requestOf, runGateway } from './jsonGatewayServer.ts';

/** Any other request with an `Upgrade` header, such as `h2c` from `curl --http2` or Java's HttpClient, is an ordinary one. */
export function isGatewayWebSocket(request: IncomingMessage): boolean {
  return proxiedRequest(requestOf(request, '')) !== undefined;
}

/** Completes the handshake and serves one call. */
export function serveWebSocket(
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  endpoint: string,
  connection: GuardedConnection,
): void {
  const proxied = proxiedRequest(requestOf(request, ''));
  if (proxied === undefined) {
    socket.destroy();
    return;
  }
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: maxBodySize(connection.maxMessage),
    handleProtocols: (offered) => (offered.has('Bearer') ? 'Bearer' : false),
  });
  server.handleUpgrade(request, socket, head, (client) => {
    const sink: HttpSink = {
      *head() {},
      // biome-ignore lint/correctness/useYield: the socket buffers the write
      *body(part) {
        for (const line of part.split('\n')) if (line !== '') client.send(Buffer.from(line, 'latin1'), { binary: false });
      },
    };
    const running = runGateway(proxied, sink, endpoint, connection, (end) =>
      end === 'done' ? client.close() : client.terminate(),
    );
    // One input line for each message, so that a value of many lines is scanned once. JSON treats \r and \n alike.
    const take = (data: Buffer) => running.write(`${data.toString('latin1').replaceAll('\n', '\r')}\n`);
    client.on('message', connection.guard(take));
    client.on('error', () => undefined); // `close` follows
    client.on(
      'close',
      connection.guard(() => running.interrupt()),
    );
  });
}
