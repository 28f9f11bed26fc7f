// The list of changes under the log: its rows, going to their moments, its scrolling, and its room on a projector.
import { expect, type Locator, type Page } from '@playwright/test';
import { expectAccessibleInBothThemes } from './axe.ts';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntilAnswered, inPage, leaderOf, openPage, ready, runLine, SECOND } from './helpers.ts';
import { backToLiveButton, phoneTab } from './navigation.ts';

const region = (page: Page) => page.locator('[data-region="changes"]');
const rows = (page: Page) => region(page).getByRole('option');
const now = (page: Page) => region(page).locator('[data-now]');

/** Crashes a follower and starts it again, `count` times. */
async function restartFollower(page: Page, count: number): Promise<number> {
  const member = ((await leaderOf(page)).leader % 5) + 1;
  await inPage(
    page,
    async (run, { member, count }) => {
      for (let i = 0; i < 2 * count; i++) {
        run.act({ type: i % 2 === 0 ? 'crash' : 'restart', member });
        await run.advanceTo(run.live() + 400_000);
      }
    },
    { member, count },
  );
  return member;
}

async function expectWhole(row: Locator): Promise<void> {
  await expect(row).toBeInViewport({ ratio: 0.95 });
}

test('the list has actions, changes and Now, and goes to their moments', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, { presentation: true });
  await advanceUntilAnswered(page);
  await runLine(page, 'put color blue');
  const follower = await restartFollower(page, 3);
  await expect(rows(page).filter({ hasText: 'You put color blue' })).toHaveCount(1);
  await expect(rows(page).filter({ hasText: /\+\d+\sms Stored: color = blue/ })).toHaveCount(1);
  await expect(now(page)).toContainText(/^Now n\d still leads/);
  await expectAccessibleInBothThemes(page, '[data-region="changes"]');

  await test.step('a projector shows five rows and Now, also above two consoles', async () => {
    for (const grid of ['columns', 'wideColumn']) {
      await expect(page.getByRole('main')).toHaveAttribute('data-grid', grid);
      for (const row of [rows(page).nth(-5), rows(page).last(), now(page)]) await expectWhole(row);
      await page.keyboard.press('Control+\\');
    }
  });

  await test.step('a press rewinds, and the list keeps the focus', async () => {
    const count = await rows(page).count();
    await rows(page).nth(-3).click();
    await expect(rows(page)).toHaveCount(count - 2);
    await expect(rows(page).last()).toHaveText(new RegExp(`^Script Crash n${follower}`));
    await expect(now(page)).toContainText(/^Then .*any 1 more may fail/);
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Enter');
    await expect(rows(page)).toHaveCount(count - 3);
    await expect(region(page).getByRole('listbox')).toBeFocused();
    const time = () => inPage(page, (run) => run.frame().time);
    const before = await time();
    await page.keyboard.press('ArrowRight');
    await expect.poll(time).toBeGreaterThan(before);
    await backToLiveButton(page).click();
    await expect(rows(page)).toHaveCount(count);
    await expectWhole(rows(page).last());
  });

  await test.step('new rows move nothing under the pointer', async () => {
    const pointed = rows(page).nth((await rows(page).count()) - 4);
    await pointed.hover();
    const before = await pointed.boundingBox();
    await restartFollower(page, 1);
    await expect(rows(page).last()).not.toBeInViewport();
    expect(await pointed.boundingBox()).toEqual(before);
    await page.mouse.move(0, 0);
    await expectWhole(rows(page).last());
  });

  await test.step('it stays where the user has scrolled it', async () => {
    await region(page).getByRole('listbox').press('Home');
    await expectWhole(rows(page).first());
    await restartFollower(page, 1);
    await expectWhole(rows(page).first());
  });

  await test.step('a full list, which drops its oldest rows, still follows and holds', async () => {
    await page.keyboard.press('End');
    await restartFollower(page, 60);
    await expect(region(page)).toContainText('Older changes');
    await expect(rows(page).last()).toHaveAttribute('aria-selected', 'true');
    for (const isPointedAt of [false, true]) {
      if (isPointedAt) await rows(page).nth(-2).hover();
      await restartFollower(page, 2);
      if (isPointedAt) await expect(rows(page).last()).not.toBeInViewport();
      await page.mouse.move(0, 0);
      await expectWhole(rows(page).last());
    }
  });

  await test.step('scrolling down to the end resumes the following under the pointer', async () => {
    await rows(page).nth(-2).hover();
    await page.mouse.wheel(0, -300);
    await expect(rows(page).last()).not.toBeInViewport();
    await page.mouse.wheel(0, 5_000);
    await expectWhole(rows(page).last());
    await restartFollower(page, 2);
    await expectWhole(rows(page).last());
  });

  await test.step('a phone has it in the tab of the log', async () => {
    await page.setViewportSize({ width: 390, height: 664 });
    await phoneTab(page, 'Log').click();
    await expect(rows(page).last()).toBeInViewport();
  });
});

test('an embed asks for the list', async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 480 });
  await page.goto('./?embed=stage,log,changes&seed=1&language=en');
  await ready(page);
  await advanceBy(page, SECOND);
  await restartFollower(page, 4);
  for (const row of [rows(page).last(), now(page)]) await expectWhole(row);
  await rows(page).nth(-2).click();
  await backToLiveButton(page).click();
  await expect(now(page)).toContainText('Now');
});
