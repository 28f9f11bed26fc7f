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

/** Waits until each of the page's fonts has loaded or failed. */
export function loadedFaces(): Promise<readonly FontFace[]> {
  return fulfilled([...document.fonts].map((face) => face.loaded));
}

/** Fetches the fonts in which the page measures and draws text. Without one, the image falls back to an installed font. */
export async function fetchFonts(): Promise<readonly FetchedFont[]> {
  const faces = await loadedFaces();
  const fonts = WEB_FONTS.filter(({ family }) => faces.some((face) => face.family.includes(family))).map(async (font) => ({
    ...font,
    octets: new Uint8Array(await (await fetchAsset(font.url)).arrayBuffer()),
  }));
  return fulfilled(fonts);
}

async function fulfilled<T>(promises: readonly Promise<T>[]): Promise<readonly T[]> {
  const outcomes = await Promise.allSettled(promises);
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
}
