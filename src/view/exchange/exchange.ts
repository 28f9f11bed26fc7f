/**
 * Builds an exchange, which is what the plain sequence diagram shows: the events of one request, election or repair, without the
 * idle time between them and without the messages that changed nothing.
 */
import type { MessageOutcome } from '../frame/messageOutcome.ts';
import { PAUSE, type SequenceEvent, type TimeRange } from '../sequence/events.ts';
import { kindCode } from '../sequence/kindCodes.ts';
import { firstIdAfter, firstIdFrom, sequenceEventAt } from '../sequence/readEvents.ts';
import { FATE, kindIndexOf, type SequenceIndex } from '../sequence/sequenceIndex.ts';
import { causeOf, chainOf } from './causes.ts';
import {
  clusterTopicAt,
  type ExchangeSource,
  type ExchangeTopic,
  isAboutCall,
  isCampaign,
  isRole,
  lastBefore,
  topicAt,
} from './chooseTopic.ts';
import { type ExchangeFacts, factsOf } from './exchangeFacts.ts';
import { isBeforeHeadline, statedTopic } from './statedTopic.ts';

export interface SequenceExchange extends ExchangeFacts {
  /** The stretches of time that are shown, in order. There is at least one. */
  readonly parts: readonly TimeRange[];
  /** In time order. */
  readonly events: readonly SequenceEvent[];
  /** The ids of the deciding path: the events through which the request was answered, the election won or the log repaired. */
  readonly path: ReadonlySet<number>;
  /** A message is still in flight, or has only just arrived. */
  readonly isUnfolding: boolean;
  /** The outcome of the messages that the headline speaks of. */
  readonly outcome: MessageOutcome | undefined;
  /** Set if the headline speaks of something later. It says what the exchange is about. */
  readonly earlier?: 'request' | 'election' | 'repair' | 'message';
}

/** This limit keeps the work of a paint small, whatever the load. */
const MAX_EVENTS_PER_PART = 600;
/** An fsync and a reply with its jitter take about this many steps. */
const STEPS_TO_ACKNOWLEDGE = 1.5;
const MAX_SLOWDOWN = 3;

/**
 * The exchange that the headline speaks of, or else the latest at `time`; undefined before the first. A selected event is always
 * shown: in that exchange, in the one of its own time, or alone with its causes.
 */
export function exchangeAt(source: ExchangeSource, time: number, selected?: SequenceEvent): SequenceExchange | undefined {
  const current = currentExchange(source, time, selected);
  if (selected === undefined || current?.events.some(({ id }) => id === selected.id)) return current;
  for (const moment of [time, selected.at, endOf(source.index, selected.id)]) {
    const topic = topicAt(source, Math.min(moment, source.live));
    const exchange = topic && buildExchange(source, topic, selected);
    if (exchange?.events.some(({ id }) => id === selected.id)) return exchange;
  }
  return { ...buildExchange(source, { events: [selected], prelude: [] }, selected), repair: undefined };
}

/** A headline that states no topic is rather about an election or a repair than a request. A step may have gone on to either. */
function currentExchange(source: ExchangeSource, time: number, selected: SequenceEvent | undefined): SequenceExchange | undefined {
  let earlier: SequenceExchange | undefined;
  for (const choose of source.stepAt === undefined ? [statedTopic, clusterTopicAt, topicAt] : [statedTopic, topicAt]) {
    const topic = choose(source, time);
    if (topic === undefined) continue;
    const exchange = buildExchange(source, topic, selected);
    // A request that waits is still the headline's, however long ago its last message was sent.
    const isStated = choose === statedTopic && source.stepAt === undefined;
    if (isStated || !isBeforeHeadline(source, topic, exchange.parts.at(-1)?.to ?? 0)) return exchange;
    earlier = { ...exchange, earlier: subjectOf(topic, exchange) };
  }
  return earlier;
}

function subjectOf(topic: ExchangeTopic, { repair }: SequenceExchange): NonNullable<SequenceExchange['earlier']> {
  if (topic.events.length === 0) return 'message';
  if (isAboutCall(topic)) return 'request';
  return repair === undefined ? 'election' : 'repair';
}

function buildExchange(source: ExchangeSource, topic: ExchangeTopic, selected: SequenceEvent | undefined): SequenceExchange {
  const { index, live } = source;
  const win = topic.events.find((event) => isRole(event, 'leader'));
  // The members that follow a winner decide nothing.
  const outcomes = topic.events.filter((event) => win === undefined || !isRole(event, 'follower'));
  const goals = [...topic.prelude, ...outcomes].filter((event) => !isCampaign(event));
  const { messages = [], outcome } = topic;
  // A message stands for itself, without the campaign or the request that it came from.
  const besides = messages.flatMap((each) => (each.type === 'message' ? each : chainOf(index, each)));
  const path = topic.events.length === 0 ? besides : goals.flatMap((goal) => chainOf(index, goal));
  const counted = path.flatMap((event) => acknowledgementsOf(index, event));
  const flights = messages.flatMap((each) => flightEndsOf(source, each));
  const shownWhole = [...topic.prelude, ...outcomes.filter((event) => win === undefined || !isCampaign(event))];
  const windows = mergeRanges([
    ...flights,
    ...[...topic.events, ...path, ...counted, ...besides].map(({ id, at }) => ({ from: at, to: endOf(index, id) })),
    ...shownWhole.map((event) => ({ from: event.at, to: aftermathEndOf(source, topic, event) })),
  ]);
  const kept = new Set(
    [...topic.events, ...path, ...counted, ...besides, ...(selected === undefined ? [] : [selected])].map(({ id }) => id),
  );
  const faults = precedingFaults(source, topic, windows[0]?.from ?? 0).map(({ at }) => ({ from: at, to: at }));
  const contents = [...faults, ...windows].map((range) => ({ range, shown: eventsIn(source, range, kept) }));
  const events = contents.flatMap(({ shown }) => shown);
  const extents = contents.flatMap(({ range, shown }) => (shown.length === 0 ? [] : extentOf(index, shown, range)));
  const parts = mergeRanges([...extents, ...flights]);
  return {
    parts,
    events,
    path: new Set(path.map(({ id }) => id)),
    isUnfolding: live < (parts.at(-1)?.to ?? 0) + source.frame.timing.slowestStep / 4,
    outcome,
    ...factsOf(source, topic, events, parts),
  };
}

/** The acknowledgements that a commit has counted, one for each follower. They come later if the first ones were lost. */
function acknowledgementsOf(index: SequenceIndex, commit: SequenceEvent): readonly SequenceEvent[] {
  if (commit.type !== 'commit') return [];
  const { kind, to, fate } = index.columns;
  const counted = idsBetween(Math.max(0, commit.id - MAX_EVENTS_PER_PART), commit.id)
    .filter((id) => kind[id] === kindCode('replication') && to[id] === commit.member && fate[id] === FATE.delivered)
    .map((id) => sequenceEventAt(index, id))
    .filter((event) => event.type === 'message')
    .filter(({ message, index: last, arrivesAt }) => message === 'ack' && last >= commit.index && arrivesAt <= commit.at);
  return counted.filter((ack) => ack === counted.find(({ from }) => from === ack.from));
}

/** A message that a fault has held or delayed counts only with its sending, so that its wait becomes a pause. */
function endOf({ columns }: SequenceIndex, id: number): number {
  return (columns.effect[id] === 0 ? columns.end[id] : columns.at[id]) ?? 0;
}

/** Both ends of a message's flight take about half a latency each, and the wait between them becomes a pause. */
function flightEndsOf({ frame, live }: ExchangeSource, event: SequenceEvent): readonly TimeRange[] {
  if (event.type !== 'message') return [];
  const end = event.loss?.at ?? event.arrivesAt;
  const half = Math.ceil(frame.environment.latency / 2);
  const start = { from: event.at, to: Math.min(end, event.at + half) };
  return end > live ? [start] : [start, { from: Math.max(event.at, end - half - 1), to: end }];
}

/** The part of a range that its events use. */
function extentOf(index: SequenceIndex, events: readonly SequenceEvent[], { to }: TimeRange): TimeRange {
  return { from: events[0]?.at ?? 0, to: Math.min(to, Math.max(...events.map(({ id }) => endOf(index, id)))) };
}

function mergeRanges(ranges: readonly TimeRange[]): TimeRange[] {
  const merged: TimeRange[] = [];
  for (const range of ranges.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last === undefined || range.from > last.to + PAUSE) merged.push(range);
    else merged.splice(-1, 1, { from: last.from, to: Math.max(last.to, range.to) });
  }
  return merged;
}

/** An election ends when its winner's first messages have arrived, and a repair when it has been acknowledged. */
function aftermathEndOf({ index, frame }: ExchangeSource, topic: ExchangeTopic, event: SequenceEvent): number {
  if (isRole(event, 'leader')) return lastArrivalOf(index, event);
  const burstEnd = burstEndOf(index, event.id);
  if (isCampaign(event) || isAboutCall(topic)) return burstEnd;
  return Math.min(burstEnd, endOf(index, event.id) + STEPS_TO_ACKNOWLEDGE * frame.timing.slowestStep);
}

/** The end of the activity that follows an event. Another request or a fault begins something else. */
function burstEndOf(index: SequenceIndex, id: number): number {
  const { at, kind, from, to } = index.columns;
  let end = endOf(index, id);
  for (let next = id + 1; next < Math.min(index.count, id + MAX_EVENTS_PER_PART); next++) {
    const time = at[next] ?? 0;
    if (time > end + PAUSE) break;
    const isRequest = (from[next] ?? 0) < 0 && to[next] !== 0;
    if (time > (at[id] ?? 0) && (isRequest || kind[next] === kindCode('fault'))) return Math.min(end, time - 1);
    if (kind[next] !== kindCode('heartbeat')) end = Math.max(end, endOf(index, next));
  }
  return end;
}

/** When the messages that were sent with an event have arrived, apart from those that take far longer than the fastest. */
function lastArrivalOf(index: SequenceIndex, { id, at }: SequenceEvent): number {
  const { to, fate } = index.columns;
  const sent = idsBetween(id, firstIdAfter(index, at)).filter((each) => to[each] !== 0 && fate[each] === FATE.delivered);
  const delays = sent.map((each) => endOf(index, each) - at);
  return at + Math.max(0, ...delays.filter((delay) => delay <= Math.min(...delays) * MAX_SLOWDOWN));
}

function idsBetween(first: number, end: number): number[] {
  return Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i);
}

/** The user's latest fault or repair before an election or a repair, unless another subject lies between. */
function precedingFaults({ index }: ExchangeSource, topic: ExchangeTopic, start: number): readonly SequenceEvent[] {
  const firstId = firstIdFrom(index, start);
  const id = lastBefore(kindIndexOf(index, 'fault').ids, firstId);
  if (id <= lastBefore(index.subjects.ids, firstId) || isAboutCall(topic) || topic.prelude.some(isCampaign)) return [];
  return [sequenceEventAt(index, id)];
}

/** These messages are shown only if something followed from them. */
const ROUTINE_MESSAGES: readonly string[] = ['heartbeat', 'heartbeatAck', 'commit', 'ack', 'other'];
const MINOR_MARKS: readonly string[] = ['apply', 'compact'];

/** The events that begin in the range, without those that change nothing in it. */
function eventsIn({ index, live }: ExchangeSource, range: TimeRange, kept: ReadonlySet<number>): readonly SequenceEvent[] {
  const all = idsBetween(firstIdFrom(index, range.from), firstIdAfter(index, Math.min(range.to, live)))
    .filter((id, i) => kept.has(id) || i < MAX_EVENTS_PER_PART)
    .map((id) => sequenceEventAt(index, id, live));
  const acknowledgements = firstAcknowledgements(all.filter(({ id }) => endOf(index, id) <= range.to));
  const causes = new Set<number>();
  const shown: SequenceEvent[] = [];
  for (const event of all.reverse()) {
    const isRoutine = event.type === 'message' && ROUTINE_MESSAGES.includes(event.message) && !event.carriesRead;
    const isNeeded = kept.has(event.id) || causes.has(event.id) || acknowledgements.has(event.id);
    if (!isNeeded && (isRoutine || MINOR_MARKS.includes(event.type))) continue;
    shown.push(event);
    causes.add(causeOf(index, event)?.id ?? -1);
  }
  return shown.reverse();
}

/** The first acknowledgement after a member has stored entries tells the leader something new. */
function firstAcknowledgements(events: readonly SequenceEvent[]): ReadonlySet<number> {
  const ids = new Set<number>();
  const unacknowledged = new Set<string>();
  for (const event of events) {
    if (event.type === 'append') unacknowledged.add(`${event.member} ${event.index + event.count - 1}`);
    if (event.type === 'snapshot') unacknowledged.add(`${event.member} ${event.index}`);
    if (event.type === 'message' && event.message === 'ack' && unacknowledged.delete(`${event.from} ${event.index}`))
      ids.add(event.id);
  }
  return ids;
}
