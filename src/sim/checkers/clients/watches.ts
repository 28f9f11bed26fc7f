/**
 * Checks etcd's watch guarantees on every message that a client receives: ordered, unique, reliable, atomic, resumable, progress.
 */
import { chunkAt } from '../../../base/index.ts';
import type { KeyValue, WatchEvent, WatchRequest, WatchResponse } from '../../../engine/server/index.ts';
import type { CallAction } from '../../run/action.ts';
import type { SimTime } from '../../run/scenario.ts';
import { callFields, storeFact } from './facts.ts';
import type { ClientContradiction, ClientFact, ResponseDetail } from './findings.ts';
import { pairDifference, valueDetail } from './firstDifference.ts';
import { changesIn, type ModelStore, pairAt, revisionOf } from './modelStore.ts';
import type { ClientChecker, ClientModel, Watch } from './state.ts';

/** A message with its fragments joined. */
interface Message {
  readonly watch: Watch;
  readonly time: SimTime;
  readonly events: readonly WatchEvent[];
}

export function createWatch(action: CallAction, request: WatchRequest): Watch {
  return {
    action,
    // An empty key means the smallest possible key.
    request: request.key === '' ? { ...request, key: '\0' } : request,
    server: undefined,
    lastServer: undefined,
    baseline: undefined,
    next: 0,
    resumeAt: 0,
    lastEvents: [],
    lastEvent: undefined,
    lastProgress: undefined,
    fragments: [],
  };
}

export function checkWatchMessage(checker: ClientChecker, watch: Watch, response: WatchResponse, time: SimTime): void {
  watch.baseline ??= checker.baseline;
  if (watch.server?.baseline !== watch.baseline || checker.baseline !== watch.baseline) watch.baseline = -1;
  const { revision } = response.header;
  if (response.created) {
    const { startRevision } = watch.request;
    watch.next = startRevision > 0 ? startRevision : revision + 1;
    // Until its first event, etcd's client resumes a watch from the revision at which it was created.
    watch.resumeAt = startRevision > 0 ? startRevision : revision;
    watch.lastServer = watch.server;
    return;
  }
  const events = watch.fragments.length === 0 ? response.events : [...watch.fragments, ...response.events];
  watch.fragments = response.fragment === true ? events : [];
  if (response.fragment === true || (response.canceled && response.compactRevision <= 0)) return;
  const message: Message = { watch, time, events };
  const last = events.at(-1)?.kv;
  const upTo = last?.modRevision ?? revision;
  const isModelled = watch.baseline >= 0 && covers(checker.model, watch.next, response.canceled ? undefined : upTo);
  let contradiction = watch.baseline >= 0 ? checkOrder(message) : undefined;
  if (isModelled) {
    contradiction ??= response.canceled
      ? checkCancellation(checker, message, response.compactRevision)
      : checkEvents(checker, message, upTo);
  }
  checker.onVerdict('watches', time, contradiction ?? (isModelled ? 'holds' : 'undecided'));
  watch.next = Math.max(watch.next, upTo + 1);
  watch.lastServer = watch.server;
  if (last === undefined) watch.lastProgress = messageFact(message, 'progress', revision);
  else {
    watch.resumeAt = upTo + 1;
    watch.lastEvents = events.filter(({ kv }) => kv.modRevision === upTo);
    watch.lastEvent = eventFact(message, last);
  }
}

/** Whether the model knows all changes in these revisions. Without `to`: whether it knows all compactions. */
function covers({ store, status }: ClientModel, from: number, to: number | undefined): boolean {
  if (to === undefined) return status === 'current';
  const isComplete = status === 'current' || (status === 'stalled' && to <= revisionOf(store));
  return isComplete && from >= store.revisions.start;
}

/** Compares the events with each other and with earlier messages. */
function checkOrder(message: Message): ClientContradiction | undefined {
  const { watch, events } = message;
  const { lastEvent, lastProgress, lastEvents } = watch;
  for (const [i, { kv }] of events.entries()) {
    const previous = events[i - 1]?.kv;
    if (previous === undefined || previous.modRevision <= kv.modRevision) continue;
    return { rule: 'watchOrdered', facts: [eventFact(message, previous), eventFact(message, kv)] };
  }
  const first = events[0]?.kv;
  if (first === undefined) return undefined;
  if (lastEvent !== undefined && first.modRevision <= lastEvent.revision) {
    const duplicate = lastEvents.find(({ kv }) => kv.key === first.key && kv.modRevision === first.modRevision);
    const earlier = duplicate === undefined ? lastEvent : { ...lastEvent, detail: valueDetail(duplicate.kv) };
    const rule = first.modRevision < lastEvent.revision ? 'watchOrdered' : duplicate === undefined ? 'watchAtomic' : 'watchUnique';
    return { rule, facts: [earlier, eventFact(message, first)] };
  }
  if (lastProgress === undefined || first.modRevision > lastProgress.revision) return undefined;
  return { rule: 'watchProgress', facts: [lastProgress, eventFact(message, first)] };
}

/** Compares the events with the model's changes up to a revision. A progress notification has none. */
function checkEvents(checker: ClientChecker, message: Message, upTo: number): ClientContradiction | undefined {
  const { store, compactRevision } = checker.model;
  const { watch, events } = message;
  const { request } = watch;
  const from = events[0]?.kv.modRevision === watch.resumeAt ? Math.min(watch.resumeAt, watch.next) : watch.next;
  const changes = changesIn(store, request, from, Math.min(upTo, revisionOf(store)));
  let position = 0;
  for (const change of changes) {
    if (change.version === 0 ? request.noDelete : request.noPut) continue;
    const event = events[position];
    const isDelivered = event?.kv.key === change.key && event.kv.modRevision === change.modRevision;
    const difference = isDelivered ? pairDifference(change, event.kv) : undefined;
    // A compaction keeps only the last of a key's changes in its revision.
    if ((!isDelivered || difference !== undefined) && change.modRevision <= compactRevision && isOverwritten(store, change))
      continue;
    if (!isDelivered) return gapBefore(checker, message, position, change, upTo);
    const mismatch = difference ?? previousPairDifference(checker.model, request, event);
    if (mismatch !== undefined) {
      const state = storeFact(checker, change.modRevision - (difference === undefined ? 1 : 0), mismatch.expected);
      return { rule: 'watchReliable', facts: [state, messageFact(message, 'event', change.modRevision, mismatch.observed)] };
    }
    position++;
  }
  return position < events.length ? unexpectedEvent(checker, message, position) : undefined;
}

function isOverwritten(store: ModelStore, change: KeyValue): boolean {
  return chunkAt(store.revisions, change.modRevision)?.changes.findLast(({ key }) => key === change.key) !== change;
}

function previousPairDifference({ store, compactRevision }: ClientModel, request: WatchRequest, { kv, prevKv }: WatchEvent) {
  // The previous pair is omitted once its revision is compacted.
  if (prevKv === undefined && kv.modRevision <= compactRevision) return undefined;
  const hasPrevious = request.prevKv && kv.createRevision !== kv.modRevision;
  return pairDifference(hasPrevious ? pairAt(store, kv.key, kv.modRevision - 1) : undefined, prevKv);
}

/** The message has another event, or none, where `change` is due. */
function gapBefore(
  checker: ClientChecker,
  message: Message,
  position: number,
  change: KeyValue,
  upTo: number,
): ClientContradiction {
  const { watch, events } = message;
  const previous = events[position - 1]?.kv;
  const found = events[position]?.kv;
  if (found !== undefined && found.modRevision < change.modRevision) return unexpectedEvent(checker, message, position);
  const state = storeFact(checker, change.modRevision, valueDetail(change));
  const nearest = found ?? previous;
  if (nearest === undefined) return { rule: 'watchProgress', facts: [state, messageFact(message, 'progress', upTo)] };
  if (isRepeat(previous, found)) return unexpectedEvent(checker, message, position);
  const isPartial = previous?.modRevision === change.modRevision || found?.modRevision === change.modRevision;
  const isResumed = position === 0 && watch.server !== watch.lastServer;
  const rule = isPartial ? 'watchAtomic' : isResumed ? 'watchResumable' : 'watchReliable';
  return { rule, facts: [state, eventFact(message, nearest)] };
}

function unexpectedEvent(checker: ClientChecker, message: Message, position: number): ClientContradiction {
  const { kv } = message.events[position] as WatchEvent; // the caller has found it
  const event = eventFact(message, kv);
  if (isRepeat(message.events[position - 1]?.kv, kv)) return { rule: 'watchUnique', facts: [event, event] };
  const pair = pairAt(checker.model.store, kv.key, kv.modRevision);
  const state = storeFact(checker, kv.modRevision, { field: 'mod_revision', key: kv.key, value: pair?.modRevision.toString() });
  return { rule: 'watchReliable', facts: [state, event] };
}

function isRepeat(previous: KeyValue | undefined, next: KeyValue | undefined): boolean {
  return previous !== undefined && pairDifference(previous, next) === undefined;
}

/** A watch may be canceled only if a compaction has removed the revision that it needs next. */
function checkCancellation(checker: ClientChecker, message: Message, revision: number): ClientContradiction | undefined {
  const { store, compactRevision } = checker.model;
  const { resumeAt, lastEvent } = message.watch;
  if (resumeAt < revision && revision <= compactRevision) return undefined;
  const state = storeFact(checker, revisionOf(store), { field: 'compact_revision', key: '', value: `${compactRevision}` });
  const earlierFact = revision <= compactRevision && lastEvent !== undefined ? lastEvent : state;
  return { rule: 'watchResumable', facts: [earlierFact, messageFact(message, 'compacted', revision)] };
}

function eventFact(message: Message, kv: KeyValue): ClientFact {
  return messageFact(message, 'event', kv.modRevision, valueDetail(kv));
}

function messageFact(
  { watch, time }: Message,
  message: 'event' | 'progress' | 'compacted',
  revision: number,
  detail?: ResponseDetail,
) {
  const { call, client, text } = callFields(watch.action);
  return { type: 'watchMessage', message, call, client, text, time, member: watch.server?.member ?? 0, revision, detail } as const;
}
