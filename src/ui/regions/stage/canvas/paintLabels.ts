/** Paints the labels of messages, which `../flightLabels` has placed. */
import { clamp } from '../../../../base/index.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { along, type Box, type Point, type Rect, type Segment } from '../geometry/primitives.ts';
import { box, line, type Pen } from './glyphShapes.ts';

/** The label's top left corner at a virtual time. */
interface LabelStop extends Point {
  readonly time: number;
}

/** It moves evenly from `start` to `end`, and stands still before and after. */
export interface FlightLabel extends Box {
  /** Id of the message that carries it. */
  readonly flight: number;
  /** The name, and its detail and note if it has them; each one row high, and relative to the label. */
  readonly parts: readonly (Omit<Rect, 'height'> & { readonly text: string; readonly isDetail?: boolean })[];
  /** Set if the detail is a log entry, which is drawn like its cell. */
  readonly entryTerm: number | undefined;
  readonly start: LabelStop;
  readonly end: LabelStop;
}

export interface LabelColours {
  hue(term: number): string;
  fill(term: number): string;
  readonly onFill: string;
  readonly foreground: string;
  readonly background: string;
  readonly ui: string;
}

export function labelRowHeight({ fontSize }: Pick<StageLayout, 'fontSize'>): number {
  return Math.ceil(fontSize * 1.4);
}

export function labelRectAt({ start, end, width, height }: FlightLabel, time: number): Rect {
  const fraction = Math.max(0, Math.min(1, (time - start.time) / Math.max(1, end.time - start.time)));
  return { ...along({ from: start, to: end }, fraction), width, height };
}

/** A line from a label to its mark, which is painted over its end. */
export function leaderLine({ x, y, width, height }: Rect, mark: Point): Segment {
  return { from: mark, to: { x: clamp(mark.x, x + 4, x + width - 4), y: clamp(mark.y, y + 4, y + height - 4) } };
}

export function paintLeaderLine(pen: Pen, rect: Rect, mark: Point, colour: string): void {
  const { from, to } = leaderLine(rect, mark);
  pen.strokeStyle = colour;
  pen.lineWidth = 1.5;
  line(pen, [from.x, from.y], [to.x, to.y]);
}

/** @param term that of its message */
export function paintLabel(
  pen: Pen,
  label: FlightLabel,
  rect: Rect,
  term: number,
  layout: StageLayout,
  colours: LabelColours,
): void {
  const height = labelRowHeight(layout);
  const paintBox = (area: Rect, fill: string, stroke: string) => {
    pen.save();
    pen.translate(area.x + area.width / 2, area.y + area.height / 2);
    box(pen, area.width / 2, area.height / 2);
    pen.fillStyle = fill;
    pen.fill();
    pen.strokeStyle = stroke;
    pen.lineWidth = 1.5;
    pen.stroke();
    pen.restore();
  };
  paintBox(rect, colours.background, colours.hue(term));
  pen.font = `600 ${layout.fontSize}px ${colours.ui}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  for (const [i, { text, x, y, width, isDetail = i > 0 }] of label.parts.entries()) {
    const area = { x: rect.x + x, y: rect.y + y, width, height };
    const entryTerm = isDetail ? label.entryTerm : undefined;
    if (entryTerm !== undefined) paintBox(area, colours.fill(entryTerm), colours.hue(entryTerm));
    pen.fillStyle = entryTerm === undefined ? colours.foreground : colours.onFill;
    pen.fillText(text, area.x + width / 2, area.y + height / 2 + 0.5, width - 2);
  }
}
