/**
 * Copies the page's styles and fonts into an iframe. The page fetches them, and the iframe gets constructed sheets and font data:
 * under a service worker, Firefox does not match a `srcdoc` iframe's own requests with `'self'` in the Content-Security-Policy.
 */
import { fetchAsset, fetchFonts, loadedFaces } from '../../components/image/fetchAssets.ts';

export type FrameWindow = Window & typeof globalThis;

/** Rejects if a sheet cannot be fetched. @returns whether the iframe lacked any */
export async function copyStyles(view: FrameWindow): Promise<boolean> {
  const sources = [...document.querySelectorAll('link[rel="stylesheet"], style')];
  if (sources.length === view.document.adoptedStyleSheets.length) return false;
  const copies = sources.map(async (source) => {
    const sheet = new view.CSSStyleSheet();
    // Not from `cssRules`, whose text loses a shorthand with `var()` if the rule also sets one of its longhands.
    sheet.replaceSync(source instanceof HTMLLinkElement ? await (await fetchAsset(source.href)).text() : source.textContent);
    return sheet;
  });
  view.document.adoptedStyleSheets = await Promise.all(copies);
  return true;
}

/** Gives the iframe exactly the page's fonts, because the page draws the texts that the iframe lays out. */
export async function copyFonts(view: FrameWindow): Promise<void> {
  const fetched = await fetchFonts();
  for (const face of await loadedFaces()) {
    const font = fetched.find(({ family }) => face.family.includes(family));
    const copy = font && new view.FontFace(font.family, font.octets, { weight: font.weight });
    // A font that cannot be fetched again is shared with the page.
    view.document.fonts.add(await (copy ?? face).load());
  }
}
