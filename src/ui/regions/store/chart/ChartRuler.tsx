/** The revisions with their Raft indexes, above the rows. It is also the slider that chooses an earlier revision. */

import type { KeyboardEvent, PointerEvent } from 'react';
import { clamp } from '../../../../base/index.ts';
import type { StoreChartData } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useMentions } from '../../../core/hooks.ts';
import { startDrag } from '../../../core/pointer/drag.ts';
import { useLatest } from '../../../core/rendering/useLatest.ts';
import { useMarks } from '../../../core/selection/useMention.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { type ChartColumns, columnSpan, inEm, RULER_HEIGHT, revisionAtX } from './chartLayout.ts';
import styles from './StoreChart.module.css';

interface ChartRulerProps {
  readonly data: StoreChartData;
  readonly columns: ChartColumns;
  /** The size of an em, px. */
  readonly font: number;
  /** The revision of the request's line. */
  readonly marked: number;
  readonly chosen: number | undefined;
  readonly onChoose: (revision: number) => void;
  /** Returns to the revision and the scroll position of this render. */
  readonly onRestore: () => void;
}

export function ChartRuler({ data, columns, font, marked, chosen, onChoose, onRestore }: ChartRulerProps) {
  const messages = useMessages().storeChart;
  const drawn = useDrawn();
  // The chart of an exercise has no member, and a lesson behind it does not speak of it.
  const marks = useMarks(() => (data.member === 0 ? [] : data.columns.map(({ revision }) => `revision ${revision}` as const)));
  const named = useMentions((mentions) => mentions.named);
  const joinsNext = (revision: number) =>
    named.some(
      ({ target, next }) => target === `revision ${revision}` && next === `revision ${revision + 1}` && marks.includes(next),
    );
  const newest = data.revision;
  const oldest = Math.min(newest, Math.max(data.minRevision, data.compactRevision));
  const value = clamp(chosen ?? newest, oldest, newest);
  const chooseAt = useLatest((x: number) => onChoose(clamp(revisionAtX(columns, x), oldest, newest)));
  const onPointerDown = ({ currentTarget, nativeEvent: press }: PointerEvent) => {
    const xOf = ({ clientX }: MouseEvent) => (clientX - currentTarget.getBoundingClientRect().left) / font;
    if (xOf(press) < columns.keyWidth) return;
    const onMove = (event: MouseEvent) => chooseAt.current(xOf(event));
    startDrag(currentTarget, press, { onStart: () => onMove(press), onMove, onCancel: onRestore });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -10, PageUp: 10, Home: -newest, End: newest }[
      event.key
    ];
    if (step === undefined) return;
    event.preventDefault();
    onChoose(clamp(value + step, oldest, newest));
  };
  // "now" is left out where a long number needs the whole column.
  const fitsNow = String(newest).length * 0.75 + 3.2 < (columns.widths.at(-1) ?? 0);
  return (
    <div
      className={styles.ruler}
      style={inEm({ height: RULER_HEIGHT })}
      role="slider"
      tabIndex={0}
      data-arrows="own"
      title={messages.rulerHint}
      aria-label={messages.ruler}
      aria-valuemin={oldest}
      aria-valuemax={newest}
      aria-valuenow={value}
      aria-valuetext={messages.rulerValue(value, newest)}
      onPointerDown={onPointerDown}
      onKeyDown={onKeyDown}
    >
      <div className={styles.axisNames} style={inEm({ width: columns.keyWidth })}>
        <b>{messages.revision}</b>
        {drawn.storeDetails && data.member > 0 && data.revision > 1 && messages.raftIndex}
      </div>
      {data.columns.map(({ revision, entry }, at) => (
        <div key={revision} className={styles.tick} style={inEm({ width: columns.widths[at] ?? 0 })} data-column={revision}>
          {joinsNext(revision) && (
            <i className={styles.range} style={inEm({ width: columnSpan(columns, revision, revision + 2).width / 2 })} data-range />
          )}
          <b
            data-mentioned={marks.includes(`revision ${revision}`) || undefined}
            data-marked={revision === marked || undefined}
            data-chosen={revision === chosen || undefined}
          >
            {revision}
            {revision === newest && fitsNow && <small> {messages.now}</small>}
          </b>
          {drawn.storeDetails && entry?.index}
        </div>
      ))}
    </div>
  );
}
