/** One key's row of the table of data. Each cell is a button that opens its member's Store at that key. */
import { memo } from 'react';
import { deepEqual, printableKey, replaceControlChars } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import type { DataCell, DataColumn, DataRow as Row } from '../../../view/index.ts';
import { ChangeMark } from '../../components/ChangeMark.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { showKeyInStore } from '../../core/selection/storeNavigation.ts';
import { keyDifferences, keyEnds, keyTail } from '../log/cellText.ts';
import styles from './DataTable.module.css';

interface DataRowProps {
  readonly row: Row;
  readonly position: number;
  readonly columns: readonly DataColumn[];
  /** The key as its column has room for it. */
  readonly shownKey: string;
  /** The cells are too narrow to say that they are old, so their column's header does. */
  readonly isCompact: boolean;
  /** The column that has the table's tab stop, if this row has it. */
  readonly tabStop: number | undefined;
  readonly animates: boolean;
  readonly onFocus: (row: number, column: number) => void;
}

/** The key of a lock or an election ends in a lease ID, so its name is at its start. */
const LOCK_KEY = /\/[0-9a-f]{12,16}$/;

/** Truncates the keys of the rows. Those that would then look the same keep the places where they differ. */
export function keyLabels(rows: readonly Pick<Row, 'key'>[], maxWidth: number): readonly string[] {
  const keys = rows.map(({ key }) => printableKey(key));
  const labels = keys.map((key) => (LOCK_KEY.test(key) ? keyEnds(key, maxWidth) : keyTail(key, maxWidth)));
  return keys.map((key, at) => {
    const lookalikes = keys.filter((_, other) => other !== at && labels[other] === labels[at]);
    return lookalikes.length === 0 ? (labels[at] ?? key) : keyDifferences(key, lookalikes, maxWidth);
  });
}

export const DataRow = memo(function DataRow({
  row,
  position,
  columns,
  shownKey,
  isCompact,
  tabStop,
  animates,
  onFocus,
}: DataRowProps) {
  const app = useApp();
  const messages = useMessages();
  const key = printableKey(row.key);
  return (
    <tr className={styles.row} data-key={row.key} data-is-in-question={row.isInQuestion || undefined}>
      <th scope="row" className={styles.key} title={key} translate="no">
        <span aria-hidden={shownKey !== key || undefined}>{shownKey}</span>
        {shownKey !== key && <span className="visually-hidden">{key}</span>}
      </th>
      {columns.map((column, at) => {
        const cell = row.cells[at];
        const { value, note } = wordsOf(messages, column, cell);
        const label = messages.data.cell(key, column.name, [value, note].filter(Boolean).join(messages.stage.comma));
        const compactNote = value === '' ? messages.data.missingShort : '';
        const shownNote = isCompact && cell?.isOld ? compactNote : note;
        return (
          <td key={column.member} className={styles.cell} data-walled={column.isWalled || undefined}>
            <button
              type="button"
              tabIndex={at === tabStop ? 0 : -1}
              aria-label={label}
              title={label}
              data-column={column.member}
              data-state={column.state}
              data-old={cell?.isOld || undefined}
              onFocus={() => onFocus(position, at)}
              onClick={() => showKeyInStore(app, column.member, row.key)}
            >
              {value !== '' && <code translate="no">{value}</code>}
              {shownNote !== '' && <small>{shownNote}</small>}
              {cell !== undefined && <ChangeMark key={row.key} value={cell.index} animates={animates} />}
            </button>
          </td>
        );
      })}
    </tr>
  );
}, deepEqual);

/** The user's text and the page's own word are kept apart, so that the value `missing` does not look like a missing key. */
function wordsOf(
  { data, log, stage }: Messages,
  { state, stopLabel }: DataColumn,
  cell: DataCell | undefined,
): Record<'value' | 'note', string> {
  if (state !== 'running') return { value: '', note: state === 'down' ? log.down(stopLabel) : data.states[state] };
  if (cell?.value === undefined) return { value: '', note: cell?.isOld ? data.missing : data.noKey };
  return { value: replaceControlChars(cell.value) || '""', note: cell.isOld ? stage.oldValue : '' };
}
