/** Shows the console, also at a lesson's stop or from another tab of a phone, and focuses its prompt. */

import { flushSync } from 'react-dom';
import type { AppServices } from '../appContext.tsx';

export function focusConsole({ arrangement, pageState }: AppServices): void {
  // The prompt must be rendered before the next key arrives.
  flushSync(() => {
    pageState.getState().navigateLesson('takeOver');
    // On a phone, a console that is the subject shares its place with the cluster.
    arrangement.dispatch({
      type: 'set',
      phoneTab: 'stage',
      ...(arrangement.getState().inlineView === 'console' && { showsCluster: false }),
    });
  });
  pageState.getState().prompt?.focus();
}
