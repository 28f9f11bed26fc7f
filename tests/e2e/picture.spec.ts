/**
 * Links are background, a stop without terms has no term's colour, and the headline does not explain what a user wrote.
 *
 * @covers src/ui/regions/stage
 * @covers src/ui/regions/headline
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { expectHeadline, headline, largeLine } from './headline.ts';
import { advanceBy, advanceUntilAnswered, boxOf, leaderOf, openPage, SECOND, typeLine } from './helpers.ts';
import { builtInLesson, continueLessonAt } from './lessonFixtures.ts';
import { actionButton } from './navigation.ts';

/** The width × opacity of each link's line, by `data-link`. */
function linkWeights(page: Page): Promise<Record<string, number>> {
  return page.locator('[data-link]').evaluateAll((links) =>
    Object.fromEntries(
      links.map((link) => {
        const { visibility, strokeWidth, strokeOpacity } = getComputedStyle(link.querySelector('path') ?? link);
        return [
          link.getAttribute('data-link'),
          visibility === 'hidden' ? 0 : Number.parseFloat(strokeWidth) * Number(strokeOpacity),
        ];
      }),
    ),
  );
}

/** The least and the greatest weight of a member's links, and of all others. */
async function weightsAround(page: Page, member: number) {
  const links = Object.entries(await linkWeights(page));
  const rangeOf = (isOwn: boolean) => {
    const weights = links.filter(([name]) => name.includes(String(member)) === isOwn).map(([, weight]) => weight);
    return { min: Math.min(...weights), max: Math.max(...weights) };
  };
  return { own: rangeOf(true), others: rangeOf(false) };
}

test('in the Simple view, the leader’s links are stronger, and fade when it crashes', async ({ page }) => {
  await openPage(page);
  await page.getByText('Simple', { exact: true }).click();
  const { leader } = await leaderOf(page);
  const before = await weightsAround(page, leader);
  expect(before.own.min).toBeGreaterThan(before.others.max);

  await actionButton(page, 'stopLeader').click();
  await advanceBy(page, SECOND / 10);
  const after = await weightsAround(page, leader);
  expect(after.own.max).toBeLessThan(after.others.min);
  expect(after.own.min).toBeGreaterThan(0);
});

test('a wall replaces its links, except under the pointer, with focus and with the Cut tool', async ({ page }) => {
  await openPage(page);
  await actionButton(page, 'split').click();
  await advanceBy(page, SECOND);
  const hidden = async () => Object.values(await linkWeights(page)).filter((weight) => weight === 0).length;
  await expect.poll(hidden).toBe(6);

  const link = page.locator('[data-link][data-cut="both"]').first();
  await link.focus();
  await expect(link.locator('[class*="dotted"]')).toHaveCSS('visibility', 'visible');
  await link.blur();
  await expect.poll(hidden).toBe(6);
  await link.hover({ force: true });
  await expect.poll(hidden).toBe(5);
  await actionButton(page, 'cutLink').click();
  await expect.poll(hidden).toBe(0);
});

test('a stop that draws no terms uses the colour of no term', async ({ page }) => {
  await openPage(page);
  await continueLessonAt(page, builtInLesson('L02'), 10);
  const fills = (selector: string, names: readonly string[]) =>
    page
      .locator(selector)
      .evaluateAll(
        (all, tokens) => all.flatMap((each) => tokens.map((name) => getComputedStyle(each).getPropertyValue(name))),
        names,
      );
  const used = new Set(await fills('[data-region="stage"] [data-hue], [data-region="log"] [data-hue]', ['--term-fill']));
  expect([...used]).toEqual(await fills(':root', ['--term-fill-0']));
});

test('a key or value in the headline is no glossary term', async ({ page }) => {
  await openPage(page);
  await expect(largeLine(page).locator('[data-glossary-term]').first()).toBeVisible();
  await typeLine(page, 'put quorum "client 2"');
  await advanceUntilAnswered(page);
  await expectHeadline(page, 'result', 'quorum', 'client 2');
  await expect(headline(page).locator('[data-glossary-term]').filter({ hasText: 'revision' })).toBeVisible();
  await expect(largeLine(page).locator('[data-glossary-term]')).toHaveCount(0);
});

test.describe('with a finger', () => {
  test.use({ hasTouch: true });

  test('the first tap on a link that a wall replaces shows it, and the second heals it', async ({ page }) => {
    await openPage(page);
    await actionButton(page, 'split').click();
    await advanceBy(page, SECOND);
    const link = page.locator('[data-link="2-5"]');
    const { x, y, width, height } = await boxOf(link);
    await page.touchscreen.tap(x + 0.85 * width, y + height / 2);
    await expect(link).toHaveAttribute('data-offered', 'true');
    await expect(link).toHaveAttribute('data-cut', 'both');
    await page.touchscreen.tap(x + 0.85 * width, y + height / 2);
    await advanceBy(page, SECOND / 10);
    await expect(link).toHaveAttribute('data-cut', 'none');
  });
});
