/** The facts behind the headline at the playhead. */
import { useCallback, useLayoutEffect, useRef, useState } from 'react';
import { type Explanation, explain } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { hasVisibleFrame, usePainter, useRun, useRunState } from '../../core/hooks.ts';

/**
 * Recomputed whenever the run state changes or 100 virtual ms pass, since timeouts depend on time alone. React re-renders only if the
 * result differs.
 */
export function useExplanation(): Explanation {
  const run = useRun();
  const isWithheld = !useDisclosure().outcomes;
  const isDrawn = useRunState(() => hasVisibleFrame(run));
  const [explanation, setExplanation] = useState(() => explainRun(run, isWithheld));
  const seen = useRef({ text: '', stamp: '' });
  const update = useCallback(
    (shown: Run) => {
      const next = explainRun(shown, isWithheld);
      const text = JSON.stringify(next);
      if (text !== seen.current.text) setExplanation(next);
      seen.current = { text, stamp: stampOf(shown) };
    },
    [isWithheld],
  );
  // Before the browser paints, because until the next painter call the facts would be those of the previous run or an empty cluster.
  useLayoutEffect(() => {
    if (isDrawn) update(run);
  }, [run, isDrawn, update]);
  usePainter((shown) => {
    if (stampOf(shown) !== seen.current.stamp || !shown.state().playing || shown.state().isClockHeld) update(shown);
  });
  return explanation;
}

function explainRun(run: Run, isWithheld: boolean): Explanation {
  return explain(run.drawnFrame(), isWithheld ? { isWithheld } : { resultsAfter: run.exampleCalls });
}

function stampOf(run: Run): string {
  return `${run.state().revision} ${run.state().previewed?.length} ${Math.floor(run.playhead() / 100_000)}`;
}
