/** Converts the page's SVG geometry elements to display list shapes, with their computed styles inlined. */
import {
  boxPath,
  type DisplayItem,
  formatPx,
  type Matrix,
  parseColour,
  type ShapeItem,
  type Stroke,
} from '../../components/image/displayList.ts';

export function matrixOf(element: SVGGraphicsElement): Matrix {
  const { a = 1, b = 0, c = 0, d = 1, e = 0, f = 0 } = element.getScreenCTM() ?? {};
  return [a, b, c, d, e, f];
}

/** Returns one shape, or separate stroke and fill shapes if `paint-order` puts the stroke below the fill. */
export function captureSvgShape(element: SVGGeometryElement, style: CSSStyleDeclaration, opacity: number): readonly DisplayItem[] {
  const d = pathOf(element, style);
  const fill = parseColour(style.fill, opacity * Number(style.fillOpacity));
  const stroke = strokeOf(style, opacity, dashScale(element));
  if (d === '' || (fill ?? stroke) === undefined) return [];
  const shape: Omit<ShapeItem, 'fill' | 'stroke'> = { type: 'shape', d, matrix: matrixOf(element) };
  if (stroke === undefined || fill === undefined || !style.paintOrder.startsWith('stroke')) return [{ ...shape, fill, stroke }];
  return [
    { ...shape, fill: undefined, stroke },
    { ...shape, fill, stroke: undefined },
  ];
}

/** @param scale multiplies the dash lengths, for elements with a `pathLength` */
export function strokeOf(style: CSSStyleDeclaration, opacity: number, scale = 1): Stroke | undefined {
  const colour = parseColour(style.stroke, opacity * Number(style.strokeOpacity));
  const width = Number.parseFloat(style.strokeWidth);
  if (colour === undefined || !(width > 0)) return undefined;
  const dash = (style.strokeDasharray.match(/[\d.]+/g) ?? []).map((part) => Number(part) * scale);
  return {
    colour,
    width,
    dash,
    // The casts hold because SVG and canvas use the same keywords.
    cap: style.strokeLinecap as CanvasLineCap,
    join: style.strokeLinejoin as CanvasLineJoin,
  };
}

function dashScale(element: SVGGeometryElement): number {
  const attribute = Number(element.getAttribute('pathLength') ?? 0);
  return attribute > 0 ? element.getTotalLength() / attribute : 1;
}

function pathOf(element: SVGGeometryElement, style: CSSStyleDeclaration): string {
  const px = (name: string) => Number.parseFloat(style.getPropertyValue(name)) || 0;
  const attribute = (name: string) => Number(element.getAttribute(name) ?? 0);
  switch (element.localName) {
    case 'path':
      return element.getAttribute('d') ?? '';
    case 'circle': {
      const x = px('cx');
      const y = px('cy');
      const r = formatPx(px('r'));
      if (Number(r) <= 0) return '';
      const ends = [formatPx(x - Number(r)), formatPx(x + Number(r))];
      return `M${ends[0]} ${formatPx(y)}A${r} ${r} 0 0 1 ${ends[1]} ${formatPx(y)}A${r} ${r} 0 0 1 ${ends[0]} ${formatPx(y)}Z`;
    }
    case 'rect': {
      const radius = px('rx');
      return boxPath(px('x'), px('y'), px('width'), px('height'), [radius, radius, radius, radius]);
    }
    case 'line':
      return `M${attribute('x1')} ${attribute('y1')}L${attribute('x2')} ${attribute('y2')}`;
    default:
      return '';
  }
}
