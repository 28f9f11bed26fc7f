/** Decides how an operation of the client history ended: what its client saw, and what became of a write. */
import type { HistoryOperation } from '../../sim/index.ts';
import { isReplaced } from '../facts/fate.ts';
import type { Frame } from '../frame/frame.ts';
import { operationResult } from '../results/index.ts';

export type OperationState =
  | 'waiting'
  | 'ok'
  /** It had no effect, and its client knows that. */
  | 'failed'
  /** Its client cannot know whether it had an effect. That is also so for the next two. */
  | 'unknown'
  | 'tookEffect'
  | 'lost'
  /** Its client was told that it succeeded, but another entry has been committed in its place, or a new cluster lacks it. */
  | 'okButLost';

/** @param hidesOutcomes leaves out what the client cannot know */
export function operationState(frame: Frame, operation: HistoryOperation, hidesOutcomes: boolean): OperationState {
  const { status, point } = operation;
  if (status === 'open') return 'waiting';
  if (status === 'failed' || hidesOutcomes) return status;
  if (status === 'ok') return isLost(frame, operation) ? 'okButLost' : 'ok';
  if (point !== undefined) return 'tookEffect';
  const result = operationResult(frame, operation);
  const effect = result?.type === 'failed' ? result.effect : undefined;
  if (effect === 'none') return 'failed';
  if (effect === 'applied') return 'tookEffect';
  return effect === 'lost' ? 'lost' : 'unknown';
}

function isLost(frame: Frame, { call, point, discardedBy }: HistoryOperation): boolean {
  // A new cluster reuses indexes, so only the checker knows what it lacks. A later one may have brought the write back.
  if (frame.newCluster !== undefined) return discardedBy === frame.newCluster.generation;
  const entry = frame.entryOfCall.get(call);
  if (entry === undefined || !isReplaced(frame, entry)) return false;
  // A request can have several entries. If one was applied, the write is lost only if committed entries were.
  return point === undefined || (frame.losses ?? []).some(({ from, to }) => from <= entry.index && entry.index <= to);
}
