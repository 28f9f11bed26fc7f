/**
 * At a note, Now's sentence on a log conflict (two entries at one index) is shown in full, in both languages.
 *
 * @covers src/ui/regions/log
 * @covers src/ui/regions/changes
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntil, inPage, openPage, ready } from './helpers.ts';
import { chooseMenuItem, putHereButton, switchLanguage } from './navigation.ts';

test('the explanation of a conflict fits, also in presentation mode', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, { seed: 7 });
  await advanceBy(page, 350_000);
  await inPage(page, (run) => {
    const links = [2, 3].flatMap((a) => [1, 4, 5].flatMap((b) => [[a, b] as const, [b, a] as const]));
    run.act({ type: 'cut', cause: 'wall:1', wall: { x1: 0.6, y1: 0, x2: 0.4, y2: 1 }, links });
  });
  await page.locator('[data-stage-member="3"]').click();
  await putHereButton(page).click();
  await advanceUntil(page, (run) =>
    run.frame().members.some(({ role, term, commitIndex }) => role === 'leader' && term === 3 && commitIndex > 15),
  );
  await inPage(page, (run) =>
    run.setAnnotations({ ...run.state().annotations, marks: [{ type: 'caption', at: run.live() - 1, text: 'A conflict.' }] }),
  );
  await expectFit(page);
  await switchLanguage(page, 'zh');
  await expectFit(page);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await chooseMenuItem(page, 'view', 'presentationMode');
  await expect(page.locator('html')).toHaveAttribute('data-mode', 'projector');
  await ready(page);
  await expectFit(page);
  await switchLanguage(page, 'en');
  await expectFit(page);
});

async function expectFit(page: Page): Promise<void> {
  const now = page.locator('[data-now]');
  await expect(now).toContainText(/conflict at index 16|索引 16 冲突/);
  await expect(now).toBeInViewport({ ratio: 1 });
  // The legend drops whole lines to make space.
  const lines = await page.locator('[data-region="legend"]').evaluate((legend) => {
    const frame = legend.getBoundingClientRect();
    return [...legend.querySelectorAll('p')].map((line) => {
      const { left, right, top, bottom } = line.getBoundingClientRect();
      if (left >= frame.right || bottom === top) return 'away';
      return right <= frame.right && top >= frame.top && bottom <= frame.bottom ? 'whole' : 'cut';
    });
  });
  expect(lines).not.toContain('cut');
}
