/** The buttons that act on the whole console: a console on each side, Go code, split, maximize, and collapse. */

import { Button, IconButton } from '../../components/Button.tsx';
import { Bar, FullForm } from '../../components/bar/Bar.tsx';
import { MaximizeButton } from '../../components/MaximizeButton.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useSettings } from '../../core/hooks.ts';
import { plainItem } from '../../core/menuItem.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './ConsolePane.module.css';
import { useIsTouchForm } from './prompt/touchForm.ts';

interface ConsoleToolbarProps {
  readonly canMaximize: boolean;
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

export function ConsoleToolbar({
  canMaximize,
  open,
  isSplit,
  onOpenSides,
  hasSides,
  onToggleSplit,
  onToggleOpen,
}: ConsoleToolbarProps) {
  const { console: messages, chrome, workbench } = useMessages();
  const { actions, arrangement, overlay } = useApp();
  const isTouch = useIsTouchForm();
  const isPresenting = useSettings((settings) => settings.isPresentationMode);
  const drawn = useDrawn();
  const showGoCode = () => overlay.getState().open('goCode');

  function heal(): void {
    actions.healAll();
    onToggleOpen?.();
  }

  const sides = onOpenSides && {
    id: 'sides',
    // An open console's tabs can scroll instead.
    hideAt: open ? undefined : 7,
    menuItems: () => [plainItem('sides', messages.sides, onOpenSides)],
    content: (
      <Button
        kind={isTouch ? 'primary' : 'quiet'}
        className={styles.sides}
        data-action="side-consoles"
        title={messages.sides}
        onClick={onOpenSides}
      >
        {messages.sidesShort}
      </Button>
    ),
  };
  const goCode = {
    id: 'goCode',
    hideAt: 2,
    menuItems: () => [plainItem('goCode', messages.goTitle, showGoCode)],
    content: (
      <Button kind="quiet" data-action="go" title={messages.goTitle} aria-label={messages.goTitle} onClick={showGoCode}>
        {messages.go}
      </Button>
    ),
  };
  const split = {
    id: 'split',
    shortenAt: 1,
    hideAt: 4,
    menuItems: () => [{ ...plainItem('split', messages.split, onToggleSplit), chosen: isSplit, isToggle: true }],
    content: (
      <Button
        kind="quiet"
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
        {!isPresenting && !isSplit && <FullForm>{messages.split}</FullForm>}
      </Button>
    ),
  };
  const toggleMaximized = () => arrangement.dispatch({ type: 'toggleMaximized', region: 'console' });
  const maximize = {
    id: 'maximize',
    hideAt: 3,
    menuItems: () => [plainItem('maximize', workbench.maximize.console, toggleMaximized)],
    content: <MaximizeButton region="console" />,
  };
  // On a phone, the open console takes the place of the quick actions.
  const healing = hasSides && {
    id: 'heal',
    content: (
      <Button kind="primary" onClick={heal}>
        {chrome.healShort}
      </Button>
    ),
  };
  const toggle = onToggleOpen && {
    id: 'toggle',
    content:
      isTouch && open ? (
        <Button kind="quiet" onClick={onToggleOpen}>
          {messages.done}
        </Button>
      ) : (
        <IconButton
          className={open ? undefined : styles.flipped}
          icon="down"
          kind="quiet"
          label={open ? messages.collapse : messages.open}
          aria-expanded={open}
          onClick={onToggleOpen}
        />
      ),
  };
  const whileOpen = isTouch ? [healing] : [drawn.panels && !isPresenting && !isSplit && goCode, (isSplit || !sides) && split];
  return (
    <Bar
      className={styles.toolbar}
      menuName="moreConsole"
      menuSubject={messages.sessions}
      items={[sides, ...(open ? whileOpen : []), open && canMaximize && maximize, toggle]}
    />
  );
}
