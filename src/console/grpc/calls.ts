/** What becomes of a gRPC call, by its path. etcd-io/etcd:server/etcdserver/api/v3rpc */
import { type Bytes, messageField } from '../../base/index.ts';
import type { UnaryRequest } from '../../engine/server/api/index.ts';
import { encode } from '../../engine/server/codec/encode.ts';
import { type Message, message, string } from '../../engine/server/codec/message.ts';
import { type Answer, REQUESTS } from '../../engine/server/codec/messages.ts';
import { LeaderRequest } from '../gateway/lockMessages.ts';
import { type ConcurrencyAnswer, type MessageSink, observeElection } from '../gateway/locks.ts';
import { type AskedOnce, askedOf } from '../gateway/requests.ts';
import { UNKNOWN } from '../gateway/responses.ts';
import { NO_HEADER, type StreamEnd } from '../gateway/streams.ts';
import type { Connection, Steps } from '../program/program.ts';
import { runProgram } from '../program/run.ts';
import type { TargetHandle } from '../program/target.ts';
import { encodeAnswer, type GrpcCall, type GrpcHandler, readMessage, refuse } from './call.ts';
import { GRPC_CONCURRENCY, GRPC_UNARY, sayUnknown } from './methods.ts';
import { beginWatches } from './watch.ts';

const UNIMPLEMENTED = 12;

const NOT_FOUND = 5;

/** Encoded `grpc.health.v1.HealthCheckResponse` messages. */
const SERVING: Bytes = '\x08\x01';
const SERVICE_UNKNOWN: Bytes = '\x08\x03';

const HealthCheckRequest = message<{ readonly service: Bytes }>({ service: string('service') });

export function beginGrpc(call: GrpcCall): GrpcHandler {
  const { path } = call;
  const unary = GRPC_UNARY.get(path);
  if (unary !== undefined) {
    return one<AskedOnce>(call, REQUESTS[unary], (asked) => {
      const request = askedOf(asked);
      if (typeof request === 'string') return refuse(call, { code: request });
      return ask(call, request, (response) => {
        call.send(encodeAnswer(response));
        call.end();
      });
    });
  }
  const concurrency = GRPC_CONCURRENCY.get(path);
  if (concurrency !== undefined) {
    return one(call, concurrency.message, (asked) => run(call, concurrency.answer(connectionOf(call), asked), tellAnswer));
  }
  switch (path) {
    case '/etcdserverpb.Watch/Watch':
      return withLeader(call, beginWatches(call));
    case '/etcdserverpb.Lease/LeaseKeepAlive':
      return withLeader(call, keepAlive(call));
    case '/etcdserverpb.Maintenance/Snapshot':
      return one(call, REQUESTS.status, () => takeSnapshot(call));
    case '/v3electionpb.Election/Observe':
      return one(call, LeaderRequest, ({ name }) => run(call, observeElection(connectionOf(call), name)(sinkOf(call)), tellEnd));
    case '/grpc.health.v1.Health/Check':
      return health(call, (service) => {
        if (service !== '') return call.end({ code: NOT_FOUND, message: 'unknown service' });
        call.send(SERVING);
        call.end();
      });
    case '/grpc.health.v1.Health/Watch':
      return health(call, (service) => void call.send(service === '' ? SERVING : SERVICE_UNKNOWN));
    case '/grpc.health.v1.Health/List':
      return health(call, () => {
        call.send(messageField(1, messageField(1, '') + messageField(2, SERVING))); // a map with one entry
        call.end();
      });
    default:
      call.end({ code: UNIMPLEMENTED, message: sayUnknown(path) });
      return { message() {}, halfClose() {}, cancel() {}, drained() {} };
  }
}

/** etcd registers one service for health checks, the whole server, whose name is empty. */
function health(call: GrpcCall, answer: (service: Bytes) => void): GrpcHandler {
  return one(call, HealthCheckRequest, ({ service }) => ask(call, { type: 'inspect' }, () => answer(service)));
}

/** A call that begins with its one message. @param go returns what to cancel, if anything is under way */
function one<T>(call: GrpcCall, type: Message<T>, go: (asked: T) => Pick<TargetHandle, 'cancel'> | undefined): GrpcHandler {
  let under: Pick<TargetHandle, 'cancel'> | undefined;
  let hasBegun = false;
  return {
    message(bytes) {
      if (hasBegun) return;
      hasBegun = true;
      const asked = readMessage(call, type, bytes, true);
      if (asked !== undefined) under = go(asked);
    },
    halfClose() {
      if (!hasBegun) call.end({ code: UNKNOWN, message: 'EOF' });
    },
    cancel: () => under?.cancel(),
    drained() {},
  };
}

function connectionOf({ endpoint, token }: GrpcCall): Connection {
  return { endpoints: [endpoint], token, once: true, maxSent: Number.POSITIVE_INFINITY };
}

/** The transport enforces `grpc-timeout` by cancelling the call. @param onResponse none of those that only our own pages ask for */
function ask(call: GrpcCall, request: UnaryRequest, onResponse: (response: Answer) => void): TargetHandle {
  const { endpoint, token, requireLeader, target } = call;
  const asked = { endpoints: [endpoint], token, once: true, requireLeader, request, timeout: undefined };
  return target.request(asked, (outcome) => {
    if (outcome.ok) onResponse(outcome.response as Answer);
    else refuse(call, outcome.error);
  });
}

/** Locks and elections are programs: they run as the gateway runs them. */
function run<T>(call: GrpcCall, steps: Steps<T>, tell: (call: GrpcCall, result: T) => void): Pick<TargetHandle, 'cancel'> {
  const program = (function* () {
    tell(call, yield* steps);
    return 0;
  })();
  const running = runProgram(program, call.target, { stdout() {}, stderr() {}, hint() {}, exited() {} });
  return { cancel: () => running.interrupt() };
}

function tellAnswer(call: GrpcCall, answer: ConcurrencyAnswer): void {
  if (answer.type === 'ok') {
    call.send(encode(answer.message, answer.value));
    call.end();
  } else tellEnd(call, answer);
}

function tellEnd(call: GrpcCall, end: StreamEnd): void {
  if (end.type === 'error') call.end(end.status);
  else if (end.end === 'done') call.end();
  else if (end.end !== 'interrupted') call.drop();
}

function sinkOf(call: GrpcCall): MessageSink {
  return {
    // biome-ignore lint/correctness/useYield: a transport takes it at once
    *show(type, value) {
      call.send(encode(type, value));
    },
  };
}

function takeSnapshot(call: GrpcCall): TargetHandle {
  const { endpoint, token, target } = call;
  const asked = {
    endpoints: [endpoint],
    token,
    once: true,
    request: { type: 'snapshot', isWhole: true },
    requireLeader: false,
  } as const;
  return target.openStream(asked, (event) => {
    if (event.type === 'message') call.send(encodeAnswer({ ...event.response, header: NO_HEADER }));
    else if (event.error === undefined) call.end();
    else refuse(call, event.error);
  });
}

/** A stream that wants a leader ends without one, also where nothing is under way on it. */
function withLeader(call: GrpcCall, handler: GrpcHandler): GrpcHandler {
  if (call.requireLeader) {
    call.whenLeaderless?.(() => {
      handler.cancel();
      refuse(call, { code: 'noLeader' });
    });
  }
  return handler;
}

/** One answer to each question, in their order. */
function keepAlive(call: GrpcCall): GrpcHandler {
  const answers: { bytes: Bytes | undefined }[] = [];
  const open = new Set<TargetHandle>();
  let isHalfClosed = false;
  const endIfDone = () => {
    if (isHalfClosed && answers.length === 0) call.end();
  };
  const cancel = () => {
    for (const handle of open) handle.cancel();
    open.clear();
  };
  return {
    message(bytes) {
      const request = readMessage(call, REQUESTS.leaseKeepAlive, bytes);
      if (request === undefined) return cancel();
      const place: (typeof answers)[number] = { bytes: undefined };
      answers.push(place);
      const { endpoint, token, requireLeader, target } = call;
      const asked = { endpoints: [endpoint], token, once: true, requireLeader, request, timeout: undefined };
      let handle: TargetHandle | undefined;
      handle = target.request(asked, (outcome) => {
        if (handle !== undefined) open.delete(handle);
        if (!outcome.ok) {
          cancel();
          return refuse(call, outcome.error);
        }
        place.bytes = encodeAnswer(outcome.response as Answer); // it answers a keep-alive
        for (let first = answers[0]; first?.bytes !== undefined; first = answers[0]) {
          call.send(first.bytes);
          answers.shift();
        }
        return endIfDone();
      });
      if (place.bytes === undefined) open.add(handle);
    },
    halfClose() {
      isHalfClosed = true;
      endIfDone();
    },
    cancel,
    drained() {},
  };
}
