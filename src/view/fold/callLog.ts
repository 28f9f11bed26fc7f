/**
 * Records what results are derived from: the ended calls, except the workload's, and when each entry was first committed and applied.
 * The log is plain data, and part of a checkpoint. The index is rebuilt from it.
 */

import { type Chunks, chunkPush, chunkSlice, cloneChunks, createChunks } from '../../base/index.ts';
import { BootRow, type EntryRecord, enclosingCommand, type ReleasedOutput, ROW_KIND, type Row } from '../../sim/index.ts';
import type { CallIndex, CallLog } from '../frame/callIndex.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import { contenderOf } from '../frame/lockContenders.ts';
import type { Generations } from '../frame/logTypes.ts';
import { endCall } from './endedCall.ts';

export function createCallLog(): CallLog {
  return { open: new Map(), ended: createChunks(), generations: [], committedAt: [], appliedAt: [] };
}

export function cloneCallLog({ open, ended, generations, committedAt, appliedAt }: CallLog): CallLog {
  return {
    open: new Map(open),
    ended: cloneChunks(ended),
    generations: generations.slice(),
    committedAt: committedAt.map(cloneChunks),
    appliedAt: appliedAt.map(cloneChunks),
  };
}

/** Adds the output of an advance. Of the rows, only those of boots, calls, commits and applies are read. */
export function logCalls(
  log: CallLog,
  { actions, notifications = [] }: Pick<ReleasedOutput, 'actions'> & Partial<Pick<ReleasedOutput, 'notifications'>>,
  rows: readonly Row[],
): void {
  const { open, generations } = log;
  for (const { at: begunAt, action } of actions) {
    if (action.type !== 'call') continue;
    const { call, client, request } = action;
    const command = enclosingCommand(action) ?? contenderOf(action)?.command;
    open.set(call, { call, client, request, ...(command && { command }), begunAt, member: 0, generation: 0 });
  }
  for (const row of rows) {
    if (row.kind === ROW_KIND.commit) noteTime(log.committedAt, generations[row.a - 1] ?? 0, row);
    else if (row.kind === ROW_KIND.apply) noteTime(log.appliedAt, generations[row.a - 1] ?? 0, row);
    else if (row.kind === ROW_KIND.boot) {
      while (generations.length < row.a) generations.push(0);
      generations[row.a - 1] = BootRow.generation(row);
    } else if (row.kind === ROW_KIND.call) {
      const call = open.get(row.ref);
      if (call !== undefined) open.set(row.ref, { ...call, member: row.b, generation: generations[row.b - 1] ?? 0 });
    }
  }
  for (const each of notifications) {
    const call = open.get(each.call);
    if (call !== undefined && each.type === 'message' && each.response.type === 'watch' && each.response.compactRevision > 0)
      open.set(each.call, { ...call, compactedTo: each.response.compactRevision });
    if (each.type !== 'end' || call === undefined) continue;
    open.delete(each.call);
    chunkPush(log.ended, endCall(call, each.outcome, each.time));
  }
}

function noteTime(byGeneration: Chunks<number>[], generation: number, { index, time }: Row): void {
  while (byGeneration.length <= generation) byGeneration.push(createChunks());
  const times = byGeneration[generation];
  while (times !== undefined && times.end <= index) chunkPush(times, time);
}

export function createCallIndex(tables: Generations): CallIndex {
  const log = createCallLog();
  return {
    log,
    count: 0,
    byCall: new Map(),
    commands: [],
    unknownWrites: [],
    renewals: new Map(),
    leaseEntries: new Map(),
    compactions: [],
    tables,
  };
}

/** Indexes new entries, and the calls that the log has gained. */
export function indexCalls(index: CallIndex, entries: readonly EntryRecord[]): void {
  const { ended } = index.log;
  for (const call of chunkSlice(ended, index.count, ended.end)) {
    const { result } = call;
    index.byCall.set(result.call, call);
    if (!isRoutine(result)) index.commands.push(call);
    if (result.type === 'failed' && result.effect === 'unknown') index.unknownWrites.push(call);
    if (result.type !== 'leaseRenewed') continue;
    const renewals = index.renewals.get(result.lease) ?? [];
    renewals.push(result);
    index.renewals.set(result.lease, renewals);
  }
  index.count = ended.end;
  for (const entry of entries) {
    if (entry.kind === 'compact') index.compactions.push(entry);
    else if (entry.kind === 'lease' && entry.value !== 'leaseCheckpoint')
      index.leaseEntries.set(entry.key, [...(index.leaseEntries.get(entry.key) ?? []), entry]);
  }
}

function isRoutine({ request, type }: CommandResult): boolean {
  return request === 'watchProgress' || (request === 'leaseKeepAlive' && type !== 'leaseMissing');
}
