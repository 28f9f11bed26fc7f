/** One pane of the console: a header with its session tabs, then the scrollback and prompt of the selected session. */

import { type KeyboardEvent, type ReactNode, useId, useRef } from 'react';
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import type { ConsoleStore, ConsoleTab } from '../../core/consoles/consoles.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { usePublishedFrame, useRun } from '../../core/hooks.ts';
import { shortcutKeyOf } from '../../core/keyEvents.ts';
import { CommandLine } from './CommandLine.tsx';
import styles from './ConsolePane.module.css';
import { EndpointStatus } from './EndpointStatus.tsx';
import { useMemberSummaries } from './endpoint/useMemberSummaries.ts';
import { isInterrupt } from './InputLine.tsx';
import { PendingRequest } from './PendingRequest.tsx';
import { useIsTouchForm } from './prompt/touchForm.ts';
import { Scrollback } from './Scrollback.tsx';
import { SessionTabs } from './SessionTabs.tsx';
import { SlowPlaybackNotice } from './SlowPlaybackNotice.tsx';

interface SessionPaneProps {
  readonly store: ConsoleStore;
  readonly tabs: readonly ConsoleTab[];
  /** The selected one of `tabs`. */
  readonly tab: ConsoleTab;
  readonly open: boolean;
  readonly isActive: boolean;
  /** Undefined: it is the only visible pane. */
  readonly side: 'left' | 'right' | undefined;
  /** The buttons that act on the whole console, if this pane's header holds them. */
  readonly toolbar: ReactNode;
  /** Focuses the input of the active pane after the next render. */
  readonly onPick: () => void;
  /** Opens or focuses the other pane. Undefined: it is not offered. */
  readonly onSecondPane: (() => void) | undefined;
  /** Runs the queued lines in another session. Undefined: none waits behind a command such as `watch`. */
  readonly onMoveQueue: (() => void) | undefined;
}

export function SessionPane({
  store,
  tabs,
  tab,
  open,
  isActive,
  side,
  toolbar,
  onPick,
  onSecondPane,
  onMoveQueue,
}: SessionPaneProps) {
  const messages = useMessages().console;
  const run = useRun();
  const isTouch = useIsTouchForm();
  const until = usePublishedFrame((frame) => (run.state().atLive ? Number.POSITIVE_INFINITY : frame.time));
  const summaries = useMemberSummaries();
  const { roles, diagnoses } = useDisclosure();
  const input = useRef<HTMLInputElement>(null);
  const id = useId();

  const shell = store.getState().shell(tab.client);
  const summary = summaries[tab.member - 1];
  const name = summary?.name ?? `n${tab.member}`;
  const pendingLinesId = `${id}-begun`;

  const activate = (): void => {
    const { active } = store.getState();
    if (!tabs.some(({ client }) => client === active)) store.getState().activate(tab.client);
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if (isInterrupt(event) && !event.defaultPrevented) {
      // Ctrl-C also works with the focus on a tab or the scrollback, as in a terminal.
      event.preventDefault();
      shell?.interrupt();
    } else if (isTypedIntoLog(event)) {
      // Typing in the scrollback goes to the input instead of triggering page shortcuts.
      event.stopPropagation();
      input.current?.focus();
    }
  };

  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for form controls, and this groups tabs, a log and an input
    <div
      className={styles.pane}
      role="group"
      aria-label={side === undefined ? undefined : messages.panes[side]}
      data-pane={side ?? 'only'}
      data-active={isActive || undefined}
      onKeyDown={onKeyDown}
    >
      <div className={styles.row}>
        <SessionTabs
          store={store}
          tabs={tabs}
          active={tab.client}
          summaries={summaries}
          panel={id}
          isOpen={open}
          canClose={store.getState().tabs.length > 1}
          onFocus={activate}
          onPick={onPick}
        />
        {toolbar}
      </div>
      <div
        className={styles.panel}
        role="tabpanel"
        id={id}
        aria-labelledby={`${id}-${tab.client}`}
        onFocus={activate}
        onKeyDownCapture={activate}
      >
        {/* The notice about queued lines needs its row. */}
        {isTouch && open && roles && onMoveQueue === undefined && <EndpointStatus summary={summary} member={tab.member} />}
        {open && (
          <Scrollback
            key={tab.client}
            tab={tab}
            names={summaries.map((each) => each.name)}
            until={until}
            pendingLinesId={pendingLinesId}
            label={messages.output(name)}
          />
        )}
        {open && <SlowPlaybackNotice session={tab.session} />}
        {open && onMoveQueue !== undefined && (
          <p className={styles.queued} role="status">
            <span>{messages.busy}</span>
            <Button onClick={onMoveQueue}>{messages.moveQueue}</Button>
          </p>
        )}
        <CommandLine
          inputRef={input}
          store={store}
          tab={tab}
          open={open}
          summaries={summaries}
          name={name}
          pendingLinesId={pendingLinesId}
          onSecondPane={onSecondPane}
        >
          {diagnoses && <PendingRequest client={tab.client} ownOnly={open && !isTouch} />}
        </CommandLine>
      </div>
    </div>
  );
}

/** Whether a letter, with which every command begins, was typed in the scrollback. */
function isTypedIntoLog({ key, code, target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  const isLetter = /^[a-z]$/.test(shortcutKeyOf({ key, code })) && !ctrlKey && !metaKey && !altKey;
  return isLetter && target instanceof Element && target.getAttribute('role') === 'log';
}
