/** Whether a built-in challenge's goal is out of reach at the playhead. A branch from an earlier moment may still reach it. */
import { useMemo } from 'react';
import { type Challenge, deadEndOf } from '../../../lessons/index.ts';
import { useFrame } from '../../core/hooks.ts';
import { useRecognizedChallenge } from './useBuiltInChallenge.ts';

export function useIsDeadEnd(challenge: Challenge | undefined): boolean {
  const builtIn = useRecognizedChallenge(challenge);
  const isDeadEnd = useMemo(() => builtIn && deadEndOf(builtIn.id), [builtIn]);
  return useFrame((frame) => isDeadEnd?.(frame) ?? false);
}
