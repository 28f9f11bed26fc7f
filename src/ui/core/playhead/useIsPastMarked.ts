/** Decides whether the page marks the playhead's time as the past. */
import { useActivity, useArrangement, useRunState } from '../hooks.ts';

/**
 * Only free play marks it. A lesson, an exercise or an embed keeps the playhead before the end by design, and so does a run
 * with notes until its reader acts.
 */
export function useIsPastMarked(): boolean {
  const isFreePlay = useArrangement((shown) => shown.isFreePlay && !shown.isEmbedded && !shown.isImage);
  const isOwnRun = useActivity(({ type }) => type === 'free' || type === 'scene' || type === 'guided');
  const hasRewound = useRunState(
    ({ atLive, annotations, hasUserAction }) => !atLive && (annotations.marks.length === 0 || hasUserAction === true),
  );
  return isFreePlay && isOwnRun && hasRewound;
}
