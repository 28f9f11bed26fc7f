/** Shows the console, also at a lesson's stop or from another tab of a phone, and focuses its prompt. */
import { flushSync } from 'react-dom';
import type { PageStateStore } from '../stores/pageState.ts';

export function focusConsole({ pageState }: { readonly pageState: PageStateStore }): void {
  // The prompt must be rendered before the next key arrives.
  flushSync(() => {
    pageState.getState().navigateLesson('takeOver');
    pageState.getState().setTab('stage');
  });
  pageState.getState().prompt?.focus();
}
