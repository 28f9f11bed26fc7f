/** Fetches the files of the page that an exported image needs. */
import type { WebFont } from '../../core/fonts/loadFontFaces.ts';
import { WEB_FONTS } from '../../core/fonts/webFonts.ts';

interface FetchedFont extends WebFont {
  readonly octets: Uint8Array<ArrayBuffer>;
}

/** An asset's name has a hash of its content, so any cached copy is right. */
export async function fetchAsset(url: string): Promise<Response> {
  const response = await fetch(url, { cache: 'force-cache' });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response;
}

/** Skips fonts that fail to load. The image then falls back to an installed font. */
export async function fetchFonts(): Promise<readonly FetchedFont[]> {
  const fonts = WEB_FONTS.map(async (font) => ({
    ...font,
    octets: new Uint8Array(await (await fetchAsset(font.url)).arrayBuffer()),
  }));
  const outcomes = await Promise.allSettled(fonts);
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
}
