/**
 * Warnings and traces for slow requests: reads that waited for ReadIndex and writes that waited for consensus
 * (etcd-io/etcd:server/etcdserver/txn/util.go, pkg/traceutil/trace.go). Computation takes no virtual time, so only the waiting
 * steps of etcd's traces can be slow.
 */
import { digestOf, goDuration, utf8Decode } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { RangeRequest, TxnRequest, UnaryResponse } from '../api/index.ts';
import { requestSize, responseSize } from '../codec/messageSize.ts';
import { rangeText, redactedTxnText } from '../codec/requestText.ts';
import type { ConfirmedReads } from '../localState/readState.ts';
import type { PendingWrite } from '../localState/writeState.ts';
import type { LineField } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';
import { formatWallTime } from '../state/wallClock.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { writeServerLine } from './logger.ts';

/** etcd: --warning-apply-duration, and traceThreshold: 100 ms. */
const SLOW_THRESHOLD = 100_000;
/** Steps up to this duration are omitted from a trace, which has about five steps in etcd. */
const STEP_THRESHOLD = SLOW_THRESHOLD / 6;

/** A read's response or error code. */
type ReadOutcome = UnaryResponse | ApiErrorCode;

/** Logs a range request if it was slow, whether or not it succeeded. @param startedAt virtual µs */
export function logSlowRange(member: Member, request: RangeRequest, startedAt: number, outcome: ReadOutcome): void {
  const took = member.now - startedAt;
  if (took <= SLOW_THRESHOLD) return;
  const response = typeof outcome !== 'string' && outcome.type === 'range' ? outcome : undefined;
  const size = response === undefined ? '' : `range_response_count:${response.kvs.length} size:${responseSize(response, false)}`;
  logSlowApply(member, took, 'read-only range ', rangeText(request), size, codeOf(outcome));
  const details: LineField[] = [
    ['range_begin', utf8Decode(request.key)],
    ['range_end', utf8Decode(request.rangeEnd)],
  ];
  if (response !== undefined)
    details.push(['response_count', response.kvs.length], ['response_revision', response.header.revision]);
  logTrace(member, 'range', details, startedAt, [[AGREEMENT, took]]);
}

/** Logs a slow read-only transaction that was executed or denied. It is not called if ReadIndex failed. */
export function logSlowReadTxn(member: Member, request: TxnRequest, startedAt: number, outcome: ReadOutcome): void {
  const took = member.now - startedAt;
  if (took <= SLOW_THRESHOLD) return;
  const response = typeof outcome !== 'string' && outcome.type === 'txn' ? outcome : undefined;
  const counts = response?.responses.map((inner) => (inner.type === 'range' ? `range_response_count:${inner.kvs.length}` : ''));
  const text = response === undefined ? '' : `responses:<${counts?.join(' ')}> size:${responseSize(response, false)}`;
  logSlowApply(member, took, 'read-only txn ', redactedTxnText(request), text, codeOf(outcome));
  const details: LineField[] = [['read_only', true]];
  if (response !== undefined) {
    details.push(['number_of_response', response.responses.length], ['response_revision', response.header.revision]);
  }
  logTrace(member, 'transaction', details, startedAt, [[AGREEMENT, took]]);
}

/** Logs a trace for a slow ReadIndex round whose reads can now be served. */
export function logSlowReadRound(member: Member, { index, startedAt, confirmedAt }: ConfirmedReads): void {
  if (member.now - startedAt <= SLOW_THRESHOLD) return;
  const details: LineField[] = [
    ['readStateIndex', index],
    ['appliedIndex', member.appliedIndex],
  ];
  const steps = [
    ['read index received', confirmedAt - startedAt],
    ['applied index is now lower than readState.Index', member.now - confirmedAt],
  ] as const;
  logTrace(member, 'linearizableReadLoop', details, startedAt, steps, 0);
}

/** Logs a trace for a slow client write that was applied. */
export function logSlowWrite(member: Member, { request, startedAt }: PendingWrite, response: UnaryResponse): void {
  const took = member.now - startedAt;
  if (took <= SLOW_THRESHOLD) return;
  const revision: LineField = ['response_revision', response.header.revision];
  const steps = [[PROCESS, took]] as const;
  if (request.type === 'put') {
    const details: LineField[] = [['key', utf8Decode(request.key)], ['req_size', requestSize(request)], revision];
    logTrace(member, 'put', details, startedAt, steps);
  } else if (request.type === 'txn' && response.type === 'txn') {
    const details: LineField[] = [['read_only', false], ['number_of_response', response.responses.length], revision];
    logTrace(member, 'transaction', details, startedAt, steps);
  } else if (request.type === 'compaction') logSlowCompaction(member, request.revision, startedAt, member.now, response);
}

/**
 * Logs a trace for a slow client compaction that was applied and, if physical, has finished.
 * @param appliedAt virtual µs
 */
export function logSlowCompaction(
  member: Member,
  revision: number,
  startedAt: number,
  appliedAt: number,
  response: UnaryResponse,
): void {
  if (member.now - startedAt <= SLOW_THRESHOLD) return;
  const details: LineField[] = [
    ['revision', revision],
    ['response_revision', response.header.revision],
  ];
  const steps = [
    [PROCESS, appliedAt - startedAt],
    ['physically toApply compaction', member.now - appliedAt],
  ] as const;
  logTrace(member, 'compact', details, startedAt, steps);
}

const AGREEMENT = 'agreement among raft nodes before linearized reading';
const PROCESS = 'process raft request';

function codeOf(outcome: ReadOutcome): ApiErrorCode | undefined {
  return typeof outcome === 'string' ? outcome : undefined;
}

function logSlowApply(
  member: Member,
  took: number,
  prefix: string,
  request: string,
  response: string,
  error: ApiErrorCode | undefined,
): void {
  member.counters.etcd_server_slow_apply_total++;
  writeServerLine(member, 'warn', 'apply request took too long', [
    ['took', goDuration(took)],
    ['expected-duration', goDuration(SLOW_THRESHOLD)],
    ['prefix', prefix],
    ['request', request],
    ['response', response],
    ...(error === undefined ? [] : [['error', internalErrorText(error)] as const]),
  ]);
}

/**
 * Logs a trace.
 *
 * @param steps the name and duration of each step
 * @param threshold steps up to this duration are omitted; etcd derives it from the number of steps
 */
function logTrace(
  member: Member,
  operation: string,
  details: readonly LineField[],
  startedAt: number,
  steps: readonly (readonly [name: string, took: number])[],
  threshold = STEP_THRESHOLD,
): void {
  const name = `trace[${traceNumber(member)}]`;
  const slowSteps = steps
    .filter(([, took]) => took > threshold)
    .map(([step, took]) => `${name} '${step}'  (duration: ${goDuration(took)})`);
  writeServerLine(member, 'info', `${name} ${operation}`, [
    ['detail', `{${details.map(([key, value]) => `${key}:${value}; `).join('')}}`],
    ['duration', goDuration(member.now - startedAt)],
    ['start', formatWallTime(member, startedAt)],
    ['end', formatWallTime(member, member.now)],
    ['steps', slowSteps],
    ['step_count', slowSteps.length],
  ]);
}

/** A 31-bit id that distinguishes traces. It is random in etcd and derived from the seed here. */
function traceNumber(member: Member): number {
  member.calls.traceCount++;
  return Number.parseInt(digestOf([member.config.seed, member.calls.traceCount]).slice(0, 8), 16) >>> 1;
}
