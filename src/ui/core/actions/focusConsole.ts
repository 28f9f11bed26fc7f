/** Shows the console, also at a lesson's stop or from another tab of a phone, and focuses its prompt. */
import { flushSync } from 'react-dom';
import type { ArrangementStore } from '../arrangement/arrangementStore.ts';
import type { PageStateStore } from '../stores/pageState.ts';

export interface PromptStores {
  readonly arrangement: ArrangementStore;
  readonly pageState: PageStateStore;
}

export function focusConsole({ arrangement, pageState }: PromptStores): void {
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
