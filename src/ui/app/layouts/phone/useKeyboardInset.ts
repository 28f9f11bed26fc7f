/** Ends the page above the on-screen keyboard, which covers the window without resizing it. */
import { useLayoutEffect, useState } from 'react';

/** A browser's own bars cover less, px. */
const MIN_KEYBOARD_HEIGHT = 100;

/** @returns whether the keyboard is open */
export function useKeyboardInset(isTyping: boolean): boolean {
  const [hasKeyboard, setHasKeyboard] = useState(false);
  useLayoutEffect(() => {
    const [viewport, page] = [window.visualViewport, document.getElementById('root')];
    if (!isTyping || !viewport || page === null) return;
    function resizePage(isOpen: boolean): void {
      setHasKeyboard(isOpen);
      // Safari scrolls the window to the focused field.
      const [height, marginTop] = isOpen ? [`${viewport?.height}px`, `${viewport?.offsetTop}px`] : ['', ''];
      Object.assign(page?.style ?? {}, { height, marginTop });
    }
    // Pinching shrinks the visual viewport too.
    const update = () => resizePage(window.innerHeight - viewport.height * (viewport.scale || 1) > MIN_KEYBOARD_HEIGHT);
    const listeners = new AbortController();
    for (const type of ['resize', 'scroll']) viewport.addEventListener(type, update, { signal: listeners.signal });
    update();
    return () => {
      listeners.abort();
      resizePage(false);
    };
  }, [isTyping]);
  return hasKeyboard;
}
