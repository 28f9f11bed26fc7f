/** Draws the marks of messages on the stage. Each points where it goes; its label says what it is. Designed in a 24 × 24 box. */
import type { Flight, FlightKind } from '../../../../view/index.ts';
import { capsule, hexagon, line, type Pen, shape } from './glyphShapes.ts';

export type MarkKind = 'entry' | 'snapshot' | 'request' | 'reply' | 'refusal' | 'heartbeat' | 'heartbeatReply';

export interface MarkStyle {
  /** The term's stroke and fill colours. */
  readonly colour: string;
  readonly fill: string;
  /** Fill of hollow marks: the stage's background at that point. */
  readonly background: string;
}

/** A unit vector. */
interface Heading {
  readonly dx: number;
  readonly dy: number;
}

const MARKS: Readonly<Record<FlightKind, MarkKind>> = {
  append: 'entry',
  snapshot: 'snapshot',
  commit: 'request',
  preVote: 'request',
  vote: 'request',
  timeoutNow: 'request',
  forward: 'request',
  readIndex: 'request',
  ack: 'reply',
  preVoteGranted: 'reply',
  voteGranted: 'reply',
  readIndexAnswer: 'reply',
  reject: 'refusal',
  preVoteRefused: 'refusal',
  voteRefused: 'refusal',
  heartbeat: 'heartbeat',
  other: 'heartbeat',
  heartbeatAck: 'heartbeatReply',
};

export function markOf({ kind, carriesRead, isRedundant }: Flight): MarkKind {
  if (isRedundant) return kind === 'ack' ? 'heartbeatReply' : 'heartbeat';
  return carriesRead ? (kind === 'heartbeat' ? 'request' : 'reply') : MARKS[kind];
}

export function isReply(kind: FlightKind): boolean {
  return isHollow(MARKS[kind]);
}

function isHollow(mark: MarkKind): boolean {
  return mark === 'reply' || mark === 'refusal' || mark === 'heartbeatReply';
}

/** The side of a mark's box, given that of a full-sized one; px. */
export function markSize(mark: MarkKind, size: number): number {
  if (mark === 'snapshot') return 1.3 * size;
  return mark === 'heartbeat' || mark === 'heartbeatReply' ? 0.6 * size : size;
}

/** Half of each outline, heading right. The other half mirrors it. */
// biome-ignore format: one outline per line
const OUTLINES = {
  cell: [[12, 0], [5, 7.5], [-10, 7.5]],
  arrowhead: [[10, 0], [-8, 8], [-4, 0]],
} as const;

/**
 * Draws a mark at the origin: a log cell with a point, or an arrowhead that is solid for a request and hollow for a reply.
 * A snapshot is a hexagon, as in the log, around a small arrowhead.
 */
export function drawMark(pen: Pen, mark: MarkKind, size: number, { dx, dy }: Heading, style: MarkStyle): void {
  const k = size / 24;
  const at = (x: number, y: number): [number, number] => [(x * dx - y * dy) * k, (x * dy + y * dx) * k];
  const half = OUTLINES[mark === 'entry' ? 'cell' : 'arrowhead'];
  if (mark === 'snapshot') hexagon(pen, 12 * k);
  else shape(pen, [...half.map(([x, y]) => at(x, y)), ...half.toReversed().map(([x, y]) => at(x, -y))]);
  pen.fillStyle = mark === 'entry' ? style.fill : mark === 'snapshot' || isHollow(mark) ? style.background : style.colour;
  pen.strokeStyle = style.colour;
  pen.lineWidth = Math.max(1.5, 2 * k);
  pen.lineJoin = pen.lineCap = 'round';
  pen.fill();
  pen.stroke();
  if (mark === 'refusal') line(pen, at(11, -7), at(11, 7));
  if (mark === 'snapshot') drawMark(pen, 'request', 0.5 * size, { dx, dy }, style);
}

/** Draws a dashed halo around a message that will be lost. */
export function drawHalo(pen: Pen, size: number, fault: string): void {
  const k = size / 24;
  pen.beginPath();
  pen.arc(0, 0, 15 * k, 0, 2 * Math.PI);
  pen.strokeStyle = fault;
  pen.lineWidth = 1.6 * Math.max(1, k * 0.9);
  pen.setLineDash([2.5 * k, 3.5 * k]);
  pen.stroke();
  pen.setLineDash([]);
}

/** Draws a slash through a message that was lost. */
export function drawSlash(pen: Pen, size: number, fault: string, background: string): void {
  const k = size / 24;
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

/** Draws a disc at a mark's upper left: pause bars, the hands of a clock, or an equals sign. */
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

/** Draws a pill with a mark and the number of such messages on a link. */
export function drawCountPill(
  pen: Pen,
  mark: MarkKind,
  count: number,
  scale: number,
  heading: Heading,
  style: MarkStyle & { readonly text: string; readonly mono: string },
): void {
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
  drawMark(pen, mark, markSize(mark, 0.8 * size), heading, style);
  pen.restore();
}
