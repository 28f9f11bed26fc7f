/** Measures colours given as `#rrggbb`: WCAG contrast, and the CIEDE2000 difference with and without a colour vision deficiency. */
type Triple = readonly [number, number, number];
type Matrix = readonly [Triple, Triple, Triple];

/** Transforms of linear sRGB, from Machado, Oliveira and Fernandes (2009), at full severity. */
export const VISIONS = {
  normal: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
} as const satisfies Record<string, Matrix>;

/** From linear sRGB to XYZ, relative to the D65 white point. */
const TO_XYZ: Matrix = [
  [0.43395, 0.37621, 0.18984],
  [0.21267, 0.71515, 0.07218],
  [0.01776, 0.10947, 0.87277],
];

const map = ([x, y, z]: Triple, change: (value: number) => number): Triple => [change(x), change(y), change(z)];
const dot = (a: Triple, b: Triple): number => a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
const transform = (matrix: Matrix, v: Triple): Triple => [dot(matrix[0], v), dot(matrix[1], v), dot(matrix[2], v)];
const sin = (degrees: number): number => Math.sin((degrees * Math.PI) / 180);
const cos = (degrees: number): number => sin(degrees + 90);

function toXyz(colour: string, vision: Matrix): Triple {
  const linear = map([1, 3, 5], (at) => {
    const value = Number.parseInt(colour.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  return transform(
    TO_XYZ,
    map(transform(vision, linear), (value) => Math.min(1, Math.max(0, value))),
  );
}

function toLab(colour: string, vision: Matrix): Triple {
  const [x, y, z] = map(toXyz(colour, vision), (value) => (value > 0.008856 ? Math.cbrt(value) : 7.787 * value + 16 / 116));
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

function toPolar(a: number, b: number): { chroma: number; hue: number } {
  return { chroma: Math.hypot(a, b), hue: ((Math.atan2(b, a) * 180) / Math.PI + 360) % 360 };
}

export function contrast(first: string, second: string): number {
  const ratio = (toXyz(first, VISIONS.normal)[1] + 0.05) / (toXyz(second, VISIONS.normal)[1] + 0.05);
  return Math.max(ratio, 1 / ratio);
}

export function difference(first: string, second: string, vision: Matrix): number {
  return ciede2000(toLab(first, vision), toLab(second, vision));
}

/** As in Sharma, Wu and Dalal (2005). */
export function ciede2000([l1, a1, b1]: Triple, [l2, a2, b2]: Triple): number {
  const saturation = (chroma: number) => Math.sqrt(chroma ** 7 / (chroma ** 7 + 25 ** 7));
  const stretch = 1.5 - saturation((Math.hypot(a1, b1) + Math.hypot(a2, b2)) / 2) / 2;
  const p = toPolar(a1 * stretch, b1);
  const q = toPolar(a2 * stretch, b2);
  const turn = ((q.hue - p.hue + 540) % 360) - 180;
  const hue = (p.hue + turn / 2 + 360) % 360;
  const chroma = (p.chroma + q.chroma) / 2;
  const fromGrey = ((l1 + l2) / 2 - 50) ** 2;
  const weight = 1 - 0.17 * cos(hue - 30) + 0.24 * cos(2 * hue) + 0.32 * cos(3 * hue + 6) - 0.2 * cos(4 * hue - 63);
  const dl = (l2 - l1) / (1 + (0.015 * fromGrey) / Math.sqrt(20 + fromGrey));
  const dc = (q.chroma - p.chroma) / (1 + 0.045 * chroma);
  const dh = (2 * Math.sqrt(p.chroma * q.chroma) * sin(turn / 2)) / (1 + 0.015 * chroma * weight);
  const rotation = -2 * saturation(chroma) * sin(60 * Math.exp(-(((hue - 275) / 25) ** 2)));
  return Math.sqrt(dl ** 2 + dc ** 2 + dh ** 2 + rotation * dc * dh);
}
