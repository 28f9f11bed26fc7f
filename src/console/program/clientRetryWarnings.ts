/** Formats the retry warnings that etcd's client library logs to standard error. */
import { type Bytes, goJsonString, utf8Encode, withoutScheme } from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/api/errors.ts';
import { type ApiRequest, GRPC_METHODS } from '../../engine/server/api/index.ts';

/** The logger name in a log line. The per-endpoint clients of `endpoint health` use `client`. */
export type Logger = 'etcd-client' | 'client';

/** One failed attempt of a unary call. The call itself may still succeed on a retry. */
export interface RetryWarning {
  /** Counts from 0. */
  readonly attempt: number;
  /** The endpoint that the client is or was connected to; undefined if it never connected. */
  readonly peer: string | undefined;
  /** `connectionRefused` or `connectionPending` if the deadline passed while the member was down or paused. */
  readonly error: ApiError;
  /**
   * The step that failed. `logIn`: re-authentication during the call. `renewal`: no new token could be obtained, which ends the
   * call. Omitted: the call itself.
   */
  readonly of?: 'logIn' | 'renewal' | undefined;
}

/** The call that an attempt belongs to, and the process that made it. */
export interface LoggedCall {
  readonly request: ApiRequest['type'];
  readonly endpoints: readonly string[];
  readonly logger: Logger;
  /** Distinguishes processes; the memory address and local port in the log line are derived from it. */
  readonly process: number;
}

/** The timestamp used when no clock is available: the Unix epoch. */
export const NO_TIME = '1970-01-01T00:00:00.000000Z';

/** The top frame of the stack trace that the library logs when a stream fails to authenticate. */
const RENEWAL_TRACE = ['stacktrace', 'go.etcd.io/etcd/client/v3.(*Client).streamClientInterceptor.func1'] as const;

/**
 * Formats the log line for a failed attempt. Returns '' for streams and stream messages, which log only authentication failures.
 *
 * @param ts RFC 3339 with microseconds
 */
export function formatAttemptLog(call: LoggedCall, failed: RetryWarning, ts: string): Bytes {
  const isStream = call.request === 'watch' || call.request === 'snapshot';
  const method = methodOf(failed.of === undefined ? call.request : 'authenticate');
  if (method === undefined) return '';
  const [first = ''] = call.endpoints;
  // Hash the process number to 28 bits, and derive an ephemeral port from that.
  const hash = (Math.imul(call.process + 1, 0x9e3779b1) >>> 4) & 0xfffffff;
  const local = 32768 + (hash % 28232);
  const peer =
    failed.peer === undefined
      ? 'Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}'
      : `Peer{Addr: '${withoutScheme(failed.peer)}', LocalAddr: '127.0.0.1:${local}', AuthInfo: 'insecure'}`;
  const target = `etcd-endpoints://0xc${hash.toString(16).padStart(7, '0')}00/${withoutScheme(first)}`;
  const head = (level: string, line: number, msg: string) =>
    [
      ['level', level],
      ['ts', ts],
      ['logger', call.logger],
      ['caller', `v3@v3.6.14/retry_interceptor.go:${line}`],
      ['msg', msg],
    ] as const;
  const write = (fields: readonly (readonly [string, string])[]) => fields.map(([name, value]) => `"${name}":${logString(value)}`);
  if (failed.of === 'renewal') {
    const errorField = ['error', describeApiError(failed.error).text] as const;
    const fields = isStream
      ? [...head('error', 120, 'clientv3/retry_interceptor: getToken failed'), errorField, RENEWAL_TRACE]
      : [...head('warn', 87, 'retrying of unary invoker failed to fetch new auth token'), ['target', target] as const, errorField];
    return `{${write(fields).join(',')}}\n`;
  }
  const texts = write([
    ...head('warn', 68, 'retrying of unary invoker failed'),
    ['target', target],
    ['peer', peer],
    ['method', method],
  ]);
  return `{${texts.join(',')},"attempt":${failed.attempt},"error":${logString(wireError(failed.error, first))}}\n`;
}

/** Formats an error as gRPC does, with its status code. */
export function wireError(error: ApiError, endpoint: string): string {
  if (error.code === 'connectionRefused') {
    const reason = endpoint.startsWith('https://')
      ? 'transport: authentication handshake failed: EOF'
      : `transport: Error while dialing: dial tcp ${withoutScheme(endpoint)}: connect: connection refused`;
    return `rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = "${reason}"`;
  }
  const { grpc, text } = describeApiError(error);
  return text.startsWith('rpc error: ') ? text : `rpc error: code = ${grpc} desc = ${text}`;
}

/** Quotes a string as zap does: like encoding/json, except that `<`, `>` and `&` are not escaped. */
function logString(text: string): Bytes {
  return goJsonString(utf8Encode(text)).replaceAll('\\u003c', '<').replaceAll('\\u003e', '>').replaceAll('\\u0026', '&');
}

/** Returns the gRPC method of a request; undefined for streams and stream messages. */
function methodOf(type: ApiRequest['type']): string | undefined {
  if (type === 'watch' || type === 'snapshot' || type === 'leaseKeepAlive' || type === 'watchProgress') return undefined;
  return GRPC_METHODS[type] === '' ? undefined : `/etcdserverpb.${GRPC_METHODS[type]}`;
}
