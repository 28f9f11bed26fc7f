/** Performs one HTTP exchange between curl and a member, and maps connection failures and timeouts to curl's errors. */
import { type Bytes, utf8Decode } from '../../../base/index.ts';
import type { HttpEnd, HttpHead, HttpRequest } from '../../gateway/httpTypes.ts';
import { serveHttp } from '../../gateway/routeRequest.ts';
import { type Effect, emitHint, now, print, type Reply, type Steps } from '../../program/effects.ts';
import { isUnsimulatedPort } from '../../program/endpointAddress.ts';
import type { CurlOptions } from './options.ts';
import { printHead } from './output.ts';
import type { CurlError, Url } from './url.ts';

/** The progress of a transfer, updated in place. */
export interface CurlTransfer {
  head: HttpHead | undefined;
  received: number;
  readonly bodyParts: Bytes[];
}

/**
 * Sends the request, prints the response and fills `transfer`.
 *
 * @param startedAt the virtual time (µs) at which curl started
 * @returns undefined on success
 */
export function* exchange(
  options: CurlOptions,
  url: Url,
  body: Bytes | undefined,
  startedAt: number,
  transfer: CurlTransfer,
): Steps<CurlError | 'interrupted' | undefined> {
  const { host, port } = url;
  if (!host.startsWith('[') && !isKnownHost(host))
    return { code: 6, text: `Could not resolve host: ${host}`, hint: { code: 'noInternet', host: utf8Decode(host) } };
  const endpoint = `${host}:${port}`;
  if (isUnsimulatedPort(endpoint)) return { code: 7, text: `Port ${port} is not simulated`, hint: { code: 'peerPort' } };
  const refused = (at: number): CurlError => ({
    code: 7,
    text: `Failed to connect to ${host} port ${port} after ${Math.round((at - startedAt) / 1000)} ms: Couldn't connect to server`,
    hint: { code: 'notConnected', endpoints: [endpoint], members: [] },
  });
  const showsHead = options.showsHead || options.isHead;
  // Probe the member first: the Date header needs its clock, and a TLS handshake can fail only if it is reachable.
  let wallTime: number | undefined;
  const isPlain = url.scheme !== 'https' || options.trustsServer;
  if (showsHead || !isPlain) {
    const reply = yield {
      type: 'call',
      connection: { endpoints: [endpoint], token: undefined, once: true },
      request: { type: 'inspect' },
      timeout: options.maxTime,
    };
    const outcome = reply.type === 'outcome' ? reply.outcome : undefined;
    if (outcome?.ok === false && outcome.error.code === 'connectionRefused') return refused(yield* now());
    if (!isPlain) {
      const text = `OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to ${host}:${port} `;
      return {
        code: 35,
        text,
        hint: { code: 'plainHttp', address: `https://${utf8Decode(host)}:${port}${utf8Decode(url.target)}` },
      };
    }
    if (outcome?.ok === true && outcome.response.type === 'inspect') wallTime = outcome.response.wallTime;
  }
  if (url.scheme === 'https') yield* emitHint({ code: 'uncheckedTls' });
  const request = requestOf(options, url, body);
  const hidesBody = (head: HttpHead | undefined): boolean => options.failsOnHttpError && head !== undefined && head.status >= 400;
  const isRedirected = (head: HttpHead): boolean => options.followsRedirects && head.status === 307;
  const steps = serveHttp(request, endpoint, {
    *head(head) {
      transfer.head = head;
      if (showsHead) yield* print(printHead(head, wallTime));
    },
    *body(part) {
      transfer.received += part.length;
      if (hidesBody(transfer.head) || (transfer.head !== undefined && isRedirected(transfer.head))) return;
      if (options.output === undefined) yield* print(part);
      else transfer.bodyParts.push(part);
    },
  });
  const end = yield* options.maxTime === undefined ? steps : withDeadline(steps, startedAt + options.maxTime);
  const at = yield* now();
  switch (end) {
    case 'done':
      return undefined;
    case 'refused':
      return refused(at);
    case 'lost':
      return transfer.head === undefined
        ? { code: 52, text: 'Empty reply from server' }
        : { code: 18, text: 'transfer closed with outstanding read data remaining' };
    case 'interrupted':
      return 'interrupted';
    case 'timedOut': {
      const elapsedMs = Math.round((at - startedAt) / 1000);
      return { code: 28, text: `Operation timed out after ${elapsedMs} milliseconds with ${transfer.received} bytes received` };
    }
  }
}

/** Only member names, IP addresses and localhost resolve. */
function isKnownHost(host: Bytes): boolean {
  return /^(?:[nm][0-9]+|localhost|[0-9]{1,3}(?:\.[0-9]{1,3}){3})$/.test(host);
}

function requestOf(options: CurlOptions, url: Url, body: Bytes | undefined): HttpRequest {
  const isQuery = options.isGet && body !== undefined;
  const target = isQuery ? `${url.target}${url.target.includes('?') ? '&' : '?'}${body}` : url.target;
  const sent = isQuery ? undefined : body;
  const method = options.method ?? (options.isHead ? 'HEAD' : sent === undefined ? 'GET' : 'POST');
  return { method, target, headers: options.headers, body: sent ?? '' };
}

/** Runs steps with a deadline of `until` (virtual µs). */
function* withDeadline(steps: Steps<HttpEnd>, until: number): Steps<HttpEnd> {
  let step = steps.next({ type: 'done' });
  let catchesInterrupt = false;
  while (step.done !== true) {
    const remaining = until - (yield* now());
    if (step.value.type === 'catchInterrupt') catchesInterrupt = true;
    const reply: Reply = remaining > 0 ? yield capTimeout(step.value, remaining, until) : { type: 'timedOut' };
    const isTimeout = reply.type === 'outcome' && !reply.outcome.ok && reply.outcome.error.code === 'deadlineExceeded';
    const isLate = (reply.type === 'timedOut' || isTimeout) && (yield* now()) >= until; // not a shorter timeout of their own
    if (!isLate) {
      step = steps.next(reply);
      continue;
    }
    // Let handlers that catch interrupts clean up after the disconnected client.
    if (catchesInterrupt) for (step = steps.next({ type: 'interrupted' }); step.done !== true;) step = steps.next(yield step.value);
    return 'timedOut';
  }
  return step.value;
}

function capTimeout(effect: Effect, remaining: number, until: number): Effect {
  if (effect.type === 'call') return { ...effect, timeout: Math.min(effect.timeout ?? remaining, remaining) };
  return effect.type === 'receive' ? { ...effect, until: Math.min(effect.until ?? until, until) } : effect;
}
