/** Compares a member's store with the cluster's. A watch gets only what its own member has applied. */
import { chunkAt } from '../../base/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { tablesOn } from '../frame/tablesAt.ts';

export interface StoreLag {
  readonly revision: number;
  readonly clusterRevision: number;
}

/** The highest index that a member of the current cluster has applied, even if it has since lost it in a restart. */
export function highestAppliedIndex({ members, callIndex, newCluster, time, losses = [], highestCommitIndex }: Frame): number {
  // Lost entries were applied too, and their indexes are used again.
  if (losses.length > 0) return highestCommitIndex;
  const appliedAt = callIndex.log.appliedAt[newCluster?.generation ?? 0];
  let index = Math.max(0, ...members.map(({ former, appliedIndex }) => (former === undefined ? appliedIndex : 0)));
  while (appliedAt !== undefined && (chunkAt(appliedAt, index + 1) ?? Number.POSITIVE_INFINITY) <= time) index++;
  return index;
}

/** Undefined if the member lacks no revision, or only for the moment that ordinary replication takes. */
export function storeLagOf(frame: Frame, ordinal: number): StoreLag | undefined {
  const member = frame.members[ordinal - 1];
  if (member?.health !== 'up' || (member.former ?? member.lost) !== undefined) return undefined;
  const { revisionAt, flights, timing } = frame;
  let first = member.appliedIndex + 1;
  let last = highestAppliedIndex(frame);
  while (first <= last && !revisionAt.has(first)) first++;
  while (last > first && !revisionAt.has(last)) last--;
  const missing = revisionAt.get(first);
  const clusterRevision = revisionAt.get(last);
  if (first > last || missing === undefined || clusterRevision === undefined) return undefined;
  const isReplicating = flights.some(
    ({ kind, to, sentAt, arrivesAt, lostAt }) =>
      to === ordinal && (kind === 'append' || kind === 'commit') && lostAt === undefined && arrivesAt - sentAt < timing.heartbeat,
  );
  return isReplicating ? undefined : { revision: missing - 1, clusterRevision };
}

/** Whether a txn that failed on one member has written on the others, as in etcd 3.6. */
export function haveRevisionsDiverged({ callIndex, entryOfCall, revisionAt, newCluster, time }: Frame): boolean {
  return callIndex.refusedTxns.some(
    ({ result, generation }) =>
      result.at <= time && generation === (newCluster?.generation ?? 0) && revisionAt.has(entryOfCall.get(result.call)?.index ?? 0),
  );
}

/**
 * Undefined if it is down, or the trace does not tell: in a restored store before its first write, and after a txn has diverged.
 */
export function memberRevision(frame: Frame, member: MemberFrame): number | undefined {
  if (member.health !== 'up' || haveRevisionsDiverged(frame)) return undefined;
  const { revisionAt } = tablesOn(frame, member);
  for (let index = member.appliedIndex; index > 0; index--) if (revisionAt.has(index)) return revisionAt.get(index);
  return frame.initialStore.index === 0 && frame.newCluster === undefined ? 1 : undefined;
}
