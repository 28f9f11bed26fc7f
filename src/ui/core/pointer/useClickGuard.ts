/**
 * Protects clicks from changes of the page under the pointer, such as a late query result that scrolls a list. A click goes to the
 * pressed control even if that has moved away before the release. The second click of a double click is ignored if the control
 * under the pointer, or its label, has changed since the first.
 */
import { useEffect } from 'react';

const CLICKABLE = 'button, a, label, summary, [role="button"], [role="tab"], [role^="menuitem"]';
/** A pointer that travels further between press and release may be cancelling the click. */
const MAX_TRAVEL_PX = 4;

interface Press {
  readonly control: Element;
  /** The part of the control that was pressed, which may have its own handler. */
  readonly target: Node;
  readonly x: number;
  readonly y: number;
}

interface ClickTarget {
  readonly clickable: Element | null;
  readonly name: string;
}

/** Listens on the window while the component is mounted. */
export function useClickGuard(): void {
  useEffect(() => {
    let first: ClickTarget | undefined;
    let press: Press | undefined;
    const onPointerDown = (event: PointerEvent) => {
      press = pressOf(event);
    };
    const onClick = (event: MouseEvent) => {
      const clicked = clickTargetOf(event);
      const moved = press !== undefined && hasMovedAway(press, event) ? press : undefined;
      press = undefined;
      if (moved !== undefined && moved.control !== clicked.clickable) {
        cancel(event);
        (moved.target.isConnected ? moved.target : moved.control).dispatchEvent(new PointerEvent('click', event));
      } else if (event.detail < 2) first = clicked;
      else if (first?.clickable !== clicked.clickable || first.name !== clicked.name) cancel(event);
    };
    window.addEventListener('pointerdown', onPointerDown, true);
    window.addEventListener('click', onClick, true);
    return () => {
      window.removeEventListener('pointerdown', onPointerDown, true);
      window.removeEventListener('click', onClick, true);
    };
  }, []);
}

function cancel(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}

function pressOf(event: PointerEvent): Press | undefined {
  const control = clickTargetOf(event).clickable;
  if (control === null || !(event.target instanceof Node)) return undefined;
  const press = { control, target: event.target, x: event.clientX, y: event.clientY };
  return isOutsideControl(press) ? undefined : press;
}

function hasMovedAway(press: Press, { detail, clientX, clientY }: MouseEvent): boolean {
  // `detail` is the click count; it is 0 for keyboard activation.
  return detail > 0 && Math.hypot(clientX - press.x, clientY - press.y) <= MAX_TRAVEL_PX && isOutsideControl(press);
}

/** False if the control has been hidden or removed. */
function isOutsideControl({ control, x, y }: Press): boolean {
  const { left, right, top, bottom, width } = control.getBoundingClientRect();
  return width > 0 && (x < left || x >= right || y < top || y >= bottom);
}

function clickTargetOf({ target }: MouseEvent): ClickTarget {
  const clickable = target instanceof Element ? target.closest(CLICKABLE) : null;
  // SVG elements of the stage are compared without their label, so that two quick taps cut and heal a link.
  return {
    clickable,
    name: clickable instanceof HTMLElement ? (clickable.getAttribute('aria-label') ?? clickable.textContent ?? '') : '',
  };
}
