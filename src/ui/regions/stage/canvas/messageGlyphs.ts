/** Draws the glyph of each message kind. Glyphs are designed in a 24 × 24 box centred on the origin, and scaled to any size. */
import type { Flight, FlightKind } from '../../../../view/index.ts';
import {
  arrow,
  box,
  bubble,
  capsule,
  circle,
  cross,
  diamond,
  hexagon,
  leaderMark,
  line,
  type Pen,
  tick,
  triangle,
} from './glyphShapes.ts';

export type GlyphKind = FlightKind | 'readHeartbeat' | 'request' | 'answer' | 'error' | 'watch';

export interface GlyphStyle {
  /** Main colour: the term's hue, or the text colour for client calls. */
  readonly colour: string;
  /** Colour of details drawn on top of `colour`. */
  readonly onColour: string;
  /** Fill of hollow glyphs: the stage's background at that point. */
  readonly background: string;
  readonly text: string;
  readonly mono: string;
}

export function glyphKind(flight: Flight): GlyphKind {
  return flight.kind === 'heartbeat' && flight.carriesRead ? 'readHeartbeat' : flight.kind;
}

/** Half the visible width of a glyph in its 24-unit box. Positions its trail, halo and slash. */
export function glyphExtent(kind: GlyphKind): number {
  return kind === 'heartbeat' || kind === 'heartbeatAck' || kind === 'readHeartbeat' || kind === 'other' ? 7 : 12;
}

/**
 * Draws one glyph at the origin.
 *
 * @param size side of its box in px; under 23 a count becomes up to three pips
 * @param count entries carried, for appends; shown from 1
 */
export function drawGlyph(pen: Pen, kind: GlyphKind, size: number, count: number, style: GlyphStyle): void {
  pen.save();
  pen.scale(size / 24, size / 24);
  pen.lineCap = 'round';
  pen.lineJoin = 'round';
  pen.lineWidth = 2;
  pen.strokeStyle = style.colour;
  pen.fillStyle = style.colour;
  const hollow = () => {
    pen.fillStyle = style.background;
    pen.fill();
    pen.stroke();
    pen.fillStyle = style.colour;
  };
  const big = size >= 24;
  switch (kind) {
    case 'append':
      box(pen, 11, 8.5);
      pen.fill();
      if (big) label(pen, String(Math.max(1, count)), style.onColour, style.mono);
      else drawCountDots(pen, count, style.onColour);
      break;
    case 'commit':
      box(pen, 10, 7.5);
      hollow();
      line(pen, [0, -4], [0, 4]);
      break;
    case 'ack':
      pen.lineWidth = 3.6;
      tick(pen, 1.15);
      break;
    case 'reject':
      pen.lineWidth = 3.4;
      cross(pen, 1.1);
      break;
    case 'heartbeat':
      circle(pen, 5);
      hollow();
      break;
    case 'readHeartbeat':
      circle(pen, 6);
      hollow();
      diamond(pen, 3.4);
      pen.fill();
      break;
    case 'heartbeatAck':
      circle(pen, 3.6);
      pen.fill();
      break;
    case 'preVote':
      triangle(pen, 9.5, 8);
      hollow();
      break;
    case 'vote':
      triangle(pen, 10.5, 9);
      pen.fill();
      break;
    case 'voteGranted':
    case 'voteRefused':
      circle(pen, 10);
      pen.fill();
      pen.strokeStyle = style.onColour;
      pen.lineWidth = 2.4;
      if (kind === 'voteGranted') tick(pen, 0.8);
      else cross(pen, 0.78);
      break;
    case 'preVoteGranted':
    case 'preVoteRefused':
      circle(pen, 9.2);
      hollow();
      if (kind === 'preVoteGranted') tick(pen, 0.7);
      else cross(pen, 0.68);
      break;
    case 'snapshot':
      hexagon(pen, 11);
      hollow();
      if (big && count > 0) label(pen, String(count), style.text, style.mono); // its index
      break;
    case 'timeoutNow':
      circle(pen, 10.5);
      hollow();
      leaderMark(pen, 12, 4);
      pen.fill();
      break;
    case 'forward':
      box(pen, 11, 8.5);
      pen.setLineDash([3.2, 2.6]);
      pen.lineCap = 'butt';
      hollow();
      pen.setLineDash([]);
      pen.lineCap = 'round';
      arrow(pen);
      break;
    case 'readIndex':
      diamond(pen, 10);
      pen.fill();
      break;
    case 'readIndexAnswer':
      diamond(pen, 9.4);
      hollow();
      tick(pen, 0.5);
      break;
    case 'other':
      circle(pen, 3);
      pen.fill();
      break;
    case 'request':
      bubble(pen, -1);
      hollow();
      pen.lineWidth = 1.6;
      line(pen, [-5, -3.8], [5, -3.8]);
      line(pen, [-5, 0.4], [1.5, 0.4]);
      break;
    case 'answer':
    case 'error':
      bubble(pen, 1);
      pen.fill();
      pen.strokeStyle = style.onColour;
      pen.lineWidth = 2.2;
      pen.translate(0, -2);
      if (kind === 'answer') tick(pen, 0.62);
      else cross(pen, 0.6);
      break;
    case 'watch':
      pen.beginPath();
      pen.moveTo(-11, 0);
      pen.bezierCurveTo(-6, -8.5, 6, -8.5, 11, 0);
      pen.bezierCurveTo(6, 8.5, -6, 8.5, -11, 0);
      pen.closePath();
      hollow();
      circle(pen, 3.6);
      pen.fill();
      break;
  }
  pen.restore();
}

/** Draws a dashed halo around a message that will be lost. */
export function drawHalo(pen: Pen, kind: GlyphKind, size: number, fault: string): void {
  const k = size / 24;
  pen.beginPath();
  pen.arc(0, 0, (glyphExtent(kind) + 3) * k, 0, 2 * Math.PI);
  pen.strokeStyle = fault;
  pen.lineWidth = 1.6 * Math.max(1, k * 0.9);
  pen.setLineDash([2.5 * k, 3.5 * k]);
  pen.stroke();
  pen.setLineDash([]);
}

/** Draws a slash through a message that was lost. */
export function drawSlash(pen: Pen, kind: GlyphKind, size: number, fault: string, background: string): void {
  const k = (size / 24) * (glyphExtent(kind) < 10 ? 0.72 : 1);
  pen.lineCap = 'round';
  pen.strokeStyle = background;
  pen.lineWidth = 5 * k;
  line(pen, [-11.5 * k, 10 * k], [11.5 * k, -10 * k]);
  pen.strokeStyle = fault;
  pen.lineWidth = 2.6 * k;
  line(pen, [-12.5 * k, 11 * k], [12.5 * k, -11 * k]);
}

/** A fault's effect on a message in flight. */
export type FaultBadge = 'held' | 'delayed' | 'duplicated';

export function faultBadgeOf({ fault, lostAt }: Pick<Flight, 'fault' | 'lostAt'>): FaultBadge | undefined {
  if (lostAt !== undefined) return undefined;
  return fault === 'reordered' ? 'delayed' : fault === 'held' || fault === 'delayed' || fault === 'duplicated' ? fault : undefined;
}

/** Draws a disc at a glyph's upper left: pause bars, the hands of a clock, or an equals sign. */
export function drawFaultBadge(pen: Pen, badge: FaultBadge, size: number, fault: string, background: string): void {
  const k = size / 24;
  const at = (x: number, y: number): [number, number] => [(x - 11) * k, (y - 11) * k];
  pen.beginPath();
  pen.arc(...at(0, 0), 7 * k, 0, 2 * Math.PI);
  pen.fillStyle = fault;
  pen.fill();
  pen.strokeStyle = background;
  pen.lineWidth = 1.8 * k;
  pen.lineCap = 'round';
  for (const side of [-2, 2]) {
    if (badge === 'held') line(pen, at(side, -3), at(side, 3));
    else if (badge === 'duplicated') line(pen, at(-3, side), at(3, side));
    else line(pen, at(0, 0), side < 0 ? at(0, -4) : at(3, 2));
  }
}

/** Draws a pill with a glyph and the number of such messages on a link. */
export function drawCountPill(pen: Pen, kind: GlyphKind, count: number, scale: number, style: GlyphStyle): void {
  const text = `×${count}`;
  const size = 20 * scale;
  const width = size + text.length * 7.4 * scale + 14;
  pen.save();
  pen.beginPath();
  capsule(pen, width, size + 6);
  pen.fillStyle = style.background;
  pen.fill();
  pen.strokeStyle = style.colour;
  pen.lineWidth = 1.5;
  pen.stroke();
  pen.fillStyle = style.text;
  pen.font = `600 ${12 * scale}px ${style.mono}`;
  pen.textAlign = 'left';
  pen.textBaseline = 'alphabetic';
  pen.fillText(text, -width / 2 + size + 8, 4.3 * scale);
  pen.translate(-width / 2 + size / 2 + 4, 0);
  drawGlyph(pen, kind, size, 1, style);
  pen.restore();
}

function label(pen: Pen, text: string, colour: string, mono: string): void {
  pen.fillStyle = colour;
  pen.font = `700 ${Math.min(12.5, 33 / text.length)}px ${mono}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'alphabetic';
  pen.fillText(text, 0, 4.4);
}

function drawCountDots(pen: Pen, count: number, colour: string): void {
  const shown = Math.max(1, Math.min(3, count));
  pen.fillStyle = colour;
  for (let i = 0; i < shown; i++) {
    pen.beginPath();
    pen.arc((i - (shown - 1) / 2) * 6, 0, 2.2, 0, 2 * Math.PI);
    pen.fill();
  }
}
