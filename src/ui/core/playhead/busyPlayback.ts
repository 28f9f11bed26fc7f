/** Hooks for regions with many cells, which a pause of a busy run would all change. That pause is painted first. */
import { useDeferredValue, useEffect, useRef } from 'react';
import { type Frame, hasBusyClients } from '../../../view/index.ts';
import { useFrame, useRunState } from '../hooks.ts';

/** Whether playback brings entries faster than they can be read. After a pause, it ends in a render that yields to input. */
export function useIsBusy(): boolean {
  const wasPlaying = useDeferredValue(useRunState((state) => state.playing));
  return useFrame(hasBusyClients) && wasPlaying;
}

/** Like `useFrame`, but the frame at which a busy run pauses waits for the render that ends `isBusy`, from `useIsBusy`. */
export function useFrameOfCells<T>(select: (frame: Frame) => T, equal: (a: T, b: T) => boolean, isBusy: boolean): T {
  const selected = useFrame(select, equal);
  const isPaused = useRunState((state) => !state.playing);
  const previous = useRef(selected);
  const shown = isBusy && isPaused ? previous.current : selected;
  useEffect(() => {
    previous.current = shown;
  }, [shown]);
  return shown;
}
