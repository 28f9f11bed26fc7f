/** The scrollback of one console session up to the playhead. It follows new output unless the user has scrolled up. */

import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import {
  type Hint,
  isLogOrProgressLine,
  isUnknownOutcomeHint,
  type SessionLine,
  type SessionState,
  settledIndexOf,
  type UnknownOutcomeHint,
  withSettledIndex,
} from '../../../console/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, useSelection } from '../../core/hooks.ts';
import { useIsOperatorView } from '../../core/operatorView.ts';
import { type ConsoleTab, linesReadByCommands, memberAtLine } from '../../core/stores/consoles.ts';
import { isSameSelectable, type Selectable } from '../../core/stores/selection.ts';
import { type Highlight, useHighlight } from '../log/highlight.ts';
import { ContinuationLines } from './ContinuationLines.tsx';
import { InspectButton } from './InspectButton.tsx';
import styles from './Scrollback.module.css';
import { hangingIndent, lineFormat, lineTranslation, ScrollbackLine } from './ScrollbackLine.tsx';

/** Number of lines rendered at first, and added each time the user asks for earlier ones. */
const PAGE = 400;
/** Within this distance of the bottom, the scrollback follows new output; px. */
const FOLLOW_THRESHOLD_PX = 24;
/** A longer command could cover its own error if it stayed in view; characters. */
const MAX_PINNED_LENGTH = 40;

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
  const { selection, inspect } = useApp();
  const log = useRef<HTMLDivElement>(null);
  const [pages, setPages] = useState(1);
  const atEnd = useRef(true);
  const highlighted = useHighlight();
  const selected = useSelection((state) => state.selected);
  /** Number of the line that the arrow keys have reached. */
  const [cursor, setCursor] = useState<number | undefined>(undefined);

  /** Numbers of the muted stderr lines that the user has expanded. */
  const [opened, setOpened] = useState<ReadonlySet<number>>(new Set());
  const toggle = (line: number) =>
    setOpened(new Set(opened.has(line) ? [...opened].filter((one) => one !== line) : [...opened, line]));

  const isOperatorView = useIsOperatorView();
  const allLines = shownLines(tab.session, until).filter(
    (line) => !(isOperatorView && mayDiagnose(line, messages.console.shellReset)),
  );
  const shown = allLines.slice(-pages * PAGE);
  const newest = shown.at(-1);
  const inputLines = linesReadByCommands(allLines);
  const unknownOutcomes = shown.filter(isUnknownOutcome);
  const outcomes = useFrame((frame) => unknownOutcomes.map(({ hint }) => settledIndexOf(frame, hint)), shallow);
  const waitingCalls = useFrame(
    ({ calls }) =>
      calls.filter((call) => call.client === tab.client && call.state === 'open' && call.kind !== 'watch').map(({ id }) => id),
    shallow,
  );

  const lastCommandLine = shown.findLast((line) => line.kind === 'echo')?.number;
  // Entering a command resumes following, wherever the user had scrolled.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs after each entered line
  useLayoutEffect(() => {
    atEnd.current = true;
  }, [lastCommandLine, tab.begun]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls whenever the content changes
  useLayoutEffect(() => {
    const element = log.current;
    // A hint follows the error that it explains, so it is always scrolled into view.
    const isHint =
      newest?.kind === 'hint' && newest.command === tab.session.lines.findLast((line) => line.kind === 'echo')?.command;
    if (element === null || !(atEnd.current || isHint)) return;
    const outputTop = isHint ? undefined : longOutputStart(element, tab.session);
    // Long output is shown from its start. The next command scrolls to the end again.
    atEnd.current = outputTop === undefined;
    element.scrollTop = outputTop ?? endOffset(element);
    element.scrollLeft = 0;
  }, [newest, tab.client, tab.begun]);

  // An earlier hint that grows must not push the newest line out of view.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs whenever a write's outcome becomes known
  useLayoutEffect(() => {
    const element = log.current;
    if (element !== null && atEnd.current) element.scrollTop = endOffset(element);
  }, [outcomes]);

  // Completions and a phone's keyboard shrink the scrollback.
  useLayoutEffect(() => {
    const element = log.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => {
      if (atEnd.current) element.scrollTop = endOffset(element);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  const choose = (target: Selectable | undefined) => {
    const { select } = selection.getState();
    if (target !== undefined) select(isSameSelectable(selected, target) ? undefined : target);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && event.target === event.currentTarget) {
      const target = targetOf(
        tab.session,
        shown.find((line) => line.number === cursor),
      );
      if (target?.type === 'call') inspect(target);
      else choose(target);
    } else if (event.key === 'Escape' && selected !== undefined) {
      // The first Esc clears the selection; only the next one closes the console.
      selection.getState().clear();
      event.stopPropagation();
    } else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      const selectable = shown.filter((line) => targetOf(tab.session, line) !== undefined);
      const at = selectable.findIndex((line) => line.number === cursor);
      const to = event.key === 'ArrowUp' ? (at < 0 ? selectable.length - 1 : at - 1) : at < 0 ? -1 : at + 1;
      const line = selectable[to];
      if (line === undefined) return;
      setCursor(line.number);
      selection.getState().hover(targetOf(tab.session, line));
      log.current?.querySelector(`[data-line="${line.number}"]`)?.scrollIntoView({ block: 'nearest' });
    } else return;
    event.preventDefault();
  };
  const leave = () => selection.getState().hover(undefined);

  return (
    <div
      ref={log}
      className={styles.lines}
      role="log"
      data-arrows="own"
      aria-live="polite"
      aria-label={label}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
      tabIndex={0}
      onScroll={({ currentTarget }) => {
        atEnd.current = endOffset(currentTarget) - currentTarget.scrollTop < FOLLOW_THRESHOLD_PX;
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
      {shown.map((line) => {
        const target = targetOf(tab.session, line);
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
            data-pinned={(line.number === lastCommandLine && isPinned(tab.session, line, until)) || undefined}
            data-form={lineFormat(line)}
            style={hangingIndent(line)}
            data-revision={target?.type === 'revision' ? target.revision : undefined}
            data-related={isLineHighlighted(highlighted, tab.session, line) || undefined}
            data-selected={(target !== undefined && isSameSelectable(target, selected)) || undefined}
            data-cursor={line.number === cursor || undefined}
            onPointerEnter={() => selection.getState().hover(target)}
            onClick={() => {
              // A drag that selected text is not a click.
              if (window.getSelection()?.isCollapsed === false) return;
              if (isDiagnostic) toggle(line.number);
              else choose(target);
            }}
          >
            <ScrollbackLine
              line={
                isUnknownOutcome(line)
                  ? { ...line, hint: withSettledIndex(line.hint, outcomes[unknownOutcomes.indexOf(line)]) }
                  : line
              }
              prompt={inputLines.has(line.number) ? '' : `${names[memberAtLine(tab, line.number) - 1] ?? ''} $ `}
              messages={messages}
            />
            {line.kind === 'echo' && target?.type === 'call' && !inputLines.has(line.number) && (
              <InspectButton
                isInLine
                call={target.call}
                command={line.text}
                showsWhy={waitingCalls.includes(target.call) || hasFailed(tab.session, line.command, until)}
              />
            )}
          </div>
        );
      })}
      {tab.begun !== '' && (
        <ContinuationLines id={pendingLinesId} pendingLines={tab.begun} prompt={`${names[tab.member - 1] ?? ''} $ `} />
      )}
    </div>
  );
}

/** The scroll offset that shows the newest output. A hint gives way to the error that it explains. */
function endOffset(log: HTMLElement): number {
  const end = log.scrollHeight - log.clientHeight;
  const error = log.lastElementChild?.previousElementSibling;
  if (!error || !log.lastElementChild?.matches('[data-kind="stderr"] + [data-kind="hint"]')) return end;
  return Math.min(end, offsetIn(log, error) - (log.querySelector('[data-pinned]')?.clientHeight ?? 0));
}

function offsetIn(log: HTMLElement, line: Element): number {
  return log.scrollTop + line.getBoundingClientRect().top - log.getBoundingClientRect().top;
}

/**
 * The scroll offset of the last command, if it printed more at once than fits. Undefined for streamed output, which is followed.
 */
function longOutputStart(log: HTMLElement, { lines, running }: SessionState): number | undefined {
  const typed = lines.findLastIndex((line) => line.kind === 'echo');
  const [echo, first, ...more] = lines.slice(typed);
  if (echo === undefined || first === undefined || running?.waiting !== undefined || more.some(({ at }) => at !== first.at))
    return undefined;
  const element = log.querySelector(`[data-line="${echo.number}"]`);
  if (element === null) return undefined;
  const top = offsetIn(log, element);
  // The bottom padding need not fit, and both heights are rounded to whole pixels.
  return log.scrollHeight - top > log.clientHeight + 2 ? top : undefined;
}

/** The lines up to `until`. Exit lines are shown only for commands ended by Ctrl-C. */
function shownLines(session: SessionState, until: number): readonly SessionLine[] {
  return session.lines.filter((line) => line.at <= until && (line.kind !== 'exit' || line.exit.signal !== undefined));
}

/** The hints that say why the cluster failed a request, which etcdctl cannot know. The others are about the command line. */
const DIAGNOSES: ReadonlySet<Hint['code']> = new Set([
  'deadline',
  'refused',
  'unhealthy',
  'notLeader',
  'watchWithoutLeader',
  'futureRevision',
]);

/** A file or a link has only the texts of its hints, so all of those count. @param notice the one other text of that kind */
function mayDiagnose(line: SessionLine, notice: string): boolean {
  if (line.kind === 'said') return line.text !== notice;
  return line.kind === 'hint' && DIAGNOSES.has(line.hint.code);
}

type HintLine = Extract<SessionLine, { readonly kind: 'hint' }>;

/** Whether the line is a hint about a write whose outcome was unknown. */
function isUnknownOutcome(line: SessionLine): line is HintLine & { readonly hint: UnknownOutcomeHint } {
  return line.kind === 'hint' && isUnknownOutcomeHint(line.hint);
}

/** The item that a line selects: the revision of a watch event, or else its command's call. */
function targetOf(session: SessionState, line: SessionLine | undefined): Selectable | undefined {
  if (line === undefined) return undefined;
  if (line.kind === 'stdout' && line.revision !== undefined) return { type: 'revision', revision: line.revision };
  const call = callOf(session, line.command);
  return call === 0 ? undefined : { type: 'call', call };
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

function isPinned(session: SessionState, line: SessionLine, until: number): boolean {
  return line.kind === 'echo' && line.text.length <= MAX_PINNED_LENGTH && hasFailed(session, line.command, until);
}

/** The trace id of a command's latest call; 0 = none. */
function callOf(session: SessionState, command: number): number {
  if (session.running?.command === command) return session.running.calls.at(-1) ?? 0;
  return session.finished.findLast((each) => each.command === command)?.calls.at(-1) ?? 0;
}
