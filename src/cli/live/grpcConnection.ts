/** A gRPC client connection to one endpoint of a real etcd, over node:http2, with lazy reconnects and keepalive pings. */
import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants, type IncomingHttpHeaders } from 'node:http2';
import { connect as connectTcp, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { type Bytes, utf8Encode } from '../../base/index.ts';
import type { GrpcRequest, GrpcStatus } from '../../console/index.ts';
import { encodeFrame, readFrames } from '../serve/grpcFraming.ts';

export interface TlsConfig {
  /** PEM; omitted: Node's default trusted CAs. */
  readonly ca?: Buffer | undefined;
  readonly cert?: Buffer | undefined;
  readonly key?: Buffer | undefined;
  /** Skips verification of the server's certificate. */
  readonly skipVerify: boolean;
}

/** The events of one call; `onEnd`, `onConnectError` and `onLost` are final. */
export interface CallListener {
  /** The connection is up and the request is being sent. */
  onSent(): void;
  onMessage(bytes: Bytes): void;
  onEnd(status: GrpcStatus): void;
  onConnectError(): void;
  /** The connection was lost. @param isSilent because a keepalive ping timed out */
  onLost(isSilent: boolean): void;
}

export interface GrpcClientCall {
  send(message: Bytes): void;
  /** Pauses or resumes reading, which applies backpressure to the member. */
  hold(isHeld: boolean): void;
  /** Cancels the call; no more events follow. */
  cancel(): void;
}

export interface GrpcConnection {
  /** @param isClientStreaming leaves the request stream open for further messages */
  open(
    grpcRequest: GrpcRequest,
    headers: Readonly<Record<string, string>>,
    isClientStreaming: boolean,
    listener: CallListener,
  ): GrpcClientCall;
  /** The error of the last connection attempt; undefined if it succeeded. */
  connectError(): NodeJS.ErrnoException | undefined;
  close(): void;
}

/** Limit for one response. etcd's client library accepts 2 GiB, but a tab cannot take that in one piece. */
const MAX_MESSAGE = 64 * 1024 * 1024;
/** The HTTP/2 flow control window, in bytes. */
const WINDOW = 2 ** 22;
/** Keepalive ping interval and timeout while calls are open, in ms, as in gRPC. */
const PING_INTERVAL_MS = 10_000;
const PING_TIMEOUT_MS = 6_000;
const UNKNOWN = 2;
const RESOURCE_EXHAUSTED = 8;
const TOO_LARGE: GrpcStatus = {
  code: RESOURCE_EXHAUSTED,
  message: `the response exceeds the ${MAX_MESSAGE / 2 ** 20} MiB that a tab can hold: use --limit, --keys-only or a longer prefix`,
};

/**
 * @param endpoint `host:port`
 * @param tlsConfig undefined: no TLS
 */
export function createGrpcConnection(endpoint: string, tlsConfig: TlsConfig | undefined): GrpcConnection {
  let opening: Promise<ClientHttp2Session> | undefined;
  let current: ClientHttp2Session | undefined;
  let lastConnectError: NodeJS.ErrnoException | undefined;
  const timedOutSessions = new WeakSet<ClientHttp2Session>();
  const openStreams = new Set<ClientHttp2Stream>();

  function dial(): Promise<ClientHttp2Session> {
    if (opening !== undefined) return opening;
    const dialed = new Promise<ClientHttp2Session>((fulfil, reject) => {
      const socket = openSocket(endpoint, tlsConfig);
      // An idle connection has no pings, so TCP keepalive stops routers from dropping it.
      socket.setKeepAlive(true, PING_INTERVAL_MS);
      const session = connect(`${tlsConfig === undefined ? 'http' : 'https'}://${endpoint}`, {
        settings: { initialWindowSize: WINDOW, enablePush: false },
        createConnection: () => socket,
      });
      current = session;
      const forget = () => {
        if (opening === dialed) opening = undefined;
      };
      let pingTimeout: NodeJS.Timeout | undefined;
      const pings = setInterval(() => {
        if (openStreams.size === 0 || session.destroyed) return;
        pingTimeout = setTimeout(() => {
          timedOutSessions.add(session);
          session.destroy();
        }, PING_TIMEOUT_MS);
        session.ping(() => clearTimeout(pingTimeout));
      }, PING_INTERVAL_MS);
      // Only a SETTINGS frame proves that the peer speaks HTTP/2.
      session.once('remoteSettings', () => {
        session.setLocalWindowSize(WINDOW);
        fulfil(session);
      });
      session.on('goaway', forget);
      session.on('error', reject);
      // A member may reject the client certificate after the handshake, which only the socket reports.
      socket.on('error', reject);
      socket.on('close', () => {
        clearInterval(pings);
        clearTimeout(pingTimeout);
        forget();
        reject(Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' }));
      });
    });
    opening = dialed;
    return dialed;
  }

  return {
    open(grpcRequest, headers, isClientStreaming, listener) {
      let stream: ClientHttp2Stream | undefined;
      let isFinished = false;
      let isHeld = false;
      const end = (notify: () => void) => {
        if (isFinished) return;
        isFinished = true;
        notify();
      };
      const startCall = (session: ClientHttp2Session) => {
        lastConnectError = undefined;
        if (isFinished) return;
        if (session.destroyed || session.closed) return end(() => listener.onLost(false));
        listener.onSent();
        const request = session.request({
          ':method': 'POST',
          ':path': grpcRequest.path,
          'content-type': 'application/grpc',
          te: 'trailers',
          ...headers,
        });
        stream = request;
        openStreams.add(request);
        let received: IncomingHttpHeaders = {};
        const mergeHeaders = (more: IncomingHttpHeaders) => {
          received = { ...received, ...more };
        };
        request.on('response', mergeHeaders);
        request.on('trailers', mergeHeaders);
        request.on('error', () => undefined); // `close` follows
        request.on('close', () => {
          openStreams.delete(request);
          const status = statusOf(received);
          end(() => (status === undefined ? listener.onLost(timedOutSessions.has(session)) : listener.onEnd(status)));
        });
        readFrames(request, {
          maxSize: MAX_MESSAGE,
          isFinished: () => isFinished,
          onMessage: (message) => listener.onMessage(message),
          onError: (status) => {
            end(() => listener.onEnd(status.code === RESOURCE_EXHAUSTED ? TOO_LARGE : status));
            request.close(constants.NGHTTP2_CANCEL);
          },
        });
        // A server may end a watch or keep-alive without resetting the stream, which then stays open until this side ends too.
        request.on('end', () => request.end());
        if (isHeld) request.pause();
        request.write(encodeFrame(grpcRequest.message));
        if (!isClientStreaming) request.end();
      };
      dial()
        .then(startCall, (error: NodeJS.ErrnoException) => {
          lastConnectError = error;
          end(listener.onConnectError);
        })
        // Node throws on a header that it cannot send, such as a malformed token.
        .catch((error: unknown) => end(() => listener.onEnd({ code: UNKNOWN, message: utf8Encode(String(error)) })));
      return {
        send: (message) => void stream?.write(encodeFrame(message)),
        hold(next) {
          isHeld = next;
          if (next) stream?.pause();
          else stream?.resume();
        },
        cancel() {
          isFinished = true;
          stream?.close(constants.NGHTTP2_CANCEL);
        },
      };
    },
    connectError: () => lastConnectError,
    close: () => current?.destroy(),
  };
}

function openSocket(endpoint: string, tlsConfig: TlsConfig | undefined): Socket {
  const { hostname, port } = new URL(`http://${endpoint}`);
  const host = hostname.replace(/^\[|\]$/g, '');
  const address = { host, port: port === '' ? 80 : Number(port) };
  if (tlsConfig === undefined) return connectTcp(address);
  const { ca, cert, key, skipVerify } = tlsConfig;
  const tlsOptions = { ca, cert, key, rejectUnauthorized: !skipVerify };
  return connectTls({ ...address, ...tlsOptions, ALPNProtocols: ['h2'], servername: isIP(host) === 0 ? host : '' });
}

/** undefined: the call has no status, because the connection was lost. */
function statusOf(received: IncomingHttpHeaders): GrpcStatus | undefined {
  const code = received['grpc-status'];
  const http = received[':status'];
  if (code !== undefined) return { code: Number(code), message: utf8Encode(percentDecode(String(received['grpc-message'] ?? ''))) };
  if (http === undefined || Number(http) === 200) return undefined;
  return { code: UNKNOWN, message: `unexpected HTTP status code received from server: ${http}` };
}

function percentDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // a stray % is literal
  }
}
