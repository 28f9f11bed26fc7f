/** Serves the JSON gateway and a member's HTTP endpoints (/health, /metrics, …) over node:http. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Bytes } from '../../base/index.ts';
import {
  encodeStatus,
  grpcStatusOf,
  type HttpEnd,
  type HttpHeader,
  type HttpHost,
  type HttpRequest,
  type HttpSink,
  maxBodySize,
  type RunningProgram,
  runProgram,
  serveHttp,
} from '../../console/index.ts';
import type { GuardedConnection } from './guardConnection.ts';

/** Serves one request. */
export function serveJson(
  request: IncomingMessage,
  response: ServerResponse,
  endpoint: string,
  connection: GuardedConnection,
): void {
  const { maxMessage, guard } = connection;
  const maxSize = maxBodySize(maxMessage);
  const parts: Buffer[] = [];
  let size = 0;
  request.on('error', () => undefined); // a client that leaves is no error
  // An oversized body is read to its end and discarded: a client that is still sending would miss the response.
  request.on('data', (part: Buffer) => {
    size += part.length;
    if (size <= maxSize) parts.push(part);
  });
  const respond = () => {
    if (size > maxSize) {
      const status = grpcStatusOf({ code: 'receivedTooLarge', size, limit: maxMessage });
      response.writeHead(429, { 'Content-Type': 'application/json' }).end(encodeStatus(status));
      return;
    }
    const parsed = requestOf(request, Buffer.concat(parts.splice(0)).toString('latin1'));
    const running = runGateway(parsed, sinkOf(response), endpoint, connection, (end) => {
      if (end === 'done') response.end();
      else request.socket.destroy();
    });
    response.on(
      'close',
      guard(() => running.interrupt()),
    );
  };
  request.on('end', guard(respond));
}

export function requestOf({ method = '', url = '', rawHeaders }: IncomingMessage, body: Bytes): HttpRequest {
  const headers: HttpHeader[] = [];
  for (let i = 0; i < rawHeaders.length; i += 2) headers.push([rawHeaders[i] ?? '', rawHeaders[i + 1] ?? '']);
  // A client that takes this port for a proxy sends an absolute URL.
  return { method, target: url.replace(/^https?:\/\/[^/?]*\/?/i, '/'), headers, body };
}

/**
 * Runs a gateway request and writes its response to `sink`.
 * @param onEnd may be called before this returns
 */
export function runGateway(
  request: HttpRequest,
  sink: HttpSink,
  endpoint: string,
  { target, maxMessage }: GuardedConnection,
  onEnd: (end: HttpEnd) => void,
): RunningProgram {
  let end: HttpEnd = 'interrupted';
  const program = (function* () {
    end = yield* serveHttp(request, endpoint, sink, { maxMessage, processMetrics });
    return 0;
  })();
  return runProgram(program, target, { stdout() {}, stderr() {}, hint() {}, exited: () => onEnd(end) });
}

/** All members report the one process that holds their ports. `etcdctl check datascale` reads the resident memory. */
const processMetrics: NonNullable<HttpHost['processMetrics']> = () => {
  const { user, system } = process.cpuUsage();
  return [
    { name: 'process_cpu_seconds_total', labels: [], value: (user + system) / 1e6 },
    { name: 'process_resident_memory_bytes', labels: [], value: process.memoryUsage.rss() },
    { name: 'process_start_time_seconds', labels: [], value: Math.round(performance.timeOrigin) / 1_000 },
  ];
};

/** Drops `Transfer-Encoding`, which Node sets itself. */
function sinkOf(response: ServerResponse): HttpSink {
  return {
    *head({ status, headers }) {
      const forwardedHeaders = headers.filter(([name]) => name !== 'Transfer-Encoding');
      response.writeHead(status, forwardedHeaders.flat());
      response.flushHeaders();
    },
    // biome-ignore lint/correctness/useYield: the socket buffers the write
    *body(part) {
      response.write(Buffer.from(part, 'latin1'));
    },
  };
}
