/** Turns the wheel and touch drags into steps of whole rows and columns. */
import { type DOMAttributes, type RefObject, useRef } from 'react';
import { startDrag, TOUCH_TOLERANCE } from '../../../core/pointer/drag.ts';
import { useLatest } from '../../../core/rendering/useLatest.ts';

/** The distance of one step, em. */
const STEP = { x: 5, y: 3 };

/** @param font the size of an em, px */
export function useScrollGestures(
  box: RefObject<HTMLElement | null>,
  font: number,
  onStep: (rows: number, columns: number) => void,
): DOMAttributes<HTMLElement> {
  const remainder = useRef({ x: 0, y: 0 });
  const step = useLatest(onStep);
  const move = (x: number, y: number) => {
    const axis = Math.abs(x) > Math.abs(y) ? 'x' : 'y';
    const total = remainder.current[axis] + { x, y }[axis] / font / STEP[axis];
    const steps = Math.trunc(total);
    remainder.current[axis] = total - steps;
    if (steps !== 0) step.current(axis === 'y' ? steps : 0, axis === 'x' ? steps : 0);
  };
  return {
    onWheel({ deltaX, deltaY, deltaMode, shiftKey, ctrlKey }) {
      if (ctrlKey) return; // the browser zooms
      const unit = deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : font;
      if (shiftKey) move((deltaX || deltaY) * unit, 0);
      else move(deltaX * unit, deltaY * unit);
    },
    onPointerDown({ currentTarget, nativeEvent: press }) {
      if (press.pointerType === 'mouse') return;
      startDrag(currentTarget, press, {
        tolerance: TOUCH_TOLERANCE,
        onMove(event, before) {
          const down = before.clientY - event.clientY;
          move(before.clientX - event.clientX, down);
          // A version's fields may hide the end of the box. The browser scrolls there for the wheel, but not for this drag.
          if (box.current !== null) box.current.scrollTop += down;
        },
      });
    },
  };
}
