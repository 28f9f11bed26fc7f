/** Makes an SVG or PNG file of a display list. */
import { bytesOfOctets } from '../../../base/index.ts';
import type { DisplayList } from './displayList.ts';
import { fetchFonts } from './fetchAssets.ts';
import { rasterize, toPng } from './png.ts';
import { toSvg } from './svg.ts';

export type ImageType = 'svg' | 'png';

/** Rejects if a PNG is too large for the browser. @param width of the file, in px */
export async function toImageFile(image: DisplayList, type: ImageType, width: number): Promise<Blob> {
  if (type === 'svg') {
    const fonts = (await fetchFonts()).map(({ family, weight, octets }) => ({ family, weight, data: btoa(bytesOfOctets(octets)) }));
    return new Blob([toSvg(image, fonts, width)], { type: 'image/svg+xml' });
  }
  const canvas = document.createElement('canvas');
  rasterize(canvas, image, width);
  return toPng(canvas);
}
