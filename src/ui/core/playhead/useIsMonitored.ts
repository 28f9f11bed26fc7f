/** The hook for whether the invariant monitor is checking the run. */
import { useRunState } from '../hooks.ts';

/** It runs on the historian's replay, which must have started from time 0, must match the run, and must not have failed. */
export function useIsMonitored(): boolean {
  return useRunState(({ phase, replayCheck }) => replayCheck === 'same' && phase !== 'failed');
}
