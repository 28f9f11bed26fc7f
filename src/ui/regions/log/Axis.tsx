/** The header row of indexes. */
import { useMessages } from '../../core/appContext.tsx';
import { useMarks } from '../../core/useMention.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { GAP, labelStep } from './layout.ts';
import type { MemberRowProps } from './MemberRow.tsx';
import styles from './ReplicatedLog.module.css';

export function Axis({ layout, keyOffset, isStreaming }: Pick<MemberRowProps, 'layout' | 'keyOffset' | 'isStreaming'>) {
  const messages = useMessages();
  const drawn = useDrawn();
  const marks = useMarks(() => layout.columns.map((_, at) => `entry ${layout.first + at}` as const));
  return (
    <thead>
      <tr className={styles.axis}>
        <th scope="col" className={styles.corner} style={{ width: layout.cellsAt }}>
          <span className="visually-hidden">{messages.log.member}</span>
          <span aria-hidden="true">{drawn.notes && messages.log.indexLabel}</span>
        </th>
        {layout.columns.map((column, at) => {
          const index = layout.first + at;
          const label = column.isStartUp ? `1–${index}` : index % labelStep(layout, column) === 0 && index;
          return (
            <th
              key={index - keyOffset}
              scope="col"
              aria-colindex={isStreaming ? undefined : index}
              aria-label={isStreaming || column.isStartUp ? undefined : messages.log.index(index)}
              className={styles.index}
              style={{ width: column.width - GAP }}
            >
              {label && marks.includes(`entry ${index}`) ? <b data-mentioned>{label}</b> : label}
            </th>
          );
        })}
        <th scope="col" className={styles.commit}>
          {drawn.commit && drawn.notes && messages.log.commitLabel}
        </th>
      </tr>
    </thead>
  );
}
