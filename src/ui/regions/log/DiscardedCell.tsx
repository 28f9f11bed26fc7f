/** The entries that a member has discarded, struck out beside its row. */
import type { DiscardedEntries } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { CellSample, describeEntry, PLAIN_CELL } from './LogCell.tsx';
import { type DiscardedColumn, GAP } from './layout.ts';
import styles from './MemberRow.module.css';

interface DiscardedCellProps {
  readonly discarded: DiscardedEntries;
  readonly column: DiscardedColumn;
}

export function DiscardedCell({ discarded: { entry, count }, column }: DiscardedCellProps) {
  const messages = useMessages();
  const description = messages.log.describeDiscarded(describeEntry(messages, entry), entry.index, count);
  const cell = { ...PLAIN_CELL, ...entry, isDoomed: true };
  return (
    <td className={styles.discarded} style={{ width: column.width - GAP }} title={description} data-discarded={entry.index}>
      <span className="visually-hidden">{description}</span>
      <CellSample cell={cell} chars={column.chars} />
      {count > 1 && <small aria-hidden="true">+{count - 1}</small>}
    </td>
  );
}
