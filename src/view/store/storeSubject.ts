/** The page's part of the chart: chooses the member, request and watches at a frame, and adds what only the trace knows. */

import { type Bytes, firstWhere } from '../../base/index.ts';
import { SECOND } from '../../sim/index.ts';
import { isOnlyWaiting, timeOfClearing } from '../facts/currentDemo.ts';
import { revisionOfEntry } from '../facts/fate.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import { entryText, isLeaseExpiry, isLeaseRevoke } from '../frame/entryTexts.ts';
import { lastFaultOrElectionAt } from '../frame/faultSelectors.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { isAutomaticCall } from '../frame/keepAlives.ts';
import { asSeenByClient, latestResult, resultOf } from '../results/selectResult.ts';
import { timeOf } from '../results/staleness.ts';
import { haveRevisionsDiverged, highestAppliedIndex, storeLagOf } from '../selectors/storeLag.ts';
import { defaultStoreMember, entryOfRevision } from './keyData.ts';
import { leaseClient } from './leaseData.ts';
import type { ContenderDescription } from './lockRoles.ts';
import type { DrawnRequest, StoreBar, StoreChartData } from './storeChart.ts';

const MAX_LANES = 4;
/** How long an ended watch keeps its lane, unless its client makes another call. */
const ENDED_WATCH_TIME = 60 * SECOND;
/** Under a workload, the chart returns to the newest revisions this long after a result. */
const RESULT_TIME_UNDER_LOAD = 5 * SECOND;

/** The parameters of the historian's chart query. */
export interface StoreSubject {
  readonly member: number;
  readonly request: SubjectRequest | undefined;
  readonly watches: readonly { readonly call: number; readonly member: number; readonly isClientPaused: boolean }[];
  readonly watchCount: number;
  readonly contenders: readonly ContenderDescription[];
}

export interface SubjectRequest extends Pick<DrawnRequest, 'call' | 'state'> {
  readonly appliedRevision: number;
  /** Set if a whole `lock` or `elect` command is drawn instead of the call: its own key, then those of its rivals. */
  readonly lock: { readonly command: string; readonly keys: readonly Bytes[] } | undefined;
}

interface SubjectOptions {
  /** The latest call is left out if it has neither begun nor ended since this time. */
  readonly since?: number | undefined;
  /** Present in free play, where the marks of earlier demos are left out. See `isLatest`. */
  readonly clearedAt?: number | undefined;
}

/**
 * @param chosenMember 0 = the default
 * @param selectedCall undefined = the latest; 0 = none
 */
export function storeSubject(
  frame: Frame,
  chosenMember: number,
  selectedCall: number | undefined,
  options: SubjectOptions = {},
): StoreSubject {
  const { since = 0, clearedAt } = options;
  const member = frame.members[chosenMember - 1] === undefined ? defaultStoreMember(frame) : chosenMember;
  const isDrawable = (call: number) => frame.members[member - 1]?.former === undefined && isOfCurrentCluster(frame, call);
  const call = selectedCall ?? callSince(frame, latestCall(frame), Math.max(since, timeOfClearing(frame, clearedAt)));
  const request =
    call !== 0 && isDrawable(call) && sharesRevisions(frame, call, member)
      ? subjectRequest(frame, call, selectedCall !== undefined)
      : undefined;
  const isOld = (id: number) => {
    const watch = [...frame.calls, ...Object.values(frame.lastCalls ?? {})].find((each) => each?.id === id);
    return clearedAt !== undefined && id !== call && watch !== undefined && isOnlyWaiting(frame, watch, clearedAt);
  };
  const watches = watchCalls(frame, request?.lock === undefined ? call : 0).filter(({ id }) => isDrawable(id) && !isOld(id));
  return {
    member,
    request,
    watches: watches
      .slice(0, MAX_LANES)
      .map(({ id, member, client }) => ({ call: id, member, isClientPaused: frame.faults.pausedClients.includes(client) }))
      .sort((a, b) => a.call - b.call),
    watchCount: watches.length,
    contenders: (frame.lockSessions ?? []).map(({ client, kind, name, key }) => ({ client, kind, name, key })),
  };
}

/**
 * Adds the log entries, the causes of deletions, lag and the request's result.
 *
 * @param frame the one that gave the subject
 */
export function withTraceFacts(frame: Frame, chart: StoreChartData): StoreChartData {
  const member = frame.members[chart.member - 1];
  if ((member?.former ?? member?.lost) !== undefined) return chart;
  const withCause = (bar: StoreBar): StoreBar => {
    const origin = bar.kind === 'deleted' ? entryOfRevision(frame, bar.from) : undefined;
    const entry = origin && entryText(frame.texts, origin.term, origin.index);
    return entry !== undefined && isLeaseRevoke(entry) ? { ...bar, kind: isLeaseExpiry(entry) ? 'expired' : 'revoked' } : bar;
  };
  const result = chart.request && resultOf(frame, chart.request.call);
  return {
    ...chart,
    lag: storeLagOf(frame, chart.member),
    watches: chart.watches.map((lane) => (lane.end ? lane : { ...lane, lag: storeLagOf(frame, lane.member) })),
    columns: chart.columns.map(({ revision }) => ({ revision, entry: entryOfRevision(frame, revision) })),
    rows: chart.rows.map((row) => ({ ...row, bars: row.bars.map(withCause) })),
    leases: chart.leases.map((lease) => ({
      ...lease,
      client: leaseClient(frame, lease.id),
      renewals: countUntil(frame.callIndex.renewals.get(lease.id) ?? [], frame.time),
    })),
    pausedClients: frame.faults.pausedClients,
    isolatedClients: frame.faults.isolatedClients,
    request: chart.request && { ...chart.request, result },
  };
}

/** Describes the request and the watches as their clients see them. */
export function withoutOutcomes(frame: Frame, chart: StoreChartData): StoreChartData {
  const { request, watches } = chart;
  return {
    ...chart,
    watches: watches.map(({ lag: _lag, ...lane }) => lane),
    request: request && { ...request, result: asSeenByClient(frame, request.result) },
  };
}

/** Leaves out what the watches have yet to receive, and whether they can. Each lane still ends where its client has got to. */
export function withoutPredictions(chart: StoreChartData): StoreChartData {
  const isReceived = ({ isDelivered }: { readonly isDelivered: boolean }) => isDelivered;
  return {
    ...chart,
    watches: chart.watches.map((lane) => ({
      ...lane,
      pending: 0,
      pendingFrom: lane.unknownFrom || lane.pendingFrom,
      unknownFrom: 0,
      events: lane.events.filter(isReceived),
    })),
    rows: chart.rows.map((row) => ({ ...row, bars: row.bars.map((bar) => ({ ...bar, dots: bar.dots.filter(isReceived) })) })),
  };
}

function callSince({ callIndex: { byCall, log }, time }: Frame, call: number, since: number): number {
  const ended = byCall.get(call)?.result;
  const at = ended !== undefined && ended.at <= time ? ended.at : (ended ?? log.open.get(call))?.begunAt;
  return at === undefined || at >= since ? call : 0;
}

/** The command that began or ended last; 0 = none, or a lease's expiry or the workload has changed the store since. */
function latestCall(frame: Frame): number {
  const result = latestResult(frame);
  const open = frame.calls.findLast((call) => call.state === 'open' && !isAutomaticCall(frame, call));
  const isOpenNewer =
    open !== undefined && (result === undefined || open.begunAt >= result.at || (open.kind !== 'watch' && open.id > result.call));
  if (isOpenNewer) return open.id;
  if (result === undefined) return 0;
  const hasExpired = frame.internalWrites.some(
    ({ entry, at }) => at > result.at && isLeaseExpiry(entry) && frame.revisionAt.has(entry.index),
  );
  const isOld = frame.time - result.at > RESULT_TIME_UNDER_LOAD || lastFaultOrElectionAt(frame) > result.at;
  return hasExpired || (isOld && frame.faults.workload !== undefined) ? 0 : (keepAliveAfter(frame, result) ?? result.call);
}

/**
 * The keep-alive with which a client followed its command, unless a lock sent it. The first stands for its repetitions, so that
 * they displace no other command. 0 once half of the TTL has passed without one, when "renewed" would mislead.
 */
function keepAliveAfter({ callIndex, lockSessions = [], time }: Frame, { client, at }: CommandResult): number | undefined {
  if (lockSessions.some((session) => session.client === client)) return undefined;
  const calls = [...callIndex.renewals.values()].flatMap((renewals) => {
    const first = renewals[countUntil(renewals, at - 1)];
    const last = renewals[countUntil(renewals, time) - 1];
    if (first?.client !== client || first.at > time || last?.type !== 'leaseRenewed') return [];
    return time - last.at < (last.ttl * SECOND) / 2 ? first.call : 0;
  });
  return calls.length === 0 ? undefined : Math.max(...calls);
}

function countUntil(results: readonly CommandResult[], time: number): number {
  return firstWhere(results.length, (i) => (results[i]?.at ?? 0) > time);
}

/** Revisions are used again in a new cluster, and after lost entries, so an earlier call says nothing about the store. */
function isOfCurrentCluster({ newCluster, losses, callIndex: { byCall, log } }: Frame, call: number): boolean {
  const ended = byCall.get(call);
  const open = log.open.get(call);
  const begunAt = (ended?.result ?? open)?.begunAt ?? 0;
  if (losses?.some(({ since }) => begunAt < since)) return false;
  if (newCluster === undefined) return true;
  return (ended ?? open)?.generation === newCluster.generation && begunAt >= timeOf(log.appliedAt, newCluster.generation, 0);
}

/** A response's revision may mean another state in the store of another member. */
function sharesRevisions(frame: Frame, call: number, member: number): boolean {
  const result = haveRevisionsDiverged(frame) ? resultOf(frame, call) : undefined;
  return result === undefined || result.type === 'failed' || result.member === member;
}

function subjectRequest(frame: Frame, call: number, isSelected: boolean): SubjectRequest {
  const result = resultOf(frame, call);
  const sessions = frame.lockSessions ?? [];
  const session = isSelected ? undefined : sessions.find(({ calls, renewalCall }) => renewalCall === call || calls.includes(call));
  const state = result === undefined ? 'waiting' : result.type === 'failed' ? 'failed' : 'ok';
  if (session !== undefined) {
    const rivals = sessions.filter((each) => each !== session && each.name === session.name).reverse();
    return {
      call,
      state,
      appliedRevision: 0,
      lock: { command: session.command, keys: [session, ...rivals].map(({ key }) => key) },
    };
  }
  const entry = frame.entryOfCall.get(call);
  const isApplied = entry !== undefined && entry.index <= highestAppliedIndex(frame);
  return { call, state, appliedRevision: isApplied ? revisionOfEntry(frame, entry.term, entry.index) : 0, lock: undefined };
}

/** The drawn call if it is a watch, then the open watches and those that have just ended, newest first. A lock's are left out. */
function watchCalls(frame: Frame, drawnCall: number): readonly Pick<CallFrame, 'id' | 'client' | 'member'>[] {
  const calls = [...Object.values(frame.lastCalls ?? {}).flatMap((call) => call ?? []), ...frame.calls];
  const watches = calls.filter(({ kind, id, partOf }) => kind === 'watch' && id !== drawnCall && partOf === undefined).reverse();
  const hasJustEnded = ({ state, client, endedAt }: CallFrame) =>
    state !== 'open' &&
    frame.time - endedAt < ENDED_WATCH_TIME &&
    !calls.some((each) => each.client === client && each.begunAt >= endedAt);
  const ended = frame.callIndex.byCall.get(drawnCall)?.result;
  const drawn =
    calls.find(({ kind, id }) => kind === 'watch' && id === drawnCall) ??
    (ended?.request === 'watch' && ended.at <= frame.time ? { ...ended, id: drawnCall } : undefined);
  return [
    ...(drawn === undefined ? [] : [drawn]),
    ...watches.filter(({ state }) => state === 'open'),
    ...watches.filter(hasJustEnded),
  ];
}
