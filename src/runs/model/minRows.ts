/**
 * A lower bound of the trace rows that a run produces, from its scenario and journal alone, so that a run far above the row budget
 * is refused without a replay. It counts Raft's rows only while the cluster is certain to work, and at less than their measured
 * rates.
 */
import { deepEqual, fail, type Result } from '../../base/index.ts';
import {
  type Action,
  freshScenario,
  MAX_RUN_ROWS,
  MILLISECOND,
  type Scenario,
  SECOND,
  type SimTime,
  WORKLOAD_TIMEOUT,
  type Workload,
} from '../../sim/index.ts';
import type { RunReadError } from './errors.ts';
import type { SavedRun } from './savedRun.ts';

/** Time for an election and for catching up, after the start or a fault. */
const RECOVERY_TIME = 30 * SECOND;
/** Beyond these, entries share more messages and syncs, and a leader may not last. */
const MAX_LATENCY = 50 * MILLISECOND;
const MAX_JITTER = 5 * MILLISECOND;
const MAX_DISK_SYNC = 5 * MILLISECOND;
/** Requests that cannot make the cluster refuse or miss later ones. */
const HARMLESS_REQUEST = /^(range|put|deleteRange|txn|watch|lease|status|memberList)/;

/** Refuses a run that has been read if it is certain to exceed the page's row budget. */
export function withinRowBudget<Read extends { readonly run: SavedRun }>(
  read: Result<Read, RunReadError>,
): Result<Read, RunReadError> {
  return read.ok && minRows(read.value.run, read.value.run.end) > MAX_RUN_ROWS ? fail({ code: 'rows', most: MAX_RUN_ROWS }) : read;
}

/** The run has at least this many rows well before `until`. */
export function minRows({ scenario, journal }: Pick<SavedRun, 'scenario' | 'journal'>, until: SimTime): number {
  const stopped = new Set<number>();
  /** The causes of each cut link. */
  const cuts = new Map<string, Set<string>>();
  let isPredictable = isOrdinary(scenario);
  let isClientIsolated = false;
  let workload: Workload = { rate: 0, reads: 0, keys: 0 };
  let recoveredAt = RECOVERY_TIME;
  let now = 0;
  let rows = 0;

  function countUntil(time: SimTime): void {
    const running = scenario.members - stopped.size;
    const isWorking = isPredictable && cuts.size === 0 && 2 * running > scenario.members;
    // Every request ends, and is sent unless its client is isolated.
    rows += (isClientIsolated ? 1 : 2) * Math.max(0, (workload.rate * (time - now)) / SECOND - 1);
    if (isWorking) rows += (raftRowsPerSecond(running, workload) * Math.max(0, time - Math.max(now, recoveredAt))) / SECOND;
    now = time;
  }

  function apply(action: Action): void {
    if (action.type === 'cancel' || (action.type === 'call' && HARMLESS_REQUEST.test(action.request.type))) return;
    if (action.type === 'workload') {
      workload = action;
      return;
    }
    recoveredAt = now + RECOVERY_TIME;
    if (action.type === 'crash') stopped.add(action.member);
    else if (action.type === 'restart') stopped.delete(action.member);
    else if (action.type === 'cut' || action.type === 'heal') {
      for (const link of action.links.map(String)) {
        const causes = cuts.get(link) ?? new Set();
        if (action.type === 'cut') cuts.set(link, causes.add(action.cause));
        else if (action.cause === 'all' || (causes.delete(action.cause) && causes.size === 0)) cuts.delete(link);
      }
    } else isPredictable = false;
    isClientIsolated ||= action.type === 'isolateClient';
  }

  // A request that starts later may still be open at `until`.
  const end = until - WORKLOAD_TIMEOUT;
  for (const { at, action } of journal) {
    if (at >= end) break;
    countUntil(at);
    apply(action);
  }
  countUntil(Math.max(now, end));
  return Math.floor(rows);
}

/** Half the rows of the heartbeats, an answer for each request, and the replication of each put. */
function raftRowsPerSecond(members: number, { rate, reads }: Workload): number {
  const followers = members - 1;
  const puts = rate * (1 - reads / 100);
  return 15 * followers + rate + puts * (2 + 8 * followers);
}

/** Whether the links and disks are fast, and every other setting that could lower the rates has its default. */
function isOrdinary(scenario: Scenario): boolean {
  const {
    members,
    seed,
    epoch,
    boot,
    preVote,
    checkQuorum,
    latency,
    jitter,
    uneven,
    diskSync,
    quotaBytes = 0,
    ...others
  } = scenario;
  const defaults: Partial<Record<string, unknown>> = { ...freshScenario(members, seed) };
  return (
    Math.max(latency, ...Object.values(uneven)) <= MAX_LATENCY &&
    jitter <= MAX_JITTER &&
    diskSync <= MAX_DISK_SYNC &&
    quotaBytes <= 0 &&
    Object.entries(others).every(([name, value]) => value === undefined || deepEqual(value, defaults[name]))
  );
}
