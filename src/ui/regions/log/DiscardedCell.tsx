/** The entries that a member has discarded, struck out beside its row, after their indexes. */
import type { DiscardedEntries } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { type DiscardedColumn, discardedChars, discardedIndexes, GAP } from './columnWidths.ts';
import { CellSample, describeEntry, PLAIN_CELL } from './LogCell.tsx';
import styles from './MemberRow.module.css';

interface DiscardedCellProps {
  readonly discarded: DiscardedEntries;
  readonly column: DiscardedColumn;
  /** The step at the playhead has discarded them. */
  readonly isMarked: boolean;
}

export function DiscardedCell({ discarded, column, isMarked }: DiscardedCellProps) {
  const messages = useMessages();
  const { entries, range, count } = discarded;
  const [first] = entries;
  const description = messages.log.describeDiscarded(describeEntry(messages, first), first.index, count);
  return (
    <td
      className={styles.discarded}
      style={{ width: column.width - GAP }}
      title={description}
      data-discarded={first.index}
      data-is-marked={isMarked || undefined}
    >
      <span className="visually-hidden">{description}</span>
      <span className={styles.discardedIndexes} style={{ width: column.indexWidth }} aria-hidden="true">
        {discardedIndexes(range)}
      </span>
      {entries.map((entry) => (
        <CellSample
          key={entry.index}
          cell={{ ...PLAIN_CELL, ...entry, isDoomed: true }}
          chars={discardedChars(messages, discarded)}
        />
      ))}
      {count > entries.length && <small aria-hidden="true">…</small>}
    </td>
  );
}
