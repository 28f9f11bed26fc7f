/**
 * A modal dialog. Its title, its close button and its `DialogActions` stay in place while the body scrolls. It takes the focus and
 * restores it. Esc or a click on the backdrop closes it.
 */
import {
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useEffectEvent,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { announce } from '../core/announcer/announcer.ts';
import { plainTextOf } from '../core/announcer/useAnnouncement.ts';
import { useMessages } from '../core/appContext.tsx';
import { AnnouncerRegion } from './AnnouncerRegion.tsx';
import { CloseButton } from './Button.tsx';
import styles from './Dialog.module.css';
import { ActionsSlot } from './DialogActions.tsx';
import { scrollByKey } from './scrollByKey.ts';
import { useModal } from './useModal.ts';

const WIDTHS = { text: '35rem', page: '47.5rem', content: 'fit-content' };

/** A dialog's content may move the focus once it has loaded; ms. */
const FOCUS_SETTLES_MS = 500;

interface DialogProps {
  readonly title: string;
  /** The width, if the window allows it. A number is in em of the body text (`--fs-2`); 'content' is as wide as the content. */
  readonly size: keyof typeof WIDTHS | number;
  /** Keeps its top edge in place, for content that grows while it is used. */
  readonly isTopAligned?: boolean;
  /** Its backdrop is opaque, because the page behind it has nothing to do with it. */
  readonly hidesPage?: boolean;
  /** Gets the focus when the dialog opens. The default is its first required field, or else its first control. */
  readonly initialFocus?: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Dialog({ title, size, isTopAligned, hidesPage, initialFocus, onClose, children }: DialogProps) {
  const dialog = useModal(initialFocus);
  const titleId = useId();
  const { chrome } = useMessages();
  useOpeningAnnouncement(title);
  const isBackdropClick = useRef(false);
  const frame = useRef<HTMLDivElement>(null);
  const body = useRef<HTMLDivElement>(null);
  // The footer exists before the first render, so that its buttons can take the initial focus.
  const [footer] = useState(createFooter);
  useLayoutEffect(() => frame.current?.append(footer), [footer]);

  function scrollBody(event: KeyboardEvent): void {
    const { target } = event;
    const isBesideBody = target instanceof HTMLButtonElement ? !body.current?.contains(target) : target === dialog.current;
    if (!isBesideBody || event.defaultPrevented || body.current === null) return;
    if (scrollByKey(body.current, event.key)) event.preventDefault();
  }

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
      data-hides-page={hidesPage || undefined}
      aria-labelledby={titleId}
      onClose={onClose}
      // The close event comes a frame after Esc, and would undo a key that has opened the dialog again. A file input cancels too.
      onCancel={({ target }) => {
        if (target === dialog.current) onClose();
      }}
      onKeyDown={scrollBody}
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
      <div ref={frame} className={styles.frame}>
        <header className={styles.header}>
          <h2 id={titleId}>{title}</h2>
          <CloseButton label={chrome.close} onClick={onClose} />
        </header>
        <div ref={body} className={styles.body} data-dialog-body>
          <ActionsSlot value={footer}>{children}</ActionsSlot>
        </div>
      </div>
      <AnnouncerRegion />
    </dialog>
  );
}

/** Orca says nothing when a dialog opens with the focus on a button, because the control that it was on has become inert. */
function useOpeningAnnouncement(title: string): void {
  const { announcements } = useMessages();
  const [hasOpener] = useState(() => document.activeElement !== document.body);
  const announceOpening = useEffectEvent((focused: Element | null) => {
    if (hasOpener && focused === document.activeElement && focused?.matches('button'))
      announce(announcements.dialog(title, focused.ariaLabel ?? plainTextOf(focused)));
  });
  useEffect(() => {
    const focused = document.activeElement;
    const timer = setTimeout(() => announceOpening(focused), FOCUS_SETTLES_MS);
    return () => clearTimeout(timer);
  }, []);
}

function createFooter(): HTMLElement {
  const footer = document.createElement('footer');
  footer.className = styles.footer ?? '';
  return footer;
}

/** Scrolls the dialog around an element to its start. In a low window, the whole dialog scrolls instead of its body. */
export function scrollDialogToStart(element: Element): void {
  element.closest('[data-dialog-body]')?.scrollTo(0, 0);
  element.closest('dialog')?.scrollTo(0, 0);
}
