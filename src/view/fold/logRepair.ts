/** Folds a leader's search for the point at which a follower's log matches: rejections, retries and the final ack. Raft §5.3. */
import { type Row, SendRow } from '../../sim/index.ts';
import type { PeerProgress } from '../frame/frame.ts';
import type { Fold } from './state.ts';

/** Records the send row of a rejected AppendEntries, unless the leader will ignore it as stale. */
export function foldRejection(fold: Fold, row: Row): void {
  const { a, b, term, index: rejected, time } = row;
  const leader = fold.members[b - 1];
  const progress = leader?.progress[a - 1];
  if (leader?.term !== term || progress === undefined) return;
  const { match, next, state, repair } = progress;
  if (state === 'probe' ? rejected !== next - 1 : state === 'snapshot' || rejected <= match) return;
  const open = repair?.step === 'matched' ? undefined : repair;
  // The leader acts on the first of several rejections in flight.
  if (open?.step === 'rejected' && open.arrivesAt > time && Number.isFinite(open.arrivesAt)) return;
  const arrivesAt = SendRow.isLost(row) ? Number.POSITIVE_INFINITY : time + SendRow.latency(row);
  leader.progress[a - 1] = { ...progress, repair: { step: 'rejected', at: time, arrivesAt, from: open?.from ?? next } };
  leader.version++;
  fold.revision++;
}

/** Carries a repair over to a peer's new progress, and advances it by the step that the change implies. */
export function withRepair(progress: PeerProgress, before: PeerProgress | undefined, at: number): PeerProgress {
  const repair = before?.repair;
  if (before === undefined || repair === undefined || progress.state === 'snapshot') return progress;
  if (repair.step === 'retried' && progress.state === 'replicate')
    return { ...progress, repair: { ...repair, step: 'matched', at } };
  if (repair.step !== 'rejected') return progress;
  // Entries that the leader pipelines in the meantime only raise nextIndex.
  if (progress.state === before.state && progress.next >= before.next) return { ...progress, repair };
  if (progress.state !== 'probe' || at < repair.arrivesAt) return progress;
  return {
    ...progress,
    repair: { ...repair, step: 'retried', at, from: before.next },
  };
}
