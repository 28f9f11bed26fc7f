/** Says what is out of view on each side, and scrolls there by a page. */
import type { ComponentProps } from 'react';
import type { StoreChartData } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { type ChartColumns, inEm, RULER_HEIGHT } from './chartLayout.ts';
import styles from './StoreChart.module.css';

interface ScrollButtonsProps {
  readonly data: StoreChartData;
  readonly columns: ChartColumns;
  readonly onStep: (rows: number, columns: number) => void;
}

export function ScrollButtons({ data, columns: { first, end, keyWidth }, onStep }: ScrollButtonsProps) {
  const messages = useMessages().storeChart;
  const above = data.firstRow;
  const below = data.rowCount - data.firstRow - data.rows.length;
  const button = (text: string, label: string, down: number, right: number, props?: ComponentProps<'button'>) => (
    <button
      {...props}
      type="button"
      aria-label={label}
      title={label}
      onClick={() => onStep(down * data.rows.length, right * (end - first))}
    >
      {text}
    </button>
  );
  return (
    <div className={styles.scrollButtons}>
      {above > 0 && button(`↑ ${messages.keysAbove(above)}`, messages.keysAbove(above), -1, 0, { className: styles.above })}
      {below > 0 && button(`↓ ${messages.keysBelow(below)}`, messages.keysBelow(below), 1, 0)}
      {data.otherKeys && button(messages.otherKeys(data.otherKeys), messages.otherKeys(data.otherKeys), 0, 0)}
      <i />
      {first > data.minRevision &&
        button('←', messages.earlier, 0, -1, {
          className: styles.earlier,
          style: inEm({ top: -RULER_HEIGHT, left: keyWidth - 2 }),
        })}
      {end <= data.revision && button(`${messages.now} ${data.revision} →`, messages.later(data.revision), 0, 1)}
    </div>
  );
}
