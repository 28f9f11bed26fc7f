/** Closes a menu or popover on Esc, wherever the focus is, or on a press outside it. That press has no other effect. */

import { type RefObject, useEffect, useRef } from 'react';
import { useShortcut } from '../core/keyboardShortcuts.ts';

/**
 * @param inside presses in this element do not close it
 * @param close closes it and returns the focus to its opener
 */
export function useDismiss(isOpen: boolean, inside: RefObject<Element | null>, close: () => void): void {
  useShortcut('closeMenu', close, isOpen);
  const newest = useRef(close);
  useEffect(() => {
    newest.current = close;
  });
  useEffect(() => {
    if (!isOpen) return;
    const press = (event: PointerEvent) => {
      if (event.target instanceof Node && inside.current?.contains(event.target) === true) return;
      // A right click may open another menu, so only the primary button is swallowed.
      if (event.button === 0) swallowPress(event);
      newest.current();
    };
    window.addEventListener('pointerdown', press, true);
    return () => window.removeEventListener('pointerdown', press, true);
  }, [isOpen, inside]);
}

/** The events that follow `pointerdown`, up to the click. */
const PRESS_EVENTS = ['mousedown', 'pointerup', 'mouseup', 'click'] as const;

/** Keeps the rest of a press from reaching the elements under it. */
function swallowPress(event: PointerEvent): void {
  event.stopPropagation();
  const swallow = (part: MouseEvent) => {
    // A click without a count comes from the keyboard, after a press that ended without a click.
    if (part.type === 'click' && part.detail === 0) return end();
    part.preventDefault(); // also keeps the focus in place
    part.stopPropagation();
    if (part.type === 'click') end();
  };
  const end = () => {
    for (const type of PRESS_EVENTS) window.removeEventListener(type, swallow, true);
    window.removeEventListener('pointerdown', end, true);
  };
  for (const type of PRESS_EVENTS) window.addEventListener(type, swallow, true);
  // A press that becomes a drag has no click, so stop at the next press too.
  window.addEventListener('pointerdown', end, true);
}
