/** The leader's replication state for each peer: probe, replicate or snapshot (etcd-io/raft:tracker/progress.go). */
import { addInflight, cloneInflights, createInflights, type Inflights, inflightsFull, resetInflights } from './inflights.ts';
import { RaftPanic } from './panic.ts';
import type { LogIndex, MemberId, ProgressState, ProgressView } from './types.ts';

/**
 * The leader probes with one append at a time until it finds where the logs match: after a wrong guess, all appends behind it would
 * be rejected too. It then pipelines appends, since waiting for each response would allow only one per round trip (thesis §10.2.2).
 * A peer that needs compacted entries gets a snapshot, and no appends until it has received it.
 */
export interface Progress {
  readonly id: MemberId;
  /** The peer has acknowledged that its log equals the leader's up to here. Only this index counts toward a commit. etcd: Match. */
  matchIndex: LogIndex;
  /**
   * First index of the next append. Unlike in the paper, it advances on sending while the peer is replicating, or each append would
   * repeat the entries in flight. matchIndex < nextIndex. etcd: Next.
   */
  nextIndex: LogIndex;
  /** The commit index last sent to the peer. Without it, each acknowledgement would need an empty append, just in case. */
  sentCommit: LogIndex;
  state: ProgressState;
  /** Index of the snapshot in flight; 0 = none. */
  pendingSnapshot: LogIndex;
  /** The peer has responded since the last quorum check. Used by CheckQuorum, and to send no snapshot to a peer that is down. */
  recentActive: boolean;
  /**
   * No append is sent for now: a probe is unanswered, the window is full, or a snapshot has just been delivered or lost. Without
   * it, every proposal would send the same probe again, or add to the backlog of a peer that is not keeping up. A response that
   * moves `matchIndex` or `nextIndex` ends the pause. So does every heartbeat response: if the probe or its response was lost,
   * nothing else would, and the peer would never get another entry.
   */
  msgAppFlowPaused: boolean;
  inflights: Inflights;
  isLearner: boolean;
}

/** Creates the progress of a new peer. It starts as active, or the first CheckQuorum could make the leader step down. */
export function createProgress(
  id: MemberId,
  nextIndex: LogIndex,
  isLearner: boolean,
  maxInflight: number,
  maxInflightBytes: number,
): Progress {
  return {
    id,
    matchIndex: 0,
    nextIndex,
    sentCommit: 0,
    state: 'StateProbe',
    pendingSnapshot: 0,
    recentActive: true,
    msgAppFlowPaused: false,
    inflights: createInflights(maxInflight, maxInflightBytes),
    isLearner,
  };
}

export function cloneProgress(progress: Progress): Progress {
  return { ...progress, inflights: cloneInflights(progress.inflights) };
}

/** Resets the progress, as on every change of term or role. */
export function restartProgress(progress: Progress, matchIndex: LogIndex, nextIndex: LogIndex): void {
  progress.matchIndex = matchIndex;
  progress.nextIndex = nextIndex;
  progress.sentCommit = 0;
  progress.recentActive = false;
  enterState(progress, 'StateProbe');
}

export function becomeProbe(progress: Progress): void {
  // A delivered snapshot is not acknowledged yet. Probing from `matchIndex` would need compacted entries, and send it again.
  const afterSnapshot = progress.state === 'StateSnapshot' ? progress.pendingSnapshot + 1 : 0;
  enterState(progress, 'StateProbe');
  progress.nextIndex = Math.max(progress.matchIndex + 1, afterSnapshot);
  clipSentCommit(progress);
}

export function becomeReplicate(progress: Progress): void {
  enterState(progress, 'StateReplicate');
  progress.nextIndex = progress.matchIndex + 1;
}

export function becomeSnapshot(progress: Progress, index: LogIndex): void {
  enterState(progress, 'StateSnapshot');
  progress.pendingSnapshot = index;
  progress.nextIndex = index + 1;
  progress.sentCommit = index;
}

/** Records that an append with `count` entries and `bytes` of payload was sent. */
export function sentEntries(progress: Progress, count: number, bytes: number): void {
  switch (progress.state) {
    case 'StateReplicate':
      if (count > 0) {
        progress.nextIndex += count;
        addInflight(progress.inflights, progress.nextIndex - 1, bytes);
      }
      // This also applies to an empty append: a full window allows only one per heartbeat response.
      progress.msgAppFlowPaused = inflightsFull(progress.inflights);
      break;
    case 'StateProbe':
      // `nextIndex` stays, because the probe may be rejected. An empty probe is cheap to repeat, and must not delay the next entry.
      if (count > 0) progress.msgAppFlowPaused = true;
      break;
    default:
      throw new RaftPanic(`sending append in unhandled state ${progress.state}`);
  }
}

/**
 * Whether an append would give the peer a higher commit index than it has been sent. A follower commits only as far as an append
 * reaches, so an empty one is useless once `sentCommit` covers every entry sent.
 */
export function canBumpCommit(progress: Progress, committed: LogIndex): boolean {
  return committed > progress.sentCommit && progress.sentCommit < progress.nextIndex - 1;
}

/**
 * Records that the peer's log matches up to `index`. Returns false for a stale acknowledgement: responses can be reordered, and an
 * old one must not undo a newer one.
 */
export function maybeUpdate(progress: Progress, index: LogIndex): boolean {
  if (index <= progress.matchIndex) return false;
  progress.matchIndex = index;
  // Later appends may be in flight, and lowering `nextIndex` would send their entries twice.
  progress.nextIndex = Math.max(progress.nextIndex, index + 1);
  progress.msgAppFlowPaused = false;
  return true;
}

/**
 * Lowers `nextIndex` after the peer rejected the append that followed `rejected`. Returns false for a stale or duplicate response.
 *
 * @param hint the index at which the logs may match
 */
export function maybeDecrease(progress: Progress, rejected: LogIndex, hint: LogIndex): boolean {
  if (progress.state === 'StateReplicate') {
    // A rejection of an index that the peer has acknowledged is a late one. Acting on it would stop the pipeline for nothing.
    if (rejected <= progress.matchIndex) return false;
    progress.nextIndex = progress.matchIndex + 1;
    clipSentCommit(progress);
    return true;
  }
  // Only the current probe counts. The rejections of appends that were pipelined before it would each start another probe.
  if (progress.nextIndex - 1 !== rejected) return false;
  // Go back at least one entry, so that probing ends, but never into the part that is known to match.
  progress.nextIndex = Math.max(Math.min(rejected, hint + 1), progress.matchIndex + 1);
  clipSentCommit(progress);
  progress.msgAppFlowPaused = false;
  return true;
}

/** Whether appends to the peer are currently throttled. */
export function isPaused(progress: Progress): boolean {
  return progress.state === 'StateSnapshot' || progress.msgAppFlowPaused;
}

/** `StateReplicate match=4 next=5 learner paused …` */
export function describeProgress(progress: Progress): string {
  let text = `${progress.state} match=${progress.matchIndex} next=${progress.nextIndex}`;
  if (progress.isLearner) text += ' learner';
  if (isPaused(progress)) text += ' paused';
  if (progress.pendingSnapshot > 0) text += ` pendingSnap=${progress.pendingSnapshot}`;
  if (!progress.recentActive) text += ' inactive';
  const { inflights } = progress;
  if (inflights.count > 0) text += ` inflight=${inflights.count}${inflightsFull(inflights) ? '[full]' : ''}`;
  return text;
}

export function viewProgress(progress: Progress): ProgressView {
  return {
    id: progress.id,
    matchIndex: progress.matchIndex,
    nextIndex: progress.nextIndex,
    state: progress.state,
    isLearner: progress.isLearner,
    isPaused: isPaused(progress),
    recentActive: progress.recentActive,
    pendingSnapshot: progress.pendingSnapshot,
    inflightCount: progress.inflights.count,
  };
}

function enterState(progress: Progress, state: ProgressState): void {
  progress.msgAppFlowPaused = false;
  progress.pendingSnapshot = 0;
  progress.state = state;
  resetInflights(progress.inflights);
}

/** The appends from `nextIndex` on count as lost, so `canBumpCommit` must not assume that their commit index arrived. */
function clipSentCommit(progress: Progress): void {
  progress.sentCommit = Math.min(progress.sentCommit, progress.nextIndex - 1);
}
