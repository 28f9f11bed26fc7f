/**
 * Serves a gRPC Watch stream, which multiplexes watches by ID; each is a separate stream in the cluster. On backpressure the
 * watches are closed, and reopened at their next revision once the client catches up, as etcd resyncs slow watchers from the store.
 *
 * @see etcd-io/etcd:server/etcdserver/api/v3rpc/watch.go
 */
import { type Bytes, type Id64, toId64, ZERO_ID } from '../../base/index.ts';
import type { ResponseHeader, WatchRequest, WatchResponse } from '../../engine/server/api/index.ts';
import { type WatchCreation, WatchRequest as WatchMessage } from '../../engine/server/codec/messages.ts';
import { NO_WATCH } from '../gateway/watch.ts';
import { canceledResponse } from '../program/canceledResponse.ts';
import type { TargetHandle } from '../program/consoleTarget.ts';
import type { StreamEvent } from '../program/effects.ts';
import { encodeGrpcResponse, failCall, type GrpcCall, type GrpcHandler, readMessage } from './callInterface.ts';

const DUPLICATE = 'mvcc: duplicate watch ID provided on the WatchStream';

interface Watch {
  readonly id: Id64;
  readonly request: WatchRequest;
  /** Its ID is already in use. */
  readonly isDuplicate: boolean;
  /** Undefined while it is paused for backpressure. */
  handle: TargetHandle | undefined;
  /** The creation response has been sent. */
  isCreated: boolean;
  /** The client cancelled it before the creation response was sent. */
  isCancelPending: boolean;
  /** The revision at which it resumes. */
  nextRevision: number;
  /** Pending progress requests. Either all watches respond or none does, and only one response is forwarded. */
  readonly pendingProgress: Set<ProgressRequest>;
}

interface ProgressRequest {
  isAnswered: boolean;
}

export function beginWatches(call: GrpcCall): GrpcHandler {
  return new WatchStream(call);
}

class WatchStream implements GrpcHandler {
  readonly #call: GrpcCall;
  readonly #watches = new Set<Watch>();
  #nextId = 0;
  /** The header of the latest response. */
  #header: ResponseHeader | undefined;
  #isBehind = false;
  #isOver = false;

  constructor(call: GrpcCall) {
    this.#call = call;
  }

  message(bytes: Bytes): void {
    const message = readMessage(this.#call, WatchMessage, bytes);
    if (message === undefined) {
      this.cancel();
      return;
    }
    if (message.create !== undefined) this.#create(message.create);
    else if (message.cancel !== undefined) this.#giveUp(message.cancel.watchId);
    else if (message.progress !== undefined) this.#askProgress();
  }

  /** The watches stay open: the client has only stopped sending requests. */
  halfClose(): void {}

  cancel(): void {
    this.#isOver = true;
    for (const watch of this.#watches) watch.handle?.cancel();
    this.#watches.clear();
  }

  drained(): void {
    if (!this.#isBehind || this.#isOver) return;
    this.#isBehind = false;
    for (const watch of this.#watches) if (watch.handle === undefined) this.#open(watch);
  }

  #create({ watchId: requestedId = ZERO_ID, ...request }: WatchCreation): void {
    const isTaken = (id: Id64) => [...this.#watches].some((other) => other.id === id);
    while (requestedId === ZERO_ID && isTaken(toId64(this.#nextId))) this.#nextId++;
    const watch: Watch = {
      id: requestedId === ZERO_ID ? toId64(this.#nextId++) : requestedId,
      request,
      isDuplicate: requestedId !== ZERO_ID && isTaken(requestedId),
      handle: undefined,
      isCreated: false,
      isCancelPending: false,
      nextRevision: 0,
      pendingProgress: new Set(),
    };
    this.#watches.add(watch);
    if (!this.#isBehind) this.#open(watch);
  }

  #open(watch: Watch): void {
    const { endpoint, token, requireLeader, target } = this.#call;
    const request = watch.nextRevision > 0 ? { ...watch.request, startRevision: watch.nextRevision } : watch.request;
    watch.handle = target.openStream({ endpoints: [endpoint], token, once: true, request, requireLeader }, (event) =>
      this.#take(watch, event),
    );
  }

  #take(watch: Watch, event: StreamEvent): void {
    if (event.type === 'end') {
      // A cancelled watch has already sent its response; the gRPC stream stays open.
      this.#watches.delete(watch);
      if (event.error === undefined || event.error.code === 'canceled' || this.#isOver) return;
      this.cancel();
      failCall(this.#call, event.error);
      return;
    }
    if (event.response.type !== 'watch') return;
    const { response } = event;
    if (response.created && watch.isCreated && !response.canceled) return; // it was reopened after backpressure
    if (watch.isDuplicate && !response.canceled) {
      this.#close(watch);
      this.#send({ ...response, canceled: true, cancelReason: DUPLICATE }, NO_WATCH);
      return;
    }
    if (!response.created && !response.canceled && response.events.length === 0) {
      this.#sendProgress(watch, response);
      return;
    }
    if (response.canceled) this.#watches.delete(watch);
    this.#send(response, response.created && response.canceled ? NO_WATCH : watch.id);
    this.#note(watch, response);
    if (watch.isCancelPending && this.#watches.has(watch)) this.#giveUp(watch.id);
  }

  /** Records the revision to resume from after backpressure, as etcd's client library does. */
  #note(watch: Watch, { created, events, header }: WatchResponse): void {
    watch.isCreated = true;
    const last = events.at(-1);
    if (last !== undefined) watch.nextRevision = last.kv.modRevision + 1;
    else if (created) watch.nextRevision = watch.request.startRevision > 0 ? watch.request.startRevision : header.revision + 1;
  }

  /** Sends a progress notification. A requested one is sent once for all watches. */
  #sendProgress(watch: Watch, response: WatchResponse): void {
    const [progress] = watch.pendingProgress;
    if (progress !== undefined) {
      watch.pendingProgress.delete(progress);
      if (progress.isAnswered) return;
      progress.isAnswered = true;
    }
    this.#send(response, progress === undefined ? watch.id : NO_WATCH);
  }

  #giveUp(id: Id64): void {
    const watch = [...this.#watches].find((other) => other.id === id && !other.isDuplicate);
    if (watch === undefined) return;
    if (this.#header === undefined || !watch.isCreated) {
      watch.isCancelPending = true;
      return;
    }
    this.#close(watch);
    this.#send(canceledResponse(this.#header), id);
  }

  #close(watch: Watch): void {
    watch.handle?.cancel();
    this.#watches.delete(watch);
  }

  #askProgress(): void {
    const open = [...this.#watches].filter(({ handle }) => handle?.id !== undefined);
    const watches = open.flatMap(({ handle }) => handle?.id ?? []);
    if (watches.length === 0) return;
    const progress: ProgressRequest = { isAnswered: false };
    for (const watch of open) watch.pendingProgress.add(progress);
    const { endpoint, token, target } = this.#call;
    const request = { type: 'watchProgress', watches } as const;
    target.request({ endpoints: [endpoint], token, once: true, request, timeout: undefined }, () => {
      // This reply follows the watches' notifications. A member ignores the request while a watch is unsynced, so none will come
      // later.
      for (const watch of open) watch.pendingProgress.delete(progress);
    });
  }

  #send(response: WatchResponse, id: Id64): void {
    this.#header = response.header;
    if (this.#call.send(encodeGrpcResponse({ ...response, watchId: id })) || this.#isBehind) return;
    this.#isBehind = true;
    for (const watch of this.#watches) {
      if (!watch.isCreated) continue;
      watch.handle?.cancel();
      watch.handle = undefined;
    }
  }
}
