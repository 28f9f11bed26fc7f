/**
 * The list of changes under the log: its rows, going to their moments, its scrolling, and its room on a projector.
 *
 * @covers src/ui/regions/changes
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { PUT } from '../../scripts/bench/putWorkload.ts';
import { ENGLISH, formatAction } from '../../src/i18n/index.ts';
import { MAX_CHANGES } from '../../src/view/changes/changeList.ts';
import { expectAccessibleInBothThemes } from './axe.ts';
import { test } from './fixtures.ts';
import { changeList, changeRows, nowRow } from './headline.ts';
import { advanceBy, advanceUntilAnswered, boxOf, inPage, leaderOf, logCell, openPage, ready, runLine, SECOND } from './helpers.ts';
import { backToLiveButton, dragDivider, maximizeButton, phoneTab, splitConsole } from './navigation.ts';

const { changes: texts } = ENGLISH;
/** The rows up to the playhead. */
const rows = (page: Page) => changeList(page).locator('[role="option"]:not([data-row="later"])');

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

/** Sends as many puts as the list has rows. */
async function fillList(page: Page): Promise<void> {
  const puts = Array.from({ length: MAX_CHANGES }, (_, i) => ({ ...PUT, call: 1_000 + i }));
  await inPage(page, (run, actions) => run.actAll(actions), puts);
  await advanceUntilAnswered(page);
}

async function expectWhole(row: Locator): Promise<void> {
  await expect(row).toBeInViewport({ ratio: 0.95 });
}

/** The texts of the rows that are drawn, although an edge of the list cuts through them. */
function partlyShownRows(page: Page): Promise<readonly (string | null)[]> {
  return rows(page).evaluateAll((all) => {
    const view = all[0]?.closest('[role="listbox"]')?.parentElement?.parentElement?.getBoundingClientRect();
    const edges = view === undefined ? [] : [view.top, view.bottom];
    const isCut = ({ top, bottom }: DOMRect) => edges.some((edge) => top < edge - 2 && bottom > edge + 2);
    const drawn = all.filter((row) => row.checkVisibility({ opacityProperty: true }));
    return drawn.filter((row) => isCut(row.getBoundingClientRect())).map(({ textContent }) => textContent);
  });
}

test('the list has actions, changes and Now, and goes to their moments', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, { presentation: true });
  await advanceUntilAnswered(page);
  await runLine(page, 'put color blue');
  const follower = await restartFollower(page, 3);

  await test.step('a projector gives the room of a low list to the log', async () => {
    await expect(changeList(page)).toBeHidden();
    const { height } = await boxOf(logCell(page, 1, 14));
    await page.setViewportSize({ width: 1280, height: 1000 });
    await expect(changeList(page)).toBeVisible();
    expect((await boxOf(logCell(page, 1, 14))).height).toBeLessThan(height);
  });

  await expect(rows(page).filter({ hasText: `${texts.actors.user} put color blue` })).toHaveCount(1);
  await expect(changeRows(page, 'result').filter({ hasText: /\+\d+\sms .*color.*blue/ })).toHaveCount(1);
  const { leader, term } = await leaderOf(page);
  await expect(nowRow(page)).toContainText(`${texts.atLive} ${texts.now.leads(`n${leader}`, term, true)}`);
  await expectAccessibleInBothThemes(page, '[data-region="changes"]');

  await test.step('a projector shows three rows and Now, also above two consoles', async () => {
    for (const isSplit of [false, true]) {
      if (isSplit) await splitConsole(page);
      for (const row of [rows(page).nth(-3), rows(page).last(), nowRow(page)]) await expectWhole(row);
    }
  });

  await test.step('a row that wraps is shown whole or not at all, also after Earlier', async () => {
    const key = 'a/long/key/that/makes/its/rows/wrap/in/the/list';
    for (const value of [1, 2, 3]) await runLine(page, `put ${key} ${value}`);
    await page.mouse.move(0, 0);
    let hiddenCount = 0;
    for (const height of [1024, 1048, 1072, 1000]) {
      await page.setViewportSize({ width: 1280, height });
      await expectWhole(rows(page).last());
      await expect.poll(() => partlyShownRows(page)).toEqual([]);
      hiddenCount += await changeList(page).locator('[data-is-cut]').count();
    }
    expect(hiddenCount).toBeGreaterThan(0);
    await nowRow(page).getByRole('button', { name: texts.earlier }).click();
    await expect(rows(page).last()).not.toBeInViewport();
    await expect.poll(() => partlyShownRows(page)).toEqual([]);
    await changeList(page).getByRole('listbox').press('End');
    await restartFollower(page, 3);
  });

  await test.step('a press rewinds, and the list keeps the focus', async () => {
    const count = await rows(page).count();
    await rows(page).nth(-3).click();
    await expect(rows(page)).toHaveCount(count - 2);
    const crash = formatAction(ENGLISH, { is: 'stop', members: [follower], text: '' });
    await expect(rows(page).last()).toContainText(`${texts.actors.script} ${texts.action(crash.pending, false)}`);
    await expect(nowRow(page)).toContainText(texts.inPast);
    await expect(nowRow(page)).toContainText(texts.now.leads(`n${leader}`, term, true));
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Enter');
    await expect(rows(page)).toHaveCount(count - 3);
    await expect(changeList(page).getByRole('listbox')).toBeFocused();
    const time = () => inPage(page, (run) => run.frame().time);
    const before = await time();
    await page.keyboard.press('ArrowRight');
    await expect.poll(time).toBeGreaterThan(before);
    await backToLiveButton(page).click();
    await expect(rows(page)).toHaveCount(count);
    await expectWhole(rows(page).last());
  });

  await test.step('new rows move nothing under the pointer', async () => {
    const pointed = page.locator(`[id="${await rows(page).nth(-2).getAttribute('id')}"]`);
    await pointed.hover();
    const before = await pointed.boundingBox();
    await restartFollower(page, 1);
    await expect(rows(page).last()).not.toBeInViewport();
    expect(await pointed.boundingBox()).toEqual(before);
    await page.mouse.move(0, 0);
    await expectWhole(rows(page).last());
  });

  await test.step('it stays where the user has scrolled it', async () => {
    await changeList(page).getByRole('listbox').press('Home');
    await expectWhole(rows(page).first());
    await restartFollower(page, 1);
    await expectWhole(rows(page).first());
  });

  await test.step('a full list, which drops its oldest rows, still follows and holds', async () => {
    await page.keyboard.press('End');
    await fillList(page);
    await expect(changeList(page)).toContainText(texts.truncated);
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
    await nowRow(page).scrollIntoViewIfNeeded(); // it follows the table of data
    await expect(rows(page).last()).toBeInViewport();
  });
});

test('in a very low list, Now keeps clear of the button that maximizes it', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 551 });
  await openPage(page);
  await page.getByRole('button', { name: 'Detailed' }).click();
  await runLine(page, 'put a 1');
  await dragDivider(page, 'console', 0, -300);
  const maximize = await boxOf(maximizeButton(page, 'quorum'));
  await expect(nowRow(page).getByRole('button', { name: 'Earlier' }), 'there is no row to scroll').toBeHidden();
  const last = await boxOf(nowRow(page).locator('> span').last());
  expect(last.y, 'they are on one line').toBeLessThan(maximize.y + maximize.height);
  expect(last.x + last.width).toBeLessThanOrEqual(maximize.x);

  await test.step('so does Earlier, when Now fills a higher list', async () => {
    await page.locator('[data-maximizable="quorum"]').evaluate((list) => list.style.setProperty('min-height', '7em'));
    await nowRow(page).evaluate((now) => now.style.setProperty('min-height', '6em'));
    const button = await boxOf(maximizeButton(page, 'quorum'));
    const earlier = await boxOf(nowRow(page).getByRole('button', { name: 'Earlier' }));
    expect(earlier.y).toBeGreaterThanOrEqual(button.y + button.height);
  });
});

test('a legend above the list keeps clear of the button that maximizes it', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 945 });
  await openPage(page);
  await page.getByRole('button', { name: 'Detailed' }).click();
  // The note's editor takes the place of the table of data.
  await page.getByRole('button', { name: 'Add a note or question' }).click();
  const line = await boxOf(page.locator('[data-maximizable="quorum"] [data-fills]'));
  expect(line.x + line.width).toBeLessThanOrEqual((await boxOf(maximizeButton(page, 'quorum'))).x);
});

test('an embed asks for the list', async ({ page }) => {
  await page.setViewportSize({ width: 960, height: 480 });
  await page.goto('./?embed=stage,log,changes&seed=1&language=en');
  await ready(page);
  await advanceBy(page, SECOND);
  await restartFollower(page, 4);
  for (const row of [rows(page).last(), nowRow(page)]) await expectWhole(row);
  await rows(page).nth(-2).click();
  await backToLiveButton(page).click();
  await expect(nowRow(page)).toContainText(texts.atLive);
});
