/** Summarizes from the recorded rows what each action of a run led to, so that runs with different timing can be compared. */
import { type Action, EndRow, isWorkloadCall, OUTCOME_CODE, ROW_KIND, RoleRow, SnapshotRow, StopRow } from '../sim/index.ts';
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
  /** The start times of the workload's open requests, and the number that have succeeded since the last action. */
  const startedAt = new Map<number, number>();
  let successes = 0;
  let firstLeader = 0;
  let term = 0;
  for (let position = recording.first; position < recording.count; position++) {
    const row = recordedRow(recording, position);
    const action = row.kind === ROW_KIND.action ? recording.actions.get(row.ref) : undefined;
    const description = action && describeAction(action);
    if (action !== undefined && description !== undefined) {
      if (actions.length === 0) firstLeader = [...leaders].at(-1) ?? 0;
      const outcome = emptyOutcome(row.time, action, description);
      actions.push(outcome);
      successes = 0;
      if (action.type === 'call') byCall.set(action.call, outcome);
    }
    const isElected = row.kind === ROW_KIND.role && RoleRow.isLeader(row) && !leaders.has(row.a);
    if (isElected) leaders.add(row.a);
    else if (row.kind === ROW_KIND.stop || (row.kind === ROW_KIND.role && !RoleRow.isLeader(row))) leaders.delete(row.a);
    const termIncrease = row.kind === ROW_KIND.role ? Math.max(0, row.term - term) : 0;
    term += termIncrease;
    const request = row.kind === ROW_KIND.end ? byCall.get(row.ref) : undefined;
    if (request !== undefined) {
      request.result = RESULTS[EndRow.outcomeCode(row)] ?? 'error';
      if (request.result === 'ok') request.requestTime = row.time - request.at;
    }
    const last = actions.at(-1);
    if (last === undefined) continue;
    last.terms += termIncrease;
    last.leaders = leaders.size;
    if (isElected) last.electionTime ??= row.time - last.at;
    if (row.kind === ROW_KIND.stop && StopRow.reason(row) !== 'crash') last.exits++;
    if (row.kind === ROW_KIND.snapshot && SnapshotRow.isFromLeader(row)) last.snapshots = true;
    if (row.kind === ROW_KIND.compact) last.compacts = true;
    if (row.kind === ROW_KIND.call && isWorkloadCall(row.ref) && !startedAt.has(row.ref)) startedAt.set(row.ref, row.time);
    if (row.kind !== ROW_KIND.end || !isWorkloadCall(row.ref)) continue;
    if (EndRow.outcomeCode(row) === OUTCOME_CODE.ok) {
      const mean = last.workloadTime ?? 0;
      last.workloadTime = mean + (row.time - (startedAt.get(row.ref) ?? row.time) - mean) / ++successes;
    } else if (EndRow.outcomeCode(row) !== OUTCOME_CODE.canceled) last.workloadFails = true;
    startedAt.delete(row.ref);
  }
  return { firstLeader, actions };
}

function emptyOutcome(at: number, action: Action, description: ActionDescription): ActionOutcome {
  const counts = { terms: 0, leaders: 0, exits: 0, snapshots: false, compacts: false, workloadFails: false };
  return {
    at,
    action,
    description,
    result: 'open',
    requestTime: undefined,
    electionTime: undefined,
    workloadTime: undefined,
    ...counts,
  };
}
