/** Makes the page's fonts arrive late. */
import type { Page } from '@playwright/test';

export interface HeldFonts {
  /** The number of requests that wait. */
  count(): number;
  release(): void;
}

/** An export's own fetches are answered at once, so that its iframe could have the fonts before the page. */
export async function holdFonts(page: Page): Promise<HeldFonts> {
  let count = 0;
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/*.woff2', async (route) => {
    if (route.request().resourceType() === 'font') {
      count++;
      await released;
    }
    await route.continue();
  });
  return { count: () => count, release };
}
