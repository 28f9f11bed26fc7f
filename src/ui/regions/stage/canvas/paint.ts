/**
 * Paints in-flight messages, client calls and timer rings on the stage's canvas, as a pure function of frame, playhead and layout.
 */
import { type Flight, isCut } from '../../../../view/index.ts';
import { type FlightPosition, flightPosition, placeWalls } from '../geometry/flightPosition.ts';
import { isPlaced, linkSegment, positionOf, type StageLayout } from '../geometry/layout.ts';
import { along, type Curve, curveUpTo, onCurve, type Point } from '../geometry/primitives.ts';
import type { CanvasCall, CanvasState, StageColours } from './canvasState.ts';
import { drawGlyphWithBackdrop, type GlyphCache, glyphSide } from './glyphCache.ts';
import type { Pen } from './glyphShapes.ts';
import {
  drawCountPill,
  drawFaultBadge,
  drawGlyph,
  drawHalo,
  drawSlash,
  faultBadgeOf,
  type GlyphKind,
  type GlyphStyle,
  glyphExtent,
  glyphKind,
} from './messageGlyphs.ts';
import { paintRings } from './timerRings.ts';

/** The 2D context of the stage's canvas. `drawImage` is optional because a context that records vector shapes has none. */
export type StagePen = Pen &
  Pick<CanvasRenderingContext2D, 'strokeText' | 'setTransform' | 'clearRect'> &
  Partial<Pick<CanvasRenderingContext2D, 'drawImage'>>;

export interface StagePalette extends Omit<StageColours, 'hues' | 'shaded'> {
  /** Colour of a term. */
  hue(term: number): string;
}

export interface StageScene {
  readonly state: CanvasState;
  readonly time: number;
  readonly layout: StageLayout;
  readonly palette: StagePalette;
  readonly glyphs: GlyphCache;
  /** Device pixels per px. */
  readonly scale: number;
  /** Id of the highlighted message; 0 = none. */
  readonly highlighted: number;
  /** Background colour at a point: the stage's, or the shading of an island without a quorum. */
  backgroundAt(point: Point): string;
}

/** Above this many messages of one lane (sender, receiver, kind and term), they become dots and a pill shows their count. */
export const MAX_GLYPHS_PER_LANE = 6;
/** Above this many messages in total, all are drawn as dots. */
export const MAX_GLYPHS = 300;
/** Length of a trail, px. */
const TRAIL = 28;

export function paintStage(pen: StagePen, scene: StageScene): void {
  paintRings(pen, scene.state.rings, scene.time, scene.layout, scene.palette);
  paintFlights(pen, scene);
  paintCalls(pen, scene);
}

/** Paints the messages between members. */
function paintFlights(pen: StagePen, scene: StageScene): void {
  const { state, layout } = scene;
  const walls = placeWalls(state.walls, layout);
  const placed: { readonly flight: Flight; readonly at: FlightPosition }[] = [];
  /** The messages that wait at the same point of a link are drawn as the oldest, with their count. */
  const queues = new Map<string, { readonly flight: Flight; readonly at: FlightPosition; count: number }>();
  for (const flight of state.flights) {
    const at = flightPosition(flight, scene.time, layout, walls, isLossExplained(state, flight));
    if (at === undefined) continue;
    if (faultBadgeOf(flight) === 'held' && scene.time >= (flight.course?.until ?? 0)) {
      const point = `${flight.from}>${flight.to} ${flight.course?.end}`;
      const queue = queues.get(point) ?? { flight, at: { ...at, travelled: 0 }, count: 0 };
      queue.count++;
      queues.set(point, queue);
    } else placed.push({ flight, at });
  }
  for (const { flight, at, count } of queues.values()) {
    paintFlight(pen, scene, flight, at);
    if (count > 1) paintCount(pen, scene, at, layout.glyph, count);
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
    pills.set(link, [...(pills.get(link) ?? []), { flight, count, lane }]);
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

function glyphStyleAt(scene: StageScene, colour: string, at: Point): GlyphStyle {
  return {
    colour,
    onColour: scene.palette.onTerm,
    background: scene.backgroundAt(at),
    text: scene.palette.foreground,
    mono: scene.palette.mono,
  };
}

function paintFlight(pen: StagePen, scene: StageScene, flight: Flight, at: FlightPosition): void {
  const kind = glyphKind(flight);
  const style = glyphStyleAt(scene, scene.palette.hue(flight.term), at);
  pen.save();
  pen.translate(at.x, at.y);
  pen.globalAlpha = at.opacity;
  const k = scene.layout.glyph / 24;
  if (at.fate !== 'dead') paintTrail(pen, at, (glyphExtent(kind) + 2) * k, style.colour, k);
  if (kind === 'snapshot') drawGlyph(pen, kind, scene.layout.glyph * 1.25, flight.index, style);
  else paintGlyph(pen, scene, kind, scene.layout.glyph, flight.count, style);
  if (at.fate === 'doomed') drawHalo(pen, kind, scene.layout.glyph, scene.palette.fault);
  if (at.fate === 'dead') drawSlash(pen, kind, scene.layout.glyph, scene.palette.fault, style.background);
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

/** The trail is limited to the distance travelled, so that it never reaches into the sender's ring. */
function paintTrail(pen: StagePen, at: FlightPosition, start: number, colour: string, k: number): void {
  const end = Math.min(start + TRAIL, at.travelled);
  if (end <= start + 1) return;
  pen.beginPath();
  pen.moveTo(-at.dx * start, -at.dy * start);
  pen.lineTo(-at.dx * end, -at.dy * end);
  pen.strokeStyle = colour;
  pen.lineWidth = Math.max(2.5, 2.6 * k);
  pen.lineCap = 'round';
  pen.stroke();
}

function paintGlyph(pen: StagePen, scene: StageScene, kind: GlyphKind, size: number, count: number, style: GlyphStyle): void {
  const bitmap = pen.drawImage && scene.glyphs.bitmap(kind, size, count, style, scene.scale);
  if (bitmap === undefined) drawGlyphWithBackdrop(pen, kind, size, count, style);
  else {
    const side = glyphSide(size);
    pen.drawImage?.(bitmap, -side / 2, -side / 2, side, side);
  }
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
function paintPill(pen: StagePen, scene: StageScene, { flight, count }: Pill, fraction: number): void {
  const { from, to } = flight;
  const at = along(linkSegment(scene.layout, Math.min(from, to), Math.max(from, to)), fraction);
  pen.save();
  pen.translate(at.x, at.y);
  drawCountPill(pen, glyphKind(flight), count, scene.layout.scale, glyphStyleAt(scene, scene.palette.hue(flight.term), at));
  pen.restore();
}

/** Position and kind of a call's glyph. */
export interface CallPosition {
  readonly kind: GlyphKind;
  readonly x: number;
  readonly y: number;
  /** Fraction of the path between the prompt and the glyph, 0 … 1. */
  readonly progress: number;
  /** The request waits at its member. */
  readonly isWaiting: boolean;
}

/** The path of client calls from the prompt to a member's ring. */
export function callPath(layout: StageLayout, member: number): Curve {
  const path = layout.callPaths[layout.members.indexOf(positionOf(layout, member))];
  if (path === undefined) throw new Error(`no way to member ${member}`);
  return path;
}

/**
 * Position of a call at `time`: travelling to the member, waiting there, or returning as a response. Undefined if nothing is
 * visible. An open watch is an eye glyph at its member, and each of its events is an eye that travels to the prompt.
 *
 * @param rank position among the calls that wait side by side at the same member: 0, 1, …
 */
export function callPosition(call: CanvasCall, time: number, layout: StageLayout, rank: number): CallPosition | undefined {
  if (!isPlaced(layout, call.member)) return undefined;
  const path = callPath(layout, call.member);
  if (time < call.sentAt) return undefined;
  const { answer } = call;
  if (answer !== undefined && time >= answer.sentAt && time <= answer.arrivesAt) {
    const responseProgress = (time - answer.sentAt) / Math.max(1, answer.arrivesAt - answer.sentAt);
    const kind = call.kind === 'watch' ? 'watch' : answer.ok ? 'answer' : 'error';
    return { kind, ...onCurve(path, 1 - responseProgress), progress: 1 - responseProgress, isWaiting: false };
  }
  if (time < call.arrivesAt) {
    const requestProgress = (time - call.sentAt) / Math.max(1, call.arrivesAt - call.sentAt);
    return { kind: 'request', ...onCurve(path, requestProgress), progress: requestProgress, isWaiting: false };
  }
  const hasEnded = call.state !== 'open' && time >= call.endedAt;
  if (hasEnded || (answer !== undefined && call.kind !== 'watch' && time > answer.arrivesAt)) return undefined;
  const sideOffset = rank * layout.glyph * 1.1;
  const { control, to } = path;
  const length = Math.max(1, Math.hypot(to.x - control.x, to.y - control.y));
  return {
    kind: call.kind === 'watch' ? 'watch' : 'request',
    x: to.x + ((to.y - control.y) / length) * -sideOffset,
    y: to.y + ((to.x - control.x) / length) * sideOffset,
    progress: 1,
    isWaiting: true,
  };
}

/**
 * Above the first limit, in-flight calls are drawn as dots. Above the second, calls waiting at a member share one bubble with a
 * count.
 */
const MAX_CALL_BUBBLES = 8;
export const MAX_WAITING_BUBBLES = 2;

/** Paints client requests and responses, with a dotted path back to the prompt. */
function paintCalls(pen: StagePen, scene: StageScene): void {
  const { state, layout, palette } = scene;
  const size = Math.round(layout.glyph * 1.06);
  const inFlight: CallPosition[] = [];
  const waiting = new Map<string, CanvasCall[]>();
  const paths = new Map<number, CallPosition>();
  for (const call of state.calls) {
    const at = callPosition(call, scene.time, layout, 0);
    if (at === undefined) continue;
    if (at.isWaiting) {
      const group = `${call.member}${at.kind}`;
      waiting.set(group, [...(waiting.get(group) ?? []), call]);
    } else inFlight.push(at);
    // An open watch may last for hours, so it gets no path. All other calls to a member share one.
    if (at.isWaiting && call.kind === 'watch') continue;
    const known = paths.get(call.member);
    if (known === undefined || at.isWaiting) paths.set(call.member, at);
  }
  for (const [member, at] of paths) paintPath(pen, callPath(layout, member), at, layout.glyph * 0.7, palette);
  const ranks = new Map<number, number>();
  for (const calls of waiting.values()) {
    const shown = calls.length > MAX_WAITING_BUBBLES ? calls.slice(0, 1) : calls;
    for (const call of shown) {
      const rank = ranks.get(call.member) ?? 0;
      ranks.set(call.member, rank + 1);
      const at = callPosition(call, scene.time, layout, rank);
      if (at === undefined) continue;
      paintBubble(pen, scene, at, call.kind === 'watch' ? Math.round(size * 0.8) : size);
      if (calls.length > MAX_WAITING_BUBBLES) paintCount(pen, scene, at, size, calls.length);
    }
  }
  for (const at of inFlight) {
    if (inFlight.length <= MAX_CALL_BUBBLES) paintBubble(pen, scene, at, size);
    else {
      pen.beginPath();
      pen.arc(at.x, at.y, 3, 0, 2 * Math.PI);
      pen.fillStyle = palette.foreground;
      pen.fill();
    }
  }
}

function paintBubble(pen: StagePen, scene: StageScene, at: CallPosition, size: number): void {
  pen.save();
  pen.translate(at.x, at.y);
  paintGlyph(pen, scene, at.kind, size, 0, {
    ...glyphStyleAt(scene, scene.palette.foreground, at),
    onColour: scene.palette.background,
  });
  pen.restore();
}

function paintCount(pen: StagePen, scene: StageScene, at: Point, size: number, count: number): void {
  pen.fillStyle = scene.palette.foreground;
  pen.font = `600 ${12 * scene.layout.scale}px ${scene.palette.mono}`;
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  pen.fillText(`×${count}`, at.x + size * 0.6, at.y);
}

function paintPath(pen: StagePen, path: Curve, at: CallPosition, clearance: number, palette: StagePalette): void {
  const length = Math.max(1, Math.hypot(path.to.x - path.from.x, path.to.y - path.from.y));
  const end = at.progress - clearance / length;
  if (end <= 0) return;
  const part = curveUpTo(path, end);
  pen.beginPath();
  pen.moveTo(part.from.x, part.from.y);
  pen.quadraticCurveTo(part.control.x, part.control.y, part.to.x, part.to.y);
  pen.strokeStyle = palette.foreground;
  pen.lineWidth = 2;
  pen.lineCap = 'round';
  pen.setLineDash([0.1, 7]);
  pen.stroke();
  pen.setLineDash([]);
}
