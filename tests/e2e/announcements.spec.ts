/**
 * The main screen has one live region, which also gets the answer to Why? and a challenge's task. The sequences for commands and
 * faults are in tests/ui/app/announcements.test.tsx.
 *
 * @covers src/ui/core/announcer src/ui/components/AnnouncerRegion.tsx
 */
import { expect, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { announcementsOf } from './announcements.ts';
import { test } from './fixtures.ts';
import { changeList, expectHeadline, headline, largeLine } from './headline.ts';
import { advanceBy, openPage, runLine, SECOND, typeLine } from './helpers.ts';
import { actionButton, learnButton, showAllPractice } from './navigation.ts';

const liveRegions = (page: Page) =>
  page.locator('[aria-live]:not([aria-live="off"]), :is([role="status"], [role="log"], [role="alert"], output):not([aria-live])');

test('the answer to Why? and the task of a challenge are announced, by the only live region', async ({ page }) => {
  await openPage(page);
  await runLine(page, 'put color blue');
  const heading = await largeLine(page).elementHandle();
  await actionButton(page, 'stopLeader').click();
  await advanceBy(page, 3 * SECOND);
  await expectHeadline(page, 'elected');
  expect(await heading?.evaluate(({ isConnected }) => isConnected), 'the heading keeps its element').toBe(true);
  await expect(changeList(page).locator('[aria-selected="true"]'), 'a selection would draw a screen reader away').toHaveCount(0);
  await headline(page).getByRole('button', { name: /^Why/ }).click();
  const inspector = page.locator('[data-panel="inspector"]');
  const answer = await inspector.locator('p[data-why]').innerText();
  const question = await inspector.locator('h3').first().innerText();
  await expect.poll(() => announcementsOf(page)).toContain(`${question} ${answer}`);
  await expect(liveRegions(page)).toHaveCount(1);

  await learnButton(page).click();
  await expect.poll(() => announcementsOf(page)).toContain(ENGLISH.announcements.dialog('Learn', 'Start: Introduction to etcd'));
  await page.getByRole('button', { name: 'Practice', exact: true }).click();
  await showAllPractice(page);
  await page.getByRole('button', { name: 'Why 2N+1?', exact: true }).click();
  const task = await page.locator('[data-task]').innerText();
  await expect.poll(async () => (await announcementsOf(page)).filter((text) => text.endsWith(task))).toHaveLength(1);
  await expect(liveRegions(page)).toHaveCount(1);
});

test('a command that is entered while the run is paused says that it waits', async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND);
  await typeLine(page, 'put a 1');
  await expect.poll(() => announcementsOf(page)).toContain('Waits for Play: a command');
});
