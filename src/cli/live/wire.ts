/** A connection to one endpoint of a real etcd: gRPC over node:http2, from the client's side. */
import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants, type IncomingHttpHeaders } from 'node:http2';
import { connect as connectPlainly, isIP, type Socket } from 'node:net';
import { connect as connectSafely } from 'node:tls';
import { type Bytes, utf8Encode } from '../../base/index.ts';
import type { GrpcQuestion, GrpcStatus } from '../../console/index.ts';
import { frame, readFrames } from '../serve/frames.ts';

/** What a cluster with TLS is reached by. */
export interface Security {
  /** PEM; left out: whom this machine trusts. */
  readonly ca?: Buffer | undefined;
  readonly cert?: Buffer | undefined;
  readonly key?: Buffer | undefined;
  /** Whoever answers is taken for who they say they are. */
  readonly isUnchecked: boolean;
}

/** What is heard of a call; `ended`, `refused` and `lost` are the last word. */
export interface Hearing {
  /** There is a connection, and the question is on its way. */
  asked(): void;
  message(bytes: Bytes): void;
  ended(status: GrpcStatus): void;
  /** No connection came to be. */
  refused(): void;
  /** The connection is gone. @param isSilent nobody had answered on it for too long */
  lost(isSilent: boolean): void;
}

export interface WireCall {
  send(message: Bytes): void;
  /** Nothing is read any more, or again: what the member has to say waits there. */
  hold(isHeld: boolean): void;
  /** Nothing is heard any more. */
  cancel(): void;
}

export interface Wire {
  /** @param isOpen more will be sent */
  open(question: GrpcQuestion, headers: Readonly<Record<string, string>>, isOpen: boolean, hearing: Hearing): WireCall;
  /** Why there was no connection the last time; undefined: there was one. */
  refusal(): NodeJS.ErrnoException | undefined;
  close(): void;
}

/** One answer. etcd's client library takes 2 GiB, but a tab that gets it in one piece does not. */
const MAX_MESSAGE = 64 * 1024 * 1024;
/** Bytes that may be under way before they are read. */
const WINDOW = 2 ** 22;
/** How often a connection on which somebody waits is asked whether it is there, and for how long it may be silent then. ms; gRPC's. */
const PING_EVERY = 10_000;
const PING_PATIENCE = 6_000;
const UNKNOWN = 2;
const RESOURCE_EXHAUSTED = 8;
const TOO_LARGE: GrpcStatus = {
  code: RESOURCE_EXHAUSTED,
  message: `a tab takes ${MAX_MESSAGE / 2 ** 20} MiB in one answer, and this one has more: --limit, --keys-only or a longer prefix ask for less`,
};

/** @param endpoint `host:port` @param security undefined: no TLS */
export function createWire(endpoint: string, security: Security | undefined): Wire {
  let opening: Promise<ClientHttp2Session> | undefined;
  let current: ClientHttp2Session | undefined;
  let refusal: NodeJS.ErrnoException | undefined;
  const silent = new WeakSet<ClientHttp2Session>();
  const waiting = new Set<ClientHttp2Stream>();

  function dial(): Promise<ClientHttp2Session> {
    if (opening !== undefined) return opening;
    const dialed = new Promise<ClientHttp2Session>((fulfil, reject) => {
      const socket = reach(endpoint, security);
      // While nobody waits there are no pings: a router on the way may forget the connection.
      socket.setKeepAlive(true, PING_EVERY);
      const session = connect(`${security === undefined ? 'http' : 'https'}://${endpoint}`, {
        settings: { initialWindowSize: WINDOW, enablePush: false },
        createConnection: () => socket,
      });
      current = session;
      const forget = () => {
        if (opening === dialed) opening = undefined;
      };
      let late: NodeJS.Timeout | undefined;
      const pings = setInterval(() => {
        if (waiting.size === 0 || session.destroyed) return;
        late = setTimeout(() => {
          silent.add(session);
          session.destroy();
        }, PING_PATIENCE);
        session.ping(() => clearTimeout(late));
      }, PING_EVERY);
      // Whoever listens there may be something else: HTTP/2 begins with its settings.
      session.once('remoteSettings', () => {
        session.setLocalWindowSize(WINDOW);
        fulfil(session);
      });
      session.on('goaway', forget);
      session.on('error', reject);
      // A member may refuse a certificate after the handshake: of that only the socket tells.
      socket.on('error', reject);
      socket.on('close', () => {
        clearInterval(pings);
        clearTimeout(late);
        forget();
        reject(Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' }));
      });
    });
    opening = dialed;
    return dialed;
  }

  return {
    open(question, headers, isOpen, hearing) {
      let stream: ClientHttp2Stream | undefined;
      let isOver = false;
      let isHeld = false;
      const end = (tell: () => void) => {
        if (isOver) return;
        isOver = true;
        tell();
      };
      const ask = (session: ClientHttp2Session) => {
        refusal = undefined;
        if (isOver) return;
        if (session.destroyed || session.closed) return end(() => hearing.lost(false));
        hearing.asked();
        const asked = session.request({
          ':method': 'POST',
          ':path': question.path,
          'content-type': 'application/grpc',
          te: 'trailers',
          ...headers,
        });
        stream = asked;
        waiting.add(asked);
        let said: IncomingHttpHeaders = {};
        const hear = (more: IncomingHttpHeaders) => {
          said = { ...said, ...more };
        };
        asked.on('response', hear);
        asked.on('trailers', hear);
        asked.on('error', () => undefined); // `close` follows
        asked.on('close', () => {
          waiting.delete(asked);
          const status = statusOf(said);
          end(() => (status === undefined ? hearing.lost(silent.has(session)) : hearing.ended(status)));
        });
        readFrames(asked, {
          most: MAX_MESSAGE,
          isOver: () => isOver,
          take: (message) => hearing.message(message),
          refuse: (status) => {
            end(() => hearing.ended(status.code === RESOURCE_EXHAUSTED ? TOO_LARGE : status));
            asked.close(constants.NGHTTP2_CANCEL);
          },
        });
        // A server may end a watch or keep-alive without resetting the stream, which then stays open until this side ends too.
        asked.on('end', () => asked.end());
        if (isHeld) asked.pause();
        asked.write(frame(question.message));
        if (!isOpen) asked.end();
      };
      dial()
        .then(ask, (why: NodeJS.ErrnoException) => {
          refusal = why;
          end(hearing.refused);
        })
        // Node throws on a header that it cannot send, such as a malformed token.
        .catch((error: unknown) => end(() => hearing.ended({ code: UNKNOWN, message: utf8Encode(String(error)) })));
      return {
        send: (message) => void stream?.write(frame(message)),
        hold(next) {
          isHeld = next;
          if (next) stream?.pause();
          else stream?.resume();
        },
        cancel() {
          isOver = true;
          stream?.close(constants.NGHTTP2_CANCEL);
        },
      };
    },
    refusal: () => refusal,
    close: () => current?.destroy(),
  };
}

function reach(endpoint: string, security: Security | undefined): Socket {
  const { hostname, port } = new URL(`http://${endpoint}`);
  const host = hostname.replace(/^\[|\]$/g, '');
  const place = { host, port: port === '' ? 80 : Number(port) };
  if (security === undefined) return connectPlainly(place);
  const { ca, cert, key, isUnchecked } = security;
  const who = { ca, cert, key, rejectUnauthorized: !isUnchecked };
  return connectSafely({ ...place, ...who, ALPNProtocols: ['h2'], servername: isIP(host) === 0 ? host : '' });
}

/** undefined: the call has no end, for the connection had one. */
function statusOf(said: IncomingHttpHeaders): GrpcStatus | undefined {
  const code = said['grpc-status'];
  const http = said[':status'];
  if (code !== undefined) return { code: Number(code), message: utf8Encode(percentDecode(String(said['grpc-message'] ?? ''))) };
  if (http === undefined || Number(http) === 200) return undefined;
  return { code: UNKNOWN, message: `unexpected HTTP status code received from server: ${http}` };
}

function percentDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // a stray % stands for itself
  }
}
