/**
 * Draws the diagram's glyph for each message kind. Glyphs are designed in a 24 × 24 box centred on the origin, and scaled to any
 * size.
 */

import {
  arrow,
  box,
  bubble,
  circle,
  cross,
  diamond,
  hexagon,
  leaderMark,
  line,
  type Pen,
  tick,
  triangle,
} from '../stage/canvas/glyphShapes.ts';
import type { GlyphKind } from './layout/primitives.ts';

export interface GlyphStyle {
  /** Main colour: the term's hue, or the text colour for client calls. */
  readonly colour: string;
  /** Colour of details drawn on top of `colour`. */
  readonly onColour: string;
  /** Fill of hollow glyphs: the background. */
  readonly background: string;
}

/**
 * Draws one glyph at the origin.
 *
 * @param size side of its box in px
 * @param count entries carried, for appends; shown as up to three dots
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
  switch (kind) {
    case 'append':
      box(pen, 11, 8.5);
      pen.fill();
      drawCountDots(pen, count, style.onColour);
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

function drawCountDots(pen: Pen, count: number, colour: string): void {
  const shown = Math.max(1, Math.min(3, count));
  pen.fillStyle = colour;
  for (let i = 0; i < shown; i++) {
    pen.beginPath();
    pen.arc((i - (shown - 1) / 2) * 6, 0, 2.2, 0, 2 * Math.PI);
    pen.fill();
  }
}
