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
  type Monitor,
  makeViolation,
  type Row,
  recordClientCalls,
  SECOND,
  type SimTime,
  traceDigest,
  type Violation,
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
export function advanceAndCheck({ run, monitor, history, errorStacks, onProgress, onRows }: CheckedRun, until: SimTime): void {
  while (run.kernel.now < until) {
    const released = advanceInline(run, Math.min(until, run.kernel.now + STRIDE));
    checkReleased(monitor, released);
    onRows?.(released.rows);
    recordClientCalls(history, released.actions, released.notifications);
    for (const { stack } of released.thrown) errorStacks.push(stack);
    onProgress?.(run.kernel.now);
  }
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
  const expected = sendReadBacks(run, ordinals, [...history.calls.values()], nextCall);
  advanceAndCheck(checked, kernel.now + 6 * SECOND);
  const violations = violationsOf(monitor);
  if (ordinals.length > 0) {
    const compared = new Map([...membersOf(run)].filter(([ordinal]) => ordinals.includes(ordinal)));
    violations.push(...checkAgreement(compared, ordinals.length, kernel.now));
  }
  for (const [number, { write, member }] of expected) {
    const violation = compareReadBack(history.calls.get(number), write, member);
    if (violation !== undefined) violations.push(violation);
  }

  const workloadCalls = [...history.calls.values()].filter((call) => call.call < nextCall || isWorkloadCall(call.call));
  const answered = workloadCalls.filter((call) => call.outcome?.type === 'ok');
  const writes = answered.filter(({ request }) => request.type !== 'range').length;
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
      writesAnswered: writes,
      readsAnswered: answered.length - writes,
      unanswered: workloadCalls.length - answered.length,
      readBack: expected.size,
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

/** The monitor's violations, and one for each member that threw because of a bug. */
export function violationsOf({ findings, panics }: Monitor): Violation[] {
  const bugs = panics.filter(({ isBug }) => isBug).map(({ time, member }) => makeViolation('threw', time, { members: [member] }));
  return [...findings.violations, ...bugs].sort((a, b) => a.time - b.time);
}

interface Expected {
  readonly write: ClientCall;
  readonly member: number;
}

/**
 * Sends each member a linearizable read of each acknowledged write, at its revision. @returns the expected result by call number
 */
function sendReadBacks(
  run: InlineRun,
  ordinals: readonly number[],
  calls: readonly ClientCall[],
  firstCall: number,
): Map<number, Expected> {
  const expected = new Map<number, Expected>();
  let number = firstCall;
  for (const write of calls) {
    const { request, outcome } = write;
    if (outcome?.type !== 'ok' || (request.type !== 'put' && request.type !== 'deleteRange')) continue;
    const { revision } = outcome.response.header;
    for (const ordinal of ordinals) {
      const call = number++;
      expected.set(call, { write, member: ordinal });
      actInline(run, {
        type: 'call',
        client: 100 + ordinal,
        call,
        endpoints: [ordinal],
        request: readOf(request.key, revision, false),
        timeout: 5 * SECOND,
        requireLeader: false,
        text: '',
      });
    }
  }
  return expected;
}

function compareReadBack(read: ClientCall | undefined, write: ClientCall, member: number): Violation | undefined {
  const { request, outcome } = write;
  const key = 'key' in request ? request.key : '';
  const fields = { members: [member], key, call: write.call };
  const time = read?.called ?? 0;
  if (read?.outcome?.type !== 'ok' || read.outcome.response.type !== 'range') {
    const isRefused = read?.outcome?.type === 'error';
    return makeViolation(isRefused ? 'readBack' : 'recovery', time, fields);
  }
  const found = read.outcome.response.kvs[0];
  if (request.type === 'deleteRange') return found === undefined ? undefined : makeViolation('readBack', time, fields);
  const revision = outcome?.type === 'ok' ? outcome.response.header.revision : 0;
  const matches = request.type === 'put' && found?.value === request.value && found.modRevision === revision;
  return matches ? undefined : makeViolation('readBack', time, fields);
}

function membersOf(run: InlineRun): Map<number, Member> {
  return new Map([...run.hosts].sort(([a], [b]) => a - b).map(([ordinal, { member }]) => [ordinal, member]));
}
