/** The `endpoint health`, `endpoint status` and `endpoint hashkv` commands. */
import { type Bytes, fail, ok, type Result, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/api/errors.ts';
import type { HashKvRequest, HashKvResponse, StatusRequest, StatusResponse } from '../../engine/server/api/index.ts';
import { ENDPOINT, GLOBAL, HASHKV } from '../parse/commandTable.ts';
import { boolFlag, type FlagSpec, intFlag } from '../parse/flags.ts';
import { printEndpoints, printHealth } from '../print/print.ts';
import type { EndpointHealth, EndpointResponse } from '../print/printable.ts';
import { rangeRequest } from '../program/defaultRequests.ts';
import { callWithin, type ExitCode, emitHint, now, print, printError, runConcurrently, type Steps } from '../program/effects.ts';
import { isUnsimulatedPort } from '../program/endpointAddress.ts';
import { configureClient, logIn, logInOrExit } from './clientSetup.ts';
import {
  type ClientConfig,
  type CommandContext,
  commandTimeout,
  displayText,
  EXIT,
  emitErrorHint,
  exitWithError,
} from './commandHelpers.ts';

type CheckedHealth = EndpointHealth & { readonly failedRead?: { readonly client: ClientConfig; readonly error: ApiError } };

/** `endpoint health`: checks all endpoints concurrently, each with a linearizable read and an alarm query. */
export function* endpointHealth(context: CommandContext): Steps<ExitCode> {
  const timeout = commandTimeout(context);
  const configured = yield* configureClient(context);
  if (!configured.ok) return configured.error;
  const { client, login, dialTimeout } = configured.value;
  const listed = yield* endpointsOf(context, ENDPOINT.cluster, client);
  if (!listed.ok) return listed.error;
  const check = function* ([endpoint, own]: readonly [string, ClientConfig]): Steps<CheckedHealth> {
    const name = utf8Encode(endpoint);
    const token = login === undefined ? ok(undefined) : yield* logIn({ ...own, logger: 'client' }, login, dialTimeout);
    if (!token.ok) return { endpoint: name, took: undefined, error: describeApiError(token.error).text };
    return yield* checkHealth({ ...own, token: token.value, login, logger: 'client' }, name, timeout);
  };
  const healths = yield* runConcurrently(clientPerEndpoint(client, listed.value).map(check));
  const { writer } = client;
  const text = printHealth(healths, writer);
  if (text === undefined) return yield* displayText(undefined, writer);
  yield* print(text.stdout);
  yield* printError(text.stderr);
  if (listed.value.some(isUnsimulatedPort)) yield* emitHint({ code: 'peerPort' });
  if (healths.every(({ error }) => error === undefined)) return EXIT.success;
  const exit = yield* exitWithError(EXIT.error, 'unhealthy cluster');
  if (healths.some(({ error }) => error === undefined)) yield* emitHint({ code: 'partlyHealthy' });
  const failed = healths.findLast(({ failedRead }) => failedRead !== undefined)?.failedRead;
  if (failed !== undefined && !listed.value.some(isUnsimulatedPort))
    yield* emitErrorHint(failed.client, 'range', failed.error, timeout);
  return exit;
}

/** `endpoint status`: queries the endpoints in turn, each with a client of its own. Only a failed login ends it early. */
export function* endpointStatus(context: CommandContext): Steps<ExitCode> {
  const result = yield* callEachEndpoint(context, { type: 'status' }, 'status');
  if (!result.ok) return result.error;
  const { client, answers, error } = result.value;
  const exit = yield* displayText(printEndpoints('status', answers, client), client.writer);
  return exit === EXIT.success && error !== undefined ? EXIT.error : exit;
}

/** `endpoint hashkv [--rev N]`: like `endpoint status`, but repeats the last error at the end. */
export function* endpointHashKv(context: CommandContext): Steps<ExitCode> {
  const request = { type: 'hashKv', revision: intFlag(context.flags, HASHKV.rev) } as const;
  const result = yield* callEachEndpoint(context, request, 'hash');
  if (!result.ok) return result.error;
  const { client, answers, error } = result.value;
  const exit = yield* displayText(printEndpoints('hashKv', answers, client), client.writer);
  return exit === EXIT.success && error !== undefined ? yield* exitWithError(EXIT.error, describeApiError(error).text) : exit;
}

/** Returns the endpoints from the command line, or with `--cluster` the client URLs of all members. */
export function* endpointsOf(
  context: CommandContext,
  cluster: FlagSpec,
  client: ClientConfig,
): Steps<Result<readonly string[], ExitCode>> {
  // Unlike elsewhere, the endpoints are not trimmed, so one with surrounding spaces is unreachable.
  if (!boolFlag(client.flags, cluster)) return ok(client.flags.lists.get(GLOBAL.endpoints.name) ?? client.endpoints);
  const configured = yield* configureClient(context);
  if (!configured.ok) return configured;
  const opened = yield* logInOrExit(client, configured.value.login, configured.value.dialTimeout, EXIT.error);
  if (!opened.ok) return opened;
  const timeout = commandTimeout(context);
  const outcome = yield* callWithin(opened.value, { type: 'memberList', linearizable: true }, timeout);
  if (outcome.ok) return ok(outcome.response.members.flatMap(({ clientUrls }) => clientUrls));
  const text = `failed to fetch endpoints from etcd cluster member list: ${describeApiError(outcome.error).text}`;
  const exit = yield* exitWithError(EXIT.error, text);
  yield* emitErrorHint(client, 'memberList', outcome.error, timeout);
  return fail(exit);
}

/** The client for one of the rounds that a command makes, one for each endpoint or alarm. `commandPartOf` reads the numbers. */
export function forRound(client: ClientConfig, index: number, count: number): ClientConfig {
  return count === 1 ? client : { ...client, command: `${client.command} (${index + 1}/${count})` };
}

export function clientPerEndpoint(
  client: ClientConfig,
  endpoints: readonly string[],
): readonly (readonly [string, ClientConfig])[] {
  return endpoints.map((endpoint, i) => [endpoint, { ...forRound(client, i, endpoints.length), endpoints: [endpoint] }]);
}

function* checkHealth(client: ClientConfig, endpoint: Bytes, timeout: number): Steps<CheckedHealth> {
  const startedAt = yield* now();
  const read = yield* callWithin(client, rangeRequest('health', ''), timeout);
  const took = (yield* now()) - startedAt;
  // "Permission denied" still proves that a quorum responded.
  if (!read.ok && read.error.code !== 'permissionDenied')
    return { endpoint, took, error: describeApiError(read.error).text, failedRead: { client, error: read.error } };
  const alarms = yield* callWithin(client, { type: 'alarm', action: 'get', memberId: ZERO_ID, alarm: 'none' }, timeout - took);
  if (!alarms.ok) return { endpoint, took, error: 'Unable to fetch the alarm list' };
  const active = alarms.response.alarms
    .map(({ alarm }) => `${typeof alarm === 'number' ? 'UNKNOWN' : alarm.toUpperCase()} `)
    .join('');
  return { endpoint, took, error: active === '' ? undefined : `Active Alarm(s): ${active}` };
}

function* callEachEndpoint<R extends StatusRequest | HashKvRequest>(
  context: CommandContext,
  request: R,
  what: string,
): Steps<
  Result<
    {
      readonly client: ClientConfig;
      readonly answers: readonly EndpointResponse<R extends StatusRequest ? StatusResponse : HashKvResponse>[];
      /** The last error, if any. */
      readonly error: ApiError | undefined;
    },
    ExitCode
  >
> {
  const timeout = commandTimeout(context);
  const configured = yield* configureClient(context);
  if (!configured.ok) return configured;
  const { client, login, dialTimeout } = configured.value;
  const endpoints = yield* endpointsOf(context, ENDPOINT.cluster, client);
  if (!endpoints.ok) return endpoints;
  const answers: EndpointResponse<R extends StatusRequest ? StatusResponse : HashKvResponse>[] = [];
  let error: ApiError | undefined;
  for (const [endpoint, own] of clientPerEndpoint(client, endpoints.value)) {
    const opened = yield* logInOrExit(own, login, dialTimeout);
    if (!opened.ok) return opened;
    const outcome = yield* callWithin(opened.value, request, timeout);
    if (outcome.ok) answers.push({ endpoint: utf8Encode(endpoint), response: outcome.response as never });
    else {
      error = outcome.error;
      yield* printError(`Failed to get the ${what} of endpoint ${utf8Encode(endpoint)} (${describeApiError(error).text})\n`);
      yield* emitErrorHint(opened.value, request.type, error, timeout);
    }
  }
  return ok({ client, answers, error });
}
