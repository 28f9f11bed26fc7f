/**
 * Handles WebSocket upgrades on the gateway. Every gateway path accepts one, and each client message is one JSON value of the body
 * (etcd-io/etcd:server/embed/serve.go; tmc/grpc-websocket-proxy; gorilla/websocket 1.4.2).
 *
 * The console's curl can open and read a WebSocket but cannot send frames; {@link serveWebSocket} serves it. A real port does its
 * own framing and serves {@link proxiedRequest}.
 */
import { base64Encode, sha1 } from '../../base/index.ts';
import type { Steps } from '../program/effects.ts';
import { type HttpEnd, type HttpHeader, type HttpRequest, type HttpResponse, headerOf, reasonOf, TEXT_TYPE } from './httpTypes.ts';
import { type HttpExchange, probeMember } from './streams.ts';

/** RFC 6455 4.2.2. */
const KEY_SUFFIX = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';

export function isUpgrade({ headers }: HttpRequest): boolean {
  return hasToken(headers, 'Connection', 'upgrade') && hasToken(headers, 'Upgrade', 'websocket');
}

/**
 * Builds the request that etcd's WebSocket proxy sends to the gateway: a POST whose body is the client's messages. The token comes
 * from the `token` cookie or the subprotocols `Bearer, TOKEN`; the `Authorization` header is not passed on.
 *
 * @returns undefined unless the request is a valid WebSocket handshake for the gateway
 */
export function proxiedRequest(request: HttpRequest): HttpRequest | undefined {
  const { target, headers } = request;
  if (!/^\/v3(beta)?\//.test(target) || !isUpgrade(request) || rejectInvalidUpgrade(request) !== undefined) return undefined;
  const cookie = /(?:^|;) *token="?([^;"]*)/.exec(headerOf(headers, 'Cookie') ?? '')?.[1];
  const token = cookie ?? /Bearer, *(.*)/.exec(headerOf(headers, 'Sec-WebSocket-Protocol') ?? '')?.[1];
  const authHeaders: HttpHeader[] = token === undefined ? [] : [['Authorization', `Bearer ${token}`]];
  return { method: 'POST', target, headers: authHeaders, body: '', isBodyOpen: true };
}

/** Returns the error response for an invalid handshake, or undefined if it is valid. */
export function rejectInvalidUpgrade({ method, headers }: HttpRequest): HttpResponse | undefined {
  if (method !== 'GET') return handshakeError(405);
  if (!hasToken(headers, 'Sec-WebSocket-Version', '13')) return handshakeError(400);
  return (headerOf(headers, 'Sec-WebSocket-Key') ?? '') === '' ? handshakeError(400) : undefined;
}

/**
 * Completes the handshake. Like etcd, it does so before looking at the requested method.
 *
 * @param frame a frame to send at once; if undefined, waits for the client
 */
export function* serveWebSocket(exchange: HttpExchange, { headers, body }: HttpRequest, frame: string | undefined): Steps<HttpEnd> {
  const probe = yield* probeMember(exchange.connection);
  if (probe.type === 'end' && probe.end !== 'done') return probe.end;
  // A client that sends data before the handshake completes is disconnected.
  if (body !== '') return 'lost';
  const accept = base64Encode(sha1(`${headerOf(headers, 'Sec-WebSocket-Key') ?? ''}${KEY_SUFFIX}`));
  const bearer: HttpHeader[] = headerOf(headers, 'Sec-WebSocket-Protocol')?.startsWith('Bearer')
    ? [['Sec-WebSocket-Protocol', 'Bearer']]
    : [];
  const responseHeaders: HttpHeader[] = [
    ['Upgrade', 'websocket'],
    ['Connection', 'Upgrade'],
    ['Sec-WebSocket-Accept', accept],
    ...bearer,
  ];
  yield* exchange.sink.head({ status: 101, headers: responseHeaders });
  if (frame !== undefined) {
    yield* exchange.sink.body(frame);
    return 'done';
  }
  for (;;) if ((yield { type: 'receive', input: false }).type === 'interrupted') return 'interrupted';
}

/** A text frame, short and unmasked. RFC 6455 5.2 */
export function textFrame(text: string): string {
  return `\x81${String.fromCharCode(text.length)}${text}`;
}

function handshakeError(status: number): HttpResponse {
  const headers: HttpHeader[] = [TEXT_TYPE, ['Sec-Websocket-Version', '13'], ['X-Content-Type-Options', 'nosniff']];
  return { status, headers, body: `${reasonOf(status)}\n` };
}

/** Whether a comma-separated header contains a token, ignoring case. */
function hasToken(headers: readonly HttpHeader[], name: string, token: string): boolean {
  const includesToken = (list: string) => list.split(',').some((part) => part.trim().toLowerCase() === token);
  return headers.some(([other, value]) => other.toLowerCase() === name.toLowerCase() && includesToken(value));
}
