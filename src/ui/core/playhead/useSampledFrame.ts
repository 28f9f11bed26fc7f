/** Throttles a selector while a busy cluster is playing, because its results could not be read at the publish rate. */
import { startTransition, useCallback, useMemo, useState } from 'react';
import { type Frame, hasBusyClients } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { useFrame, usePainter, useRunState } from '../hooks.ts';
import type { Painter } from '../rendering/frameScheduler.ts';

/** Interval between updates, ms. */
const BUSY_INTERVAL_MS = 500;

/** Each run has one sample, so that all regions show the same moment. */
const samples = new WeakMap<Run, { readonly frame: Frame; readonly takenAtMs: number }>();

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
  const paint = useCallback<Painter>(
    (run, nowMs) => {
      if (isSampling) {
        const shared = sharedSample(run, nowMs);
        if (shared !== sample) setSample(shared);
      } else if (sample !== undefined) {
        samples.delete(run);
        startTransition(() => setSample(undefined));
      }
    },
    [isSampling, sample],
  );
  usePainter(paint);
  return isBusy ? sample : undefined;
}

function sharedSample(run: Run, nowMs: number): Frame {
  const latest = samples.get(run);
  if (latest !== undefined && nowMs - latest.takenAtMs < BUSY_INTERVAL_MS) return latest.frame;
  const frame = run.discreteFrame();
  samples.set(run, { frame, takenAtMs: nowMs });
  return frame;
}
