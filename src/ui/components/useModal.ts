/** Shows a `<dialog>` as a modal while its component is mounted, and returns the focus to its opener afterwards. */
import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';

export function useModal(initialFocus?: RefObject<HTMLElement | null>): RefObject<HTMLDialogElement | null> {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    dialog.current?.showModal();
    (initialFocus?.current ?? dialog.current?.querySelector<HTMLElement>(':required:read-write'))?.focus();
  }, [initialFocus]);
  // The browser restores the focus only if the dialog is closed before it is removed.
  useLayoutEffect(() => {
    const element = dialog.current;
    return () => {
      element?.close();
      restoreCaret();
    };
  }, []);
  return dialog;
}

/** Chromium returns the focus to a text field without its caret, and would drop what is typed there. */
function restoreCaret(): void {
  const field = document.activeElement;
  const isField = field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement;
  if (isField && field.selectionStart !== null) field.setSelectionRange(field.selectionStart, field.selectionEnd);
}
