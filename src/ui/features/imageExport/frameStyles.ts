/**
 * Copies the page's styles and fonts into an iframe. The page fetches them, and the iframe gets constructed sheets and font data:
 * under a service worker, Firefox does not match a `srcdoc` iframe's own requests with `'self'` in the Content-Security-Policy.
 */
import { fetchAsset, fetchFonts } from '../../components/image/fetchAssets.ts';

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

/** A system font replaces one that fails to load. */
export async function copyFonts(view: FrameWindow): Promise<void> {
  const copies = (await fetchFonts()).map(async ({ family, weight, octets }) => {
    view.document.fonts.add(await new view.FontFace(family, octets, { weight }).load());
  });
  await Promise.allSettled(copies);
}
