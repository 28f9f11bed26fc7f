/**
 * The visible part of a client history's chart. It is anchored to a time, because positions change whenever operations are loaded.
 */
import type { CompressedScale } from './compressedScale.ts';

export interface HistoryViewport {
  /** 1: every label fits into its bar. */
  readonly zoom: number;
  /** The time in the middle. Undefined: the viewport follows the playhead. */
  readonly centre: number | undefined;
}

/** The chart and the room for it, in ems. */
export interface ViewportBounds {
  readonly scale: CompressedScale;
  /** The visible width at zoom 1. */
  readonly width: number;
  /** There are operations beyond the loaded ones, so the chart can be panned past that end. */
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
}

/** Positions on the scale. */
export interface VisiblePart {
  readonly left: number;
  readonly width: number;
}

const MAX_ZOOM = 4;
/** Room on either side of the chart, as a share of the visible width. */
const MARGIN = 0.03;

/** The zoom at which all loaded operations are visible; at most 1. */
export function fittingZoom({ scale, width }: ViewportBounds): number {
  return Math.min(1, ((1 - 2 * MARGIN) * width) / Math.max(1, scale.length));
}

export function visiblePart({ zoom, centre }: HistoryViewport, bounds: ViewportBounds, playhead: number): VisiblePart {
  const { scale, hasEarlier, hasLater } = bounds;
  const width = bounds.width / zoom;
  const wanted = centre === undefined ? scale.positionOf(playhead) - (1 - MARGIN) * width : scale.positionOf(centre) - width / 2;
  const minLeft = -(hasEarlier ? 0.5 : MARGIN) * width;
  const maxLeft = scale.length - (hasLater ? 0.5 : 1 - MARGIN) * width;
  return { left: Math.max(minLeft, Math.min(maxLeft, wanted)), width };
}

/** @param fraction of the width; positive towards later times */
export function panViewport(
  { zoom }: HistoryViewport,
  { scale }: ViewportBounds,
  part: VisiblePart,
  fraction: number,
): HistoryViewport {
  return { zoom, centre: scale.timeAt(part.left + (0.5 + fraction) * part.width) };
}

/**
 * Multiplies the visible width by `factor`.
 *
 * @param pivot the position that stays in place. Undefined keeps the anchor, which is the middle or the playhead.
 */
export function zoomViewport(
  viewport: HistoryViewport,
  bounds: ViewportBounds,
  part: VisiblePart,
  factor: number,
  pivot: number | undefined,
): HistoryViewport {
  const zoom = Math.max(fittingZoom(bounds), Math.min(MAX_ZOOM, viewport.zoom / factor));
  if (pivot === undefined) return { ...viewport, zoom };
  return { zoom, centre: bounds.scale.timeAt(pivot + ((part.left + part.width / 2 - pivot) * viewport.zoom) / zoom) };
}

/** Scrolls as little as possible to show the positions `from` to `to`, or their beginning if they do not fit. */
export function revealPositions(
  viewport: HistoryViewport,
  bounds: ViewportBounds,
  part: VisiblePart,
  from: number,
  to: number,
): HistoryViewport {
  if (from >= part.left && to <= part.left + part.width) return viewport;
  const margin = MARGIN * part.width;
  const left = Math.min(from - margin, Math.max(part.left, to + margin - part.width));
  return panViewport(viewport, bounds, part, (left - part.left) / part.width);
}
