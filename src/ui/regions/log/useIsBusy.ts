/** Whether playback brings entries faster than they can be read. */
import { useDeferredValue } from 'react';
import { hasBusyClients } from '../../../view/index.ts';
import { useFrame, useRunState } from '../../core/hooks.ts';

/** A change of the result renders every cell. So a pause is painted first, and that render yields to input. */
export function useIsBusy(): boolean {
  const wasPlaying = useDeferredValue(useRunState((state) => state.playing));
  return useFrame(hasBusyClients) && wasPlaying;
}
