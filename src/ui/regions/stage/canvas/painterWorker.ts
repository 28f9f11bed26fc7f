/**
 * Worker entry that paints the stage's OffscreenCanvas in every animation frame during playback, however busy the main thread is.
 */
import { loadFontFaces, type WebFont } from '../../../core/fonts/loadFontFaces.ts';
import type { CanvasDelta, PaintOptions } from './canvasState.ts';
import { createPainter, type Paintable, type StagePainter } from './painter.ts';
import type { FlightLabel } from './paintLabels.ts';
import { createPlayheadInterpolator } from './playheadInterpolator.ts';

/** A message from the main thread. The first one transfers the canvas. */
export interface PainterUpdate {
  readonly canvas?: OffscreenCanvas;
  readonly options?: PaintOptions;
  readonly delta?: CanvasDelta;
  readonly labels?: readonly FlightLabel[];
  readonly time?: number;
  /** Whether playback is running. */
  readonly isPlaying?: boolean;
  /** The page's fonts. A worker has its own font set and must load them again. */
  readonly fonts?: readonly WebFont[];
}

/** A message to the main thread: 'ready' once, then the number of `PaintOptions` updates that have been painted. */
export type PainterReply = 'ready' | number;

/** The part of the worker's global scope that is used here. */
interface PainterScope {
  readonly fonts: FontFaceSet;
  postMessage(message: PainterReply): void;
  addEventListener(type: 'message', listener: (event: MessageEvent<PainterUpdate>) => void): void;
}

const scope = self as unknown as PainterScope; // the DOM library types `self` as a window
const interpolator = createPlayheadInterpolator();
let painter: StagePainter | undefined;
let options: PaintOptions | undefined;
let hasFonts = false;
/** Ids of the messages that the latest update has removed. */
let arrived: readonly number[] = [];
let isScheduled = false;
/** The virtual time last painted; undefined after an update that needs a repaint. */
let paintedTime: number | undefined;
/** Numbers of `PaintOptions` updates received, and acknowledged as painted. */
let optionsReceived = 0;
let optionsAcknowledged = 0;

scope.addEventListener('message', ({ data }) => {
  if (data.canvas !== undefined) painter = createPainter(data.canvas as unknown as Paintable); // its 2D context implements StagePen
  data.canvas?.addEventListener('contextrestored', scheduleRepaint);
  if (data.options !== undefined) {
    options = data.options;
    painter?.setOptions(hasFonts ? options : withInterimFonts(options));
    optionsReceived++;
  }
  if (data.time !== undefined) {
    // The interpolated playhead lags by one update, so messages that have arrived stay for that long.
    const { changed = [], removed = [] } = data.delta?.flights ?? {};
    const isLagging = data.isPlaying === true && data.options === undefined;
    painter?.update({ ...data.delta, flights: { changed, removed: isLagging ? arrived : [...arrived, ...removed] } });
    arrived = isLagging ? removed : [];
  }
  if (data.fonts !== undefined) void loadFonts(data.fonts);
  if (data.labels !== undefined) painter?.setLabels(data.labels);
  if (data.time !== undefined) interpolator.update(data.time, performance.now(), data.isPlaying ?? false);
  if (data.options !== undefined || data.delta !== undefined || data.labels !== undefined) paintedTime = undefined;
  scheduleDraw();
});
scope.postMessage('ready');

/** Coalesces updates into one animation frame. */
function scheduleDraw(): void {
  if (isScheduled) return;
  isScheduled = true;
  requestAnimationFrame(draw);
}

/** Paints even if the time is the same. */
function scheduleRepaint(): void {
  paintedTime = undefined;
  scheduleDraw();
}

function draw(): void {
  isScheduled = false;
  const now = performance.now();
  const time = interpolator.at(now);
  if (time !== paintedTime) painter?.paint(time);
  paintedTime = time;
  if (optionsAcknowledged !== optionsReceived) {
    const painted = optionsReceived;
    optionsAcknowledged = optionsReceived;
    // The painted picture is on screen by the next animation frame.
    requestAnimationFrame(() => scope.postMessage(painted));
  }
  if (interpolator.isMoving(now)) scheduleDraw();
}

async function loadFonts(fonts: readonly WebFont[]): Promise<void> {
  await loadFontFaces(scope.fonts, fonts);
  hasFonts = true;
  if (options !== undefined) painter?.setOptions(options);
  scheduleRepaint();
}

/**
 * In a worker, Chromium resolves a list of font families only once, even if one of them loads later. Until the fonts have loaded,
 * the lists therefore end in one more fallback, which makes them other lists.
 */
function withInterimFonts({ colours, ...rest }: PaintOptions): PaintOptions {
  return { ...rest, colours: { ...colours, ui: `${colours.ui}, serif`, mono: `${colours.mono}, serif` } };
}
