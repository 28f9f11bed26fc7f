/** The controls of the whole console: a console on each side, maximize and collapse, and a menu with split and Go code. */

import { groupsIn, networkOf } from '../../../view/index.ts';
import { Button, IconButton } from '../../components/Button.tsx';
import { Bar } from '../../components/bar/Bar.tsx';
import { MaximizeButton } from '../../components/MaximizeButton.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, useRunState } from '../../core/hooks.ts';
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
  const drawn = useDrawn();
  const hasManySides = useFrame((frame) => frame.islands.length > 2 || groupsIn(networkOf(frame)).length > 2);
  // A challenge proposes no action.
  const proposedKind = useRunState(({ annotations }) => (annotations.challenge === undefined ? 'primary' : undefined));
  const showGoCode = () => overlay.getState().open('goCode');

  function heal(): void {
    actions.healAll();
    onToggleOpen?.();
  }

  const sidesName = hasManySides ? messages.twoOfSidesShort : messages.sidesShort;
  const sidesTitle = hasManySides ? messages.twoOfSides : messages.sides;
  const sides = onOpenSides && {
    id: 'sides',
    // The tabs of an open console can scroll instead.
    hideAt: open ? undefined : 7,
    menuItems: () => [plainItem('sides', sidesName, onOpenSides)],
    content: (
      <Button
        kind={isTouch ? proposedKind : 'quiet'}
        className={styles.sides}
        data-action="side-consoles"
        title={sidesTitle}
        onClick={onOpenSides}
      >
        {sidesName}
      </Button>
    ),
  };
  const goCode = { id: 'goCode', menuItems: () => [plainItem('goCode', messages.goTitle, showGoCode)] };
  const split = {
    id: 'split',
    menuItems: () => [{ ...plainItem('split', messages.split, onToggleSplit), chosen: isSplit, isToggle: true }],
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
      <Button kind={proposedKind} onClick={heal}>
        {chrome.healShort}
      </Button>
    ),
  };
  // The label says the state. With `aria-expanded`, Orca would stay in focus mode when Esc moves the focus here.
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
          onClick={onToggleOpen}
        />
      ),
  };
  const whileOpen = isTouch ? [healing] : [split, drawn.panels && goCode];
  return (
    <Bar
      className={styles.toolbar}
      menuName="moreConsole"
      menuSubject={messages.sessions}
      items={[sides, ...(open ? whileOpen : []), open && canMaximize && maximize, toggle]}
    />
  );
}
