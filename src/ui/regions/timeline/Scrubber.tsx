/** The scrubber: a canvas that acts as a slider for seeking and zooming, with a text version for screen readers. */

import { memo, useMemo, useRef } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Run } from '../../../workers/index.ts';
import { IconButton } from '../../components/Button.tsx';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { disclosedTimeline, useDisclosure } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { textWidth } from '../../core/format/textWidth.ts';
import { useArrangement, usePainter, useRun, useRunState, useRuns } from '../../core/hooks.ts';
import { useKeptField } from '../../core/keptState.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { prepareCanvas } from '../../core/rendering/prepareCanvas.ts';
import { useCanvasSize } from '../../core/size/useCanvasSize.ts';
import { canAnnotate } from '../../core/stores/runs.ts';
import { MIN_SPAN, type Plot, RIGHT_MARGIN, type Span, spanFor } from './geometry.ts';
import { LazyAnnotationRow, LazyWorkloadChart, useHasAnnotations } from './lazyRows.ts';
import { createMarkerRow } from './markerRow.ts';
import { violationMarkers } from './markers.ts';
import { paintScrubber } from './paint.ts';
import { LABELS_BOTTOM } from './paintMarkers.ts';
import styles from './Scrubber.module.css';
import type { ScrubberView } from './scrubberView.ts';
import { sliderProps, updateSliderValues } from './slider.ts';
import { EventsA11y, MemberRolesA11y } from './TimelineA11y.tsx';
import { useScrubbing } from './useScrubbing.tsx';
import { useWheelZoom } from './useWheelZoom.ts';

/** The room on the left for the button that adds an annotation, px. Must match the stylesheet. */
const BUTTON_WIDTH = 36;
const SECOND = 1_000_000;
const MINUTE = 60 * SECOND;
/** Smaller movements do not trigger a repaint, px. */
const MIN_REPAINT_PX = 1;

interface ScrubberProps {
  readonly hidesAnnotations?: boolean;
  /** Shows only this excerpt of the run. */
  readonly excerpt?: Span;
}

export const Scrubber = memo(function Scrubber({ hidesAnnotations = false, excerpt }: ScrubberProps) {
  const { titleOf } = useKeyHints();
  const messages = useMessages();
  const run = useRun();
  const { actions, scheduler, tokens } = useApp();
  const isProjected = useArrangement((shown) => shown.isProjected);
  const offersNote = useRuns(canAnnotate) && !isProjected;
  const marks = useRunState((state) => state.annotations.marks);
  const hasAnnotations = useHasAnnotations() && !hidesAnnotations;
  const placeAnnotations = useRef<(plot: Plot) => void>(undefined);
  const missing = useRunState((state) => state.missing);
  const slider = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useCanvasSize(canvas);
  const span = useRef<Span>(undefined);
  /** The length of the span that the user has chosen, virtual µs. */
  const zoom = useRef<number>(undefined);
  useKeptField('scrubber.zoom', zoom, 'current');
  const plot = useRef<Plot>({ from: 0, to: 1, left: 0, right: 1 });
  const markerRowOf = useMemo(() => createMarkerRow(tokens), [tokens]);
  const last = useRef<PaintState | undefined>(undefined);
  const scrubbing = useScrubbing(canvas, plot, LABELS_BOTTOM, tokens.scale);
  const disclosure = useDisclosure();
  const { future, switches } = disclosure;
  const hasChart = useRunState(() => run.timeline().workload !== undefined);
  const paintChart = useRef<(plot: Plot) => void>(undefined);
  const found = useRunState((state) => state.violations);
  const violations = useMemo(() => violationMarkers(messages, found, switches), [messages, found, switches]);

  usePainter(draw);

  function draw(shown: Run): void {
    const { width, height } = size.current;
    if (width === 0) return;
    const playhead = shown.playhead();
    const { live } = shown.timeline();
    span.current = excerpt ?? spanFor(playhead, live, zoom.current, span.current);
    // The span's margin alone can be too narrow for the playhead's time, which would then hide the newest label.
    const timeWidth = (live < MINUTE ? 5 : 6.8) * tokens.px('--fs-0');
    const scale = tokens.scale();
    const right = Math.min(width, (width - timeWidth) / (1 - RIGHT_MARGIN));
    // Once the span scrolls, the label of what lies before it keeps its room, so that the scale does not change during a drag.
    const scrolls = excerpt === undefined && (span.current.from > 0 || span.current.to < live);
    const font = { fontSize: tokens.px('--fs-0'), charWidth: tokens.fontWidthFactor() };
    const left = BUTTON_WIDTH * scale + (scrolls ? textWidth(messages.chrome.beforeScrubber(100 * MINUTE), font, 400) : 0);
    plot.current = { ...span.current, left, right };
    const { playing } = shown.state();
    const timeText = formatPlayhead(playhead, playing ? 1 : 3);
    // Each render has its own `draw`. The rows that share the scale are lazy-loaded.
    const rows = [placeAnnotations.current, paintChart.current];
    const inputs = [draw, shown.discreteFrame(), timeText, playing || live, size.current, tokens.version(), ...rows];
    const paintState: PaintState = { playhead, span: span.current, inputs };
    const before = last.current;
    if (before && shallow(before.inputs, inputs) && movementPx(before, paintState, plot.current) < MIN_REPAINT_PX) return;
    last.current = paintState;
    const ctx = prepareCanvas(canvas.current, size.current);
    if (ctx === undefined) return;
    // The painter works at scale 1, and the canvas enlarges its drawing.
    ctx.scale(scale, scale);
    const view: ScrubberView = {
      pins: hasAnnotations ? marks.map(({ at }) => at) : [],
      wholeTimeline: shown.timeline(),
      timeline: disclosedTimeline(shown, disclosure),
      violations: violations.filter(({ time }) => future || time <= playhead),
      playhead,
      timeText,
      missing,
      plot: { ...span.current, left: left / scale, right: right / scale },
      before:
        scrolls && span.current.from > 0
          ? { text: messages.chrome.beforeScrubber(Math.max(SECOND, span.current.from)), x: BUTTON_WIDTH }
          : undefined,
      width: width / scale,
      height: height / scale,
      messages,
    };
    const row = markerRowOf(ctx, view);
    paintScrubber(ctx, view, row, tokens);
    scrubbing.onPaint(() => row);
    placeAnnotations.current?.(plot.current);
    paintChart.current?.(plot.current);
    updateSliderValues(slider.current, shown, disclosure, messages);
  }

  useWheelZoom(slider, (factor) => {
    const length = plot.current.to - plot.current.from;
    const longest = Math.max(12 * SECOND, run.live() * 1.1);
    zoom.current = Math.min(longest, Math.max(MIN_SPAN, length * factor));
    if (zoom.current === longest) zoom.current = undefined;
  });

  return (
    <footer className={styles.bar} data-region="timeline" data-form="scrubber">
      <RegionHeading region="timeline" />
      {offersNote && (
        <IconButton
          icon="mark"
          className={styles.annotate}
          kind="quiet"
          data-action="mark"
          label={messages.persistence.addAnnotation}
          title={titleOf(messages.persistence.addAnnotation, 'M')}
          onClick={() => {
            actions.editAnnotation();
            scheduler.wake();
          }}
        />
      )}
      {hasAnnotations && <LazyAnnotationRow onPlot={placeAnnotations} asPins />}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: `sliderProps` gives it its role */}
      <div
        ref={slider}
        className={styles.slider}
        {...sliderProps(messages.chrome.timeline)}
        onDoubleClick={() => {
          zoom.current = undefined;
          scheduler.invalidate();
        }}
        {...scrubbing.props}
      >
        <canvas ref={canvas} className={styles.canvas} />
      </div>
      {scrubbing.tooltip}
      {hasChart && <LazyWorkloadChart onPlot={paintChart} />}
      <MemberRolesA11y />
      <EventsA11y />
    </footer>
  );
});

/** The playhead and visible span of a paint. */
interface PaintState {
  readonly playhead: number;
  readonly span: Span;
  /** Everything else that the picture depends on. */
  readonly inputs: readonly unknown[];
}

/** Seconds, rounded down. After the first minute it has the clock's form, as the times in the list of changes do. */
function formatPlayhead(time: number, digits: number): string {
  if (time >= MINUTE) return formatClock(time).replace(/\d{3}$/, (decimals) => decimals.slice(0, digits));
  return (Math.floor(time / 10 ** (6 - digits)) / 10 ** digits).toFixed(digits);
}

/** The largest movement of the playhead or either end of the span between two paints, px. */
function movementPx(a: PaintState, b: PaintState, { from, to, left, right }: Plot): number {
  const movement = Math.max(
    Math.abs(a.playhead - b.playhead),
    Math.abs(a.span.from - b.span.from),
    Math.abs(a.span.to - b.span.to),
  );
  return (movement / (to - from)) * (right - left);
}
