/**
 * The scrollback of one console session up to the playhead. Pointing at a line highlights its request or revision elsewhere on the
 * page.
 */

import { type FocusEvent, type KeyboardEvent, type MouseEvent, type ReactNode, useCallback, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { deepEqual, memberName } from '../../../base/index.ts';
import {
  isUnknownOutcomeHint,
  type SessionLine,
  type SessionState,
  settledIndexOf,
  type UnknownOutcomeHint,
  withSettledIndex,
} from '../../../console/index.ts';
import { type Frame, resultOf } from '../../../view/index.ts';
import { FillPromptContext } from '../../components/proposal/ProposedCommand.tsx';
import wholeLines from '../../components/wholeLines.module.css';
import { fillPrompt } from '../../core/actions/fillPrompt.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { allows } from '../../core/arrangement/disclose.ts';
import { isBlocked } from '../../core/consoles/consolePanes.ts';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';
import { linesReadByCommands, memberAtLine } from '../../core/consoles/sessionLines.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { isKeyboardFocus } from '../../core/focus/focusOrigin.ts';
import { useFrame, useRun, useSelection } from '../../core/hooks.ts';
import { scrollToShow } from '../../core/rendering/scrollToShow.ts';
import type { Selectable } from '../../core/stores/selection.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { type Highlight, useHighlight } from '../log/highlight.ts';
import { EarlierWriteOffer } from './EarlierWriteOffer.tsx';
import { InspectButton } from './InspectButton.tsx';
import { currentLinesOf } from './output/currentLines.ts';
import { HintText, type SessionHintLine } from './output/HintText.tsx';
import { OutputTable } from './output/OutputTable.tsx';
import { groupTables } from './output/outputTables.ts';
import { landmarksOf } from './output/restingPosition.ts';
import styles from './output/Scrollback.module.css';
import { isFoldable, ScrollbackLine } from './output/ScrollbackLine.tsx';
import { isHintLine, revealedBy, transcriptOf } from './output/transcript.ts';
import type { OutputScroll } from './output/useOutputScroll.ts';
import { hasSelectedText } from './terminalKeys.ts';
import { TxnFormOffer } from './txnForm/TxnFormOffer.tsx';

/** Number of lines rendered at first, and added each time the user asks for earlier ones. */
const PAGE = 400;

interface ScrollbackProps {
  readonly tab: ConsoleTab;
  /** Virtual µs up to which lines are shown. */
  readonly until: number;
  readonly label: string;
  readonly scroll: OutputScroll;
  /** Shown after the last line. */
  readonly children?: ReactNode;
}

export function Scrollback({ tab, until, label, scroll, children }: ScrollbackProps) {
  const messages = useMessages();
  const app = useApp();
  const run = useRun();
  const { selection, inspect } = app;
  const fill = useCallback((line: string) => fillPrompt(app, line, tab.client), [app, tab.client]);
  const drawn = useDrawn();
  const highlighted = useHighlight();
  const selected = useSelection((state) => state.selected);
  /** Number of the line that the arrow keys have reached. */
  const [cursor, setCursor] = useState<number | undefined>(undefined);

  /** Numbers of the folded lines that the user has expanded. */
  const [opened, setOpened] = useState<ReadonlySet<number>>(new Set());
  const toggle = (line: number) =>
    setOpened(new Set(opened.has(line) ? [...opened].filter((one) => one !== line) : [...opened, line]));

  const disclosure = useDisclosure();
  const allLines = transcriptOf(tab.session.lines).filter(
    (line) => line.at <= until && allows(disclosure, revealedBy(line, messages.console.shellReset)),
  );
  const landmarks = landmarksOf(allLines, tab, scroll.submittedFrom);
  const newestStart = Math.min(allLines.at(-PAGE)?.number ?? 0, ...landmarks.keys());
  /** While the user reads earlier output, the lines from this number on stay rendered. */
  const [keptStart, setKeptStart] = useState<number>();
  if (scroll.isFollowing && keptStart !== undefined) setKeptStart(undefined);
  if (!scroll.isFollowing && keptStart === undefined) setKeptStart(newestStart);
  const start = Math.min(newestStart, keptStart ?? newestStart);
  const shown = allLines.filter(({ number }) => number >= start);
  const showEarlier = (): void => setKeptStart(allLines.at(-shown.length - PAGE)?.number ?? 0);
  const invitesTyping = shown.length === 0 && until === Number.POSITIVE_INFINITY && tab.session.running === undefined;
  const inputLines = linesReadByCommands(allLines);
  const unknownOutcomes = shown.filter(isUnknownOutcome);
  const outcomes = useFrame((frame) => unknownOutcomes.map(({ hint }) => settledIndexOf(frame, hint)), shallow);
  const inView = {
    waiting: isBlocked(tab) ? undefined : tab.session.running?.command,
    subject: shown.find(({ number }) => landmarks.has(number))?.command,
  };
  const currentLines = useFrame((frame) => currentLinesOf(frame, shown, inView), shallow);
  const isQuiet = ({ number }: SessionLine): boolean => !currentLines.has(number);
  const isQuietHint = (line: SessionLine): boolean => isHintLine(line) && isQuiet(line);

  const targetOf = (line: SessionLine | undefined) => lineTarget(run.frame(), tab.session, line);
  const choose = (target: Selectable | undefined) => {
    const { select } = selection.getState();
    if (target !== undefined) select(deepEqual(selected, target) ? undefined : target);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && event.target === event.currentTarget) {
      const line = shown.find(({ number }) => number === cursor);
      const target = targetOf(line);
      if (line !== undefined && isQuietHint(line)) toggle(line.number);
      else if (target?.type === 'call' && drawn.panels) inspect(target);
      else choose(target);
    } else if (event.key === 'Escape' && selected !== undefined) {
      // The first Esc clears the selection; only the next one closes the console.
      selection.getState().select(undefined);
      selection.getState().hover(undefined);
      event.stopPropagation();
    } else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      const selectable = shown.filter((line) => targetOf(line) !== undefined || isQuietHint(line));
      const at = selectable.findIndex((line) => line.number === cursor);
      const above = at < 0 ? selectable.at(-1) : selectable[at - 1];
      const below = at < 0 ? undefined : selectable[at + 1];
      const line = event.key === 'ArrowUp' ? above : below;
      if (line === undefined) return;
      setCursor(line.number);
      selection.getState().hover(targetOf(line));
      scrollToShow(event.currentTarget.querySelector(`[data-line="${line.number}"]`));
    } else if (event.key === 'ArrowLeft' && !event.altKey && !event.metaKey && event.target === event.currentTarget) {
      [...event.currentTarget.querySelectorAll<HTMLElement>('[data-proposal]')].at(-1)?.focus();
    } else return;
    event.preventDefault();
  };
  const leave = () => selection.getState().hover(undefined);
  const lineAt = ({ target }: MouseEvent | FocusEvent): SessionLine | undefined => {
    const row = target instanceof Element ? target.closest<HTMLElement>('[data-line]') : null;
    return shown.find(({ number }) => number === Number(row?.dataset.line));
  };
  const onClick = (event: MouseEvent): void => {
    const line = lineAt(event);
    // A drag that selected text is not a click. The second click of a double click undoes the first.
    if (line === undefined || (hasSelectedText() && event.detail !== 2)) return;
    if (isFoldable(line, isQuiet(line))) toggle(line.number);
    else choose(targetOf(line));
  };
  /** A folded hint may hide the button that the keyboard has reached. */
  const onFocus = (event: FocusEvent): void => {
    const line = lineAt(event);
    if (line !== undefined && isQuietHint(line) && isKeyboardFocus()) setOpened(new Set(opened).add(line.number));
  };

  const promptOf = ({ number }: SessionLine): string =>
    inputLines.has(number) ? '' : `${memberName(memberAtLine(tab, number))} $ `;
  const typedInput = shown.filter(({ number }) => inputLines.has(number));
  const inputOf = ({ command }: SessionLine): readonly string[] =>
    typedInput.flatMap((line) => (line.command === command && line.kind === 'echo' ? line.text : []));
  const withOutcome = (line: SessionHintLine): SessionHintLine =>
    isUnknownOutcome(line) ? { ...line, hint: withSettledIndex(line.hint, outcomes[unknownOutcomes.indexOf(line)]) } : line;
  const childrenOf = (line: SessionLine): ReactNode => {
    if (line.kind === 'hint')
      return (
        <>
          <TxnFormOffer hint={line.hint} input={inputOf(line)} isTabStop={!isQuiet(line)} />
          <HintText line={withOutcome(line)} lines={shown} isQuiet={isQuiet(line)} />
        </>
      );
    if (line.kind !== 'echo' || line.text === '' || inputLines.has(line.number)) return undefined;
    const target = targetOf(line);
    const showsWhy = hasFailed(tab.session, line.command, until);
    return target?.type === 'call' && <InspectButton isInLine call={target.call} command={line.text} showsWhy={showsWhy} />;
  };
  const renderLine = (line: SessionLine): ReactNode => (
    <ScrollbackLine
      key={line.number}
      line={line}
      prompt={promptOf(line)}
      landmark={landmarks.get(line.number)}
      isQuiet={isQuiet(line)}
      isCollapsed={!opened.has(line.number)}
      isRelated={isLineHighlighted(highlighted, tab.session, line)}
      isSelected={selected !== undefined && deepEqual(targetOf(line), selected)}
      hasCursor={line.number === cursor}
    >
      {childrenOf(line)}
    </ScrollbackLine>
  );
  const groups = groupTables(shown);
  const rows = groups.map((group) =>
    Array.isArray(group) ? (
      <OutputTable
        key={group[0]?.number}
        lines={group}
        isQuiet={group.every(isQuiet)}
        hasCursor={group.some(({ number }) => number === cursor)}
      >
        {group.map(renderLine)}
      </OutputTable>
    ) : (
      renderLine(group)
    ),
  );
  // The offer precedes the error's hint, whose end may lie below the console.
  const hintAt = groups.findIndex((group) => !Array.isArray(group) && landmarks.get(group.number) === 'hint');

  return (
    <FillPromptContext value={fill}>
      <div className={wholeLines.frame}>
        <div
          ref={scroll.attach}
          className={`${wholeLines.lines} ${styles.lines}`}
          role="log"
          data-arrows="own"
          aria-live="off"
          aria-label={label}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
          tabIndex={0}
          onClick={onClick}
          onPointerOver={(event) => selection.getState().hover(targetOf(lineAt(event)))}
          onKeyDown={onKeyDown}
          onFocus={onFocus}
          onBlur={() => {
            setCursor(undefined);
            leave();
          }}
          onPointerLeave={leave}
        >
          {allLines.length > shown.length && (
            <button type="button" className={styles.earlier} onClick={showEarlier}>
              {messages.console.earlier}
            </button>
          )}
          {invitesTyping && <p className={styles.empty}>{messages.console.empty}</p>}
          {rows.toSpliced(hintAt < 0 ? rows.length : hintAt, 0, <EarlierWriteOffer key="offer" tab={tab} />)}
          {children}
        </div>
      </div>
    </FillPromptContext>
  );
}

/** Whether the line is a hint about a write whose outcome was unknown. */
function isUnknownOutcome(line: SessionLine): line is SessionHintLine & { readonly hint: UnknownOutcomeHint } {
  return line.kind === 'hint' && isUnknownOutcomeHint(line.hint);
}

/** The item that a line selects: the revision of a watch event, or else its command's call. */
function lineTarget(frame: Frame, session: SessionState, line: SessionLine | undefined): Selectable | undefined {
  if (line === undefined) return undefined;
  if (line.kind === 'stdout' && line.revision !== undefined) return { type: 'revision', revision: line.revision };
  const call = callOf(session, line.command);
  // Of several requests, the one that waits or has failed explains the command.
  const decisive = frame.callIndex.callsOfCommand.has(call) ? resultOf(frame, call)?.call : undefined;
  return call === 0 ? undefined : { type: 'call', call: decisive ?? call };
}

function isLineHighlighted(highlighted: Highlight, session: SessionState, line: SessionLine): boolean {
  if (line.kind === 'stdout' && line.revision !== undefined && highlighted.revisions.includes(line.revision)) return true;
  return highlighted.calls.includes(callOf(session, line.command)); // no call has the id 0
}

/** Whether a command had ended with an error by `until`. Ctrl-C is not an error. */
function hasFailed({ finished }: SessionState, command: number, until: number): boolean {
  const found = finished.findLast((each) => each.command === command);
  return found !== undefined && found.until <= until && found.exit.code !== 0 && found.exit.signal === undefined;
}

/** The trace id of a command's latest call; 0 = none. */
function callOf(session: SessionState, command: number): number {
  if (session.running?.command === command) return session.running.calls.at(-1) ?? 0;
  return session.finished.findLast((each) => each.command === command)?.calls.at(-1) ?? 0;
}
