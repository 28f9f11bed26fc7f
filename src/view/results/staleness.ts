/** Decides whether a read is stale: one of its keys was changed by a write that was committed before the read began. */
import { type Chunks, chunkAt } from '../../base/index.ts';
import { rangeContains } from '../../engine/kv/index.ts';
import type { CallIndex, CallLog, EndedCall } from '../frame/callIndex.ts';
import type { MissedChange } from '../frame/commandResult.ts';
import { shortKey, shortValue } from '../frame/keyChanges.ts';
import { tablesOfCall } from '../frame/tablesAt.ts';

/** Where the search of each read has stopped. A member may be thousands of revisions behind, and every frame asks. */
const searchedTo = new WeakMap<EndedCall, number>();

/** @param time a write's keys are known once any member has applied it, by this time */
export function missedChange(callIndex: CallIndex, call: EndedCall, time: number): MissedChange | undefined {
  const { result, reads, generation } = call;
  if (reads.length === 0) return undefined;
  const { revisions, changes: changesOf, changesAt } = tablesOfCall(callIndex, call);
  const { log } = callIndex;
  const isEarlier = (index: number | undefined) =>
    commitTimeOf(log, generation, index) < result.begunAt && timeOf(log.appliedAt, generation, index) <= time;
  for (let revision = searchedTo.get(call) ?? result.revision + 1; ; revision++) {
    const index = revisions.get(revision);
    const isMissed = isEarlier(index);
    const changes = isMissed ? changesAt.get(index ?? 0) : undefined;
    const change = changes?.find(({ key, bytes = key }) => reads.some((range) => rangeContains(range, bytes)));
    if (isMissed && change === undefined) continue;
    searchedTo.set(call, revision);
    if (change === undefined) return undefined;
    const { value } = changesOf.get(change.key)?.findLast((each) => isEarlier(each.index)) ?? change;
    return { key: shortKey(change.key), value: value === undefined ? value : shortValue(value), revision };
  }
}

/** A forced new cluster applies the entries that it keeps at boot, but reports no commit until it has a leader. */
export function commitTimeOf({ committedAt, appliedAt }: CallLog, generation: number, index: number | undefined): number {
  return Math.min(timeOf(committedAt, generation, index), timeOf(appliedAt, generation, index));
}

/** Reads a table of the call log. Infinity: it has not happened. */
export function timeOf(byGeneration: readonly Chunks<number>[], generation: number, index: number | undefined): number {
  const times = byGeneration[generation];
  return (times && index !== undefined ? chunkAt(times, index) : undefined) ?? Number.POSITIVE_INFINITY;
}
