/**
 * Reads a store as it was at an applied index, from the changes that the trace has recorded. Applied entries never change
 * (Raft §5.4.3), so the same tables serve every member that has applied the same entries.
 */
import { firstWhere } from '../../base/index.ts';
import { type ChangeNote, type InitialStore, WORKLOAD_KEY_PREFIX } from '../../sim/index.ts';
import { memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { tablesOn } from '../frame/tablesAt.ts';
import { highestAppliedIndex } from '../selectors/storeLag.ts';

export interface AppliedStore extends Pick<Frame, 'changes' | 'changesAt' | 'initialStore'> {
  readonly appliedIndex: number;
}

export interface AppliedValue {
  /** undefined = the store has no such key. */
  readonly value: string | undefined;
  /** Entry that last changed it; 0 = none did. */
  readonly index: number;
}

export function storeOf(frame: Frame, member: MemberFrame): AppliedStore {
  const { changes, changesAt } = tablesOn(frame, member);
  return { changes, changesAt, initialStore: frame.initialStore, appliedIndex: member.appliedIndex };
}

/** The newest store that the current cluster has had. No running member need have it. */
export const newestStore = memoize((frame: Frame): AppliedStore => {
  const { changes, changesAt, initialStore } = frame;
  return { changes, changesAt, initialStore, appliedIndex: highestAppliedIndex(frame) };
});

export function valueIn({ changes, initialStore, appliedIndex }: AppliedStore, key: string): AppliedValue {
  const ofKey = changes.get(key) ?? [];
  const last = ofKey[countUpTo(ofKey, appliedIndex) - 1];
  if (last !== undefined) return { value: last.value, index: last.index };
  // A member that joined later lacks the initial store until it has caught up.
  return { value: appliedIndex >= initialStore.index ? initialStore.values.get(key) : undefined, index: 0 };
}

/** A key's value at a member. */
export function appliedValue(frame: Frame, member: MemberFrame, key: string): AppliedValue {
  return valueIn(storeOf(frame, member), key);
}

/** Whether another member has applied a later write of the key, even of the same value. A key that both lack is not outdated. */
export function isOutdated(frame: Frame, member: MemberFrame, key: string): boolean {
  if (member.former !== undefined) return false;
  const own = appliedValue(frame, member, key);
  const newest = valueIn(newestStore(frame), key);
  if (own.value === undefined) return newest.value !== undefined && newest.index >= own.index;
  return newest.index > own.index;
}

export function keyCount(store: AppliedStore): number {
  const { counts } = summaryOf(store);
  const initialCount = store.appliedIndex >= store.initialStore.index ? store.initialStore.values.size : 0;
  return counts[countUpTo(counts, store.appliedIndex) - 1]?.count ?? initialCount;
}

/** Up to `limit` of the store's keys, from the one that was written last. A workload's keys are left out. */
export function latestKeys(store: AppliedStore, limit: number): readonly string[] {
  const { userChanges, initialKeys } = summaryOf(store);
  const wanted = Math.min(limit, keyCount(store));
  const latest: string[] = [];
  const seen = new Set<string>();
  const consider = (key: string) => {
    if (!seen.has(key) && valueIn(store, key).value !== undefined) latest.push(key);
    seen.add(key);
  };
  for (let at = countUpTo(userChanges, store.appliedIndex) - 1; at >= 0 && latest.length < wanted; at--)
    consider(userChanges[at]?.key ?? '');
  for (let at = initialKeys.length - 1; at >= 0 && latest.length < wanted; at--) consider(initialKeys[at] ?? '');
  return latest;
}

/** Includes every key that differs between the stores. It reads the entries between them, unless all keys are fewer. */
export function keysThatMayDiffer(one: AppliedStore, other: AppliedStore): readonly string[] {
  const from = Math.min(one.appliedIndex, other.appliedIndex);
  const to = Math.max(one.appliedIndex, other.appliedIndex);
  const { changes, changesAt, initialStore } = one;
  const initialKeys = from < initialStore.index ? [...initialStore.values.keys()] : [];
  if (changes !== other.changes) return [...initialKeys, ...changes.keys(), ...other.changes.keys()];
  if (to - from > changes.size) return [...initialKeys, ...changes.keys()];
  const keys = initialKeys;
  for (let index = from + 1; index <= to; index++) for (const { key } of changesAt.get(index) ?? []) keys.push(key);
  return keys;
}

const WORKLOAD_KEY = new RegExp(`^${WORKLOAD_KEY_PREFIX}\\d+$`);

export function isWorkloadKey(key: string): boolean {
  return WORKLOAD_KEY.test(key);
}

/** The number of items, which ascend by index, up to this index. */
function countUpTo(items: readonly { readonly index: number }[], index: number): number {
  return firstWhere(items.length, (at) => (items[at]?.index ?? 0) > index);
}

/** A cache of a store's keys and key counts by log index. New entries are appended to it, so a frame never reads all keys. */
interface Summary {
  readonly unread: Iterator<readonly [number, readonly ChangeNote[]], undefined>;
  /** The keys that exist after the last entry that was read. */
  readonly keys: Set<string>;
  /** The number of keys after each entry. */
  readonly counts: { readonly index: number; readonly count: number }[];
  /** These two leave out a workload's keys. */
  readonly userChanges: ChangeNote[];
  readonly initialKeys: readonly string[];
}

const cachedSummary = memoize(
  (changesAt: Frame['changesAt'], { values }: InitialStore): Summary => ({
    unread: changesAt.entries(),
    keys: new Set(values.keys()),
    counts: [],
    userChanges: [],
    initialKeys: [...values.keys()].filter((key) => !isWorkloadKey(key)),
  }),
);

function summaryOf({ changesAt, initialStore }: AppliedStore): Summary {
  const summary = cachedSummary(changesAt, initialStore);
  const { unread, keys, counts, userChanges } = summary;
  // An iterator that has reached the end of its map would not see later additions.
  while (counts.length < changesAt.size) {
    const [index, changes] = unread.next().value ?? [0, []];
    for (const change of changes) {
      if (change.value === undefined) keys.delete(change.key);
      else keys.add(change.key);
      if (!isWorkloadKey(change.key)) userChanges.push(change);
    }
    counts.push({ index, count: keys.size });
  }
  return summary;
}
