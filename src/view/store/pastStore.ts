/**
 * Evaluates txns on the store before any entry. The trace says which keys an entry changed, and its request gives their values and
 * leases.
 */
import { type Bytes, firstWhere, keyBytes, keyText, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { type Compare, type KeyValue, pairHolds, rangeContains } from '../../engine/kv/index.ts';
import type { ApiRequest, PutRequest, TxnOperation, TxnRequest } from '../../engine/server/index.ts';
import type { JournalEntry } from '../../sim/index.ts';
import { fateOf } from '../facts/fate.ts';
import type { Frame } from '../frame/frame.ts';

/** Reads a key as it was before the entry at `index`. */
export type KeyReader = (key: Bytes, index: number) => KeyValue | undefined;

/** By the index of their entry, ascending. */
type AppliedRequests = ReadonlyMap<number, ApiRequest>;

export function appliedRequests(frame: Frame, journal: readonly JournalEntry[], appliedIndex: number): AppliedRequests {
  const requests = new Map<number, ApiRequest>();
  for (const { action } of journal) {
    if (action.type !== 'call') continue;
    const entry = frame.entryOfCall.get(action.call);
    if (entry !== undefined && entry.index <= appliedIndex && fateOf(frame, entry) === 'committed')
      requests.set(entry.index, action.request);
  }
  return new Map([...requests].sort(([a], [b]) => a - b));
}

/** The id of a key's lease after the entry at `appliedIndex`. Undefined if it is absent or has none. */
export function appliedLease(
  frame: Frame,
  journal: readonly JournalEntry[],
  appliedIndex: number,
  key: string,
): string | undefined {
  const store = replayedStore(frame, appliedRequests(frame, journal, appliedIndex));
  const lease = store(keyBytes(key), appliedIndex + 1)?.lease;
  return lease === ZERO_ID ? undefined : lease;
}

export function replayedStore(frame: Frame, requests: AppliedRequests): KeyReader {
  const written = new Map<string, Contents>();
  const store = storeOf(frame, (key, index) => written.get(`${index}/${key}`));
  for (const [index, request] of requests) {
    for (const put of request.type === 'txn' ? dryRun(frame, request, store, index) : [request]) {
      if (put.type !== 'put') continue;
      const previous = store(put.key, index) ?? put;
      written.set(`${index}/${put.key}`, {
        value: put.ignoreValue ? previous.value : put.value,
        lease: put.ignoreLease ? previous.lease : put.lease,
      });
    }
  }
  return store;
}

/** The store by which release 0.5.0 graded: values are truncated, and a lease is that of the request's first put of the key. */
export function legacyStore(frame: Frame, requests: AppliedRequests): KeyReader {
  return storeOf(frame, (key, index) => {
    const request = requests.get(index);
    const operations = request?.type === 'txn' ? [...request.success, ...request.failure] : [request];
    const put = operations.find((each): each is PutRequest => each?.type === 'put' && each.key === key);
    return put && { lease: put.lease };
  });
}

type Contents = Partial<Pick<KeyValue, 'value' | 'lease'>>;

/** A workload's put has no request in the journal, so only the start of its value is known. */
function storeOf(frame: Frame, contentsOf: (key: Bytes, index: number) => Contents | undefined): KeyReader {
  return (key, index) => {
    const changes = frame.changes.get(keyText(key)) ?? [];
    const at = firstWhere(changes.length, (i) => (changes[i]?.index ?? 0) >= index) - 1;
    const last = changes[at];
    if (last?.value === undefined) return undefined;
    const { version = 1 } = last;
    const { value = utf8Encode(last.value), lease = ZERO_ID } = contentsOf(key, last.index) ?? {};
    const createRevision = frame.revisionAt.get(changes[at - version + 1]?.index ?? 0) ?? 0;
    return { key, value, lease, version, createRevision, modRevision: frame.revisionAt.get(last.index) ?? 0 };
  };
}

/** The operations that a txn would run at `index`. As in etcd, nested compares also see the store before any write. */
export function dryRun(frame: Frame, txn: TxnRequest, store: KeyReader, index: number): readonly TxnOperation[] {
  const succeeds = txn.compare.every((compare) => {
    const pairs = keysIn(frame, compare).flatMap((key) => store(key, index) ?? []);
    return pairs.length === 0 ? pairHolds(compare, undefined) : pairs.every((pair) => pairHolds(compare, pair));
  });
  return (succeeds ? txn.success : txn.failure).flatMap((each) => (each.type === 'txn' ? dryRun(frame, each, store, index) : each));
}

function keysIn({ changes }: Frame, compare: Compare): readonly Bytes[] {
  if (compare.rangeEnd === '') return [compare.key];
  return [...changes.values()].flatMap(([first]) => first?.bytes ?? []).filter((key) => rangeContains(compare, key));
}
