/** The etcdctl console: one pane of sessions, or two side by side. Collapsed or on a phone, it shows only the active pane. */
import {
  type KeyboardEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { isBlocked, singlePane } from '../../core/consoles/consolePanes.ts';
import { hasSideConsoles } from '../../core/consoles/sideConsoles.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { PHONE, useArrangement, useFrame, useMedia, useRunState, useStageTool } from '../../core/hooks.ts';
import { opposingSides } from '../../core/run/partitionSides.ts';
import { usePageFlag } from '../../core/usePageFlag.ts';
import styles from './ConsolePane.module.css';
import { ConsoleToolbar } from './ConsoleToolbar.tsx';
import { ResultAnnouncement } from './ResultAnnouncement.tsx';
import { SessionPane } from './SessionPane.tsx';
import { useTxnForm } from './txnForm/useTxnForm.tsx';
import { useCarriedFocus } from './useCarriedFocus.ts';
import { useConsoles } from './useConsoles.ts';
import { usePromptHandle } from './usePromptHandle.ts';
import { useSheetHeight } from './useSheetHeight.ts';

interface ConsolePaneProps {
  /** It is in the phone layout's slot, and opens as a sheet. */
  readonly isSheet?: boolean;
  /** The layout's buttons in the row of tabs. */
  readonly tools?: ReactNode;
}

export function ConsolePane({ isSheet = false, tools }: ConsolePaneProps) {
  const messages = useMessages().console;
  const { arrangement, stageTool } = useApp();
  const { store, consoles } = useConsoles();
  const { tabs, active } = consoles;
  const open = useArrangement((shown) => shown.isConsoleOpen);
  const isFixed = useArrangement((shown) => shown.isConsoleFixed);
  const phone = useMedia(PHONE);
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
  useSheetHeight(root, phone && open);
  usePageFlag('open-console', open);
  usePageFlag('console-sheet', isSheet && open);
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

  const collapse = (): void => {
    store.getState().setOpen(false);
    activeInput()?.blur();
  };

  useLayoutEffect(() => {
    if (open) store.getState().markSeen();
  }, [open, store]);
  // The arrangement depends on the number of panes, and cannot subscribe to this lazy-loaded store itself.
  useLayoutEffect(() => {
    arrangement.refresh();
    return store.subscribe(({ panes }, before) => panes.length !== before.panes.length && arrangement.refresh());
  }, [arrangement, store]);

  // On a phone the open console covers the stage, which the Cut a link tool needs.
  const needsStage = useStageTool((tool) => phone && tool.mode !== 'none');
  const onStageNeeded = useEffectEvent(collapse);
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
    if (event.key === 'Escape' && open) {
      event.stopPropagation();
      collapse();
    } else if (!phone && isPaneShortcut(event)) {
      event.preventDefault();
      switchPane();
    }
  };

  const panes = phone ? singlePane(tabs, active) : consoles.panes;
  const isSplit = open && panes.length > 1;
  const shown = panes.map((pane) => tabs.find(({ client }) => client === pane.shown));
  const current = tabs.find(({ client }) => client === active);
  const { roles } = useDisclosure();
  const isPartitioned = useFrame((frame) => opposingSides(frame) !== undefined);
  const hasSides = useFrame((frame) => hasSideConsoles(frame, consoles)) && (phone ? open : isSplit);
  const offersSides = atLive && isPartitioned && !hasSides && roles;
  const offersSecond =
    !phone && atLive && !isSplit && current !== undefined && isBlocked(current) && current.session.queue.length === 0;

  return (
    <section
      ref={root}
      className={styles.console}
      aria-label={messages.sessions}
      data-region="prompt"
      data-open={open || undefined}
      data-split={isSplit || undefined}
      data-busy={(atLive && current?.session.running !== undefined) || undefined}
      data-past={!atLive || undefined}
      data-typing={isTyping || undefined}
      data-has-sides={offersSides || (phone && atLive && hasSides) || undefined}
      onFocus={({ target }) => {
        setTyping(target instanceof HTMLInputElement);
        stageTool.getState().leaveSides();
      }}
      onBlur={() => setTyping(false)}
      onKeyDown={onKeyDown}
    >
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
                  tools={tools}
                  open={open}
                  isSplit={isSplit}
                  onOpenSides={offersSides ? () => changePanes(consoles.openSides) : undefined}
                  hasSides={atLive && hasSides}
                  onToggleSplit={isSplit ? () => changePanes(consoles.unsplit) : switchPane}
                  onToggleOpen={isFixed ? undefined : open ? collapse : () => consoles.setOpen(true)}
                />
              )
            }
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
      {!open && tabs.map(({ client, session }) => <ResultAnnouncement key={client} session={session} />)}
    </section>
  );
}

/** Ctrl+\, or Ctrl with the key in that position on layouts that need AltGr for a backslash. */
function isPaneShortcut({ key, code, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return (ctrlKey || metaKey) && !altKey && (key === '\\' || code === 'Backslash');
}
