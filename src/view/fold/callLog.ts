/**
 * Records what results are derived from: the ended calls, except the workload's, and when each entry was first committed and
 * applied. The log is plain data, and part of a checkpoint. The index is rebuilt from it.
 */

import { type Chunks, chunkPush, chunkSlice, cloneChunks, createChunks, memberName } from '../../base/index.ts';
import type { WatchResponse } from '../../engine/server/index.ts';
import {
  BootRow,
  ConfigRow,
  commandPartOf,
  type EntryRecord,
  enclosingCommand,
  type ReleasedOutput,
  ROW_KIND,
  type Row,
} from '../../sim/index.ts';
import type { BegunCall, CallIndex, CallLog } from '../frame/callIndex.ts';
import { isAutomaticKeepAlive } from '../frame/keepAlives.ts';
import { contenderOf } from '../frame/lockContenders.ts';
import type { Histories } from '../frame/logTypes.ts';
import { hostOf } from '../frame/memberRequests.ts';
import { isComplete } from './commandSteps.ts';
import { endCall } from './endedCall.ts';
import { append } from './logTables.ts';

export function createCallLog(): CallLog {
  return {
    open: new Map(),
    ended: createChunks(),
    generations: [],
    applied: [],
    memberNames: new Map(),
    terms: [],
    configs: [],
    unplacedLearners: new Map(),
    committedAt: [],
    appliedAt: [],
  };
}

export function cloneCallLog(log: CallLog): CallLog {
  const { open, ended, generations, applied, terms, configs, committedAt, appliedAt } = log;
  return {
    open: new Map(open),
    ended: cloneChunks(ended),
    generations: generations.slice(),
    applied: applied.slice(),
    memberNames: new Map(log.memberNames),
    terms: terms.slice(),
    configs: configs.slice(),
    unplacedLearners: new Map(log.unplacedLearners),
    committedAt: committedAt.map(cloneChunks),
    appliedAt: appliedAt.map(cloneChunks),
  };
}

/** The kinds of the rows that `logCalls` reads. */
export const LOGGED_ROW_KINDS: readonly number[] = (['boot', 'call', 'answer', 'append', 'commit', 'apply', 'config'] as const).map(
  (kind) => ROW_KIND[kind],
);

/** Adds the output of an advance. */
export function logCalls(
  log: CallLog,
  { actions, notifications = [] }: Pick<ReleasedOutput, 'actions'> & Partial<Pick<ReleasedOutput, 'notifications'>>,
  rows: readonly Row[],
): void {
  const { open } = log;
  for (const { at: begunAt, action } of actions) {
    if (action.type !== 'call') continue;
    const { call, client, request } = action;
    const command = enclosingCommand(action) ?? contenderOf(action)?.command;
    const part = commandPartOf(action);
    const endpoint = action.endpoints[0];
    open.set(call, { call, client, request, ...(command && { command }), part, endpoint, begunAt, member: 0, generation: 0 });
  }
  for (const row of rows) logRow(log, row);
  for (const each of notifications) {
    const call = open.get(each.call);
    if (call !== undefined && each.type === 'message' && each.response.type === 'watch')
      open.set(each.call, withWatchResponse(call, each.response, each.time));
    if (call !== undefined && each.type === 'message' && each.response.type === 'snapshot')
      open.set(each.call, { ...call, isDownloaded: each.response.remainingBytes === 0 });
    if (each.type !== 'end' || call === undefined) continue;
    open.delete(each.call);
    const response = 'response' in each.outcome ? each.outcome.response : undefined;
    if (response?.type === 'status') log.memberNames.set(response.header.memberId, memberName(call.member));
    if (response && 'members' in response) for (const member of response.members) log.memberNames.set(member.id, hostOf(member));
    if (response?.type === 'memberAdd' && response.member.isLearner && !hasPlacedLearner(log, call.begunAt, each.time))
      log.unplacedLearners.set(response.member.id, { generation: call.generation, addedAt: each.time, removals: [] });
    chunkPush(log.ended, endCall(call, each.outcome, each.time));
  }
  for (const { action } of actions) {
    if (action.type !== 'call' || action.request.type !== 'memberRemove') continue;
    const learner = log.unplacedLearners.get(action.request.id);
    if (learner) log.unplacedLearners.set(action.request.id, { ...learner, removals: [...learner.removals, action.call] });
  }
}

/** Whether a slot has become a learner in this interval. */
function hasPlacedLearner({ configs }: CallLog, from: number, to: number): boolean {
  return configs.some(({ at, learners }, i) => at >= from && at <= to && (learners & ~(configs[i - 1]?.learners ?? 0)) !== 0);
}

function logRow({ open, generations, applied, terms, configs, committedAt, appliedAt }: CallLog, row: Row): void {
  const { kind, term, index, time: at } = row;
  const generation = generations[row.a - 1] ?? 0;
  const call = kind === ROW_KIND.call || kind === ROW_KIND.answer ? open.get(row.ref) : undefined;
  if (call !== undefined) {
    if (kind === ROW_KIND.answer) open.set(row.ref, { ...call, applied: applied[call.member - 1] });
    else open.set(row.ref, { ...call, member: row.b, generation: generations[row.b - 1] ?? 0 });
  } else if (kind === ROW_KIND.config) {
    const last = configs.at(-1);
    if (last === undefined || (generation - last.generation || index - last.index) > 0)
      configs.push({
        generation,
        index,
        at,
        voters: ConfigRow.voters(row),
        learners: ConfigRow.learners(row),
        unplacedVoters: row.b,
      });
  } else if (kind === ROW_KIND.commit) noteTime(committedAt, generation, row);
  else if (kind === ROW_KIND.apply) {
    noteTime(appliedAt, generation, row);
    setOfMember(applied, row.a, index);
  } else if (kind === ROW_KIND.boot) setOfMember(generations, row.a, BootRow.generation(row));
  else if (kind === ROW_KIND.append && term > (terms.findLast((each) => each.generation === generation)?.term ?? 0))
    terms.push({ generation, term, leader: row.a, index, at, committed: (committedAt[generation]?.end ?? 0) - 1 });
}

function setOfMember(values: number[], ordinal: number, value: number): void {
  while (values.length < ordinal) values.push(0);
  values[ordinal - 1] = value;
}

function withWatchResponse(call: BegunCall, response: WatchResponse, at: number): BegunCall {
  const { request, watch } = call;
  const { revision } = response.header;
  if (response.compactRevision > 0) return { ...call, compactedTo: response.compactRevision };
  if (response.created && response.canceled) return { ...call, refusal: response.cancelReason };
  if (request.type !== 'watch' || response.canceled) return call;
  if (watch === undefined) return { ...call, watch: { at, revision, from: request.startRevision || revision + 1, replays: [] } };
  const count = response.events.filter(({ kv }) => kv.modRevision <= watch.revision).length;
  return count === 0 ? call : { ...call, watch: { ...watch, replays: [...watch.replays, { at, count }] } };
}

function noteTime(byGeneration: Chunks<number>[], generation: number, { index, time }: Row): void {
  while (byGeneration.length <= generation) byGeneration.push(createChunks());
  const times = byGeneration[generation];
  while (times !== undefined && times.end <= index) chunkPush(times, time);
}

export function createCallIndex(tables: Histories): CallIndex {
  const log = createCallLog();
  return {
    log,
    count: 0,
    byCall: new Map(),
    callsOfCommand: new Map(),
    latestCommands: new Map(),
    commands: [],
    unknownWrites: [],
    refusedTxns: [],
    keepAlives: new Map(),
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
    const { result, lease } = call;
    index.byCall.set(result.call, call);
    if (lease === undefined || result.type === 'leaseMissing' || !isAutomaticKeepAlive(index, lease, result))
      index.commands.push(call);
    if (call.step !== undefined) {
      const latest = index.latestCommands.get(result.client) ?? [];
      const calls = latest[0]?.result.typed === result.typed && !isComplete(latest) ? latest : [];
      calls.push(call);
      index.latestCommands.set(result.client, calls);
      index.callsOfCommand.set(result.call, calls);
    }
    if (lease !== undefined) append(index.keepAlives, lease, result);
    if (result.type === 'leaseGranted' && result.command !== undefined) index.keepAlives.set(result.lease, [result]);
    if (result.type === 'failed' && result.refusedRead !== undefined) index.refusedTxns.push(call);
    if (result.type === 'failed' && result.effect === 'unknown') index.unknownWrites.push(call);
    if (result.type === 'leaseRenewed') append(index.renewals, result.lease, result);
  }
  index.count = ended.end;
  for (const entry of entries) {
    if (entry.kind === 'compact') index.compactions.push(entry);
    else if (entry.kind === 'lease' && entry.value !== 'leaseCheckpoint') append(index.leaseEntries, entry.key, entry);
  }
}
