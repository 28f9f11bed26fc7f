/** The log's scrollbar: the whole log as one bar coloured by term, with the visible range as a thumb for dragging or arrow keys. */
import { type KeyboardEvent, type PointerEvent, useRef } from 'react';
import type { TermRun } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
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
}

export function LogScrollbar({ first, last, end, runs, onFollow, onScroll }: LogScrollbarProps) {
  const messages = useMessages();
  const track = useRef<HTMLDivElement>(null);
  const dragOffset = useRef(0);
  const columns = last - first + 1;

  const indexAt = (event: PointerEvent): number => {
    const box = track.current?.getBoundingClientRect();
    return box === undefined ? last : ((event.clientX - box.left) / box.width) * end;
  };

  const onPointerDown = (event: PointerEvent) => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const at = indexAt(event);
    // A press on the thumb keeps its offset to the pointer; a press elsewhere centres the thumb there.
    const inside = at >= first - 1 && at <= last;
    dragOffset.current = inside ? last - at : columns / 2;
    if (!inside) onScroll(Math.round(at + dragOffset.current));
  };

  const onPointerMove = (event: PointerEvent) => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) onScroll(Math.round(indexAt(event) + dragOffset.current));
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
        ref={track}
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
        onPointerMove={onPointerMove}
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
        <button type="button" className={styles.latest} onClick={onFollow}>
          {messages.log.latest}
        </button>
      )}
    </div>
  );
}
