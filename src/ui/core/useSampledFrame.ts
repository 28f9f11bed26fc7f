/** Throttles a selector while a busy cluster is playing, because its results could not be read at the publish rate. */
import { startTransition, useCallback, useMemo, useRef, useState } from 'react';
import { type Frame, hasBusyClients } from '../../view/index.ts';
import { useFrame, usePainter, useRunState } from './hooks.ts';
import type { Painter } from './rendering/frameScheduler.ts';

/** Interval between updates, ms. */
const BUSY_INTERVAL_MS = 500;

/** Like `useFrame`. Pass a stable `select`, or the render that its result causes selects from the same frame again. */
export function useSampledFrame<T>(
  select: (frame: Frame) => T,
  equal: (a: T, b: T) => boolean,
): { readonly selected: T; readonly isBusy: boolean } {
  const sample = useBusySample();
  const sampled = useMemo(() => sample && select(sample), [sample, select]);
  const selectShown = useCallback((frame: Frame) => sampled ?? select(frame), [sampled, select]);
  return { selected: useFrame(selectShown, equal), isBusy: sample !== undefined };
}

/**
 * While a busy cluster is playing, a recent frame that is replaced every `BUSY_INTERVAL_MS`; otherwise undefined. Dropping it
 * renders every cell, so a pause is painted first, and that render yields to input.
 */
function useBusySample(): Frame | undefined {
  const isPlaying = useRunState((state) => state.playing);
  const isBusy = useFrame(hasBusyClients);
  const isSampling = isBusy && isPlaying;
  const [sample, setSample] = useState<Frame | undefined>(undefined);
  const sampledAt = useRef(Number.NEGATIVE_INFINITY);
  const paint = useCallback<Painter>(
    (run, nowMs) => {
      if (!isSampling) {
        if (sample !== undefined) startTransition(() => setSample(undefined));
      } else if (nowMs - sampledAt.current >= BUSY_INTERVAL_MS) {
        sampledAt.current = nowMs;
        setSample(run.discreteFrame());
      }
    },
    [isSampling, sample],
  );
  usePainter(paint);
  return isBusy ? sample : undefined;
}
