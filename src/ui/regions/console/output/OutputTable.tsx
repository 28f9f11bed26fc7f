/**
 * A table in the scrollback. If it is too wide, a status table shows its main columns, and any other scrolls and counts the hidden
 * ones.
 */
import { Fragment, type ReactNode, type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { observeSizes } from '../../../core/rendering/observeSizes.ts';
import { columnsOutside, ERRORS_COLUMN, type StatusSummary, summarizeStatus, type TableLine } from './outputTables.ts';
import styles from './Scrollback.module.css';

/** In a narrower console, errors stand under their member's row; characters. */
const MIN_WIDTH_FOR_ERRORS = 68;

interface OutputTableProps {
  readonly lines: readonly TableLine[];
  /** The arrow keys have reached one of its lines, which must then be visible. */
  readonly hasCursor: boolean;
  readonly isQuiet?: boolean;
  /** The rendered `lines`. */
  readonly children: ReactNode;
}

export function OutputTable({ lines, hasCursor, isQuiet, children }: OutputTableProps) {
  const messages = useMessages().console;
  const root = useRef<HTMLDivElement>(null);
  const original = useRef<HTMLDivElement>(null);
  const text = lines[0]?.text ?? '';
  // Both in characters.
  const [width, setWidth] = useState(text.length);
  const [offset, setOffset] = useState(0);
  const [isExpanded, setExpanded] = useState(false);

  const measure = (): void => {
    if (root.current === null || !original.current?.scrollWidth) return;
    const characterPx = original.current.scrollWidth / text.length;
    const from = Math.round(original.current.scrollLeft / characterPx);
    setOffset(from);
    setWidth(Math.round((original.current.scrollLeft + root.current.clientWidth) / characterPx) - from);
  };
  const onLayout = useEffectEvent(measure);
  useLayoutEffect(() => {
    onLayout();
    return observeSizes([root.current], () => onLayout());
  }, []);

  const summary = width < text.length ? summarizeStatus(lines) : undefined;
  const isSummarized = summary !== undefined && !isExpanded && !hasCursor;
  useCopyOriginal(root, isSummarized);
  const { left, right } = isSummarized ? { left: 0, right: 0 } : columnsOutside(text, offset, offset + width);
  const scroll = (direction: number): void => original.current?.scrollBy({ left: direction * 0.8 * original.current.clientWidth });

  return (
    <div ref={root} className={styles.table} data-quiet={isQuiet || undefined}>
      <div
        ref={original}
        className={isSummarized ? 'visually-hidden' : styles.original}
        aria-hidden={isSummarized || undefined}
        data-says-more={left + right > 0 || undefined}
        tabIndex={left + right > 0 ? 0 : undefined}
        onScroll={measure}
      >
        {children}
      </div>
      {isSummarized && <StatusTable summary={summary} hasErrorColumn={summary.hasErrors && width >= MIN_WIDTH_FOR_ERRORS} />}
      {summary !== undefined && (
        <button type="button" className={styles.more} aria-expanded={!isSummarized} onClick={() => setExpanded(isSummarized)}>
          {isSummarized ? messages.moreColumns(summary.omittedColumnCount) : messages.fewerColumns}
        </button>
      )}
      {left > 0 && (
        <button type="button" className={styles.more} onClick={() => scroll(-1)}>
          ← {messages.moreColumns(left)}
        </button>
      )}
      {right > 0 && (
        <button type="button" className={styles.more} onClick={() => scroll(1)}>
          {messages.moreColumns(right)} →
        </button>
      )}
    </div>
  );
}

function StatusTable({ summary, hasErrorColumn }: { readonly summary: StatusSummary; readonly hasErrorColumn: boolean }) {
  return (
    <table className={styles.status} translate="no">
      <thead>
        <tr data-line={summary.headingLine}>
          {summary.columns.map((name) => (
            <th key={name}>{name}</th>
          ))}
          {hasErrorColumn && <th>{ERRORS_COLUMN}</th>}
        </tr>
      </thead>
      <tbody>
        {summary.rows.map(({ line, cells, isLeader, errors }) => (
          <Fragment key={line}>
            <tr data-line={line} data-leader={isLeader || undefined}>
              {cells.map((cell, at) => (
                <td key={summary.columns[at]}>{cell}</td>
              ))}
              {hasErrorColumn && <td className={styles.errors}>{errors}</td>}
            </tr>
            {!hasErrorColumn && errors !== '' && (
              <tr data-line={line}>
                <td className={styles.errors} colSpan={cells.length}>
                  {ERRORS_COLUMN}: {errors}
                </td>
              </tr>
            )}
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

/**
 * While the browser copies a selection that reaches beyond one cell of the summary, the whole original is selected in its place.
 */
function useCopyOriginal(root: RefObject<HTMLElement | null>, isSummarized: boolean): void {
  useEffect(() => {
    const table = root.current;
    if (table === null || !isSummarized) return;
    const onCopy = (): void => {
      const selection = window.getSelection();
      const range = selection?.isCollapsed === false ? selection.getRangeAt(0) : undefined;
      if (!range?.intersectsNode(table) || range.commonAncestorContainer instanceof Text) return;
      if (table.contains(range.startContainer)) range.setStart(table, 0);
      if (table.contains(range.endContainer)) range.setEnd(table, table.childNodes.length);
      table.toggleAttribute('data-copying', true);
      setTimeout(() => table.removeAttribute('data-copying'));
    };
    document.addEventListener('copy', onCopy);
    return () => document.removeEventListener('copy', onCopy);
  }, [root, isSummarized]);
}
