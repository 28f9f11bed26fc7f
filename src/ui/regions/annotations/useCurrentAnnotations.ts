/** Hook that returns the annotations at the playhead. */
import { useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Mark, RunPlayback } from '../../../workers/index.ts';
import { usePainter, useRun, useRunState } from '../../core/hooks.ts';
import { annotationsAt } from '../../core/run/annotationNavigation.ts';

/** Empty during playback, and while a run is still replaying to the time at which it opens. */
export function useCurrentAnnotations(): readonly Mark[] {
  const run = useRun();
  // Updated together with the run state: one frame later, the page would already have shown a question's answer.
  const annotations = useRunState(() => annotationsAtPlayhead(run), shallow);
  const [, forceRender] = useState(0);
  usePainter((shown) => {
    if (!shallow(annotations, annotationsAtPlayhead(shown))) forceRender((count) => count + 1);
  });
  return annotations;
}

function annotationsAtPlayhead(run: RunPlayback): readonly Mark[] {
  const { annotations, playing, phase } = run.state();
  return playing || phase === 'starting' ? [] : annotationsAt(annotations.marks, run.playhead());
}
