/**
 * A stream of watches: several share it, told apart by their numbers; each is a stream of its own in the cluster. To a client that is
 * behind nothing is sent: its watches are closed, and opened again where they stood once it has caught up, as etcd's go back to the
 * store. etcd-io/etcd:server/etcdserver/api/v3rpc/watch.go
 */
import { type Bytes, type Id64, toId64, ZERO_ID } from '../../base/index.ts';
import type { ResponseHeader, WatchRequest, WatchResponse } from '../../engine/server/api/index.ts';
import { type WatchCreation, WatchRequest as WatchMessage } from '../../engine/server/codec/messages.ts';
import { NO_WATCH } from '../gateway/watch.ts';
import type { StreamEvent } from '../program/program.ts';
import type { TargetHandle } from '../program/target.ts';
import { encodeAnswer, type GrpcCall, type GrpcHandler, readMessage, refuse } from './call.ts';

const DUPLICATE = 'mvcc: duplicate watch ID provided on the WatchStream';

interface Watch {
  readonly id: Id64;
  readonly request: WatchRequest;
  /** It has a number that another one has. */
  readonly isDuplicate: boolean;
  /** undefined: it waits for its client. */
  handle: TargetHandle | undefined;
  /** The client has heard that it is there. */
  isCreated: boolean;
  /** The client has given it up, before it heard that. */
  isUnwanted: boolean;
  /** Where it goes on. */
  nextRevision: number;
  /** Questions for progress that are under way: each watch answers, or none does, and one of them is heard. */
  readonly asked: Set<Question>;
}

interface Question {
  isAnswered: boolean;
}

export function beginWatches(call: GrpcCall): GrpcHandler {
  return new WatchStream(call);
}

class WatchStream implements GrpcHandler {
  readonly #call: GrpcCall;
  readonly #watches = new Set<Watch>();
  #nextId = 0;
  /** Of the newest message. */
  #header: ResponseHeader | undefined;
  #isBehind = false;
  #isOver = false;

  constructor(call: GrpcCall) {
    this.#call = call;
  }

  message(bytes: Bytes): void {
    const said = readMessage(this.#call, WatchMessage, bytes);
    if (said === undefined) {
      this.cancel();
      return;
    }
    if (said.create !== undefined) this.#create(said.create);
    else if (said.cancel !== undefined) this.#giveUp(said.cancel.watchId);
    else if (said.progress !== undefined) this.#askProgress();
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

  #create({ watchId: wanted = ZERO_ID, ...request }: WatchCreation): void {
    const isTaken = (id: Id64) => [...this.#watches].some((other) => other.id === id);
    while (wanted === ZERO_ID && isTaken(toId64(this.#nextId))) this.#nextId++;
    const watch: Watch = {
      id: wanted === ZERO_ID ? toId64(this.#nextId++) : wanted,
      request,
      isDuplicate: wanted !== ZERO_ID && isTaken(wanted),
      handle: undefined,
      isCreated: false,
      isUnwanted: false,
      nextRevision: 0,
      asked: new Set(),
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
      // A watch that was cancelled has said so; the stream itself goes on.
      this.#watches.delete(watch);
      if (event.error === undefined || event.error.code === 'canceled' || this.#isOver) return;
      this.cancel();
      refuse(this.#call, event.error);
      return;
    }
    if (event.response.type !== 'watch') return;
    const { response } = event;
    if (response.created && watch.isCreated && !response.canceled) return; // it was opened again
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
    if (watch.isUnwanted && this.#watches.has(watch)) this.#giveUp(watch.id);
  }

  /** Where it goes on if its client falls behind: as etcd's client library has it. */
  #note(watch: Watch, { created, events, header }: WatchResponse): void {
    watch.isCreated = true;
    const last = events.at(-1);
    if (last !== undefined) watch.nextRevision = last.kv.modRevision + 1;
    else if (created) watch.nextRevision = watch.request.startRevision > 0 ? watch.request.startRevision : header.revision + 1;
  }

  /** What answers a question for progress is said once for all. */
  #sendProgress(watch: Watch, response: WatchResponse): void {
    const [question] = watch.asked;
    if (question !== undefined) {
      watch.asked.delete(question);
      if (question.isAnswered) return;
      question.isAnswered = true;
    }
    this.#send(response, question === undefined ? watch.id : NO_WATCH);
  }

  #giveUp(id: Id64): void {
    const watch = [...this.#watches].find((other) => other.id === id && !other.isDuplicate);
    if (watch === undefined) return;
    if (this.#header === undefined || !watch.isCreated) {
      watch.isUnwanted = true;
      return;
    }
    this.#close(watch);
    const header = this.#header;
    const said = {
      type: 'watch',
      header,
      created: false,
      canceled: true,
      cancelReason: '',
      compactRevision: 0,
      events: [],
    } as const;
    this.#send(said, id);
  }

  #close(watch: Watch): void {
    watch.handle?.cancel();
    this.#watches.delete(watch);
  }

  #askProgress(): void {
    const open = [...this.#watches].filter(({ handle }) => handle?.id !== undefined);
    const watches = open.flatMap(({ handle }) => handle?.id ?? []);
    if (watches.length === 0) return;
    const question: Question = { isAnswered: false };
    for (const watch of open) watch.asked.add(question);
    const { endpoint, token, target } = this.#call;
    const request = { type: 'watchProgress', watches } as const;
    target.request({ endpoints: [endpoint], token, once: true, request, timeout: undefined }, () => {
      // It comes behind what the watches say. A member passes over a question while one of them is behind: nobody answers it later.
      for (const watch of open) watch.asked.delete(question);
    });
  }

  #send(response: WatchResponse, id: Id64): void {
    this.#header = response.header;
    if (this.#call.send(encodeAnswer({ ...response, watchId: id })) || this.#isBehind) return;
    this.#isBehind = true;
    for (const watch of this.#watches) {
      if (!watch.isCreated) continue;
      watch.handle?.cancel();
      watch.handle = undefined;
    }
  }
}
