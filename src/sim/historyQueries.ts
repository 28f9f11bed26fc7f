/** Reads the stores, watches, leases and server logs of a history at any past time. */
import { assert, type Bytes, byText, type Id64, memberName, prefixEnd } from '../base/index.ts';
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
import type { KeyValue, ServerLine } from '../engine/server/index.ts';
import { digestsInline } from './driver/inlineDriver.ts';
import { watchesOf } from './environment/client/state.ts';
import { virtualTime } from './environment/machine.ts';
import { clockOf, type Host, type HostLine, hostDigest, hostLines } from './host/index.ts';
import { type EndedWatch, type History, type ReceivedEvent, runAt, type WatchOrigin } from './replayHistory.ts';
import type { SimTime } from './run/scenario.ts';

/** Limit when counting a watcher's missed changes. */
const MAX_MISSED = 1000;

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
  /** Expiry in virtual µs, at the present rate of the member's clock; 0 if this member does not track expiry. */
  readonly endsAt: SimTime;
  /** The rate of that clock. */
  readonly rate: number;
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
  /** The time that the member's wall clock showed, in µs since the scenario's epoch. */
  readonly wallTime: number;
}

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
 * @param maxKeys limit on the keys returned; 0 = none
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

/** The latest `limit` events that a watch's client received before `time`, oldest first, and the number of all of them. */
export function watchEventsAt(
  history: History,
  call: number,
  time: SimTime,
  limit: number,
): { readonly events: readonly ReceivedEvent[]; readonly count: number } {
  const all = history.watchEvents.get(call) ?? [];
  const count = all.findLastIndex((received) => received.time < time) + 1;
  return { events: all.slice(Math.max(0, count - limit), count), count };
}

/**
 * The leases just before `time`, sorted by id. They come from the leader, whose clock expires them, or without a leader from the
 * running member with the highest applied index.
 */
export function leasesAt(
  history: History,
  time: SimTime,
  isWanted: (id: Id64) => boolean = () => true,
): { readonly clock: number; readonly leases: readonly HistoricLease[] } {
  let best: Host | undefined;
  for (const [, host] of [...runAt(history, time).hosts].sort(([a], [b]) => a - b)) {
    if (best === undefined || isBetterLeaseSource(host, best)) best = host;
  }
  if (best === undefined) return { clock: 0, leases: [] };
  const { leases, lessor } = best.member;
  const clock = clockOf(best);
  const expiryOf = (reading: number | undefined) => (reading === undefined ? 0 : virtualTime(clock, reading));
  const known = [...leases.byId.values()].filter(({ id }) => isWanted(id)).sort((a, b) => byText(a.id, b.id));
  return {
    clock: lessor.isPrimary ? best.config.ordinal : 0,
    leases: known.map(({ id, ttl, keys }) => ({
      id,
      ttl,
      endsAt: expiryOf(lessor.endsAt.get(id)),
      rate: clock.rate,
      isExtended: lessor.extended.has(id),
      keys: [...keys].sort(byText),
    })),
  };
}

/**
 * The keys, leases, members, users and roles that a member knows just before `time`.
 *
 * @param prefix filters the keys
 * @param maxKeys limit on the keys returned; 0 = none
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
  return new Map([...run.kernel.places].map(([id, place]) => [id, memberName(place)]));
}

/** The retained log lines that a member's process wrote before `time`, formatted as in etcd 3.6; also if it has ended. */
export function linesAt(history: History, member: number, time: SimTime): readonly HistoricLine[] {
  const { hosts, kernel } = runAt(history, time);
  const stop = hosts.has(member) ? undefined : kernel.members[member - 1]?.lastStop;
  const isRetained = stop !== undefined && stop.time >= (history.checkpoints[0]?.kernel.now ?? 0);
  const host = (isRetained ? runAt(history, stop.time).hosts : hosts).get(member);
  const start = host?.lines.start ?? 0;
  const lines = [...(host === undefined ? [] : hostLines(host, 0, time)), ...(stop?.lines ?? [])];
  return lines.map((line, at) => ({
    number: start + at,
    time: line.time,
    wallTime: line.time + (line.wallClockError ?? 0),
    ...toServerLine(line.line),
  }));
}

/** Each member's digest just before `time`, by ordinal - 1; '' for a stopped one. */
export function digestsAt(history: History, time: SimTime): string[] {
  return digestsInline(runAt(history, time));
}

/** A deposed leader and its successor can both be primary lessors for a while; the higher term wins. */
function isBetterLeaseSource({ member: a }: Host, { member: b }: Host): boolean {
  if (a.lessor.isPrimary !== b.lessor.isPrimary) return a.lessor.isPrimary;
  return a.lessor.isPrimary ? a.raft.term > b.raft.term : a.appliedIndex > b.appliedIndex;
}

export function toServerLine(line: HostLine['line']): ServerLine {
  if ('message' in line) return line;
  return { level: RAFT_LEVELS[line.level], logger: 'raft', message: formatLogLine(line, 'v3.6'), fields: [] };
}

/** Raft logs FATAL when it aborts on an impossible state; etcd's own lines have no such level. */
const RAFT_LEVELS = { DEBUG: 'debug', INFO: 'info', WARN: 'warn', ERROR: 'error', FATAL: 'error', NONE: 'error' } as const;
