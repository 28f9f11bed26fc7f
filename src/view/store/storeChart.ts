/**
 * The data of the Store view's chart: a window of one MVCC store, with a request and the watches drawn on it. A row number is a
 * position among all of the store's keys in byte order, from 0. Keys and values are display text unless their type is `Bytes`.
 */
import type { Bytes } from '../../base/index.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { StoreLag } from '../selectors/storeLag.ts';
import type { PastLease } from './leaseData.ts';

/** The part of a store to draw. A position is clamped; without one, the window follows the request, or else the newest change. */
export interface StoreWindow {
  /** The most rows and revisions that can fit. */
  readonly rows: number;
  readonly columns: number;
  readonly firstRow?: number | undefined;
  readonly firstRevision?: number | undefined;
  /** The text on screen mentions these keys and revisions, so the chart keeps them in view instead of the request. */
  readonly named?: { readonly keys: readonly Bytes[]; readonly revisions: readonly number[] };
  /** Is kept in view rather than the request: a revision, with a key or else the first key that it changed. */
  readonly reveal?: { readonly revision: number; readonly key?: Bytes | undefined } | undefined;
}

export interface StoreChartData {
  /** Ordinal of the member whose store this is; 0 without a cluster. */
  readonly member: number;
  /** False: the member is stopped, and the chart is empty. */
  readonly isUp: boolean;
  readonly revision: number;
  /** Set if the member is behind the cluster. */
  readonly lag?: StoreLag | undefined;
  /** The revisions below it are compacted; 0 = none. */
  readonly compactRevision: number;
  /** The lowest revision at which a window can start. */
  readonly minRevision: number;
  /** The number of all rows, including deleted keys that are not compacted yet. */
  readonly rowCount: number;
  /** The rows are only the request's keys, which lie far apart, and row numbers count only those. This many are left out. */
  readonly otherKeys?: number;
  /** The row number of `rows[0]`. */
  readonly firstRow: number;
  readonly rows: readonly StoreRow[];
  /** Consecutive revisions, none above `revision`. */
  readonly columns: readonly StoreColumn[];
  /** The rows and revisions that `cropRows` and `cropColumns` keep, the most important first. */
  readonly wanted: { readonly rows: readonly number[]; readonly revisions: readonly number[] };
  readonly request: DrawnRequest | undefined;
  /** The first few, and the number of all of them. */
  readonly watches: readonly WatchLane[];
  readonly watchCount: number;
  readonly pausedClients?: readonly number[];
  readonly isolatedClients?: readonly number[];
  /** The leases of the current bars in the window. `leaseClock` gives the time left. */
  readonly leases: readonly PastLease[];
}

export interface StoreColumn {
  readonly revision: number;
  /** The log entry that created it, if known. */
  readonly entry?: { readonly term: number; readonly index: number } | undefined;
}

export interface StoreRow {
  readonly bytes: Bytes;
  /** The whole key. Control characters and bytes that are not UTF-8 are escaped. */
  readonly key: string;
  /** The prefix, up to a slash, of all keys with the same first segment; '' if it is the only one. */
  readonly sharedPrefix: string;
  /** The longest of the first few keys that differ from it only after the last slash. */
  readonly longestSibling: string;
  /** The keys before and after it in the store. */
  readonly neighbours: readonly string[];
  /** Those that overlap the window, oldest first. They may extend beyond it. */
  readonly bars: readonly StoreBar[];
}

/** One version of a key, or the gap after its deletion. */
export interface StoreBar {
  /** All but 'value' are gaps. 'expired' and 'revoked' refer to the key's lease. */
  readonly kind: 'value' | 'deleted' | 'expired' | 'revoked';
  /** Its mod_revision. */
  readonly from: number;
  /** The revision that ended it; the store's revision + 1 for the current one. */
  readonly to: number;
  readonly isCurrent: boolean;
  /** Truncated if long. */
  readonly value: string;
  readonly createRevision: number;
  readonly version: number;
  /** Hex without leading zeroes; '' = none. */
  readonly lease: string;
  /** The request's effect on this version. 'deleted' is on the version that it removed; a gap has no emphasis. */
  readonly emphasis: 'read' | 'written' | 'deleted' | undefined;
  readonly lock: LockRole | undefined;
  /** The watch events of the change at `from`, by the `call` of their lane. */
  readonly dots: readonly { readonly call: number; readonly isDelivered: boolean }[];
}

/** A key's place in the queue of a lock or election. */
export interface LockRole {
  readonly kind: 'lock' | 'election';
  /** 0 = no known contender wrote the key. */
  readonly client: number;
  /** 'held' and 'waited': this version has been deleted or replaced. */
  readonly state: 'holds' | 'waits' | 'held' | 'waited';
  /** The revision at which it became the holder; 0 = it has not, or that is compacted. */
  readonly since: number;
  /** Of a waiter, from 1; otherwise 0. */
  readonly position: number;
}

/** A key range and its rows, which may lie outside the window. If `firstRow` equals `endRow`, it is a notch above that row. */
export interface RowRange {
  readonly kind: 'key' | 'prefix' | 'from' | 'all' | 'range';
  readonly key: string;
  readonly rangeEnd: string;
  readonly firstRow: number;
  /** Exclusive. */
  readonly endRow: number;
}

export interface DrawnRequest {
  /** 0 without a cluster. */
  readonly call: number;
  /** The command, such as `get /app/ --prefix`. */
  readonly text: string;
  /** A failed write that took effect all the same has `writeRevision`. */
  readonly state: 'waiting' | 'ok' | 'failed';
  /** For `formatResult`: the member, staleness and errors. Undefined while it waits, and without a cluster. */
  readonly result?: CommandResult | undefined;
  /** Its get, put or delete; of a txn, those of the branches taken, in order. */
  readonly operations: readonly DrawnOperation[];
  /** Of a txn and the nested ones that ran, in order. */
  readonly compares: readonly DrawnCompare[];
  /** Of a txn: the commands of each branch. In the one taken, those that a nested txn ran take its place. */
  readonly branches: { readonly success: string; readonly failure: string } | undefined;
  /** Of a txn that has been answered. */
  readonly succeeded: boolean | undefined;
  /** The revision that it created; 0 = none. A lagging store may not have it yet. */
  readonly writeRevision: number;
  /** The revision that it wrote, compacted to or read; 0 = none. A get within a txn may have read another. */
  readonly revision: number;
  /** The revision that a compaction asked for; otherwise 0. */
  readonly compaction: number;
  /** The lease that a lease command is about; otherwise ''. */
  readonly lease: string;
}

export interface DrawnOperation {
  readonly type: 'get' | 'put' | 'delete';
  readonly range: RowRange;
  /** The revision that it read, wrote or asked for, which may be compacted or above the store's; 0 = none. */
  readonly revision: number;
  /** The keys in the range of a get, or those deleted; undefined for a put, and without a response. */
  readonly count: number | undefined;
  /** The keys in the response of a get; undefined with `--count-only`. */
  readonly returned: number | undefined;
}

export interface DrawnCompare {
  readonly range: RowRange;
  /** The condition, in etcdctl's notation: `value("a") = "1"`. */
  readonly text: string;
  /** The same without the key: `value = "1"`. */
  readonly expected: string;
  /** The compared field, such as `mod_revision`. */
  readonly field: string;
  /** The revision at which it was evaluated; 0 = unknown. */
  readonly revision: number;
  /** Undefined: it was not evaluated, or its result is unknown. */
  readonly holds: boolean | undefined;
  /**
   * The deciding version's row, `from` and compared field; 'absent' if the range had no key; undefined if this store cannot tell.
   */
  readonly found: { readonly row: number; readonly from: number; readonly actual: string } | 'absent' | undefined;
}

export interface WatchLane {
  readonly call: number;
  readonly client: number;
  /** Ordinal of the member that serves it, or did; 0 = none. */
  readonly member: number;
  readonly text: string;
  readonly range: RowRange;
  /** Set if it is open, and its member is behind the cluster. */
  readonly lag?: StoreLag | undefined;
  /** The first revision that it covers; 0 = it has not been created yet. */
  readonly from: number;
  /** The revision that its client asked for after reconnecting; 0 = none later than `from`. */
  readonly resumedFrom: number;
  /** The number of events that its client has received, and the revision of the last; 0 = none. */
  readonly delivered: number;
  readonly deliveredTo: number;
  /** The number of events that are known to be still to come, and the revision of the first; 0 = none. */
  readonly pending: number;
  readonly pendingFrom: number;
  /** The first revision that has not been sent to it, if that is compacted, so that `pending` may be too low; otherwise 0. */
  readonly unknownFrom: number;
  /** One per revision in the window, also of keys outside it. The type is '' if a revision has both. */
  readonly events: readonly { readonly revision: number; readonly type: 'PUT' | 'DELETE' | ''; readonly isDelivered: boolean }[];
  /** Undefined while it is open. With 'compacted', it missed the revisions from `from` up to but excluding `to`. */
  readonly end:
    | { readonly cause: 'compacted'; readonly from: number; readonly to: number }
    | { readonly cause: 'canceled' }
    | { readonly cause: 'error'; readonly message: string }
    | undefined;
}
