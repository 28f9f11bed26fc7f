/** Finds each key's place in the queue of a lock or election, in one store. Of the keys below `NAME/`, the oldest holds it. */
import { type Bytes, formatHex, prefixEnd } from '../../base/index.ts';
import { compactRevision, currentRevision, type KeyValue, type Kv, type VersionSpan, versionSpans } from '../../engine/kv/index.ts';
import type { LockContender } from '../frame/lockContenders.ts';
import type { LockRole } from './storeChart.ts';
import { rowRangeOf } from './storeRows.ts';

export type ContenderDescription = Pick<LockContender, 'client' | 'kind' | 'name' | 'key'>;

/** The last version of a key before its deletion; `deleted` is Infinity while it exists. */
interface QueuedKey {
  readonly pair: KeyValue;
  readonly deleted: number;
}

/** Returns the lookup of a version's role. It reads a queue only when one of its keys is looked up. */
export function lockRoles(
  kv: Kv,
  keys: readonly Bytes[],
  contenders: readonly ContenderDescription[],
): (span: VersionSpan) => LockRole | undefined {
  const byKey = new Map(contenders.map((each) => [each.key, each]));
  const queues = new Map<Bytes, readonly QueuedKey[]>();
  return ({ pair, next }) => {
    const contender = byKey.get(pair.key);
    const lock = contender ?? contenders.find(({ name }) => pair.key.startsWith(`${name}/`));
    if (lock === undefined) return undefined;
    const queue = queues.get(lock.name) ?? queueOf(kv, keys, lock.name);
    queues.set(lock.name, queue);
    const at = queue.findIndex((each) => each.pair.key === pair.key && each.pair.createRevision === pair.createRevision);
    const own = queue[at];
    if (own === undefined) return undefined;
    const exists = next === undefined;
    // A key that is not named after its lease matters only while a contender is behind it.
    if (
      contender === undefined &&
      pair.key !== `${lock.name}/${formatHex(pair.lease)}` &&
      !(exists && queue.slice(at).some((each) => each.deleted === own.deleted && byKey.has(each.pair.key)))
    )
      return undefined;
    const older = queue.slice(0, at);
    const ahead = older.filter(({ deleted }) => deleted >= (next?.modRevision ?? own.deleted)).length;
    const owner = { kind: lock.kind, client: contender?.client ?? 0 };
    if (ahead > 0) return { ...owner, state: exists ? 'waits' : 'waited', since: 0, position: exists ? ahead : 0 };
    const since = older.reduce((last, { deleted }) => Math.max(last, deleted), pair.createRevision);
    return { ...owner, state: exists ? 'holds' : 'held', since: since < compactRevision(kv) ? 0 : since, position: 0 };
  };
}

/** Oldest first. */
function queueOf(kv: Kv, keys: readonly Bytes[], name: Bytes): readonly QueuedKey[] {
  const { firstRow, endRow } = rowRangeOf(keys, { key: `${name}/`, rangeEnd: prefixEnd(`${name}/`) });
  return keys
    .slice(firstRow, endRow)
    .flatMap((key) => versionSpans(kv, key, 1, currentRevision(kv)))
    .filter(({ pair, next }) => pair.version > 0 && (next === undefined || next.version === 0))
    .map(({ pair, next }) => ({ pair, deleted: next?.modRevision ?? Number.POSITIVE_INFINITY }))
    .sort((a, b) => a.pair.createRevision - b.pair.createRevision);
}
