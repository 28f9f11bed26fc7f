/** Fetches the page's fonts as base64, to embed them in an exported SVG. */
import { LETTERS } from '../../core/fonts/webFonts.ts';
import { bytesOfFile } from '../../core/stores/snapshotFile.ts';
import type { Embedded } from './svg.ts';

/** Skips fonts that fail to load. The SVG then falls back to an installed font. */
export async function embedded(): Promise<readonly Embedded[]> {
  const fonts = LETTERS.map(async ({ family, address, weight }) => {
    const response = await fetch(address);
    if (!response.ok) throw new Error(`${address}: ${response.status}`);
    return { family, weight, data: btoa(await bytesOfFile(await response.blob())) };
  });
  const outcomes = await Promise.allSettled(fonts);
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
}
