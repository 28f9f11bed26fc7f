/** Renders the open dialogs and banners. */
import { useEffect } from 'react';
import { useApp } from '../core/appContext.tsx';
import { useBranches, useOverlay, useRun, useRunState } from '../core/hooks.ts';
import { OpenOverlays } from './overlayTable.tsx';

/** A run that opens later than this may take long to replay, and gets a progress bar. Virtual µs. */
const LONG_REPLAY = 10_000_000;

export function Overlays() {
  useReplayProgress();
  return useOverlay(({ opened }) => Object.keys(opened).length > 0) && <OpenOverlays />;
}

/** Opens the progress bar while a run or a branch replays to its opening time. */
function useReplayProgress(): void {
  const { overlay } = useApp();
  const { openAt } = useRun();
  const isStarting = useRunState((state) => state.phase === 'starting' && openAt > LONG_REPLAY);
  const isReplaying = useBranches(({ pending }) => pending !== undefined) || isStarting;
  useEffect(() => {
    if (!isReplaying) return;
    overlay.getState().open('replayProgress');
    return () => overlay.getState().close('replayProgress');
  }, [overlay, isReplaying]);
}
