/**
 * The menus and the top bar fit the window, and a phone reaches the teacher's commands.
 *
 * @covers src/ui/regions/topbar
 * @covers src/ui/app/commands
 * @covers src/ui/components/popups
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, inPage, leaderOf, openPage, pause, SECOND } from './helpers.ts';
import { actionButton, chooseMenuItem, menuButton } from './navigation.ts';

const SHORT = { width: 1280, height: 600 };
/** A width at or near the narrow end of each layout of the top bar. */
const WIDTHS = [1800, 1600, 1440, 1360, 1280, 1200, 1100, 1020, 1000, 820, 720, 480, 380, 320];

/** Opens a menu with this key, checks it and closes it. */
async function expectMenuFits(page: Page, opener: Locator, key = 'Enter'): Promise<void> {
  await opener.press(key);
  const menu = page.locator('[role="menu"]:visible');
  await expect(menu.locator('[data-choice]:focus')).toBeVisible();
  await expect(menu).toBeInViewport({ ratio: 0.99 });
  expect.soft(await menu.evaluate((card) => card.scrollHeight - card.clientHeight), `the menu of ${opener} scrolls`).toBe(0);
  await page.keyboard.press('Escape');
  await expect(menu).toBeHidden();
}

/** The buttons that overlap the one before them, or leave the window. */
function misplacedButtons(page: Page): Promise<readonly string[]> {
  return page.locator('[data-region="topbar"] button:visible').evaluateAll((buttons) =>
    buttons.flatMap((button, i) => {
      const { left, right } = button.getBoundingClientRect();
      // The playback buttons share their borders.
      const start = (buttons[i - 1]?.getBoundingClientRect().right ?? 0) - 1.5;
      return left < start || right > innerWidth ? `${button.ariaLabel ?? button.textContent}: ${left} to ${right}` : [];
    }),
  );
}

async function expectAllMenusFit(page: Page): Promise<void> {
  for (const opener of await page.locator('[data-region="topbar"] [data-menu] > button:visible').all())
    await expectMenuFits(page, opener);
  const { leader } = await leaderOf(page);
  for (const member of [leader, (leader % 5) + 1]) await expectMenuFits(page, page.locator(`[data-stage-member="${member}"]`));
  await expectMenuFits(page, page.locator('[data-link="1-2"]'), 'm');
}

async function expectTopBarFits(page: Page): Promise<void> {
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 600 });
    await expect(page.locator('[data-region="transport"]')).toHaveCount(width < 720 ? 1 : 0);
    await expect.poll(() => misplacedButtons(page), `at ${width} px`).toEqual([]);
  }
}

for (const language of ['en', 'zh'] as const)
  test(`no menu scrolls at 1280×600, and the top bar fits at every width, ${language}`, async ({ page }) => {
    await page.setViewportSize(SHORT);
    await openPage(page, { language });
    // A replaced run adds a button to the bar and items to the Runs menu.
    await actionButton(page, 'stopLeader').click();
    await chooseMenuItem(page, 'cluster', 'reset');
    await expect(page.locator('[data-action="backToMyRun"]')).toBeVisible();
    await pause(page);
    await advanceBy(page, SECOND);
    await expectAllMenusFit(page);
    await page.locator('[data-action="stepBack"]').click();
    await expectTopBarFits(page);

    await test.step('in presentation mode', async () => {
      await page.setViewportSize(SHORT);
      await chooseMenuItem(page, 'view', 'presentationMode');
      await expect(page.locator('html')).toHaveAttribute('data-mode', 'projector');
      await inPage(page, (run) => run.backToLive());
      await expectAllMenusFit(page);
      await page.locator('[data-action="stepBack"]').click();
      await expectTopBarFits(page);
    });
  });

test('a phone reaches Figure 2 and homework from its More menu', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openPage(page, { firstVisit: true });
  await menuButton(page, 'more').click();
  await page.getByRole('menuitem', { name: 'Figure 2' }).click();
  await expect(page.getByRole('tabpanel')).toContainText('RequestVote');
  await menuButton(page, 'more').click();
  await page.getByRole('menuitem', { name: 'Homework' }).click();
  await expect(page.getByRole('dialog', { name: /assignment/i })).toBeVisible();
});

test('Faults slows down the whole network, and repairs it', async ({ page }) => {
  await openPage(page);
  const slowLinks = () => inPage(page, (run) => Object.keys(run.frame().faults.latencies).length);
  await actionButton(page, 'faults').click();
  await page.getByRole('button', { name: 'Slow network (200 ms latency)' }).click();
  await advanceBy(page, SECOND);
  expect(await slowLinks()).toBe(20);
  await actionButton(page, 'faults').click();
  await page
    .locator('[data-popup="faults"]')
    .getByRole('button', { name: /^Repair/ })
    .first()
    .click();
  await advanceBy(page, SECOND);
  expect(await slowLinks()).toBe(0);
});
