/** The log's scrollbar: the whole log as one bar coloured by term, with the visible range as a thumb for dragging or arrow keys. */
import type { KeyboardEvent, PointerEvent } from 'react';
import type { TermRun } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { startDrag } from '../../core/pointer/drag.ts';
import { useLatest } from '../../core/rendering/useLatest.ts';
import { termHue } from '../../core/theme/termHue.ts';
import styles from './LogScrollbar.module.css';

interface LogScrollbarProps {
  readonly first: number;
  readonly last: number;
  /** Last index that can be shown. */
  readonly end: number;
  readonly runs: readonly TermRun[];
  /** Follows the log again; undefined while the user has not scrolled. */
  readonly onFollow: (() => void) | undefined;
  /** Scrolls so that `last` is the index of the last column. */
  readonly onScroll: (last: number) => void;
  /** Returns to the scroll position of this render. */
  readonly onRestore: () => void;
}

export function LogScrollbar({ first, last, end, runs, onFollow, onScroll, onRestore }: LogScrollbarProps) {
  const messages = useMessages();
  const latest = useLatest({ end, onScroll });
  const columns = last - first + 1;

  const onPointerDown = ({ currentTarget, nativeEvent: press }: PointerEvent) => {
    const indexAt = ({ clientX }: MouseEvent) => {
      const { left, width } = currentTarget.getBoundingClientRect();
      return ((clientX - left) / width) * latest.current.end;
    };
    const at = indexAt(press);
    // A press on the thumb keeps its offset to the pointer; a press elsewhere centres the thumb there.
    const offset = at >= first - 1 && at <= last ? last - at : columns / 2;
    const onMove = (event: MouseEvent) => latest.current.onScroll(Math.round(indexAt(event) + offset));
    // The scrollbar may be removed because the drag has reached the end of the log.
    const onCancel = () => currentTarget.isConnected && onRestore();
    startDrag(currentTarget, press, { tolerance: 0, onStart: () => onMove(press), onMove, onCancel });
  };

  const onKeyDown = (event: KeyboardEvent) => {
    const to = {
      ArrowLeft: last - 1,
      ArrowRight: last + 1,
      PageUp: last - columns,
      PageDown: last + columns,
      Home: columns,
      End: end,
    }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    onScroll(to);
  };

  const percentOf = (index: number) => `${(index / end) * 100}%`;
  return (
    <div className={styles.overview}>
      <small className={styles.range} aria-hidden="true">
        <span>{messages.log.shownRange(first, last, end)}</span>
      </small>
      <div
        role="slider"
        tabIndex={0}
        className={styles.track}
        aria-label={messages.log.scroll}
        title={messages.log.scroll}
        aria-valuemin={1}
        aria-valuemax={Math.max(1, end - columns + 1)}
        aria-valuenow={first}
        aria-valuetext={messages.log.scrollValue(first, last, end)}
        onPointerDown={onPointerDown}
        onKeyDown={onKeyDown}
      >
        {runs.map((run) => (
          <i
            key={run.from}
            className={styles.run}
            data-hue={termHue(run.term)}
            data-term={run.term}
            style={{ left: percentOf(run.from - 1), width: percentOf(run.to - run.from + 1) }}
          />
        ))}
        <i className={styles.window} style={{ left: percentOf(first - 1), width: percentOf(columns) }} />
      </div>
      {onFollow !== undefined && (
        <button type="button" className={styles.latest} data-control onClick={onFollow}>
          {messages.log.latest}
        </button>
      )}
    </div>
  );
}
