/**
 * Starts loading the web fonts before the rest of the code runs: `src/ui/app/main.tsx` imports this first. `index.html` does not
 * preload them, because they would then delay the scripts.
 */
import { loadFontFaces } from './loadFontFaces.ts';
import { WEB_FONTS } from './webFonts.ts';

/** Mbit/s. On a slower connection the fonts would delay the chunks that load while the cluster starts. */
const SLOW_MBITS = 2.5;

/** Resolves to the fonts that loaded. Undefined on a slow connection, where they are requested later. */
export const PRELOADED_FONTS: Promise<readonly FontFace[]> | undefined =
  speedOf(performance.getEntriesByType('resource')) < SLOW_MBITS ? undefined : loadFontFaces(WEB_FONTS);

/** Measured download speed of the scripts, latency included, Mbit/s. The browser's own estimate is a guess on a first visit. */
function speedOf(entries: readonly PerformanceEntry[]): number {
  const files = entries.filter((entry) => entry instanceof PerformanceResourceTiming);
  const bits = files.reduce((sum, file) => sum + 8 * file.encodedBodySize, 0);
  const from = Math.min(...files.map((file) => file.startTime));
  const to = Math.max(...files.map((file) => file.responseEnd));
  return bits === 0 ? Number.POSITIVE_INFINITY : bits / 1_000 / Math.max(1, to - from);
}
