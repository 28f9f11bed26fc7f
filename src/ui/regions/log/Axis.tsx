/** The header row of indexes. */
import { useMessages } from '../../core/appContext.tsx';
import { useMarks } from '../../core/selection/useMention.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { GAP } from './columnWidths.ts';
import { labelStep } from './layout.ts';
import type { MemberRowProps } from './MemberRow.tsx';
import styles from './ReplicatedLog.module.css';

type AxisProps = Pick<MemberRowProps, 'layout' | 'hasCommitIndexes' | 'keyOffset' | 'isStreaming' | 'isDescribed' | 'stepCells'>;

export function Axis({ layout, hasCommitIndexes, keyOffset, isStreaming, isDescribed, stepCells }: AxisProps) {
  const messages = useMessages();
  const drawn = useDrawn();
  const marks = useMarks(() => layout.columns.map((_, at) => `entry ${layout.first + at}` as const));
  return (
    <thead>
      <tr className={styles.axis}>
        {/* Chromium ignores the colspan of a flex item, and would give each cell the header of the next. */}
        <th scope="col" className="visually-hidden">
          {messages.log.member}
        </th>
        <th scope="col" className={styles.corner} style={{ width: layout.cellsAt }}>
          {hasCommitIndexes ? messages.log.commitLabel : <span aria-hidden="true">{drawn.notes && messages.log.indexLabel}</span>}
          {!hasCommitIndexes && <span className="visually-hidden">{messages.log.status}</span>}
        </th>
        {layout.columns.map((column, at) => {
          const index = layout.first + at;
          if (column.isFolded) return undefined;
          const isFold = column.foldsFrom !== undefined;
          const isRead = stepCells.some((cell) => cell.index === index);
          const label = isFold ? foldLabel(column.foldsFrom, index) : (isRead || index % labelStep(layout, column) === 0) && index;
          return (
            <th
              key={index - keyOffset}
              scope="col"
              aria-colindex={isStreaming ? undefined : index}
              className={styles.index}
              data-is-read={isRead || undefined}
              style={{ width: column.width - GAP }}
            >
              {label && marks.includes(`entry ${index}`) ? <b data-mentioned>{label}</b> : label}
              {isDescribed && !label && <span className="visually-hidden">{index}</span>}
            </th>
          );
        })}
        {layout.discarded && (
          <th scope="col" className={styles.discarded} style={{ width: layout.discarded.width - GAP }}>
            {messages.log.discarded}
          </th>
        )}
      </tr>
    </thead>
  );
}

/** The column has room for this many characters. */
const FOLD_LABEL_CHARS = 7;

function foldLabel(first: number, last: number): string {
  const whole = `${first}–${last}`;
  return whole.length <= FOLD_LABEL_CHARS ? whole : `…${last}`;
}
