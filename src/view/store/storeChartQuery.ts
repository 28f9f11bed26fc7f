/** The history query of the Store view's chart. It collects a member's store and what the clients had received at one time. */
import { formatHex } from '../../base/index.ts';
import { compactRevision, createKv, currentRevision, getWatcher } from '../../engine/kv/index.ts';
import { type CallAction, callLabel, type History, type Monitor, runAt, type SimTime, watchEventsAt } from '../../sim/index.ts';
import { buildStoreChart } from './buildStoreChart.ts';
import type { RequestDescription } from './drawRequest.ts';
import type { WatchDescription } from './drawWatch.ts';
import { leasesOf } from './leasesQuery.ts';
import type { StoreChartData, StoreWindow } from './storeChart.ts';
import type { StoreSubject, SubjectRequest } from './storeSubject.ts';

const STORE_REQUEST = /^(?:put|range|deleteRange|txn|compaction|watch$|lease)/;

/** Until a resumed run has been backfilled, it has no request and no watches. */
export function storeChartAt(
  { history, monitor }: { readonly history: History; readonly monitor: Monitor },
  time: SimTime,
  subject: StoreSubject,
  window: StoreWindow,
): StoreChartData {
  const { member, contenders } = subject;
  const state = runAt(history, time).hosts.get(member)?.member;
  if (state === undefined) return { ...buildStoreChart(createKv(), window), member, isUp: false };
  const isBackfilled = history.checkpoints[0]?.kernel.now === 0;
  const watches = isBackfilled ? subject.watches.flatMap((watch) => describeWatch(history, time, watch) ?? []) : [];
  const request = isBackfilled ? subject.request && describeRequest(history, monitor, time, subject.request, watches) : undefined;
  const lease = request && 'id' in request.request ? state.leases.byId.get(request.request.id) : undefined;
  const relatedKeys = subject.request?.lock?.keys ?? [...(lease?.keys ?? [])];
  const chart = buildStoreChart(state.kv, window, { request, watches, contenders, relatedKeys });
  const shown = new Set(chart.rows.flatMap(({ bars }) => bars.flatMap((bar) => (bar.isCurrent ? bar.lease : []))));
  const { leases } = leasesOf(history, time, (id) => shown.has(formatHex(id)) || formatHex(id) === chart.request?.lease);
  return { ...chart, member, watchCount: isBackfilled ? subject.watchCount : 0, leases };
}

/** Undefined if the call has not been made yet, or is not about the store. */
function describeRequest(
  history: History,
  monitor: Monitor,
  time: SimTime,
  { call, state, appliedRevision, lock }: SubjectRequest,
  watches: readonly WatchDescription[],
): RequestDescription | undefined {
  if (lock !== undefined) return { call, state, text: lock.command, request: { type: 'lock' } };
  const operation = monitor.clients.byCall.get(call);
  const action = operation !== undefined && operation.called < time ? operation.action : journaledCall(history, time, call);
  if (action === undefined || !STORE_REQUEST.test(action.request.type)) return undefined;
  const description = { call, state, text: callLabel(action), request: action.request, appliedRevision };
  const watch = watches.find((each) => each.call === call);
  if (watch !== undefined && watch.from > 0)
    return { ...description, state: watch.end?.compactRevision || watch.end?.reason ? 'failed' : 'ok' };
  const outcome = operation !== undefined && operation.returned < time ? operation.outcome : undefined;
  if (outcome === undefined) return description;
  return outcome.type === 'ok' ? { ...description, state: 'ok', response: outcome.response } : { ...description, state: 'failed' };
}

function journaledCall({ run }: History, time: SimTime, call: number): CallAction | undefined {
  const entry = run.kernel.journal.findLast(({ action }) => action.type === 'call' && action.call === call);
  return entry?.action.type === 'call' && entry.at < time ? entry.action : undefined;
}

function describeWatch(
  history: History,
  time: SimTime,
  { call, member, isClientPaused }: StoreSubject['watches'][number],
): WatchDescription | undefined {
  const origin = history.watchCalls.get(call);
  if (origin === undefined) return undefined;
  const { client, request } = origin;
  const readUntil = isClientPaused ? pausedSince(history, time, client) : time;
  const arrived = watchEventsAt(history, call, time, Number.POSITIVE_INFINITY).events.map(({ event }) => event.kv);
  const readCount = watchEventsAt(history, call, readUntil, 0).count;
  const ended = history.endedWatches.findLast((each) => each.call === call && each.time < time);
  // A paused client reads its events before it learns that the server has ended the watch.
  const end = readCount < arrived.length && (ended?.compactRevision || ended?.reason) ? undefined : ended;
  const start = history.watchStarts.get(call);
  const from = start !== undefined && start.time < time ? start.revision : 0;
  const kv = runAt(history, time).hosts.get(member)?.member.kv;
  const watcher = kv && getWatcher(kv, call);
  const unsentFrom = kv && watcher?.state === 'synced' ? currentRevision(kv) + 1 : watcher?.minRevision;
  const needed = unsentFrom ?? Math.max(from, (arrived.at(-1)?.modRevision ?? 0) + 1);
  return {
    call,
    client,
    member,
    text: callLabel(origin),
    request,
    from,
    watcherStart: watcher?.options.startRevision,
    received: arrived.slice(0, readCount),
    unread: end === undefined ? arrived.slice(readCount) : [],
    unsentFrom,
    isEnding: ended !== undefined || (kv !== undefined && needed < compactRevision(kv)),
    end,
  };
}

/** A paused client reads nothing that arrives from this time on. */
export function pausedSince({ run }: History, time: SimTime, client: number): SimTime {
  let since = time;
  for (const { at, action } of run.kernel.journal) {
    if (at >= time) break;
    if (action.type === 'pauseClient' && action.client === client) since = Math.min(since, at);
    else if (action.type === 'resumeClient' && action.client === client) since = time;
  }
  return since;
}
