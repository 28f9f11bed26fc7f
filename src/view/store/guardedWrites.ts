/** Recognizes fenced writes by their effect: a txn is evaluated on a past store, once with its guard key and once without. */
import { utf8Encode } from '../../base/index.ts';
import { rangeContains } from '../../engine/kv/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import type { JournalEntry } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { finalFateOf } from '../selectors/entryFate.ts';
import { type AppliedRequests, dryRun, type KeyReader, legacyStore, replayedStore } from './pastStore.ts';

interface GuardedWrite {
  readonly key: string;
  readonly value: string;
  readonly guard: string;
}

/** Number of txns up to `appliedIndex` that put the value while the guard key exists, and write nothing to the key without it. */
export function countGuardedWrites(
  frame: Frame,
  journal: readonly JournalEntry[],
  appliedIndex: number,
  write: GuardedWrite,
): number {
  const [key, value, guard] = [utf8Encode(write.key), utf8Encode(write.value), utf8Encode(write.guard)];
  const requests = appliedRequests(frame, journal, appliedIndex);
  const [replayed, legacy] = [replayedStore(frame, requests), legacyStore(frame, requests)];
  return [...requests].filter(([index, request]) => {
    if (request.type !== 'txn') return false;
    // A guard that is gone is tested on the last store that had it.
    const last = frame.changes.get(write.guard)?.findLast((change) => change.index < index);
    const before = last !== undefined && last.value === undefined ? last.index : index;
    const isGuardedIn = (store: KeyReader) => {
      const withoutGuard: KeyReader = (each, at) => (each === guard ? undefined : store(each, at));
      return (
        dryRun(frame, request, store, before).some((each) => each.type === 'put' && each.key === key && each.value === value) &&
        !dryRun(frame, request, withoutGuard, before).some((each) =>
          each.type === 'put' ? each.key === key : each.type === 'deleteRange' && rangeContains(each, key),
        )
      );
    };
    // Earlier submissions keep their grades: a txn that counted still does, and one that etcd refused does not begin to.
    return isGuardedIn(legacy) || (isGuardedIn(replayed) && (before < index || frame.revisionAt.has(index)));
  }).length;
}

function appliedRequests(frame: Frame, journal: readonly JournalEntry[], appliedIndex: number): AppliedRequests {
  const requests = new Map<number, ApiRequest>();
  for (const { action } of journal) {
    if (action.type !== 'call') continue;
    const entry = frame.entryOfCall.get(action.call);
    if (entry !== undefined && entry.index <= appliedIndex && finalFateOf(frame, entry.term, entry.index) === 'committed')
      requests.set(entry.index, action.request);
  }
  return new Map([...requests].sort(([a], [b]) => a - b));
}
