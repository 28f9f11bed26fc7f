/** The hooks for links that move the playhead. */

import type { WhySubject } from '../../../../../view/index.ts';
import { useApp } from '../../../../core/appContext.tsx';
import { useRun } from '../../../../core/hooks.ts';
import type { Selectable } from '../../../../core/stores/selection.ts';
import { followCause, keepFocusInPanel } from './backStack.ts';

/** Returns a callback that pauses at `time` if one is given, inspects `item`, and lets `WhyBack` return. */
export function useFollowCause(): (item: Selectable, time?: number) => void {
  const app = useApp();
  return (item, time) => {
    keepFocusInPanel(document.activeElement);
    followCause(app, item, time);
  };
}

/** Returns a callback that opens the answer as of the playhead, and then pauses at `time` if one is given. */
export function useAsk(subject: WhySubject, opensCauses = false): (time?: number) => void {
  const follow = useFollowCause();
  const run = useRun();
  return (time) => follow({ type: 'question', subject, askedAt: run.playhead(), opensCauses }, time);
}
