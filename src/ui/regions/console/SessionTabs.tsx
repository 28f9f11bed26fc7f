/** The session tabs of one pane, each with its client, its member and, if it is hidden, its program and unread output. */

import { type KeyboardEvent, useEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { CloseButton } from '../../components/Button.tsx';
import { useClientName, useMessages } from '../../core/appContext.tsx';
import { isUsed } from '../../core/consoles/consolePanes.ts';
import type { ConsoleStore, ConsoleTab } from '../../core/consoles/consoles.ts';
import { useFrame, useRunState, useSettings } from '../../core/hooks.ts';
import { plainItem } from '../../core/menuItem.ts';
import { observeSizes } from '../../core/rendering/observeSizes.ts';
import { EndpointMenu } from './endpoint/EndpointMenu.tsx';
import type { MemberSummary } from './endpoint/RoleGlyph.tsx';
import { latestProgram } from './hidden/latestProgram.ts';
import { ProgramLabel } from './ProgramLabel.tsx';
import { useIsTouchForm } from './prompt/touchForm.ts';
import styles from './SessionTabs.module.css';

/** So much of the active tab's neighbours stays in view, so that a mouse can reach every tab in turn; px. */
const NEIGHBOUR_WIDTH = 32;

export function SessionTabs(props: SessionTabsProps) {
  const { store, tabs, active, summaries, panel, isOpen, canClose, hasWideToolbar, onFocus, onPick } = props;
  const messages = useMessages().console;
  const atLive = useRunState((state) => state.atLive);
  const isTouch = useIsTouchForm();
  const isPresenting = useSettings((settings) => settings.isPresentationMode);
  const isFirstVisit = useSettings((settings) => settings.visits <= 1);
  // On a phone, a newcomer's example command needs the menu's width.
  const hasMenu = isOpen || !isTouch || !isFirstVisit || tabs.some(isUsed);
  const clientName = useClientName();
  const shown = isOpen ? tabs : tabs.filter(({ client }) => client === active);
  const hasProgramLabel = (tab: ConsoleTab): boolean => tab.client !== active && latestProgram(tab) !== undefined;
  const isCrowded = shown.some(hasProgramLabel) || (isTouch && shown.length > 1);
  const isClosable = isOpen && canClose && !isPresenting;
  const strip = useRef<HTMLDivElement>(null);
  // Keeps the active tab in view as the tabs' names change. `scrollIntoView` would also scroll an embedding page.
  // biome-ignore lint/correctness/useExhaustiveDependencies: they determine the elements to observe
  useEffect(() => {
    const element = strip.current;
    if (element === null) return;
    return observeSizes([element, ...element.children], () => {
      const outer = element.getBoundingClientRect();
      const tab = element.querySelector('[data-active]')?.getBoundingClientRect();
      if (tab === undefined) return;
      const toShowNeighbours = Math.min(
        tab.left - NEIGHBOUR_WIDTH - outer.left,
        Math.max(0, tab.right + NEIGHBOUR_WIDTH - outer.right),
      );
      element.scrollLeft += Math.min(tab.left - outer.left, Math.max(toShowNeighbours, tab.right - outer.right));
    });
  }, [active, shown.length]);
  /** The focus follows the tab, which may move to the other pane. */
  const select = (client: number): void => {
    const region = strip.current?.closest('[data-region]');
    flushSync(() => store.getState().activate(client));
    region?.querySelector<HTMLElement>(`[role="tab"][data-client="${client}"]`)?.focus();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!isOpen) return;
    const at = tabs.findIndex((tab) => tab.client === active);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: tabs.length - 1 }[event.key];
    const next = to === undefined ? undefined : tabs.at(to % tabs.length);
    if (next === undefined) return;
    event.preventDefault();
    select(next.client);
  };
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it only observes the focus of the buttons in it */}
      <div
        ref={strip}
        className={styles.tabs}
        data-crowded={isCrowded || hasWideToolbar || undefined}
        data-has-many={(!isTouch && shown.length > 2) || undefined}
        data-closed={!isOpen || undefined}
        onFocus={onFocus}
      >
        {/* A tablist may contain only tabs, so it owns them by id and the menu and close buttons stay outside it. */}
        <div role="tablist" aria-label={messages.sessions} aria-owns={shown.map((tab) => `${panel}-${tab.client}`).join(' ')} />
        {shown.map((tab) => {
          const summary = summaries[tab.member - 1];
          const isActive = tab.client === active;
          const member = summary?.name ?? '';
          const client = messages.clientAt(clientName(tab.client));
          const closeLabel = messages.close(client + member);
          const close = (): void => store.getState().close(tab.client);
          return (
            <div
              key={tab.client}
              className={styles.tab}
              data-active={isActive || undefined}
              data-has-program={hasProgramLabel(tab) || undefined}
              data-has-side={summary?.side !== undefined || undefined}
            >
              <button
                type="button"
                role="tab"
                id={`${panel}-${tab.client}`}
                className={styles.tabButton}
                aria-selected={isActive}
                aria-controls={panel}
                tabIndex={isActive ? 0 : -1}
                title={tab.session.running?.line}
                data-client={tab.client}
                data-busy={tab.session.running !== undefined || undefined}
                onClick={(event) => {
                  select(tab.client);
                  if (event.detail > 0) onPick(); // a pointer click also focuses the input
                }}
                onKeyDown={onKeyDown}
              >
                <span className={styles.name} data-short-client={`#${tab.client} `}>
                  <span className={styles.client}>{client}</span>
                  <span className={styles.member}>{member}</span>
                  {summary?.side !== undefined && (
                    <span className={styles.side}>{isCrowded ? ` ${summary.side}` : messages.onSide(summary.side)}</span>
                  )}
                </span>
                {!isActive && <ProgramLabel tab={tab} />}
                <ClientFaults client={tab.client} />
                {atLive && tab.session.nextLine > tab.seen && (
                  <span className={styles.unread}>
                    <span className="visually-hidden">{messages.newOutput}</span>
                  </span>
                )}
              </button>
              {isActive && hasMenu && (
                <EndpointMenu
                  summaries={summaries}
                  client={tab.client}
                  member={tab.member}
                  onChoose={(member) => store.getState().setMember(tab.client, member)}
                  // On a phone, a tap moves the tabs, so a second tap could hit a close button and lose the session's output.
                  closeItem={isClosable && isTouch ? plainItem('close', closeLabel, close) : undefined}
                />
              )}
              {isActive && isClosable && !isTouch && (
                <CloseButton
                  className={styles.close}
                  label={closeLabel}
                  onClick={() => {
                    close();
                    onPick();
                  }}
                />
              )}
            </div>
          );
        })}
      </div>
      {isOpen && (
        <button
          type="button"
          className={`${styles.icon} ${styles.add}`}
          data-new-session
          aria-label={messages.add}
          title={messages.add}
          onFocus={onFocus}
          onClick={() => {
            // Safari does not focus a clicked button, so this pane may not be the active one yet.
            store.getState().activate(active);
            store.getState().add();
            onPick();
          }}
        >
          <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
            <path d="M8 3v10M3 8h10" stroke="currentColor" strokeWidth="1.5" strokeLinecap="round" />
          </svg>
        </button>
      )}
    </>
  );
}

/** Says that the session's client is paused or cut off. */
function ClientFaults({ client }: { readonly client: number }) {
  const { clientPaused, clientIsolated } = useMessages().console;
  const isPaused = useFrame(({ faults }) => faults.pausedClients.includes(client));
  const isIsolated = useFrame(({ faults }) => faults.isolatedClients.includes(client));
  return (
    <>
      {isPaused && <span className={styles.fault}>{clientPaused}</span>}
      {isIsolated && <span className={styles.fault}>{clientIsolated}</span>}
    </>
  );
}

interface SessionTabsProps {
  readonly store: ConsoleStore;
  readonly tabs: readonly ConsoleTab[];
  readonly active: number;
  readonly summaries: readonly MemberSummary[];
  readonly panel: string;
  /** A closed console shows only the active tab. */
  readonly isOpen: boolean;
  /** False if the console has only one session. */
  readonly canClose: boolean;
  /** The toolbar beside the tabs has a labelled button, so a narrow pane shortens their names. */
  readonly hasWideToolbar: boolean;
  readonly onFocus: () => void;
  readonly onPick: () => void;
}
