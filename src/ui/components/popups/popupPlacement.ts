/** The settings that all popups pass to Base UI's portal and positioner. */

export type Side = 'top' | 'right' | 'bottom' | 'left';

/** Fixed, so that no scrolling dialog clips a popup. Distances are in px. */
export const POSITIONER = { positionMethod: 'fixed', sideOffset: 4, collisionPadding: 8 } as const;

/** A modal dialog is in the top layer and makes the rest of the page inert, so its popups must be rendered inside it. */
export function containerOf(anchor: Element): HTMLElement {
  return anchor.closest('dialog') ?? anchor.ownerDocument.body;
}
