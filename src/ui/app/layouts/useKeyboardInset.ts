/** Ends the page above the on-screen keyboard, which covers the window without resizing it. */
import { useLayoutEffect, useState } from 'react';

/** A browser's own bars cover less, px. */
const MIN_KEYBOARD_HEIGHT = 100;

/** @returns whether the keyboard is open */
export function useKeyboardInset(isEnabled: boolean): boolean {
  const [hasKeyboard, setHasKeyboard] = useState(false);
  useLayoutEffect(() => {
    const viewport = window.visualViewport;
    const page = document.getElementById('root');
    if (!isEnabled || !viewport || page === null) return;
    function resizePage(isOpen: boolean): void {
      setHasKeyboard(isOpen);
      // Safari scrolls the window to the focused field.
      const [height, marginTop] = isOpen ? [`${viewport?.height}px`, `${viewport?.offsetTop}px`] : ['', ''];
      Object.assign(page?.style ?? {}, { height, marginTop });
    }
    // Pinching shrinks the visual viewport too, and `innerHeight` grows on a tablet while something overflows the page.
    const update = () =>
      resizePage(document.documentElement.clientHeight - viewport.height * (viewport.scale || 1) > MIN_KEYBOARD_HEIGHT);
    const listeners = new AbortController();
    for (const type of ['resize', 'scroll']) viewport.addEventListener(type, update, { signal: listeners.signal });
    update();
    return () => {
      listeners.abort();
      resizePage(false);
    };
  }, [isEnabled]);
  return hasKeyboard;
}
