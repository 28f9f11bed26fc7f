/** Queries the variables of Figure 2's State box on one member, at the playhead. */
import type { Figure2State, PersistentState } from '../../../../view/index.ts';
import { useFrame, useTimedFrame } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';

interface MemberVariables {
  /** The one that the values belong to, which is the previous one until the next result arrives. */
  readonly member: number;
  /** Undefined while it is down. */
  readonly running: Figure2State | undefined;
  readonly persistent: PersistentState | undefined;
}

/** Undefined until the first result. */
export function useFigure2State(requested: number): MemberVariables | undefined {
  const playhead = useTimedFrame((frame) => frame.time);
  const answer = useHistoryQuery(`${requested} ${playhead}`, (run, time) => run.query('figure2State', time, requested));
  const isUp = useFrame((frame) => frame.members[(answer?.member ?? requested) - 1]?.health === 'up');
  if (isUp || answer?.running === undefined) return answer;
  // The frame previews a crash that the historian does not know yet.
  return { member: answer.member, running: undefined, persistent: answer.running.afterCrash };
}
