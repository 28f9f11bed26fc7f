/** Identifies the headline's large line and how soon it may be replaced, so that playback can leave time to read it. */
import { earliestDeadline, isSyncingBriefly, ROUTINE_FLIGHTS } from './autoSpeed.ts';
import { explain } from './explainHeadline.ts';
import { activeFaultsOf } from './fold/faults/table.ts';
import { memoize } from './frame/discreteState.ts';
import type { Frame } from './frame/frame.ts';
import type { FrameBuilder } from './frameBuilder.ts';

export interface LargeLine {
  /** Two lines have the same key if they state the same facts. */
  readonly key: string;
  /** This is the virtual time of the next known event that could replace the line. */
  readonly safeUntil: number;
  /** Whether a leader is running. `safeUntil` omits its unsent heartbeats, so playback must stay slow to notice them in time. */
  readonly hasLeader: boolean;
}

/** @param discrete an earlier frame with the same discrete state, whose line is cached */
export function largeLineOf({ frame, fold }: FrameBuilder, discrete: Frame, exampleCalls: number, nextWake: number): LargeLine {
  const { key, isRoutine } = statementOf(discrete, exampleCalls);
  const { time, flights, calls, members } = frame;
  const leaderCount = members.filter(({ role, health }) => role === 'leader' && health === 'up').length;
  const hasLeader = leaderCount > 0;
  const events = [
    nextWake,
    earliestDeadline(frame),
    // A member or a request counts as late at this deadline.
    fold.changeState.deadline,
    ...calls.flatMap(({ answer, deadline, arrivesAt }) => [answer?.arrivesAt ?? deadline, isRoutine ? -1 : arrivesAt]),
    ...flights.flatMap(({ kind, arrivesAt }) => ((isRoutine || !hasLeader) && ROUTINE_FLIGHTS.has(kind) ? [] : arrivesAt)),
    // The frame does not say when an old leader checks its quorum, or when an fsync ends.
    leaderCount > 1 ? time : -1,
    ...members.flatMap((member) => (!isRoutine && member.health === 'up' && isSyncingBriefly(frame, member) ? time : [])),
  ];
  return { key, hasLeader, safeUntil: Math.min(...events.filter((at) => at >= time)) };
}

/** `isRoutine` means that the line is about a request that goes well. Replication alone does not replace such a line. */
const statementOf = memoize((frame: Frame, exampleCalls: number) => {
  const { activity, owner, leaderStatus } = explain(frame, { exampleCalls });
  // The key omits a request's phase and claims, because the large line does not show them.
  const worded = (name: string, value: unknown) => (name === 'phase' || name === 'claims' ? undefined : value);
  const isHealthy = leaderStatus.type === 'leads' && activeFaultsOf(frame).length === 0;
  const isRoutine = activity?.type === 'result' || (activity?.type === 'command' && isHealthy);
  return { key: JSON.stringify([activity ?? leaderStatus, owner], worded), isRoutine };
});
