/**
 * A transparent layer under a menu or popover. A click on it closes the popup and has no other effect. Base UI closes a menu on
 * pointer down instead, and the rest of that press would reach the element below: a link of the stage, or a dialog's backdrop.
 */
import { type MouseEvent, type ReactNode, type SyntheticEvent, useRef } from 'react';
import styles from './popup.module.css';

/** React events bubble out of a portal, to the handlers of the popup's owner and to the global shortcuts. */
const stop = (event: SyntheticEvent) => event.stopPropagation();

export function Backdrop({ onClose, children }: { readonly onClose: () => void; readonly children: ReactNode }) {
  /** False for the end of the long press that opened the popup. */
  const wasPressed = useRef(false);
  const onClick = (event: MouseEvent) => {
    stop(event);
    if (event.target !== event.currentTarget) return;
    event.preventDefault();
    if (wasPressed.current) onClose();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Esc closes the popup too
    <div
      className={styles.backdrop}
      onPointerDown={(event) => {
        stop(event);
        wasPressed.current = true;
      }}
      // Keeps the focus in the popup.
      onMouseDown={(event) => event.target === event.currentTarget && event.preventDefault()}
      onClick={onClick}
      onContextMenu={onClick}
      onPointerMove={stop}
      onPointerUp={stop}
      onWheel={stop}
      onKeyDown={stop}
    >
      {children}
    </div>
  );
}

/** Base UI's `onOpenChange` for a popup on a backdrop. */
export function closeUnlessPressed(onClose: () => void) {
  return (_isOpen: boolean, details: { readonly reason: string; readonly cancel: () => void }): void => {
    if (details.reason === 'outside-press') details.cancel();
    else onClose();
  };
}
