/** Watchers: delivers events to synced watchers on each write, and catches up unsynced and blocked (victim) ones from history. */
import { assert, type Bytes, byNumber, fail, ok, type Result } from '../../base/index.ts';
import { intervalOf } from './keyInterval.ts';
import type { Kv, Watcher, WatcherGroup, WatcherState, Watchers } from './state.ts';
import type { Event, WatchError, WatcherResponse, WatchOptions } from './types.ts';
import { isTombstone, type Version, versionAt, versionAtRevision, visitVersionsFrom } from './versionLog.ts';

/** Limit on distinct revisions in one catch-up response, which could otherwise hold the whole history. etcd: watchBatchMaxRevs. */
const BATCH_REVISIONS = 1000;
/** Limit on watchers served in one sync round, which bounds its work when many clients reconnect. etcd: maxWatchersPerSync. */
const WATCHERS_PER_SYNC = 512;
/** Limit on buffered responses per stream. Each watcher has its own stream here. etcd: chanBufLen. */
const STREAM_BUFFER = 128;

export function createWatchers(): Watchers {
  return { all: new Map(), synced: createGroup(), unsynced: new Set(), victims: new Set(), responses: [] };
}

export function cloneWatchers(watchers: Watchers): Watchers {
  const all = new Map<number, Watcher>();
  for (const [id, watcher] of watchers.all) all.set(id, { ...watcher });
  const byKey = new Map<Bytes, Set<number>>();
  for (const [key, ids] of watchers.synced.byKey) byKey.set(key, new Set(ids));
  return {
    all,
    synced: { byKey, ranges: new Set(watchers.synced.ranges) },
    unsynced: new Set(watchers.unsynced),
    victims: new Set(watchers.victims),
    responses: watchers.responses.slice(),
  };
}

/** The watchers as plain data: all of them by id, the order of the lagging ones, and the pending responses. */
export function watchersState(watchers: Watchers): {
  readonly all: readonly Watcher[];
  readonly unsynced: readonly number[];
  readonly victims: readonly number[];
  readonly responses: readonly WatcherResponse[];
} {
  const all = [...watchers.all.values()].sort((a, b) => byNumber(a.id, b.id)).map((watcher) => ({ ...watcher }));
  const { unsynced, victims, responses } = watchers;
  return { all, unsynced: [...unsynced], victims: [...victims], responses: responses.slice() };
}

/**
 * Adds a watcher under an unused id. One that starts in the past is unsynced until {@link syncWatchers} catches it up, or cancels
 * it because its start revision was compacted.
 *
 * @returns the current revision, for the `created` response; fails with `emptyWatcherRange` if the range is empty
 */
export function createWatcher(kv: Kv, id: number, options: WatchOptions): Result<number, WatchError> {
  const { watchers } = kv;
  assert(!watchers.all.has(id), 'a watcher id is used once', { id });
  assert(!kv.isWriting, 'a watcher is created between writes');
  const { start, end } = intervalOf(options);
  if (end !== undefined && start >= end) return fail({ code: 'emptyWatcherRange' });
  const { key, rangeEnd, startRevision, prevKv, noPut, noDelete } = options;
  // A watcher with history to read must not get new events yet: they would arrive before the older ones.
  const isSynced = startRevision === 0 || startRevision > kv.revision;
  const watcher: Watcher = {
    id,
    options: { key, rangeEnd, startRevision, prevKv, noPut, noDelete },
    start,
    end,
    minRevision: isSynced ? Math.max(kv.revision + 1, startRevision) : startRevision,
    state: isSynced ? 'synced' : 'unsynced',
    buffered: 0,
    waiting: [],
  };
  watchers.all.set(id, watcher);
  enterState(watchers, watcher, watcher.state);
  return ok(kv.revision);
}

/**
 * Ends a watcher; responses that were not taken yet are dropped.
 *
 * @returns false if there was none under this id
 */
export function cancelWatcher(kv: Kv, id: number): boolean {
  const watcher = kv.watchers.all.get(id);
  if (watcher === undefined) return false;
  removeWatcher(kv.watchers, watcher);
  kv.watchers.responses = kv.watchers.responses.filter((response) => response.watcherId !== id);
  return true;
}

/** Returns a watcher for inspection, or undefined. */
export function getWatcher(kv: Kv, id: number): Readonly<Watcher> | undefined {
  return kv.watchers.all.get(id);
}

/** The number of watchers with unsent events. etcd: slow_watcher_total. */
export function slowWatcherCount(kv: Kv): number {
  return kv.watchers.unsynced.size + kv.watchers.victims.size;
}

/**
 * Runs one sync round, as etcd does every 100 ms. Victims go first, because their streams may have space again. Then each of up to
 * 512 unsynced watchers gets its missed events in one response of at most 1000 distinct revisions, or is canceled if its start was
 * compacted. A watcher that has caught up becomes synced, and one whose stream is full becomes a victim.
 *
 * @returns the number of watchers that are still unsynced
 * @see etcd-io/etcd:server/storage/mvcc/watchable_store.go
 */
export function syncWatchers(kv: Kv): number {
  const { watchers } = kv;
  assert(!kv.isWriting, 'watchers catch up between writes');
  moveVictims(kv);
  const chosen = chooseUnsynced(kv);
  if (chosen.length === 0) return watchers.unsynced.size;
  const batches = collectBatches(kv, chosen);
  for (const watcher of chosen) {
    const batch = batches.get(watcher.id);
    // Leaving and entering again moves a watcher that is still unsynced to the back of the queue.
    leaveState(watchers, watcher);
    // A watcher that starts in the future can be unsynced by a snapshot. It must keep its start, or it would get earlier events.
    watcher.minRevision = batch?.moreRevision ?? Math.max(kv.revision + 1, watcher.minRevision);
    const wasSent = batch === undefined || send(kv, watcher, batch.versions, kv.revision);
    const stateIfSent = batch?.moreRevision === undefined ? 'synced' : 'unsynced';
    enterState(watchers, watcher, wasSent ? stateIfSent : 'victim');
  }
  return watchers.unsynced.size;
}

/** Returns the responses created since the last call, in order, and empties every stream's buffer. */
export function takeWatchResponses(kv: Kv): readonly WatcherResponse[] {
  const { all, responses } = kv.watchers;
  if (responses.length > 0) kv.watchers.responses = [];
  for (const { watcherId } of responses) {
    const watcher = all.get(watcherId);
    if (watcher !== undefined) watcher.buffered = 0;
  }
  return responses;
}

/**
 * The revision that a progress notification for these watchers may report: all events up to it have been delivered. A client that
 * reconnects resumes after that revision. Reporting it for a lagging watcher would lose events, and for one that starts in the
 * future would add earlier ones.
 *
 * @returns undefined unless there is at least one watcher, all are synced and none starts in the future
 */
export function progressRevision(kv: Kv, ids: readonly number[]): number | undefined {
  const isDue = ids.every((id) => {
    const watcher = kv.watchers.all.get(id);
    return watcher?.state === 'synced' && watcher.options.startRevision <= kv.revision;
  });
  return ids.length > 0 && isDue ? kv.revision : undefined;
}

/** Delivers a write's changes, all of main revision `main`, to the synced watchers in order of watcher id. */
export function notifyWatchers(kv: Kv, main: number, changes: readonly Version[]): void {
  const { all, synced } = kv.watchers;
  if (synced.byKey.size === 0 && synced.ranges.size === 0) return;
  const matched = new Map<number, Version[]>();
  for (const version of changes) {
    visitMatching(kv.watchers, synced, version, (watcher) => {
      const versions = matched.get(watcher.id);
      if (versions === undefined) matched.set(watcher.id, [version]);
      else versions.push(version);
    });
  }
  for (const id of [...matched.keys()].sort(byNumber)) {
    const watcher = all.get(id) as Watcher; // matched ids come from `all`
    watcher.minRevision = main + 1;
    if (send(kv, watcher, matched.get(id) ?? [], main)) continue;
    // Waiting for space would let one full stream stall every write, and dropping the events would leave a gap. A victim keeps
    // them, and reads later ones from history.
    leaveState(kv.watchers, watcher);
    enterState(kv.watchers, watcher, 'victim');
  }
}

/** Marks all synced watchers as unsynced after the store's contents were replaced. */
export function unsyncWatchers(watchers: Watchers): void {
  for (const watcher of watchers.all.values()) {
    if (watcher.state !== 'synced') continue;
    leaveState(watchers, watcher);
    enterState(watchers, watcher, 'unsynced');
  }
}

/** Sends the victims' waiting events where there is space. A victim becomes unsynced if the store has advanced meanwhile. */
function moveVictims(kv: Kv): void {
  const { watchers } = kv;
  for (const id of [...watchers.victims]) {
    const watcher = watchers.all.get(id) as Watcher; // every victim is in `all`
    if (watcher.buffered >= STREAM_BUFFER) continue;
    // The events are complete only up to this revision; the store may be further.
    respond(watchers, watcher, { revision: watcher.minRevision - 1, compactRevision: 0, events: watcher.waiting });
    leaveState(watchers, watcher);
    watcher.waiting = [];
    enterState(watchers, watcher, watcher.minRevision <= kv.revision ? 'unsynced' : 'synced');
  }
}

/**
 * Selects this round's watchers. One whose start was compacted is notified, once its stream has space, and removed. Going on from
 * the compact revision would hide the gap from its client, which must read the keys again instead.
 */
function chooseUnsynced(kv: Kv): Watcher[] {
  const { watchers } = kv;
  const chosen: Watcher[] = [];
  let seen = 0;
  for (const id of [...watchers.unsynced]) {
    if (++seen > WATCHERS_PER_SYNC) break;
    const watcher = watchers.all.get(id) as Watcher; // every unsynced id is in `all`
    if (watcher.minRevision >= kv.compactRevision) chosen.push(watcher);
    else if (watcher.buffered < STREAM_BUFFER) {
      respond(watchers, watcher, { revision: 0, compactRevision: kv.compactRevision, events: [] });
      removeWatcher(watchers, watcher);
    }
  }
  return chosen;
}

/** A watcher's missed versions, before filtering. */
interface Batch {
  readonly versions: Version[];
  /** Distinct revisions in it. */
  revisions: number;
  /** The first revision that did not fit in. */
  moreRevision: number | undefined;
}

function collectBatches(kv: Kv, chosen: readonly Watcher[]): ReadonlyMap<number, Batch> {
  const group = createGroup();
  for (const watcher of chosen) joinGroup(group, watcher);
  const batches = new Map<number, Batch>();
  let openCount = chosen.length;
  // One pass over the log serves all watchers, from the one that is furthest behind.
  const from = chosen.reduce((lowest, watcher) => Math.min(lowest, watcher.minRevision), Number.POSITIVE_INFINITY);
  visitVersionsFrom(kv.log, from, (version) => {
    visitMatching(kv.watchers, group, version, (watcher) => {
      let batch = batches.get(watcher.id);
      if (batch === undefined) {
        batch = { versions: [], revisions: 0, moreRevision: undefined };
        batches.set(watcher.id, batch);
      }
      if (batch.moreRevision !== undefined) return;
      const revision = version.kv.modRevision;
      // Counts revisions and not events, so that a batch never ends within a transaction.
      if (batch.versions.at(-1)?.kv.modRevision !== revision) batch.revisions++;
      if (batch.revisions > BATCH_REVISIONS) {
        batch.moreRevision = revision;
        openCount--;
      } else batch.versions.push(version);
    });
    return openCount > 0;
  });
  return batches;
}

/**
 * Buffers a response with the events that pass the watcher's filters. Sends nothing if none pass.
 *
 * @returns false if the stream is full; the events are then stored in `waiting`
 */
function send(kv: Kv, watcher: Watcher, versions: readonly Version[], revision: number): boolean {
  const { noPut, noDelete, prevKv } = watcher.options;
  const events: Event[] = [];
  for (const version of versions) {
    const isDelete = isTombstone(version);
    if (isDelete ? noDelete : noPut) continue;
    const before = prevKv ? pairBefore(kv, version) : undefined;
    events.push({ type: isDelete ? 'delete' : 'put', kv: version.kv, prevKv: before });
  }
  if (events.length === 0) return true;
  if (watcher.buffered < STREAM_BUFFER) {
    respond(kv.watchers, watcher, { revision, compactRevision: 0, events });
    return true;
  }
  watcher.waiting = events;
  return false;
}

function respond(watchers: Watchers, watcher: Watcher, response: Omit<WatcherResponse, 'watcherId'>): void {
  watcher.buffered++;
  watchers.responses.push({ watcherId: watcher.id, ...response });
}

/** The pair at the revision before a change, if that revision is still readable. */
function pairBefore(kv: Kv, version: Version): Event['prevKv'] {
  const { createRevision, modRevision } = version.kv;
  // A creation has no previous pair, even if the same transaction deleted the key first. A compacted one is withheld even if it is
  // still stored, or the event would depend on how far this member's sweep has got.
  if (createRevision === modRevision || modRevision - 1 < kv.compactRevision) return undefined;
  const replaced = versionAt(kv.log, version.previous);
  const before = replaced === undefined ? undefined : versionAtRevision(kv.log, replaced, modRevision - 1);
  return before === undefined || isTombstone(before) ? undefined : before.kv;
}

function visitMatching(watchers: Watchers, group: WatcherGroup, version: Version, visit: (watcher: Watcher) => void): void {
  const { key, modRevision } = version.kv;
  const exact = group.byKey.get(key);
  if (exact !== undefined) {
    for (const id of exact) {
      const watcher = watchers.all.get(id) as Watcher; // every id in a group is in `all`
      if (modRevision >= watcher.minRevision) visit(watcher);
    }
  }
  for (const id of group.ranges) {
    const watcher = watchers.all.get(id) as Watcher; // every id in a group is in `all`
    const isInside = key >= watcher.start && (watcher.end === undefined || key < watcher.end);
    if (isInside && modRevision >= watcher.minRevision) visit(watcher);
  }
}

function removeWatcher(watchers: Watchers, watcher: Watcher): void {
  watchers.all.delete(watcher.id);
  leaveState(watchers, watcher);
}

/** Removes a watcher from its state's collection. The caller must then call {@link enterState} or delete it. */
function leaveState(watchers: Watchers, watcher: Watcher): void {
  if (watcher.state === 'synced') leaveGroup(watchers.synced, watcher);
  else (watcher.state === 'unsynced' ? watchers.unsynced : watchers.victims).delete(watcher.id);
}

function enterState(watchers: Watchers, watcher: Watcher, state: WatcherState): void {
  watcher.state = state;
  if (state === 'synced') joinGroup(watchers.synced, watcher);
  else (state === 'unsynced' ? watchers.unsynced : watchers.victims).add(watcher.id);
}

function createGroup(): WatcherGroup {
  return { byKey: new Map(), ranges: new Set() };
}

function joinGroup(group: WatcherGroup, watcher: Watcher): void {
  if (watcher.options.rangeEnd !== '') group.ranges.add(watcher.id);
  else {
    const ids = group.byKey.get(watcher.start);
    if (ids === undefined) group.byKey.set(watcher.start, new Set([watcher.id]));
    else ids.add(watcher.id);
  }
}

function leaveGroup(group: WatcherGroup, watcher: Watcher): void {
  if (watcher.options.rangeEnd !== '') group.ranges.delete(watcher.id);
  else {
    const ids = group.byKey.get(watcher.start);
    ids?.delete(watcher.id);
    if (ids?.size === 0) group.byKey.delete(watcher.start);
  }
}
