/** Converts the CSS backgrounds and borders of an element, and of its `::before` and `::after`, to display list shapes. */
import { boxPath, type DisplayItem, formatPx, IDENTITY, parseColour, type ShapeItem } from '../../components/image/displayList.ts';
import type { Rect } from '../../regions/stage/geometry/primitives.ts';

export function captureBoxes(element: Element, style: CSSStyleDeclaration, opacity: number): readonly DisplayItem[] {
  const drawn = shapesOf(element.getBoundingClientRect(), style, opacity);
  for (const pseudo of ['::before', '::after'] as const) {
    const pseudoStyle = getComputedStyle(element, pseudo);
    if (pseudoStyle.content === 'none' || pseudoStyle.content === 'normal' || pseudoStyle.display === 'none') continue;
    drawn.push(...shapesOf(pseudoElementRect(element, pseudo, pseudoStyle), pseudoStyle, opacity));
  }
  return drawn;
}

function shapesOf(box: Rect, style: CSSStyleDeclaration, opacity: number): DisplayItem[] {
  const inset = style.backgroundClip === 'padding-box' ? Number.parseFloat(style.borderTopWidth) : 0;
  const filled = { x: box.x + inset, y: box.y + inset, width: box.width - 2 * inset, height: box.height - 2 * inset };
  return [...backgroundOf(filled, style, opacity), ...borderOf(box, style, opacity), ...ringsOf(box, style, opacity)];
}

/** The DOM cannot measure a pseudo-element, so an element with the same style takes its place for a moment. */
function pseudoElementRect(parent: Element, pseudo: '::before' | '::after', style: CSSStyleDeclaration): Rect {
  const standIn = parent.ownerDocument.createElement('span');
  for (const name of style) standIn.style.setProperty(name, style.getPropertyValue(name));
  parent.setAttribute('data-measured', pseudo);
  parent.insertBefore(standIn, pseudo === '::before' ? parent.firstChild : null);
  const rect = standIn.getBoundingClientRect();
  standIn.remove();
  parent.removeAttribute('data-measured');
  return rect;
}

/** Converts an outline, as of a marked cell, and a shadow that has only a spread, as of the current phase. */
function ringsOf(box: Rect, style: CSSStyleDeclaration, opacity: number): readonly DisplayItem[] {
  function ring(cssColour: string, width: number, offset: number): readonly DisplayItem[] {
    const colour = parseColour(cssColour, opacity);
    if (colour === undefined || width === 0) return [];
    const stroke = { colour, width, dash: [], cap: 'butt', join: 'miter' } as const;
    return [{ type: 'shape', d: insetPath(box, style, -offset - width / 2), matrix: IDENTITY, fill: undefined, stroke }];
  }
  const [, shadowColour = '', spread = 0, isInset] = /^(\w+\([^)]*\)) 0px 0px 0px ([\d.]+)px( inset)?$/.exec(style.boxShadow) ?? [];
  const outlineWidth = style.outlineStyle === 'none' ? 0 : Number.parseFloat(style.outlineWidth) || 0;
  return [
    ...ring(shadowColour, Number(spread), isInset ? -spread : 0),
    ...ring(style.outlineColor, outlineWidth, Number.parseFloat(style.outlineOffset)),
  ];
}

function insetPath(box: Rect, style: CSSStyleDeclaration, inset: number): string {
  return boxPath(box.x + inset, box.y + inset, box.width - 2 * inset, box.height - 2 * inset, radiiOf(style, box, inset));
}

function backgroundOf(box: Rect, style: CSSStyleDeclaration, opacity: number): readonly DisplayItem[] {
  const { x, y, width, height } = box;
  if (width <= 0 || height <= 0) return [];
  const shape = (d: string, fill: ShapeItem['fill'], stroke?: ShapeItem['stroke']): DisplayItem => ({
    type: 'shape',
    d,
    matrix: IDENTITY,
    fill,
    stroke,
  });
  const stripes = stripesOf(style.backgroundImage, box);
  const drawn: DisplayItem[] = [];
  const background = parseColour(stripes?.backgroundColour ?? style.backgroundColor, opacity);
  if (background !== undefined) drawn.push(shape(boxPath(x, y, width, height, radiiOf(style, box)), background));
  const line = stripes && parseColour(stripes.line, opacity);
  if (line !== undefined && stripes !== undefined)
    drawn.push(shape(stripes.d, undefined, { colour: line, width: stripes.width, dash: [], cap: 'butt', join: 'miter' }));
  return drawn;
}

function radiiOf(style: CSSStyleDeclaration, { width }: Rect, inset = 0): readonly number[] {
  const corners = [
    style.borderTopLeftRadius,
    style.borderTopRightRadius,
    style.borderBottomRightRadius,
    style.borderBottomLeftRadius,
  ];
  return corners.map((cssValue) => {
    const radius = Number.parseFloat(cssValue) || 0;
    return (cssValue.includes('%') ? (radius / 100) * width : radius) - inset;
  });
}

const SIDES = ['Top', 'Right', 'Bottom', 'Left'] as const;

function borderOf(box: Rect, style: CSSStyleDeclaration, opacity: number): readonly DisplayItem[] {
  const sides = SIDES.map((side) => ({
    width: style[`border${side}Style`] === 'none' ? 0 : Number.parseFloat(style[`border${side}Width`]) || 0,
    colour: parseColour(style[`border${side}Color`], opacity),
    dashes: style[`border${side}Style`],
  }));
  const { x, y, width, height } = box;
  const [first] = sides;
  const isUniform = sides.every((side) => side.width === first?.width && side.colour?.hex === first.colour?.hex);
  const line = (d: string, side: (typeof sides)[number]): readonly DisplayItem[] => {
    if (side.width === 0 || side.colour === undefined) return [];
    const dash =
      side.dashes === 'dashed' ? [2.4 * side.width, 1.8 * side.width] : side.dashes === 'dotted' ? [0.1, 2 * side.width] : [];
    const cap = side.dashes === 'dotted' ? 'round' : 'butt';
    const stroke = { colour: side.colour, width: side.width, dash, cap, join: 'miter' } as const;
    return [{ type: 'shape', d, matrix: IDENTITY, fill: undefined, stroke }];
  };
  if (isUniform && first !== undefined) return line(insetPath(box, style, first.width / 2), first);
  return sides.flatMap((side, i) => {
    const half = side.width / 2;
    const [left, top, right, bottom] = [x + half, y + half, x + width - half, y + height - half].map(formatPx);
    const edges = [`M${formatPx(x)} ${top}H${formatPx(x + width)}`, `M${right} ${formatPx(y)}V${formatPx(y + height)}`];
    edges.push(`M${formatPx(x)} ${bottom}H${formatPx(x + width)}`, `M${left} ${formatPx(y)}V${formatPx(y + height)}`);
    return line(edges[i] ?? '', side);
  });
}

interface Stripes {
  readonly backgroundColour: string;
  readonly line: string;
  readonly width: number;
  readonly d: string;
}

/**
 * Converts the page's two gradients to lines: the hatching of compacted entries, and the diagonal that strikes out an entry or a
 * voter.
 */
function stripesOf(image: string, { x, y, width, height }: Rect): Stripes | undefined {
  if (!image.includes('linear-gradient')) return undefined;
  const colours = image.match(/(?:rgba?|color)\([^)]*\)/g) ?? [];
  const lines: string[] = [];
  if (!image.startsWith('repeating')) {
    const line = colours.find((colour) => parseColour(colour) !== undefined) ?? '';
    return {
      backgroundColour: 'none',
      line,
      width: 2,
      d: `M${formatPx(x)} ${formatPx(y + height)}L${formatPx(x + width)} ${formatPx(y)}`,
    };
  }
  // Diagonals from lower left to upper right, clipped to the box.
  const pitch = 6 * Math.SQRT2;
  for (let at = pitch; at < width + height; at += pitch) {
    const from = [Math.max(0, at - height), Math.min(height, at)] as const;
    const to = [Math.min(width, at), Math.max(0, at - width)] as const;
    lines.push(`M${formatPx(x + from[0])} ${formatPx(y + from[1])}L${formatPx(x + to[0])} ${formatPx(y + to[1])}`);
  }
  return { backgroundColour: colours[0] ?? '', line: colours.at(-1) ?? '', width: 1, d: lines.join('') };
}
