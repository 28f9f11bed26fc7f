/** The buttons that act on the whole console: a console on each side, Go code, split and collapse. */

import type { ReactNode } from 'react';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, useMedia, useSettings } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './ConsolePane.module.css';

interface ConsoleToolbarProps {
  readonly tools: ReactNode;
  readonly open: boolean;
  readonly isSplit: boolean;
  /** Undefined: there is no partition, or each side has its console. */
  readonly onOpenSides: (() => void) | undefined;
  /** Each side of a partition has its console. */
  readonly hasSides: boolean;
  readonly onToggleSplit: () => void;
  /** Undefined: the console cannot be collapsed. */
  readonly onToggleOpen: (() => void) | undefined;
}

export function ConsoleToolbar({ tools, open, isSplit, onOpenSides, hasSides, onToggleSplit, onToggleOpen }: ConsoleToolbarProps) {
  const { console: messages, chrome } = useMessages();
  const { actions, overlay } = useApp();
  const phone = useMedia(PHONE);
  const isPresenting = useSettings((settings) => settings.isPresentationMode);
  const drawn = useDrawn();
  const sides = onOpenSides && (
    <button type="button" className={styles.sides} data-action="side-consoles" onClick={onOpenSides}>
      <span className={styles.longLabel}>{phone ? messages.sidesShort : messages.sides}</span>
      <span className={styles.shortLabel}>{messages.sidesShort}</span>
    </button>
  );
  if (phone && open)
    return (
      <>
        {sides}
        {/* The open console covers the action bar. */}
        {hasSides && (
          <button
            type="button"
            className={styles.sides}
            onClick={() => {
              actions.healAll();
              onToggleOpen?.();
            }}
          >
            {chrome.healShort}
          </button>
        )}
        <button type="button" className={styles.done} onClick={onToggleOpen}>
          {messages.done}
        </button>
      </>
    );
  return (
    <>
      {sides}
      {open && drawn.panels && !isPresenting && (
        <button
          type="button"
          className={styles.go}
          data-action="go"
          title={messages.goTitle}
          aria-label={messages.goTitle}
          onClick={() => overlay.getState().open('goCode')}
        >
          {messages.go}
        </button>
      )}
      {open && (isSplit || !sides) && (
        <button
          type="button"
          className={styles.split}
          data-action="split-console"
          title={messages.splitTitle}
          aria-label={messages.split}
          aria-pressed={isSplit}
          onClick={onToggleSplit}
        >
          <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
            <path d="M1.75 3h12.5v10H1.75zM8 3v10" fill="none" stroke="currentColor" strokeWidth="1.5" strokeLinejoin="round" />
            {isSplit && <path d="M8 3h6v10H8z" fill="currentColor" />}
          </svg>
          {!isPresenting && !isSplit && <span>{messages.split}</span>}
        </button>
      )}
      {tools}
      {onToggleOpen && (
        <button
          type="button"
          className={styles.icon}
          data-turn={!open || undefined}
          aria-label={open ? messages.collapse : messages.open}
          aria-expanded={open}
          onClick={onToggleOpen}
        >
          <Icon name="down" />
        </button>
      )}
    </>
  );
}
