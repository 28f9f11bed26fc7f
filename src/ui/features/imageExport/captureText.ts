/** Converts HTML and SVG text nodes to positioned display list items, one per rendered line. */

import {
  type Colour,
  type DisplayItem,
  type Font,
  IDENTITY,
  parseColour,
  type Stroke,
  type TextItem,
} from '../../components/image/displayList.ts';
import { matrixOf, strokeOf } from './captureSvgShapes.ts';

/** A real canvas context, used to measure text. */
export type TextMeasurer = Pick<CanvasRenderingContext2D, 'font' | 'measureText'>;

/** Stroke width of a text halo in px, half of it on each side. */
const HALO_WIDTH = 5;

/** Emits a halo as a separate item below the text, because not every program supports `paint-order`. */
function splitHalo(item: TextItem, isBelow: boolean): readonly TextItem[] {
  if (item.stroke === undefined || item.fill === undefined || !isBelow) return [item];
  return [
    { ...item, fill: undefined },
    { ...item, stroke: undefined },
  ];
}

function fontOf(style: CSSStyleDeclaration): Font {
  return {
    family: style.fontFamily,
    size: Number.parseFloat(style.fontSize),
    weight: style.fontWeight,
    spacing: Number.parseFloat(style.letterSpacing) || 0,
  };
}

/** @param element an SVG `text` element, which may contain differently styled `tspan`s */
export function captureSvgText(element: SVGTextElement, opacity: number): readonly DisplayItem[] {
  const matrix = matrixOf(element);
  const texts = element.ownerDocument.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const drawn: DisplayItem[] = [];
  let at = 0;
  for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
    const content = node.nodeValue ?? '';
    // SVG does not lay out the spaces at the end of an element.
    const text = at + content.length > element.getNumberOfChars() ? content.trimEnd() : content;
    const parent = node.parentElement;
    if (text === '' || parent === null) continue;
    if (at + text.length > element.getNumberOfChars()) break; // never laid out
    const from = element.getStartPositionOfChar(at);
    const to = element.getEndPositionOfChar(at + text.length - 1);
    at += text.length;
    const style = getComputedStyle(parent);
    const isMiddle = style.textAnchor === 'middle';
    const scale = element.hasAttribute('textLength') ? (to.x - from.x) / naturalWidth(text, style, element.ownerDocument) : 1;
    const item: TextItem = {
      type: 'text',
      text,
      x: (isMiddle ? (from.x + to.x) / 2 : from.x) / scale,
      y: from.y,
      anchor: isMiddle ? 'middle' : 'start',
      matrix: [matrix[0] * scale, matrix[1] * scale, matrix[2], matrix[3], matrix[4], matrix[5]],
      font: fontOf(style),
      fill: parseColour(style.fill, opacity * Number(style.fillOpacity)),
      stroke: strokeOf(style, opacity),
    };
    drawn.push(...splitHalo(item, style.paintOrder.startsWith('stroke')));
  }
  return drawn;
}

/** The width that a text has without `textLength`, px. */
function naturalWidth(text: string, style: CSSStyleDeclaration, document: Document): number {
  const context = document.createElement('canvas').getContext('2d');
  if (context !== null) context.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  return context?.measureText(text).width || 1;
}

/** Converts an HTML text node, with those that `wbr` elements join to it, to one item per line. */
export function captureHtmlText(
  node: Text,
  style: CSSStyleDeclaration,
  opacity: number,
  measure: TextMeasurer,
): readonly DisplayItem[] {
  const fill = parseColour(style.color, opacity);
  if (fill === undefined || node.data.trim() === '' || isAfterBreak(node)) return [];
  const font = fontOf(style);
  measure.font = `${font.weight} ${font.size}px ${font.family}`;
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = measure.measureText('x');
  const halo = haloOf(style, opacity);
  return joinedLinesOf(node).flatMap(({ text, box }) =>
    splitHalo({ ...lineOf(text, box, ascent, descent, font, fill), stroke: halo }, true),
  );
}

/** Approximates a text shadow, which separates text from lines behind it, by a stroke in the first shadow's colour. */
function haloOf({ textShadow }: CSSStyleDeclaration, opacity: number): Stroke | undefined {
  const colour = parseColour(/^\w+\([^)]*\)/.exec(textShadow)?.[0] ?? '', opacity);
  return colour && { colour, width: HALO_WIDTH, dash: [], cap: 'round', join: 'round' };
}

function lineOf(text: string, box: DOMRect, ascent: number, descent: number, font: Font, fill: Colour): TextItem {
  const y = box.top + (box.height - ascent - descent) / 2 + ascent;
  return { type: 'text', text, x: box.left, y, anchor: 'start', matrix: IDENTITY, font, fill, stroke: undefined };
}

/** A flag, or a character with its accents, skin tone and joined emoji. `Intl.Segmenter` would need Firefox 125. */
export const GRAPHEME =
  /\p{Regional_Indicator}{2}|.(?:\u200d\p{Extended_Pictographic}|\u200d|\p{Grapheme_Extend}|\p{M}|\p{Emoji_Modifier})*/gsu;

interface Line {
  readonly text: string;
  readonly box: DOMRect;
}

function isAfterBreak({ previousSibling }: Node): boolean {
  return previousSibling?.nodeName === 'WBR' && previousSibling.previousSibling?.nodeType === Node.TEXT_NODE;
}

/** Keeps the words of a line in one item, so that a search of the image finds them. */
function joinedLinesOf(node: Text): readonly Line[] {
  const lines = linesOf(node);
  const next = node.nextSibling?.nextSibling;
  if (next?.nodeType !== Node.TEXT_NODE || !isAfterBreak(next)) return lines;
  const rest = joinedLinesOf(next as Text); // its type has just been checked
  const last = lines.at(-1);
  const [first] = rest;
  if (last === undefined || first === undefined || Math.abs(last.box.top - first.box.top) >= 2) return [...lines, ...rest];
  return [...lines.slice(0, -1), { text: last.text + first.text, box: last.box }, ...rest.slice(1)];
}

/** Finds the browser's line breaks by measuring a Range per word, and per character within a word that wraps. */
function linesOf(node: Text): readonly Line[] {
  const range = node.ownerDocument.createRange();
  const lines: { text: string; box: DOMRect }[] = [];
  // Exclude surrounding whitespace, which may border on another element.
  range.setStart(node, node.data.search(/\S/));
  range.setEnd(node, node.data.trimEnd().length);
  const whole = range.getClientRects();
  if (whole.length === 1 && whole[0] !== undefined) return [{ text: node.data.replace(/\s+/g, ' ').trim(), box: whole[0] }];
  const add = (part: string, index: number, before: string) => {
    range.setStart(node, index);
    range.setEnd(node, index + part.length);
    const boxes = range.getClientRects();
    const [box] = boxes;
    const last = lines.at(-1);
    const graphemes = boxes.length > 1 ? [...part.matchAll(GRAPHEME)] : [];
    if (graphemes.length > 1) {
      for (const { 0: grapheme, index: at } of graphemes) add(grapheme, index + at, at === 0 ? before : '');
    } else if (last !== undefined && box !== undefined && Math.abs(last.box.top - box.top) < 2) last.text += before + part;
    else if (box !== undefined) lines.push({ text: part, box });
  };
  for (const { 0: word, index } of node.data.matchAll(/\S+/g)) add(word, index, ' ');
  return lines;
}
