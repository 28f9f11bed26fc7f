/** One HTTP exchange of curl with a member: connecting, asking, and what is wrong when it ends otherwise than it should. */
import { type Bytes, utf8Decode } from '../../../base/index.ts';
import type { HttpEnd, HttpHead, HttpRequest } from '../../gateway/http.ts';
import { serveHttp } from '../../gateway/serve.ts';
import { type Effect, giveHint, now, print, type Reply, type Steps } from '../../program/program.ts';
import { printHead } from './said.ts';
import type { Fault, Url } from './url.ts';
import type { Wish } from './wish.ts';

/** One transfer under way; the fields grow with it. */
export interface Transfer {
  head: HttpHead | undefined;
  received: number;
  readonly kept: Bytes[];
}

/** Asks, prints what is to be seen and fills `transfer`. @param since virtual µs at which curl began @returns undefined: all went well */
export function* exchange(
  wish: Wish,
  url: Url,
  body: Bytes | undefined,
  since: number,
  transfer: Transfer,
): Steps<Fault | 'interrupted' | undefined> {
  const { host, port } = url;
  if (!host.startsWith('[') && !isKnownHost(host))
    return { code: 6, text: `Could not resolve host: ${host}`, hint: { code: 'noInternet', host: utf8Decode(host) } };
  const endpoint = `${host}:${port}`;
  const refused = (at: number): Fault => ({
    code: 7,
    text: `Failed to connect to ${host} port ${port} after ${Math.round((at - since) / 1000)} ms: Couldn't connect to server`,
  });
  const showsHead = wish.showsHead || wish.isHead;
  // Only a member knows what time it is where it stands, and only one that is there can be spoken to in TLS.
  let wall: number | undefined;
  const isPlain = url.scheme !== 'https' || wish.trusts;
  if (showsHead || !isPlain) {
    const reply = yield {
      type: 'call',
      connection: { endpoints: [endpoint], token: undefined, once: true },
      request: { type: 'inspect' },
      timeout: wish.maxTime,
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
    if (outcome?.ok === true && outcome.response.type === 'inspect') wall = outcome.response.wallTime;
  }
  if (url.scheme === 'https') yield* giveHint({ code: 'uncheckedTls' });
  const request = requestOf(wish, url, body);
  const hidesBody = (head: HttpHead | undefined): boolean => wish.fails && head !== undefined && head.status >= 400;
  const isRedirected = (head: HttpHead): boolean => wish.follows && head.status === 307;
  const steps = serveHttp(request, endpoint, {
    *head(head) {
      transfer.head = head;
      if (showsHead) yield* print(printHead(head, wall));
    },
    *body(part) {
      transfer.received += part.length;
      if (hidesBody(transfer.head) || (transfer.head !== undefined && isRedirected(transfer.head))) return;
      if (wish.output === undefined) yield* print(part);
      else transfer.kept.push(part);
    },
  });
  const end = yield* wish.maxTime === undefined ? steps : withDeadline(steps, since + wish.maxTime);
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
    case 'late': {
      const took = Math.round((at - since) / 1000);
      return { code: 28, text: `Operation timed out after ${took} milliseconds with ${transfer.received} bytes received` };
    }
  }
}

/** Members, addresses and this machine have addresses; nothing else has. */
function isKnownHost(host: Bytes): boolean {
  return /^(?:[nm][0-9]+|localhost|[0-9]{1,3}(?:\.[0-9]{1,3}){3})$/.test(host);
}

function requestOf(wish: Wish, url: Url, body: Bytes | undefined): HttpRequest {
  const isQuery = wish.isGet && body !== undefined;
  const target = isQuery ? `${url.target}${url.target.includes('?') ? '&' : '?'}${body}` : url.target;
  const sent = isQuery ? undefined : body;
  const method = wish.method ?? (wish.isHead ? 'HEAD' : sent === undefined ? 'GET' : 'POST');
  return { method, target, headers: wish.headers, body: sent ?? '' };
}

/** Lets steps run no longer than until `until`, virtual µs. */
function* withDeadline(steps: Steps<HttpEnd>, until: number): Steps<HttpEnd> {
  let step = steps.next({ type: 'done' });
  let catches = false;
  while (step.done !== true) {
    const left = until - (yield* now());
    if (step.value.type === 'catchInterrupt') catches = true;
    const reply: Reply = left > 0 ? yield hasten(step.value, left, until) : { type: 'late' };
    const isTimeout = reply.type === 'outcome' && !reply.outcome.ok && reply.outcome.error.code === 'deadlineExceeded';
    const isLate = (reply.type === 'late' || isTimeout) && (yield* now()) >= until; // or they had less patience themselves
    if (!isLate) {
      step = steps.next(reply);
      continue;
    }
    // Those who clean up after a client that went away do so.
    if (catches) for (step = steps.next({ type: 'interrupted' }); step.done !== true; ) step = steps.next(yield step.value);
    return 'late';
  }
  return step.value;
}

function hasten(effect: Effect, left: number, until: number): Effect {
  if (effect.type === 'call') return { ...effect, timeout: Math.min(effect.timeout ?? left, left) };
  return effect.type === 'receive' ? { ...effect, until: Math.min(effect.until ?? until, until) } : effect;
}
