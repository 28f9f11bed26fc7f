/**
 * Arithmetic coder for links, driven by a primed model ({@link CompressionModel}). DEFLATE's output is more than twice as long for
 * a short run, and the browser's implementation is asynchronous, which is too late for a click that copies a link.
 */
import type { Bytes } from '../../base/index.ts';
import { type CompressionModel, learn, predict } from './model.ts';

/** Terminates the text, which contains no other zero byte. */
const END = 0;
const MAX_UINT32 = 0xffff_ffff;

/**
 * @param text must not contain a zero byte
 * @param model the model, which is updated in place
 */
export function compress(text: Bytes, model: CompressionModel): Bytes {
  const out: number[] = [];
  let low = 0;
  let high = MAX_UINT32;
  for (let at = 0; at <= text.length; at++) {
    const symbol = at === text.length ? END : text.charCodeAt(at);
    for (let shift = 7; shift >= 0; shift--) {
      const middle = split(low, high, predict(model));
      const bit = (symbol >> shift) & 1 ? 1 : 0;
      if (bit === 1) high = middle;
      else low = middle + 1;
      learn(model, bit);
      for (; (low ^ high) >>> 24 === 0; high = ((high << 8) | 255) >>> 0) {
        out.push(high >>> 24);
        low = (low << 8) >>> 0;
      }
    }
  }
  // The decoder pads with zeros, so the shortest number inside the interval is enough.
  const unit = [0x100_0000, 0x1_0000, 0x100, 1].find((each) => Math.ceil(low / each) * each <= high) ?? 1;
  const last = Math.ceil(low / unit) * unit;
  out.push(last >>> 24, (last >>> 16) & 255, (last >>> 8) & 255, last & 255);
  while (out.at(-1) === 0) out.pop();
  return out.map((byte) => String.fromCharCode(byte)).join('');
}

/**
 * @param model in the same state as for {@link compress}
 * @returns undefined as soon as the text exceeds `maxBytes` bytes
 */
export function decompress(bytes: Bytes, model: CompressionModel, maxBytes: number): Bytes | undefined {
  const out: string[] = [];
  let low = 0;
  let high = MAX_UINT32;
  let value = 0;
  let at = 0;
  const next = () => (at < bytes.length ? bytes.charCodeAt(at++) : 0);
  for (let i = 0; i < 4; i++) value = ((value << 8) | next()) >>> 0;
  while (out.length <= maxBytes) {
    let symbol = 0;
    for (let i = 0; i < 8; i++) {
      const middle = split(low, high, predict(model));
      const bit = value <= middle ? 1 : 0;
      if (bit === 1) high = middle;
      else low = middle + 1;
      learn(model, bit);
      symbol = symbol * 2 + bit;
      for (; (low ^ high) >>> 24 === 0; high = ((high << 8) | 255) >>> 0) {
        low = (low << 8) >>> 0;
        value = ((value << 8) | next()) >>> 0;
      }
    }
    if (symbol === END) return out.join('');
    out.push(String.fromCharCode(symbol));
  }
  return undefined;
}

/** Upper end of the subinterval for a 1 bit. */
function split(low: number, high: number, probability: number): number {
  return low + Math.floor(((high - low) * probability) / 65_536);
}
