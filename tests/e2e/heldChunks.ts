/** Stands for a slow network, without a clock. */
import type { Page } from '@playwright/test';

/**
 * Holds back the scripts of these chunks.
 * @returns a function that lets them load
 */
export async function holdChunks(page: Page, ...names: readonly string[]): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  for (const name of names) await page.route(`**/assets/${name}-*.js`, (route) => released.then(() => route.continue()));
  return release;
}
