/** The table of data: what each member has applied, for as many keys as fit the box. */
import { type KeyboardEvent, memo, useCallback, useRef, useState } from 'react';
import { clamp, deepEqual, printableKey } from '../../../base/index.ts';
import { type DataTable as Data, type DataColumn, dataTable, type Frame, keyInQuestion } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { columnCount } from '../../core/format/textWidth.ts';
import { useExampleCalls } from '../../core/hooks.ts';
import { useFrameOfCells, useIsBusy } from '../../core/playhead/busyPlayback.ts';
import { useAnimatesChanges } from '../../core/playhead/useAnimatesChanges.ts';
import { DataRow, keyLabels } from './DataRow.tsx';
import styles from './DataTable.module.css';
import { useTableRoom } from './useTableRoom.ts';

/** By key: the change of the row and of the column. */
const MOVES: Readonly<Partial<Record<string, readonly [rows: number, columns: number]>>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, Number.NEGATIVE_INFINITY],
  End: [0, Number.POSITIVE_INFINITY],
};

/** The characters that fit the column of keys, whose widths are in the style sheet. */
const KEY_CHARS = { short: 7, touch: 11, narrow: 14, wide: 22 };

const clampPosition = (position: number, count: number) => clamp(position, 0, count - 1);

/** @param isTouch its rows are high enough for a finger */
export const DataTable = memo(function DataTable({ isTouch = false }: { readonly isTouch?: boolean }) {
  const messages = useMessages().data;
  const box = useRef<HTMLElement>(null);
  const table = useRef<HTMLTableElement>(null);
  const { maxRows, isWide, maxFullColumns } = useTableRoom(box);
  const exampleCalls = useExampleCalls();
  const select = useCallback(
    (frame: Frame) => dataTable(frame, maxRows, keyInQuestion(frame, false, exampleCalls)),
    [maxRows, exampleCalls],
  );
  const data = useFrameOfCells(select, deepEqual, useIsBusy());
  const { columns, rows } = data;
  const shownKeys = keyLabels(rows, isWide ? KEY_CHARS.wide : KEY_CHARS[isTouch ? 'touch' : 'narrow']);
  // The values get the room that neither the keys nor the count of other keys need.
  const hasShortKeys = data.otherKeys === 0 && rows.every(({ key }) => columnCount(printableKey(key)) <= KEY_CHARS.short);
  // A touch cell has a second line for its word.
  const isCompact = !isTouch && columns.length > maxFullColumns;
  const animates = useAnimatesChanges();
  const [active, setActive] = useState({ row: 0, column: 0 });
  const tabStop = { row: clampPosition(active.row, rows.length), column: clampPosition(active.column, columns.length) };
  const onFocus = useCallback((row: number, column: number) => setActive({ row, column }), []);

  const onKeyDown = (event: KeyboardEvent) => {
    const move = MOVES[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const row = table.current?.tBodies[0]?.children[clampPosition(tabStop.row + move[0], rows.length)];
    row?.querySelectorAll('button')[clampPosition(tabStop.column + move[1], columns.length)]?.focus();
  };

  return (
    <section
      ref={box}
      className={styles.data}
      data-region="data"
      data-is-wide={isWide || undefined}
      data-has-short-keys={hasShortKeys || undefined}
      data-is-touch={isTouch || undefined}
      data-is-too-low={maxRows === 0 || undefined}
      data-partly-split={data.isPartlySplit || undefined}
    >
      {/* biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a WAI-ARIA grid, with arrow keys */}
      <table ref={table} role="grid" aria-label={messages.label} className={styles.table} onKeyDown={onKeyDown}>
        <thead>
          <tr className={styles.row}>
            <Heading otherKeys={data.otherKeys} differingOtherKeys={data.differingOtherKeys} isWide={isWide} />
            {columns.map((column, at) => (
              <MemberHeader key={column.member} column={column} saysOld={isCompact && rows.some(({ cells }) => cells[at]?.isOld)} />
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) => (
            <DataRow
              // biome-ignore lint/suspicious/noArrayIndexKey: a row keeps the focus when another key takes its place
              key={at}
              row={row}
              position={at}
              columns={columns}
              shownKey={shownKeys[at] ?? ''}
              isCompact={isCompact}
              tabStop={at === tabStop.row ? tabStop.column : undefined}
              animates={animates}
              onFocus={onFocus}
            />
          ))}
        </tbody>
      </table>
      {rows.length + data.otherKeys === 0 && <p className={styles.empty}>{messages.empty}</p>}
    </section>
  );
});

type HeadingProps = Pick<Data, 'otherKeys' | 'differingOtherKeys'> & { readonly isWide: boolean };

/** In a narrow table, the count of the other keys takes the title's place. */
function Heading({ otherKeys, differingOtherKeys, isWide }: HeadingProps) {
  const messages = useMessages().data;
  return (
    <th scope="col" className={styles.heading}>
      {(isWide || otherKeys === 0) && <b>{messages.title}</b>}{' '}
      {otherKeys > 0 && (
        <span data-other-keys={otherKeys} data-differs={(differingOtherKeys ?? 0) > 0 || undefined}>
          {messages.otherKeys(otherKeys, differingOtherKeys)}
        </span>
      )}
    </th>
  );
}

function MemberHeader({ column, saysOld }: { readonly column: DataColumn; readonly saysOld: boolean }) {
  const { stage } = useMessages();
  return (
    <th scope="col" className={styles.member} data-state={column.state} data-walled={column.isWalled || undefined}>
      {column.name}
      {saysOld && <small aria-hidden="true"> {stage.oldValue}</small>}
      {column.group !== '' && <span className="visually-hidden">{stage.comma + stage.group(column.group)}</span>}
    </th>
  );
}
