/** A modal dialog with a title and a close button. It takes the focus and restores it. Esc or a click on the backdrop closes it. */
import { type CSSProperties, type KeyboardEventHandler, type ReactNode, type RefObject, useId, useRef } from 'react';
import { useMessages } from '../core/appContext.tsx';
import { CloseButton } from './Button.tsx';
import styles from './Dialog.module.css';
import { useModal } from './useModal.ts';

const WIDTHS = { text: '35rem', page: '47.5rem', content: 'fit-content' };

interface DialogProps {
  readonly title: string;
  /** The width, if the window allows it. A number is in em of the body text (`--fs-2`); 'content' is as wide as the content. */
  readonly size: keyof typeof WIDTHS | number;
  /** Keeps its top edge in place, for content that grows while it is used. */
  readonly isTopAligned?: boolean;
  /** Gets the focus when the dialog opens. The default is its first required field, or else its first control. */
  readonly initialFocus?: RefObject<HTMLElement | null>;
  readonly onKeyDown?: KeyboardEventHandler;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Dialog({ title, size, isTopAligned, initialFocus, onKeyDown, onClose, children }: DialogProps) {
  const dialog = useModal(initialFocus);
  const titleId = useId();
  const { chrome } = useMessages();
  const isBackdropClick = useRef(false);
  const style: CSSProperties & Record<'--width', string> = {
    '--width': typeof size === 'number' ? `calc(${size} * var(--fs-2))` : WIDTHS[size],
  };
  return (
    <dialog
      ref={dialog}
      className={styles.dialog}
      style={style}
      data-size={size}
      data-top-aligned={isTopAligned || undefined}
      aria-labelledby={titleId}
      onClose={onClose}
      onKeyDown={onKeyDown}
      // The backdrop's events target the dialog element, but so does the click that ends a drag into or out of the body.
      onPointerDown={({ target }) => {
        isBackdropClick.current = target === dialog.current;
      }}
      onPointerUp={({ target }) => {
        isBackdropClick.current &&= target === dialog.current;
      }}
      onClick={({ target }) => {
        if (isBackdropClick.current && target === dialog.current) onClose();
      }}
    >
      <div className={styles.body}>
        <header className={styles.header}>
          <h2 id={titleId}>{title}</h2>
          <CloseButton label={chrome.close} onClick={onClose} />
        </header>
        {children}
      </div>
    </dialog>
  );
}
