/** Shows the console, also at a lesson's stop or from another tab of a phone, and focuses its prompt. */
import { flushSync } from 'react-dom';
import type { ArrangementStore } from '../arrangement/arrangementStore.ts';
import type { PageStateStore } from '../stores/pageState.ts';
import type { RunStore } from '../stores/runs.ts';
import { holdKeys } from './heldKeys.ts';

const CONSOLE = '[data-region="prompt"]';

export interface PromptStores {
  readonly arrangement: ArrangementStore;
  readonly pageState: PageStateStore;
  readonly runs: RunStore;
}

/** @param onFocused called at once, unless the console is still loading */
export function focusConsole(app: PromptStores, onFocused?: () => void): void {
  const { arrangement, pageState } = app;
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
  if (tryFocus(app)) onFocused?.();
  else focusOnceLoaded(app, onFocused);
}

/** @returns false if it is too early: the console is lazy-loaded, and hidden while its run starts */
function tryFocus({ pageState, runs }: PromptStores): boolean {
  pageState.getState().prompt?.focus();
  if (document.activeElement?.closest(CONSOLE)) return true;
  return runs.getState().run.state().phase !== 'starting' && document.querySelector('[data-console-loading]') === null;
}

/** Tries in every frame, and holds the keys that are typed meanwhile. */
function focusOnceLoaded(app: PromptStores, onFocused?: () => void): void {
  let request = requestAnimationFrame(retry);
  const release = holdKeys(CONSOLE, () => cancelAnimationFrame(request));
  function retry(): void {
    if (tryFocus(app)) {
      onFocused?.();
      release();
    } else request = requestAnimationFrame(retry);
  }
}
