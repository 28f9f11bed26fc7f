/** The main thread's append-only store of the trace: all rows, user actions, entry texts and key changes. */

import { firstWhere } from '../../base/index.ts';
import { electionTicks, tickIntervalOf } from '../../engine/server/index.ts';
import type {
  Action,
  InitialStore,
  ReleasedOutput,
  Row,
  RowBatch,
  Scenario,
  StatusNote,
  StoreNote,
  UnsafeSwitch,
} from '../../sim/index.ts';
import { freshScenario, rowAt } from '../../sim/index.ts';
import type { CallIndex } from '../frame/callIndex.ts';
import { isOwnEntry } from '../frame/entryTexts.ts';
import type { Environment, RaftTiming } from '../frame/frame.ts';
import type { EntryText, TextVersion } from '../frame/logTypes.ts';
import type { PhaseTable } from '../frame/operations.ts';
import { type AppliedNotes, addAppliedNotes, createAppliedNotes } from './appliedNotes.ts';
import { createCallIndex, indexCalls, LOGGED_ROW_KINDS, logCalls } from './callLog.ts';
import { addToTables, createHistories, TABLE_ROW_KINDS } from './logTables.ts';
import { addWatchResults, type WatchResult } from './readResults.ts';
import { appendRows, createRowStore, type RowStore, recordedTime } from './rowStore.ts';

/** The output of one advance. */
export interface Increment extends Pick<ReleasedOutput, 'actions' | 'entries' | 'changes' | 'stores' | 'statuses'> {
  readonly rows: RowBatch;
  readonly notifications?: ReleasedOutput['notifications'];
}

export interface Recording extends RowStore {
  readonly members: number;
  readonly timing: RaftTiming;
  readonly environment: Environment;
  readonly unsafe: readonly UnsafeSwitch[];
  /** The members' initial store; set before the first row. */
  initialStore: InitialStore;
  /** The rows cover every event before this time. */
  live: number;
  /** As `Histories.texts`. */
  readonly textVersions: readonly (readonly TextVersion[])[];
  readonly notes: AppliedNotes;
  /** By order in the journal. */
  readonly actions: Map<number, Action>;
  /** The members' store and status notes, in time order for each member. */
  readonly stores: StoreNote[];
  readonly statuses: StatusNote[];
  /** The latest log entry of each call. */
  readonly entryOfCall: Map<number, EntryText>;
  readonly callIndex: CallIndex;
  readonly phaseTable: PhaseTable;
  /** By call, in time order. Absent for the events before a checkpoint. */
  readonly watches: Map<number, WatchResult[]>;
}

/** @param scenario gives the timing; omitted: the defaults */
export function createRecording(members: number, scenario: Scenario = freshScenario(members, 1)): Recording {
  const { options, latency, jitter, uneven, diskSync, bandwidth, quotaBytes = 0, checkQuorum, preVote } = scenario;
  const heartbeat = tickIntervalOf(options);
  const tables = createHistories();
  return {
    members,
    timing: {
      heartbeat,
      electionTimeout: heartbeat * electionTicks(options),
      slowestStep: Math.max(latency, diskSync),
      checkQuorum,
      preVote,
    },
    environment: { latency, jitter, uneven, diskSync, bandwidth, quotaBytes },
    unsafe: scenario.unsafe ?? [],
    initialStore: { index: 0, values: new Map() },
    ...createRowStore(),
    live: 0,
    actions: new Map(),
    textVersions: tables.texts,
    notes: createAppliedNotes(),
    stores: [],
    statuses: [],
    entryOfCall: new Map(),
    callIndex: createCallIndex(tables),
    phaseTable: new Map(),
    watches: new Map(),
  };
}

/** Appends the output of an advance that ended at `live`. */
export function record(recording: Recording, increment: Increment, live: number): void {
  const rows = tableRows(increment.rows);
  logCalls(recording.callIndex.log, increment, rows);
  recordLogged(recording, increment, live, rows);
}

/** Appends output that the call log already has. @param rows those that the log tables are built from */
export function recordLogged(recording: Recording, increment: Increment, live: number, rows: readonly Row[]): void {
  for (const entry of increment.actions) recording.actions.set(entry.order, entry.action);
  addToTables(recording.callIndex.tables, increment.entries, increment.changes, rows);
  addAppliedNotes(recording.notes, increment.changes, increment.stores);
  indexCalls(recording.callIndex, increment.entries);
  const { log, byCall } = recording.callIndex;
  for (const entry of increment.entries) {
    const request = log.open.get(entry.call)?.request.type ?? byCall.get(entry.call)?.result.request;
    if (isOwnEntry(entry, request === 'authenticate')) recording.entryOfCall.set(entry.call, entry);
  }
  addWatchResults(recording.watches, increment.notifications ?? []);
  recording.stores.push(...increment.stores);
  recording.statuses.push(...increment.statuses);
  appendRows(recording, increment.rows);
  recording.live = live;
}

/** Number of rows at or before `time`; at least `first`. */
export function rowsUpTo(recording: Recording, time: number): number {
  const { first, count } = recording;
  return first + firstWhere(count - first, (i) => recordedTime(recording, first + i) > time);
}

const READ_KINDS = new Set([...LOGGED_ROW_KINDS, ...TABLE_ROW_KINDS]);

/** The rows that the log tables and the call log are built from. */
function tableRows(rows: RowBatch): Row[] {
  const found: Row[] = [];
  for (let i = 0; i < rows.count; i++) {
    if (READ_KINDS.has(rows.kind[i] ?? 0)) found.push(rowAt(rows, i));
  }
  return found;
}
