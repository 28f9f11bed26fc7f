/** HTTP types and helpers for a member's client port: requests, streamed responses and standard headers. */
import type { Bytes } from '../../base/index.ts';
import type { ApiErrorCode } from '../../engine/server/api/errors.ts';
import type { InspectResponse } from '../../engine/server/api/index.ts';
import { MAX_MESSAGE_SIZE } from '../../engine/server/codec/messageSize.ts';
import type { Steps } from '../program/effects.ts';

export interface HttpRequest {
  /** As sent: `POST`. */
  readonly method: string;
  /** Path with its query: `/health?serializable=true`. */
  readonly target: Bytes;
  /** Names in any case. */
  readonly headers: readonly HttpHeader[];
  readonly body: Bytes;
  /** More of the body arrives as lines on the program's standard input. Left out: the body is complete. */
  readonly isBodyOpen?: boolean;
}

/** Settings and data of the process that serves a real port. */
export interface HttpHost {
  /** Largest gRPC message in bytes, from `--max-request-bytes`. Left out: etcd's default. */
  readonly maxMessage?: number | undefined;
  /** Samples that are added to `/metrics`. Left out: none. */
  readonly processMetrics?: () => InspectResponse['metrics'];
}

/** Largest request body: room for a message of `maxMessage` bytes in base64, with field names and white space. */
export function maxBodySize(maxMessage = MAX_MESSAGE_SIZE): number {
  return Math.min(4 * maxMessage, 500_000_000); // V8's strings end at 512 MiB
}

export type HttpHeader = readonly [name: string, value: Bytes];

/** The status and headers of a response. */
export interface HttpHead {
  readonly status: number;
  /** In the order in which they are sent, without Date. */
  readonly headers: readonly HttpHeader[];
}

/** Receives a response. `head` is called once, before any part of the body. */
export interface HttpSink {
  head(head: HttpHead): Steps<void>;
  body(part: Bytes): Steps<void>;
}

/** How an exchange ended: completed, connection refused or lost, timed out, or abandoned by the client. */
export type HttpEnd = 'done' | 'refused' | 'lost' | 'timedOut' | 'interrupted';

/** Maps a connection error to the end of the exchange; undefined for other errors. */
export function connectionEnd(code: ApiErrorCode): HttpEnd | undefined {
  if (code === 'connectionRefused') return 'refused';
  return code === 'connectionLost' ? 'lost' : undefined;
}

/** Sent with every response (etcd-io/etcd:server/embed/serve.go, addCORSHeader). */
export const CORS: readonly HttpHeader[] = [
  ['Access-Control-Allow-Headers', 'accept, content-type, authorization'],
  ['Access-Control-Allow-Methods', 'POST, GET, OPTIONS, PUT, DELETE'],
  ['Access-Control-Allow-Origin', '*'],
];

export const JSON_TYPE: HttpHeader = ['Content-Type', 'application/json'];
export const TEXT_TYPE: HttpHeader = ['Content-Type', 'text/plain; charset=utf-8'];

const REASONS: Readonly<Record<number, string>> = {
  101: 'Switching Protocols',
  200: 'OK',
  307: 'Temporary Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  429: 'Too Many Requests',
  // Go's text for a status without a reason phrase.
  499: 'status code 499',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** Returns the reason phrase of a status code. */
export function reasonOf(status: number): string {
  return REASONS[status] ?? '';
}

/** The value of a header, by its name in any case. */
export function headerOf(headers: readonly HttpHeader[], name: string): Bytes | undefined {
  return headers.find(([other]) => other.toLowerCase() === name.toLowerCase())?.[1];
}

/** A complete, non-streamed response. */
export interface HttpResponse {
  readonly status: number;
  /** Headers in addition to the CORS headers. */
  readonly headers: readonly HttpHeader[];
  readonly body: Bytes;
}

/** As Go's http.Error writes it. */
export function plainError(status: number, text: Bytes, more: readonly HttpHeader[] = []): HttpResponse {
  return { status, headers: [...more, TEXT_TYPE, ['X-Content-Type-Options', 'nosniff']], body: `${text}\n` };
}

export const NOT_FOUND = plainError(404, '404 page not found');
export const NOT_ALLOWED = plainError(405, 'Method Not Allowed', [['Allow', 'GET']]);

/** Sends a complete response, without the body for HEAD. */
export function* sendResponse(sink: HttpSink, method: string, response: HttpResponse): Steps<HttpEnd> {
  const { status, headers, body } = response;
  yield* sink.head({ status, headers: [...CORS, ...headers, ['Content-Length', String(body.length)]] });
  if (method !== 'HEAD' && body !== '') yield* sink.body(body);
  return 'done';
}
