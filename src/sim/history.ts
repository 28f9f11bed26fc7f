/**
 * Replays a run inline from (scenario, seed, journal) and answers queries about any member at any past time, including members that
 * are down. It clones the cluster every 10 virtual seconds, with structural sharing, and replays from the nearest clone. Comparing
 * its trace digest with the live run's verifies determinism.
 */
import { assert, type Bytes, byText, type Id64 } from '../base/index.ts';
import {
  compactRevision,
  currentRevision,
  DEFAULT_RANGE_OPTIONS,
  getWatcher,
  type KeyHistory,
  keyHistories,
  missedChanges,
  range,
  type WatcherState,
} from '../engine/kv/index.ts';
import { formatLogLine } from '../engine/raft/index.ts';
import { describeApiError, type KeyValue, type ServerLine, type WatchRequest } from '../engine/server/index.ts';
import { type Host, type HostLine, hostDigest, hostLines } from './host/index.ts';
import { advanceInline, cloneInlineRun, createInlineRun, digestsInline, type InlineRun } from './inlineDriver.ts';
import { type ClientNotification, loadJournal, type ReleasedOutput } from './kernel/index.ts';
import type { JournalEntry } from './run/action.ts';
import { addressOf, type Scenario, SECOND, type SimTime } from './run/scenario.ts';
import { traceDigest } from './run/trace.ts';
import { watchesOf } from './world/client/state.ts';

/** Virtual time between two checkpoints. */
const CHECKPOINT_INTERVAL = 10 * SECOND;

export interface History {
  readonly run: InlineRun;
  /** Clones of the run in ascending time; the first is of the history's start. */
  readonly checkpoints: InlineRun[];
  /** Every watch request so far, by call number. */
  readonly watchCalls: Map<number, WatchCall>;
  /** Ended watches, in the order in which their clients were notified. */
  readonly endedWatches: EndedWatch[];
  readonly observer: HistoryObserver | undefined;
}

/** Maintains additional state alongside a history, and can copy it at the same checkpoints. */
export interface HistoryObserver {
  onRelease(released: ReleasedOutput): void;
  /** Called when the history takes a checkpoint. */
  onCheckpoint(at: SimTime): void;
}

interface WatchCall {
  readonly client: number;
  readonly request: WatchRequest;
  readonly text: string;
}

/** A watch's request and the client that sent it. */
export interface WatchOrigin extends WatchCall {
  readonly call: number;
}

/** An open watch as its member holds it. */
export interface HistoricWatch extends WatchOrigin {
  /** Ordinal. */
  readonly member: number;
  /** The current revision of that member's store. */
  readonly revision: number;
  readonly state: WatcherState;
  /** Nothing below this revision is left to send. For a synced watcher it only advances with events, so it may lag. */
  readonly minRevision: number;
  /** Changes not sent to it yet, counted up to {@link MAX_MISSED}. */
  readonly missed: number;
}

/** A watch that no member holds, because its client is connecting. */
export interface HistoricDetachedWatch extends WatchOrigin {
  /** The revision from which it will resume; 0 = not created yet. */
  readonly nextRevision: number;
}

export interface EndedWatch extends WatchOrigin {
  readonly time: SimTime;
  /** If > 0, the start revision was compacted, and this is the oldest readable one. */
  readonly compactRevision: number;
  /** The server's message; '' if the client cancelled the watch. */
  readonly reason: string;
}

/** A member's store with its uncompacted versions. */
export interface HistoricStore {
  readonly isUp: boolean;
  readonly revision: number;
  /** -1: never compacted. */
  readonly compactRevision: number;
  readonly histories: readonly KeyHistory[];
  /** Number of keys with the prefix, including those beyond the limit. */
  readonly keyCount: number;
}

/** A lease as its member knows it. */
export interface HistoricLease {
  readonly id: Id64;
  /** Seconds, as granted. */
  readonly ttl: number;
  /** Expiry in virtual µs; 0 if this member does not track expiry. */
  readonly endsAt: SimTime;
  /** A new leader has extended it to its full TTL plus an election timeout, and no client has renewed it since. */
  readonly isExtended: boolean;
  /** In byte order. */
  readonly keys: readonly Bytes[];
}

/** A formatted line of a member's server log. */
export interface HistoricLine extends ServerLine {
  /** Line number within its process. */
  readonly number: number;
  readonly time: SimTime;
}

/** Number of ended watches that are retained. */
const MAX_ENDED_WATCHES = 256;
/** Limit when counting a watcher's missed changes. */
const MAX_MISSED = 1000;

/** A member's state at a past time. */
export interface HistoricMember {
  readonly isUp: boolean;
  /** The store's revision; 0 if the member was down. */
  readonly revision: number;
  readonly pairs: readonly KeyValue[];
  readonly digest: string;
}

/** The names that a member knew at a past time, each list sorted. */
export interface HistoricNames {
  readonly keys: readonly Bytes[];
  readonly leases: readonly Id64[];
  readonly members: readonly Id64[];
  readonly users: readonly Bytes[];
  readonly roles: readonly Bytes[];
}

/** The history of a run at time 0. */
export function createHistory(scenario: Scenario, witness?: HistoryObserver): History {
  return historyFrom({ run: createInlineRun(scenario), watchCalls: new Map(), endedWatches: [] }, witness);
}

/** A history that starts in the middle of a run. It takes ownership of its arguments. */
export function historyFrom(
  { run, watchCalls, endedWatches }: Pick<History, 'run' | 'watchCalls' | 'endedWatches'>,
  witness?: HistoryObserver,
): History {
  witness?.onCheckpoint(run.kernel.now);
  return { run, checkpoints: [cloneInlineRun(run)], watchCalls, endedWatches, observer: witness };
}

/**
 * Prepends the earlier part to a history that started mid-run.
 *
 * @param earlier a history that has been replayed up to that start
 */
export function prependHistory({ run, checkpoints }: History, earlier: History): void {
  const { now, done, journal } = earlier.run.kernel;
  assert(checkpoints[0]?.kernel.now === now, 'the past ends where a history begins', { end: now });
  checkpoints.unshift(...earlier.checkpoints);
  for (let order = 0; order < done; order++) run.kernel.journal[order] = journal[order] as JournalEntry; // order < done
}

/**
 * Replays the run up to `until`.
 *
 * @param entries the journal entries since the previous call
 * @returns the digest of the trace so far
 */
export function replayHistory(history: History, entries: readonly JournalEntry[], until: SimTime): string {
  const { run, checkpoints } = history;
  loadJournal(run.kernel, entries);
  for (const { action } of entries) {
    if (action.type !== 'call' || action.request.type !== 'watch') continue;
    const { client, request, text } = action;
    history.watchCalls.set(action.call, { client, request, text });
  }
  while (run.kernel.now < until) {
    const last = checkpoints.at(-1)?.kernel.now ?? 0;
    const released = advanceInline(run, Math.min(until, last + CHECKPOINT_INTERVAL));
    for (const item of released.news) recordWatchEnd(history, item);
    history.observer?.onRelease(released);
    if (run.kernel.now < last + CHECKPOINT_INTERVAL) continue;
    checkpoints.push(cloneInlineRun(run));
    history.observer?.onCheckpoint(run.kernel.now);
  }
  return traceDigest(run.kernel.hash);
}

/** A member's state just before `time`. */
export function memberAt(history: History, member: number, time: SimTime): HistoricMember {
  const host = runAt(history, time).hosts.get(member);
  if (host === undefined) return { isUp: false, revision: 0, pairs: [], digest: '' };
  const { kv } = host.member;
  const everything = range(kv, { ...DEFAULT_RANGE_OPTIONS, key: '\0', rangeEnd: '\0' });
  assert(everything.ok, 'the current revision can always be read');
  return { isUp: true, revision: currentRevision(kv), pairs: everything.value.kvs, digest: hostDigest(host) };
}

/**
 * A member's keys that start with `prefix`, just before `time`.
 *
 * @param maxKeys limit on the keys returned
 * @param maxVersions limit on the versions of each key; the latest are returned
 */
export function storeAt(
  history: History,
  member: number,
  time: SimTime,
  { prefix, maxKeys, maxVersions }: { readonly prefix: Bytes; readonly maxKeys: number; readonly maxVersions: number },
): HistoricStore {
  const kv = runAt(history, time).hosts.get(member)?.member.kv;
  if (kv === undefined) return { isUp: false, revision: 0, compactRevision: -1, histories: [], keyCount: 0 };
  const keys = { key: prefix === '' ? '\0' : prefix, rangeEnd: prefixEnd(prefix) };
  const found = keyHistories(kv, keys, maxKeys, maxVersions);
  return { isUp: true, revision: currentRevision(kv), compactRevision: compactRevision(kv), ...found };
}

/** The watches just before `time`: open ones by member and call, detached ones, and ended ones with the latest last. */
export function watchesAt(
  history: History,
  time: SimTime,
): {
  readonly open: readonly HistoricWatch[];
  readonly away: readonly HistoricDetachedWatch[];
  readonly ended: readonly EndedWatch[];
} {
  const open: HistoricWatch[] = [];
  const run = runAt(history, time);
  for (const [member, host] of [...run.hosts].sort(([a], [b]) => a - b)) {
    const { kv, calls } = host.member;
    for (const call of [...calls.watches.keys()].sort((a, b) => a - b)) {
      const watcher = getWatcher(kv, call);
      const origin = history.watchCalls.get(call);
      if (watcher === undefined || origin === undefined) continue;
      const { from, count } = missedChanges(kv, watcher, MAX_MISSED);
      const position = { revision: currentRevision(kv), state: watcher.state, minRevision: from, missed: count };
      open.push({ ...origin, call, member, ...position });
    }
  }
  const ended = history.endedWatches.filter((watch) => watch.time < time);
  const accounted = new Set([...open, ...ended].map(({ call }) => call));
  const away: HistoricDetachedWatch[] = [];
  for (const { client } of run.kernel.clients.values())
    for (const { call, nextRevision } of watchesOf(client)) {
      const origin = history.watchCalls.get(call);
      if (origin !== undefined && !accounted.has(call)) away.push({ ...origin, call, nextRevision });
    }
  return { open, away, ended };
}

/**
 * The leases just before `time`, sorted by id. They come from the leader, whose clock expires them, or without a leader from the
 * running member with the highest applied index.
 */
export function leasesAt(history: History, time: SimTime): { readonly clock: number; readonly leases: readonly HistoricLease[] } {
  let best: Host | undefined;
  for (const [, host] of [...runAt(history, time).hosts].sort(([a], [b]) => a - b)) {
    if (best === undefined || knowsLeasesBetter(host, best)) best = host;
  }
  if (best === undefined) return { clock: 0, leases: [] };
  const { leases, lessor } = best.member;
  const known = [...leases.byId.values()].sort((a, b) => byText(a.id, b.id));
  return {
    clock: lessor.isPrimary ? best.config.ordinal : 0,
    leases: known.map(({ id, ttl, keys }) => ({
      id,
      ttl,
      endsAt: lessor.endsAt.get(id) ?? 0,
      isExtended: lessor.extended.has(id),
      keys: [...keys].sort(byText),
    })),
  };
}

/**
 * The keys, leases, members, users and roles that a member knows just before `time`.
 *
 * @param prefix filters the keys
 * @param maxKeys limit on the keys returned
 */
export function namesAt(history: History, member: number, time: SimTime, prefix: Bytes, maxKeys: number): HistoricNames {
  return namesOf(runAt(history, time).hosts.get(member), prefix, maxKeys);
}

/** Like {@link namesAt}, for a host's current state. All lists are empty if the member is down. */
export function namesOf(host: Host | undefined, prefix: Bytes, maxKeys: number): HistoricNames {
  const found = host?.member;
  if (found === undefined) return { keys: [], leases: [], members: [], users: [], roles: [] };
  const { kv, leases, auth, membership } = found;
  const keys = { key: prefix === '' ? '\0' : prefix, rangeEnd: prefixEnd(prefix) };
  const everything = range(kv, { ...DEFAULT_RANGE_OPTIONS, ...keys, limit: maxKeys, keysOnly: true });
  assert(everything.ok, 'the current revision can always be read');
  return {
    keys: everything.value.kvs.map(({ key }) => key),
    leases: [...leases.byId.keys()].sort(byText),
    members: membership.members.map(({ id }) => id),
    users: auth.users.map(({ name }) => name),
    roles: auth.roles.map(({ name }) => name),
  };
}

/** The display name of every member that has ever existed, by id. */
export function memberNames({ run }: History): ReadonlyMap<Id64, string> {
  const { places, scenario } = run.kernel;
  return new Map([...places].map(([id, place]) => [id, addressOf(scenario, place).name]));
}

/** The retained log lines that a member's process wrote before `time`, formatted as in etcd 3.6. */
export function linesAt(history: History, member: number, time: SimTime): readonly HistoricLine[] {
  const host = runAt(history, time).hosts.get(member);
  if (host === undefined) return [];
  const { start } = host.lines;
  return hostLines(host, 0, time).map((line, at) => ({ number: start + at, time: line.time, ...toServerLine(line.line) }));
}

/**
 * Replays the same run, as far as this history has, with --log-level debug. It needs a separate history, because at that level etcd
 * also words some other lines differently. Only the log lines differ.
 *
 * @param before the previous result, which is continued
 */
export function debugLevelHistory({ run: { kernel } }: History, before: History | undefined): History {
  const { scenario, journal, now } = kernel;
  const detailed = before ?? createHistory({ ...scenario, options: { ...scenario.options, logLevel: 'debug' } });
  const known = detailed.run.kernel.journal.length;
  replayHistory(detailed, journal.slice(known), now);
  return detailed;
}

/** Each member's digest just before `time`, by ordinal - 1; '' for a stopped one. */
export function digestsAt(history: History, time: SimTime): string[] {
  return digestsInline(runAt(history, time));
}

/** A deposed leader and its successor can both be primary lessors for a while; the higher term wins. */
function knowsLeasesBetter({ member: a }: Host, { member: b }: Host): boolean {
  if (a.lessor.isPrimary !== b.lessor.isPrimary) return a.lessor.isPrimary;
  return a.lessor.isPrimary ? a.raft.term > b.raft.term : a.appliedIndex > b.appliedIndex;
}

function toServerLine(line: HostLine['line']): ServerLine {
  if ('message' in line) return line;
  return { level: RAFT_LEVELS[line.level], logger: 'raft', message: formatLogLine(line, 'v3.6'), fields: [] };
}

/** Raft logs FATAL when it aborts on an impossible state; etcd's own lines have no such level. */
const RAFT_LEVELS = { DEBUG: 'debug', INFO: 'info', WARN: 'warn', ERROR: 'error', FATAL: 'error', NONE: 'error' } as const;

function recordWatchEnd(history: History, news: ClientNotification): void {
  const origin = history.watchCalls.get(news.call);
  if (origin === undefined) return;
  const { time, call } = news;
  if (news.type === 'message') {
    const { response } = news;
    if (response.type !== 'watch' || !response.canceled) return;
    addEndedWatch(history, { ...origin, call, time, compactRevision: response.compactRevision, reason: response.cancelReason });
  } else if (news.type === 'end' && history.endedWatches.findLast((watch) => watch.call === call) === undefined) {
    const reason = news.outcome.type === 'error' ? describeApiError(news.outcome.error).text : '';
    addEndedWatch(history, { ...origin, call, time, compactRevision: 0, reason });
  }
}

function addEndedWatch(history: History, watch: EndedWatch): void {
  history.endedWatches.push(watch);
  if (history.endedWatches.length > MAX_ENDED_WATCHES) history.endedWatches.shift();
}

/** The first key after all keys with `prefix`; '\0' = no end. etcd-io/etcd:client/v3/op.go, `getPrefix`. */
function prefixEnd(prefix: Bytes): Bytes {
  for (let i = prefix.length - 1; i >= 0; i--) {
    const byte = prefix.charCodeAt(i);
    if (byte < 0xff) return prefix.slice(0, i) + String.fromCharCode(byte + 1);
  }
  return '\0';
}

/** The run at `time`, for reading only: the history's own run if `time` is its end, otherwise a copy. */
function runAt(history: History, time: SimTime): InlineRun {
  return time === history.run.kernel.now ? history.run : copyAt(history, time).run;
}

/** A copy of the run at `time`, with the output released since the preceding checkpoint. */
export function copyAt(
  { run, checkpoints }: History,
  time: SimTime,
): { run: InlineRun; checkpoint: SimTime; since: ReleasedOutput } {
  assert(time <= run.kernel.now, 'only what has been followed is past', { time, now: run.kernel.now });
  const before = checkpoints.findLast((checkpoint) => checkpoint.kernel.now <= time);
  assert(before !== undefined, 'there is a checkpoint of where a history begins', { time });
  const copy = cloneInlineRun(before);
  // A checkpoint holds the journal up to its own time; later entries come from the current run.
  loadJournal(
    copy.kernel,
    run.kernel.journal.slice(copy.kernel.journal.length).filter((entry) => entry.at < time),
  );
  return { run: copy, checkpoint: before.kernel.now, since: advanceInline(copy, time) };
}
