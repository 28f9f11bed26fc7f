/** Summarizes from the recorded rows what each action of a run led to, so that runs with different timing can be compared. */
import {
  type Action,
  EndRow,
  isWorkloadCall,
  OUTCOME_CODE,
  ROW_KIND,
  RoleRow,
  type Row,
  SnapshotRow,
  StopRow,
} from '../sim/index.ts';
import { describeAction } from './fold/faults/table.ts';
import { recordedRow } from './fold/rowStore.ts';
import type { Recording } from './fold/traceRecording.ts';
import type { ActionDescription } from './frame/faultTypes.ts';

/** The counts cover the time from the action to the next action that has a description. */
export interface ActionOutcome {
  readonly at: number;
  readonly action: Action;
  readonly description: ActionDescription;
  /** How its request ended, however late. `open`: it has not ended, or the action is no request. */
  result: keyof typeof OUTCOME_CODE | 'open';
  /** How long a request that succeeded took, µs. */
  requestTime: number | undefined;
  /** By how much the highest term rose. */
  terms: number;
  /** The running members that consider themselves leader at the end. */
  leaders: number;
  /** The time until a leader was elected, µs. */
  electionTime: number | undefined;
  /** Members whose process ended by itself. */
  exits: number;
  /** Whether a member installed a leader's snapshot. */
  snapshots: boolean;
  /** Whether a member compacted its log. */
  compacts: boolean;
  /** Whether a request of the background workload failed or timed out. */
  workloadFails: boolean;
  /** The mean duration of the workload's requests that succeeded, µs. */
  workloadTime: number | undefined;
}

export interface RunOutcomes {
  /** The leader at the first action, by ordinal; 0 = none. */
  readonly firstLeader: number;
  readonly actions: readonly ActionOutcome[];
}

const RESULTS = Object.keys(OUTCOME_CODE) as (keyof typeof OUTCOME_CODE)[]; // in the order of their codes

export function outcomesOf(recording: Recording): RunOutcomes {
  const actions: ActionOutcome[] = [];
  const byCall = new Map<number, ActionOutcome>();
  const leaders = new Set<number>();
  /** The start times of the workload's open requests, and the number that have succeeded in the period. */
  const startedAt = new Map<number, number>();
  let successes = 0;
  let firstLeader = 0;
  let term = 0;
  let period = emptyPeriod(0); // Each action begins a period. The one before the first action is not reported.
  const counters: Partial<Record<number, (row: Row) => void>> = {
    [ROW_KIND.action]: ({ ref, time }) => {
      const action = recording.actions.get(ref);
      const description = action && describeAction(action);
      if (action === undefined || description === undefined) return;
      if (actions.length === 0) firstLeader = [...leaders].at(-1) ?? 0;
      const outcome = { ...emptyPeriod(time), action, description };
      actions.push(outcome);
      period = outcome;
      successes = 0;
      if (action.type === 'call') byCall.set(action.call, outcome);
    },
    [ROW_KIND.role]: (row) => {
      if (RoleRow.isLeader(row) && !leaders.has(row.a)) period.electionTime ??= row.time - period.at;
      if (RoleRow.isLeader(row)) leaders.add(row.a);
      else leaders.delete(row.a);
      period.terms += Math.max(0, row.term - term);
      term = Math.max(term, row.term);
    },
    [ROW_KIND.stop]: (row) => {
      leaders.delete(row.a);
      if (StopRow.reason(row) !== 'crash') period.exits++;
    },
    [ROW_KIND.snapshot]: (row) => (period.snapshots ||= SnapshotRow.isFromLeader(row)),
    [ROW_KIND.compact]: () => (period.compacts = true),
    [ROW_KIND.call]: ({ ref, time }) => {
      if (isWorkloadCall(ref) && !startedAt.has(ref)) startedAt.set(ref, time);
    },
    [ROW_KIND.end]: (row) => {
      const result = RESULTS[EndRow.outcomeCode(row)] ?? 'error';
      const request = byCall.get(row.ref);
      if (request !== undefined) request.result = result;
      if (request?.result === 'ok') request.requestTime = row.time - request.at;
      if (!isWorkloadCall(row.ref)) return;
      if (result === 'ok') {
        const mean = period.workloadTime ?? 0;
        period.workloadTime = mean + (row.time - (startedAt.get(row.ref) ?? row.time) - mean) / ++successes;
      } else if (result !== 'canceled') period.workloadFails = true;
      startedAt.delete(row.ref);
    },
  };
  for (let position = recording.first; position < recording.count; position++) {
    const row = recordedRow(recording, position);
    counters[row.kind]?.(row);
    period.leaders = leaders.size;
  }
  return { firstLeader, actions };
}

function emptyPeriod(at: number): Omit<ActionOutcome, 'action' | 'description'> {
  const counts = { terms: 0, leaders: 0, exits: 0, snapshots: false, compacts: false, workloadFails: false };
  return { at, result: 'open', requestTime: undefined, electionTime: undefined, workloadTime: undefined, ...counts };
}
