/** The commit line across all rows of the log, after the highest commit index that any member has ever known. */
import { useMessages } from '../../core/appContext.tsx';
import styles from './CommitLine.module.css';

interface CommitLineProps {
  readonly index: number;
  /** px from the left edge of the rows. */
  readonly x: number;
  /** Where the line is relative to the visible columns. */
  readonly side: 'before' | 'at' | 'after';
  /** The label is right of the line, because there is no room on the left. */
  readonly isLabelRight: boolean;
}

export function CommitLine({ index, x, side, isLabelRight }: CommitLineProps) {
  const { log } = useMessages();
  return (
    <div className={styles.line} data-side={side} data-label={isLabelRight ? 'right' : 'left'} style={{ left: x }}>
      <span className={styles.label}>
        {side === 'before' && '← '}
        {index === 0 ? log.nothingCommitted : log.committedTo(index)}
        {side === 'after' && ' →'}
      </span>
    </div>
  );
}
