/** Places a watch on a store: the events that its client has received, and the store's later changes that match it. */
import { type Bytes, firstWhere } from '../../base/index.ts';
import { compactRevision, type KeyValue, type Kv, rangeContains, visitChanges, type WatchOptions } from '../../engine/kv/index.ts';
import { stripStatusPrefix } from '../../engine/server/index.ts';
import type { StoreBar, WatchLane } from './storeChart.ts';
import { rowRangeOf } from './storeRows.ts';

export interface WatchDescription extends Pick<WatchLane, 'call' | 'client' | 'member' | 'text' | 'from'> {
  readonly request: WatchOptions;
  /** The start revision of its current watcher. */
  readonly watcherStart?: number | undefined;
  /** The changes that its client has received, in order. */
  readonly received: readonly KeyValue[];
  /** Those that follow, which have reached a paused client. No compaction can take them away. */
  readonly unread?: readonly KeyValue[];
  /** The first revision that its member has yet to send; undefined if no member serves it. */
  readonly unsentFrom?: number | undefined;
  /** Its member has canceled it or is about to, so it sends no more events. */
  readonly isEnding?: boolean;
  /** As in its last response. With neither of them, the client canceled it. */
  readonly end?: { readonly compactRevision: number; readonly reason: string } | undefined;
}

export interface PlacedWatch {
  readonly lane: Omit<WatchLane, 'events'>;
  eventsIn(first: number, last: number): WatchLane['events'];
  dotOf(change: KeyValue): StoreBar['dots'][number] | undefined;
}

export function drawWatch(kv: Kv, keys: readonly Bytes[], watch: WatchDescription): PlacedWatch {
  const { call, client, member, text, from, request, received, unread = [], unsentFrom, end, watcherStart = 0 } = watch;
  const deliveredTo = received.at(-1)?.modRevision ?? 0;
  const next = Math.max(from, (unread.at(-1)?.modRevision ?? deliveredTo) + 1);
  // Before its first event, etcd's client resumes a watch without --rev at the revision at which it was created.
  const resumesAt = next === from && request.startRevision === 0 ? from - 1 : next;
  const needed = unsentFrom === undefined ? resumesAt : Math.max(next, unsentFrom);
  const isOpen = from > 0 && end === undefined;
  const unknownFrom = isOpen && needed < compactRevision(kv) ? needed : 0;
  // A watch cannot resume at a compacted revision, but a lagging member still sends it what it applies.
  const expectsMore = isOpen && !watch.isEnding && (unknownFrom === 0 || unsentFrom !== undefined);
  const matches = ({ key, version }: KeyValue) =>
    rangeContains(request, key) && !(version === 0 ? request.noDelete : request.noPut);
  let pending = unread.length;
  let pendingFrom = unread[0]?.modRevision ?? 0;
  if (expectsMore)
    visitChanges(kv, next, Number.POSITIVE_INFINITY, (change) => {
      if (matches(change) && pending++ === 0) pendingFrom = change.modRevision;
    });
  const resumedFrom = from > 0 && watcherStart > from ? watcherStart : 0;
  const progress = { from, resumedFrom, delivered: received.length, deliveredTo, pending, pendingFrom, unknownFrom };
  return {
    lane: { call, client, member, text, range: rowRangeOf(keys, request), ...progress, end: end && endOf(end, resumesAt) },
    eventsIn(first, last) {
      const changes = [...changesIn(received, first, last), ...changesIn(unread, first, last)];
      if (expectsMore) visitChanges(kv, Math.max(first, next), last, (change) => matches(change) && changes.push(change));
      const types = new Map<number, WatchLane['events'][number]['type']>();
      for (const { modRevision, version } of changes) {
        const type = version === 0 ? 'DELETE' : 'PUT';
        types.set(modRevision, (types.get(modRevision) ?? type) === type ? type : '');
      }
      return [...types].map(([revision, type]) => ({ revision, type, isDelivered: revision <= deliveredTo }));
    },
    dotOf(change) {
      if (includes(received, change)) return { call, isDelivered: true };
      const isExpected = expectsMore && change.modRevision >= Math.max(next, compactRevision(kv)) && matches(change);
      return isExpected || includes(unread, change) ? { call, isDelivered: false } : undefined;
    },
  };
}

function changesIn(changes: readonly KeyValue[], first: number, last: number): readonly KeyValue[] {
  const firstFrom = (revision: number) => firstWhere(changes.length, (i) => (changes[i]?.modRevision ?? 0) >= revision);
  return changes.slice(firstFrom(first), firstFrom(last + 1));
}

function includes(changes: readonly KeyValue[], { key, modRevision, value }: KeyValue): boolean {
  return changesIn(changes, modRevision, modRevision).some((each) => each.key === key && each.value === value);
}

function endOf({ compactRevision, reason }: NonNullable<WatchDescription['end']>, next: number): WatchLane['end'] {
  if (compactRevision > 0) return { cause: 'compacted', from: next, to: compactRevision };
  return reason === '' ? { cause: 'canceled' } : { cause: 'error', message: stripStatusPrefix(reason) };
}
