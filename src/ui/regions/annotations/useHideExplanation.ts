/** Sets `data-question-open` on the root to hide the explanations while a question or a challenge is open, because they would give away the answer. */
import { type RefObject, useLayoutEffect } from 'react';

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
    return () => {
      delete root.dataset.questionOpen;
    };
  }, [element, questionSource]);
}
