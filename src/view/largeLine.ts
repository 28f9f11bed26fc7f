/** Identifies the headline's large line and how soon it may be replaced, so that playback can leave time to read it. */

import { explain } from './explainHeadline.ts';
import { activeFaultsOf } from './fold/faults/table.ts';
import { memoize } from './frame/discreteState.ts';
import type { Frame } from './frame/frame.ts';
import type { FrameBuilder } from './frameBuilder.ts';
import type { LargeLine } from './speed/chooseSpeed.ts';
import { earliestDeadline, isSyncingBriefly, ROUTINE_FLIGHTS } from './speed/speedMode.ts';

/** @param discrete an earlier frame with the same discrete state, whose line is cached */
export function largeLineOf({ frame, fold }: FrameBuilder, discrete: Frame, exampleCalls: number, nextWake: number): LargeLine {
  const { key, isRoutine } = statementOf(discrete, exampleCalls);
  const { time, flights, calls, members } = frame;
  const running = members.filter(({ health }) => health === 'up');
  const leaderCount = running.filter(({ role }) => role === 'leader').length;
  const hasLeader = leaderCount > 0;
  const awaitsSync = !isRoutine && running.some((member) => isSyncingBriefly(frame, member));
  // The frame does not say when an old leader checks its quorum, or when an fsync ends.
  if (leaderCount > 1 || awaitsSync) return { key, hasLeader, safeUntil: time };

  // A member or a request counts as late at the deadline of the fold.
  const events = [nextWake, earliestDeadline(frame), fold.changeState.deadline];
  for (const call of calls) {
    events.push(call.answer?.arrivesAt ?? call.deadline);
    if (!isRoutine) events.push(call.arrivesAt);
  }
  const dependsOnReplication = hasLeader && !isRoutine;
  for (const flight of flights) {
    if (dependsOnReplication || !ROUTINE_FLIGHTS.has(flight.kind)) events.push(flight.arrivesAt);
  }
  return { key, hasLeader, safeUntil: Math.min(...events.filter((at) => at >= time)) };
}

/** `isRoutine` means that the line is about a request that goes well. Replication alone does not replace such a line. */
const statementOf = memoize((frame: Frame, exampleCalls: number) => {
  const { activity, owner, leaderStatus } = explain(frame, { exampleCalls });
  // The large line does not show a request's phase and claims, or which of a command's requests is open.
  const omitted = activity?.type === 'command' ? ['phase', 'claims', 'call'] : ['phase', 'claims'];
  const worded = (name: string, value: unknown) => (omitted.includes(name) ? undefined : value);
  const isHealthy = leaderStatus.type === 'leads' && activeFaultsOf(frame).length === 0;
  const isRoutine = activity?.type === 'result' || (activity?.type === 'command' && isHealthy);
  return { key: JSON.stringify([activity ?? leaderStatus, owner], worded), isRoutine };
});
