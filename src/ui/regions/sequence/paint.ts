/** Paints a diagram's primitives on a canvas, or on the recorder that the exports use. */
import { textWidth } from '../../core/format/textWidth.ts';
import { mixColours, type Tokens } from '../../core/theme/cssTokens.ts';
import { circle, hexagon, line, type Pen } from '../stage/canvas/glyphShapes.ts';
import { drawSlash } from '../stage/canvas/messageMarks.ts';
import type { DiagramScene, FontStyle, MarkShape, Palette, Primitive } from './layout/primitives.ts';
import { drawGlyph } from './messageGlyphs.ts';

export type Fonts = Readonly<Record<FontStyle, string>>;

/** Wide enough to hide a line between two letters or words, px. */
const HALO_WIDTH = 6;

export function fontsOf(tokens: Tokens, size: number): Fonts {
  const ui = tokens.text('--font-ui');
  return { plain: `500 ${size}px ${ui}`, bold: `600 ${size}px ${ui}`, mono: `400 ${size}px ${tokens.text('--font-mono')}` };
}

/** Measures texts in the fonts of `fontsOf`. */
export function measureOf(tokens: Tokens, fontSize: number): (text: string, style: FontStyle) => number {
  const font = { fontSize, charWidth: tokens.fontWidthFactor() };
  return (text, style) => textWidth(text, font, style === 'plain' ? 500 : style === 'bold' ? 600 : style);
}

export function paletteOf(tokens: Tokens): Palette {
  return {
    background: tokens.text('--panel'),
    foreground: tokens.text('--text'),
    muted: tokens.text('--text-2'),
    rule: tokens.text('--border-2'),
    fault: tokens.text('--fault'),
    term: tokens.termColour,
  };
}

/** Black on white. Terms are told apart by their numbers. */
export const PRINT_PALETTE: Palette = {
  background: '#ffffff',
  foreground: '#000000',
  muted: '#000000',
  rule: '#777777',
  fault: '#000000',
  term: () => '#000000',
};

export function paintDiagram(
  context: CanvasRenderingContext2D,
  { plot, clipped, frame }: DiagramScene,
  palette: Palette,
  fonts: Fonts,
): void {
  let font: FontStyle | undefined;
  const paint = (primitive: Primitive) => {
    if (primitive.type !== 'text') return paintShape(context, primitive, palette);
    const { text, x, y, colour, hasHalo } = primitive;
    if (font !== primitive.font) context.font = fonts[primitive.font];
    font = primitive.font;
    context.globalAlpha = 1;
    context.fillStyle = colour;
    context.strokeStyle = palette.background;
    context.lineWidth = HALO_WIDTH;
    if (hasHalo) context.strokeText(text, x, y);
    context.fillText(text, x, y);
  };
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  context.lineJoin = 'round';
  context.save();
  context.beginPath();
  context.rect(plot.x, plot.y, plot.width, plot.height);
  context.clip();
  clipped.forEach(paint);
  context.restore();
  font = undefined;
  frame.forEach(paint);
}

export function paintShape(pen: Pen, shape: Exclude<Primitive, { readonly type: 'text' }>, { background }: Palette): void {
  pen.globalAlpha = shape.alpha ?? 1;
  pen.fillStyle = pen.strokeStyle = shape.colour;
  if (shape.type === 'box') {
    rectangle(pen, shape.x, shape.y, shape.width, shape.height);
    pen.fill();
  } else if (shape.type === 'line') paintLine(pen, shape);
  else if (shape.type === 'ticks') {
    pen.lineWidth = 1.25;
    pen.beginPath();
    for (const x of shape.xs) {
      pen.moveTo(x + shape.slant / 2, shape.y);
      pen.lineTo(x - shape.slant / 2, shape.y + shape.height);
    }
    pen.stroke();
  } else {
    pen.save();
    pen.translate(shape.x, shape.y);
    if (shape.type === 'mark') paintMark(pen, shape.shape, shape.size, shape.colour, background);
    else if (shape.type === 'slash') drawSlash(pen, shape.size, shape.colour, background);
    else {
      // A tick or a cross has no fill, and would merge with its arrow.
      if (shape.kind === 'ack' || shape.kind === 'reject') fillDisc(pen, 0.42 * shape.size, background);
      drawGlyph(pen, shape.kind, shape.size, shape.count, {
        colour: shape.colour,
        onColour: background,
        background,
      });
    }
    pen.restore();
  }
}

function paintLine(pen: Pen, { from, to, width, dash, head = 0 }: Extract<Primitive, { readonly type: 'line' }>): void {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const dx = ((to.x - from.x) / length) * head;
  const dy = ((to.y - from.y) / length) * head;
  pen.lineWidth = width;
  if (dash !== undefined) pen.setLineDash([...dash]);
  line(pen, [from.x, from.y], [to.x - 0.8 * dx, to.y - 0.8 * dy]);
  if (dash !== undefined) pen.setLineDash([]);
  if (head === 0) return;
  pen.beginPath();
  pen.moveTo(to.x, to.y);
  pen.lineTo(to.x - dx - 0.38 * dy, to.y - dy + 0.38 * dx);
  pen.lineTo(to.x - dx + 0.38 * dy, to.y - dy - 0.38 * dx);
  pen.fill();
}

function paintMark(pen: Pen, shape: MarkShape, size: number, colour: string, background: string): void {
  const half = size / 2;
  const cross = (extent: number) => {
    line(pen, [-extent, -extent], [extent, extent]);
    line(pen, [-extent, extent], [extent, -extent]);
  };
  pen.lineWidth = size / 8;
  switch (shape) {
    case 'ring':
      pen.lineWidth = size / 10;
      circle(pen, half);
      pen.stroke();
      return;
    case 'dot':
      fillDisc(pen, 0.9 * half + 1, background);
      fillDisc(pen, 0.8 * half, colour);
      return;
    case 'cross':
    case 'refusal':
      fillDisc(pen, half + 1, background);
      pen.lineWidth = size / (shape === 'cross' ? 4 : 6);
      cross(half * (shape === 'cross' ? 1 : 0.75));
      return;
    case 'snapshot':
      hexagon(pen, 1.3 * half);
      pen.fillStyle = background;
      pen.fill();
      pen.stroke();
      return;
    default:
      // The margin separates it from a leader's thick lane.
      pen.fillStyle = background;
      rectangle(pen, -half - 1.5, -half, size + 3, size);
      pen.fill();
      if (shape === 'commit' || shape === 'apply') pen.fillStyle = colour;
      else pen.fillStyle = shape === 'fsync' ? mixColours(colour, background, 0.25) : background;
      rectangle(pen, 0.5 - half, 0.5 - half, size - 1, size - 1);
      pen.fill();
      if (shape === 'append') pen.setLineDash([size / 5, size / 7]);
      pen.stroke();
      if (shape === 'apply') fillDisc(pen, size / 5, background);
      if (shape === 'truncate') cross(half - 0.5);
  }
}

function fillDisc(pen: Pen, radius: number, colour: string): void {
  pen.fillStyle = colour;
  circle(pen, radius);
  pen.fill();
}

function rectangle(pen: Pen, x: number, y: number, width: number, height: number): void {
  pen.beginPath();
  pen.moveTo(x, y);
  pen.lineTo(x + width, y);
  pen.lineTo(x + width, y + height);
  pen.lineTo(x, y + height);
  pen.closePath();
}
