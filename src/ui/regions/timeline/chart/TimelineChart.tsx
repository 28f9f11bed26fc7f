/** The timeline chart: a canvas that acts as a slider, with the branches and annotations above it on the same scale. */
import { type CSSProperties, type ReactNode, useMemo, useRef } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Run } from '../../../../workers/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { disclosedTimeline, useDisclosure } from '../../../core/disclosureContext.tsx';
import { textWidth } from '../../../core/format/textWidth.ts';
import { useBranchCount, usePainter, useRun, useRunState } from '../../../core/hooks.ts';
import { lazyComponent } from '../../../core/lazy/lazyComponent.tsx';
import { createLatestCache } from '../../../core/rendering/latestCache.ts';
import { prepareCanvas } from '../../../core/rendering/prepareCanvas.ts';
import { useCanvasSize } from '../../../core/size/useCanvasSize.ts';
import type { ScaleListener } from '../branches/BranchTracks.tsx';
import { type Plot, xOf } from '../geometry.ts';
import { LazyAnnotationRow, LazyWorkloadChart, useHasAnnotations } from '../lazyRows.ts';
import { layoutMarkers, type MarkerLayout } from '../markerLayout.ts';
import { type Marker, violationMarkers, visibleMarkers } from '../markers.ts';
import { sliderProps, updateSliderValues } from '../slider.ts';
import { useScrubbing } from '../useScrubbing.tsx';
import { useWheelZoom } from '../useWheelZoom.ts';
import { ChartA11y } from './ChartA11y.tsx';
import { type ChartScale, chartScaleOf, updateSpan, zoomBy } from './chartScale.ts';
import { disclosedFrame, disclosedSummary } from './disclosedSummary.ts';
import { type ChartLayout, layoutChart } from './layoutChart.ts';
import { paintChart } from './paintChart.ts';
import styles from './TimelineChart.module.css';

/** Lazy-loaded with the second branch. */
const Tracks = lazyComponent(
  () => import('../branches/BranchTracks.tsx').then((module) => module.BranchTracks),
  () => undefined,
);

/** While the run grows, the chart is laid out again once its end has moved this far, px. */
const MIN_GROWTH_PX = 1;

/** The scale and the end of the run that the panes of a comparison share, and the moment at which they first differ. */
export interface SharedAxis {
  readonly scale: ChartScale;
  readonly end: number;
  readonly marker: Marker | undefined;
  /** Is called when one chart has changed the scale, so that the other is repainted. */
  readonly onZoom: () => void;
}

interface TimelineChartProps {
  /**
   * `view` fills its box above the scrubber, and `pane` a box in a comparison. The others take the scrubber's place, and have a
   * height of their own. `compact` leaves the most room to other regions.
   */
  readonly form: 'view' | 'pane' | 'phone' | 'block' | 'compact';
  readonly sharedAxis?: SharedAxis;
  readonly children?: ReactNode;
}

export function TimelineChart({ form, sharedAxis, children }: TimelineChartProps) {
  const messages = useMessages();
  const run = useRun();
  const { scheduler, tokens } = useApp();
  const disclosure = useDisclosure();
  const { future, switches } = disclosure;
  const scale = sharedAxis?.scale ?? chartScaleOf(run.recording());
  const frameOf = (shown: Run) => disclosedFrame(shown, disclosure);
  const endOf = (shown: Run) => sharedAxis?.end ?? frameOf(shown).time;
  const memberCount = useRunState(() => frameOf(run).members.length);
  const replacesScrubber = form !== 'view' && form !== 'pane';
  const hasBranches = useBranchCount() !== undefined && future;
  const hasAnnotations = useHasAnnotations() && form !== 'pane';
  const hasWorkload = useRunState(() => run.timeline().workload !== undefined) && replacesScrubber;
  const missingPercent = useRunState((state) => state.missing?.percent);
  const found = useRunState((state) => state.violations);
  const violations = useMemo(() => violationMarkers(messages, found, switches), [messages, found, switches]);

  const slider = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useCanvasSize(canvas);
  const plot = useRef<Plot>({ from: 0, to: 1, left: 0, right: 1 });
  const placeAnnotations = useRef<(plot: Plot) => void>(undefined);
  const paintWorkload = useRef<(plot: Plot) => void>(undefined);
  const placeBranches = useRef<ScaleListener>(undefined);
  const cachedLayout = useMemo(() => createLatestCache<ChartLayout>(), []);
  const cachedMarkers = useMemo(() => createLatestCache<MarkerLayout>(), []);
  const painted = useRef<readonly unknown[]>([]);
  const scrubbing = useScrubbing(canvas, plot, 0);
  useWheelZoom(slider, zoom);
  usePainter(draw);

  function zoom(factor: number): void {
    zoomBy(scale, factor, run.playhead(), endOf(run));
    scheduler.invalidate();
    sharedAxis?.onZoom();
  }

  function draw(shown: Run): void {
    const { width, height } = size.current;
    if (width === 0) return;
    const playhead = shown.playhead();
    const { time: until, clusterFacts, callIndex } = frameOf(shown);
    const span = updateSpan(scale, playhead, endOf(shown));
    const length = span.to - span.from;
    const { playing } = shown.state();
    // The span of the whole run grows by a share of its length, and a zoomed one moves by it.
    const pixels = scale.zoomed === undefined ? Math.log(length) * width : (span.to / length) * width;
    const growth = playing ? [Math.floor(pixels / MIN_GROWTH_PX), Math.floor((until / length) * width)] : [span.to, until];
    const content = [clusterFacts.periods, callIndex.count, shown.timeline().events, shown.timeline().segments.length];
    const zoomedLength = scale.zoomed && Math.round(length);
    const context = [shown, messages, disclosure, violations, sharedAxis, size.current, tokens.version()];
    const layout = cachedLayout([...context, ...content, ...growth, zoomedLength], () => {
      const summary = disclosedSummary(shown, disclosure);
      const notes = [...violations, ...(sharedAxis?.marker ? [sharedAxis.marker] : [])].filter(({ time }) => time <= until);
      const markers = visibleMarkers(messages, { bands: [], events: summary.otherActions }, notes, span);
      const font = { fontSize: tokens.px('--fs-0'), charWidth: tokens.fontWidthFactor() };
      const measure = (text: string, isBold: boolean) => textWidth(text, font, isBold ? 600 : 400);
      return layoutChart({ summary, markers, span, width, height, fontSize: font.fontSize, messages, measure });
    });
    plot.current = layout.plot;
    updateSliderValues(slider.current, shown, disclosure, messages);
    const playheadX = Math.round(Math.min(layout.plot.right, xOf(layout.plot, playhead)));
    // The rows that share the scale are lazy-loaded.
    const inputs = [layout, playheadX, placeAnnotations.current, paintWorkload.current, placeBranches.current];
    if (shallow(painted.current, inputs)) return;
    painted.current = inputs;
    const ctx = prepareCanvas(canvas.current, size.current);
    if (ctx === undefined) return;
    paintChart(ctx, layout, playheadX, tokens);
    scrubbing.onPaint(() =>
      cachedMarkers([layout], () => {
        const disclosed = violations.filter(({ time }) => time <= until);
        const markers = visibleMarkers(messages, disclosedTimeline(shown, disclosure), disclosed, layout.plot);
        return layoutMarkers(markers, layout.plot, undefined);
      }),
    );
    placeAnnotations.current?.(layout.plot);
    paintWorkload.current?.(layout.plot);
    placeBranches.current?.({ ...layout.plot, xOf: (time) => xOf(layout.plot, time) }, shown.live());
  }

  const lanes = { '--lanes': memberCount } as CSSProperties; // the type omits custom properties
  return (
    <section className={styles.chart} data-region={form === 'view' ? 'lanes' : 'timeline'} data-form={form} style={lanes}>
      {hasBranches && <Tracks onScale={placeBranches} tall={form === 'phone'} />}
      {hasAnnotations && <LazyAnnotationRow onPlot={placeAnnotations} asPins={false} />}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: `sliderProps` gives it its role */}
      <div
        ref={slider}
        className={styles.slider}
        {...sliderProps(form === 'view' ? messages.timeline.playhead : messages.chrome.timeline)}
        onDoubleClick={() => zoom(Number.POSITIVE_INFINITY)}
        {...scrubbing.props}
      >
        <canvas ref={canvas} className={styles.canvas} />
      </div>
      {scrubbing.tooltip}
      {replacesScrubber && missingPercent !== undefined && (
        <p className={styles.note}>{messages.persistence.restoringHistory(missingPercent)}</p>
      )}
      {hasWorkload && <LazyWorkloadChart onPlot={paintWorkload} />}
      <ChartA11y />
      {children}
    </section>
  );
}
