/** The frame of every panel: title, tools and close button. Takes the focus on opening and restores it on closing. */

import { type ReactNode, useContext, useId, useLayoutEffect, useRef } from 'react';
import { CloseButton } from '../../../components/Button.tsx';
import { MaximizeButton } from '../../../components/MaximizeButton.tsx';
import { ToolsSlot, ViewHeader } from '../../../components/ViewHeader.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useIsOperatorView } from '../../../core/disclosureContext.tsx';
import { useArrangement } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { PanelId } from '../../../core/views/viewIds.ts';
import styles from './Panel.module.css';

interface PanelProps {
  readonly panel: PanelId;
  /** Shown instead of the panel's name. Where the panel is a tab, it has a row of its own. */
  readonly heading?: ReactNode;
  /** Controls beside the title, such as the member selector. */
  readonly tools?: ReactNode;
  /** Text at the right end of the header. */
  readonly note?: ReactNode;
  readonly children: ReactNode;
}

export function Panel({ panel, heading, tools, note, children }: PanelProps) {
  const messages = useMessages().panels;
  const { arrangement } = useApp();
  const close = () => arrangement.dispatch({ type: 'closePanel', panel });
  const phone = useArrangement((shown) => shown.isPhone);
  const isMaximized = useArrangement(({ maximized }) => maximized === 'panel');
  const fitsContent = useArrangement(({ desktop, isPhone }) => desktop.fitsAnswer && !isPhone);
  const isClosable = !useIsOperatorView() && !phone;
  // The row of tabs has its own buttons to maximize and close the panel.
  const isTab = useContext(ToolsSlot) !== undefined;
  const hasPanels = useDrawn().panels;
  const titleId = useId();
  const root = useRef<HTMLElement>(null);

  useLayoutEffect(() => {
    const element = root.current;
    const opener = document.activeElement;
    if (arrangement.getState().focusTarget === panel) {
      arrangement.dispatch({ type: 'set', focusTarget: undefined });
      element?.focus({ preventScroll: true });
    }
    return () => {
      const isInside = element?.contains(document.activeElement) === true;
      if (isInside && opener instanceof HTMLElement && opener.isConnected) opener.focus({ preventScroll: true });
    };
  }, [panel, arrangement]);

  return (
    <section
      ref={root}
      className={styles.panel}
      aria-labelledby={titleId}
      tabIndex={-1}
      data-region="panel"
      data-phone={phone || undefined}
      data-is-maximized={isMaximized || undefined}
      data-fits-content={fitsContent || undefined}
      data-panel={panel}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !isClosable || event.defaultPrevented) return;
        event.preventDefault(); // suppresses the global Esc shortcut
        close();
      }}
    >
      <ViewHeader titleId={titleId} title={messages.names[panel]} hidesTitle={heading !== undefined}>
        {tools}
        {heading === undefined || isTab ? <span className={styles.note}>{note}</span> : heading}
        {isClosable && !isTab && (hasPanels || isMaximized) && <MaximizeButton region="panel" />}
        {isClosable && !isTab && (
          <CloseButton className={styles.close} label={messages.close(messages.names[panel])} onClick={close} />
        )}
      </ViewHeader>
      {heading !== undefined && isTab && <div className={styles.heading}>{heading}</div>}
      {children}
    </section>
  );
}

/** An empty state, with an optional explanation and button. */
export function EmptyState({ title, why, act }: { readonly title: string; readonly why?: string; readonly act?: ReactNode }) {
  return (
    <div className={styles.empty} data-empty>
      <b>{title}</b>
      {why !== undefined && <p>{why}</p>}
      {act}
    </div>
  );
}
