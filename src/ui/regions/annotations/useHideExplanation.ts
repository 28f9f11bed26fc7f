/** Sets `data-question-open` on the root to hide the explanations while a question or a challenge is open, because they would give away the answer. */
import { type RefObject, useLayoutEffect, useSyncExternalStore } from 'react';

const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** For a text that is reworded instead of hidden. */
export function useIsQuestionOpen(): boolean {
  return useSyncExternalStore(
    subscribe,
    () => document.documentElement.dataset.questionOpen !== undefined,
    () => false,
  );
}

/**
 * @param element any element of the page, used to find its document (image export renders into an iframe)
 * @param questionSource the source of the open question, or undefined if there is none
 */
export function useHideExplanation(
  element: RefObject<HTMLElement | null>,
  questionSource: 'marks' | 'lesson' | 'challenge' | undefined,
): void {
  // A layout effect, so that the answer is not visible even for one frame.
  useLayoutEffect(() => {
    const root = element.current?.ownerDocument.documentElement;
    if (questionSource === undefined || root === undefined) return;
    root.dataset.questionOpen = questionSource;
    for (const listener of listeners) listener();
    return () => {
      delete root.dataset.questionOpen;
      for (const listener of listeners) listener();
    };
  }, [element, questionSource]);
}
