/** Builds API requests with default options. Callers override the fields they need. */
import type { Bytes, Id64 } from '../../base/index.ts';
import type { DeleteRangeRequest, PutRequest, RangeRequest, WatchRequest } from '../../engine/server/api/index.ts';

/** A linearizable read at the latest revision, without a limit. */
export function rangeRequest(key: Bytes, rangeEnd: Bytes): RangeRequest {
  return {
    type: 'range',
    key,
    rangeEnd,
    limit: 0,
    revision: 0,
    sortOrder: 'none',
    sortTarget: 'key',
    serializable: false,
    keysOnly: false,
    countOnly: false,
    minModRevision: 0,
    maxModRevision: 0,
    minCreateRevision: 0,
    maxCreateRevision: 0,
  };
}

export function defaultPut(key: Bytes, value: Bytes, lease: Id64): PutRequest {
  return { type: 'put', key, value, lease, prevKv: false, ignoreValue: false, ignoreLease: false };
}

/** Deletes a single key. */
export function defaultDelete(key: Bytes): DeleteRangeRequest {
  return { type: 'deleteRange', key, rangeEnd: '', prevKv: false };
}

/** Watches all events on a key or range, starting at a revision. */
export function defaultWatch(key: Bytes, rangeEnd: Bytes, startRevision: number): WatchRequest {
  return { type: 'watch', key, rangeEnd, startRevision, prevKv: false, progressNotify: false, noPut: false, noDelete: false };
}
