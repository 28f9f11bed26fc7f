/** Recognizes conditional writes by their effect: a txn is evaluated on a past store, as it was and with one key changed. */
import { type Bytes, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { rangeContains } from '../../engine/kv/index.ts';
import type { TxnOperation } from '../../engine/server/index.ts';
import type { JournalEntry } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { appliedRequests, dryRun, type KeyReader, legacyStore, replayedStore } from './pastStore.ts';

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
  const key = utf8Encode(write.key);
  const value = utf8Encode(write.value);
  const guard = utf8Encode(write.guard);
  const requests = appliedRequests(frame, journal, appliedIndex);
  const replayed = replayedStore(frame, requests);
  const legacy = legacyStore(frame, requests);
  return [...requests].filter(([index, request]) => {
    if (request.type !== 'txn') return false;
    // A guard that is gone is tested on the last store that had it.
    const last = frame.changes.get(write.guard)?.findLast((change) => change.index < index);
    const before = last !== undefined && last.value === undefined ? last.index : index;
    const isGuardedIn = (store: KeyReader) => {
      const withoutGuard: KeyReader = (each, at) => (each === guard ? undefined : store(each, at));
      return (
        dryRun(frame, request, store, before).some((each) => each.type === 'put' && each.key === key && each.value === value) &&
        !writesTo(key, dryRun(frame, request, withoutGuard, before))
      );
    };
    // Earlier submissions keep their grades: a txn that counted still does, and one that etcd refused does not begin to.
    return isGuardedIn(legacy) || (isGuardedIn(replayed) && (before < index || frame.revisionAt.has(index)));
  }).length;
}

/**
 * Whether the key's last write up to `appliedIndex` is a txn's put that would not have run if the key had had a later mod_revision.
 */
export function hasComparedModRevision(
  frame: Frame,
  journal: readonly JournalEntry[],
  appliedIndex: number,
  name: string,
): boolean {
  const last = frame.changes.get(name)?.findLast(({ index }) => index <= appliedIndex);
  const requests = appliedRequests(frame, journal, appliedIndex);
  const request = last && requests.get(last.index);
  if (last?.value === undefined || request?.type !== 'txn') return false;
  const key = utf8Encode(name);
  const store = replayedStore(frame, requests);
  // The earliest and the latest revision that a competing write could have.
  return [frame.revisionAt.get(last.index) ?? 0, Number.MAX_SAFE_INTEGER].every((modRevision) => {
    const rewritten: KeyReader = (each, at) => {
      if (each !== key) return store(each, at);
      return { key, value: '', lease: ZERO_ID, version: 0, createRevision: 0, ...store(each, at), modRevision };
    };
    return !writesTo(key, dryRun(frame, request, rewritten, last.index));
  });
}

function writesTo(key: Bytes, operations: readonly TxnOperation[]): boolean {
  return operations.some((each) =>
    each.type === 'put' ? each.key === key : each.type === 'deleteRange' && rangeContains(each, key),
  );
}
