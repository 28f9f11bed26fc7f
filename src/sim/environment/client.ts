/**
 * Simulates etcd's client library: endpoint selection, retries, token refresh and timeouts
 * (etcd-io/etcd:client/v3/retry_interceptor.go). A client has its own connection to every member.
 */
import { assert, type Bytes, between } from '../../base/index.ts';
import type { ApiError, ApiRequest, StreamResponse, WatchProgressRequest, WatchResponse } from '../../engine/server/index.ts';
import { MILLISECOND, SECOND } from '../run/scenario.ts';
import { isResumable, isSafeRetry, isUnary, shouldRefreshToken } from './client/retryPolicy.ts';
import type { CallEnd, CallSpec, Client, ClientEffect, ClientEvent, FailedAttempt, OpenClientCall } from './client/state.ts';

/** Wait after each full round over the endpoints, ± 10 %. */
const RETRY_WAIT = 25 * MILLISECOND;
/** The library fails a call after this many attempts. */
const MAX_ATTEMPTS = 100;
/**
 * gRPC's reconnect backoff, after a round in which no endpoint was reachable. It grows by a factor of 1.6, with ± 20 % jitter from
 * the second wait on, up to two minutes.
 */
const FIRST_RECONNECT_WAIT = 1 * SECOND;
const MAX_RECONNECT_WAIT = 120 * SECOND;

/** gRPC pings a connection after 10 s of silence, and closes it after 6 s more. */
export const KEEPALIVE_TIMEOUT = 16 * SECOND;

export function beginCall(client: Client, spec: CallSpec): ClientEffect[] {
  assert(!client.calls.has(spec.call), 'call numbers are unique', { call: spec.call });
  const { request, login, token } = spec;
  const logsIn = request.type === 'leaseKeepAlive' && login !== undefined && client.stale.has(tokenKey(login, token));
  const call: OpenClientCall = {
    spec,
    attempt: 0,
    at: 0,
    reached: false,
    reconnectWait: FIRST_RECONNECT_WAIT,
    member: 0,
    failures: 0,
    peer: 0,
    isPausing: false,
    isLoggingIn: logsIn,
    isPending: false,
    isSettled: false,
    nextRevision: 0,
  };
  const effects = send(client, call);
  if (spec.timeout !== undefined) {
    effects.push({ type: 'wait', delay: spec.timeout, event: { type: 'deadline', call: spec.call } });
  }
  return effects;
}

export function cancelCall(client: Client, number: number): ClientEffect[] {
  const call = client.calls.get(number);
  return call === undefined ? [] : [...cancelAtMember(call), ...end(client, call, { type: 'canceled' })];
}

/** Handles an event and returns the effects. Events of a call that has ended are ignored. */
export function handleClientEvent(client: Client, event: ClientEvent): ClientEffect[] {
  if (event.type === 'begin') return beginCall(client, event.action);
  const call = client.calls.get(event.call);
  if (call === undefined) return [];
  if (event.type === 'deadline')
    return [...cancelAtMember(call), ...failAtDeadline(call), ...end(client, call, { type: 'timeout' })];
  if (event.attempt !== call.attempt) return [];
  switch (event.type) {
    case 'answer':
      if (call.isLoggingIn)
        return handleLoginSuccess(client, call, event.response.type === 'authenticate' ? event.response.token : undefined);
      return end(client, call, { type: 'ok', response: event.response });
    case 'refuse':
      if (call.isLoggingIn) return handleLoginFailure(client, call, event.error);
      if (call.spec.login !== undefined && shouldRefreshToken(event.error)) return renew(client, call, event.error);
      return handleFailure(client, call, event.error, isSafeRetry(call.spec, event.error));
    case 'stream':
      return handleStreamMessage(client, call, event.response);
    case 'unreachable':
      if (call.spec.request.type === 'watchProgress') return sendOnStream(client, call, call.spec.request);
      return tryNext(client, { ...call, member: 0 });
    case 'pending':
      client.calls.set(event.call, { ...call, isPending: true });
      return [];
    case 'lost':
      return handleFailure(client, call, { code: 'connectionLost' }, isResumable(call.spec.request), needsNewToken(call));
    case 'silent':
      return [
        ...failProgressRequests(client, call),
        ...cancelAtMember(call),
        ...handleFailure(client, call, { code: 'connectionSilent' }, isResumable(call.spec.request), needsNewToken(call)),
      ];
    case 'retry':
      return send(client, call);
  }
}

function send(client: Client, before: OpenClientCall): ClientEffect[] {
  const { spec } = before;
  if (spec.request.type === 'watchProgress') return sendOnStream(client, before, spec.request);
  const member = client.isIsolated ? 0 : (spec.endpoints[before.at] ?? 0);
  const { at, reached, reconnectWait, failures, peer, isLoggingIn, nextRevision } = before;
  // A literal, because a spread of objects with several shapes is ten times slower.
  const call: OpenClientCall = {
    spec,
    attempt: before.attempt + 1,
    at,
    reached,
    reconnectWait,
    member,
    failures,
    peer,
    isPausing: false,
    isLoggingIn,
    isPending: false,
    isSettled: false,
    nextRevision,
  };
  client.calls.set(spec.call, call);
  const { attempt } = call;
  if (member === 0) return [{ type: 'wait', delay: MILLISECOND, event: { type: 'unreachable', call: spec.call, attempt } }];
  const { requireLeader, login } = spec;
  const token = call.isLoggingIn ? undefined : tokenOf(client, spec);
  const request = call.isLoggingIn && login !== undefined ? { type: 'authenticate' as const, ...login } : requestOf(call);
  const hasChoice = spec.endpoints.length > 1;
  const effect: ClientEffect = { type: 'send', call: spec.call, attempt, member, request, requireLeader, token, hasChoice };
  return call.isLoggingIn ? [effect] : [effect, ...sendWaitingProgressRequests(client, spec)];
}

/** Sends a progress request to the member that holds its watches. While none does, it waits for them to be reopened. */
function sendOnStream(client: Client, before: OpenClientCall, request: WatchProgressRequest): ClientEffect[] {
  const { call, requireLeader, token } = before.spec;
  const stream = openStreamOf(client, request);
  if (stream === undefined) return end(client, before, { type: 'error', error: { code: 'connectionLost' } });
  // Wait for the stream if this member has already refused the request, or if the stream is still logging in.
  const member = stream.isLoggingIn || stream.member === before.member ? 0 : stream.member;
  const attempt = before.attempt + 1;
  client.calls.set(call, { ...before, attempt, member, isPending: false });
  return member === 0 ? [] : [{ type: 'send', call, attempt, member, request, requireLeader, token, hasChoice: false }];
}

/** Fails the progress requests that were sent on a stream whose connection has timed out. */
function failProgressRequests(client: Client, stream: OpenClientCall): ClientEffect[] {
  const requests = [...client.calls.values()].filter(
    ({ spec: { request }, member }) =>
      request.type === 'watchProgress' && request.watches.includes(stream.spec.call) && member === stream.member,
  );
  return requests.flatMap((call) => [
    ...cancelAtMember(call),
    ...end(client, call, { type: 'error', error: { code: 'connectionSilent' } }),
  ]);
}

/** The first of the request's watch streams that is still open. */
function openStreamOf(client: Client, { watches }: WatchProgressRequest): OpenClientCall | undefined {
  return watches.map((watch) => client.calls.get(watch)).find((call) => call !== undefined);
}

/** Sends the progress requests that waited for a watch, right after the request that reopens it. */
function sendWaitingProgressRequests(client: Client, stream: CallSpec): ClientEffect[] {
  const effects: ClientEffect[] = [];
  if (stream.request.type !== 'watch') return effects;
  for (const call of [...client.calls.values()]) {
    const { request } = call.spec;
    if (request.type === 'watchProgress' && call.member === 0 && request.watches.includes(stream.call))
      effects.push(...sendOnStream(client, call, request));
  }
  return effects;
}

/** A reopened watch resumes from its next revision. */
function requestOf({ spec, nextRevision }: OpenClientCall): ApiRequest {
  return spec.request.type === 'watch' && nextRevision > 0 ? { ...spec.request, startRevision: nextRevision } : spec.request;
}

/** The caller's latest token. Once a token has been rejected, no call that started with it uses it again. */
function tokenOf({ renewed }: Client, { login, token }: CallSpec): Bytes | undefined {
  const key = login === undefined ? undefined : tokenKey(login, token);
  return key !== undefined && renewed.has(key) ? renewed.get(key) : token;
}

/** @param token the token that the calling process started with */
function tokenKey(login: NonNullable<CallSpec['login']>, token: Bytes | undefined): string {
  return `${login.name} ${token ?? ''}`;
}

/** A reopened stream first requests a new token, because its old one may have expired. etcd: streamClientInterceptor. */
function needsNewToken({ spec, isLoggingIn }: OpenClientCall): boolean {
  return isLoggingIn || (spec.request.type === 'watch' && spec.login !== undefined);
}

/** Retries a call with a new token. For a keep-alive the stream ends instead, and the next one starts by logging in. */
function renew(client: Client, call: OpenClientCall, error: ApiError): ClientEffect[] {
  const { request, login, token } = call.spec;
  if (request.type !== 'leaseKeepAlive' || login === undefined) return handleFailure(client, call, error, true, true);
  client.stale.add(tokenKey(login, token));
  return handleFailure(client, call, error, false);
}

/** Sends the call itself, after getting a new token or learning that authentication is disabled. */
function handleLoginSuccess(client: Client, call: OpenClientCall, token: Bytes | undefined): ClientEffect[] {
  const { login, token: first } = call.spec;
  assert(login !== undefined, 'a call that authenticates has credentials', { call: call.spec.call });
  client.renewed.set(tokenKey(login, first), token);
  client.stale.delete(tokenKey(login, first));
  return send(client, { ...call, isLoggingIn: false });
}

/** Any login error except `authNotEnabled` ends the call, even a watch, because it is not a connection error. */
function handleLoginFailure(client: Client, call: OpenClientCall, error: ApiError): ClientEffect[] {
  const { spec, member: peer } = call;
  const reported = reportAttempt(call, { attempt: 0, peer, error });
  if (error.code === 'authNotEnabled') return [...reported, ...handleLoginSuccess(client, call, undefined)];
  const renewal: ClientEffect = { type: 'failed', call: spec.call, attempt: 0, peer, error, of: 'renewal' };
  return [...reported, renewal, ...end(client, call, { type: 'error', error })];
}

/**
 * Retries or ends a call after a failed attempt.
 *
 * @param logsIn the next attempt starts by requesting a new token
 */
function handleFailure(client: Client, before: OpenClientCall, error: ApiError, mayRetry: boolean, logsIn = false): ClientEffect[] {
  const peer = before.member;
  const reported = reportAttempt(before, { attempt: before.failures, peer, error });
  const call = { ...before, isLoggingIn: logsIn };
  const failures = call.failures + 1;
  if (!mayRetry || call.spec.once === true || (isUnary(call.spec.request) && failures >= MAX_ATTEMPTS))
    return [...reported, ...end(client, call, { type: 'error', error })];
  return [
    ...reported,
    ...tryNext(client, { ...call, failures, peer, reached: true, reconnectWait: FIRST_RECONNECT_WAIT, member: 0 }),
  ];
}

/** Reports the attempt that the deadline interrupted, if any. */
function failAtDeadline(call: OpenClientCall): ClientEffect[] {
  if (call.isPausing) return [];
  const { failures: attempt, member } = call;
  const code = member === 0 ? 'connectionRefused' : call.isPending ? 'connectionPending' : 'deadlineExceeded';
  return reportAttempt(call, { attempt, peer: code === 'deadlineExceeded' ? member : call.peer, error: { code } });
}

function reportAttempt({ spec, isLoggingIn }: OpenClientCall, attempt: FailedAttempt): ClientEffect[] {
  if (isLoggingIn) return [{ type: 'failed', call: spec.call, ...attempt, of: 'logIn' }];
  return spec.once !== true && isUnary(spec.request) ? [{ type: 'failed', call: spec.call, ...attempt }] : [];
}

/** Tries the next endpoint immediately; after the last one, backs off and starts again from the first. */
function tryNext(client: Client, call: OpenClientCall): ClientEffect[] {
  const at = call.at + 1;
  if (at < call.spec.endpoints.length) return send(client, { ...call, at });
  if (call.spec.once === true) return end(client, call, { type: 'error', error: { code: 'connectionRefused' } });
  const { reached, reconnectWait } = call;
  const wait = reached ? RETRY_WAIT : reconnectWait;
  const jitter = reached ? wait / 10 : reconnectWait > FIRST_RECONNECT_WAIT ? Math.round(wait / 5) : 0;
  const nextReconnectWait = Math.min(MAX_RECONNECT_WAIT, Math.round(reconnectWait * 1.6));
  const next = {
    ...call,
    at: 0,
    reached: false,
    reconnectWait: reached ? reconnectWait : nextReconnectWait,
    isPausing: reached,
    isSettled: false,
  };
  client.calls.set(call.spec.call, next);
  const delay = between(client.prng, wait - jitter, wait + jitter);
  return [{ type: 'wait', delay, event: { type: 'retry', call: call.spec.call, attempt: call.attempt } }];
}

function handleStreamMessage(client: Client, call: OpenClientCall, response: StreamResponse): ClientEffect[] {
  if (response.type === 'snapshot') {
    client.calls.set(call.spec.call, { ...call, isSettled: true });
    const deliver: ClientEffect = { type: 'deliver', call: call.spec.call, response };
    return response.remainingBytes > 0 ? [deliver] : [deliver, ...end(client, call, { type: 'canceled' })];
  }
  const isRecreated = response.created && call.nextRevision > 0;
  client.calls.set(call.spec.call, {
    ...call,
    isSettled: true,
    // A reopened watch has yet to receive the events up to the member's revision. etcd: serveSubstream.
    nextRevision: isRecreated ? call.nextRevision : Math.max(call.nextRevision, resumeRevision(call, response)),
  });
  const effects: ClientEffect[] = isRecreated && !response.canceled ? [] : [{ type: 'deliver', call: call.spec.call, response }];
  return response.canceled ? [...effects, ...end(client, call, { type: 'canceled' })] : effects;
}

/** The revision from which a watch resumes after a lost connection: after its last event, or where it was created. */
function resumeRevision(call: OpenClientCall, response: WatchResponse): number {
  const last = response.events.at(-1);
  if (last !== undefined) return last.kv.modRevision + 1;
  if (!response.created) return response.header.revision + 1;
  const requested = call.spec.request.type === 'watch' ? call.spec.request.startRevision : 0;
  return requested > 0 ? requested : response.header.revision;
}

function end(client: Client, call: OpenClientCall, outcome: CallEnd): ClientEffect[] {
  client.calls.delete(call.spec.call);
  return [{ type: 'end', call: call.spec.call, outcome }, ...sendWaitingProgressRequests(client, call.spec)];
}

function cancelAtMember(call: OpenClientCall): ClientEffect[] {
  return call.member === 0 ? [] : [{ type: 'cancel', call: call.spec.call, member: call.member }];
}
