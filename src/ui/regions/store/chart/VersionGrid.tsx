/** The keys and their bars. It is a table for screen readers, and one tab stop whose arrow keys select bars. */
import { type KeyboardEvent, type Ref, useEffect, useId, useState } from 'react';
import { deepEqual, keyText } from '../../../../base/index.ts';
import { leaseClock, type StoreChartData, type StoreColumn } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import type { SelectedBar } from '../../../core/arrangement/opened.ts';
import { textWidth } from '../../../core/format/textWidth.ts';
import { useMarks } from '../../../core/selection/useMention.ts';
import { type ChartScroll, hasRow, inEm, type StoreChartLayout } from './chartLayout.ts';
import { barNear, type ChartCursor, clampCursor, initialCursor, moveCursor, scrollBy, scrollToCursor } from './chartNavigation.ts';
import { keyCaption, lockOwner, markedRevision, pastReads } from './chartTexts.ts';
import { VersionBar } from './VersionBar.tsx';
import styles from './VersionGrid.module.css';

/** From this height in em, a row has room for larger values. */
const HIGH_ROW = 3;

export interface VersionGridOptions {
  /** The time for the leases' countdowns, virtual µs. */
  readonly now?: number;
  readonly selectedBar?: SelectedBar | undefined;
  readonly entryOf?: (revision: number) => StoreColumn['entry'];
  readonly onSelectBar?: (bar: SelectedBar | undefined) => void;
  readonly onHoverRevision?: (revision: number | undefined) => void;
  readonly gridRef?: Ref<HTMLTableElement> | undefined;
  readonly onScroll?: (scroll: ChartScroll) => void;
}

interface VersionGridProps extends VersionGridOptions {
  readonly data: StoreChartData;
  readonly layout: StoreChartLayout;
  readonly marked: number;
  readonly animates: boolean;
}

export function VersionGrid(props: VersionGridProps) {
  const { data, layout, marked, animates, now = 0, selectedBar, entryOf, onSelectBar } = props;
  const allMessages = useMessages();
  const messages = allMessages.storeChart;
  const activeId = useId();
  const [cursor, moveTo] = useCursor(props);
  const activeRow = data.rows[cursor.row - data.firstRow];
  const activeBar = barNear(activeRow, cursor.revision);
  const marks = useMarks(() =>
    data.member === 0 ? [] : data.rows.flatMap((row) => [`key ${keyText(row.bytes)}`, `client ${lockOwner(row)}`] as const),
  );
  const newAfter = useAnimatedRevisions(data.revision, animates);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && selectedBar !== undefined) {
      event.preventDefault(); // suppresses the global Esc shortcut
      onSelectBar?.(undefined);
    }
    const next = event.altKey || event.metaKey ? undefined : moveCursor(data, cursor, event.key);
    if (next === undefined) return;
    event.preventDefault();
    moveTo(next);
  };
  return (
    <table
      ref={props.gridRef}
      className={styles.grid}
      style={inEm({ height: layout.height })}
      // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: ARIA's grid pattern
      role="grid"
      tabIndex={0}
      aria-label={messages.table}
      aria-rowcount={data.rowCount}
      aria-activedescendant={activeRow && activeId}
      onKeyDown={onKeyDown}
    >
      <tbody>
        {layout.rows.map(({ row, index, prefix, name, top, height }) => {
          const caption = keyCaption(allMessages, data, row, index);
          const hidesCaption = layout.isOneLine && textWidth(caption) > layout.captionWidth;
          const pastRead = pastReads(data.request).find(({ range }) => hasRow(range, index));
          return (
            <tr
              key={row.bytes}
              className={styles.row}
              style={inEm({ top, height })}
              aria-rowindex={index + 1}
              data-one-line={layout.isOneLine || undefined}
              data-high={height >= HIGH_ROW || undefined}
            >
              <th
                id={row === activeRow && activeBar === undefined ? activeId : undefined}
                scope="row"
                className={styles.key}
                style={inEm({ width: layout.keyWidth })}
                title={row.key}
                data-prefixed={prefix !== '' || undefined}
                onClick={() => moveTo({ row: index, revision: Math.max(row.bars.at(-1)?.from ?? 0, layout.first) })}
              >
                <code translate="no" aria-hidden="true">
                  {marks.includes(`key ${keyText(row.bytes)}`) ? <b data-mentioned>{name}</b> : name}
                </code>{' '}
                {!hidesCaption && (
                  <span aria-hidden="true">
                    {marks.includes(`client ${lockOwner(row)}`) ? <b data-mentioned>{caption}</b> : caption}
                  </span>
                )}
                <span className="visually-hidden">{`${row.key} ${caption}`}</span>
              </th>
              {row.bars.map((bar) => {
                const lease = bar.isCurrent ? data.leases.find(({ id }) => id === bar.lease) : undefined;
                const isSelected = selectedBar?.key === row.bytes && selectedBar.modRevision === bar.from;
                return (
                  <VersionBar
                    key={bar.from}
                    id={bar === activeBar ? activeId : undefined}
                    bar={bar}
                    columns={layout}
                    entry={entryOf?.(bar.from)}
                    marked={marked}
                    readAt={pastRead && bar.emphasis === 'read' ? markedRevision(data, pastRead.revision) : undefined}
                    isOneLine={layout.isOneLine}
                    leaseClient={lease?.client}
                    compactRevision={data.compactRevision}
                    clock={lease && leaseClock(lease, now)}
                    renewals={lease?.renewals}
                    compare={data.request?.compares.find(
                      ({ found }) => typeof found === 'object' && found.row === index && found.from === bar.from,
                    )}
                    isSelected={isSelected}
                    onHover={props.onHoverRevision}
                    isNew={bar.from > newAfter}
                    onClick={() =>
                      isSelected ? onSelectBar?.(undefined) : moveTo({ row: index, revision: Math.max(bar.from, layout.first) })
                    }
                  />
                );
              })}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** A move scrolls to the cursor, and selects its bar once that has been queried. Another selection starts a new cursor. */
function useCursor({ data, selectedBar, onScroll, onSelectBar }: VersionGridProps): [ChartCursor, (to: ChartCursor) => void] {
  const [state, setState] = useState<{ readonly cursor: ChartCursor; readonly bar: SelectedBar | 'pending' | undefined }>();
  useEffect(() => {
    if (state?.bar !== 'pending') return;
    const cursor = clampCursor(data, state.cursor);
    const scroll = scrollToCursor(data, cursor);
    // Staying in place cancels an earlier move whose rows have not arrived yet.
    onScroll?.(scroll ?? scrollBy(data, {}, 0, 0));
    if (scroll !== undefined) return;
    const row = data.rows[cursor.row - data.firstRow];
    const found = barNear(row, cursor.revision);
    const bar = row && found && { key: row.bytes, modRevision: found.from };
    // A key press between the render and this effect has queued a newer move.
    setState((latest) => (latest === state ? { cursor, bar } : latest));
    onSelectBar?.(bar);
  }, [state, data, onScroll, onSelectBar]);
  const isCurrent = state !== undefined && (state.bar === 'pending' || deepEqual(state.bar, selectedBar));
  return [isCurrent ? state.cursor : initialCursor(data, selectedBar), (cursor) => setState({ cursor, bar: 'pending' })];
}

/** The revision after which bars slide in. Opening the chart and seeking move nothing. */
function useAnimatedRevisions(revision: number, animates: boolean): number {
  const [seen, setSeen] = useState({ revision, after: revision });
  if (seen.revision !== revision) setSeen({ revision, after: animates ? seen.revision : revision });
  return seen.after;
}
