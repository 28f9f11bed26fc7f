/**
 * Chooses the one factor that sizes the page. It becomes the root element's font size, and the build writes the lengths of all
 * style sheets in rem (`scripts/build/pxToRem.ts`). Pure.
 *
 * CSS `zoom` would be shorter, but it puts pointer positions and layout sizes in different units, and browsers disagree on them.
 */

/** The usual default font size of a browser, and the root element's font size at scale 1; px. */
export const REM = 16;

/** The page is designed for this window, and grows beyond it; px. */
const LAPTOP = { width: 1366, height: 657 };
/** No layout fits a narrower window, so a larger default font stops short of it; px. */
const MIN_WIDTH = 320;
/** The smallest text at scale 1, px. The scale grows in steps that add one pixel to it. */
const SMALLEST_FONT = 12;
/**
 * That text gains a pixel each time the window grows by this factor. A step of the browser's zoom up to 125 % shrinks the window by
 * less, so it takes back at most one pixel, and still enlarges the page.
 */
const GROWTH_PER_PIXEL = 1.138;

/** @param width with `height` and `defaultFontSize` in CSS px */
export function pageScale(width: number, height: number, defaultFontSize: number): number {
  const fontFactor = Math.max(1, defaultFontSize / REM);
  const growth = Math.min(width / LAPTOP.width, height / LAPTOP.height) / fontFactor;
  const addedPixels = Math.log(Math.max(1, growth)) / Math.log(GROWTH_PER_PIXEL);
  const wantedFont = Math.round((SMALLEST_FONT + addedPixels) * fontFactor);
  const largestFont = Math.floor((SMALLEST_FONT * width) / MIN_WIDTH);
  return Math.max(SMALLEST_FONT, Math.min(wantedFont, largestFont)) / SMALLEST_FONT;
}
