/** Turns the wheel and touch drags into steps of whole rows and columns. */
import { type DOMAttributes, useRef } from 'react';

/** The distance of one step, em. */
const STEP = { x: 5, y: 3 };

/** @param font the size of an em, px */
export function useScrollGestures(font: number, onStep: (rows: number, columns: number) => void): DOMAttributes<HTMLElement> {
  const remainder = useRef({ x: 0, y: 0 });
  const touch = useRef({ x: 0, y: 0 });
  const move = (x: number, y: number) => {
    const axis = Math.abs(x) > Math.abs(y) ? 'x' : 'y';
    const total = remainder.current[axis] + { x, y }[axis] / font / STEP[axis];
    const steps = Math.trunc(total);
    remainder.current[axis] = total - steps;
    if (steps !== 0) onStep(axis === 'y' ? steps : 0, axis === 'x' ? steps : 0);
  };
  return {
    onWheel({ deltaX, deltaY, deltaMode, shiftKey, ctrlKey }) {
      if (ctrlKey) return; // the browser zooms
      const unit = deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : font;
      if (shiftKey) move((deltaX || deltaY) * unit, 0);
      else move(deltaX * unit, deltaY * unit);
    },
    onPointerDown({ clientX, clientY, isPrimary }) {
      if (isPrimary) touch.current = { x: clientX, y: clientY };
    },
    onPointerMove({ clientX, clientY, pointerType, isPrimary, buttons }) {
      if (pointerType === 'mouse' || !isPrimary || buttons === 0) return;
      move(touch.current.x - clientX, touch.current.y - clientY);
      touch.current = { x: clientX, y: clientY };
    },
  };
}
