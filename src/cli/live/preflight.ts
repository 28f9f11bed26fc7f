/** Checks the endpoints, TLS, credentials and etcd version before the page opens, and explains any problem. */
import { utf8Decode } from '../../base/index.ts';
import { type ConsoleTarget, describeApiError, rangeRequest } from '../../console/index.ts';
import type { CallOutcome, UnaryRequest } from '../../engine/server/index.ts';
import { SECOND } from '../../sim/index.ts';
import { UsageError } from '../shared/parseArguments.ts';
import type { RealCluster } from './clusterProxy.ts';
import { explainConnectError } from './connectErrors.ts';
import type { ConnectionConfig } from './connectionConfig.ts';

const TIMEOUT = 5 * SECOND;
/** The oldest etcd that has all the calls the page makes. */
const MIN_VERSION = [3, 4] as const;
/** Errors that mean the endpoint is not a working member. */
const ENDPOINT_ERRORS: readonly string[] = ['foreign', 'connectionLost', 'connectionSilent', 'connectionRefused'];

/**
 * Requests each endpoint's status, then authenticates. Throws {@link UsageError} if no endpoint works or authentication fails.
 *
 * @returns a warning for each endpoint that does not work
 */
export async function preflight(
  cluster: RealCluster,
  { endpoints, security, login }: ConnectionConfig,
): Promise<readonly string[]> {
  const target = cluster.connect();
  const outcomes = await Promise.all(endpoints.map((endpoint) => call(target, [endpoint], { type: 'status' })));
  const problems = outcomes.flatMap((status, i): readonly string[] => {
    const endpoint = endpoints[i] ?? '';
    if (status.ok) return status.response.type === 'status' ? tooOld(endpoint, status.response.version) : [];
    const { code } = status.error;
    if (code === 'deadlineExceeded' || code === 'connectionPending')
      return [`${endpoint} accepts the connection but does not respond: the member hangs, or it is not etcd; check --endpoints`];
    const connectError = cluster.connectError(endpoint);
    if (connectError !== undefined) return [explainConnectError(endpoint, connectError, security)];
    // Any other error comes from a member, so the endpoint works.
    return ENDPOINT_ERRORS.includes(code) ? [`${endpoint}: ${describeApiError(status.error).text}`] : [];
  });
  if (problems.length === endpoints.length) throw new UsageError(problems.join('\n'));
  if (login !== undefined) {
    const outcome = await call(target, endpoints, { type: 'authenticate', ...login });
    if (outcome.ok && outcome.response.type === 'authenticate') cluster.setToken(outcome.response.token);
    else if (!outcome.ok && outcome.error.code !== 'authNotEnabled')
      throw new UsageError(
        `${utf8Decode(login.name)} cannot authenticate, --user or the password is wrong: ${describeApiError(outcome.error).text}`,
      );
  }
  // Detects that auth is enabled. A user without permission for this key gets a different error.
  const read = await call(target, endpoints, { ...rangeRequest('health', ''), countOnly: true });
  if (!read.ok && read.error.code === 'userEmpty') throw new UsageError('this cluster has authentication enabled: use --user NAME');
  return problems;
}

function tooOld(endpoint: string, version: string): readonly string[] {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const isOld = major < MIN_VERSION[0] || (major === MIN_VERSION[0] && minor < MIN_VERSION[1]);
  return isOld ? [`${endpoint} is etcd ${version}: ${MIN_VERSION.join('.')} or later is needed`] : [];
}

function call(target: ConsoleTarget, endpoints: readonly string[], request: UnaryRequest): Promise<CallOutcome> {
  return new Promise((fulfil) => {
    target.request({ endpoints, request, timeout: TIMEOUT, token: undefined, once: true }, fulfil);
  });
}
