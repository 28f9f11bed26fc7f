/** The history query of the keys as each watcher knows them from its gets and watch events, compared with the committed store. */
import { type Bytes, byText, readableKey, replaceControlChars, truncate, utf8Decode } from '../base/index.ts';
import { currentRevision, DEFAULT_RANGE_OPTIONS, type KeyRange, type Kv, range, rangeContains } from '../engine/kv/index.ts';
import type { RangeRequest, RangeResponse, WatchRequest } from '../engine/server/index.ts';
import {
  enclosingCommand,
  type History,
  type Monitor,
  type ReceivedEvent,
  runAt,
  type SimTime,
  watchEventsAt,
} from '../sim/index.ts';
import { pausedSince } from './store/storeChartQuery.ts';

/** A watch that a client has opened or will open. */
export interface WatchAction {
  readonly request: WatchRequest;
  readonly text: string;
  readonly client: number;
  readonly call: number;
}

export interface KnownKey {
  readonly key: string;
  /** Undefined if the client has not received it. */
  readonly value: string | undefined;
  /** The store has another value, no longer has the key, or has a key that the client lacks. */
  readonly mark: 'changed' | 'deleted' | 'missing' | undefined;
}

export interface KnownKeys {
  readonly client: number;
  /** In byte order. Of a long list, only the first marked and the first unmarked keys. */
  readonly keys: readonly KnownKey[];
  /** Of the whole list. */
  readonly count: number;
  readonly markedCount: number;
}

const MAX_KNOWN_KEYS = 8;
const MAX_VALUE_LENGTH = 60;

interface ReceivedGet {
  readonly time: SimTime;
  readonly request: RangeRequest;
  readonly response: RangeResponse;
}

type Copy = Map<Bytes, { readonly value: Bytes | undefined; readonly modRevision: number }>;

/**
 * A range counts from the creation of its watch, or from an earlier get of it. Empty until a resumed run has been backfilled.
 *
 * @param hidesOutcomes leaves out the comparison, which a client cannot make
 */
export function knownKeysAt(
  { history, monitor }: { readonly history: History; readonly monitor: Monitor },
  time: SimTime,
  actions: readonly WatchAction[],
  hidesOutcomes: boolean,
): readonly KnownKeys[] {
  if (history.checkpoints[0]?.kernel.now !== 0) return [];
  // `lock` and `elect` watch only in order to wait.
  const watches = actions
    .filter((action) => enclosingCommand(action) === undefined)
    .map(({ client, call, request }) => ({ ...request, client, call }));
  const store = hidesOutcomes ? undefined : newestStore(history, time);
  return [...new Set(watches.map(({ client }) => client))].flatMap((client) => {
    const until = pausedSince(history, time, client);
    const gets = receivedGets(monitor, client, until);
    const isListed = (watch: KeyRange) =>
      gets.some(({ request }) => rangeContains(request, watch.key) || rangeContains(watch, request.key));
    const ranges = watches.filter(
      (watch) => watch.client === client && ((history.watchStarts.get(watch.call)?.time ?? until) < until || isListed(watch)),
    );
    if (ranges.length === 0) return [];
    const events = ranges.flatMap(({ call }) => watchEventsAt(history, call, until, Number.POSITIVE_INFINITY).events);
    const copy: Copy = new Map();
    let revision = 0;
    for (const received of [...gets, ...events].sort((a, b) => a.time - b.time))
      revision = 'event' in received ? applyEvent(copy, received) : applyGet(copy, received);
    // After a restart, every member can be behind the client for a moment.
    return { client, ...compare(copy, ranges, store && currentRevision(store) >= revision ? store : undefined) };
  });
}

/** Removes the comparison from a result that has one. */
export function withoutMarks(known: KnownKeys): KnownKeys {
  return {
    ...known,
    markedCount: 0,
    keys: known.keys.flatMap((key) => (key.mark === 'missing' ? [] : { ...key, mark: undefined })),
  };
}

function receivedGets({ clients }: Monitor, client: number, until: SimTime): readonly ReceivedGet[] {
  return [...clients.byCall.values()].flatMap(({ action, returned, outcome }) => {
    if (action.client !== client || returned >= until || outcome?.type !== 'ok') return [];
    const { request } = action;
    const { response } = outcome;
    return request.type === 'range' && response.type === 'range' && !request.countOnly ? { time: returned, request, response } : [];
  });
}

/** Returns the event's revision. */
function applyEvent(copy: Copy, { event: { type, kv } }: ReceivedEvent): number {
  if (type === 'delete') copy.delete(kv.key);
  else copy.set(kv.key, kv);
  return kv.modRevision;
}

/** Replaces the part of the range that the response lists completely, and returns its revision. */
function applyGet(copy: Copy, { request, response: { kvs, more, count, header } }: ReceivedGet): number {
  const isFiltered = request.minModRevision || request.maxModRevision || request.minCreateRevision || request.maxCreateRevision;
  const last = more && !isFiltered && request.sortTarget === 'key' ? kvs.at(-1)?.key : undefined;
  const isCovered = (key: Bytes) =>
    last === undefined ? kvs.length === count : request.sortOrder === 'descend' ? key >= last : key <= last;
  const listed = new Set(kvs.map(({ key }) => key));
  for (const key of copy.keys()) if (rangeContains(request, key) && isCovered(key) && !listed.has(key)) copy.delete(key);
  for (const { key, value, modRevision } of kvs)
    if (!request.keysOnly) copy.set(key, { value, modRevision });
    else if (copy.get(key)?.modRevision !== modRevision) copy.set(key, { value: undefined, modRevision });
  return header.revision;
}

/** The store with the highest revision. While there is no leader, that may be the one of a member that has crashed. */
function newestStore(history: History, time: SimTime): Kv | undefined {
  const { hosts, kernel } = runAt(history, time);
  const running = [...hosts.values()];
  const stopped = running.some(({ member }) => member.lessor.isPrimary)
    ? []
    : kernel.members.flatMap(({ lastStop }, i) => (lastStop && runAt(history, lastStop.time).hosts.get(i + 1)) ?? []);
  return [...running, ...stopped].map(({ member }) => member.kv).sort((a, b) => currentRevision(b) - currentRevision(a))[0];
}

function compare(copy: Copy, ranges: readonly KeyRange[], store: Kv | undefined): Omit<KnownKeys, 'client'> {
  const committed = new Map<Bytes, Bytes>();
  for (const { key, rangeEnd } of ranges) {
    const found = store && range(store, { ...DEFAULT_RANGE_OPTIONS, key, rangeEnd });
    for (const pair of found?.ok ? found.value.kvs : []) committed.set(pair.key, pair.value);
  }
  const markOf = (key: Bytes): KnownKey['mark'] => {
    const known = copy.get(key);
    if (store === undefined) return undefined;
    if (known === undefined) return 'missing';
    if (!committed.has(key)) return 'deleted';
    return known.value === undefined || known.value === committed.get(key) ? undefined : 'changed';
  };
  const all = [...new Set([...copy.keys(), ...committed.keys()])]
    .filter((key) => ranges.some((each) => rangeContains(each, key)))
    .sort(byText);
  const marked = all.filter(markOf);
  const keys = [marked, all.filter((key) => !markOf(key))]
    .flatMap((group) => group.slice(0, MAX_KNOWN_KEYS))
    .sort(byText)
    .map((key) => {
      const value = copy.get(key)?.value;
      return {
        key: readableKey(key),
        value: value && replaceControlChars(truncate(utf8Decode(value), MAX_VALUE_LENGTH)),
        mark: markOf(key),
      };
    });
  return { keys, count: all.length, markedCount: marked.length };
}
