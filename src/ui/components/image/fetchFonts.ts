/** Fetches the page's fonts as base64, to embed them in an exported SVG. */
import { WEB_FONTS } from '../../core/fonts/webFonts.ts';
import { bytesOfFile } from '../../persistence/importExport/snapshotFile.ts';
import type { EmbeddedFont } from './svg.ts';

/** Skips fonts that fail to load. The SVG then falls back to an installed font. */
export async function fetchFonts(): Promise<readonly EmbeddedFont[]> {
  const fonts = WEB_FONTS.map(async ({ family, url, weight }) => {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: ${response.status}`);
    return { family, weight, data: btoa(await bytesOfFile(await response.blob())) };
  });
  const outcomes = await Promise.allSettled(fonts);
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
}
