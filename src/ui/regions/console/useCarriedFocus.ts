/**
 * Gives the focus back to an open console whose sessions were carried into a new cluster, or the next line would act as shortcuts.
 */
import { useLayoutEffect } from 'react';
import { takeFocusRequest } from '../../core/consoles/carriedSessions.ts';
import { isFocusFree } from '../../core/focus/focusRecovery.ts';
import { hasVisibleFrame, useRun, useRunState } from '../../core/hooks.ts';

export function useCarriedFocus(focusInput: () => void): void {
  const run = useRun();
  // Until then the console is hidden, and cannot be focused.
  const isVisible = useRunState(() => hasVisibleFrame(run));
  useLayoutEffect(() => {
    if (isVisible && takeFocusRequest(run) && isFocusFree()) focusInput();
  }, [run, isVisible, focusInput]);
}
