/** Renders the text of one scrollback line, and classifies lines by how they wrap. */
import type { CSSProperties } from 'react';
import type { SessionLine } from '../../../../console/index.ts';
import { typedLineOf } from '../../../core/consoles/sessionLines.ts';
import { HintText } from './HintText.tsx';
import styles from './Scrollback.module.css';

/** Lines with their own wrapping rules: rows and borders of etcdctl tables, JSON, name-description pairs in help output, and a txn's here-document. */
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
  /** The lines that are shown with it. */
  readonly lines: readonly SessionLine[];
}

export function ScrollbackLine({ line, prompt, lines }: ScrollbackLineProps) {
  switch (line.kind) {
    case 'echo':
      return (
        <>
          {prompt !== '' && <span className={styles.prompt}>{prompt}</span>}
          {lineFormat(line) === 'txn' ? <Txn text={line.text} /> : line.text}
        </>
      );
    case 'stdout':
      return line.text === '' ? <br /> : lineFormat(line) === 'help' ? <Help text={line.text} /> : line.text;
    case 'stderr':
    case 'said':
      return line.text;
    case 'hint':
      return (
        <HintText
          hint={line.hint}
          typed={typedLineOf(lines, line.command)}
          isNewest={lines.findLast(({ kind }) => kind === 'hint')?.number === line.number}
        />
      );
    case 'exit':
      return '^C';
  }
}

/** Half of a txn's lines are blank, so they flow like one line. Each line break is drawn as ⏎, as at the prompt, and copied as itself. */
function Txn({ text }: { readonly text: string }) {
  return [...text.matchAll(/\n|[^\n]+/g)].map(({ 0: part, index }) =>
    part === '\n' ? (
      <span key={index} className={styles.lineBreak}>
        {part}
      </span>
    ) : (
      part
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
export function hangingIndent(line: SessionLine): CSSProperties | undefined {
  if (lineFormat(line) !== 'help' || !('text' in line)) return undefined;
  const [name = '', tabs = ''] = line.text.split(TABS);
  const column = 8 * (Math.floor(name.length / 8) + tabs.length);
  return { '--hang': `${column}ch` } as CSSProperties; // React passes custom properties through, but its types omit them
}

/** A browser may translate the page's own hints, but not commands or output. */
export function lineTranslation({ kind }: SessionLine): 'yes' | 'no' {
  return kind === 'hint' || kind === 'said' ? 'yes' : 'no';
}

export function lineFormat(line: SessionLine): keyof typeof FORMATS | undefined {
  if (line.kind === 'echo') return FORMATS.txn.test(line.text) ? 'txn' : undefined;
  if (line.kind !== 'stdout' && line.kind !== 'stderr') return undefined;
  if (FORMATS.json.test(line.text)) return 'json';
  return line.kind === 'stderr'
    ? undefined
    : FORMATS.table.test(line.text)
      ? 'table'
      : FORMATS.help.test(line.text)
        ? 'help'
        : undefined;
}
