/** The frame of the open details: title, close button and scrolling content. Restores the focus on closing. */
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { CloseButton } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useArrangement } from '../../../core/hooks.ts';
import type { StoreDetailsId } from '../../../core/views/viewIds.ts';
import styles from './Details.module.css';

interface DetailsSectionProps {
  readonly id: StoreDetailsId;
  /** Beside the title. */
  readonly note?: ReactNode;
  readonly children: ReactNode;
}

export function DetailsSection({ id, note, children }: DetailsSectionProps) {
  const messages = useMessages();
  const { arrangement } = useApp();
  const name = messages.storeDetails.names[id];
  const root = useRef<HTMLElement>(null);
  const takesFocus = useArrangement((shown) => shown.focusTarget === 'details');
  const close = () => arrangement.dispatch({ type: 'set', storeDetails: undefined });

  useLayoutEffect(() => {
    if (!takesFocus) return;
    arrangement.dispatch({ type: 'set', focusTarget: undefined });
    root.current?.focus({ preventScroll: true });
  }, [takesFocus, arrangement]);

  useLayoutEffect(() => {
    const element = root.current;
    return () => {
      if (!element?.contains(document.activeElement)) return;
      element.closest('[data-region="store"]')?.querySelector<HTMLElement>(`[data-opens="${id}"]`)?.focus();
    };
  }, [id]);

  return (
    <section
      ref={root}
      className={styles.details}
      aria-label={name}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
      tabIndex={0}
      data-details={id}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || event.defaultPrevented) return;
        event.preventDefault(); // suppresses the global Esc shortcut
        close();
      }}
    >
      <div className={styles.header}>
        <h3>{name}</h3>
        <span className={styles.note}>{note}</span>
        <CloseButton label={messages.panels.close(name)} onClick={close} />
      </div>
      {children}
    </section>
  );
}
