/** Reduces a request and its outcome to the result that its client knows. It holds no long value, so checkpoints can keep it. */

import { type Bytes, formatHex, readableKey, utf8Decode } from '../../base/index.ts';
import type { KeyRange } from '../../engine/kv/index.ts';
import {
  type ApiError,
  type ApiRequest,
  describeApiError,
  stripStatusPrefix,
  type TxnOperationResponse,
  type TxnRequest,
  type TxnResponse,
  type UnaryResponse,
} from '../../engine/server/index.ts';
import { COMMAND_NAMES, type HistoryOperation, isRefusal, MAX_NOTED_VALUE_SIZE } from '../../sim/index.ts';
import type { BegunCall, EndedCall, FailedTxn } from '../frame/callIndex.ts';
import type { ResultFacts } from '../frame/commandResult.ts';
import { nameCompares } from '../frame/compareText.ts';
import { MAX_VALUE_LENGTH, shortKey, shortValue } from '../frame/keyChanges.ts';
import { clusterFacts, commandStep } from './commandSteps.ts';

type Outcome = NonNullable<HistoryOperation['outcome']>;

const STORE_REQUEST = /^(?:put|range|deleteRange|txn|compaction|lease|watch$)/;

/** The errors that a get within a txn can cause. */
const READ_ERRORS = ['compacted', 'futureRevision', 'permissionDenied'] as const;

export function endCall(begun: BegunCall, outcome: Outcome, at: number): EndedCall {
  const { call, client, member, begunAt, request, generation, command, applied, watch } = begun;
  const response = outcome.type === 'ok' ? outcome.response : undefined;
  const range = 'key' in request ? { key: request.key, rangeEnd: 'rangeEnd' in request ? request.rangeEnd : '' } : undefined;
  const isAsked = request.type === 'compaction' || (request.type === 'range' && request.revision > 0);
  const revision = isAsked ? request.revision : (response?.header.revision ?? 0);
  const facts = outcomeFacts(begun, outcome);
  const isEnqueue = request.type === 'txn' && request.success[0]?.type === 'put';
  const partOf = command && { command, ...(isEnqueue && { isEnqueue }) };
  const typed = begun.part?.name ?? (STORE_REQUEST.test(request.type) ? undefined : COMMAND_NAMES[request.type]);
  const context = { call, client, member, request: request.type, begunAt, at, range, revision, entry: undefined };
  return {
    result: { ...context, ...facts, ...partOf, ...(typed && { typed }) },
    ...(typed && { step: commandStep(typed, begun, outcome, facts) }),
    generation,
    applied,
    ...(watch && { watch }),
    ...(request.type === 'leaseKeepAlive' && { lease: formatHex(request.id) }),
    ...(request.type === 'txn' && response?.type === 'txn' && { failedTxn: failedTxnOf(request, response) }),
    reads: currentReads(request, response).map(({ key, rangeEnd }) => ({ key, rangeEnd })),
  };
}

function outcomeFacts({ request, compactedTo, refusal, isDownloaded }: BegunCall, outcome: Outcome): ResultFacts {
  if (compactedTo !== undefined) return { type: 'watchCompacted', compactedTo };
  if (refusal !== undefined) return { type: 'failed', cause: 'error', error: errorText(refusal), effect: 'none' };
  if (outcome.type === 'ok') return clusterFacts(request, outcome.response) ?? responseFacts(request, outcome.response);
  return isDownloaded ? { type: 'ok' } : failureFacts(request, outcome);
}

function failedTxnOf(request: TxnRequest, response: TxnResponse): FailedTxn | undefined {
  if (response.succeeded) return undefined;
  const compares = request.compare.map((each) =>
    each.target === 'value' ? { ...each, value: each.value.slice(0, MAX_NOTED_VALUE_SIZE) } : each,
  );
  return { compares, revision: response.header.revision - (hasWritten(response) ? 1 : 0) };
}

function hasWritten(response: TxnOperationResponse): boolean {
  if (response.type === 'txn') return response.responses.some(hasWritten);
  return response.type === 'put' || (response.type === 'deleteRange' && response.deleted > 0);
}

function currentReads(request: ApiRequest, response: UnaryResponse | undefined): readonly KeyRange[] {
  if (request.type === 'range') return request.revision > 0 ? [] : [request];
  if (request.type !== 'txn' || response?.type !== 'txn' || isWrite(request)) return [];
  const branch = response.succeeded ? request.success : request.failure;
  return [...request.compare, ...branch.flatMap((each) => (each.type === 'range' ? currentReads(each, undefined) : []))];
}

function responseFacts(request: ApiRequest, response: UnaryResponse): ResultFacts {
  if (request.type === 'put')
    return { type: 'put', key: shownKey(request.key), value: request.ignoreValue ? undefined : valueText(request.value) };
  if (request.type === 'leaseRevoke') return { type: 'leaseRevoked', lease: formatHex(request.id) };
  if (request.type === 'range' && response.type === 'range') {
    const { kvs, count } = response;
    const only = kvs.length === 1 && !request.keysOnly ? kvs[0] : undefined;
    const pair = only && { key: shownKey(only.key), value: valueText(only.value), version: only.version };
    return {
      type: 'get',
      count,
      returned: request.countOnly ? undefined : kvs.length,
      pair,
      ...(request.revision > 0 && { isPast: true }),
    };
  }
  if (request.type === 'txn' && response.type === 'txn') {
    const { succeeded } = response;
    return {
      type: 'txn',
      succeeded,
      compareCount: request.compare.length,
      compares: nameCompares(succeeded ? request.compare : []),
    };
  }
  switch (response.type) {
    case 'deleteRange':
      return { type: 'delete', count: response.deleted };
    case 'compaction':
      return { type: 'compaction' };
    case 'leaseGrant':
      return { type: 'leaseGranted', lease: formatHex(response.id), ttl: response.ttl };
    case 'leaseKeepAlive': {
      const lease = formatHex(response.id);
      return response.ttl > 0 ? { type: 'leaseRenewed', lease, ttl: response.ttl } : { type: 'leaseMissing', lease };
    }
    case 'leaseTimeToLive': {
      const lease = formatHex(response.id);
      const ttl = response.ttl;
      return response.grantedTtl > 0 ? { type: 'leaseRemaining', lease, ttl } : { type: 'leaseMissing', lease };
    }
    case 'leaseLeases':
      return { type: 'leaseList', count: response.leases.length };
    default:
      return { type: 'ok' };
  }
}

function failureFacts(request: ApiRequest, outcome: Exclude<Outcome, { type: 'ok' }>): ResultFacts {
  const isUnanswered = outcome.type !== 'error' || causeOf(outcome.error) !== 'error';
  const effect = isWrite(request) || (isUnanswered && /^member(?!List)/.test(request.type)) ? 'unknown' : 'none';
  if (outcome.type !== 'error') return { type: 'failed', cause: outcome.type, effect };
  const { error } = outcome;
  const hasRevision = request.type === 'range' || request.type === 'compaction';
  if (hasRevision && (error.code === 'compacted' || error.code === 'futureRevision')) return { type: error.code };
  const lease = request.type === 'put' ? request.lease : request.type === 'leaseRevoke' ? request.id : undefined;
  if (error.code === 'leaseNotFound' && lease !== undefined) return { type: 'leaseMissing', lease: formatHex(lease) };
  const text = errorText(describeApiError(error).text);
  const refusedRead = request.type === 'txn' && isWrite(request) && READ_ERRORS.find((code) => code === error.code);
  return {
    type: 'failed',
    cause: causeOf(error),
    error: text,
    effect: isRefusal(error) ? 'none' : effect,
    ...(refusedRead && { refusedRead }),
  };
}

function errorText(message: string): string {
  return stripStatusPrefix(message).replace('etcdserver: ', '');
}

function causeOf(error: ApiError): 'timeout' | 'connection' | 'error' {
  if (error.code.startsWith('timeout') || error.code === 'deadlineExceeded') return 'timeout';
  return error.code === 'connectionLost' || error.code === 'connectionSilent' ? 'connection' : 'error';
}

/** Whether it changes keys or leases through the log. */
function isWrite(request: ApiRequest): boolean {
  if (request.type === 'txn') return [...request.success, ...request.failure].some(({ type }) => type !== 'range');
  return ['put', 'deleteRange', 'compaction', 'leaseGrant', 'leaseRevoke'].includes(request.type);
}

function shownKey(key: Bytes): string {
  return shortKey(readableKey(key));
}

export function valueText(value: Bytes): string {
  // A character has at most four bytes.
  return shortValue(utf8Decode(value.slice(0, 4 * (MAX_VALUE_LENGTH + 1))));
}
