/** One pane of the console: a header with its session tabs, then the scrollback and prompt of the selected session. */

import { type PointerEvent, type ReactNode, useId, useRef } from 'react';
import { memberName } from '../../../base/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import type { ConsoleStore, ConsoleTab } from '../../core/consoles/consoles.ts';
import { lastOutputAt } from '../../core/consoles/sessionLines.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { usePublishedFrame, useRun } from '../../core/hooks.ts';
import { CommandLine } from './CommandLine.tsx';
import styles from './ConsolePane.module.css';
import { EndpointStatus } from './EndpointStatus.tsx';
import { useMemberSummaries } from './endpoint/useMemberSummaries.ts';
import { HiddenOutput } from './hidden/HiddenOutput.tsx';
import { PendingLines } from './output/PendingLines.tsx';
import { useOutputScroll } from './output/useOutputScroll.ts';
import { useIsTouchForm } from './prompt/touchForm.ts';
import { Scrollback } from './Scrollback.tsx';
import { SessionTabs } from './SessionTabs.tsx';
import { SlowPlaybackNotice } from './SlowPlaybackNotice.tsx';
import { handleTerminalKey, hasSelectedText } from './terminalKeys.ts';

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
  /** The toolbar offers Both sides in half of the console's width. */
  readonly hasWideToolbar: boolean;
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
  hasWideToolbar,
  onPick,
  onSecondPane,
  onMoveQueue,
}: SessionPaneProps) {
  const messages = useMessages().console;
  const run = useRun();
  const isTouch = useIsTouchForm();
  const until = usePublishedFrame((frame) =>
    run.state().atLive ? Number.POSITIVE_INFINITY : lastOutputAt(tab.session, frame.time),
  );
  const summaries = useMemberSummaries();
  const { roles } = useDisclosure();
  const input = useRef<HTMLInputElement>(null);
  const id = useId();
  const scroll = useOutputScroll(tab, tab.client);

  const summary = summaries[tab.member - 1];
  const name = memberName(tab.member);
  const pendingLinesId = `${id}-begun`;

  const activate = (): void => {
    const { active } = store.getState();
    if (!tabs.some(({ client }) => client === active)) store.getState().activate(tab.client);
  };

  /** A click on the empty part of the output puts the caret into the prompt. A tap would open the keyboard. */
  const onPointerUp = ({ target, pointerType }: PointerEvent): void => {
    if (target === scroll.box.current && pointerType === 'mouse' && !hasSelectedText()) input.current?.focus();
  };

  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for form controls, and this groups tabs, a log and an input
    <div
      className={styles.pane}
      role="group"
      aria-label={side === undefined ? undefined : messages.panes[side]}
      data-pane={side ?? 'only'}
      data-active={isActive || undefined}
      onKeyDownCapture={(event) => open && handleTerminalKey(event, input.current, scroll)}
      onPointerUp={onPointerUp}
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
          hasWideToolbar={hasWideToolbar}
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
        {isTouch && open && roles && <EndpointStatus summary={summary} member={tab.member} />}
        {open && (
          <Scrollback key={tab.client} tab={tab} until={until} label={messages.output(name)} scroll={scroll}>
            <PendingLines
              id={pendingLinesId}
              tab={tab}
              prompt={`${name} $ `}
              isLive={until === Number.POSITIVE_INFINITY}
              onMoveQueue={onMoveQueue}
            />
          </Scrollback>
        )}
        {open && <HiddenOutput tabs={tabs.filter((other) => other !== tab)} />}
        {open && <SlowPlaybackNotice session={tab.session} />}
        <CommandLine
          inputRef={input}
          store={store}
          tab={tab}
          open={open}
          summaries={summaries}
          name={name}
          pendingLinesId={pendingLinesId}
          onSecondPane={onSecondPane}
          scroll={scroll}
        />
      </div>
    </div>
  );
}
