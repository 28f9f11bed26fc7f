/** Finds the committed writes that wipes have lost. */
import { memberName } from '../../base/index.ts';
import type { Frame } from '../frame/frame.ts';
import { shortKey, shortValue } from '../frame/keyChanges.ts';
import type { CommittedLoss } from '../frame/logTypes.ts';
import { CLUSTER, tablesAt } from '../frame/tablesAt.ts';

export interface LostWrite {
  /** Of the latest lost entry that changed a key. */
  readonly index: number;
  /** When the last member that had it was wiped, or a leader was elected without it. */
  readonly since: number;
  /** Number of lost entries that changed keys. */
  readonly count: number;
  /** The latest lost change, shortened for a sentence. The value is undefined for a deletion. */
  readonly key: string;
  readonly value: string | undefined;
  readonly wholeKey: string;
  /** The members that had the first lost entry, and were wiped. */
  readonly wiped: readonly string[];
}

/** A loss may span thousands of entries, and every frame asks. */
const cache = new WeakMap<CommittedLoss, LostWrite | undefined>();

/** The latest loss that includes a change of a key. Undefined with unsafe switches, which may be the cause instead. */
export function lostWriteOf(frame: Frame): LostWrite | undefined {
  if (frame.unsafe.length > 0) return undefined;
  for (const loss of frame.losses?.toReversed() ?? []) {
    if (!cache.has(loss)) cache.set(loss, describeLoss(frame, loss));
    if (cache.get(loss) !== undefined) return cache.get(loss);
  }
  return undefined;
}

export function describeLoss({ callIndex }: Frame, { from, to, since, wiped }: CommittedLoss): LostWrite | undefined {
  const { changesAt } = tablesAt(callIndex.tables, CLUSTER, since - 1);
  const writes = Array.from({ length: to - from + 1 }, (_, i) => changesAt.get(from + i)?.at(-1) ?? []).flat();
  const last = writes.at(-1);
  if (last === undefined) return undefined;
  return {
    index: last.index,
    since,
    count: writes.length,
    key: shortKey(last.key),
    wholeKey: last.key,
    value: last.value === undefined ? undefined : shortValue(last.value),
    wiped: wiped.map(memberName),
  };
}
