/** The hooks for the violation and the exception that the page shows at the playhead. */
import { useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { type FirstViolation, invariantCaveatAt, latestViolation } from '../../../view/index.ts';
import type { RunState } from '../../../workers/index.ts';
import { usePainter, useRun, useRunState } from '../hooks.ts';

/** The latest violation up to the playhead. */
export function useLatestViolation(): FirstViolation | undefined {
  return useAtPlayhead(({ violations }, time) => latestViolation(violations, time));
}

/** Whether damage was excused, or a check undecided, up to the playhead. */
export function useInvariantCaveat(): ReturnType<typeof invariantCaveatAt> {
  return useAtPlayhead(({ exceptions }, time) => invariantCaveatAt(exceptions, time));
}

function useAtPlayhead<T>(select: (state: RunState, playhead: number) => T): T {
  const run = useRun();
  const value = useRunState((state) => select(state, run.playhead()), shallow);
  const [, forceRender] = useState(0);
  // A seek need not change the run's state.
  usePainter((shown) => {
    if (!shallow(select(shown.state(), shown.playhead()), value)) forceRender((count) => count + 1);
  });
  return value;
}
