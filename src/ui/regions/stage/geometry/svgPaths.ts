/** Builds SVG path data for arcs, crowns and polygons. */
import { type Box, type Point, polar, type Segment, towards } from './primitives.ts';

/** Icons in an 18-unit square, for a member's badges and menu. */
export const DISK_PATH = 'M3.5 4.6C3.5 1.8 14.5 1.8 14.5 4.6S3.5 7.4 3.5 4.6V13.4C3.5 16.2 14.5 16.2 14.5 13.4V4.6';
export const CLOCK_PATH = 'M15.5 9a6.5 6.5 0 1 1-13 0a6.5 6.5 0 0 1 13 0M9 5.2V9L11.6 10.6';

/** An arc around the origin, in degrees clockwise from the top. */
export function arcPath(radius: number, from: number, to: number): string {
  const [x, y] = polar(radius, from);
  const [u, v] = polar(radius, to);
  return `M${round(x)} ${round(y)}A${round(radius)} ${round(radius)} 0 ${to - from > 180 ? 1 : 0} 1 ${round(u)} ${round(v)}`;
}

/** A crown of this width, with the middle of its base at the origin. */
export function leaderMarkPath(width: number): string {
  const h = width * 0.62;
  const k = width / 2;
  return `M${round(-k * 0.82)} 0L${round(-k)} ${round(-h * 0.72)}L${round(-k * 0.44)} ${round(-h * 0.36)}L0 ${round(-h)}L${round(k * 0.44)} ${round(-h * 0.36)}L${round(k)} ${round(-h * 0.72)}L${round(k * 0.82)} 0Z`;
}

/** A crown on a disc around the origin, with a band of this width and height for a word, and points of this height above that. */
export function bandedCrownPath(radius: number, { width, height }: Box, points: number): string {
  const half = width / 2;
  const top = -radius - height;
  const foot = { x: 0.88 * half, y: -Math.sqrt(radius ** 2 - (0.88 * half) ** 2) };
  const right = [{ x: 0.5 * half, y: top }, { x: 1.14 * half, y: top - 0.7 * points }, foot];
  const left = right.map(({ x, y }) => ({ x: -x, y })).reverse();
  const outline = polygonPath([...left, { x: 0, y: top - points }, ...right]).slice(0, -1);
  return `${outline}A${radius} ${radius} 0 0 0 ${round(-foot.x)} ${round(foot.y)}Z`;
}

export function polygonPath(points: readonly Point[]): string {
  return points.length === 0 ? '' : `${points.map((p, i) => `${i === 0 ? 'M' : 'L'}${round(p.x)} ${round(p.y)}`).join('')}Z`;
}

/** A polygon whose corners are rounded by `radius` where its sides allow. */
export function roundedPath(points: readonly Point[], radius: number): string {
  if (points.length < 3) return polygonPath(points);
  const parts = points.map((p, i) => {
    const before = points[(i + points.length - 1) % points.length] ?? p;
    const after = points[(i + 1) % points.length] ?? p;
    const a = towards(p, before, radius);
    const b = towards(p, after, radius);
    return `${i === 0 ? 'M' : 'L'}${round(a.x)} ${round(a.y)}Q${round(p.x)} ${round(p.y)} ${round(b.x)} ${round(b.y)}`;
  });
  return `${parts.join('')}Z`;
}

export function round(value: number): number {
  return Math.round(value * 10) / 10;
}

/** Two opposite arrows, in a box of 18. */
export const SWAP_PATH = 'M3 5.8H15M12.2 3L15 5.8L12.2 8.6M15 12.2H3M5.8 9.4L3 12.2L5.8 15';

/** Segments that share an end form one line, so that its dashes continue. */
export function segmentsPath(segments: readonly Segment[]): string {
  const commands = segments.map(({ from, to }, i) => {
    const move = segments[i - 1]?.to === from ? '' : `M${round(from.x)} ${round(from.y)}`;
    return `${move}L${round(to.x)} ${round(to.y)}`;
  });
  return commands.join('');
}
