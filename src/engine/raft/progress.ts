/** The leader's replication state for each peer: probe, replicate or snapshot (etcd-io/raft:tracker/progress.go). */
import { addInflight, cloneInflights, createInflights, type Inflights, inflightsFull, resetInflights } from './inflights.ts';
import { RaftPanic } from './panic.ts';
import type { LogIndex, MemberId, ProgressState, ProgressView } from './types.ts';

/**
 * The leader probes with one append at a time until it finds where the logs match, then pipelines appends. A peer that needs
 * compacted entries gets a snapshot, and no appends until it has received it.
 */
export interface Progress {
  readonly id: MemberId;
  /** Highest index known to be in the peer's log. etcd: Match. */
  matchIndex: LogIndex;
  /** First index of the next append. matchIndex < nextIndex. etcd: Next. */
  nextIndex: LogIndex;
  /** Highest commit index sent to the peer. */
  sentCommit: LogIndex;
  state: ProgressState;
  /** Index of the snapshot in flight; 0 = none. */
  pendingSnapshot: LogIndex;
  /** The peer has responded during the current election timeout. */
  recentActive: boolean;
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
  // After a delivered snapshot, probing starts at the following index.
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
      if (count > 0) progress.msgAppFlowPaused = true;
      break;
    default:
      throw new RaftPanic(`sending append in unhandled state ${progress.state}`);
  }
}

/** Whether an append would give the peer a higher commit index than it has been sent. */
export function canBumpCommit(progress: Progress, committed: LogIndex): boolean {
  return committed > progress.sentCommit && progress.sentCommit < progress.nextIndex - 1;
}

/** Records that the peer's log matches up to `index`. Returns false for a stale acknowledgement. */
export function maybeUpdate(progress: Progress, index: LogIndex): boolean {
  if (index <= progress.matchIndex) return false;
  progress.matchIndex = index;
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
    if (rejected <= progress.matchIndex) return false;
    progress.nextIndex = progress.matchIndex + 1;
    clipSentCommit(progress);
    return true;
  }
  if (progress.nextIndex - 1 !== rejected) return false;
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

function clipSentCommit(progress: Progress): void {
  progress.sentCommit = Math.min(progress.sentCommit, progress.nextIndex - 1);
}
