/** The followed key: that of the newest put. It can change with every put, so only the components that use it subscribe to it. */
import { useEffect } from 'react';
import { followedKey } from '../../view/index.ts';
import { clusterKindOf } from '../../workers/index.ts';
import { useApp } from './appContext.tsx';
import { useFrame, usePageState, useRun, useRunState } from './hooks.ts';

/** The key that "Put a key here" writes. */
export function useFollowedKey(): string {
  const putKey = useFrame(followedKey);
  return usePageState((state) => putKey ?? state.followedKey);
}

/**
 * The key whose value is shown beside every member. A scenario with preset logs, like the Raft paper's cluster, is about terms and
 * indexes, so it shows no key until one is put.
 */
export function useShownKey(): string {
  const { scenario } = useRun();
  const isAboutLogs = scenario.logs !== undefined || clusterKindOf(scenario) === 'paper';
  const putKey = useFrame(followedKey);
  return usePageState((state) => putKey ?? (isAboutLogs ? '' : state.followedKey));
}

/** Stores the followed key for the rest of the page, unless the playhead is in the past. */
export function FollowNewestPut(): undefined {
  const { pageState } = useApp();
  const atLive = useRunState((state) => state.atLive);
  const key = useFollowedKey();
  const run = useRun();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run resets the stored key, and may have put the same one
  useEffect(() => {
    if (atLive && key !== pageState.getState().followedKey) pageState.getState().followKey(key);
  }, [atLive, key, pageState, run]);
}
