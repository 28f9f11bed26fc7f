/** Places a watch on a store: the events that its client has received, and the store's later changes that match it. */
import { type Bytes, firstWhere } from '../../base/index.ts';
import { type KeyValue, type Kv, rangeContains, visitChanges, type WatchOptions } from '../../engine/kv/index.ts';
import { stripStatusPrefix } from '../../engine/server/index.ts';
import type { StoreBar, WatchLane } from './storeChart.ts';
import { rowRangeOf } from './storeRows.ts';

export interface WatchDescription extends Pick<WatchLane, 'call' | 'client' | 'member' | 'text' | 'from'> {
  readonly request: WatchOptions;
  /** The start revision of its current watcher. */
  readonly watcherStart?: number | undefined;
  /** The changes that its client has received, in order. */
  readonly received: readonly KeyValue[];
  /** It needs a revision that its member has compacted, so no more events are promised. */
  readonly isBehindCompaction?: boolean;
  /** As in its last response. With neither of them, the client canceled it. */
  readonly end?: { readonly compactRevision: number; readonly reason: string } | undefined;
}

export interface PlacedWatch {
  readonly lane: WatchLane;
  dotOf(change: KeyValue): StoreBar['dots'][number] | undefined;
}

export function drawWatch(kv: Kv, keys: readonly Bytes[], watch: WatchDescription): PlacedWatch {
  const { call, client, member, text, from, request, received, end, watcherStart = 0 } = watch;
  const deliveredTo = received.at(-1)?.modRevision ?? 0;
  const next = Math.max(from, deliveredTo + 1);
  const matches = ({ key, version }: KeyValue) =>
    rangeContains(request, key) && !(version === 0 ? request.noDelete : request.noPut);
  let [pending, pendingFrom] = [0, 0];
  if (from > 0 && end === undefined && !watch.isBehindCompaction)
    visitChanges(kv, next, Number.POSITIVE_INFINITY, (change) => {
      if (matches(change) && pending++ === 0) pendingFrom = change.modRevision;
    });
  const resumedFrom = from > 0 && watcherStart > from ? watcherStart : 0;
  const progress = { from, resumedFrom, delivered: received.length, deliveredTo, pending, pendingFrom };
  return {
    lane: { call, client, member, text, range: rowRangeOf(keys, request), ...progress, end: end && endOf(end, next) },
    dotOf(change) {
      if (hasReceived(received, change)) return { call, isDelivered: true };
      return pending > 0 && change.modRevision >= pendingFrom && matches(change) ? { call, isDelivered: false } : undefined;
    },
  };
}

function hasReceived(received: readonly KeyValue[], { key, modRevision, value }: KeyValue): boolean {
  const firstFrom = (revision: number) => firstWhere(received.length, (i) => (received[i]?.modRevision ?? 0) >= revision);
  return received
    .slice(firstFrom(modRevision), firstFrom(modRevision + 1))
    .some((each) => each.key === key && each.value === value);
}

function endOf({ compactRevision, reason }: NonNullable<WatchDescription['end']>, next: number): WatchLane['end'] {
  if (compactRevision > 0) return { cause: 'compacted', from: next, to: compactRevision };
  return reason === '' ? { cause: 'canceled' } : { cause: 'error', message: stripStatusPrefix(reason) };
}
