/**
 * The view's part of a checkpoint: the folded state, plus what is needed to show the whole timeline, entry texts and key changes
 * without the earlier rows. It is updated as the run proceeds, and clones share their structure.
 */

import { type Chunks, chunkPush, chunkSlice, cloneChunks, createChunks } from '../base/index.ts';
import {
  type Action,
  ApplyRow,
  type ChangeNote,
  type EntryRecord,
  MessageFaultRow,
  makeRow,
  type ReleasedOutput,
  ROW_KIND,
  type Row,
  type Scenario,
  type SimTime,
  type StatusNote,
  type StoreNote,
} from '../sim/index.ts';
import { addAppliedNotes } from './fold/appliedNotes.ts';
import { cloneCallLog, createCallLog, logCalls } from './fold/callLog.ts';
import { allowsDivergence, TABLE_ROW_KINDS } from './fold/logTables.ts';
import { cloneFold, createFold, type Fold, type FoldContext } from './fold/state.ts';
import { createRecording } from './fold/traceRecording.ts';
import { foldRow } from './foldTrace.ts';
import type { CallLog } from './frame/callIndex.ts';
import { addEntryTexts } from './frame/entryTexts.ts';
import type { EntryText, TextVersion } from './frame/logTypes.ts';
import type { WorkloadSample } from './frame/timeline.ts';
import { sampleWorkload } from './frame/workload.ts';

export interface ViewCheckpoint {
  readonly fold: Fold;
  readonly calls: CallLog;
  /**
   * The boot, stop and role rows. With the user actions, they make up the timeline. Also the rows of `addToTables` once stores can
   * differ.
   */
  readonly turns: Chunks<Row>;
  readonly workload: WorkloadSample[];
  readonly entries: Chunks<EntryRecord>;
  readonly changes: Chunks<ChangeNote>;
  readonly stores: Chunks<StoreNote>;
  readonly statuses: Chunks<StatusNote>;
  /** Index of the entry that created each revision, by revision, until then; 0 = unknown. */
  revisions: Chunks<number>;
  /** The highest applied index until then. */
  appliedIndex: number;
  mayDiverge: boolean;
}

/** Lookup tables for updating a view checkpoint, shared by all of its clones. */
export interface ViewCheckpointContext extends FoldContext {
  /** One version, with the latest text of each term and index. */
  readonly textVersions: readonly [readonly [TextVersion]];
  readonly statuses: StatusNote[];
}

export function createViewCheckpointContext(
  { entries, changes, stores, statuses: earlier }: ViewCheckpoint,
  scenario: Scenario,
  actionAt: (order: number) => Action | undefined,
): ViewCheckpointContext {
  const texts = new Map<string, EntryText>();
  addEntryTexts(texts, chunkSlice(entries, entries.start, entries.end));
  const { timing, environment, unsafe, notes } = createRecording(scenario.members, scenario);
  addAppliedNotes(notes, chunkSlice(changes, changes.start, changes.end), chunkSlice(stores, stores.start, stores.end));
  const statuses = chunkSlice(earlier, earlier.start, earlier.end);
  return { timing, environment, unsafe, notes, statuses, actions: { get: actionAt }, textVersions: [[{ since: 0, texts }]] };
}

/** The view checkpoint at time 0. */
export function createViewCheckpoint(members: number): ViewCheckpoint {
  return {
    fold: createFold(members),
    calls: createCallLog(),
    turns: createChunks(),
    workload: [],
    entries: createChunks(),
    changes: createChunks(),
    stores: createChunks(),
    statuses: createChunks(),
    revisions: createChunks(),
    appliedIndex: 0,
    mayDiverge: false,
  };
}

export function cloneViewCheckpoint({
  fold,
  calls,
  turns,
  workload,
  entries,
  changes,
  stores,
  statuses,
  revisions,
  ...rest
}: ViewCheckpoint): ViewCheckpoint {
  return {
    ...rest,
    fold: cloneFold(fold),
    calls: cloneCallLog(calls),
    turns: cloneChunks(turns),
    workload: workload.slice(),
    entries: cloneChunks(entries),
    changes: cloneChunks(changes),
    stores: cloneChunks(stores),
    statuses: cloneChunks(statuses),
    revisions: cloneChunks(revisions),
  };
}

/** Applies newly released output. */
export function updateViewCheckpoint(checkpoint: ViewCheckpoint, released: ReleasedOutput, context: ViewCheckpointContext): void {
  const { fold } = checkpoint;
  const { rows, entries, changes, stores, statuses } = released;
  logCalls(checkpoint.calls, released, rows);
  addEntryTexts(context.textVersions[0][0].texts, entries);
  addAppliedNotes(context.notes, changes, stores);
  for (const entry of entries) chunkPush(checkpoint.entries, entry);
  for (const change of changes) chunkPush(checkpoint.changes, change);
  checkpoint.mayDiverge ||= changes.some(({ applied }) => applied !== undefined);
  for (const store of stores) chunkPush(checkpoint.stores, store);
  for (const status of statuses) chunkPush(checkpoint.statuses, status);
  context.statuses.push(...statuses);
  for (const row of rows) {
    foldRow(fold, row, context);
    sampleWorkload(checkpoint.workload, row);
    checkpoint.mayDiverge ||= allowsDivergence(row);
    if (checkpoint.mayDiverge && TABLE_ROW_KINDS.includes(row.kind)) chunkPush(checkpoint.turns, row);
    else if (row.kind === ROW_KIND.apply) recordRevisions(checkpoint, row);
    else if (row.kind === ROW_KIND.boot || row.kind === ROW_KIND.stop || row.kind === ROW_KIND.role)
      chunkPush(checkpoint.turns, row);
    else if (row.kind === ROW_KIND.messageFault && MessageFaultRow.effect(row) === 'absent') chunkPush(checkpoint.turns, row);
  }
}

/** Every member reports each revision; the first report is kept. */
function recordRevisions(checkpoint: ViewCheckpoint, row: Row): void {
  checkpoint.appliedIndex = Math.max(checkpoint.appliedIndex, row.index);
  const last = ApplyRow.revision(row);
  const first = last - ApplyRow.writes(row) + 1;
  if (checkpoint.revisions.end === 0) checkpoint.revisions = createChunks(first);
  const { revisions } = checkpoint;
  while (revisions.end <= last) chunkPush(revisions, revisions.end < first ? 0 : row.index - (last - revisions.end));
}

/**
 * The rows from which the timeline is built, in time order.
 *
 * @param actions the executed journal entries
 */
export function timelineRows(
  { turns }: ViewCheckpoint,
  actions: readonly { readonly at: SimTime; readonly order: number }[],
): readonly Row[] {
  const rows = actions.map(({ at, order }) => makeRow(at, ROW_KIND.action, { ref: order }));
  return rows.concat(chunkSlice(turns, turns.start, turns.end)).sort((a, b) => a.time - b.time);
}
