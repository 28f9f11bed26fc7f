import { requestProgressOf } from '../facts/requestProgress.ts';
import { isPendingCall } from '../frame/callFrame.ts';
import { hasPassed, memoize } from '../frame/discreteState.ts';
import { lastFaultOrElectionAt } from '../frame/faultSelectors.ts';
import type { Frame } from '../frame/frame.ts';
import { currentRepairs, isUnderWay } from '../phases/currentRepairs.ts';
import { electionStatusOf } from '../phases/phaseRow.ts';

/** The messages and fsyncs, one after another, in which a request is answered and applied everywhere. */
export const STEPS_PER_REQUEST = 5;

/**
 * Whether every open request is stuck, and neither an election nor a repair is about to change that. The first attempt of a request
 * does not count, and neither do the first messages after a fault or an election.
 */
export const hasOnlyBlockedRequests = memoize((frame: Frame): boolean => {
  const open = frame.calls.filter(isPendingCall);
  if (open.length === 0) return false;
  const changedAt = Math.max(lastFaultOrElectionAt(frame), ...open.map(({ begunAt }) => begunAt));
  if (!hasPassed(frame, changedAt + STEPS_PER_REQUEST * frame.timing.slowestStep)) return false;
  if (frame.operations.some((each) => each.type === 'election' && electionStatusOf(frame, each) === 'moving')) return false;
  if (currentRepairs(frame).some(isUnderWay)) return false;
  return open.every((call) => requestProgressOf(frame, call).isStuck);
});
