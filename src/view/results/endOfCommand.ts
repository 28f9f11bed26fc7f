/** Finds when a client was done with a call. */
import type { CallFrame, Frame } from '../frame/frame.ts';
import { resultOf } from './selectResult.ts';
import { timeOf } from './staleness.ts';

/** Undefined while the call is open. A lock outlasts its calls, until its client knows that its key has left the queue. */
export function endOfCommand(frame: Frame, { id, client, state, endedAt }: CallFrame): number | undefined {
  if (state === 'open') return undefined;
  const result = resultOf(frame, id);
  if (result?.type !== 'lock') return endedAt;
  if (result.status.state !== 'left' || result.status.departure.isUnaware) return undefined;
  const leftAt = timeOf(frame.callIndex.log.appliedAt, frame.newCluster?.generation ?? 0, result.status.departure.index);
  // A client that was paused or cut off notices only when that fault ends.
  const repair = frame.changeList.findLast(
    (change) => change.type === 'action' && change.action.is.endsWith('Client') && change.action.text === String(client),
  );
  return Math.max(endedAt, leftAt <= frame.time ? leftAt : 0, repair?.at ?? 0);
}
