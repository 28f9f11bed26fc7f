/** gRPC over node:http2: frames, headers, trailers. https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md */
import { constants, type IncomingHttpHeaders, type OutgoingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { Bytes } from '../../base/index.ts';
import { beginGrpc, type GrpcStatus } from '../../console/index.ts';
import { encodeFrame, readFrames } from './grpcFraming.ts';
import type { GuardedConnection } from './guardConnection.ts';

/** Buffered bytes at which a slow client gets backpressure: one and a half times the largest message. */
const MAX_BUFFERED_BYTES = 3 * 1024 * 1024;

/** Units of `grpc-timeout`, in ms. */
const TIMEOUT_UNITS: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };
/** The longest delay of a Node timer, about 25 days; a later deadline is not enforced. */
const MAX_TIMER_MS = 2 ** 31 - 2;
/** A shorter deadline has passed before the headers are parsed. */
const MIN_TIMEOUT_MS = 0.001;

const INVALID_ARGUMENT = 3;
const DEADLINE_EXCEEDED = 4;
const UNIMPLEMENTED = 12;
const INTERNAL = 13;

const OK: GrpcStatus = { code: 0, message: '' };
const HEAD: OutgoingHttpHeaders = { ':status': 200, 'content-type': 'application/grpc' };

/** Serves one call. */
export function serveGrpc(
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  endpoint: string,
  connection: GuardedConnection,
): void {
  const { target, maxMessage, guard } = connection;
  stream.on('error', () => undefined); // a client that leaves is no error
  const error = headerError(headers);
  if (error !== undefined) {
    if (!isClosed(stream)) stream.respond({ ...HEAD, ':status': error.http, ...trailersOf(error) }, { endStream: true });
    stream.resume();
    return;
  }
  let isFinished = false;
  let status = OK;
  const end = (finalStatus: GrpcStatus) => {
    if (isFinished) return;
    isFinished = true;
    status = finalStatus;
    if (isClosed(stream)) return;
    // No RST_STREAM for a client that is still sending: it would overtake the trailers, and gRPC clients stop by themselves.
    if (stream.headersSent) stream.end();
    else stream.respond({ ...HEAD, ...trailersOf(status) }, { endStream: true });
  };
  const token = headers.token ?? headers.authorization;
  const handler = beginGrpc({
    path: String(headers[':path']),
    endpoint,
    target,
    token: typeof token === 'string' ? token : undefined,
    requireLeader: headers.hasleader === 'true',
    whenLeaderless(listener) {
      const unsubscribe = connection.whenLeaderless?.(endpoint, listener);
      if (unsubscribe !== undefined) stream.on('close', unsubscribe);
    },
    send(message) {
      if (isFinished || isClosed(stream)) return true;
      if (!stream.headersSent) {
        stream.respond(HEAD, { waitForTrailers: true });
        stream.on('wantTrailers', () => stream.sendTrailers(trailersOf(status)));
      }
      stream.write(encodeFrame(message));
      return stream.writableLength < MAX_BUFFERED_BYTES;
    },
    end: (finalStatus = OK) => end(finalStatus),
    drop: () => stream.session?.destroy(),
  });
  const refuse = (finalStatus: GrpcStatus) => {
    handler.cancel();
    end(finalStatus);
  };
  stream.on(
    'drain',
    guard(() => handler.drained()),
  );
  readFrames(stream, {
    maxSize: maxMessage,
    isGzip: headers['grpc-encoding'] === 'gzip',
    isFinished: () => isFinished,
    onMessage: guard((message) => handler.message(message)),
    onError: refuse,
    onEnd: guard((isTruncated) => (isTruncated ? refuse({ code: INTERNAL, message: 'unexpected EOF' }) : handler.halfClose())),
  });
  const cancel = guard(() => {
    if (!isFinished) handler.cancel();
    isFinished = true;
  });
  stream.on('close', cancel);
  const timeoutMs = timeoutOf(headers);
  if (typeof timeoutMs !== 'number' || timeoutMs > MAX_TIMER_MS) return;
  // As grpc-go does, the deadline resets the stream and sends no status. Node's timers may fire up to 1 ms early.
  const deadline = setTimeout(() => {
    cancel();
    stream.close(constants.NGHTTP2_CANCEL);
  }, Math.ceil(timeoutMs) + 1);
  stream.on('close', () => clearTimeout(deadline));
}

/** A stream that the client has reset is `closed` before it is `destroyed`, and responding to it throws. */
function isClosed(stream: ServerHttp2Stream): boolean {
  return stream.closed || stream.destroyed;
}

/** The HTTP status and gRPC status with which grpc-go refuses a call for its headers; undefined: they are valid. */
function headerError(headers: IncomingHttpHeaders): (GrpcStatus & { readonly http: number }) | undefined {
  const { ':method': method, 'content-type': type = '', 'grpc-encoding': encoding = '' } = headers;
  const timeoutMs = timeoutOf(headers);
  if (!/^application\/grpc($|[+;])/.test(type))
    return { http: 415, code: INVALID_ARGUMENT, message: `invalid gRPC request content-type "${type}"` };
  if (typeof timeoutMs === 'string') return { http: 400, code: INTERNAL, message: `malformed grpc-timeout: ${timeoutMs}` };
  if (method !== 'POST')
    return { http: 405, code: INTERNAL, message: `Received a HEADERS frame with :method "${method}" which should be POST` };
  if (timeoutMs !== undefined && timeoutMs < MIN_TIMEOUT_MS)
    return { http: 200, code: DEADLINE_EXCEEDED, message: 'context deadline exceeded' };
  if (encoding !== '' && encoding !== 'identity' && encoding !== 'gzip')
    return { http: 200, code: UNIMPLEMENTED, message: `grpc: Decompressor is not installed for grpc-encoding "${encoding}"` };
  return undefined;
}

/** `grpc-timeout` in ms, or grpc-go's reason why it is malformed; undefined: there is none. */
function timeoutOf(headers: IncomingHttpHeaders): number | string | undefined {
  const text = headers['grpc-timeout']?.toString();
  if (text === undefined) return undefined;
  if (text.length < 2 || text.length > 9)
    return `transport: timeout string is too ${text.length < 2 ? 'short' : 'long'}: "${text}"`;
  const amount = text.slice(0, -1);
  const unit = TIMEOUT_UNITS[text.slice(-1)];
  if (unit === undefined) return `transport: timeout unit is not recognized: "${text}"`;
  return /^\d+$/.test(amount) ? Number(amount) * unit : `strconv.ParseUint: parsing "${amount}": invalid syntax`;
}

function trailersOf({ code, message }: GrpcStatus): OutgoingHttpHeaders {
  return message === '' ? { 'grpc-status': `${code}` } : { 'grpc-status': `${code}`, 'grpc-message': percentEncode(message) };
}

function percentEncode(text: Bytes): string {
  return text.replace(/[^ -$&-~]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`);
}
