/**
 * Routes HTTP requests on a member's client port to the JSON gateway under /v3/ and to the status endpoints. Handlers are programs,
 * so they run against any console target. etcd-io/etcd:server/embed/serve.go
 */
import { type Bytes, ok, type Result } from '../../base/index.ts';
import type { ProtoMessage } from '../../engine/server/codec/descriptor.ts';
import { MAX_MESSAGE_SIZE } from '../../engine/server/codec/messageSize.ts';
import { REQUESTS, type RpcResponse } from '../../engine/server/codec/messages.ts';
import { call, callWithin, type Steps } from '../program/effects.ts';
import {
  connectionEnd,
  type HttpEnd,
  type HttpHeader,
  type HttpHost,
  type HttpRequest,
  type HttpResponse,
  type HttpSink,
  headerOf,
  JSON_TYPE,
  maxBodySize,
  NOT_FOUND,
  plainError,
  sendResponse,
} from './httpTypes.ts';
import { CONCURRENCY_METHODS, type ConcurrencyMethod, type ConcurrencyResult, observeElection } from './lockAndElectionServices.ts';
import { LeaderRequest } from './lockMessages.ts';
import { decodeProtoJson, encodeProtoJson } from './protoJson.ts';
import { JsonBody } from './readJsonBody.ts';
import { checkMessageSize, toApiRequest, UNARY_METHODS, type UnaryWireRequest } from './requestRoutes.ts';
import { encodeResponse, encodeStatus, type GrpcStatus, grpcStatusOf, httpStatusOf, INVALID_ARGUMENT } from './responses.ts';
import { STATUS_ENDPOINTS } from './statusEndpoints.ts';
import { beginStream, endOfStream, type HttpExchange, keepAlive, takeSnapshot, withTimeout } from './streams.ts';
import { serveWatch } from './watch.ts';
import { isUpgrade, rejectInvalidUpgrade, serveWebSocket, textFrame } from './webSocket.ts';

/**
 * Serves one request. It runs until the response is complete, or for a stream, until the client disconnects.
 *
 * @param endpoint the member's address
 * @returns how the exchange ended
 */
export function* serveHttp(request: HttpRequest, endpoint: string, sink: HttpSink, host: HttpHost = {}): Steps<HttpEnd> {
  const { maxMessage = MAX_MESSAGE_SIZE, processMetrics } = host;
  const connection = {
    endpoints: [endpoint],
    token: headerOf(request.headers, 'Authorization'),
    once: true,
    maxSent: Number.POSITIVE_INFINITY,
  };
  const body = new JsonBody(request.body, request.isBodyOpen === true, maxBodySize(maxMessage));
  const exchange: HttpExchange = { connection, sink, method: request.method, body, maxMessage, timeout: undefined };
  if (request.method === 'OPTIONS') return yield* sendStatic(exchange, { status: 200, headers: [], body: '' });
  const [path = '', query = ''] = splitOnce(request.target, '?');
  const decoded = decodePath(path);
  if (decoded === undefined || !/^(\/|$)/.test(path)) return yield* sendStatic(exchange, plainError(400, '400 Bad Request'));
  const inner = decoded.startsWith('/v3beta/') ? decoded.replace('/v3beta/', '/v3/') : decoded;
  const clean = cleanPath(inner);
  if (clean !== inner) return yield* sendStatic(exchange, redirect(request.method, clean, query));
  const page = STATUS_ENDPOINTS.get(inner);
  if (page !== undefined)
    return yield* page({ connection, sink, method: request.method, query: parseQuery(query), processMetrics });
  if (!inner.startsWith('/v3/')) return yield* sendStatic(exchange, NOT_FOUND);
  const method = inner.slice('/v3'.length);
  if (!isUpgrade(request)) return yield* serveGateway(exchange, method, headerOf(request.headers, 'Grpc-Timeout') ?? '');
  const rejection = rejectInvalidUpgrade(request);
  if (rejection !== undefined) return yield* sendStatic(exchange, rejection);
  return yield* serveWebSocket(exchange, request, isMethod(method) ? undefined : textFrame(encodeStatus(UNKNOWN_METHOD)));
}

type StreamMethod = (exchange: HttpExchange) => Steps<HttpEnd>;

/** Streaming methods, keyed by the path after `/v3`. */
const STREAM_METHODS: ReadonlyMap<string, StreamMethod> = new Map<string, StreamMethod>([
  ['/watch', serveWatch],
  ['/lease/keepalive', keepAlive],
  ['/maintenance/snapshot', (exchange) => withBody(exchange, REQUESTS.snapshot, () => takeSnapshot(exchange))],
  [
    '/election/observe',
    (exchange) => withBody(exchange, LeaderRequest, (decodedRequest) => serveObserve(exchange, decodedRequest)),
  ],
]);

const UNKNOWN_METHOD: GrpcStatus = { code: 5, message: 'Not Found' };

function isMethod(path: string): boolean {
  return UNARY_METHODS.has(path) || STREAM_METHODS.has(path) || CONCURRENCY_METHODS.has(path);
}

/** Units of the header `Grpc-Timeout`, in µs. */
const TIMEOUT_UNITS: Readonly<Record<string, number>> = { H: 3_600_000_000, M: 60_000_000, S: 1_000_000, m: 1_000, u: 1, n: 0.001 };

/** @param timeoutHeader the value of the `Grpc-Timeout` header */
function* serveGateway(exchange: HttpExchange, path: string, timeoutHeader: Bytes): Steps<HttpEnd> {
  const unary = UNARY_METHODS.get(path);
  const stream = STREAM_METHODS.get(path);
  const concurrency = CONCURRENCY_METHODS.get(path);
  if (!isMethod(path)) return yield* sendStatic(exchange, errorResponse(UNKNOWN_METHOD));
  if (exchange.method !== 'POST') return yield* sendStatic(exchange, errorResponse({ code: 12, message: 'Method Not Allowed' }));
  const [, amount = '', unit = ''] = /^([+-]?\d+)([HMSmun])$/.exec(timeoutHeader.trim()) ?? [];
  // A timeout of 0 is the same as no header.
  const timeout = Number(amount) === 0 ? undefined : Math.round(Number(amount) * (TIMEOUT_UNITS[unit] ?? 0));
  if (timeoutHeader !== '' && amount === '')
    return yield* sendStatic(exchange, errorResponse({ code: 3, message: `invalid grpc-timeout: ${timeoutHeader}` }));
  const timed: HttpExchange = { ...exchange, timeout };
  if (stream !== undefined && timeout !== undefined && timeout <= 0)
    return yield* sendStatic(exchange, errorResponse(grpcStatusOf({ code: 'deadlineExceeded' })));
  if (stream !== undefined) return yield* stream(timed);
  if (unary !== undefined)
    return yield* withMessage<UnaryWireRequest>(timed, REQUESTS[unary], (decodedRequest) => serveUnary(timed, decodedRequest));
  if (concurrency === undefined) return 'done';
  return yield* withMessage(timed, concurrency.message, (decodedRequest) => serveConcurrency(timed, concurrency, decodedRequest));
}

function* serveUnary(exchange: HttpExchange, decodedRequest: UnaryWireRequest): Steps<HttpEnd> {
  const request = toApiRequest(decodedRequest);
  if (typeof request === 'string') return yield* sendStatic(exchange, errorResponse(grpcStatusOf({ code: request })));
  const outcome = yield* callWithin(exchange.connection, request, exchange.timeout);
  // The response is never that of `inspect`.
  if (outcome.ok)
    return yield* sendResponse(exchange.sink, exchange.method, okResponse(encodeResponse(outcome.response as RpcResponse)));
  const end = connectionEnd(outcome.error.code);
  if (end !== undefined) return end;
  return yield* sendResponse(exchange.sink, exchange.method, errorResponse(grpcStatusOf(outcome.error)));
}

function* serveConcurrency(exchange: HttpExchange, method: ConcurrencyMethod, decodedRequest: unknown): Steps<HttpEnd> {
  const timeoutResult: ConcurrencyResult = { type: 'error', status: grpcStatusOf({ code: 'deadlineExceeded' }) };
  const result = yield* withTimeout(exchange.timeout, method.handle(exchange.connection, decodedRequest), timeoutResult);
  if (result.type === 'end') return result.end;
  const page = result.type === 'ok' ? okResponse(encodeProtoJson(result.message, result.value)) : errorResponse(result.status);
  return yield* sendResponse(exchange.sink, exchange.method, page);
}

function* serveObserve(exchange: HttpExchange, decodedRequest: { readonly name: Bytes }): Steps<HttpEnd> {
  const rejection = checkMessageSize(LeaderRequest, decodedRequest, exchange.maxMessage);
  return yield* beginStream(exchange, function* (sink) {
    return rejection === undefined
      ? yield* observeElection(exchange.connection, decodedRequest.name)(sink)
      : endOfStream(rejection);
  });
}

/** Like {@link withBody}, but rejects a message that exceeds the member's size limit. */
function* withMessage<T>(
  exchange: HttpExchange,
  type: ProtoMessage<T>,
  handle: (decodedRequest: T) => Steps<HttpEnd>,
): Steps<HttpEnd> {
  return yield* withBody(exchange, type, function* (decodedRequest) {
    const rejection = checkMessageSize(type, decodedRequest, exchange.maxMessage);
    return rejection === undefined
      ? yield* handle(decodedRequest)
      : yield* sendStatic(exchange, errorResponse(grpcStatusOf(rejection)));
  });
}

function* withBody<T>(
  exchange: HttpExchange,
  type: ProtoMessage<T>,
  handle: (decodedRequest: T) => Steps<HttpEnd>,
): Steps<HttpEnd> {
  const decodedRequest = yield* readFirst(type, exchange.body);
  if (!decodedRequest.ok)
    return yield* sendStatic(exchange, errorResponse({ code: INVALID_ARGUMENT, message: decodedRequest.error }));
  return yield* handle(decodedRequest.value);
}

/** Decodes the first value of a body and ignores the rest. An empty body is an empty message. */
function* readFirst<T>(type: ProtoMessage<T>, body: JsonBody): Steps<Result<T, Bytes>> {
  const first = yield* body.read(type);
  if (!first.ok) return first;
  return first.value === undefined ? decodeProtoJson(type, '{}') : ok(first.value);
}

/** Sends a fixed response after checking that the member is reachable. */
function* sendStatic(exchange: HttpExchange, page: HttpResponse): Steps<HttpEnd> {
  const outcome = yield* call({ ...exchange.connection, token: undefined }, { type: 'inspect' }, undefined);
  const end = outcome.ok ? undefined : connectionEnd(outcome.error.code);
  return end ?? (yield* sendResponse(exchange.sink, exchange.method, page));
}

const GRPC: HttpHeader = ['Grpc-Metadata-Content-Type', 'application/grpc'];

function okResponse(body: Bytes): HttpResponse {
  return { status: 200, headers: [JSON_TYPE, GRPC], body };
}

function errorResponse(status: GrpcStatus): HttpResponse {
  const http = httpStatusOf(status);
  const headers: readonly HttpHeader[] = http === 401 ? [JSON_TYPE, ['Www-Authenticate', status.message]] : [JSON_TYPE];
  return { status: http, headers, body: encodeStatus(status) };
}

/** Redirects to the canonical path, as Go's ServeMux does. */
function redirect(method: string, path: Bytes, query: Bytes): HttpResponse {
  const location = encodePath(path) + (query === '' ? '' : `?${query}`);
  const headers: HttpHeader[] = [['Location', location]];
  if (method !== 'GET' && method !== 'HEAD') return { status: 307, headers, body: '' };
  headers.unshift(['Content-Type', 'text/html; charset=utf-8']);
  return { status: 307, headers, body: `<a href="${location.replace(/&/g, '&amp;')}">Temporary Redirect</a>.\n\n` };
}

/** Removes `.`, `..` and repeated slashes. `/v3` becomes the gateway's root, `/v3/`. */
function cleanPath(path: Bytes): Bytes {
  if (path === '') return '/';
  const parts: Bytes[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  const clean = `/${parts.join('/')}`;
  if (clean === '/v3') return '/v3/';
  return path.endsWith('/') && clean !== '/' ? `${clean}/` : clean;
}

/** Returns undefined if a `%` is not followed by two hex digits. */
function decodePath(path: Bytes): Bytes | undefined {
  if (/%(?![0-9a-fA-F]{2})/.test(path)) return undefined;
  return path.replace(/%([0-9a-fA-F]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}

function encodePath(path: Bytes): Bytes {
  return path.replace(
    /[^A-Za-z0-9\-_.~$&+,/:;=@]/g,
    (char) => `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
}

/** Parses query parameters in order. A malformed name or value becomes ''. */
function parseQuery(query: Bytes): readonly (readonly [name: Bytes, value: Bytes])[] {
  return query
    .split('&')
    .filter((part) => part !== '')
    .map((part) => {
      const [name = '', value = ''] = splitOnce(part.replace(/\+/g, ' '), '=').map((text) => decodePath(text) ?? '');
      return [name, value] as const;
    });
}

function splitOnce(text: Bytes, at: string): [Bytes, Bytes] {
  const index = text.indexOf(at);
  return index < 0 ? [text, ''] : [text.slice(0, index), text.slice(index + 1)];
}
