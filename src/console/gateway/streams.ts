/** Streaming gateway responses, as newline-delimited JSON: lease keep-alives, snapshots, and the shared sink and timeout. */
import { type Bytes, ZERO_ID } from '../../base/index.ts';
import type { ApiError } from '../../engine/server/api/errors.ts';
import type { ProtoMessage } from '../../engine/server/codec/descriptor.ts';
import { REQUESTS } from '../../engine/server/codec/messages.ts';
import { type Connection, call, now, type Reply, type Steps, type StreamNumber } from '../program/effects.ts';
import { CORS, connectionEnd, type HttpEnd, type HttpHeader, type HttpSink, JSON_TYPE } from './httpTypes.ts';
import { encodeProtoJson } from './protoJson.ts';
import type { JsonBody } from './readJsonBody.ts';
import { encodeStreamError, encodeStreamed, type GrpcStatus, grpcStatusOf, httpStatusOf } from './responses.ts';

/** The state of one HTTP request to a member. */
export interface HttpExchange {
  readonly connection: Connection;
  readonly sink: HttpSink;
  readonly method: string;
  readonly body: JsonBody;
  /** Largest gRPC message that the member accepts, in bytes. */
  readonly maxMessage: number;
  /** The timeout of the whole request in µs, from the `Grpc-Timeout` header; undefined = none. */
  readonly timeout: number | undefined;
}

/** How a stream ended on the member's side. */
export type StreamEnd = { readonly type: 'end'; readonly end: HttpEnd } | { readonly type: 'error'; readonly status: GrpcStatus };

const CHUNKED: HttpHeader = ['Transfer-Encoding', 'chunked'];

/** Writes a chunked response. The headers are sent with the first chunk. */
export class StreamSink {
  readonly #sink: HttpSink;
  #isOpen = false;

  constructor(sink: HttpSink) {
    this.#sink = sink;
  }

  *send(part: Bytes): Steps<void> {
    if (!this.#isOpen) {
      const headers: readonly HttpHeader[] = [...CORS, JSON_TYPE, ['Grpc-Metadata-Content-Type', 'application/grpc'], CHUNKED];
      yield* this.#sink.head({ status: 200, headers });
      this.#isOpen = true;
    }
    yield* this.#sink.body(part);
  }

  *show<T>(message: ProtoMessage<T>, value: NoInfer<T>): Steps<void> {
    yield* this.send(`{"result":${encodeProtoJson(message, value)}}\n`);
  }

  /** Finishes the response, with an error chunk if the stream failed. */
  *finish(end: StreamEnd): Steps<HttpEnd> {
    if (end.type === 'error') {
      if (!this.#isOpen) yield* this.#sink.head({ status: httpStatusOf(end.status), headers: [...CORS, JSON_TYPE, CHUNKED] });
      yield* this.#sink.body(encodeStreamError(end.status));
      return 'done';
    }
    if (!this.#isOpen && end.end === 'done') yield* this.#sink.head({ status: 200, headers: [...CORS, CHUNKED] });
    return end.end;
  }
}

/** Converts an API error to the end of a stream. */
export function endOfStream(error: ApiError): StreamEnd {
  const end = connectionEnd(error.code);
  return end === undefined ? { type: 'error', status: grpcStatusOf(error) } : { type: 'end', end };
}

export const STREAM_DONE: StreamEnd = { type: 'end', end: 'done' };

/**
 * Runs a streaming handler under the request's timeout.
 * @param parts sends each chunk, and returns how the stream ended
 */
export function* beginStream(exchange: HttpExchange, parts: (send: StreamSink) => Steps<StreamEnd>): Steps<HttpEnd> {
  const stream = new StreamSink(exchange.sink);
  return yield* stream.finish(yield* withTimeout(exchange.timeout, parts(stream), endOfStream({ code: 'deadlineExceeded' })));
}

/**
 * Runs steps with a timeout, returning `timeoutResult` if it expires. Steps that catch interrupts get one so that they can clean
 * up; others are abandoned and their streams closed.
 *
 * @param timeout µs; undefined = none
 */
export function* withTimeout<T>(timeout: number | undefined, steps: Steps<T>, timeoutResult: T): Steps<T> {
  if (timeout === undefined) return yield* steps;
  if (timeout <= 0) return timeoutResult;
  const until = (yield* now()) + timeout;
  const streams = new Set<StreamNumber>();
  let catchesInterrupts = false;
  let hasTimedOut = false;
  let step = steps.next({ type: 'done' });
  while (step.done !== true) {
    const effect = step.value;
    if (effect.type === 'catchInterrupt') catchesInterrupts = true;
    if (effect.type === 'open') streams.add(effect.stream);
    if (effect.type === 'close') streams.delete(effect.stream);
    const mayWait = effect.type === 'receive' && !hasTimedOut && until < (effect.until ?? Number.POSITIVE_INFINITY);
    const reply: Reply = yield mayWait ? { ...effect, until } : effect;
    if (!mayWait || reply.type !== 'timedOut') {
      step = steps.next(reply);
      continue;
    }
    hasTimedOut = true;
    if (!catchesInterrupts) {
      for (const stream of streams) yield { type: 'close', stream };
      return timeoutResult;
    }
    step = steps.next({ type: 'interrupted' });
  }
  return hasTimedOut ? timeoutResult : step.value;
}

/** Serves lease keep-alives, one response per request. An unknown lease gets a TTL of 0. */
export function* keepAlive(exchange: HttpExchange): Steps<HttpEnd> {
  return yield* beginStream(exchange, function* (stream) {
    for (let isFirst = true; ; isFirst = false) {
      const request = yield* exchange.body.read(REQUESTS.leaseKeepAlive);
      if (!request.ok || request.value === undefined) return isFirst ? yield* probeMember(exchange.connection) : STREAM_DONE;
      const outcome = yield* call(exchange.connection, request.value, undefined);
      if (!outcome.ok) return endOfStream(outcome.error);
      yield* stream.send(encodeStreamed(outcome.response));
    }
  });
}

/** Checks that the member is reachable, and returns `done` if so. */
export function* probeMember(connection: Connection): Steps<StreamEnd> {
  const outcome = yield* call({ ...connection, token: undefined }, { type: 'inspect' }, undefined);
  return outcome.ok ? STREAM_DONE : endOfStream(outcome.error);
}

export const NO_HEADER = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 0, raftTerm: 0 } as const;

export function* takeSnapshot(exchange: HttpExchange): Steps<HttpEnd> {
  return yield* beginStream(exchange, function* (stream) {
    yield { type: 'open', stream: 1, connection: exchange.connection, request: { type: 'snapshot' }, requireLeader: false };
    for (;;) {
      const reply = yield { type: 'receive', input: false };
      if (reply.type !== 'event') continue;
      const { event } = reply;
      if (event.type === 'end') return event.error === undefined ? STREAM_DONE : endOfStream(event.error);
      if (event.response.type === 'snapshot') yield* stream.send(encodeStreamed({ ...event.response, header: NO_HEADER }));
    }
  });
}
