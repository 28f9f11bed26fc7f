/** Exports the visible range as SVG or PNG. */

import { fetchFonts } from '../../components/image/fetchFonts.ts';
import { rasterize, toPng } from '../../components/image/png.ts';
import { toSvg } from '../../components/image/svg.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import type { DiagramInput } from './layout/primitives.ts';
import { createMeasure, fontsOf, PRINT_PALETTE } from './paint.ts';
import { FONT_SIZE, toDisplayList, WIDTH } from './toDisplayList.ts';

export interface ImageFormat {
  readonly type: 'svg' | 'png';
  /** Black on white. */
  readonly isPrint: boolean;
}

const PNG_WIDTH = 2 * WIDTH;

export async function exportImage(
  shown: DiagramInput,
  { type, isPrint }: ImageFormat,
  tokens: Tokens,
  title: string,
  notice: string,
): Promise<Blob> {
  const fonts = fontsOf(tokens, FONT_SIZE);
  const image = toDisplayList(
    { ...shown, measure: createMeasure(fonts), palette: isPrint ? PRINT_PALETTE : shown.palette },
    fonts,
    title,
    notice,
  );
  if (type === 'svg') return new Blob([toSvg(image, await fetchFonts(), WIDTH)], { type: 'image/svg+xml' });
  const canvas = document.createElement('canvas');
  rasterize(canvas, image, PNG_WIDTH);
  return toPng(canvas);
}
