/** The display list of an exported image (positioned shapes and text) with colour and path helpers. See `svg.ts` and `png.ts`. */

/** An affine transform [a, b, c, d, e, f], as in SVG and canvas. */
export type Matrix = readonly [number, number, number, number, number, number];

export interface Colour {
  /** #rrggbb */
  readonly hex: string;
  /** 0 … 1 */
  readonly alpha: number;
}

export interface Stroke {
  readonly colour: Colour;
  readonly width: number;
  /** Empty for a solid line. */
  readonly dash: readonly number[];
  readonly cap: CanvasLineCap;
  readonly join: CanvasLineJoin;
}

/** CSS font properties. */
export interface Font {
  readonly family: string;
  readonly size: number;
  readonly weight: string;
  /** `letter-spacing` in px. */
  readonly spacing: number;
}

interface Transformed {
  readonly matrix: Matrix;
}

interface Painted {
  readonly fill: Colour | undefined;
  readonly stroke: Stroke | undefined;
}

export interface ShapeItem extends Transformed, Painted {
  readonly type: 'shape';
  /** SVG path data. */
  readonly d: string;
}

export interface TextItem extends Transformed, Painted {
  readonly type: 'text';
  readonly text: string;
  /** The point on the baseline that `anchor` refers to. */
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly font: Font;
}

/** A group of items clipped to the path `d`. */
interface ClipItem extends Transformed {
  readonly type: 'clipped';
  readonly d: string;
  readonly parts: readonly DisplayItem[];
}

export type DisplayItem = ShapeItem | TextItem | ClipItem;

export interface DisplayList {
  /** The layout size in px. The exported file may be scaled up. */
  readonly width: number;
  readonly height: number;
  readonly background: Colour;
  /** In paint order, back to front. */
  readonly parts: readonly DisplayItem[];
  /** One sentence of alternative text. */
  readonly title: string;
}

export const IDENTITY: Matrix = [1, 0, 0, 1, 0, 0];

/** The transform that applies `inner` first, then `outer`. */
export function multiply(outer: Matrix, inner: Matrix): Matrix {
  const [a, b, c, d, e, f] = outer;
  const [g, h, i, j, k, l] = inner;
  return [a * g + c * h, b * g + d * h, a * i + c * j, b * i + d * j, a * k + c * l + e, b * k + d * l + f];
}

const HEX = /^#([0-9a-f]{6})([0-9a-f]{2})?$/i;
const SHORT_HEX = /^#([0-9a-f])([0-9a-f])([0-9a-f])$/i;
const COLOUR_FUNCTION = /^(rgba?|color)\((.*)\)$/;

/**
 * Parses `#rgb`, `rgb(…)` or `color(srgb …)`. Undefined if the colour is invisible.
 * @param opacity multiplies its alpha
 */
export function parseColour(css: string, opacity = 1): Colour | undefined {
  const long = css.replace(SHORT_HEX, '#$1$1$2$2$3$3');
  const hex = HEX.exec(long);
  if (hex !== null)
    return visibleColour(`#${hex[1]?.toLowerCase()}`, (hex[2] === undefined ? 1 : Number.parseInt(hex[2], 16) / 255) * opacity);
  const [, name, inside = ''] = COLOUR_FUNCTION.exec(css) ?? [];
  if (name === undefined) return undefined;
  const max = name === 'color' ? 1 : 255;
  const [red = 0, green = 0, blue = 0, alpha = 1] = (inside.match(/-?[\d.]+(e-?\d+)?%?/g) ?? []).map((value) =>
    value.endsWith('%') ? Number.parseFloat(value) / 100 : Number(value),
  );
  const digits = [red, green, blue].map((value) => {
    const byte = Math.round((Math.min(max, Math.max(0, value)) / max) * 255);
    return byte.toString(16).padStart(2, '0');
  });
  return visibleColour(`#${digits.join('')}`, alpha * opacity);
}

function visibleColour(hex: string, alpha: number): Colour | undefined {
  return alpha > 0.004 ? { hex, alpha: Math.min(1, alpha) } : undefined;
}

/** Rounds to a hundredth of a px, without trailing zeros. */
export function formatPx(value: number): string {
  return String(Math.round(value * 100) / 100 + 0);
}

/** SVG path data of a rounded rectangle. @param radii the corner radii, clockwise from the top left */
export function boxPath(x: number, y: number, width: number, height: number, radii: readonly number[] = []): string {
  const max = Math.min(width, height) / 2;
  const [a = 0, b = 0, c = 0, d = 0] = radii.map((radius) => Math.max(0, Math.min(max, radius)));
  const left = x;
  const top = y;
  const right = x + width;
  const bottom = y + height;
  const corner = (radius: number, toX: number, toY: number) =>
    radius < 0.01 ? '' : `A${formatPx(radius)} ${formatPx(radius)} 0 0 1 ${formatPx(toX)} ${formatPx(toY)}`;
  return [
    `M${formatPx(left + a)} ${formatPx(top)}H${formatPx(right - b)}`,
    corner(b, right, top + b),
    `V${formatPx(bottom - c)}`,
    corner(c, right - c, bottom),
    `H${formatPx(left + d)}`,
    corner(d, left, bottom - d),
    `V${formatPx(top + a)}`,
    corner(a, left + a, top),
    'Z',
  ].join('');
}

/** Converts a canvas arc to SVG path data from the current point. Uses two halves, because one SVG arc cannot be a full circle. */
export function arcPath(x: number, y: number, radius: number, from: number, to: number, counterclockwise = false): string {
  const fullTurn = 2 * Math.PI;
  const atMostOneTurn = (angle: number) => (angle >= fullTurn ? fullTurn : mod(angle, fullTurn));
  const sweep = counterclockwise ? -atMostOneTurn(from - to) : atMostOneTurn(to - from);
  const at = (angle: number) => `${formatPx(x + radius * Math.cos(angle))} ${formatPx(y + radius * Math.sin(angle))}`;
  const sweepFlag = sweep > 0 ? 1 : 0;
  const r = formatPx(radius);
  const half = from + sweep / 2;
  return `A${r} ${r} 0 0 ${sweepFlag} ${at(half)}A${r} ${r} 0 0 ${sweepFlag} ${at(from + sweep)}`;
}

function mod(value: number, divisor: number): number {
  return ((value % divisor) + divisor) % divisor;
}
