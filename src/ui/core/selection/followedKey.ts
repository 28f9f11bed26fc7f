/** The followed key: that of the newest put. It can change with every put, so only the components that use it subscribe to it. */

import { useEffect } from 'react';
import {
  type Frame,
  followedKey,
  hasPassed,
  isDeletedInHeadline,
  isKeyKnown,
  keyInQuestion,
  latestOwnKeys,
} from '../../../view/index.ts';
import { clusterKindOf, stopsOf } from '../../../workers/index.ts';
import { useApp } from '../appContext.tsx';
import { useDisclosure } from '../disclosureContext.tsx';
import { useExampleCalls, useFrame, usePageState, useRun, useRunState } from '../hooks.ts';

/** The key that "Put a key here" writes. */
export function useFollowedKey(): string {
  const putKey = useFrame(followedKey);
  return usePageState((state) => putKey ?? state.followedKey);
}

/**
 * The key whose value is shown below every member, or ''. If no member has the key in question, the latest other key takes its
 * place, unless the headline speaks of it as deleted. A scenario with preset logs, like the Raft paper's cluster, is about terms
 * and indexes, so it shows no key until one is put. Up to a run's last stop it is the key of the newest put, which the texts may
 * name.
 */
export function useShownKey(): string {
  return useFrame(useShownKeySelector());
}

export function useHasShownKey(): boolean {
  const shownKeyOf = useShownKeySelector();
  return useFrame((frame) => shownKeyOf(frame) !== '');
}

function useShownKeySelector(): (frame: Frame) => string {
  const { scenario } = useRun();
  const isAboutLogs = scenario.logs !== undefined || clusterKindOf(scenario) === 'paper';
  // The stored key changes one render after each put's key, which takes precedence anyway.
  const hasPutKey = useFrame((frame) => followedKey(frame) !== undefined);
  const storedKey = usePageState((state) => (isAboutLogs || hasPutKey ? '' : state.followedKey));
  const lastStop = useRunState(({ annotations }) => stopsOf(annotations.marks).at(-1)?.at ?? -1);
  const isWithheld = !useDisclosure().outcomes;
  const exampleCalls = useExampleCalls();
  return (frame) => {
    const isAfterStops = hasPassed(frame, lastStop + 1);
    const asked = isAfterStops ? keyInQuestion(frame, isWithheld, exampleCalls) : undefined;
    const key = asked ?? followedKey(frame) ?? storedKey;
    if (key === '' || isKeyKnown(frame, key)) return key;
    if (key === asked && isDeletedInHeadline(frame, key, isWithheld, exampleCalls)) return key;
    const [latest = ''] = isAfterStops && !isWithheld ? latestOwnKeys(frame, 1) : [];
    return latest !== '' && isKeyKnown(frame, latest) ? latest : '';
  };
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
