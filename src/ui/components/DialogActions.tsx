/** The row of buttons at the bottom of a dialog, which stays while the body scrolls. Any part of the body can render it. */
import { createContext, type ReactNode, useContext } from 'react';
import { createPortal } from 'react-dom';
import controls from './controls.module.css';

/** The dialog's footer. It is undefined outside a dialog. */
export const ActionsSlot = createContext<HTMLElement | undefined>(undefined);

/**
 * @param children any text, then the buttons, with the primary one last. They leave their form in the DOM, so a submit button needs
 * the `form` attribute.
 */
export function DialogActions({ children }: { readonly children: ReactNode }) {
  const slot = useContext(ActionsSlot);
  const row = <div className={controls.actions}>{children}</div>;
  return slot === undefined ? row : createPortal(row, slot);
}
