/** Finds the typed write that a watch has narrowly missed, so that the page can say why the watch stays silent. */
import { type Bytes, readableKey } from '../../base/index.ts';
import { type KeyRange, rangeContains } from '../../engine/kv/index.ts';
import type { ApiRequest, TxnOperation, WatchRequest } from '../../engine/server/index.ts';
import type { ChangeNote } from '../../sim/index.ts';
import { isWatchCurrent } from '../facts/currentDemo.ts';
import type { Fold } from '../fold/state.ts';
import type { SkipReason } from '../frame/changeTypes.ts';
import { shortKey } from '../frame/keyChanges.ts';
import { requestedRangeOf } from '../results/requestedRange.ts';
import { addChange } from './instant.ts';
import { isEventOf } from './watchChanges.ts';

interface AppliedWrite {
  readonly request: ApiRequest;
  readonly changes: readonly ChangeNote[];
  readonly revision: number;
}

/** Call when the first member applies a write. It lists at most one watch, the newest. */
export function noteSkippedWrite(fold: Fold, call: number, changes: readonly ChangeNote[], revision: number): void {
  const watches = [...fold.calls.values()].flatMap(({ client, watch, watched, state }) =>
    watch && watched && state === 'open' ? { client, watched } : [],
  );
  if (watches.length === 0 || fold.calls.get(call)?.command !== undefined) return;
  const { list } = fold.changeState;
  const at = list.findLastIndex((change) => change.type === 'action' && change.call === call);
  const action = list[at];
  const source = action?.type === 'action' ? action.sources[0] : undefined;
  if (source?.type !== 'call') return;
  const write = { request: source.request, changes, revision };
  const served = watches.filter(
    ({ watched }) => revision >= watched.startRevision && changes.some((each) => isEventOf(watched, each)),
  );
  for (const { client, watched } of watches.toReversed()) {
    // The sentence names the watch by its client, so none of that client's watches may get an event.
    if (served.some((each) => each.client === client) || !isWatchCurrent(list.toSpliced(at, 1), client)) continue;
    const reason = skipReasonOf(watched, write);
    if (reason === undefined) continue;
    addChange(fold, { type: 'watchSkipped', writeCall: call, client, reason });
    return;
  }
}

/** Undefined if the write has nothing to do with the watch. */
function skipReasonOf(watched: WatchRequest, { request, changes, revision }: AppliedWrite): SkipReason | undefined {
  const inRange = changes.find(({ bytes = '' }) => rangeContains(watched, bytes));
  if (inRange !== undefined && revision < watched.startRevision) return { is: 'early', start: watched.startRevision, revision };
  if (inRange !== undefined) return { is: 'filtered', event: inRange.value === undefined ? 'DELETE' : 'PUT' };
  if (aimsAt(request, watched)) return { is: 'unchanged' };
  const near = changes.find(({ bytes = '' }) => isNear(bytes, watched))?.bytes;
  const keys = requestedRangeOf(watched);
  if (near === undefined || keys.is === 'all' || keys.is === 'from') return undefined;
  const key = shortKey(readableKey(near));
  if (keys.is === 'key') return { is: 'otherKey', key, name: keys.key };
  return keys.is === 'prefix' ? { is: 'otherPrefix', key, name: keys.prefix } : { is: 'excludedEnd', key, name: keys.end };
}

/** Whether the request may write a watched key. Both branches of a txn count. */
function aimsAt(request: ApiRequest | TxnOperation, watched: KeyRange): boolean {
  if (request.type === 'txn') return [...request.success, ...request.failure].some((each) => aimsAt(each, watched));
  if (request.type === 'deleteRange') return rangeContains(watched, request.key) || rangeContains(request, watched.key);
  return request.type === 'put' && rangeContains(watched, request.key);
}

/**
 * Whether a user could expect a watch to cover a key outside its range. The key is at the range's end, or it is the watched key's
 * parent, or it begins with the watched key apart from case and slashes.
 */
function isNear(key: Bytes, watched: KeyRange): boolean {
  if (requestedRangeOf(watched).is === 'range') return key.startsWith(watched.rangeEnd);
  const start = loosely(watched.key);
  return watched.key.startsWith(`${key}/`) || (start !== '' && loosely(key).startsWith(start));
}

function loosely(key: Bytes): string {
  return key.toLowerCase().replace(/[/ ]/g, '');
}
