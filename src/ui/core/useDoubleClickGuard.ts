/** Ignores the second click of a double click if the control under the pointer, or its label, has changed since the first. */
import { useEffect } from 'react';

const CLICKABLE = 'button, a, label, summary, [role="button"], [role="tab"], [role^="menuitem"]';

interface ClickTarget {
  readonly clickable: Element | null;
  readonly name: string;
}

/** Listens on the window while the component is mounted. */
export function useDoubleClickGuard(): void {
  useEffect(() => {
    let first: ClickTarget | undefined;
    const click = (event: MouseEvent) => {
      const pressed = clickTargetOf(event);
      // `detail` is the click count; it is 0 for keyboard activation.
      if (event.detail < 2) first = pressed;
      else if (first?.clickable !== pressed.clickable || first.name !== pressed.name) {
        event.preventDefault();
        event.stopPropagation();
      }
    };
    window.addEventListener('click', click, true);
    return () => window.removeEventListener('click', click, true);
  }, []);
}

function clickTargetOf({ target }: MouseEvent): ClickTarget {
  const clickable = target instanceof Element ? target.closest(CLICKABLE) : null;
  // SVG elements of the stage are compared without their label, so that two quick taps cut and heal a link.
  return {
    clickable,
    name: clickable instanceof HTMLElement ? (clickable.getAttribute('aria-label') ?? clickable.textContent ?? '') : '',
  };
}
