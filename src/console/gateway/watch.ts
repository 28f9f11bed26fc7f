/**
 * Serves `/v3/watch`. As in gRPC, one response stream multiplexes watches by ID; each is a separate stream in the cluster.
 *
 * @see etcd-io/etcd:server/etcdserver/api/v3rpc/watch.go
 */
import { assert, type Id64, toId64, ZERO_ID } from '../../base/index.ts';
import type { ResponseHeader, WatchResponse } from '../../engine/server/api/index.ts';
import { type WatchCreation, WatchRequest, type WatchStreamRequest } from '../../engine/server/codec/messages.ts';
import { canceledResponse } from '../program/canceledResponse.ts';
import { now, type Reply, type Steps, type StreamNumber } from '../program/effects.ts';
import type { HttpEnd } from './httpTypes.ts';
import { checkMessageSize } from './requestRoutes.ts';
import { encodeStreamed } from './responses.ts';
import { beginStream, endOfStream, type HttpExchange, probeMember, type StreamEnd, type StreamSink } from './streams.ts';

/** Watch ID -1, used for a rejected watch and for responses that apply to all watches. */
export const NO_WATCH: Id64 = toId64(2n ** 64n - 1n);

interface WatchStream {
  readonly exchange: HttpExchange;
  readonly sink: StreamSink;
  /** Watch IDs by stream number. */
  readonly ids: Map<StreamNumber, Id64>;
  streams: number;
  nextId: number;
  /** The header of the latest response. */
  header: ResponseHeader | undefined;
}

/**
 * Handles the body's messages in order as they arrive, and sends watch responses until the client disconnects.
 *
 * If the body is empty or malformed, the stream stays open without a response, because the gateway sends its headers only with the
 * member's first message.
 */
export function* serveWatch(exchange: HttpExchange): Steps<HttpEnd> {
  return yield* beginStream(exchange, function* (sink) {
    const probe = yield* probeMember(exchange.connection);
    if (probe.type === 'error' || probe.end !== 'done') return probe;
    const watch: WatchStream = { exchange, sink, ids: new Map(), streams: 0, nextId: 0, header: undefined };
    for (;;) {
      const message = exchange.body.take(WatchRequest);
      const end = yield* message.ok && message.value !== undefined ? handleRequest(watch, message.value) : handleNextReply(watch);
      if (end !== undefined) return end;
    }
  });
}

function* handleRequest(watch: WatchStream, message: WatchStreamRequest): Steps<StreamEnd | undefined> {
  const sizeError = checkMessageSize(WatchRequest, message, watch.exchange.maxMessage);
  if (sizeError !== undefined) return endOfStream(sizeError);
  const { create, cancel, progress } = message;
  if (create !== undefined) return yield* open(watch, create);
  if (cancel !== undefined) return yield* close(watch, cancel.watchId);
  if (progress !== undefined && watch.ids.size > 0) return yield* requestProgress(watch);
  return undefined;
}

/** Requests progress. All watches respond or none does, before the request completes, and one response is forwarded. */
function* requestProgress(watch: WatchStream): Steps<StreamEnd | undefined> {
  yield { type: 'requestProgress', streams: [...watch.ids.keys()] };
  const until = yield* now();
  for (let isSent = false; ;) {
    const reply = yield { type: 'receive', input: false, until };
    if (reply.type === 'timedOut') return undefined;
    assert(reply.type === 'event', 'only messages are waited for', { reply: reply.type });
    const { stream, event } = reply;
    if (event.type === 'message' && event.response.type === 'watch' && isProgress(event.response)) {
      if (!isSent) yield* send(watch, event.response, NO_WATCH);
      isSent = true;
      continue;
    }
    const end = yield* handleEvent(watch, stream, event);
    if (end !== undefined) return end;
  }
}

function isProgress({ created, canceled, events }: WatchResponse): boolean {
  return !created && !canceled && events.length === 0;
}

function* open(watch: WatchStream, { watchId: requestedId = ZERO_ID, ...request }: WatchCreation): Steps<StreamEnd | undefined> {
  const inUse = new Set(watch.ids.values());
  const stream = ++watch.streams;
  while (inUse.has(toId64(watch.nextId))) watch.nextId++;
  const isDuplicate = requestedId !== ZERO_ID && inUse.has(requestedId);
  // Open even a duplicate ID, so that the member's own errors, such as an empty range, take precedence.
  const { connection } = watch.exchange;
  yield { type: 'open', stream, connection, request, requireLeader: false };
  watch.ids.set(stream, requestedId === ZERO_ID ? toId64(watch.nextId) : requestedId);
  for (let hasResponded = false; !hasResponded;) {
    const reply = yield { type: 'receive', input: false };
    assert(reply.type === 'event', 'only messages are waited for', { reply: reply.type });
    const { event } = reply;
    hasResponded = reply.stream === stream && event.type === 'message';
    if (hasResponded && event.type === 'message' && event.response.type === 'watch' && isDuplicate && !event.response.canceled) {
      yield { type: 'close', stream };
      watch.ids.delete(stream);
      const cancelReason = 'mvcc: duplicate watch ID provided on the WatchStream';
      yield* send(watch, { ...event.response, canceled: true, cancelReason }, NO_WATCH);
      return undefined;
    }
    const end = yield* handleEvent(watch, reply.stream, event);
    if (end !== undefined) return end;
  }
  if (requestedId === ZERO_ID && watch.ids.has(stream)) watch.nextId++;
  return undefined;
}

function* close(watch: WatchStream, id: Id64): Steps<undefined> {
  const found = [...watch.ids].find(([, other]) => other === id);
  if (found === undefined) return undefined;
  const [stream] = found;
  yield { type: 'close', stream };
  watch.ids.delete(stream);
  assert(watch.header !== undefined, 'a watch that is there has said so');
  yield* send(watch, canceledResponse(watch.header), id);
  return undefined;
}

/** Waits for a watch response or for more of the body. */
function* handleNextReply(watch: WatchStream): Steps<StreamEnd | undefined> {
  const { body } = watch.exchange;
  const reply = yield { type: 'receive', input: body.isOpen };
  if (reply.type === 'line') {
    body.append(reply.line);
    return undefined;
  }
  assert(reply.type === 'event', 'only messages are waited for', { reply: reply.type });
  return yield* handleEvent(watch, reply.stream, reply.event);
}

type WatchEventReply = Extract<Reply, { readonly type: 'event' }>['event'];

function* handleEvent(watch: WatchStream, stream: StreamNumber, event: WatchEventReply): Steps<StreamEnd | undefined> {
  const id = watch.ids.get(stream);
  if (event.type === 'end') {
    watch.ids.delete(stream);
    // A cancelled watch has already sent its response; the HTTP stream stays open.
    return event.error === undefined || event.error.code === 'canceled' ? undefined : endOfStream(event.error);
  }
  const { response } = event;
  if (response.type !== 'watch' || id === undefined) return undefined;
  const { created, canceled } = response;
  if (canceled) watch.ids.delete(stream);
  yield* send(watch, response, created && canceled ? NO_WATCH : id);
  return undefined;
}

function* send(watch: WatchStream, response: WatchResponse, id: Id64): Steps<void> {
  watch.header = response.header;
  yield* watch.sink.send(encodeStreamed({ ...response, watchId: id }));
}
