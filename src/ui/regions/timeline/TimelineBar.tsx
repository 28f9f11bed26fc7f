/** The timeline of the run: a canvas that acts as a slider for seeking and zooming, with a text version for screen readers. */

import { memo, useEffect, useMemo, useRef } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { bandLeaderAt } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { IconButton } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { disclosedTimeline, useDisclosure } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import {
  useActivity,
  useArrangement,
  useBranchCount,
  useFrame,
  usePainter,
  useRun,
  useRunState,
  useRuns,
} from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { prepareCanvas } from '../../core/rendering/prepareCanvas.ts';
import { canAnnotate } from '../../core/stores/runs.ts';
import { useCanvasSize } from '../../core/useCanvasSize.ts';
import type { ScaleListener } from './branches/BranchTracks.tsx';
import { MIN_SPAN, type Plot, RIGHT_MARGIN, type Span, spanFor, xOf } from './geometry.ts';
import { createMarkerRow } from './markerRow.ts';
import { violationMarkers } from './markers.ts';
import { paintTimeline } from './paint.ts';
import { LABELS_BOTTOM } from './paintMarkers.ts';
import { TimelineA11y } from './TimelineA11y.tsx';
import styles from './TimelineBar.module.css';
import { useTimelineScale } from './timelineScale.tsx';
import type { TimelineForm, TimelineView } from './timelineView.ts';
import { useScrubbing } from './useScrubbing.tsx';

/** Lazy-loaded with the first annotation. */
const LazyAnnotationRow = lazyComponent(
  () => import('./AnnotationRow.tsx').then((module) => module.AnnotationRow),
  () => undefined,
);
/** Lazy-loaded with the second branch. */
const Tracks = lazyComponent(
  () => import('./branches/BranchTracks.tsx').then((module) => module.BranchTracks),
  () => undefined,
);

/** Lazy-loaded with the first workload. */
const LazyWorkloadChart = lazyComponent(
  () => import('./WorkloadChart.tsx').then((module) => module.WorkloadChart),
  () => undefined,
);

/** Width of the column of member names, px. Must match the stylesheet. */
const NAMES_WIDTH = 36;
const SECOND = 1_000_000;
/** Smaller movements do not trigger a repaint, px. */
const MIN_REPAINT_PX = 1;

interface TimelineBarProps {
  readonly form?: TimelineForm;
  readonly hidesAnnotations?: boolean;
  /** Shows only this excerpt of the run. */
  readonly excerpt?: Span;
  /** Omits the button that adds an annotation. */
  readonly isReadOnly?: boolean;
}

export const TimelineBar = memo(function TimelineBar({
  form = 'full',
  hidesAnnotations = false,
  excerpt,
  isReadOnly,
}: TimelineBarProps) {
  const tall = form === 'tall';
  const messages = useMessages();
  const run = useRun();
  const { actions, scheduler, tokens } = useApp();
  // A lesson presents its annotations step by step, so the timeline must not reveal them.
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const isProjected = useArrangement((shown) => shown.isProjected);
  // Where the console separates the lanes from the scrubber, they need labels of their own.
  const paintedForm = useArrangement(({ desktop }) => (form === 'lanes' && desktop.grid === 'columns' ? 'full' : form));
  const offersNote = useRuns(canAnnotate) && !isReadOnly && !isProjected;
  const marks = useRunState((state) => state.annotations.marks);
  const hasAnnotations = marks.length > 0 && !isInLesson && !isProjected && !hidesAnnotations;
  const placeAnnotations = useRef<(plot: Plot) => void>(undefined);
  const names = useFrame((frame) => frame.members.map((member) => member.name), shallow);
  const missing = useRunState((state) => state.missing);
  const slider = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useCanvasSize(canvas);
  const { span, zoom } = useTimelineScale();
  const plot = useRef<Plot>({ from: 0, to: 1, left: 0, right: 1 });
  const markerRowOf = useMemo(() => createMarkerRow(tokens), [tokens]);
  const last = useRef<PaintState | undefined>(undefined);
  const scrubbing = useScrubbing(canvas, plot, paintedForm === 'lanes' ? 0 : LABELS_BOTTOM);
  const disclosure = useDisclosure();
  const { future, switches } = disclosure;
  const hasBranches = useBranchCount() !== undefined && future && form !== 'scrubber';
  const hasChart = useRunState(() => run.timeline().workload !== undefined) && form !== 'lanes' && excerpt === undefined;
  const paintChart = useRef<(plot: Plot) => void>(undefined);
  const onScale = useRef<ScaleListener>(undefined);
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
    const timeWidth = (live < 100 * SECOND ? 5 : 6.25) * tokens.px('--fs-0');
    const right = Math.min(width, (width - timeWidth) / (1 - RIGHT_MARGIN));
    plot.current = { ...span.current, left: NAMES_WIDTH, right };
    const { playing } = shown.state();
    const timeText = formatPlayhead(playhead, playing ? 1 : 3);
    // Each render has its own `draw`. The rows that share the scale are lazy-loaded.
    const rows = [placeAnnotations.current, paintChart.current, onScale.current];
    const inputs = [draw, shown.discreteFrame(), timeText, playing || live, size.current, tokens.version(), ...rows];
    const paintState: PaintState = { playhead, span: span.current, inputs };
    const before = last.current;
    if (before && shallow(before.inputs, inputs) && movementPx(before, paintState, plot.current) < MIN_REPAINT_PX) return;
    last.current = paintState;
    const ctx = prepareCanvas(canvas.current, size.current);
    if (ctx === undefined) return;
    const view: TimelineView = {
      form: paintedForm,
      pins: form === 'scrubber' && hasAnnotations ? marks.map(({ at }) => at) : [],
      wholeTimeline: shown.timeline(),
      timeline: disclosedTimeline(shown, disclosure),
      violations: violations.filter(({ time }) => future || time <= playhead),
      names,
      playhead,
      timeText,
      missing,
      plot: plot.current,
      width,
      height,
      messages,
    };
    const row = markerRowOf(ctx, view);
    paintTimeline(ctx, view, row, tokens);
    scrubbing.onPaint(row);
    placeAnnotations.current?.(plot.current);
    paintChart.current?.(plot.current);
    onScale.current?.({ ...plot.current, xOf: (time) => xOf(plot.current, time) }, live);
    if (form !== 'lanes') updateAriaValues(slider.current, playhead, live);
  }

  // React's wheel listener is passive and cannot prevent the page from zooming.
  useEffect(() => {
    const element = slider.current;
    if (element === null) return;
    const onWheel = (event: WheelEvent) => {
      event.preventDefault();
      const length = plot.current.to - plot.current.from;
      const longest = Math.max(12 * SECOND, run.live() * 1.1);
      zoom.current = Math.min(longest, Math.max(MIN_SPAN, length * Math.exp(event.deltaY * 0.0015)));
      if (zoom.current === longest) zoom.current = undefined;
      scheduler.invalidate();
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [run, scheduler, zoom]);

  const rows = { '--lanes': names.length } as React.CSSProperties; // the type omits custom properties
  // The lanes stand above the scrubber, which is their slider for keyboards and screen readers.
  const isLanes = form === 'lanes';
  const Root = isLanes ? 'div' : 'footer';
  const sliderProps = {
    role: 'slider',
    tabIndex: 0,
    'aria-label': messages.chrome.timeline,
    'aria-orientation': 'horizontal',
    'aria-valuemin': 0,
    'aria-valuenow': 0,
  } as const;
  return (
    <Root
      className={styles.bar}
      data-region={isLanes ? 'lanes' : 'timeline'}
      data-form={form}
      data-many={names.length > 5 || undefined}
      style={rows}
    >
      {hasBranches && <Tracks onScale={onScale} tall={tall} />}
      {!tall && !isLanes && offersNote && (
        <IconButton
          icon="mark"
          className={styles.annotate}
          kind="quiet"
          data-action="mark"
          label={messages.persistence.addAnnotation}
          title={`${messages.persistence.addAnnotation} (M)`}
          onClick={() => {
            actions.editAnnotation();
            scheduler.wake();
          }}
        />
      )}
      {hasAnnotations && <LazyAnnotationRow onPlot={placeAnnotations} asPins={form === 'scrubber'} />}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it is a slider, or repeats the one below it */}
      <div
        ref={slider}
        className={styles.slider}
        {...(isLanes ? {} : sliderProps)}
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
      {!isLanes && <TimelineA11y seek={tall ? scrubbing.seekBefore : undefined} />}
    </Root>
  );

  /** Writes the slider's ARIA values directly to the DOM, and only when they may have changed. */
  function updateAriaValues(element: HTMLElement | null, playhead: number, live: number): void {
    if (element === null) return;
    const { revision, playing } = run.state();
    const stamp = `${revision} ${future} ${missing?.percent} ${playing ? '' : playhead} ${messages.chrome.timeline}`;
    if (element.dataset.stamp === stamp) return;
    element.dataset.stamp = stamp;
    const band = disclosedTimeline(run, disclosure).bands.findLast((candidate) => candidate.from <= playhead);
    const text = band === undefined ? '' : messages.chrome.band(band.term, names[bandLeaderAt(band, playhead) - 1] ?? '');
    element.setAttribute('aria-valuemin', String(Math.round((missing?.until ?? 0) / 1000)));
    element.setAttribute('aria-valuemax', String(Math.round(live / 1000)));
    element.setAttribute('aria-valuenow', String(Math.round(playhead / 1000)));
    element.setAttribute('aria-valuetext', messages.chrome.timelineValue(formatClock(playhead), text));
  }
});

/** The playhead and visible span of a paint. */
interface PaintState {
  readonly playhead: number;
  readonly span: Span;
  /** Everything else that the picture depends on. */
  readonly inputs: readonly unknown[];
}

/** Seconds, rounded down. */
function formatPlayhead(time: number, digits: number): string {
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
