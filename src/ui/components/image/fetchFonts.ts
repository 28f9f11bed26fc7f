/** Fetches the page's fonts as base64, to embed them in an exported SVG. */
import { bytesOfOctets } from '../../../base/index.ts';
import { WEB_FONTS } from '../../core/fonts/webFonts.ts';
import type { EmbeddedFont } from './svg.ts';

/** Skips fonts that fail to load. The SVG then falls back to an installed font. */
export async function fetchFonts(): Promise<readonly EmbeddedFont[]> {
  const fonts = WEB_FONTS.map(async ({ family, url, weight }) => {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: ${response.status}`);
    return { family, weight, data: btoa(bytesOfOctets(new Uint8Array(await response.arrayBuffer()))) };
  });
  const outcomes = await Promise.allSettled(fonts);
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
}
