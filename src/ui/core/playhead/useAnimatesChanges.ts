/** Decides whether a change of the frame is animated, or shown in its end state at once. */
import { useEffect, useMemo, useRef } from 'react';
import { hasBusyClients } from '../../../view/index.ts';
import type { RunState } from '../../../workers/index.ts';
import { useFrame, useMedia, useRunState } from '../hooks.ts';
import { REDUCED_MOTION } from '../theme/mediaQueries.ts';

/**
 * The highest fixed speed at which changes are far enough apart to animate. The automatic speed slows down for each, except in a
 * script.
 */
const MAX_SPEED = 1 / 4;

/** The framer-motion transition of a change. */
export const CHANGE_TRANSITION = { duration: 0.25, ease: 'easeOut' } as const;

/**
 * True if the playhead reached the published frame by a step forward or by slow playback, in a cluster that is not busy. It changes
 * in the same render as the values of `useFrame`. It stays true afterwards, so animate when a value changes, not when this does.
 */
export function useAnimatesChanges(): boolean {
  const isReduced = useMedia(REDUCED_MOTION);
  const isSlow = useRunState(isMovingSlowly);
  const isBusy = useFrame(hasBusyClients);
  return isSlow && !isBusy && !isReduced;
}

/** Whether `animates` was true when the value last changed. It is false for the first value. */
export function useIsChangeAnimated(value: number, animates: boolean): boolean {
  const previous = useRef(value);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a change of the value starts or ends an animation
  const isAnimated = useMemo(() => animates && previous.current !== value, [value]);
  useEffect(() => {
    previous.current = value;
  }, [value]);
  return isAnimated;
}

function isMovingSlowly({ hasJumped, playing, speed, isScriptSpedUp }: RunState): boolean {
  return !hasJumped && (!playing || (speed === 'auto' ? !isScriptSpedUp : speed <= MAX_SPEED));
}
