/** A modal dialog that takes the focus and restores it on close. Esc or a click on the backdrop closes it. */
import { type ReactNode, useEffect, useRef } from 'react';
import styles from './Dialog.module.css';

interface DialogProps {
  /** Id of the dialog's heading. */
  readonly labelledBy: string;
  /** 'content': as wide as its content. */
  readonly size: 'text' | 'page' | 'content';
  /** Keeps its top edge in place, for content that grows while it is used. */
  readonly isTopAligned?: boolean;
  /** Stays usable at the top of the window, above the dialog. */
  readonly banner?: ReactNode;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Dialog({ labelledBy, size, isTopAligned, banner, onClose, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    // A click whose target is the dialog element is a backdrop click.
    // biome-ignore lint/a11y/useKeyWithClickEvents: Esc closes a modal dialog by itself.
    <dialog
      ref={dialog}
      className={styles.dialog}
      data-size={size}
      data-top-aligned={isTopAligned || undefined}
      data-has-banner={Boolean(banner) || undefined}
      aria-labelledby={labelledBy}
      onClose={onClose}
      onClick={(event) => {
        if (event.target === event.currentTarget) onClose();
      }}
    >
      {banner}
      <div className={styles.body}>{children}</div>
    </dialog>
  );
}
