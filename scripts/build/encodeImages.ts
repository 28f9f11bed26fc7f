/** Re-encodes screenshots with a palette: one as an indexed PNG, a third of its size, or several as a looping GIF. */
import { crc32, deflateSync } from 'node:zlib';
import gifenc, { type Palette } from 'gifenc';
import { PNG } from 'pngjs';

export interface AnimationFrame {
  readonly png: Buffer;
  readonly delayMs: number;
}

/** The most frequent colours are kept exactly, so that backgrounds and fills do not shift. */
const EXACT_COLORS = 64;
/** The palette's last index, which a GIF frame uses for unchanged pixels. */
const TRANSPARENT = 255;
/** The GIF disposal method that draws the next frame over this one. */
const KEEP_FRAME = 1;

export function encodePng(screenshot: Buffer): Buffer {
  const image = PNG.sync.read(screenshot);
  const { width, height } = image;
  const { palette, indexesOf } = quantize([image]);
  const indexes = indexesOf(image);
  const rows = Buffer.alloc((width + 1) * height); // each row starts with its filter type, 0
  for (let y = 0; y < height; y++) rows.set(indexes.subarray(y * width, (y + 1) * width), y * (width + 1) + 1);
  const bitDepthAndIndexedColor = Buffer.from([8, 3, 0, 0, 0]);
  return Buffer.concat([
    screenshot.subarray(0, 8), // the PNG signature
    pngChunk('IHDR', Buffer.concat([uint32(width), uint32(height), bitDepthAndIndexedColor])),
    pngChunk('PLTE', Buffer.from(palette.flat())),
    pngChunk('IDAT', deflateSync(rows, { level: 9 })),
    pngChunk('IEND', Buffer.alloc(0)),
  ]);
}

export function encodeGif(frames: readonly AnimationFrame[]): Uint8Array {
  const decoded = frames.map(({ png, delayMs }) => ({ image: PNG.sync.read(png), delayMs }));
  const { palette, indexesOf } = quantize(decoded.map(({ image }) => image));
  const gif = gifenc.GIFEncoder();
  let previous: Uint8Array | undefined;
  for (const { image, delayMs } of decoded) {
    const indexes = indexesOf(image);
    const changes = indexes.map((index, i) => (index === previous?.[i] ? TRANSPARENT : index));
    gif.writeFrame(changes, image.width, image.height, {
      ...(previous === undefined && { palette }),
      delay: delayMs,
      transparent: previous !== undefined,
      transparentIndex: TRANSPARENT,
      dispose: KEEP_FRAME,
    });
    previous = indexes;
  }
  gif.finish();
  return gif.bytes();
}

/** Chooses one palette for all images. */
function quantize(images: readonly PNG[]): { readonly palette: Palette; indexesOf(image: PNG): Uint8Array } {
  const counts = new Map<number, number>();
  for (const image of images) forEachRun(image, (color, from, to) => counts.set(color, (counts.get(color) ?? 0) + to - from));
  const colors = [...counts].sort(([, a], [, b]) => b - a).map(([color]) => color);
  const rare = Uint8Array.from(colors.slice(EXACT_COLORS).flatMap((color) => [...rgb(color), 255]));
  const palette = [...colors.slice(0, EXACT_COLORS).map(rgb), ...gifenc.quantize(rare, TRANSPARENT - EXACT_COLORS)];
  const nearest = new Map(colors.map((color) => [color, gifenc.nearestColorIndex(palette, rgb(color))]));
  return {
    palette,
    indexesOf(image) {
      const indexes = new Uint8Array(image.width * image.height);
      forEachRun(image, (color, from, to) => indexes.fill(nearest.get(color) ?? 0, from, to));
      return indexes;
    },
  };
}

/** Visits each run of equal pixels, with its colour as 0xRRGGBBAA. */
function forEachRun({ data }: PNG, visit: (color: number, from: number, to: number) => void): void {
  const view = new DataView(data.buffer, data.byteOffset, data.length);
  const pixels = data.length / 4;
  for (let from = 0, to = 0; from < pixels; from = to) {
    const color = view.getInt32(from * 4);
    while (to < pixels && view.getInt32(to * 4) === color) to++;
    visit(color, from, to);
  }
}

function rgb(color: number): number[] {
  return [color >>> 24, (color >>> 16) & 255, (color >>> 8) & 255];
}

function pngChunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
