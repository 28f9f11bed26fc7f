/** The scrollback of one console session up to the playhead. It follows new output unless the user has scrolled up. */

import { type KeyboardEvent, useCallback, useLayoutEffect, useRef, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { deepEqual } from '../../../base/index.ts';
import {
  isLogOrProgressLine,
  isUnknownOutcomeHint,
  revealedByHint,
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
import { allows, type Reveals } from '../../core/arrangement/disclose.ts';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';
import { linesReadByCommands, memberAtLine } from '../../core/consoles/sessionLines.ts';
import { useDisclosure, useIsOperatorView } from '../../core/disclosureContext.tsx';
import { useFrame, useRun, useSelection } from '../../core/hooks.ts';
import { useHasInspector } from '../../core/inspectorContext.ts';
import { useAfterLayout } from '../../core/rendering/useAfterLayout.ts';
import type { Selectable } from '../../core/stores/selection.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { type Highlight, useHighlight } from '../log/highlight.ts';
import { ContinuationLines } from './ContinuationLines.tsx';
import { InspectButton } from './InspectButton.tsx';
import { edgeHeight, headingOf, measureHiddenLines, NO_HIDDEN_LINES } from './output/hiddenLines.ts';
import { OutputTable } from './output/OutputTable.tsx';
import { groupTables } from './output/outputTables.ts';
import styles from './output/Scrollback.module.css';
import { hangingIndent, lineFormat, lineTranslation, ScrollbackLine } from './output/ScrollbackLine.tsx';
import { useIsTouchForm } from './prompt/touchForm.ts';
import { TxnFormOffer } from './txnForm/TxnFormOffer.tsx';

/** Number of lines rendered at first, and added each time the user asks for earlier ones. */
const PAGE = 400;
/** Within this distance of the bottom, the scrollback follows new output; px. */
const FOLLOW_THRESHOLD_PX = 12;

interface ScrollbackProps {
  readonly tab: ConsoleTab;
  readonly names: readonly string[];
  /** Virtual µs up to which lines are shown. */
  readonly until: number;
  readonly label: string;
  /** DOM id for the lines entered so far of a multi-line command. */
  readonly pendingLinesId: string;
}

export function Scrollback({ tab, names, until, label, pendingLinesId }: ScrollbackProps) {
  const messages = useMessages();
  const app = useApp();
  const run = useRun();
  const { selection, inspect, arrangement } = app;
  const fill = useCallback((line: string) => fillPrompt(app, line, tab.client), [app, tab.client]);
  const drawn = useDrawn();
  const isTouch = useIsTouchForm();
  const log = useRef<HTMLDivElement>(null);
  const [pages, setPages] = useState(1);
  const atEnd = useRef(true);
  const hasScrolled = useRef(false);
  const followedContent = useRef('');
  const [hidden, setHidden] = useState(NO_HIDDEN_LINES);
  const highlighted = useHighlight();
  const selected = useSelection((state) => state.selected);
  /** Number of the line that the arrow keys have reached. */
  const [cursor, setCursor] = useState<number | undefined>(undefined);

  /** Numbers of the muted stderr lines that the user has expanded. */
  const [opened, setOpened] = useState<ReadonlySet<number>>(new Set());
  const toggle = (line: number) =>
    setOpened(new Set(opened.has(line) ? [...opened].filter((one) => one !== line) : [...opened, line]));

  const disclosure = useDisclosure();
  const isOperatorView = useIsOperatorView();
  const canMaximize = useHasInspector() && !isTouch && !isOperatorView;
  const allLines = shownLines(tab.session, until).filter((line) =>
    allows(disclosure, revealedBy(line, messages.console.shellReset)),
  );
  const shown = allLines.slice(-pages * PAGE);
  const newest = shown.at(-1);
  const inputLines = linesReadByCommands(allLines);
  const unknownOutcomes = shown.filter(isUnknownOutcome);
  const outcomes = useFrame((frame) => unknownOutcomes.map(({ hint }) => settledIndexOf(frame, hint)), shallow);

  // A full scrollback drops a line for each new one, so its size alone may not change.
  const contentOf = ({ clientWidth, clientHeight, scrollHeight }: HTMLElement): string =>
    `${clientWidth} ${clientHeight} ${scrollHeight} ${newest?.number}`;
  const measure = (element: HTMLElement): void => {
    const now = measureHiddenLines(element);
    setHidden((before) => (deepEqual(before, now) ? before : now));
  };
  const follow = (): void => {
    const element = log.current;
    if (element === null) return;
    if (atEnd.current) element.scrollTop = endOffset(element);
    followedContent.current = contentOf(element);
    measure(element);
  };

  const lastCommandLine = shown.findLast((line) => line.kind === 'echo')?.number;
  const lastHintLine = shown.findLast((line) => line.kind === 'hint')?.number;
  // biome-ignore lint/correctness/useExhaustiveDependencies: an entered line or a hint resumes following, wherever the user had scrolled
  useLayoutEffect(() => {
    atEnd.current = true;
    hasScrolled.current = false;
  }, [lastCommandLine, lastHintLine, tab.begun]);

  function onLayout(element: HTMLElement): void {
    // New content and a change of size also scroll, but only the user stops the following.
    if (hasScrolled.current && contentOf(element) === followedContent.current) {
      atEnd.current = endOffset(element) - element.scrollTop < FOLLOW_THRESHOLD_PX;
      measure(element);
    } else follow();
    hasScrolled.current = false;
  }
  const requestLayoutCall = useAfterLayout(log, onLayout, [newest, tab.begun, outcomes, opened, pages, messages]);

  const targetOf = (line: SessionLine | undefined) => lineTarget(run.frame(), tab.session, line);
  const choose = (target: Selectable | undefined) => {
    const { select } = selection.getState();
    if (target !== undefined) select(deepEqual(selected, target) ? undefined : target);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && event.target === event.currentTarget) {
      const target = targetOf(shown.find((line) => line.number === cursor));
      if (target?.type === 'call' && drawn.panels) inspect(target);
      else choose(target);
    } else if (event.key === 'Escape' && selected !== undefined) {
      // The first Esc clears the selection; only the next one closes the console.
      selection.getState().select(undefined);
      selection.getState().hover(undefined);
      event.stopPropagation();
    } else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      const selectable = shown.filter((line) => targetOf(line) !== undefined);
      const at = selectable.findIndex((line) => line.number === cursor);
      const to = event.key === 'ArrowUp' ? (at < 0 ? selectable.length - 1 : at - 1) : at < 0 ? -1 : at + 1;
      const line = selectable[to];
      if (line === undefined) return;
      setCursor(line.number);
      selection.getState().hover(targetOf(line));
      log.current?.querySelector(`[data-line="${line.number}"]`)?.scrollIntoView({ block: 'nearest' });
    } else if (event.key === 'End') {
      // The browser's smooth scrolling would stop short of output that arrives meanwhile. It still scrolls to the end of a long hint.
      atEnd.current = true;
      follow();
      return;
    } else if (event.key === 'ArrowLeft' && !event.altKey && !event.metaKey && event.target === event.currentTarget) {
      [...event.currentTarget.querySelectorAll<HTMLElement>('[data-proposal]')].at(-1)?.focus();
    } else return;
    event.preventDefault();
  };
  const leave = () => selection.getState().hover(undefined);

  const promptOf = ({ number }: SessionLine): string =>
    inputLines.has(number) ? '' : `${names[memberAtLine(tab, number) - 1] ?? ''} $ `;
  const typedInput = shown.filter(({ number }) => inputLines.has(number));
  const inputOf = ({ command }: SessionLine): readonly string[] =>
    typedInput.flatMap((line) => (line.command === command && line.kind === 'echo' ? line.text : []));
  const renderLine = (line: SessionLine) => {
    const target = targetOf(line);
    const isDiagnostic = line.kind === 'stderr' && isLogOrProgressLine(line.text);
    return (
      // The scrollback handles the arrow keys and Enter for its lines.
      <div
        key={line.number}
        className={styles.line}
        translate={lineTranslation(line)}
        data-kind={line.kind === 'said' ? 'hint' : line.kind}
        data-diagnostic={isDiagnostic ? (opened.has(line.number) ? 'whole' : 'collapsed') : undefined}
        // The client's warning is a line of JSON, and the error after it says the same.
        aria-hidden={(isDiagnostic && line.text.includes('retrying of unary invoker failed')) || undefined}
        data-line={line.number}
        data-form={lineFormat(line)}
        style={hangingIndent(line)}
        data-revision={target?.type === 'revision' ? target.revision : undefined}
        data-related={isLineHighlighted(highlighted, tab.session, line) || undefined}
        data-selected={(target !== undefined && deepEqual(target, selected)) || undefined}
        data-cursor={line.number === cursor || undefined}
        onPointerEnter={() => selection.getState().hover(target)}
        onClick={() => {
          // A drag that selected text is not a click.
          if (window.getSelection()?.isCollapsed === false) return;
          if (isDiagnostic) toggle(line.number);
          else choose(target);
        }}
      >
        {line.kind === 'hint' && (
          <TxnFormOffer hint={line.hint} input={inputOf(line)} isTabStop={line.command === shown.at(-1)?.command} />
        )}
        <ScrollbackLine
          line={
            isUnknownOutcome(line) ? { ...line, hint: withSettledIndex(line.hint, outcomes[unknownOutcomes.indexOf(line)]) } : line
          }
          prompt={promptOf(line)}
          lines={shown}
        />
        {line.kind === 'echo' && target?.type === 'call' && !inputLines.has(line.number) && (
          <InspectButton isInLine call={target.call} command={line.text} showsWhy={hasFailed(tab.session, line.command, until)} />
        )}
      </div>
    );
  };

  const unrendered = allLines.slice(0, -shown.length).map(({ number }) => number);
  const heading = hidden.above.length === 0 ? undefined : headingOf(allLines, [...unrendered, ...hidden.above]);
  /** Maximizes the console, or if that is not possible, scrolls by a page. */
  const showMore = (direction: number): void => {
    const element = log.current;
    if (element === null) return;
    if (canMaximize && arrangement.getState().maximized === undefined)
      arrangement.dispatch({ type: 'toggleMaximized', region: 'console' });
    else element.scrollBy({ top: direction * Math.max(edgeHeight(element), element.clientHeight - 3 * edgeHeight(element)) });
    element.focus({ preventScroll: true });
  };

  return (
    <FillPromptContext value={fill}>
      <div className={wholeLines.frame}>
        {heading !== undefined && (
          <div className={styles.edge} data-hidden-lines="top">
            <span translate="no">
              {heading.command && <ScrollbackLine line={heading.command} prompt={promptOf(heading.command)} lines={shown} />}
            </span>
            {heading.outputCount + heading.earlierCount > 0 && (
              <button type="button" className={styles.more} onClick={() => showMore(-1)}>
                ↑{' '}
                <span>
                  {heading.outputCount > 0
                    ? messages.console.moreLines(heading.outputCount)
                    : messages.console.earlierLines(heading.earlierCount)}
                </span>
              </button>
            )}
          </div>
        )}
        <div
          ref={log}
          className={`${wholeLines.lines} ${styles.lines}`}
          role="log"
          data-arrows="own"
          data-says-more={heading !== undefined || hidden.belowCount > 0 || undefined}
          aria-live="polite"
          aria-label={label}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
          tabIndex={0}
          onScroll={() => {
            hasScrolled.current = true;
            requestLayoutCall();
          }}
          onKeyDown={onKeyDown}
          onBlur={() => {
            setCursor(undefined);
            leave();
          }}
          onPointerLeave={leave}
        >
          {allLines.length > shown.length && (
            <button type="button" className={styles.earlier} onClick={() => setPages(pages + 1)}>
              {messages.console.earlier}
            </button>
          )}
          {shown.length === 0 && until === Number.POSITIVE_INFINITY && <p className={styles.empty}>{messages.console.empty}</p>}
          {groupTables(shown).map((group) =>
            Array.isArray(group) ? (
              <OutputTable
                key={group[0]?.number}
                lines={group}
                hasCursor={group.some(({ number }) => number === cursor)}
                onResize={follow}
              >
                {group.map(renderLine)}
              </OutputTable>
            ) : (
              renderLine(group)
            ),
          )}
          {tab.begun !== '' && (
            <ContinuationLines id={pendingLinesId} pendingLines={tab.begun} prompt={`${names[tab.member - 1] ?? ''} $ `} />
          )}
        </div>
        {hidden.belowCount > 0 && (
          <div className={styles.edge} data-hidden-lines="bottom">
            <button type="button" className={styles.more} onClick={() => showMore(1)}>
              ↓ <span>{messages.console.moreLines(hidden.belowCount)}</span>
            </button>
          </div>
        )}
      </div>
    </FillPromptContext>
  );
}

/** The scroll offset that shows the newest output. A hint gives way to the line that it is about. */
function endOffset(log: HTMLElement): number {
  const end = log.scrollHeight - log.clientHeight;
  const subject = log.lastElementChild?.previousElementSibling;
  if (!subject || !log.lastElementChild?.matches('[data-kind] + [data-kind="hint"]')) return end;
  // A command that has scrolled out stays visible as the heading, and a correction matters more than its error.
  const isCorrected = subject.matches('[data-kind="stderr"]') && log.lastElementChild.querySelector('[data-proposal]') !== null;
  const first = isCorrected || subject.matches('[data-kind="echo"]') ? log.lastElementChild : subject;
  return Math.min(end, offsetIn(log, first) - edgeHeight(log));
}

function offsetIn(log: HTMLElement, line: Element): number {
  return log.scrollTop + line.getBoundingClientRect().top - log.getBoundingClientRect().top;
}

/** The lines up to `until`. Exit lines are shown only for commands ended by Ctrl-C. */
function shownLines(session: SessionState, until: number): readonly SessionLine[] {
  return session.lines.filter((line) => line.at <= until && (line.kind !== 'exit' || line.exit.signal !== undefined));
}

/** A file or a link has only the texts of its hints, so any of those may be a diagnosis. @param notice the one other text of that kind */
function revealedBy(line: SessionLine, notice: string): Reveals {
  if (line.kind === 'said') return line.text === notice ? 'nothing' : 'diagnoses';
  return line.kind === 'hint' ? revealedByHint(line.hint) : 'nothing';
}

type HintLine = Extract<SessionLine, { readonly kind: 'hint' }>;

/** Whether the line is a hint about a write whose outcome was unknown. */
function isUnknownOutcome(line: SessionLine): line is HintLine & { readonly hint: UnknownOutcomeHint } {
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
