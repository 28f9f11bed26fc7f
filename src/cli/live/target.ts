/**
 * A real cluster for the console's programs. What a client does about what it meets (whom it asks, what it asks again, when it gives up) is
 * decided by the same pure client that the simulation has; here its decisions meet sockets and the wall clock.
 */
import { ZERO_ID } from '../../base/index.ts';
import {
  type ConsoleTarget,
  errorOfStatus,
  type FailedAttempt,
  type GrpcQuestion,
  grpcQuestion,
  PROGRESS_QUESTION,
  readAnswer,
  type TargetHandle,
} from '../../console/index.ts';
import type { ApiError, ApiRequest, StreamResponse, UnaryResponse } from '../../engine/server/index.ts';
import {
  beginCall,
  type CallSpec,
  type ClientEffect,
  type ClientEvent,
  cancelCall,
  clientEvent,
  createClient,
} from '../../sim/index.ts';
import type { Wire, WireCall } from './wire.ts';

/** A process that takes connections and says nothing is passed over after so long, ms. */
const STILL = 1_000;
/** As late as Node's timers can be, ms. */
const LATEST = 2 ** 31 - 1;

const INTERNAL = 13;
/** What is no method of etcd's gRPC services is one of these. */
const OWN_PAGES = 'from here a real member is asked by gRPC: its own pages (/health, /metrics, …) are for a curl of your own';
const NO_HEADER = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 0, raftTerm: 0 };

/** What a client hears of a call before its end, and at it. */
type News = Extract<ClientEffect, { readonly type: 'failed' | 'deliver' | 'end' }>;

/** @param wireTo the connection to an address, one and the same each time; undefined: nobody may be asked there */
export function createRealTarget(wireTo: (endpoint: string) => Wire | undefined): ConsoleTarget {
  const client = createClient(Date.now() % 2 ** 32, 1);
  /** Addresses that were asked; their places from 1 stand for members. */
  const places: string[] = [];
  const hearers = new Map<number, (news: News) => void>();
  const calls = new Map<number, WireCall>();
  const timers = new Map<number, Set<NodeJS.Timeout>>();
  /** By call: the endpoints that have refused it because they are learners. */
  const learners = new Map<number, Set<number>>();
  let nextCall = 1;

  function placeOf(endpoint: string): number {
    if (wireTo(endpoint) === undefined) return 0;
    if (!places.includes(endpoint)) places.push(endpoint);
    return places.indexOf(endpoint) + 1;
  }

  function begin(
    asked: { readonly endpoints: readonly string[] } & Pick<CallSpec, 'token' | 'login' | 'once'>,
    what: Pick<CallSpec, 'request' | 'timeout' | 'requireLeader'>,
    onNews: (news: Exclude<News, { readonly type: 'failed' }>) => void,
    onFailed: ((failed: FailedAttempt) => void) | undefined,
  ): TargetHandle {
    const call = nextCall++;
    const { token, login, once } = asked;
    hearers.set(call, (news) => {
      if (news.type !== 'failed') return onNews(news);
      const { attempt, peer, error, of } = news;
      onFailed?.({ attempt, peer: places[peer - 1], error, of });
    });
    carryOut(beginCall(client, { call, endpoints: asked.endpoints.map(placeOf), token, login, once, ...what }));
    return {
      id: call,
      cancel() {
        if (hearers.delete(call)) carryOut(cancelCall(client, call));
      },
      hold: (isHeld) => calls.get(call)?.hold(isHeld),
    };
  }

  function happen(event: ClientEvent): void {
    carryOut(clientEvent(client, event));
  }

  function carryOut(effects: readonly ClientEffect[]): void {
    for (const effect of effects) {
      const { call } = effect.type === 'wait' ? effect.event : effect;
      switch (effect.type) {
        case 'send':
          send(effect);
          break;
        case 'cancel':
          calls.get(call)?.cancel();
          break;
        case 'wait':
          wait(call, effect.delay / 1_000, () => happen(effect.event));
          break;
        case 'failed':
        case 'deliver':
          hearers.get(call)?.(effect);
          break;
        case 'end': {
          for (const timer of timers.get(call) ?? []) clearTimeout(timer);
          timers.delete(call);
          calls.get(call)?.cancel();
          calls.delete(call);
          learners.delete(call);
          const hear = hearers.get(call);
          hearers.delete(call);
          hear?.(effect);
        }
      }
    }
  }

  function wait(call: number, ms: number, then: () => void): void {
    const mine = timers.get(call) ?? new Set();
    timers.set(call, mine);
    const timer = setTimeout(
      () => {
        mine.delete(timer);
        then();
      },
      Math.min(ms, LATEST),
    );
    mine.add(timer);
  }

  /**
   * Whether a call that a learner has refused goes on to the next endpoint: yes, until all of them have refused it. The simulated client does this
   * for unary calls only, which would leave out watches, keep-alives and log-ins.
   */
  function skipsLearner(call: number, member: number): boolean {
    const refused = (learners.get(call) ?? new Set()).add(member);
    learners.set(call, refused);
    return client.calls.get(call)?.spec.endpoints.some((other) => !refused.has(other)) ?? false;
  }

  function send({
    call,
    attempt,
    member,
    request,
    requireLeader,
    token,
    hasChoice,
  }: Extract<ClientEffect, { type: 'send' }>): void {
    if (request.type === 'watchProgress') {
      for (const watch of request.watches) calls.get(watch)?.send(PROGRESS_QUESTION);
      const response = { type: 'watchProgress', header: NO_HEADER } as const;
      wait(call, 0, () => happen({ type: 'answer', call, attempt, response }));
      return;
    }
    const refuse = (error: ApiError) => {
      if (error.code === 'learnerNotSupported' && skipsLearner(call, member)) happen({ type: 'unreachable', call, attempt });
      else happen({ type: 'refuse', call, attempt, error });
    };
    let question: GrpcQuestion | undefined;
    try {
      question = grpcQuestion(request);
    } catch (error) {
      // The request comes from a page, unchecked, and this may run from a timer.
      wait(call, 0, () => refuse({ code: 'foreign', grpc: 'InvalidArgument', text: `malformed request: ${String(error)}` }));
      return;
    }
    const wire = wireTo(places[member - 1] ?? '');
    if (question === undefined || wire === undefined) {
      wait(call, 0, () => refuse({ code: 'foreign', grpc: 'Unimplemented', text: OWN_PAGES }));
      return;
    }
    let isAsked = false;
    const headers = { ...(token === undefined ? {} : { token }), ...(requireLeader ? { hasleader: 'true' } : {}) };
    const reader = readerOf(request, {
      answer: (response) => happen({ type: 'answer', call, attempt, response }),
      message: (response) => happen({ type: 'stream', call, attempt, response }),
      refuse,
      lost: () => happen({ type: 'lost', call, attempt }),
    });
    const asked = wire.open(question, headers, request.type === 'watch' || request.type === 'leaseKeepAlive', {
      asked() {
        isAsked = true;
      },
      message: reader.message,
      ended: reader.ended,
      refused: () => happen({ type: 'unreachable', call, attempt }),
      lost: (isSilent) => happen(isSilent ? { type: 'silent', call, attempt, member } : { type: 'lost', call, attempt }),
    });
    calls.get(call)?.cancel();
    calls.set(call, asked);
    wait(call, STILL, () => {
      if (!isAsked) happen({ type: hasChoice ? 'unreachable' : 'pending', call, attempt });
    });
  }

  return {
    now: () => Math.floor((performance.timeOrigin + performance.now()) * 1_000),
    request(asked, onReply, onFailed) {
      const { request, timeout, requireLeader = false } = asked;
      const onNews = (news: Exclude<News, { type: 'failed' }>) => {
        if (news.type !== 'end') return;
        const { outcome } = news;
        if (outcome.type === 'ok') onReply({ ok: true, response: outcome.response });
        else if (outcome.type === 'error') onReply({ ok: false, error: outcome.error });
        else onReply({ ok: false, error: { code: outcome.type === 'timeout' ? 'deadlineExceeded' : 'canceled' } });
      };
      return begin(asked, { request, timeout, requireLeader }, onNews, onFailed);
    },
    openStream(asked, onEvent, onFailed) {
      const { request, requireLeader } = asked;
      const onNews = (news: Exclude<News, { type: 'failed' }>) => {
        if (news.type === 'deliver') onEvent({ type: 'message', response: news.response });
        else onEvent({ type: 'end', error: news.outcome.type === 'error' ? news.outcome.error : undefined });
      };
      return begin(asked, { request, timeout: undefined, requireLeader }, onNews, onFailed);
    },
    sleep(duration, onDone) {
      const timer = setTimeout(onDone, Math.min(duration / 1_000, LATEST));
      return { id: undefined, cancel: () => clearTimeout(timer) };
    },
  };
}

interface Meaning {
  readonly answer: (response: UnaryResponse) => void;
  readonly message: (response: StreamResponse) => void;
  readonly refuse: (error: ApiError) => void;
  readonly lost: () => void;
}

/** What messages and their end mean to whoever has asked. */
function readerOf(
  request: Exclude<ApiRequest, { readonly type: 'watchProgress' }>,
  { answer, message, refuse, lost }: Meaning,
): { readonly message: (bytes: string) => void; readonly ended: (status: Parameters<typeof errorOfStatus>[0]) => void } {
  /** Of a call that is answered once; or of a snapshot, whose last part is known by what follows: nothing. */
  let last: UnaryResponse | StreamResponse | undefined;
  return {
    message(bytes) {
      const read = readAnswer(request.type as Parameters<typeof readAnswer>[0], bytes); // what is none of etcd's was never asked
      if (!read.ok) return refuse(errorOfStatus({ code: INTERNAL, message: read.error }));
      const { value } = read;
      if (value.type === 'leaseKeepAlive') answer(value);
      else if (value.type === 'watch') {
        // The library logs in again, and so it is no cancelled watch.
        const isStale = value.created && value.canceled && value.cancelReason.includes('invalid auth token');
        if (isStale) refuse({ code: 'invalidAuthToken' });
        else message(value);
      } else {
        if (last?.type === 'snapshot') message({ ...last, remainingBytes: Math.max(1, last.remainingBytes) });
        last = value;
      }
    },
    ended(status) {
      const error = status.code === 0 ? undefined : errorOfStatus(status);
      // A watch goes on elsewhere when its member ends.
      if (request.type === 'watch' && (error === undefined || isPassing(status.code, error))) lost();
      else if (error !== undefined) refuse(error);
      else if (last === undefined) lost();
      else if (last.type === 'snapshot') message({ ...last, remainingBytes: 0 });
      else answer(last as UnaryResponse); // watches have been seen to above
    },
  };
}

const UNAVAILABLE = 14;

/** etcd: isHaltErr, the other way round. */
function isPassing(code: number, error: ApiError): boolean {
  return (code === UNAVAILABLE || code === INTERNAL) && error.code !== 'noLeader';
}
