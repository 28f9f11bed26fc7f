/** Caches message glyphs as bitmaps, because copying hundreds of bitmaps is cheaper than drawing hundreds of paths. */

import type { Pen } from './glyphShapes.ts';
import { drawGlyph, type GlyphKind, type GlyphStyle, glyphExtent } from './messageGlyphs.ts';

/** Bitmaps are created on first use. Clear the cache when colours or sizes may have changed. */
export interface GlyphCache {
  /** A bitmap `glyphSide(size)` px square. Undefined without OffscreenCanvas: the caller then draws the glyph directly. */
  bitmap(kind: GlyphKind, size: number, count: number, style: GlyphStyle, scale: number): CanvasImageSource | undefined;
  clear(): void;
}

/** Includes padding for strokes that extend beyond the glyph's box. */
export function glyphSide(size: number): number {
  return Math.ceil(size * 1.25);
}

/** Draws a glyph on a disc of the background colour, which hides the link behind it. */
export function drawGlyphWithBackdrop(pen: Pen, kind: GlyphKind, size: number, count: number, style: GlyphStyle): void {
  pen.fillStyle = style.background;
  pen.beginPath();
  pen.arc(0, 0, ((glyphExtent(kind) + 1) * size) / 24, 0, 2 * Math.PI);
  pen.fill();
  drawGlyph(pen, kind, size, count, style);
}

export function createGlyphCache(): GlyphCache {
  const bitmaps = new Map<string, OffscreenCanvas>();
  return {
    bitmap(kind, size, count, style, scale) {
      if (typeof OffscreenCanvas === 'undefined') return undefined;
      const shown = kind === 'append' ? Math.min(count, 999) : 0;
      const key = `${kind}|${size}|${shown}|${style.colour}|${style.background}|${scale}`;
      let bitmap = bitmaps.get(key);
      if (bitmap === undefined) {
        const side = glyphSide(size);
        bitmap = new OffscreenCanvas(Math.ceil(side * scale), Math.ceil(side * scale));
        const pen = bitmap.getContext('2d');
        if (pen === null) return undefined;
        pen.scale(scale, scale);
        pen.translate(side / 2, side / 2);
        drawGlyphWithBackdrop(pen, kind, size, count, style);
        bitmaps.set(key, bitmap);
      }
      return bitmap;
    },
    clear: () => bitmaps.clear(),
  };
}
