/**
 * Starts loading the web fonts before the rest of the code runs: `src/ui/app/main.tsx` imports this first. `index.html` does not
 * preload them, because they would then delay the scripts.
 */
import { loadFontFaces } from './loadFontFaces.ts';
import { WEB_FONTS } from './webFonts.ts';

/** Mbit/s. On a slower connection the fonts would delay the chunks that load while the cluster starts. */
const SLOW_MBITS = 5;

/** Resolves to the fonts that loaded. Undefined on a slow connection, where they are requested later. */
export const PRELOADED_FONTS: Promise<readonly FontFace[]> | undefined =
  speedOf(performance.getEntriesByType('resource')) < SLOW_MBITS ? undefined : loadFontFaces(WEB_FONTS);

/**
 * The speed at which the largest file has arrived, without latency, Mbit/s. The browser's own estimate is a guess on a first visit.
 */
function speedOf(entries: readonly PerformanceEntry[]): number {
  const files = entries.filter((entry) => entry instanceof PerformanceResourceTiming);
  const [largest] = files.sort((a, b) => b.encodedBodySize - a.encodedBodySize);
  if (!largest?.encodedBodySize) return Number.POSITIVE_INFINITY;
  return (8 * largest.encodedBodySize) / 1_000 / (largest.responseEnd - largest.responseStart);
}
