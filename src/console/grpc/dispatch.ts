/** Dispatches gRPC calls to their handlers by method path. etcd-io/etcd:server/etcdserver/api/v3rpc */
import { type Bytes, messageField } from '../../base/index.ts';
import type { UnaryRequest } from '../../engine/server/api/index.ts';
import { message, type ProtoMessage, string } from '../../engine/server/codec/descriptor.ts';
import { encode } from '../../engine/server/codec/encode.ts';
import { REQUESTS, type RpcResponse } from '../../engine/server/codec/messages.ts';
import { type ConcurrencyResult, type MessageSink, observeElection } from '../gateway/lockAndElectionServices.ts';
import { LeaderRequest } from '../gateway/lockMessages.ts';
import { toApiRequest, type UnaryWireRequest } from '../gateway/requestRoutes.ts';
import { UNKNOWN } from '../gateway/responses.ts';
import { NO_HEADER, type StreamEnd } from '../gateway/streams.ts';
import type { TargetHandle } from '../program/consoleTarget.ts';
import type { Connection, Steps } from '../program/effects.ts';
import { runProgram } from '../program/interpretEffects.ts';
import { encodeGrpcResponse, failCall, type GrpcCall, type GrpcHandler, readMessage } from './callInterface.ts';
import { describeUnknownMethod, GRPC_CONCURRENCY, GRPC_UNARY } from './methods.ts';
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
    return singleRequest<UnaryWireRequest>(call, REQUESTS[unary], (args) => {
      const request = toApiRequest(args);
      if (typeof request === 'string') return failCall(call, { code: request });
      return sendRequest(call, request, (response) => {
        call.send(encodeGrpcResponse(response));
        call.end();
      });
    });
  }
  const concurrency = GRPC_CONCURRENCY.get(path);
  if (concurrency !== undefined) {
    return singleRequest(call, concurrency.message, (args) => run(call, concurrency.handle(connectionOf(call), args), sendResult));
  }
  switch (path) {
    case '/etcdserverpb.Watch/Watch':
      return withLeader(call, beginWatches(call));
    case '/etcdserverpb.Lease/LeaseKeepAlive':
      return withLeader(call, keepAlive(call));
    case '/etcdserverpb.Maintenance/Snapshot':
      return singleRequest(call, REQUESTS.status, () => takeSnapshot(call));
    case '/v3electionpb.Election/Observe':
      return singleRequest(call, LeaderRequest, ({ name }) =>
        run(call, observeElection(connectionOf(call), name)(sinkOf(call)), endStream),
      );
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
      call.end({ code: UNIMPLEMENTED, message: describeUnknownMethod(path) });
      return { message() {}, halfClose() {}, cancel() {}, drained() {} };
  }
}

/** etcd registers one service for health checks, the whole server, whose name is empty. */
function health(call: GrpcCall, answer: (service: Bytes) => void): GrpcHandler {
  return singleRequest(call, HealthCheckRequest, ({ service }) => sendRequest(call, { type: 'inspect' }, () => answer(service)));
}

/**
 * Handles a call with a single request message.
 * @param start returns a handle to cancel, if it started anything
 */
function singleRequest<T>(
  call: GrpcCall,
  type: ProtoMessage<T>,
  start: (args: T) => Pick<TargetHandle, 'cancel'> | undefined,
): GrpcHandler {
  let active: Pick<TargetHandle, 'cancel'> | undefined;
  let hasStarted = false;
  return {
    message(bytes) {
      if (hasStarted) return;
      hasStarted = true;
      const args = readMessage(call, type, bytes, true);
      if (args !== undefined) active = start(args);
    },
    halfClose() {
      if (!hasStarted) call.end({ code: UNKNOWN, message: 'EOF' });
    },
    cancel: () => active?.cancel(),
    drained() {},
  };
}

function connectionOf({ endpoint, token }: GrpcCall): Connection {
  return { endpoints: [endpoint], token, once: true, maxSent: Number.POSITIVE_INFINITY };
}

/**
 * Sends a request to the member. The transport enforces `grpc-timeout` by cancelling the call.
 *
 * @param onResponse gets a wire response, unless the request is an internal one such as `inspect`
 */
function sendRequest(call: GrpcCall, request: UnaryRequest, onResponse: (response: RpcResponse) => void): TargetHandle {
  const { endpoint, token, requireLeader, target } = call;
  const args = { endpoints: [endpoint], token, once: true, requireLeader, request, timeout: undefined };
  return target.request(args, (outcome) => {
    if (outcome.ok) onResponse(outcome.response as RpcResponse);
    else failCall(call, outcome.error);
  });
}

/** Runs a lock or election handler, which is a program shared with the gateway. */
function run<T>(call: GrpcCall, steps: Steps<T>, respond: (call: GrpcCall, result: T) => void): Pick<TargetHandle, 'cancel'> {
  const program = (function* () {
    respond(call, yield* steps);
    return 0;
  })();
  const running = runProgram(program, call.target, { stdout() {}, stderr() {}, hint() {}, exited() {} });
  return { cancel: () => running.interrupt() };
}

function sendResult(call: GrpcCall, answer: ConcurrencyResult): void {
  if (answer.type === 'ok') {
    call.send(encode(answer.message, answer.value));
    call.end();
  } else endStream(call, answer);
}

function endStream(call: GrpcCall, end: StreamEnd): void {
  if (end.type === 'error') call.end(end.status);
  else if (end.end === 'done') call.end();
  else if (end.end !== 'interrupted') call.drop();
}

function sinkOf(call: GrpcCall): MessageSink {
  return {
    // biome-ignore lint/correctness/useYield: the transport accepts the message synchronously
    *show(type, value) {
      call.send(encode(type, value));
    },
  };
}

function takeSnapshot(call: GrpcCall): TargetHandle {
  const { endpoint, token, target } = call;
  const args = {
    endpoints: [endpoint],
    token,
    once: true,
    request: { type: 'snapshot', isWhole: true },
    requireLeader: false,
  } as const;
  return target.openStream(args, (event) => {
    if (event.type === 'message') call.send(encodeGrpcResponse({ ...event.response, header: NO_HEADER }));
    else if (event.error === undefined) call.end();
    else failCall(call, event.error);
  });
}

/** Ends a stream that requires a leader when the member has none, even if the stream is idle. */
function withLeader(call: GrpcCall, handler: GrpcHandler): GrpcHandler {
  if (call.requireLeader) {
    call.whenLeaderless?.(() => {
      handler.cancel();
      failCall(call, { code: 'noLeader' });
    });
  }
  return handler;
}

/** Serves LeaseKeepAlive: one response per request, in request order. */
function keepAlive(call: GrpcCall): GrpcHandler {
  const responses: { bytes: Bytes | undefined }[] = [];
  const open = new Set<TargetHandle>();
  let isHalfClosed = false;
  const endIfDone = () => {
    if (isHalfClosed && responses.length === 0) call.end();
  };
  const cancel = () => {
    for (const handle of open) handle.cancel();
    open.clear();
  };
  return {
    message(bytes) {
      const request = readMessage(call, REQUESTS.leaseKeepAlive, bytes);
      if (request === undefined) return cancel();
      const slot: (typeof responses)[number] = { bytes: undefined };
      responses.push(slot);
      const { endpoint, token, requireLeader, target } = call;
      const args = { endpoints: [endpoint], token, once: true, requireLeader, request, timeout: undefined };
      let handle: TargetHandle | undefined;
      handle = target.request(args, (outcome) => {
        if (handle !== undefined) open.delete(handle);
        if (!outcome.ok) {
          cancel();
          return failCall(call, outcome.error);
        }
        slot.bytes = encodeGrpcResponse(outcome.response as RpcResponse); // a keep-alive has a wire response
        for (let first = responses[0]; first?.bytes !== undefined; first = responses[0]) {
          call.send(first.bytes);
          responses.shift();
        }
        return endIfDone();
      });
      if (slot.bytes === undefined) open.add(handle);
    },
    halfClose() {
      isHalfClosed = true;
      endIfDone();
    },
    cancel,
    drained() {},
  };
}
