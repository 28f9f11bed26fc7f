/** Renders one scrollback line, and classifies lines by how they wrap. */

import { type CSSProperties, Fragment, memo, type ReactNode } from 'react';
import { isLogOrProgressLine, type SessionLine } from '../../../../console/index.ts';
import { isolateBidiControls } from '../../../components/isolateBidiControls.tsx';
import type { Landmark } from './restingPosition.ts';
import styles from './Scrollback.module.css';
import { isHintLine } from './transcript.ts';

/**
 * Lines with their own wrapping rules: rows and borders of etcdctl tables, JSON, name-description pairs in help output, and a txn's
 * here-document.
 */
const FORMATS = {
  table: /^(\|.*\||\+[-+]+\+)$/,
  json: /^[[{]"/,
  help: /^ +(\S.*?)\t+\S/,
  txn: /^[^\n]*\btxn\b[^\n]*<<[^\n]*\n/,
} as const;
/** Separates the columns of help output. */
const TABS = /(\t+)/;

interface ScrollbackLineProps {
  readonly line: SessionLine;
  /** The prompt at which the line was typed; '' if a running command read it as input. */
  readonly prompt: string;
  readonly landmark: Landmark | undefined;
  /** It belongs to an earlier command or demo. */
  readonly isQuiet?: boolean;
  /** It takes only one row, if {@link isFoldable} allows that. */
  readonly isCollapsed?: boolean;
  /** It belongs to what the user points at or has selected, anywhere on the page. */
  readonly isRelated?: boolean;
  readonly isSelected?: boolean;
  /** The arrow keys have reached it. */
  readonly hasCursor?: boolean;
  /** A hint's content, or a button after the text. */
  readonly children?: ReactNode;
}

/** Memoized, because the scrollback renders with each line of output. */
export const ScrollbackLine = memo(function ScrollbackLine(props: ScrollbackLineProps) {
  const { line, prompt, landmark, isQuiet = false, isCollapsed, isRelated, isSelected, hasCursor, children } = props;
  const kind = isHintLine(line) ? 'hint' : line.kind;
  const isFolded = isCollapsed && !hasCursor;
  // The client's warning is a line of JSON, and the error after it says the same.
  const isRedundant = line.kind === 'stderr' && line.text.includes('retrying of unary invoker failed');
  return (
    <div
      className={styles.line}
      // A browser may translate the page's own hints, but not commands or output.
      translate={kind === 'hint' ? 'yes' : 'no'}
      aria-hidden={isRedundant || undefined}
      style={hangingIndent(line)}
      data-kind={kind}
      data-line={line.number}
      data-form={lineFormat(line)}
      data-diagnostic={isDiagnostic(line) || undefined}
      data-quiet={isQuiet || undefined}
      data-folded={isFoldable(line, isQuiet) ? isFolded : undefined}
      data-revision={line.kind === 'stdout' ? line.revision : undefined}
      data-landmark={landmark}
      data-related={isRelated || undefined}
      data-selected={isSelected || undefined}
      data-cursor={hasCursor || undefined}
    >
      {textOf(line, prompt)}
      {children}
    </div>
  );
});

/** The client's log lines and earlier hints take one row until the user opens them. */
export function isFoldable(line: SessionLine, isQuiet: boolean): boolean {
  return isDiagnostic(line) || (isQuiet && isHintLine(line));
}

function isDiagnostic(line: SessionLine): boolean {
  return line.kind === 'stderr' && isLogOrProgressLine(line.text);
}

function textOf(line: SessionLine, prompt: string): ReactNode {
  switch (line.kind) {
    case 'echo':
      if (prompt + line.text === '') return <br />;
      return (
        <>
          {prompt !== '' && <span className={styles.prompt}>{prompt}</span>}
          {lineFormat(line) === 'txn' ? <Txn text={line.text} /> : isolateBidiControls(line.text)}
        </>
      );
    case 'stdout':
      if (line.text === '') return <br />;
      return lineFormat(line) === 'help' ? <Help text={line.text} /> : isolateBidiControls(line.text);
    case 'stderr':
    case 'said':
      return isolateBidiControls(line.text);
    case 'hint':
      return undefined;
    case 'exit':
      return '^C';
  }
}

/**
 * Half of a txn's lines are blank, so they flow like one line. Each line break is drawn as ⏎, as at the prompt, and copied as
 * itself.
 */
function Txn({ text }: { readonly text: string }) {
  return [...text.matchAll(/\n|[^\n]+/g)].map(({ 0: part, index }) =>
    part === '\n' ? (
      <span key={index} className={styles.lineBreak}>
        {part}
      </span>
    ) : (
      <Fragment key={index}>{isolateBidiControls(part)}</Fragment>
    ),
  );
}

/** Wraps the tabs between a name and its description in a span, which a narrow console collapses. */
function Help({ text }: { readonly text: string }) {
  const [name, tabs, ...description] = text.split(TABS);
  return (
    <>
      {name}
      <span className={styles.gap}>{tabs}</span>
      {description}
    </>
  );
}

/** The hanging indent of a help line: the column at which a terminal's tab stops would start its description. */
function hangingIndent(line: SessionLine): CSSProperties | undefined {
  if (lineFormat(line) !== 'help' || !('text' in line)) return undefined;
  const [name = '', tabs = ''] = line.text.split(TABS);
  const column = 8 * (Math.floor(name.length / 8) + tabs.length);
  return { '--hang': `${column}ch` } as CSSProperties; // React passes custom properties through, but its types omit them
}

export function lineFormat(line: SessionLine): keyof typeof FORMATS | undefined {
  if (line.kind === 'echo') return FORMATS.txn.test(line.text) ? 'txn' : undefined;
  if (line.kind !== 'stdout' && line.kind !== 'stderr') return undefined;
  if (FORMATS.json.test(line.text)) return 'json';
  if (line.kind === 'stderr') return undefined;
  if (FORMATS.table.test(line.text)) return 'table';
  return FORMATS.help.test(line.text) ? 'help' : undefined;
}
