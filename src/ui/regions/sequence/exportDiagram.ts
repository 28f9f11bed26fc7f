/** Exports the diagram as SVG or PNG. */

import { type ImageType, toImageFile } from '../../components/image/imageFile.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import type { DiagramInput } from './layout/primitives.ts';
import { fontsOf, measureOf, PRINT_PALETTE } from './paint.ts';
import { FONT_SIZE, toDisplayList, WIDTH } from './toDisplayList.ts';

export interface ImageFormat {
  readonly type: ImageType;
  /** Black on white. */
  readonly isPrint: boolean;
}

export function exportImage(
  shown: DiagramInput,
  { type, isPrint }: ImageFormat,
  tokens: Tokens,
  title: string,
  notice: string,
): Promise<Blob> {
  const fonts = fontsOf(tokens, FONT_SIZE);
  const image = toDisplayList(
    { ...shown, measure: measureOf(tokens, FONT_SIZE), palette: isPrint ? PRINT_PALETTE : shown.palette },
    fonts,
    title,
    notice,
  );
  return toImageFile(image, type, type === 'png' ? 2 * WIDTH : WIDTH);
}
