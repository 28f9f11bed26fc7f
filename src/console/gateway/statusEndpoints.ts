/** Serves /version, /health, /livez, /readyz, /metrics and /debug/vars. etcd-io/etcd:server/etcdserver/api/etcdhttp */
import { type Bytes, utf8Decode, utf8Encode } from '../../base/index.ts';
import { type ApiError, describeApiError, stripStatusPrefix } from '../../engine/server/api/errors.ts';
import { HEALTH_CHECKS, type HealthRequest, type HealthResponse, type InspectResponse } from '../../engine/server/api/index.ts';
import { type Connection, call, type Steps } from '../program/effects.ts';
import {
  connectionEnd,
  type HttpEnd,
  type HttpHeader,
  type HttpHost,
  type HttpResponse,
  type HttpSink,
  JSON_TYPE,
  NOT_ALLOWED,
  plainError,
  sendResponse,
  TEXT_TYPE,
} from './httpTypes.ts';
import { METRICS_TYPE, renderMetrics } from './metrics.ts';

/** A request to one of these endpoints. */
export interface StatusEndpointRequest {
  readonly connection: Connection;
  readonly sink: HttpSink;
  readonly method: string;
  readonly query: readonly (readonly [name: Bytes, value: Bytes])[];
  readonly processMetrics: HttpHost['processMetrics'];
}

type Handler = (request: StatusEndpointRequest) => Steps<HttpEnd>;

/** Ends a failed request. An error from the proxy to a real member is sent as a 501 response. */
function* endWithError({ sink, method }: StatusEndpointRequest, error: ApiError): Steps<HttpEnd> {
  const end = connectionEnd(error.code);
  if (end !== undefined || error.code !== 'foreign') return end ?? 'lost';
  return yield* sendResponse(sink, method, plainError(501, stripStatusPrefix(describeApiError(error).text)));
}

/** Creates a handler that inspects the member and renders the result. */
function page(
  render: (request: StatusEndpointRequest, member: InspectResponse) => Steps<HttpResponse | HttpEnd>,
  anyMethod = false,
): Handler {
  return function* (request) {
    // These endpoints need no authentication.
    const connection = { ...request.connection, token: undefined };
    const outcome = yield* call(connection, { type: 'inspect' }, undefined);
    if (!outcome.ok) return yield* endWithError(request, outcome.error);
    if (!anyMethod && request.method !== 'GET') return yield* sendResponse(request.sink, request.method, NOT_ALLOWED);
    const response = yield* render({ ...request, connection }, outcome.response);
    return typeof response === 'string' ? response : yield* sendResponse(request.sink, request.method, response);
  };
}

// biome-ignore lint/correctness/useYield: this handler has no effects
function* version(_: StatusEndpointRequest, member: InspectResponse): Steps<HttpResponse> {
  const cluster = member.clusterVersion === '' ? 'not_decided' : member.clusterVersion;
  const body = `{"etcdserver":"${member.version}","etcdcluster":"${cluster}","storage":"${member.storageVersion}"}`;
  return { status: 200, headers: [JSON_TYPE], body };
}

// biome-ignore lint/correctness/useYield: this handler has no effects
function* metrics({ processMetrics }: StatusEndpointRequest, member: InspectResponse): Steps<HttpResponse> {
  const all = { ...member, metrics: [...member.metrics, ...(processMetrics?.() ?? [])] };
  return { status: 200, headers: [METRICS_TYPE], body: utf8Encode(renderMetrics(all)) };
}

/** The expvar endpoint: the variables that etcd publishes, without the Go runtime's. */
// biome-ignore lint/correctness/useYield: this handler has no effects
function* variables(_: StatusEndpointRequest, member: InspectResponse): Steps<HttpResponse> {
  const headers: readonly HttpHeader[] = [['Content-Type', 'application/json; charset=utf-8']];
  const commandLine = utf8Encode(JSON.stringify(member.commandLine));
  return { status: 200, headers, body: `{\n"cmdline": ${commandLine},\n"raft.status": ${member.raftStatus}\n}\n` };
}

/** Creates a handler that runs a health check on the member and renders the result. */
function healthHandler(
  page: HealthRequest['page'],
  part: string | undefined,
  render: (request: StatusEndpointRequest, health: HealthResponse) => HttpResponse,
): Handler {
  return function* (request) {
    if (request.method !== 'GET') return yield* sendResponse(request.sink, request.method, NOT_ALLOWED);
    const excluded = valuesOf(request, 'exclude').map(utf8Decode);
    const serializable = request.query.find(([name]) => name === 'serializable')?.[1] === 'true';
    const healthRequest = { type: 'health' as const, page, part, excluded, serializable };
    const outcome = yield* call({ ...request.connection, token: undefined }, healthRequest, undefined);
    if (!outcome.ok) return yield* endWithError(request, outcome.error);
    return yield* sendResponse(request.sink, request.method, render(request, outcome.response));
  };
}

const health = healthHandler('health', undefined, (_, { isHealthy, reason }) =>
  isHealthy
    ? { status: 200, headers: [TEXT_TYPE], body: '{"health":"true","reason":""}' }
    : plainError(503, `{"health":"false","reason":"${reason}"}`),
);

const NO_SNIFF: HttpHeader = ['X-Content-Type-Options', 'nosniff'];

/** Serves /livez or /readyz. The line for each check is shown with `?verbose`, and always on failure. */
function checks(page: HealthRequest['page'], part: string | undefined): Handler {
  return healthHandler(page, part, (request, { isHealthy, reason }) => {
    if (!isHealthy) return plainError(503, reason);
    const isVerbose = request.query.some(([name]) => name === 'verbose');
    return { status: 200, headers: [TEXT_TYPE, NO_SNIFF], body: `${isVerbose ? reason : ''}ok\n` };
  });
}

function valuesOf(request: StatusEndpointRequest, name: string): readonly Bytes[] {
  return request.query.filter(([other, value]) => other === name && value !== '').map(([, value]) => value);
}

/** Handlers by path. */
export const STATUS_ENDPOINTS: ReadonlyMap<string, Handler> = new Map([
  ['/version', page(version)],
  ['/health', health],
  ['/metrics', page(metrics, true)],
  ['/debug/vars', page(variables, true)],
  ...(['livez', 'readyz'] as const).flatMap((kind): [string, Handler][] => [
    [`/${kind}`, checks(kind, undefined)],
    ...HEALTH_CHECKS[kind].map((name): [string, Handler] => [`/${kind}/${name}`, checks(kind, name)]),
  ]),
]);
