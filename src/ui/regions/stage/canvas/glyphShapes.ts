/** Canvas path primitives for message glyphs, centred on the origin. Closed shapes are left for the caller to fill or stroke. */

/** The subset of the 2D context that glyphs use. Tests supply a recording implementation. */
export type Pen = Pick<
  CanvasRenderingContext2D,
  | 'save'
  | 'restore'
  | 'translate'
  | 'scale'
  | 'beginPath'
  | 'closePath'
  | 'moveTo'
  | 'lineTo'
  | 'arc'
  | 'arcTo'
  | 'quadraticCurveTo'
  | 'bezierCurveTo'
  | 'fill'
  | 'stroke'
  | 'fillText'
  | 'setLineDash'
  | 'fillStyle'
  | 'strokeStyle'
  | 'lineWidth'
  | 'lineCap'
  | 'lineJoin'
  | 'font'
  | 'textAlign'
  | 'textBaseline'
  | 'globalAlpha'
>;

type Vertex = readonly [number, number];

export function line(pen: Pen, from: Vertex, to: Vertex): void {
  pen.beginPath();
  pen.moveTo(from[0], from[1]);
  pen.lineTo(to[0], to[1]);
  pen.stroke();
}

export function circle(pen: Pen, radius: number): void {
  pen.beginPath();
  pen.arc(0, 0, radius, 0, 2 * Math.PI);
}

export function shape(pen: Pen, vertices: readonly Vertex[]): void {
  pen.beginPath();
  const [first, ...rest] = vertices;
  if (first !== undefined) pen.moveTo(first[0], first[1]);
  for (const [x, y] of rest) pen.lineTo(x, y);
  pen.closePath();
}

export function box(pen: Pen, halfWidth: number, halfHeight: number): void {
  const r = 3.5;
  pen.beginPath();
  pen.moveTo(-halfWidth + r, -halfHeight);
  pen.arcTo(halfWidth, -halfHeight, halfWidth, halfHeight, r);
  pen.arcTo(halfWidth, halfHeight, -halfWidth, halfHeight, r);
  pen.arcTo(-halfWidth, halfHeight, -halfWidth, -halfHeight, r);
  pen.arcTo(-halfWidth, -halfHeight, halfWidth, -halfHeight, r);
  pen.closePath();
}

export function capsule(pen: Pen, width: number, height: number): void {
  const r = height / 2;
  const x = width / 2 - r;
  pen.moveTo(-x, -r);
  pen.lineTo(x, -r);
  pen.arc(x, 0, r, -Math.PI / 2, Math.PI / 2);
  pen.lineTo(-x, r);
  pen.arc(-x, 0, r, Math.PI / 2, (Math.PI * 3) / 2);
  pen.closePath();
}

export function triangle(pen: Pen, half: number, height: number): void {
  shape(pen, [
    [0, -height],
    [half, height * 0.92],
    [-half, height * 0.92],
  ]);
}

export function diamond(pen: Pen, r: number): void {
  shape(pen, [
    [0, -r],
    [r, 0],
    [0, r],
    [-r, 0],
  ]);
}

export function hexagon(pen: Pen, r: number): void {
  const h = r * 0.866;
  shape(pen, [
    [0, -r],
    [h, -r / 2],
    [h, r / 2],
    [0, r],
    [-h, r / 2],
    [-h, -r / 2],
  ]);
}

export function leaderMark(pen: Pen, width: number, baseY: number): void {
  const h = width * 0.62;
  const k = width / 2;
  shape(pen, [
    [-k * 0.82, baseY],
    [-k, baseY - h * 0.72],
    [-k * 0.44, baseY - h * 0.36],
    [0, baseY - h],
    [k * 0.44, baseY - h * 0.36],
    [k, baseY - h * 0.72],
    [k * 0.82, baseY],
  ]);
}

export function tick(pen: Pen, k: number): void {
  pen.beginPath();
  pen.moveTo(-6 * k, 0.5 * k);
  pen.lineTo(-1.8 * k, 4.8 * k);
  pen.lineTo(6.4 * k, -5 * k);
  pen.stroke();
}

export function cross(pen: Pen, k: number): void {
  line(pen, [-5 * k, -5 * k], [5 * k, 5 * k]);
  line(pen, [5 * k, -5 * k], [-5 * k, 5 * k]);
}

export function arrow(pen: Pen): void {
  line(pen, [-4.5, 0], [4, 0]);
  pen.beginPath();
  pen.moveTo(1, -3.4);
  pen.lineTo(4.6, 0);
  pen.lineTo(1, 3.4);
  pen.stroke();
}

/** A speech bubble with its tail on the left (`-1`, a request) or on the right (`1`, a response). */
export function bubble(pen: Pen, tail: -1 | 1): void {
  const t = tail;
  pen.beginPath();
  pen.moveTo(-7.5, -9);
  pen.lineTo(7.5, -9);
  pen.quadraticCurveTo(10.5, -9, 10.5, -6);
  pen.lineTo(10.5, 2);
  pen.quadraticCurveTo(10.5, 5, 7.5, 5);
  if (t === 1) {
    pen.lineTo(5.5, 5);
    pen.lineTo(5.5, 9.5);
    pen.lineTo(0.5, 5);
  } else {
    pen.lineTo(-0.5, 5);
    pen.lineTo(-5.5, 9.5);
    pen.lineTo(-5.5, 5);
  }
  pen.lineTo(-7.5, 5);
  pen.quadraticCurveTo(-10.5, 5, -10.5, 2);
  pen.lineTo(-10.5, -6);
  pen.quadraticCurveTo(-10.5, -9, -7.5, -9);
  pen.closePath();
}
