/** 2D geometry primitives: points, segments, rectangles and convex polygons. Units are px, and y points down. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box {
  readonly width: number;
  readonly height: number;
}

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

/** Distance from a rectangle to a point; 0 inside it. */
export function distanceTo(rect: Rect, point: Point): number {
  const x = Math.max(rect.x - point.x, 0, point.x - rect.x - rect.width);
  const y = Math.max(rect.y - point.y, 0, point.y - rect.y - rect.height);
  return Math.sqrt(x * x + y * y); // much faster than `Math.hypot`
}

export function distanceBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** The clockwise turn from one point to another, as seen from `centre`: −π … π. */
export function angleAt(centre: Point, from: Point, to: Point): number {
  const turn = Math.atan2(to.y - centre.y, to.x - centre.x) - Math.atan2(from.y - centre.y, from.x - centre.x);
  return Math.atan2(Math.sin(turn), Math.cos(turn));
}

/** The segments between consecutive points. */
export function segmentsOf(points: readonly Point[]): readonly Segment[] {
  return points.slice(1).map((to, i) => ({ from: points[i] ?? to, to }));
}

export function along(segment: Segment, fraction: number): Point {
  return {
    x: segment.from.x + (segment.to.x - segment.from.x) * fraction,
    y: segment.from.y + (segment.to.y - segment.from.y) * fraction,
  };
}

/** Where two segments cross, as a fraction of the first; undefined when they do not. Touching ends count. */
export function crossing(a: Segment, b: Segment): number | undefined {
  const ax = a.to.x - a.from.x;
  const ay = a.to.y - a.from.y;
  const bx = b.to.x - b.from.x;
  const by = b.to.y - b.from.y;
  const cross = ax * by - ay * bx;
  if (Math.abs(cross) < 1e-9) return undefined;
  const dx = b.from.x - a.from.x;
  const dy = b.from.y - a.from.y;
  const t = (dx * by - dy * bx) / cross;
  const u = (dx * ay - dy * ax) / cross;
  return t >= 0 && t <= 1 && u >= 0 && u <= 1 ? t : undefined;
}

/** Extends a segment to the edges of the box, inset by `margin`. Returns it unchanged if its line misses the box. */
export function extendToBox(segment: Segment, box: Box, margin = 0): Segment {
  const { from, to } = segment;
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  let low = Number.NEGATIVE_INFINITY;
  let high = Number.POSITIVE_INFINITY;
  const clip = (start: number, delta: number, size: number) => {
    if (Math.abs(delta) < 1e-9) return;
    const a = (margin - start) / delta;
    const b = (size - margin - start) / delta;
    low = Math.max(low, Math.min(a, b));
    high = Math.min(high, Math.max(a, b));
  };
  clip(from.x, dx, box.width);
  clip(from.y, dy, box.height);
  if (!(low < high) || !Number.isFinite(low) || !Number.isFinite(high)) return segment;
  return { from: { x: from.x + dx * low, y: from.y + dy * low }, to: { x: from.x + dx * high, y: from.y + dy * high } };
}

/** Signed distance from a directed line to a point. The sign gives the side. */
export function sideOf(line: Segment, point: Point): number {
  const dx = line.to.x - line.from.x;
  const dy = line.to.y - line.from.y;
  return ((point.y - line.from.y) * dx - (point.x - line.from.x) * dy) / Math.max(1e-9, Math.hypot(dx, dy));
}

export function corners(rect: Rect): readonly Point[] {
  const { x, y, width, height } = rect;
  return [
    { x, y },
    { x: x + width, y },
    { x: x + width, y: y + height },
    { x, y: y + height },
  ];
}

export function nearestOn(segment: Segment, point: Point): Point {
  const dx = segment.to.x - segment.from.x;
  const dy = segment.to.y - segment.from.y;
  const length = dx * dx + dy * dy;
  if (length === 0) return segment.from;
  const t = ((point.x - segment.from.x) * dx + (point.y - segment.from.y) * dy) / length;
  return along(segment, Math.max(0, Math.min(1, t)));
}

export function distanceToSegment(segment: Segment, point: Point): number {
  const near = nearestOn(segment, point);
  return Math.sqrt((near.x - point.x) ** 2 + (near.y - point.y) ** 2);
}

/** Distance from a convex polygon to a point; 0 inside it. */
export function distanceToPolygon(polygon: readonly Point[], point: Point): number {
  if (inside(polygon, point)) return 0;
  return Math.min(...polygon.map((from, i) => distanceToSegment({ from, to: polygon[(i + 1) % polygon.length] ?? from }, point)));
}

/** Convex hull, anticlockwise on screen; Andrew's monotone chain. */
export function hull(points: readonly Point[]): readonly Point[] {
  const sorted = [...points].sort((a, b) => a.x - b.x || a.y - b.y);
  if (sorted.length < 3) return sorted;
  const half = (list: readonly Point[]) => {
    const chain: Point[] = [];
    for (const p of list) {
      for (;;) {
        const a = chain.at(-2);
        const b = chain.at(-1);
        if (a === undefined || b === undefined || (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x) > 0) break;
        chain.pop();
      }
      chain.push(p);
    }
    chain.pop();
    return chain;
  };
  return [...half(sorted), ...half(sorted.reverse())];
}

/** The part of a convex polygon on the side of the line where `keep` lies. */
export function clipPolygon(polygon: readonly Point[], line: Segment, keep: Point): readonly Point[] {
  const wanted = Math.sign(sideOf(line, keep));
  const result: Point[] = [];
  polygon.forEach((p, i) => {
    const q = polygon[(i + 1) % polygon.length] ?? p;
    const a = sideOf(line, p) * wanted;
    const b = sideOf(line, q) * wanted;
    if (a >= 0) result.push(p);
    if ((a > 0 && b < 0) || (a < 0 && b > 0)) result.push(along({ from: p, to: q }, a / (a - b)));
  });
  return result;
}

/** The same for a segment and several lines. Undefined if nothing of it is left. */
export function clipSegment(segment: Segment, lines: readonly Segment[], keep: Point): Segment | undefined {
  let ends: readonly Point[] = [segment.from, segment.to];
  // As a polygon, a segment has two edges, so it meets a line twice.
  for (const line of lines) ends = clipPolygon(ends, line, keep).slice(0, 2);
  const [from, to] = ends;
  return from && to && { from, to };
}

export function inside(polygon: readonly Point[], point: Point): boolean {
  let sign = 0;
  for (let i = 0; i < polygon.length; i++) {
    const from = polygon[i];
    const to = polygon[(i + 1) % polygon.length];
    if (from === undefined || to === undefined) return false;
    const side = Math.sign(sideOf({ from, to }, point));
    if (side === 0) continue;
    if (sign !== 0 && side !== sign) return false;
    sign = side;
  }
  return true;
}

export function grow(rect: Rect, margin: number): Rect {
  return { x: rect.x - margin, y: rect.y - margin, width: rect.width + 2 * margin, height: rect.height + 2 * margin };
}

export function rectsOverlap(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

export function rectCrossesSegment(rect: Rect, segment: Segment): boolean {
  const { from, to } = segment;
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const x = rect.x + (rect.width - from.x - to.x) / 2;
  const y = rect.y + (rect.height - from.y - to.y) / 2;
  // The separating axis test, on the two axes and the segment's normal.
  return (
    2 * Math.abs(x) <= rect.width + Math.abs(dx) &&
    2 * Math.abs(y) <= rect.height + Math.abs(dy) &&
    2 * Math.abs(x * dy - y * dx) <= rect.width * Math.abs(dy) + rect.height * Math.abs(dx)
  );
}

export function overlapArea(a: Rect, b: Rect): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

export function centreOf({ x, y, width, height }: Rect): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

export function rectAround({ x, y }: Point, { width, height }: Box): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function meanOf(points: readonly Point[]): Point {
  const mean = (axis: 'x' | 'y') => points.reduce((sum, point) => sum + point[axis], 0) / points.length;
  return { x: mean('x'), y: mean('y') };
}

/** Rectangles of one size on a grid over the box, by ascending cost. */
export function gridOver(box: Box, size: Box, costOf: (rect: Rect) => number): readonly Rect[] {
  const steps = 17;
  const margin = box.width < 500 ? 8 : 14;
  const at = (step: number, free: number) => Math.round(margin + ((free - 2 * margin) * step) / (steps - 1));
  return Array.from({ length: steps * steps }, (_, i) => {
    const rect = { x: at(i % steps, box.width - size.width), y: at(Math.floor(i / steps), box.height - size.height), ...size };
    return { rect, cost: costOf(rect) };
  })
    .sort((a, b) => a.cost - b.cost)
    .map(({ rect }) => rect);
}

export function towards(from: Point, to: Point, distance: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const t = length === 0 ? 0 : Math.min(0.5, distance / length);
  return { x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t };
}

/** Converts a radius and an angle, in degrees clockwise from the top, to x and y. */
export function polar(radius: number, degrees: number): readonly [number, number] {
  const angle = ((degrees - 90) * Math.PI) / 180;
  return [radius * Math.cos(angle), radius * Math.sin(angle)];
}

/** From a point to the centre of a box whose edge is `distance` px away. */
export function offsetOf({ width, height }: Box, [dx, dy]: readonly [number, number], distance: number): Point {
  const toEdge = (share: number) => Math.max(-1, Math.min(1, 1.5 * share)) / 2;
  return { x: dx * distance + toEdge(dx) * width, y: dy * distance + toEdge(dy) * height };
}
