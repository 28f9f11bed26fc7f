/**
 * The etcdctl console: one pane of sessions, or two side by side. Collapsed or in its touch form, it shows only the active pane.
 */

import {
  type KeyboardEvent,
  type MouseEvent,
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { isBlocked, singlePane } from '../../core/consoles/consolePanes.ts';
import { hasSideConsoles } from '../../core/consoles/sideConsoles.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { parkFocus } from '../../core/focus/focusOrigin.ts';
import { useArrangement, useFrame, useRunState, useStageTool } from '../../core/hooks.ts';
import { opposingSides } from '../../core/run/partitionSides.ts';
import { useSideAnnouncement } from './announcements/useSideAnnouncement.ts';
import styles from './ConsolePane.module.css';
import { ConsoleToolbar } from './ConsoleToolbar.tsx';
import { TouchForm } from './prompt/touchForm.ts';
import { SessionPane } from './SessionPane.tsx';
import { useTxnForm } from './txnForm/useTxnForm.tsx';
import { useCarriedFocus } from './useCarriedFocus.ts';
import { useConsoles } from './useConsoles.ts';
import { usePromptHandle } from './usePromptHandle.ts';

interface ConsolePaneProps {
  /** `column` fills the bottom of the desktop's right column, without a frame, and can be maximized. */
  readonly form?: 'touch' | 'column' | undefined;
}

export function ConsolePane({ form }: ConsolePaneProps) {
  const isTouch = form === 'touch';
  const { console: messages, announcements } = useMessages();
  const { stageTool } = useApp();
  const { store, consoles } = useConsoles();
  const { tabs, active } = consoles;
  const open = useArrangement((shown) => shown.isConsoleOpen);
  const isFixed = useArrangement((shown) => shown.isConsoleFixed);
  const atLive = useRunState((state) => state.atLive);
  const root = useRef<HTMLElement>(null);

  const activeInput = useCallback(
    () => root.current?.querySelector<HTMLInputElement>('[data-pane][data-active] input, form input'),
    [],
  );
  const focusInput = useCallback(() => activeInput()?.focus(), [activeInput]);
  usePromptHandle(store, focusInput);
  useCarriedFocus(focusInput);
  const txnForm = useTxnForm(store, focusInput);
  const [isTyping, setTyping] = useState(false);

  // If another session becomes active while the user is typing, the focus follows it.
  const wasTyping = useRef(false);
  useEffect(
    () =>
      store.subscribe((now, before) => {
        if (now.active !== before.active) wasTyping.current = document.activeElement === activeInput();
      }),
    [store, activeInput],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when the active session changes
  useLayoutEffect(() => {
    if (wasTyping.current) focusInput();
    wasTyping.current = false;
  }, [active]);

  /** The last button that opens no menu. It is the one that opens the console, unless the console cannot be collapsed. */
  const lastPlainButton = () => {
    const selector = `[data-new-session], .${styles.toolbar} button:not([aria-expanded])`;
    const buttons = root.current?.querySelectorAll<HTMLElement>(selector) ?? [];
    return [...buttons].findLast((button) => button.offsetWidth > 0);
  };

  /** Moves the focus to a button, which a screen reader speaks, and on which it leaves its mode for typing. */
  const collapse = (): void => {
    const hadFocus = root.current?.contains(document.activeElement) === true;
    flushSync(() => store.getState().setOpen(false));
    const button = lastPlainButton();
    if (hadFocus && button !== undefined && button !== document.activeElement) parkFocus(button);
  };

  useLayoutEffect(() => {
    if (open) store.getState().markSeen();
  }, [open, store]);

  // On a phone the open console leaves little of the stage, which the Cut a link tool needs.
  const needsStage = useStageTool((tool) => isTouch && tool.mode !== 'none');
  // React cannot render synchronously during an effect.
  const onStageNeeded = useEffectEvent(() => queueMicrotask(collapse));
  useEffect(() => {
    if (needsStage) onStageNeeded();
  }, [needsStage]);

  /** Renders the change at once, so that the next key press already goes to the new active pane. */
  const changePanes = (change: () => void): void => {
    flushSync(change);
    focusInput();
  };
  const switchPane = () => changePanes(consoles.activateOtherPane);

  const onKeyDown = (event: KeyboardEvent): void => {
    // A console that stays open passes the second Esc on to the page.
    if (event.key === 'Escape' && open && !(isFixed && event.target === lastPlainButton())) {
      event.stopPropagation();
      collapse();
    } else if (!isTouch && isPaneShortcut(event)) {
      event.preventDefault();
      switchPane();
    }
  };

  /** The whole of a closed console stands for its input, except for its other controls. */
  const onClick = ({ target }: MouseEvent): void => {
    const isOwn = target instanceof Element && root.current?.contains(target) === true;
    if (!open && isOwn && target.closest('button, [data-menu]') === null) changePanes(() => consoles.setOpen(true));
  };

  const panes = isTouch ? singlePane(tabs, active) : consoles.panes;
  const isSplit = open && panes.length > 1;
  const shown = panes.map((pane) => tabs.find(({ client }) => client === pane.shown));
  const current = tabs.find(({ client }) => client === active);
  const { roles, outcomes } = useDisclosure();
  const isPartitioned = useFrame((frame) => opposingSides(frame) !== undefined);
  const hasSides = useFrame((frame) => hasSideConsoles(frame, consoles)) && (isTouch ? open : isSplit);
  useSideAnnouncement(consoles, hasSides && isTyping);
  const offersSides = atLive && isPartitioned && !hasSides && roles;
  const isFirstAlone = panes.length === 1 && current !== undefined && current === tabs[0];
  const offersSecond = !isTouch && atLive && isFirstAlone && isBlocked(current) && current.session.queue.length === 0;
  useAnnouncement(offersSecond && announcements.secondConsole);
  const running = current?.session.running;
  // Otherwise the headline says that a request is in progress.
  useAnnouncement(!outcomes && running?.waiting?.for === 'call' && announcements.running);

  return (
    <section
      ref={root}
      className={styles.console}
      aria-label={messages.sessions}
      data-region="prompt"
      data-form={form}
      data-open={open || undefined}
      data-split={isSplit || undefined}
      data-busy={(atLive && current?.session.running !== undefined) || undefined}
      data-past={!atLive || undefined}
      data-typing={isTyping || undefined}
      data-touch={isTouch || undefined}
      onFocus={({ target }) => {
        setTyping(target instanceof HTMLInputElement);
        stageTool.getState().leaveSides();
      }}
      onBlur={() => setTyping(false)}
      onKeyDown={onKeyDown}
      onClick={onClick}
    >
      <TouchForm value={isTouch}>
        {txnForm}
        {panes.map(({ clients }, at) => {
          const tab = shown[at];
          if (txnForm !== undefined || tab === undefined || (!isSplit && tab !== current)) return undefined;
          const side = at === 0 ? 'left' : 'right';
          return (
            <SessionPane
              key={side}
              store={store}
              tabs={clients.flatMap((client) => tabs.find((each) => each.client === client) ?? [])}
              tab={tab}
              open={open}
              isActive={tab === current}
              side={isSplit ? side : undefined}
              toolbar={
                (!isSplit || side === 'right') && (
                  <ConsoleToolbar
                    canMaximize={form === 'column'}
                    open={open}
                    isSplit={isSplit}
                    onOpenSides={offersSides ? () => changePanes(consoles.openSides) : undefined}
                    hasSides={atLive && hasSides}
                    onToggleSplit={isSplit ? () => changePanes(consoles.unsplit) : switchPane}
                    onToggleOpen={isFixed ? undefined : open ? collapse : () => consoles.setOpen(true)}
                  />
                )
              }
              hasWideToolbar={offersSides && isSplit && side === 'right'}
              onPick={() => requestAnimationFrame(focusInput)}
              onMoveQueue={
                atLive && isBlocked(tab) && tab.session.queue.length > 0
                  ? () => changePanes(() => consoles.moveQueue(tab.client))
                  : undefined
              }
              onSecondPane={offersSecond ? switchPane : undefined}
            />
          );
        })}
      </TouchForm>
    </section>
  );
}

/** Ctrl+\, or Ctrl with the key in that position on layouts that need AltGr for a backslash. */
function isPaneShortcut({ key, code, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return (ctrlKey || metaKey) && !altKey && (key === '\\' || code === 'Backslash');
}
