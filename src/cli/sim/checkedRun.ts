/** Advances a run while checking every trace row, and at its end runs the final checks and builds the report. */
import type { Member } from '../../engine/server/index.ts';
import {
  actInline,
  advanceInline,
  type ClientCall,
  type ClientHistory,
  checkAgreement,
  checkReleased,
  countUndecidedKeys,
  createClientHistory,
  createMonitor,
  digestsInline,
  type InlineRun,
  invariantReport,
  isWorkloadCall,
  leaderInline,
  MILLISECOND,
  type Monitor,
  makeViolation,
  needsPaperCluster,
  type ReleasedOutput,
  type Row,
  recordClientCalls,
  SECOND,
  type SimTime,
  traceDigest,
  type Violation,
  violationsOf,
} from '../../sim/index.ts';
import { type Exceptions, exceptionsIn } from './describeExceptions.ts';
import { readOf } from './randomPlan.ts';

/** Activity counts, which show that the run exercised something. */
export interface Counts {
  readonly rows: number;
  readonly calls: number;
  readonly writesAnswered: number;
  readonly readsAnswered: number;
  readonly unanswered: number;
  readonly readBack: number;
  readonly leaderChanges: number;
  readonly crashes: number;
  readonly committed: number;
  readonly overwritten: number;
  /** Snapshots that a follower took from a leader. */
  readonly snapshots: number;
  readonly lost: number;
  /** Keys with a response that could not be checked for linearizability. */
  readonly undecidedKeys: number;
}

export interface Report extends Exceptions {
  readonly seed: number;
  readonly members: number;
  /** Total virtual duration, µs. */
  readonly elapsed: SimTime;
  readonly traceHash: string;
  readonly digests: readonly string[];
  readonly counts: Counts;
  readonly violations: readonly Violation[];
  /** Stacks of members that threw. */
  readonly thrown: readonly string[];
}

export interface CheckedRun {
  readonly run: InlineRun;
  readonly monitor: Monitor;
  readonly history: ClientHistory;
  readonly errorStacks: string[];
  /** Called at least once per virtual second. */
  readonly onProgress: ((now: SimTime) => void) | undefined;
  /** Receives all trace rows. */
  readonly onRows: ((rows: readonly Row[]) => void) | undefined;
}

const STRIDE = 1 * SECOND;
/** The reads of the final check are usually answered within this time, which is advanced in short steps to hold fewer rows. */
const READ_BACK_TIME = 50 * MILLISECOND;

/** Attaches the checkers. Call it before the run advances. */
export function observe(run: InlineRun, onProgress?: CheckedRun['onProgress'], onRows?: CheckedRun['onRows']): CheckedRun {
  return {
    run,
    monitor: createMonitor(run),
    history: createClientHistory(run.kernel.scenario.logs),
    errorStacks: [],
    onProgress,
    onRows,
  };
}

/** Advances the run to `until`, checking each trace row. */
export function advanceAndCheck(checked: CheckedRun, until: SimTime): void {
  const { run, history } = checked;
  while (run.kernel.now < until) {
    const { actions, notifications } = checkAdvance(checked, Math.min(until, run.kernel.now + STRIDE));
    recordClientCalls(history, actions, notifications);
  }
}

function checkAdvance({ run, monitor, errorStacks, onProgress, onRows }: CheckedRun, until: SimTime): ReleasedOutput {
  const released = advanceInline(run, until);
  checkReleased(monitor, released);
  onRows?.(released.rows);
  for (const { stack } of released.thrown) errorStacks.push(stack);
  onProgress?.(run.kernel.now);
  return released;
}

/**
 * The final checks of a healed, idle run: every acknowledged write is read back, and the members must agree.
 *
 * @param nextCall the first unused call number
 * @param ordinals the members that are read and must agree; empty if the quorum is permanently lost
 */
export function finishRun(checked: CheckedRun, nextCall: number, ordinals: readonly number[]): Report {
  const { run, monitor, history, errorStacks } = checked;
  const { kernel } = run;
  const readBackAt = kernel.now;
  const writes = [...history.calls.values()].filter(isAcknowledgedWrite);
  const results = readBack(checked, writes, ordinals, nextCall);
  const violations = violationsOf(monitor);
  // Members that cannot elect a leader are stuck, and differ only because some are behind.
  if (needsPaperCluster(kernel.scenario.unsafe ?? []) && leaderInline(run) === 0)
    violations.push(makeViolation('recovery', kernel.now, { members: ordinals }));
  else if (ordinals.length > 0) {
    const compared = new Map([...membersOf(run)].filter(([ordinal]) => ordinals.includes(ordinal)));
    violations.push(...checkAgreement(compared, ordinals.length, kernel.now));
  }
  results.forEach((rule, i) => {
    if (rule === undefined) return;
    const { call, request } = writes[Math.floor(i / ordinals.length)] as AcknowledgedWrite; // one result for each write and member
    const at = i % ordinals.length;
    violations.push(makeViolation(rule, readBackAt, { members: ordinals.slice(at, at + 1), key: request.key, call }));
  });

  const workloadCalls = [...history.calls.values()].filter((call) => call.call < nextCall || isWorkloadCall(call.call));
  const answered = workloadCalls.filter((call) => call.outcome?.type === 'ok');
  const writeCount = answered.filter(({ request }) => request.type !== 'range').length;
  const { elections, crashes, committed, overwritten, lost, snapshots } = monitor.cluster.seen;
  return {
    seed: kernel.scenario.seed,
    members: kernel.scenario.members,
    elapsed: kernel.now,
    traceHash: traceDigest(kernel.hash),
    digests: digestsInline(run),
    violations,
    ...exceptionsIn(invariantReport(monitor, run)),
    thrown: errorStacks,
    counts: {
      rows: kernel.hash.rows,
      calls: workloadCalls.length,
      writesAnswered: writeCount,
      readsAnswered: answered.length - writeCount,
      unanswered: workloadCalls.length - answered.length,
      readBack: results.length,
      leaderChanges: Math.max(0, elections - 1),
      crashes,
      committed,
      overwritten,
      snapshots,
      lost,
      undecidedKeys: countUndecidedKeys(monitor.clients),
    },
  };
}

type Outcome = NonNullable<ClientCall['outcome']>;

interface AcknowledgedWrite extends ClientCall {
  readonly request: Extract<ClientCall['request'], { type: 'put' | 'deleteRange' }>;
  outcome: Extract<Outcome, { type: 'ok' }>;
}

function isAcknowledgedWrite(call: ClientCall): call is AcknowledgedWrite {
  return call.outcome?.type === 'ok' && (call.request.type === 'put' || call.request.type === 'deleteRange');
}

/** The rule that a read violates, if any. */
type ReadBackResult = 'readBack' | 'recovery' | undefined;

/**
 * Sends each member a linearizable read of each write, at its revision. All reads are open at once, and are a long run's peak of
 * memory, so each response is compared and dropped as it arrives.
 *
 * @returns the results by write, then by member
 */
function readBack(
  checked: CheckedRun,
  writes: readonly AcknowledgedWrite[],
  ordinals: readonly number[],
  firstCall: number,
): ReadBackResult[] {
  const { run, history } = checked;
  const { kernel } = run;
  const results: ReadBackResult[] = [];
  const targets = ordinals.map((ordinal) => ({ client: 100 + ordinal, endpoints: [ordinal] }));
  for (const {
    request: { key },
    outcome,
  } of writes) {
    const request = readOf(key, outcome.response.header.revision, false);
    for (const { client, endpoints } of targets) {
      const call = firstCall + results.length;
      results.push('recovery'); // until it is answered
      actInline(run, { type: 'call', client, call, endpoints, request, timeout: 5 * SECOND, requireLeader: false, text: '' });
    }
  }
  const start = kernel.now;
  const end = start + 6 * SECOND;
  while (kernel.now < end) {
    const stride = kernel.now < start + READ_BACK_TIME ? MILLISECOND : STRIDE;
    const { notifications } = checkAdvance(checked, Math.min(end, kernel.now + stride));
    recordClientCalls(history, [], notifications);
    for (const item of notifications) {
      const i = item.call - firstCall;
      const write = writes[Math.floor(i / ordinals.length)];
      if (item.type === 'end' && write !== undefined) results[i] = compareReadBack(item.outcome, write);
    }
  }
  return results;
}

function compareReadBack(read: Outcome, { request, outcome }: AcknowledgedWrite): ReadBackResult {
  if (read.type !== 'ok' || read.response.type !== 'range') return read.type === 'error' ? 'readBack' : 'recovery';
  const found = read.response.kvs[0];
  const matches =
    request.type === 'put'
      ? found?.value === request.value && found.modRevision === outcome.response.header.revision
      : found === undefined;
  return matches ? undefined : 'readBack';
}

function membersOf(run: InlineRun): Map<number, Member> {
  return new Map([...run.hosts].sort(([a], [b]) => a - b).map(([ordinal, { member }]) => [ordinal, member]));
}
