/** Recognizes fenced writes by their effect: a txn is evaluated on a past store, once with its guard key and once without. */
import { type Bytes, utf8Decode, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { type Compare, type KeyValue, pairHolds, rangeContains } from '../../engine/kv/index.ts';
import type { ApiRequest, TxnOperation, TxnRequest } from '../../engine/server/index.ts';
import type { JournalEntry } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { finalFateOf } from '../selectors/entryFate.ts';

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
  return [...requests].filter(([index, request]) => {
    if (request.type !== 'txn') return false;
    // A guard that is gone is tested on the last store that had it.
    const last = frame.changes.get(write.guard)?.findLast((change) => change.index < index);
    const before = last !== undefined && last.value === undefined ? last.index : index;
    const read = (compare: Compare) => keysIn(frame, compare).flatMap((each) => pairBefore(frame, requests, each, before) ?? []);
    const withoutGuard = dryRun(request, (compare) => read(compare).filter((pair) => pair.key !== guard));
    return (
      dryRun(request, read).some((each) => each.type === 'put' && each.key === key && each.value === value) &&
      !withoutGuard.some((each) =>
        each.type === 'put' ? each.key === key : each.type === 'deleteRange' && rangeContains(each, key),
      )
    );
  }).length;
}

/** By the index of their entry. */
function appliedRequests(frame: Frame, journal: readonly JournalEntry[], appliedIndex: number): ReadonlyMap<number, ApiRequest> {
  const requests = new Map<number, ApiRequest>();
  for (const { action } of journal) {
    if (action.type !== 'call') continue;
    const entry = frame.entryOfCall.get(action.call);
    if (entry !== undefined && entry.index <= appliedIndex && finalFateOf(frame, entry.term, entry.index) === 'committed')
      requests.set(entry.index, action.request);
  }
  return requests;
}

/** The operations that a txn would run. As in etcd, nested compares also see the store before any write. */
function dryRun(txn: TxnRequest, read: (compare: Compare) => readonly KeyValue[]): readonly TxnOperation[] {
  const succeeds = txn.compare.every((compare) => {
    const pairs = read(compare);
    return pairs.length === 0 ? pairHolds(compare, undefined) : pairs.every((pair) => pairHolds(compare, pair));
  });
  return (succeeds ? txn.success : txn.failure).flatMap((each) => (each.type === 'txn' ? dryRun(each, read) : each));
}

function keysIn({ changes }: Frame, compare: Compare): readonly Bytes[] {
  if (compare.rangeEnd === '') return [compare.key];
  return [...changes.values()].flatMap(([first]) => first?.bytes ?? []).filter((key) => rangeContains(compare, key));
}

/** A key as it was before the entry at `index`. A frame has only the start of its value, and its lease is read from its put. */
function pairBefore(frame: Frame, requests: ReadonlyMap<number, ApiRequest>, key: Bytes, index: number): KeyValue | undefined {
  const changes = frame.changes.get(utf8Decode(key)) ?? [];
  const at = changes.findLastIndex((change) => change.index < index);
  const last = changes[at];
  if (last?.value === undefined) return undefined;
  const { version = 1 } = last;
  const request = requests.get(last.index);
  const operations = request?.type === 'txn' ? [...request.success, ...request.failure] : [request];
  const put = operations.find((each) => each?.type === 'put' && each.key === key);
  return {
    key,
    value: utf8Encode(last.value),
    version,
    createRevision: frame.revisionAt.get(changes[at - version + 1]?.index ?? 0) ?? 0,
    modRevision: frame.revisionAt.get(last.index) ?? 0,
    lease: put?.type === 'put' ? put.lease : ZERO_ID,
  };
}
