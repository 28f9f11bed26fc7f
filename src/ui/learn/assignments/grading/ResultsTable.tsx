/** The results, with a row for each submission. The attempts are buttons with one tab stop; the arrow keys move between them. */
import { type KeyboardEvent, memo, useEffect, useRef } from 'react';
import { type Assignment, type Graded, printable } from '../../../../assignments/index.ts';
import { digestOf } from '../../../../base/index.ts';
import { formatFlags, formatItemResult, formatItemType, formatMarkedItem, formatScore } from '../../../../i18n/index.ts';
import { Icon } from '../../../components/Icon.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useLanguage } from '../../../core/hooks.ts';
import styles from './Grading.module.css';
import { openAttempt } from './openAttempt.ts';

interface ResultsProps {
  readonly assignment: Assignment;
  readonly graded: readonly Graded[];
}

export const ResultsTable = memo(function ResultsTable({ assignment, graded }: ResultsProps) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.grading;
  const language = useLanguage();
  const body = useRef<HTMLTableSectionElement>(null);
  const labels = assignment.items.map((item, i) => formatMarkedItem(messages, item, i, language));
  const types = assignment.items.map((item) => formatItemType(messages, item));
  const { activity } = app.runs.getState();
  const viewed = activity.type === 'grading' ? activity : undefined;

  useEffect(() => {
    // The dialog takes the focus in its own effect, which runs after this one.
    const frame = requestAnimationFrame(() => body.current?.querySelector<HTMLElement>('[aria-current="true"]')?.focus());
    return () => cancelAnimationFrame(frame);
  }, []);

  function cell(row: Graded, column: number) {
    const result = row.items[column];
    if (result === undefined) return undefined;
    const text = formatItemResult(messages, result);
    if (result.type === 'questions' || result.verdict === undefined) return text;
    return (
      <button
        type="button"
        tabIndex={-1}
        data-passed={result.isPassed}
        aria-current={viewed?.item === column && viewed.submission === digestOf(row.submission)}
        aria-label={texts.open(text, printable(row.submission.name), labels[column] ?? '')}
        onClick={() => openAttempt(app, assignment, row, column)}
      >
        <Icon name={result.isPassed ? 'check' : 'close'} />
        {text}
      </button>
    );
  }

  return (
    <>
      <section
        className={styles.results}
        aria-label={texts.results}
        aria-describedby="results-note"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
        tabIndex={0}
        onKeyDown={moveFocus}
      >
        <table>
          <thead>
            <tr>
              <th scope="col">{texts.name}</th>
              <th scope="col">{texts.total}</th>
              <th scope="col">{texts.challenges}</th>
              <th scope="col">{texts.questions}</th>
              {labels.map((label, column) => (
                <th key={label} scope="col" title={label}>
                  <div>{types[column]}</div>
                  <span>{label}</span>
                </th>
              ))}
              <th scope="col">{texts.file}</th>
            </tr>
          </thead>
          <tbody ref={body}>
            {graded.map((row, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: neither names nor files are unique.
              <tr key={i}>
                <th scope="row">
                  {printable(row.submission.name)}
                  {formatFlags(messages, row).map((flag) => (
                    <small key={flag}>{printable(flag)}</small>
                  ))}
                </th>
                <td>{formatScore(row.total)}</td>
                <td>{formatScore(row.passed)}</td>
                <td>{formatScore(row.right)}</td>
                {labels.map((label, column) => (
                  <td key={label}>{cell(row, column)}</td>
                ))}
                <td className={styles.source}>{printable(row.source)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <p id="results-note" className={styles.note}>
        {texts.selfReported} {assignment.items.some(({ type }) => type === 'challenge') && texts.howToOpen}
      </p>
    </>
  );
});

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

/** Moves to the next button in the same column or row. From the region itself, to the first one. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = STEPS[event.key];
  if (step === undefined) return;
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const from = buttons.find((button) => button === event.target);
  const isVertical = event.key === 'ArrowUp' || event.key === 'ArrowDown';
  const lineOf = (button: HTMLElement) => (isVertical ? button.closest('td')?.cellIndex : button.closest('tr'));
  const line = buttons.filter((button) => from !== undefined && lineOf(button) === lineOf(from));
  const next = from === undefined ? buttons[0] : line[line.indexOf(from) + step];
  // At the edge, the key scrolls.
  if (next === undefined) return;
  event.preventDefault();
  next.focus();
}
