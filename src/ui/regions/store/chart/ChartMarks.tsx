/** The chart's background: the columns, the hatching of compacted revisions, brackets, prefixes, notches and the request's line. */
import type { StoreChartData } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { bracketOf, columnCentre, columnSpan, inEm, markedRanges, rangeId, type StoreChartLayout } from './chartLayout.ts';
import { notchText } from './chartTexts.ts';
import styles from './StoreChart.module.css';

interface ChartMarksProps {
  readonly data: StoreChartData;
  readonly layout: StoreChartLayout;
  readonly marked: number;
  readonly highlighted: readonly (number | undefined)[];
}

export function ChartMarks({ data, layout, marked, highlighted }: ChartMarksProps) {
  const messages = useMessages().storeChart;
  const compacted = columnSpan(layout, 0, data.compactRevision);
  const lineX = columnCentre(layout, marked);
  return (
    <>
      {markedRanges(data).map((range) => {
        const bracket = bracketOf(layout, range);
        return (
          bracket && (
            <i
              key={rangeId(range)}
              className={styles.bracket}
              style={inEm({ top: bracket.top, height: bracket.height, width: layout.keyWidth - 0.25 })}
              data-open-above={bracket.isOpenAbove || undefined}
              data-open-below={bracket.isOpenBelow || undefined}
            />
          )
        );
      })}
      {data.columns.map(({ revision }, at) => (
        <i
          // biome-ignore lint/suspicious/noArrayIndexKey: the lines stay in place when the revisions scroll
          key={at}
          className={styles.column}
          style={inEm(columnSpan(layout, revision, revision + 1))}
          data-highlighted={highlighted.includes(revision) ? revision : undefined}
        />
      ))}
      {compacted.width > 0 && <i className={styles.hatching} style={inEm(compacted)} />}
      {lineX !== undefined && <i className={styles.line} style={{ transform: `translateX(${lineX}em)` }} data-line={marked} />}
      {compacted.width > 0 && (
        <span className={styles.hatchingLabel} style={inEm({ left: compacted.left })}>
          {messages.compacted}
        </span>
      )}
      {layout.prefixes.map(({ text, top }) => (
        <code key={top} className={styles.prefix} style={inEm({ top })} translate="no" data-prefix aria-hidden>
          {text}
        </code>
      ))}
      {layout.notches.map(({ range, text, top, height }) => (
        <p key={rangeId(range)} className={styles.notch} style={inEm({ top, height })}>
          <code translate="no" style={inEm({ minWidth: layout.keyWidth })}>
            {text}
          </code>
          <b>{notchText(messages, data, range)}</b>
          <i />
        </p>
      ))}
    </>
  );
}
