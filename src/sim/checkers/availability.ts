/** Measures availability: time without a leader, and the oldest waiting request. Raft promises neither, so they violate nothing. */
import type { InlineRun } from '../driver/inlineDriver.ts';
import type { SimTime } from '../run/scenario.ts';
import { isWorkloadCall, workloadCallStart } from '../run/workload.ts';

/** A time in which no member was leader. `to` is Infinity while it lasts. */
export interface LeaderlessPeriod {
  readonly from: SimTime;
  to: SimTime;
}

/** In µs. The time before the first election counts too. */
export interface Availability {
  /** For how long there has been no leader; undefined if there is one. */
  readonly leaderlessFor: SimTime | undefined;
  readonly leaderlessTotal: SimTime;
  readonly leaderlessLongest: SimTime;
}

export interface WaitingRequest {
  readonly call: number;
  readonly client: number;
  readonly since: SimTime;
}

export function recordLeadership(periods: LeaderlessPeriod[], time: SimTime, hasLeader: boolean): void {
  const last = periods.at(-1);
  if (last?.to !== Number.POSITIVE_INFINITY) {
    if (!hasLeader) periods.push({ from: time, to: Number.POSITIVE_INFINITY });
  } else if (hasLeader) last.to = time;
}

/** Availability just before `time`. */
export function availabilityAt(periods: readonly LeaderlessPeriod[], time: SimTime): Availability {
  let leaderlessFor: SimTime | undefined;
  let leaderlessTotal = 0;
  let leaderlessLongest = 0;
  for (const { from, to } of periods) {
    if (from >= time && from > 0) break;
    const length = Math.min(to, time) - from;
    leaderlessFor = to >= time ? length : undefined;
    leaderlessTotal += length;
    leaderlessLongest = Math.max(leaderlessLongest, length);
  }
  return { leaderlessFor, leaderlessTotal, leaderlessLongest };
}

/** The request that has waited longest for its response. Streams are not waiting. */
export function oldestWaitingRequest({ kernel }: InlineRun): WaitingRequest | undefined {
  const waiting: WaitingRequest[] = [];
  const journalled = new Set<number>();
  for (const { client } of kernel.clients.values()) {
    for (const [call, { spec }] of client.calls) {
      if (STREAMS.includes(spec.request.type)) continue;
      if (isWorkloadCall(call)) waiting.push({ call, client: client.ordinal, since: workloadCallStart(call) });
      else journalled.add(call);
    }
  }
  for (let order = kernel.done - 1; order >= 0 && journalled.size > 0; order--) {
    const entry = kernel.journal[order];
    if (entry?.action.type === 'call' && journalled.delete(entry.action.call))
      waiting.push({ call: entry.action.call, client: entry.action.client, since: entry.at });
  }
  return waiting.sort((a, b) => a.since - b.since)[0];
}

const STREAMS: readonly string[] = ['watch', 'snapshot'];
