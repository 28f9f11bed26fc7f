/** Provides the drawn parts to the regions. Outside a lesson, whose player sets them, they follow the run's annotations. */
import { type ReactNode, useLayoutEffect } from 'react';
import { useApp } from '../core/appContext.tsx';
import { DrawnContext } from '../core/drawn/drawnContext.ts';
import { useActivity, useBranches, useFrameValue, usePageState, useRun, useRunState } from '../core/hooks.ts';
import { annotationsAt } from '../core/run/annotationNavigation.ts';
import { usePageFlag } from '../core/usePageFlag.ts';
import { ORIGINAL_BRANCH } from '../session/branches/branchTree.ts';

export function DrawnParts({ children }: { readonly children: ReactNode }) {
  const drawn = usePageState((page) => page.drawn);
  const hasParts = useRunState(({ annotations }) => annotations.marks.some(({ draw }) => draw !== undefined));
  // A lesson that is being left has already reopened the user's panels, which a stop's parts would close.
  const isInLesson = useActivity(({ type }) => type === 'lesson' || type === 'guided');
  const isInBranch = useBranches(({ tree }) => tree !== undefined && tree.present !== ORIGINAL_BRANCH);
  const isEditing = usePageState((page) => page.editedAnnotation !== undefined);
  usePageFlag('stage-only', !(drawn.log || drawn.card || drawn.prompt));
  usePageFlag('one-hue', !drawn.terms);
  return (
    <DrawnContext value={drawn}>
      {hasParts && !isInLesson && !isInBranch && !isEditing && <FollowAnnotations />}
      {children}
    </DrawnContext>
  );
}

/** Draws the parts of the last annotation at the playhead, or else of the next one, until the run's challenge begins. */
function FollowAnnotations(): undefined {
  const { pageState, runs } = useApp();
  const run = useRun();
  const { marks, challenge } = useRunState(({ annotations }) => annotations);
  const stopTime = useFrameValue(() => {
    const time = run.playhead();
    if (challenge !== undefined && time >= challenge.at) return undefined;
    return (annotationsAt(marks, run)[0] ?? marks.find(({ at }) => at > time))?.at;
  });
  const parts = marks.findLast(({ at }) => at === stopTime)?.draw;
  useLayoutEffect(() => {
    const { setPicture } = pageState.getState();
    setPicture({ stopParts: parts });
    return () => {
      if (runs.getState().activity.type !== 'lesson') setPicture({ stopParts: undefined });
    };
  }, [pageState, runs, parts]);
}
