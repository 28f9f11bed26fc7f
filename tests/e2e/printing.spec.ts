/** Printing the cluster. drills.spec.ts prints a dialog. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { openPage } from './helpers.ts';

for (const viewport of [
  { width: 1920, height: 1080 },
  { width: 390, height: 844 },
])
  test(`a window of ${viewport.width} px prints its whole stage, in portrait and landscape`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page);
    const stage = page.locator('[data-region="stage"]');
    for (const landscape of [false, true]) {
      const sizes = await stage.evaluateHandle((element) => {
        const measure = () => [element.clientWidth, element.clientHeight];
        const result = { screen: measure(), paper: [0, 0], media: matchMedia('print') };
        result.media.onchange = ({ matches }) => {
          if (matches) result.paper = measure();
        };
        return result;
      });
      await page.pdf({ format: 'A4', landscape });
      const { screen, paper } = await sizes.jsonValue();
      expect(paper).toEqual(screen);
    }
  });
