/**
 * Paints in-flight messages and timer rings on the stage's canvas, as a pure function of frame, playhead and layout.
 */

import { type Flight, isCut } from '../../../../view/index.ts';
import type { Barrier } from '../geometry/divideStage.ts';
import { type FlightPosition, flightPosition, queueOf } from '../geometry/flightPosition.ts';
import { linkSegment, type StageLayout } from '../geometry/layout.ts';
import { along, type Point, type Rect } from '../geometry/primitives.ts';
import type { CanvasState, StageColours } from './canvasState.ts';
import type { Pen } from './glyphShapes.ts';
import {
  drawCountPill,
  drawFaultBadge,
  drawHalo,
  drawMark,
  drawSlash,
  faultBadgeOf,
  type MarkStyle,
  markOf,
  markSize,
} from './messageMarks.ts';
import { type FlightLabel, labelRectAt, paintLabel, paintLeaderLine } from './paintLabels.ts';
import { paintRings } from './timerRings.ts';

/** The 2D context of the stage's canvas. */
export type StagePen = Pen & Pick<CanvasRenderingContext2D, 'setTransform' | 'clearRect' | 'fillRect'>;

export interface StagePalette extends Omit<StageColours, 'hues' | 'fills' | 'shaded'> {
  /** Stroke and fill colours of a term. */
  hue(term: number): string;
  fill(term: number): string;
}

export interface StageScene {
  readonly state: CanvasState;
  readonly time: number;
  readonly layout: StageLayout;
  readonly barriers: readonly Barrier[];
  readonly palette: StagePalette;
  readonly labels: readonly FlightLabel[];
  /** Id of the highlighted message; 0 = none. */
  readonly highlighted: number;
  /** Background colour at a point: the stage's, or the shading of an island without a quorum. */
  backgroundAt(point: Point): string;
}

/** Above this many messages of one lane (sender, receiver, kind and term), they become dots and a pill shows their count. */
export const MAX_GLYPHS_PER_LANE = 6;
/** Above this many messages in total, all are drawn as dots. */
export const MAX_GLYPHS = 300;

export function paintStage(pen: StagePen, scene: StageScene): void {
  const { state, time, layout, palette } = scene;
  paintRings(pen, state.rings, time, layout, palette);
  const labels = scene.labels.flatMap((label) => {
    const flight = state.flights.find(({ id }) => id === label.flight);
    const mark = flight && flightPosition(flight, time, layout, scene.barriers, true);
    return flight === undefined || mark === undefined ? [] : { label, mark, term: flight.term, rect: labelRectAt(label, time) };
  });
  for (const { rect, mark, term } of labels) paintLeaderLine(pen, rect, mark, palette.hue(term));
  paintFlights(pen, scene);
  for (const { label, rect, term } of labels) paintLabel(pen, label, rect, term, layout, palette);
}

/** Paints the messages between members. */
function paintFlights(pen: StagePen, scene: StageScene): void {
  const { state, layout, barriers } = scene;
  const placed: { readonly flight: Flight; readonly at: FlightPosition }[] = [];
  /** The messages that wait at the same point of a link are drawn as the oldest, with their count. */
  const queues = new Map<string, { readonly flight: Flight; readonly at: FlightPosition; count: number }>();
  for (const flight of state.flights) {
    const at = flightPosition(flight, scene.time, layout, barriers, isLossExplained(state, flight));
    if (at === undefined) continue;
    if (faultBadgeOf(flight) === 'held' && scene.time >= (flight.course?.until ?? 0)) {
      const point = `${flight.from}>${flight.to} ${flight.course?.end}`;
      const queue = queues.get(point) ?? { flight, at, count: 0 };
      queue.count++;
      queues.set(point, queue);
    } else placed.push({ flight, at });
  }
  for (const { flight, at, count } of queues.values()) {
    paintFlight(pen, scene, flight, at);
    const [, place] = queueOf(flight, layout) ?? [];
    if (count > 1 && place !== undefined) paintCount(pen, scene, place, count);
  }
  if (placed.length > MAX_GLYPHS) {
    for (const { flight, at } of placed) paintDot(pen, scene, flight, at, 5);
    return;
  }
  const lanes = countByLane(placed.map(({ flight }) => flight));
  const pills = new Map<string, Pill[]>();
  const shown = new Set<string>();
  for (const { flight, at } of placed) {
    const lane = laneOf(flight);
    const count = lanes.get(lane) ?? 0;
    if (count <= MAX_GLYPHS_PER_LANE || at.fate === 'dead') {
      paintFlight(pen, scene, flight, at);
      continue;
    }
    paintDot(pen, scene, flight, at, 0);
    if (shown.has(lane)) continue;
    shown.add(lane);
    const link = flight.from < flight.to ? `${flight.from}-${flight.to}` : `${flight.to}-${flight.from}`;
    pills.set(link, [...(pills.get(link) ?? []), { flight, heading: at, count, lane }]);
  }
  for (const list of pills.values()) {
    // Pills are sorted by lane, so that a pill does not move when another message is sent.
    const first = list[0];
    if (first === undefined) continue;
    const { from, to } = linkSegment(layout, first.flight.from, first.flight.to);
    const maxPills = Math.max(1, Math.floor(Math.hypot(to.x - from.x, to.y - from.y) / (72 * layout.scale)));
    const visible = list.sort((a, b) => b.count - a.count).slice(0, maxPills);
    visible.sort((a, b) => (a.lane < b.lane ? -1 : 1));
    visible.forEach((pill, i) => {
      paintPill(pen, scene, pill, (i + 1) / (visible.length + 1));
    });
  }
}

interface Pill {
  readonly flight: Flight;
  readonly heading: FlightPosition;
  readonly count: number;
  readonly lane: string;
}

/** Counts the messages in each lane. */
function countByLane(flights: readonly Flight[]): ReadonlyMap<string, number> {
  const lanes = new Map<string, number>();
  for (const flight of flights) lanes.set(laneOf(flight), (lanes.get(laneOf(flight)) ?? 0) + 1);
  return lanes;
}

function laneOf(flight: Flight): string {
  return `${flight.from}>${flight.to}|${flight.kind}|${flight.term}`;
}

/** Whether a cut link or a crashed receiver already shows why the message will be lost. */
function isLossExplained(state: CanvasState, flight: Flight): boolean {
  return isCut(state, flight.from, flight.to) || state.members[flight.to - 1]?.health !== 'up';
}

function markStyleAt({ palette, backgroundAt }: StageScene, flight: Flight, at: Point): MarkStyle {
  // An entry has the colour of its cell, which may be from an earlier term.
  const term = (flight.kind === 'append' && flight.entryTerm) || flight.term;
  return { colour: palette.hue(term), fill: palette.fill(term), background: backgroundAt(at) };
}

function paintFlight(pen: StagePen, scene: StageScene, flight: Flight, at: FlightPosition): void {
  const mark = markOf(flight);
  const size = markSize(mark, scene.layout.glyph);
  const style = markStyleAt(scene, flight, at);
  pen.save();
  pen.translate(at.x, at.y);
  pen.globalAlpha = at.opacity;
  drawMark(pen, mark, size, at, style);
  if (at.fate === 'doomed') drawHalo(pen, size, scene.palette.fault);
  if (at.fate === 'dead') drawSlash(pen, size, scene.palette.fault, style.background);
  const badge = faultBadgeOf(flight);
  if (badge !== undefined) drawFaultBadge(pen, badge, scene.layout.glyph, scene.palette.fault, style.background);
  if (scene.highlighted === flight.id) {
    pen.beginPath();
    pen.arc(0, 0, scene.layout.glyph * 0.68, 0, 2 * Math.PI);
    pen.strokeStyle = scene.palette.foreground;
    pen.lineWidth = 2;
    pen.stroke();
  }
  pen.restore();
}

/** @param sideOffset offset to the right of the direction of travel, px, which separates the two directions */
function paintDot(pen: StagePen, scene: StageScene, flight: Flight, at: FlightPosition, sideOffset: number): void {
  pen.globalAlpha = at.opacity;
  pen.fillStyle = at.fate === 'dead' ? scene.palette.fault : scene.palette.hue(flight.term);
  pen.beginPath();
  pen.arc(at.x - at.dy * sideOffset, at.y + at.dx * sideOffset, 2.6, 0, 2 * Math.PI);
  pen.fill();
  pen.globalAlpha = 1;
}

/** Paints a lane's count at a fixed point of its link, `fraction` of the way from the member with the lower ordinal. */
function paintPill(pen: StagePen, scene: StageScene, { flight, heading, count }: Pill, fraction: number): void {
  const { from, to } = flight;
  const at = along(linkSegment(scene.layout, Math.min(from, to), Math.max(from, to)), fraction);
  pen.save();
  pen.translate(at.x, at.y);
  const style = { ...markStyleAt(scene, flight, at), text: scene.palette.foreground, mono: scene.palette.mono };
  drawCountPill(pen, markOf(flight), count, scene.layout.scale, heading, style);
  pen.restore();
}

function paintCount(pen: StagePen, scene: StageScene, { x, y, width, height }: Rect, count: number): void {
  // The background keeps a link from running through the number.
  pen.fillStyle = scene.backgroundAt({ x, y });
  pen.fillRect(x, y, width, height);
  pen.fillStyle = scene.palette.foreground;
  pen.font = `600 ${height}px ${scene.palette.mono}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  pen.fillText(`×${count}`, x + width / 2, y + height / 2, width);
}
