/** The hook for the violation that the page shows at the playhead. */
import { useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { type FirstViolation, latestViolation } from '../../view/index.ts';
import { usePainter, useRun, useRunState } from './hooks.ts';

/** The latest violation up to the playhead. */
export function useLatestViolation(): FirstViolation | undefined {
  const run = useRun();
  const latest = useRunState(({ violations }) => latestViolation(violations, run.playhead()), shallow);
  const [, forceRender] = useState(0);
  // A seek need not change the run's state.
  usePainter((shown) => {
    const current = latestViolation(shown.state().violations, shown.playhead());
    if (current?.violation !== latest?.violation) forceRender((count) => count + 1);
  });
  return latest;
}
