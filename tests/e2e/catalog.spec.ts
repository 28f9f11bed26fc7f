/**
 * The Learn dialog: the short routes to a first lesson, an exercise and a drill, on a laptop and a phone, and by keyboard.
 *
 * @covers src/ui/learn/catalog
 */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { expectAccessible } from './axe.ts';
import { resetTab, test } from './fixtures.ts';
import { openPage, typeLine } from './helpers.ts';
import { learnButton, openCatalogSection, openFromCatalog, showAllControls, showAllPractice, tabTo } from './navigation.ts';

for (const [screen, viewport] of Object.entries({ laptop: { width: 1280, height: 600 }, phone: { width: 390, height: 664 } })) {
  test.describe(`on a ${screen}`, () => {
    test.use({ viewport });

    test('three clicks start an exercise, a challenge or a drill, and two keys the first lesson', async ({ page }) => {
      const catalog = page.getByRole('dialog', { name: 'Learn' });
      const button = (name: string | RegExp) => catalog.getByRole('button', { name });
      async function choose(item: string | RegExp): Promise<void> {
        for (const target of [learnButton(page), button(/^Practice$/), button(item)]) await target.click();
      }
      await openPage(page);

      await test.step('Start has the focus, and becomes Continue', async () => {
        await learnButton(page).press('Enter');
        await expect(button('Start: Introduction to etcd')).toBeFocused();
        await expect(button(/^Introduction to etcd.*What is etcd/)).toBeInViewport({ ratio: 1 });
        expect(await catalog.evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth)).toBe(0);
        await page.keyboard.press('Enter');
        await page.getByRole('button', { name: 'put pet cat', exact: true }).click();
        await expect(page.locator('[data-lesson="intro"]')).toHaveAttribute('data-step', '1');
        await showAllControls(page);
        await learnButton(page).press('Enter');
        await expect(button('Continue: Introduction to etcd')).toBeFocused();
        await expect(button(/^Introduction to etcd/)).toContainText('in progress · 9 min');
        await expect(button('My lessons')).toHaveCount(0);
        await expectAccessible(page, { within: 'dialog' });
        await tabTo(page, button(/^Practice$/), 'Shift+Tab');
        await page.keyboard.press('Enter');
        await expectAccessible(page, { within: 'dialog' });
        await tabTo(page, catalog.getByRole('region', { name: 'Explore' }).getByRole('button', { name: 'Show all' }));
        await page.keyboard.press('Enter');
        await tabTo(page, button('A partition with two leaders'));
        await page.keyboard.press('Escape');
        await expect(learnButton(page)).toBeFocused();
      });

      await test.step('an exercise on elections', async () => {
        await choose('Elections: mixed');
        await page.getByRole('dialog', { name: 'Practice' }).getByRole('button', { name: 'Other exercises' }).click();
        await expect(button('Elections: mixed')).toBeVisible();
      });

      await test.step('Esc returns the focus to Learn after one dialog has replaced another', async () => {
        await page.keyboard.press('Escape');
        await expect(learnButton(page)).toBeFocused();
        await expect(page.locator('dialog')).toHaveCount(0);
        await learnButton(page).click();
      });

      await test.step('a path', async () => {
        await button(/^Use etcd/).click();
        await expect(catalog.getByRole('region', { name: 'Use etcd' })).toContainText('How Kubernetes uses etcd');
        await button('Operators').click();
        await expect(button('Start: Why 2N+1?')).toBeVisible();
        await expect(catalog.getByRole('region', { name: 'Operators' })).toContainText('Turn off CheckQuorum');
        await button(/^Why 2N\+1\?/).click();
        await expect(page.locator('[data-lesson]')).toHaveAccessibleName('Lesson: Why 2N+1?');
        await showAllControls(page);
      });

      const header = page.locator('[data-region="challengeHeader"]');
      await test.step('a challenge opens without its lesson', async () => {
        await choose(/^One write, two phases.*Challenge/);
        await expect(header).toContainText('Challenge One write, two phases');
        await expect(page.locator('[data-challenge="open"]')).toBeVisible();
        await expect(page.locator('[data-lesson]')).toHaveCount(0);
        await header.getByRole('button', { name: 'Leave the challenge' }).click();
        await expect(page.locator('[data-challenge]')).toHaveCount(0);
      });

      await choose('A member does not come back');
      await expect(page.locator('[data-region="operator"] [data-challenge]')).toBeVisible();
      await expect(header).toContainText('Incident drill A member does not come back');
    });
  });
}

test('Practice shows its three groups at once on a laptop, and the score of an exercise', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  await learnButton(page).click();
  await page.locator('dialog [data-section="practice"]').click();
  for (const name of ['Answer questions', 'Solve a problem', 'Explore'])
    await expect(page.getByRole('region', { name }).locator('[data-item]').first()).toBeInViewport();

  const catalog = page.getByRole('dialog', { name: 'Learn' });
  const practice = page.getByRole('dialog', { name: 'Practice' });
  const button = (name: string) => catalog.getByRole('button', { name });
  await showAllPractice(page);
  await expect(catalog.locator('[data-prerequisite]')).toHaveCount(0);
  await button('Granting a vote').click();
  await expect(practice).toContainText('Do you grant this vote?');
  await practice.getByRole('button', { name: /^A / }).click();
  await practice.getByRole('button', { name: 'Other exercises' }).click();
  await expect(button('Elections: mixed')).toContainText('of 1 correct');
  await showAllPractice(page);
  await expect(button('Granting a vote')).toContainText('of 1 correct');
  await expect(button('Term and role')).not.toContainText('correct');
});

test('the first screen in Chinese leads to the article, whose topics can be searched', async ({ page }) => {
  await page.goto('./');
  await page.locator('[data-action="language"]').click();
  await page.getByRole('button', { name: /配套练习/ }).click();
  await expect(page.getByRole('button', { name: '从第 1 条开始' })).toBeFocused();
  await expectAccessible(page, { within: 'dialog' });
  await page.getByRole('searchbox').fill('zebra');
  await expect(page.getByText(/没有匹配/)).toBeVisible();
  await page.getByRole('searchbox').fill('租约');
  await expect(page.locator('dialog [data-item]')).toContainText([/租约/]);
});

test('a shared lesson is in My lessons without its tab, returns with Undo, and is presented', async ({ page }) => {
  const link = readFileSync('tests/released/recorded/88d38432/lesson.txt', 'utf8').trim();
  const lesson = page.locator('[data-lesson="own:watching"]');
  const button = (name: string) => page.getByRole('button', { name });
  await page.goto(`./${link.slice(link.indexOf('#'))}`);
  await expect(lesson).toBeVisible();
  await resetTab(page);
  await openPage(page);
  await showAllControls(page);
  await learnButton(page).click();
  await button('My lessons').click();
  await button('Remove: Watching a key').press('Enter');
  await expect(button('Undo: Watching a key')).toBeFocused();
  await page.keyboard.press('Enter');
  await expectAccessible(page, { within: 'dialog' });
  const opening = page.waitForEvent('popup');
  await button('Present: Watching a key').click();
  const notes = await opening;
  await expect(notes.getByText('n1 is the leader.')).toBeVisible();
  await expect(lesson).toBeVisible();
  await notes.close();
});

test('a challenge from Practice proposes no action, shows its solution on request, and leads to the next', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const header = page.locator('[data-region="challengeHeader"]');
  await openCatalogSection(page, 'practice');
  await expect(page.getByRole('region', { name: 'Solve a problem' }).locator('[data-item="mystery"]')).toBeVisible();
  await page.keyboard.press('Escape');

  await openFromCatalog(page, 'challenge-L08');
  await expect(page.locator('[data-cluster-action="heal"]')).toBeVisible();
  await expect(page.locator('[data-cluster-action][data-primary]')).toHaveCount(0);
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('[data-action="side-consoles"]:not([data-kind])')).toBeVisible();
  await page.setViewportSize({ width: 1366, height: 657 });

  await openFromCatalog(page, 'challenge-L18');
  await expect(header).toContainText('/cron/jobs');
  await expect(button('Solution')).toHaveCount(0);
  await button('Hint').click();
  while (await button('Next hint').isVisible()) await button('Next hint').click();
  await button('Solution').click();
  await expect(page.getByRole('dialog', { name: 'Solution' })).toContainText('put /cron/jobs2 report');
  await page.keyboard.press('Escape');
  await typeLine(page, 'put /cron/jobs2 report');
  await button('Next challenge').click();
  await expect(header).toContainText('Leases: keys that expire');
  await expect(page.locator('[data-challenge="open"]')).toBeFocused();
});
