/**
 * Tracks unary calls from request to response, like etcd's gRPC interceptor
 * (etcd-io/etcd:server/etcdserver/api/v3rpc/interceptor.go). Logs `request stats` for slow calls (for all calls at debug level) and
 * counts client traffic in bytes.
 */
import { goDuration } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import { GRPC_METHODS, type TxnRequest, type UnaryRequest, type UnaryResponse } from '../api/index.ts';
import { operationSize, requestSize, responseSize } from '../codec/messageSize.ts';
import { deleteRangeText, rangeText, redactedPutText, redactedTxnText } from '../codec/requestText.ts';
import type { IncomingRequest } from '../localState/callState.ts';
import { addCount, type Labels } from '../localState/labelledMetrics.ts';
import { isDebugEnabled, writeServerLine } from '../logging/logger.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';
import { formatWallTime } from '../state/wallClock.ts';

/** etcd: --warning-unary-request-duration, 300 ms. */
const WARNING_DURATION = 300_000;

const UNARY = labelsOf('unary');
const STREAM = labelsOf('stream');

/** Counts an incoming request and, if it is unary, records its start time. */
export function recordRequest(member: Member, { call, request }: IncomingRequest): void {
  const { type } = request;
  const opensStream = type === 'watch' || type === 'snapshot';
  if (!opensStream && GRPC_METHODS[type] === '') return; // not part of etcd's API
  const isStream = opensStream || type === 'leaseKeepAlive';
  member.counters.etcd_network_client_grpc_received_bytes_total += requestSize(request);
  if (request.type === 'watchProgress') return; // sent on an existing stream
  addCount(member.labelledMetrics, 'etcd_server_client_requests_total', isStream ? STREAM : UNARY, 1);
  if (!isStream) member.calls.open.set(call, { request, startedAt: member.now });
}

/** Scans the outputs for responses and errors, and ends their calls. Call it after an input has produced all of its outputs. */
export function recordResponses(member: Member): void {
  // `endCall` appends log lines to the outputs, so only the original length is scanned.
  const { length } = member.outputs;
  for (let i = 0; i < length; i++) {
    const output = member.outputs[i];
    if (output?.type === 'answer') {
      member.counters.etcd_network_client_grpc_sent_bytes_total += responseSize(output.response);
      endCall(member, output.call, output.response);
    } else if (output?.type === 'stream') {
      member.counters.etcd_network_client_grpc_sent_bytes_total += responseSize(output.response);
    } else if (output?.type === 'refuse') endCall(member, output.call, output.error.code);
  }
}

/** Ends a call that its client canceled. */
export function recordCanceledCall(member: Member, call: CallId): void {
  endCall(member, call, 'canceled');
}

function endCall(member: Member, id: CallId, outcome: UnaryResponse | ApiErrorCode): void {
  const call = member.calls.open.get(id);
  if (call === undefined) return;
  member.calls.open.delete(id);
  const duration = member.now - call.startedAt;
  const isDebug = isDebugEnabled(member);
  if (!isDebug && duration <= WARNING_DURATION) return;
  const { content, requestCount, requestBytes, responseCount, responseBytes } = countsOf(call.request, outcome);
  writeServerLine(member, isDebug ? 'debug' : 'warn', 'request stats', [
    ['start time', formatWallTime(member, call.startedAt)],
    ['time spent', goDuration(duration)],
    // Simulated clients have no network address.
    ['remote', 'No remote client info.'],
    ['response type', `/etcdserverpb.${GRPC_METHODS[call.request.type]}`],
    ['request count', requestCount],
    ['request size', requestBytes],
    ['response count', responseCount],
    ['response size', responseBytes],
    ['request content', content],
  ]);
}

/** Labels of `etcd_server_client_requests_total`. All simulated clients use the same API version. */
function labelsOf(type: string): Labels {
  return [
    ['client_api_version', '3.6'],
    ['type', type],
  ];
}

interface Counts {
  readonly requestCount: number;
  readonly requestBytes: number;
  readonly responseCount: number;
  readonly responseBytes: number;
  readonly content: string;
}

const NO_COUNTS: Counts = { requestCount: -1, requestBytes: -1, responseCount: -1, responseBytes: -1, content: '' };
/** Errors that etcd returns before the request reaches its handler. */
const INTERCEPTOR_ERRORS: readonly ApiErrorCode[] = ['learnerNotSupported', 'noLeader', 'invalidClientApiVersion', 'notCapable'];

/** Request and response statistics. Only KV requests have them. */
function countsOf(request: UnaryRequest, outcome: UnaryResponse | ApiErrorCode): Counts {
  if (typeof outcome === 'string' && INTERCEPTOR_ERRORS.includes(outcome)) return NO_COUNTS;
  const response = typeof outcome === 'string' ? undefined : outcome;
  const responseBytes = response === undefined ? 0 : responseSize(response);
  switch (request.type) {
    case 'range': {
      const responseCount = response?.type === 'range' ? response.count : 0;
      return { requestCount: 0, requestBytes: requestSize(request), responseCount, responseBytes, content: rangeText(request) };
    }
    case 'put': {
      const content = redactedPutText(request);
      return { requestCount: 1, requestBytes: requestSize(request), responseCount: 0, responseBytes, content };
    }
    case 'deleteRange': {
      const responseCount = response?.type === 'deleteRange' ? response.deleted : 0;
      return {
        requestCount: 0,
        requestBytes: requestSize(request),
        responseCount,
        responseBytes,
        content: deleteRangeText(request),
      };
    }
    case 'txn':
      return txnCounts(request, response, responseBytes);
    default:
      return NO_COUNTS;
  }
}

/** Statistics of the executed branch of a transaction; the request counts are 0 if it failed. */
function txnCounts(request: TxnRequest, response: UnaryResponse | undefined, responseBytes: number): Counts {
  if (response?.type !== 'txn') return { requestCount: 0, requestBytes: 0, responseCount: 0, responseBytes, content: '' };
  const taken = response.succeeded ? request.success : request.failure;
  // The field tag and length prefix of each operation are not counted.
  const requestBytes = taken.reduce((sum, operation) => sum + operationSize(operation), 0);
  return { requestCount: taken.length, requestBytes, responseCount: 0, responseBytes, content: redactedTxnText(request) };
}
