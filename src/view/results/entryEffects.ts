/** Decides whether entries have taken effect, and on which members. */

import type { EntryRecord } from '../../sim/index.ts';
import { fateOf } from '../facts/fate.ts';
import type { EndedCall } from '../frame/callIndex.ts';
import type { Frame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { tablesOfCall } from '../frame/tablesAt.ts';
import { commitTimeOf, timeOf } from './staleness.ts';

/**
 * A retried or duplicated call can have several entries, even in both an old and a forced new cluster. A response is about one that
 * its member's cluster had applied.
 */
export function entryOf(frame: Frame, { result, generation }: EndedCall): EntryText | undefined {
  const { log, tables } = frame.callIndex;
  const latest = frame.entryOfCall.get(result.call);
  if (latest === undefined || result.type === 'failed') return latest;
  const isSameCluster = (latest.generation ?? 0) === generation;
  const wasApplied = ({ index }: EntryText) => timeOf(log.appliedAt, generation, index) <= result.at;
  if (isSameCluster && wasApplied(latest)) return latest;
  const own = [...(tables.texts[generation]?.at(-1)?.texts.values() ?? [])].filter(({ call }) => call === result.call);
  if (!isSameCluster) return own.at(-1);
  return own.find((each) => wasApplied(each) && fateOf(frame, each) === 'committed') ?? latest;
}

/** Whether an entry was applied before a call was answered, and is not known to have been refused. */
export function tookEffectBefore(frame: Frame, entry: EntryRecord, { result, generation }: EndedCall): boolean {
  const { byCall, log } = frame.callIndex;
  const own = byCall.get(entry.call)?.result;
  const isRefused = own?.type === 'leaseMissing' || (own?.type === 'failed' && own.effect === 'none');
  const isEarlier = entry.index < (frame.entryOfCall.get(result.call)?.index ?? Number.POSITIVE_INFINITY);
  const isApplied = timeOf(log.appliedAt, generation, entry.index) <= result.at;
  return isEarlier && isApplied && !isRefused && fateOf(frame, entry) === 'committed';
}

/** Whether an entry was committed before a call began, and the member that responded had not applied it. */
export function isMissedBy(frame: Frame, entry: EntryRecord, { result, generation, applied }: EndedCall): boolean {
  if (applied === undefined || entry.index <= applied || (entry.generation ?? 0) !== generation) return false;
  const committedAt = commitTimeOf(frame.callIndex.log, generation, entry.index);
  return committedAt < result.begunAt && fateOf(frame, entry) === 'committed';
}

/**
 * Whether a leader has reused committed indexes, up to `index` or beyond, by the end of a call. The call log then mixes two
 * histories.
 */
export function isOverwritten({ callIndex, losses }: Frame, { result, generation }: EndedCall, index = 0): boolean {
  if (losses?.some(({ since, to }) => since <= result.at && to >= index)) return true;
  return callIndex.log.terms.some(
    (term) => term.generation === generation && term.at <= result.at && term.committed >= Math.max(term.index, index),
  );
}

/**
 * The txns, up to a call, that only their own member has refused. The others skip a txn's gets, and so apply its writes.
 *
 * @see https://github.com/etcd-io/etcd/issues/18667
 */
export function divergentTxns(frame: Frame, { result, generation }: EndedCall): readonly EndedCall[] {
  const { refusedTxns, tables } = frame.callIndex;
  return refusedTxns.filter((txn) => {
    const index = frame.entryOfCall.get(txn.result.call)?.index;
    if (index === undefined || txn.generation !== generation || txn.result.at > result.at) return false;
    const isWritten =
      tables.roots[generation]?.revisionAt.has(index) ||
      tablesOfCall(frame.callIndex, txn).forks.some((fork) => fork.index === index);
    return isWritten && !isOverwritten(frame, txn, index);
  });
}
