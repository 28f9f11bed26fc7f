/**
 * The web fonts: Inter and JetBrains Mono, Latin only, one variable file each; Chinese uses system fonts. The first render waits
 * for them, to avoid layout shift. That costs little, because the cluster takes about as long to start as they take to load.
 */
import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?url';
import type { WebFont } from './loadFontFaces.ts';

/** How long the first render waits for the fonts if the cluster is ready sooner, ms. */
const FONT_TIMEOUT_MS = 300;

/**
 * Adds the fonts to the document, and resolves when the page may render: once they have loaded, or once the cluster is ready and
 * the timeout has passed. On a slow connection it resolves at once and the fonts are only cached for the next visit, so that
 * visible text never changes its font.
 *
 * @param preloaded the fonts being loaded; undefined on a slow connection
 * @param cluster resolves when there is a cluster to show
 */
export async function installFonts(preloaded: Promise<readonly FontFace[]> | undefined, cluster: Promise<void>): Promise<void> {
  if (preloaded === undefined) return;
  let isDrawn = false;
  const installed = preloaded.then((faces) => {
    if (!isDrawn) for (const face of faces) document.fonts.add(face);
  });
  const timeout = new Promise((resolve) => setTimeout(resolve, FONT_TIMEOUT_MS));
  await Promise.race([installed, Promise.all([cluster, timeout])]);
  isDrawn = true;
}

export const WEB_FONTS: readonly WebFont[] = [
  { family: 'Inter Variable', url: new URL(inter, document.baseURI).href, weight: '100 900' },
  { family: 'JetBrains Mono Variable', url: new URL(mono, document.baseURI).href, weight: '100 800' },
];

/** The web fonts that were added to the document. */
export function fontsInUse(): readonly WebFont[] {
  const families = new Set([...document.fonts].map((face) => face.family.replaceAll('"', '')));
  return WEB_FONTS.filter(({ family }) => families.has(family));
}
