/** Hook that returns the annotations at the playhead. */
import { useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Mark } from '../../../workers/index.ts';
import { usePainter, useRun, useRunState } from '../../core/hooks.ts';
import { shownAnnotations } from '../../core/run/annotationNavigation.ts';

export function useCurrentAnnotations(): readonly Mark[] {
  const run = useRun();
  // Updated together with the run state: one frame later, the page would already have shown a question's answer.
  const annotations = useRunState(() => shownAnnotations(run), shallow);
  const [, forceRender] = useState(0);
  usePainter((shown) => {
    if (!shallow(annotations, shownAnnotations(shown))) forceRender((count) => count + 1);
  });
  return annotations;
}
