/** Finds the states of a command that pass too quickly to be read during playback. */
import type { CommandResult } from '../frame/commandResult.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { Frame } from '../frame/frame.ts';
import { lateAfter } from '../frame/timing.ts';
import { timeOf } from './staleness.ts';

/** Whether the result says only that one request of a command has ended, and the next is about to begin. */
export function isBetweenRequests(result: CommandResult | undefined): boolean {
  return result?.type === 'running' || (result?.type === 'leaseGranted' && result.command !== undefined);
}

/** Says that the new holder of a lock does not know yet only if the news is late. */
export function steadyResultOf(frame: Frame, result: CommandResult): CommandResult {
  if (result.type !== 'lock' || result.status.state !== 'holding' || !result.status.isUnaware) return result;
  const { status } = result;
  const handedOverAt = timeOf(frame.callIndex.log.appliedAt, frame.newCluster?.generation ?? 0, status.previous?.index);
  return hasPassed(frame, handedOverAt + lateAfter(frame.timing)) ? result : { ...result, status: { ...status, isUnaware: false } };
}
