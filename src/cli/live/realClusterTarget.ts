/**
 * A `ConsoleTarget` for a real cluster. The simulation's pure client decides on endpoints, retries and timeouts; this file executes
 * its effects with gRPC connections and real timers.
 */
import { ZERO_ID } from '../../base/index.ts';
import {
  type ConsoleTarget,
  decodeGrpcResponse,
  encodeGrpcRequest,
  errorOfStatus,
  type GrpcRequest,
  PROGRESS_REQUEST,
  type RetryWarning,
  type TargetHandle,
} from '../../console/index.ts';
import type { ApiError, ApiRequest, StreamResponse, UnaryResponse } from '../../engine/server/index.ts';
import {
  beginCall,
  type CallSpec,
  type ClientEffect,
  type ClientEvent,
  cancelCall,
  createClient,
  handleClientEvent,
} from '../../sim/index.ts';
import type { GrpcClientCall, GrpcConnection } from './grpcConnection.ts';

/** An endpoint that has not completed its handshake after this many ms is skipped. */
const HANDSHAKE_TIMEOUT_MS = 1_000;
/** The longest delay of a Node timer, ms. */
const MAX_TIMER_MS = 2 ** 31 - 1;

const INTERNAL = 13;
/** The error for requests that are not gRPC methods of etcd. */
const GRPC_ONLY = 'this page reaches a real member only by gRPC: use the real curl for its HTTP endpoints (/health, /metrics, …)';
const NO_HEADER = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 0, raftTerm: 0 };

/** The client effects that are reported to the caller. */
type CallUpdate = Extract<ClientEffect, { readonly type: 'failed' | 'deliver' | 'end' }>;

/** @param connectionTo returns the same connection for an endpoint each time; undefined: the endpoint is not allowed */
export function createRealTarget(connectionTo: (endpoint: string) => GrpcConnection | undefined): ConsoleTarget {
  const client = createClient(Date.now() % 2 ** 32, 1);
  /** The endpoints used so far; the client sees each as the member with ordinal index + 1. */
  const knownEndpoints: string[] = [];
  const listeners = new Map<number, (update: CallUpdate) => void>();
  const calls = new Map<number, GrpcClientCall>();
  const timers = new Map<number, Set<NodeJS.Timeout>>();
  /** By call: the endpoints that have refused it because they are learners. */
  const learners = new Map<number, Set<number>>();
  let nextCall = 1;

  function ordinalOf(endpoint: string): number {
    if (connectionTo(endpoint) === undefined) return 0;
    if (!knownEndpoints.includes(endpoint)) knownEndpoints.push(endpoint);
    return knownEndpoints.indexOf(endpoint) + 1;
  }

  function begin(
    spec: { readonly endpoints: readonly string[] } & Pick<CallSpec, 'token' | 'login' | 'once'>,
    callOptions: Pick<CallSpec, 'request' | 'timeout' | 'requireLeader'>,
    onUpdate: (update: Exclude<CallUpdate, { readonly type: 'failed' }>) => void,
    onFailed: ((failed: RetryWarning) => void) | undefined,
  ): TargetHandle {
    const call = nextCall++;
    const { token, login, once } = spec;
    listeners.set(call, (update) => {
      if (update.type !== 'failed') return onUpdate(update);
      const { attempt, peer, error, of } = update;
      onFailed?.({ attempt, peer: knownEndpoints[peer - 1], error, of });
    });
    applyEffects(beginCall(client, { call, endpoints: spec.endpoints.map(ordinalOf), token, login, once, ...callOptions }));
    return {
      id: call,
      cancel() {
        if (listeners.delete(call)) applyEffects(cancelCall(client, call));
      },
      hold: (isHeld) => calls.get(call)?.hold(isHeld),
    };
  }

  function dispatch(event: ClientEvent): void {
    applyEffects(handleClientEvent(client, event));
  }

  function applyEffects(effects: readonly ClientEffect[]): void {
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
          wait(call, effect.delay / 1_000, () => dispatch(effect.event));
          break;
        case 'failed':
        case 'deliver':
          listeners.get(call)?.(effect);
          break;
        case 'end': {
          for (const timer of timers.get(call) ?? []) clearTimeout(timer);
          timers.delete(call);
          calls.get(call)?.cancel();
          calls.delete(call);
          learners.delete(call);
          const listener = listeners.get(call);
          listeners.delete(call);
          listener?.(effect);
        }
      }
    }
  }

  function wait(call: number, ms: number, then: () => void): void {
    const callTimers = timers.get(call) ?? new Set();
    timers.set(call, callTimers);
    const timer = setTimeout(
      () => {
        callTimers.delete(timer);
        then();
      },
      Math.min(ms, MAX_TIMER_MS),
    );
    callTimers.add(timer);
  }

  /**
   * Whether a call that a learner refused is retried at the next endpoint: true until all endpoints have refused it. The
   * simulated client does this only for unary calls, which excludes watches, keep-alives and logins.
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
      for (const watch of request.watches) calls.get(watch)?.send(PROGRESS_REQUEST);
      const response = { type: 'watchProgress', header: NO_HEADER } as const;
      wait(call, 0, () => dispatch({ type: 'answer', call, attempt, response }));
      return;
    }
    const refuse = (error: ApiError) => {
      if (error.code === 'learnerNotSupported' && skipsLearner(call, member)) dispatch({ type: 'unreachable', call, attempt });
      else dispatch({ type: 'refuse', call, attempt, error });
    };
    let grpcRequest: GrpcRequest | undefined;
    try {
      grpcRequest = encodeGrpcRequest(request);
    } catch (error) {
      // The request comes from a page, unchecked, and this may run from a timer.
      wait(call, 0, () => refuse({ code: 'foreign', grpc: 'InvalidArgument', text: `malformed request: ${String(error)}` }));
      return;
    }
    const connection = connectionTo(knownEndpoints[member - 1] ?? '');
    if (grpcRequest === undefined || connection === undefined) {
      wait(call, 0, () => refuse({ code: 'foreign', grpc: 'Unimplemented', text: GRPC_ONLY }));
      return;
    }
    let isSent = false;
    const headers = { ...(token === undefined ? {} : { token }), ...(requireLeader ? { hasleader: 'true' } : {}) };
    const reader = readerOf(request, {
      answer: (response) => dispatch({ type: 'answer', call, attempt, response }),
      message: (response) => dispatch({ type: 'stream', call, attempt, response }),
      refuse,
      lost: () => dispatch({ type: 'lost', call, attempt }),
    });
    const grpcCall = connection.open(grpcRequest, headers, request.type === 'watch' || request.type === 'leaseKeepAlive', {
      onSent() {
        isSent = true;
      },
      onMessage: reader.message,
      onEnd: reader.ended,
      onConnectError: () => dispatch({ type: 'unreachable', call, attempt }),
      onLost: (isSilent) => dispatch(isSilent ? { type: 'silent', call, attempt, member } : { type: 'lost', call, attempt }),
    });
    calls.get(call)?.cancel();
    calls.set(call, grpcCall);
    wait(call, HANDSHAKE_TIMEOUT_MS, () => {
      if (!isSent) dispatch({ type: hasChoice ? 'unreachable' : 'pending', call, attempt });
    });
  }

  return {
    now: () => Math.floor((performance.timeOrigin + performance.now()) * 1_000),
    request(spec, onReply, onFailed) {
      const { request, timeout, requireLeader = false } = spec;
      const onUpdate = (update: Exclude<CallUpdate, { type: 'failed' }>) => {
        if (update.type !== 'end') return;
        const { outcome } = update;
        if (outcome.type === 'ok') onReply({ ok: true, response: outcome.response });
        else if (outcome.type === 'error') onReply({ ok: false, error: outcome.error });
        else onReply({ ok: false, error: { code: outcome.type === 'timeout' ? 'deadlineExceeded' : 'canceled' } });
      };
      return begin(spec, { request, timeout, requireLeader }, onUpdate, onFailed);
    },
    openStream(spec, onEvent, onFailed) {
      const { request, requireLeader } = spec;
      const onUpdate = (update: Exclude<CallUpdate, { type: 'failed' }>) => {
        if (update.type === 'deliver') onEvent({ type: 'message', response: update.response });
        else onEvent({ type: 'end', error: update.outcome.type === 'error' ? update.outcome.error : undefined });
      };
      return begin(spec, { request, timeout: undefined, requireLeader }, onUpdate, onFailed);
    },
    sleep(duration, onDone) {
      const timer = setTimeout(onDone, Math.min(duration / 1_000, MAX_TIMER_MS));
      return { id: undefined, cancel: () => clearTimeout(timer) };
    },
  };
}

interface ResponseHandlers {
  readonly answer: (response: UnaryResponse) => void;
  readonly message: (response: StreamResponse) => void;
  readonly refuse: (error: ApiError) => void;
  readonly lost: () => void;
}

/** Translates the messages and final status of a gRPC call into client events. */
function readerOf(
  request: Exclude<ApiRequest, { readonly type: 'watchProgress' }>,
  { answer, message, refuse, lost }: ResponseHandlers,
): { readonly message: (bytes: string) => void; readonly ended: (status: Parameters<typeof errorOfStatus>[0]) => void } {
  /** The unary response, or the latest snapshot chunk, which is held back until it is known whether it is the last. */
  let last: UnaryResponse | StreamResponse | undefined;
  return {
    message(bytes) {
      // The cast is safe, because only gRPC methods were sent.
      const read = decodeGrpcResponse(request.type as Parameters<typeof decodeGrpcResponse>[0], bytes);
      if (!read.ok) return refuse(errorOfStatus({ code: INTERNAL, message: read.error }));
      const { value } = read;
      if (value.type === 'leaseKeepAlive') answer(value);
      else if (value.type === 'watch') {
        // Not a real cancellation: etcd's client library authenticates again.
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
      // A watch resumes at another member when its member shuts down.
      if (request.type === 'watch' && (error === undefined || isTransient(status.code, error))) lost();
      else if (error !== undefined) refuse(error);
      else if (last === undefined) lost();
      else if (last.type === 'snapshot') message({ ...last, remainingBytes: 0 });
      else answer(last as UnaryResponse); // watch responses were handled above
    },
  };
}

const UNAVAILABLE = 14;

/** The negation of etcd's isHaltErr. */
function isTransient(code: number, error: ApiError): boolean {
  return (code === UNAVAILABLE || code === INTERNAL) && error.code !== 'noLeader';
}
