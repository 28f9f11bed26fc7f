/** Draws a window of an MVCC store, keys down and revisions across, with a request and the watches. It needs no run. */

import { memo, useEffect, useMemo, useRef } from 'react';
import { memberName } from '../../../../base/index.ts';
import type { StoreChartData } from '../../../../view/index.ts';
import { ProposedCommand } from '../../../components/proposal/ProposedCommand.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import type { SelectedBar } from '../../../core/arrangement/opened.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { ChartMarks } from './ChartMarks.tsx';
import { ChartRuler } from './ChartRuler.tsx';
import {
  type ChartCapacity,
  type ChartScroll,
  chartCapacity,
  chartScaling,
  columnCentre,
  inEm,
  layoutChart,
  STRIP_HEIGHT,
} from './chartLayout.ts';
import { scrollBy, scrollToCursor } from './chartNavigation.ts';
import { markedRevision } from './chartTexts.ts';
import { RequestLabel } from './RequestLabel.tsx';
import { ScrollButtons } from './ScrollButtons.tsx';
import styles from './StoreChart.module.css';
import { useChartSpace } from './useChartSpace.ts';
import { useRevealSelectedBar } from './useRevealSelectedBar.ts';
import { useScrollGestures } from './useScrollGestures.ts';
import { VersionGrid, type VersionGridOptions } from './VersionGrid.tsx';
import { WatchLanes } from './WatchLanes.tsx';

interface StoreChartProps extends VersionGridOptions {
  /** Undefined while it is being queried. */
  readonly data: StoreChartData | undefined;
  /** The store is known to be empty before its data has arrived. */
  readonly isEmpty?: boolean;
  /** The last position passed to `onScroll`, which the data may not have reached yet. */
  readonly scroll?: ChartScroll;
  /** The revision chosen on the ruler; undefined is the latest. */
  readonly chosenRevision?: number | undefined;
  readonly highlightedRevisions?: readonly number[];
  readonly animates?: boolean;
  /** It is as high as its rows, at their least size, instead of filling its container. */
  readonly fitsContent?: boolean;
  /** Whether an empty store says what to type. */
  readonly suggestsCommand?: boolean;
  /** The request's client, if it has a name. */
  readonly sender?: number | undefined;
  readonly onChooseRevision?: (revision: number | undefined) => void;
  readonly onSelectionOutOfView?: (bar: SelectedBar) => void;
  /** Reports the size of the window to query. */
  readonly onCapacity?: (capacity: ChartCapacity) => void;
}

export const StoreChart = memo(function StoreChart(props: StoreChartProps) {
  const { data: queried, selectedBar, scroll = {}, chosenRevision, highlightedRevisions = [], animates = false } = props;
  const { onScroll, onChooseRevision, onCapacity } = props;
  const { storeChart: messages, panels } = useMessages();
  const box = useRef<HTMLDivElement>(null);
  const footer = useRef<HTMLDivElement>(null);
  const drawn = useDrawn();
  const space = useChartSpace(box, footer, chartScaling(drawn, queried), props.fitsContent);
  const { rows, columns } = chartCapacity(space);
  const layout = useMemo(() => (queried?.isUp ? layoutChart(queried, space) : undefined), [queried, space]);
  const data = layout?.data ?? queried;
  useEffect(() => onCapacity?.({ rows, columns }), [onCapacity, rows, columns]);
  const step = (down: number, right: number) => data && onScroll?.(scrollBy(data, scroll, down, right));
  const gestures = useScrollGestures(box, space.font, step);

  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when a bar is selected and when the chart is resized, not on scrolling
  useEffect(() => {
    const row = data?.rows.find(({ bytes }) => bytes === selectedBar?.key);
    if (selectedBar && !row?.bars.some(({ from }) => from === selectedBar.modRevision)) props.onSelectionOutOfView?.(selectedBar);
  }, [selectedBar, space]);

  useRevealSelectedBar(box, footer, selectedBar && JSON.stringify([selectedBar, data?.firstRow]));

  // A watch is drawn as its lane.
  const request = data?.watches.some(({ call }) => call === data.request?.call) ? undefined : data?.request;
  const marked = data === undefined || request === undefined ? 0 : markedRevision(data, request.revision);
  const highlighted = drawn.storeDetails && drawn.panels ? [...highlightedRevisions, chosenRevision] : [chosenRevision];
  return (
    <div
      ref={box}
      className={styles.chart}
      style={{ fontSize: space.font }}
      data-chart={data?.revision}
      data-fits-content={props.fitsContent || undefined}
      data-animates={animates || undefined}
    >
      {data === undefined && !props.isEmpty && <p className={styles.empty}>{panels.loading}</p>}
      {data?.isUp === false && <p className={styles.empty}>{messages.stopped(memberName(data.member))}</p>}
      {data && layout && (
        <>
          <ChartRuler
            data={data}
            columns={layout}
            font={space.font}
            marked={marked}
            chosen={chosenRevision}
            onChoose={(revision) => {
              onChooseRevision?.(revision === data.revision ? undefined : revision);
              const to = scrollToCursor(data, { row: data.firstRow, revision });
              if (to !== undefined) onScroll?.(to);
            }}
            onRestore={() => {
              onChooseRevision?.(chosenRevision);
              onScroll?.(scroll);
            }}
          />
          <div
            className={styles.plot}
            style={inEm({ height: layout.height + STRIP_HEIGHT })}
            data-scrolls={data.rowCount > data.rows.length || undefined}
            {...gestures}
          >
            <ChartMarks data={data} layout={layout} marked={marked} highlighted={highlighted} />
            {data.rowCount > 0 && <VersionGrid {...props} data={data} layout={layout} marked={marked} animates={animates} />}
            <ScrollButtons data={data} columns={layout} onStep={step} />
          </div>
        </>
      )}
      <div
        ref={footer}
        className={styles.footer}
        data-is-sticky={(selectedBar !== undefined && space.isFooterSticky) || undefined}
        data-lanes-first={Boolean(drawn.prompt && data?.watches.length) || undefined}
      >
        {layout && request && (
          <RequestLabel
            request={request}
            store={layout.data}
            sender={props.sender}
            width={space.width}
            share={(columnCentre(layout, marked) ?? 0) / space.width}
          />
        )}
        {data?.lag && <p className={styles.lag}>{messages.behind(memberName(data.member), data.lag)}</p>}
        {data && layout && <WatchLanes data={data} columns={layout} maxLanes={space.maxLanes} />}
      </div>
      {(data ? data.isUp && data.rowCount === 0 && data.lag === undefined && !request?.compares.length : props.isEmpty) && (
        <p className={styles.empty}>
          {props.suggestsCommand ? (
            <>
              {messages.emptyWithHint} <ProposedCommand line="put color blue" />
            </>
          ) : (
            messages.empty
          )}
        </p>
      )}
    </div>
  );
});
