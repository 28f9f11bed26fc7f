/** The state that an operator repairs: leases, membership, alarms and restores. */
import type { CallAction, JournalEntry, SimTime } from '../../sim/index.ts';
import { alarmAt, committedTerm, type Frame, isPaused, machineAt } from '../../view/index.ts';

type Request = CallAction['request'];

/** Number of leases that the entries up to `appliedIndex` have granted and not revoked. */
export function leaseCount(frame: Frame, appliedIndex: number): number {
  const live = new Set<string>();
  for (const { kind, key, value, term, index } of frame.texts.values()) {
    if (kind !== 'lease' || index > appliedIndex || term !== committedTerm(frame, index)) continue;
    if (value === 'leaseGrant') live.add(key);
    else if (value === 'leaseRevoke') live.delete(key);
  }
  return live.size;
}

/** Number of `member remove` requests that have been committed. */
export function removalCount(frame: Frame, journal: readonly JournalEntry[]): number {
  return committedRequests(frame, journal, ['memberRemove']).length;
}

/**
 * Whether a voter, or the learner that was added last, has no machine's peer URL. Frames omit such learners, so the journal is
 * read.
 */
export function hasWrongPeerUrl(frame: Frame, journal: readonly JournalEntry[]): boolean {
  if (frame.config.unplacedVoters > 0) return true;
  const newClusterAt = journal.findLastIndex(({ action }) => action.type === 'restore' || action.type === 'forceNewCluster');
  const last = committedRequests(frame, journal.slice(newClusterAt + 1), ['memberAdd', 'memberRemove']).at(-1);
  return last?.type === 'memberAdd' && last.peerUrls.every((url) => machineAt(url) === 0);
}

function committedRequests(frame: Frame, journal: readonly JournalEntry[], types: readonly Request['type'][]): readonly Request[] {
  return journal.flatMap(({ action }) => {
    if (action.type !== 'call' || !types.includes(action.request.type)) return [];
    const entry = frame.entryOfCall.get(action.call);
    const isCommitted =
      entry !== undefined && entry.index <= frame.highestCommitIndex && entry.term === committedTerm(frame, entry.index);
    return isCommitted ? [action.request] : [];
  });
}

/** 0 while a running member has an alarm. A member's last store note is the one that ends its alarm. */
export function timeSinceAlarm(frame: Frame): SimTime {
  if (frame.members.some((member) => alarmAt(frame, member) !== undefined && !isPaused(frame, member.ordinal))) return 0;
  return frame.time - (frame.stores.findLast(({ time }) => time <= frame.time)?.time ?? 0);
}

/**
 * The `--bump-revision` of the latest restore; 0 unless it was of the backup, and the current cluster has begun at the backup's
 * index.
 */
export function restoreBump({ newCluster, initialStore }: Frame, journal: readonly JournalEntry[]): number {
  const action = journal.findLast((entry) => entry.action.type === 'restore')?.action;
  if (action?.type !== 'restore' || action.snapshot !== undefined) return 0;
  return newCluster?.index === (action.members?.length ?? initialStore.index) ? action.bumpRevision : 0;
}
