/**
 * Serves `/health`, `/livez` and `/readyz` (etcd-io/etcd:server/etcdserver/api/etcdhttp/health.go). They need no credentials: etcd
 * runs their reads as root and returns no data.
 */
import { ZERO_ID } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import { HEALTH_CHECKS, type HealthRequest } from '../api/index.ts';
import { describeAlarm } from '../api/maintenance.ts';
import { addCount, setCount } from '../localState/labelledMetrics.ts';
import { countRange } from '../localState/metricCounters.ts';
import { isDebugEnabled, writeServerLine } from '../logging/logger.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';
import { headerOf } from '../state/responseHeader.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';

type CheckedPage = keyof typeof HEALTH_CHECKS;
type Check = (typeof HEALTH_CHECKS)[CheckedPage][number];

/** Whether the request needs a linearizable read. `/health` skips it if an alarm or a missing leader already fails the check. */
export function healthNeedsRead(member: Member, request: HealthRequest): boolean {
  if (request.page === 'health') return !request.serializable && failureBeforeRead(member, request, false) === undefined;
  return checksOf(request).includes('linearizable_read');
}

/**
 * Sends the health response.
 * @param failure the error of the linearizable read, if one was made and failed
 */
export function answerHealth(member: Member, call: CallId, request: HealthRequest, failure: ApiErrorCode | undefined): void {
  const { isHealthy, reason } =
    request.page === 'health' ? evaluateHealth(member, request, failure) : evaluateChecks(member, request.page, request, failure);
  member.outputs.push({ type: 'answer', call, response: { type: 'health', header: headerOf(member), isHealthy, reason } });
}

interface HealthResult {
  readonly isHealthy: boolean;
  readonly reason: string;
}

function evaluateHealth(member: Member, request: HealthRequest, failure: ApiErrorCode | undefined): HealthResult {
  let reason = failure === undefined ? failureBeforeRead(member, request, true) : undefined;
  if (failure !== undefined) {
    reason = `RANGE ERROR:${internalErrorText(failure)}`;
    writeServerLine(member, 'warn', 'serving /health false; Range fails', [['error', internalErrorText(failure)]]);
  }
  if (reason === undefined) {
    countRange(member, true);
    member.counters.etcd_server_health_success++;
    writeServerLine(member, 'debug', 'serving /health true');
    writeServerLine(member, 'debug', '/health OK', [['status-code', 200]]);
    return { isHealthy: true, reason: '' };
  }
  member.counters.etcd_server_health_failures++;
  writeServerLine(member, 'warn', '/health error', [
    ['output', JSON.stringify({ health: 'false', reason })],
    ['status-code', 503],
  ]);
  return { isHealthy: false, reason };
}

/**
 * Returns the `/health` failure that is known without a read: an alarm or no leader.
 * @param shouldLog also log the findings
 */
function failureBeforeRead(member: Member, { excluded, serializable }: HealthRequest, shouldLog: boolean): string | undefined {
  for (const each of member.alarms) {
    const name = String(each.alarm).toUpperCase();
    const alarm = ['alarm', describeAlarm(each)] as const;
    if (excluded.includes(name)) {
      if (shouldLog) writeServerLine(member, 'debug', '/health excluded alarm', [alarm]);
      continue;
    }
    if (shouldLog) writeServerLine(member, 'warn', 'serving /health false due to an alarm', [alarm]);
    return `ALARM ${typeof each.alarm === 'number' ? 'UNKNOWN' : name}`;
  }
  if (serializable || member.raft.lead !== ZERO_ID) return undefined;
  if (shouldLog) writeServerLine(member, 'warn', 'serving /health false; no leader');
  return 'RAFT NO LEADER';
}

function evaluateChecks(
  member: Member,
  page: CheckedPage,
  request: HealthRequest,
  failure: ApiErrorCode | undefined,
): HealthResult {
  const names = checksOf(request);
  let isHealthy = true;
  let reason = '';
  for (const name of names) {
    const error = runCheck(member, name, failure);
    if (error !== undefined) isHealthy = false;
    reason += error === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${error}\n`;
    countCheck(member, page, name, error === undefined);
  }
  const path = ['path', request.part === undefined ? `/${page}` : `/${page}/${request.part}`] as const;
  if (!isHealthy) writeServerLine(member, 'error', 'Health check error', [path, ['reason', reason], ['status-code', 503]]);
  else if (isDebugEnabled(member))
    writeServerLine(member, 'debug', 'Health check OK', [path, ['reason', reason], ['status-code', 200]]);
  const unknown = request.excluded.filter((name) => !(HEALTH_CHECKS[page] as readonly string[]).includes(name));
  if (unknown.length > 0 && request.part === undefined) {
    const quoted = unknown.map((name) => `"${name}"`).join(',');
    writeServerLine(member, 'warn', 'some health checks cannot be excluded', [['missing-health-checks', quoted]]);
  }
  return { isHealthy, reason };
}

function checksOf({ page, part, excluded }: HealthRequest): readonly Check[] {
  if (page === 'health') return [];
  const all: readonly Check[] = HEALTH_CHECKS[page];
  return all.filter((name) => (part === undefined ? !excluded.includes(name) : name === part));
}

function runCheck(member: Member, name: Check, failure: ApiErrorCode | undefined): string | undefined {
  switch (name) {
    case 'data_corruption':
      return member.alarms.some(({ alarm }) => alarm === 'corrupt') ? 'alarm activated: CORRUPT' : undefined;
    case 'serializable_read':
      countRange(member, true);
      return undefined; // a running member can always read its own store
    case 'linearizable_read':
      if (failure === undefined) countRange(member, true);
      return failure === undefined ? undefined : internalErrorText(failure);
    case 'non_learner':
      return member.raft.isLearner ? 'not supported for learner' : undefined;
  }
}

function countCheck({ labelledMetrics }: Member, type: string, name: string, isSuccess: boolean): void {
  setCount(
    labelledMetrics,
    'etcd_server_healthcheck',
    [
      ['name', name],
      ['type', type],
    ],
    isSuccess ? 1 : 0,
  );
  const labels = [
    ['name', name],
    ['status', isSuccess ? 'success' : 'error'],
    ['type', type],
  ] as const;
  addCount(labelledMetrics, 'etcd_server_healthchecks_total', labels, 1);
}
