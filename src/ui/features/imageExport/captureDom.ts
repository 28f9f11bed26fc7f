/** Walks a rendered DOM tree and converts it to a display list. Supports only the CSS that the page uses. */

import type { CanvasRecorder } from '../../components/image/canvasRecorder.ts';
import { type DisplayItem, multiply } from '../../components/image/displayList.ts';
import { captureBoxes } from './captureBoxes.ts';
import { captureSvgShape } from './captureSvgShapes.ts';
import { captureHtmlText, captureSvgText, type TextMeasurer } from './captureText.ts';
import { clipTo } from './clipTo.ts';

export interface CaptureContext {
  /** The recorded drawing calls of each canvas element. */
  readonly recorders: WeakMap<Element, CanvasRecorder>;
  readonly measure: TextMeasurer;
}

/** @returns the items in viewport px, back to front */
export function captureDom(root: Element, context: CaptureContext): readonly DisplayItem[] {
  const stack: Stack = { items: [], raised: [] };
  visit(root, 1, stack, context);
  return flatten(stack);
}

/** The content of a stacking context. A descendant with a z-index lies above all the rest, wherever it is in the tree. */
interface Stack {
  readonly items: DisplayItem[];
  readonly raised: { readonly zIndex: number; readonly items: readonly DisplayItem[] }[];
}

function flatten({ items, raised }: Stack): DisplayItem[] {
  return [...items, ...raised.toSorted((a, b) => a.zIndex - b.zIndex).flatMap((each) => each.items)];
}

/** @param parentOpacity the combined opacity of all ancestors */
function visit(element: Element, parentOpacity: number, parent: Stack, context: CaptureContext): void {
  const style = getComputedStyle(element);
  const opacity = parentOpacity * Number(style.opacity);
  // `inset(50%)` marks content that is for screen readers only.
  if (style.display === 'none' || opacity < 0.01 || style.clipPath.startsWith('inset(50%')) return;
  // A closed `details` still lays its content out.
  if (element.matches('details:not([open]) > :not(summary)')) return;
  const isVisible = style.visibility === 'visible';
  const zIndex = Number(style.zIndex) || 0;
  const into: DisplayItem[] = zIndex > 0 ? [] : parent.items;
  if (zIndex > 0) parent.raised.push({ zIndex, items: into });
  if (element.namespaceURI === 'http://www.w3.org/2000/svg' && element.localName !== 'svg') {
    if (element.localName === 'text') into.push(...(isVisible ? captureSvgText(element as SVGTextElement, opacity) : []));
    else {
      if (isVisible && isGeometry(element)) into.push(...captureSvgShape(element, style, opacity));
      for (const child of element.children) visit(child, opacity, { ...parent, items: into }, context);
    }
    return;
  }
  if (isVisible) into.push(...captureBoxes(element, style, opacity));
  const recorder = context.recorders.get(element);
  if (recorder !== undefined && isVisible) into.push(...canvasOf(element as HTMLCanvasElement, recorder, opacity));
  const isClipped = needsClip(element, style);
  const hasOwnStack = isClipped || style.zIndex !== 'auto' || style.isolation === 'isolate';
  const inside: Stack = hasOwnStack ? { items: [], raised: [] } : parent;
  for (const child of childrenInPaintOrder(element)) {
    if (child.nodeType === Node.TEXT_NODE) {
      if (isVisible) inside.items.push(...captureHtmlText(child as Text, style, opacity, context.measure));
    } else visit(child as Element, opacity, inside, context);
  }
  if (isClipped) into.push(clipTo(element.getBoundingClientRect(), flatten(inside), context.measure));
  else if (hasOwnStack) into.push(...flatten(inside));
}

function isGeometry(element: Element): element is SVGGeometryElement {
  return 'getTotalLength' in element;
}

/** The children in paint order: positioned elements above static ones, then by z-index. */
function childrenInPaintOrder(element: Element): readonly (Element | ChildNode)[] {
  const levelOf = (node: ChildNode) => {
    if (node.nodeType !== Node.ELEMENT_NODE) return 0;
    const { position, zIndex } = getComputedStyle(node as Element);
    return position === 'static' ? 0 : 1 + (Number(zIndex) || 0);
  };
  const children = [...element.childNodes].filter(({ nodeType }) => nodeType === Node.ELEMENT_NODE || nodeType === Node.TEXT_NODE);
  return children
    .map((node) => ({ node, level: levelOf(node) }))
    .sort((a, b) => a.level - b.level)
    .map(({ node }) => node);
}

/** Clips only if the content really overflows, because most programs handle images without clip paths better. */
function needsClip(element: Element, { overflowX, overflowY }: CSSStyleDeclaration): boolean {
  return (overflowX !== 'visible' || overflowY !== 'visible') && overflows(element);
}

export function overflows(element: Element): boolean {
  return element.scrollWidth > element.clientWidth + 1 || element.scrollHeight > element.clientHeight + 1;
}

/** Maps a canvas's recorded items from canvas pixels, which may be denser, to viewport px. */
function canvasOf(canvas: HTMLCanvasElement, recorder: CanvasRecorder, opacity: number): readonly DisplayItem[] {
  const { x, y, width, height } = canvas.getBoundingClientRect();
  const toViewport = [width / canvas.width, 0, 0, height / canvas.height, x, y] as const;
  const fade = <T extends { readonly alpha: number }>(colour: T): T => ({ ...colour, alpha: colour.alpha * opacity });
  const place = (item: DisplayItem): DisplayItem => {
    const matrix = multiply(toViewport, item.matrix);
    if (item.type === 'clipped') return { ...item, matrix, parts: item.parts.map(place) };
    const { fill, stroke } = item;
    return { ...item, matrix, fill: fill && fade(fill), stroke: stroke && { ...stroke, colour: fade(stroke.colour) } };
  };
  return recorder.parts().map(place);
}
