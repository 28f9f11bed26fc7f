/**
 * Summarizes a run for the Timeline view: how the requests ended, when no leader had a quorum, and what each member was doing. It
 * combines the timeline with a frame, and ends at that frame's time.
 */

import { deepEqual } from '../base/index.ts';
import type { StopKind } from './frame/callPhase.ts';
import type { ClusterPeriod, LinkCondition, MemberCondition } from './frame/clusterPeriod.ts';
import type { CommandResult } from './frame/commandResult.ts';
import type { Frame } from './frame/frame.ts';
import type { LaneSegment, Timeline, TimelineEvent } from './frame/timeline.ts';
import { resultOf } from './results/selectResult.ts';

/** Virtual µs. */
interface Interval {
  readonly from: number;
  readonly to: number;
}

/** `sent` is for a command that has no single response, such as a watch or a lock, unless it fails. */
export type RequestEnding = 'ok' | 'compareFailed' | 'waiting' | 'sent' | 'canceled' | 'failed' | 'timedOut';

export interface RequestSummary extends Interval {
  readonly text: string;
  /** The ordinal of the member that was asked last; 0 = none. */
  readonly member: number;
  readonly outcome: RequestEnding;
  /** Whether a write with an unknown outcome was lost or applied. Absent until that is certain. */
  readonly effect?: 'lost' | 'applied' | undefined;
}

/** An interval in which no leader reached a quorum. */
export interface Outage extends Interval {
  /** It is the wait for the run's first leader, and no fault has prolonged it. */
  readonly isStartup: boolean;
  /** The term before that of the leader who ended it, if several connected members campaigned in it and none won. */
  readonly splitTerm?: number | undefined;
}

export type LaneState = LaneSegment['role'] | Exclude<MemberCondition, 'none'>;

export interface StateSpan extends Interval, StopKind {
  readonly state: LaneState;
  readonly term: number;
}

export interface LinkSpan extends Interval {
  readonly condition: Exclude<LinkCondition, { readonly type: 'whole' }>;
  /** The cut may have begun before the span, or may last beyond it. */
  readonly isPartial?: boolean;
}

export interface LaneSummary {
  readonly name: string;
  readonly states: readonly StateSpan[];
  readonly links: readonly LinkSpan[];
}

export interface RunSummary {
  readonly end: number;
  readonly requests: readonly RequestSummary[];
  readonly outages: readonly Outage[];
  /** By ordinal - 1. */
  readonly lanes: readonly LaneSummary[];
  /** The faults and repairs that the lanes do not show, such as a slow link. */
  readonly otherActions: readonly TimelineEvent[];
}

const SHOWN_ELSEWHERE: ReadonlySet<TimelineEvent['kind']> = new Set([
  ...(['crash', 'restart', 'shutdown', 'pause', 'resume'] as const),
  ...(['cut', 'heal'] as const),
]);

export interface SummaryOptions {
  /** The calls up to this one are the page's example, and not the user's. */
  readonly exampleCalls: number;
  /** Whether to say what became of a write, which its client cannot know. */
  readonly tellsEffects: boolean;
}

export function summarizeRun(timeline: Timeline, frame: Frame, options: SummaryOptions): RunSummary {
  const end = frame.time;
  const { periods } = frame.clusterFacts;
  const requests: RequestSummary[] = [];
  const actions: TimelineEvent[] = [];
  for (const event of timeline.events) {
    if (event.time > end) break;
    if (event.kind !== 'call') actions.push(event);
    const request = event.text === '' ? undefined : requestOf(frame, event, options);
    if (request !== undefined) requests.push(request);
  }
  const firstFaultAt = actions.find(({ fault }) => fault)?.time ?? Number.POSITIVE_INFINITY;
  const lanes: readonly LaneSummary[] = frame.members.map(({ name, ordinal }) => ({
    name,
    states: statesOf(
      timeline.segments.filter(({ member, from }) => member === ordinal && from <= end),
      spansOf(periods, end, ({ conditions }) => conditions[ordinal - 1] ?? 'none'),
    ),
    links: spansOf(periods, end, ({ links }) => links[ordinal - 1]).flatMap(({ from, to, value }) =>
      value === undefined || value.type === 'whole' ? [] : { from, to, condition: value },
    ),
  }));
  const splitTerms = splitTermsOf(lanes);
  return {
    end,
    requests,
    outages: spansOf(periods, end, ({ hasLeader }) => hasLeader)
      .filter(({ value }) => !value)
      .map(({ from, to }) => ({ from, to, isStartup: from === 0 && to <= firstFaultAt, splitTerm: splitTerms.get(to) })),
    lanes: lanes.map((lane) => ({ ...lane, links: lane.links.map((span) => withPartial(span, lane, lanes)) })),
    otherActions: actions.filter(({ kind }) => !SHOWN_ELSEWHERE.has(kind)),
  };
}

/** The terms that ended in a split vote, by the time at which the next term's leader was elected. */
function splitTermsOf(lanes: readonly LaneSummary[]): ReadonlyMap<number, number> {
  const electedAt = new Map<number, number>();
  const candidates = new Map<number, Set<string>>();
  for (const { name, states, links } of lanes)
    for (const { state, term, from, to } of states) {
      if (state === 'leader' && !electedAt.has(term)) electedAt.set(term, from);
      if (state !== 'candidate' || links.some((link) => link.from < to && from < link.to)) continue;
      candidates.set(term, (candidates.get(term) ?? new Set<string>()).add(name));
    }
  const isSplit = (term: number) => !electedAt.has(term) && (candidates.get(term)?.size ?? 0) > 1;
  return new Map([...electedAt].flatMap(([term, time]) => (isSplit(term - 1) ? [[time, term - 1]] : [])));
}

/** A span ends at any change of its member's links. A link to a member that is cut off shows only in that member's lane. */
function withPartial(span: LinkSpan, own: LaneSummary, lanes: readonly LaneSummary[]): LinkSpan {
  const { condition } = span;
  if (condition.type === 'cutOff') return span;
  const ends = 'peer' in condition ? [own, lanes[condition.peer - 1]] : lanes;
  const continues = ({ from, to }: LinkSpan): boolean => (from < span.from && to >= span.from) || (from <= span.to && to > span.to);
  return ends.some((lane) => lane?.links.some(continues)) ? { ...span, isPartial: true } : span;
}

interface ValueSpan<Value> {
  readonly from: number;
  to: number;
  readonly value: Value;
}

/** Divides the run into the longest intervals in which a value stays the same. */
function spansOf<Value>(
  periods: readonly ClusterPeriod[],
  end: number,
  select: (period: ClusterPeriod) => Value,
): readonly ValueSpan<Value>[] {
  const spans: ValueSpan<Value>[] = [];
  for (const period of periods) {
    const value = select(period);
    const last = spans.at(-1);
    if (last !== undefined && deepEqual(last.value, value)) continue;
    if (last !== undefined) last.to = period.from;
    spans.push({ from: period.from, to: end, value });
  }
  return spans;
}

/** Divides a member's segments where its condition changes. Both lists are in order of time. */
function statesOf(segments: readonly LaneSegment[], conditions: readonly ValueSpan<MemberCondition>[]): readonly StateSpan[] {
  const states: StateSpan[] = [];
  let first = 0;
  for (const { from, to, role, term, isNoCrash } of segments) {
    while (first < conditions.length - 1 && (conditions[first]?.to ?? 0) <= from) first++;
    for (let i = first; i < conditions.length; i++) {
      const condition = conditions[i];
      if (condition === undefined || (i > first && condition.from >= to)) break;
      const span = {
        from: Math.max(from, condition.from),
        to: Math.min(to, condition.to),
        term,
        state: stateOf(role, condition.value),
        ...(isNoCrash && { isNoCrash }),
      };
      const last = states.at(-1);
      if (last?.state === span.state && last.term === term && last.isNoCrash === isNoCrash)
        states[states.length - 1] = { ...last, to: span.to };
      else states.push(span);
    }
  }
  return states;
}

/** A removed member may run for a moment longer, but its role no longer counts. */
function stateOf(role: LaneSegment['role'], condition: MemberCondition): LaneState {
  if (condition === 'removed') return condition;
  if (role === 'stopped') return role;
  if (condition === 'paused' || condition === 'blocked') return condition;
  return condition === 'learner' && role === 'follower' ? condition : role;
}

function requestOf(
  frame: Frame,
  { call, text, time: from }: TimelineEvent,
  { exampleCalls, tellsEffects }: SummaryOptions,
): RequestSummary | undefined {
  if (call === undefined || call <= exampleCalls) return undefined;
  const { byCall, log } = frame.callIndex;
  const own = byCall.get(call)?.result;
  const open = log.open.get(call);
  const requestType = own?.request ?? open?.request.type;
  const command = (own ?? open)?.command;
  const isLasting = requestType === 'watch' || command !== undefined;
  // The lease of a `lock` or `elect` is no request of the user's, unless the command fails there.
  if (command !== undefined && requestType === 'leaseGrant' && (own?.type !== 'failed' || own.at > frame.time)) return undefined;
  const waiting: RequestSummary = { from, to: frame.time, text, member: 0, outcome: 'waiting' };
  const sent: RequestSummary = { ...waiting, to: from, outcome: 'sent' };
  if (own === undefined || own.at > frame.time) return isLasting ? sent : waiting;
  if (isLasting && ['ok', 'compareFailed', 'canceled'].includes(outcomeOf(own))) return sent;
  // The cluster's facts are costly, and change the outcome only of a failure or of a command with several requests.
  const result = isLasting || (own.type !== 'failed' && own.typed === undefined) ? own : resultOf(frame, call);
  if (result === undefined) return sent;
  if (result.type === 'running') return waiting;
  const to = byCall.get(result.call)?.result.at ?? own.at;
  return { from, to, text, member: result.member, outcome: outcomeOf(result), effect: tellsEffects ? effectOf(result) : undefined };
}

function outcomeOf(result: CommandResult): RequestEnding {
  switch (result.type) {
    case 'failed':
      if (result.cause === 'timeout') return 'timedOut';
      return result.cause === 'canceled' ? 'canceled' : 'failed';
    case 'compacted':
    case 'futureRevision':
    case 'watchCompacted':
      return 'failed';
    case 'leaseMissing':
      // `lease timetolive` succeeds, and reports that the lease has expired.
      return result.request === 'leaseTimeToLive' ? 'ok' : 'failed';
    case 'endpoints':
      return result.reports.some(({ failure }) => failure !== undefined) ? 'failed' : 'ok';
    case 'txn':
      return result.succeeded ? 'ok' : 'compareFailed';
    default:
      return 'ok';
  }
}

function effectOf(result: CommandResult): RequestSummary['effect'] {
  return result.type === 'failed' && (result.effect === 'lost' || result.effect === 'applied') ? result.effect : undefined;
}
