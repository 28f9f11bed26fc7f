/** The lines entered so far of an unfinished multi-line command, shown at the end of the scrollback. */
import styles from './output/Scrollback.module.css';

interface ContinuationLinesProps {
  readonly id: string;
  /** The lines, each ending in a newline. */
  readonly pendingLines: string;
  /** The prompt of the first line; the others get `> `. */
  readonly prompt: string;
}

export function ContinuationLines({ id, pendingLines, prompt }: ContinuationLinesProps) {
  return (
    <div id={id}>
      {pendingLines
        .slice(0, -1)
        .split('\n')
        .map((line, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines are only appended
          <div key={at} className={styles.line} translate="no">
            <span className={styles.prompt} aria-hidden="true">
              {at === 0 ? prompt : '> '}
            </span>
            {line}
          </div>
        ))}
    </div>
  );
}
