/** The JSON gateway over a WebSocket: the client's messages are the request body, and each line of the response is a message. */
import { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { type HttpSink, maxBodySize, proxiedRequest } from '../../console/index.ts';
import type { GuardedConnection } from './guardConnection.ts';
import { requestOf, runGateway } from './jsonGatewayServer.ts';

/**
 * A server with an `upgrade` listener gets every request with an `Upgrade` header there, without its body. This class limits that
 * to WebSockets of the gateway, so that `Upgrade: h2c` (`curl --http2`, Java's HttpClient) stays an ordinary request. Node 20 has
 * no `shouldUpgradeCallback`.
 */
export class GatewayRequest extends IncomingMessage {
  // `declare`, because the base constructor calls the setter before fields are initialized.
  declare private wantsUpgrade: boolean;

  get upgrade(): boolean {
    return this.wantsUpgrade && proxiedRequest(requestOf(this, '')) !== undefined;
  }

  set upgrade(wanted: boolean) {
    this.wantsUpgrade = wanted;
  }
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
