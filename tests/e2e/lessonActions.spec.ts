/**
 * The introduction, played on the stage and by a clicker, and a compiled lesson that is dropped on the page.
 *
 * @covers src/ui/learn/lessons
 * @covers src/ui/regions/stage/ActionTarget.tsx
 * @covers src/ui/regions/stage/ActionTarget.module.css
 */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { test } from './fixtures.ts';
import { drop, inPage, openUnseeded } from './helpers.ts';
import { builtInLesson, continueLessonAt, skipPlaybackTo } from './lessonFixtures.ts';
import { actionButton, leaveLessonButton, openFromCatalog } from './navigation.ts';

test('a step’s action on the stage advances the lesson, whose cluster is the user’s at the end', async ({ page }) => {
  const lesson = page.locator('[data-lesson]');
  const next = page.locator('[data-action="nextInLesson"]');
  const plainNext = next.filter({ hasText: /^Next$/ });
  const ending = page.locator('[data-marked="end"]');
  const n1 = page.locator('[data-stage-member="1"]');
  const skipTo = (step: number) => page.evaluate(skipPlaybackTo, step);
  const pageDownUntil = (check: () => Promise<boolean>) =>
    expect.poll(async () => (await check()) || page.keyboard.press('PageDown'), { intervals: [50], timeout: 120_000 }).toBe(true);
  await openUnseeded(page);

  await test.step('a file gets the same player, also after a reload', async () => {
    const { scenes } = JSON.parse(readFileSync('src/lessons/compiled/lessons/intro.json', 'utf8'));
    await drop(page, 'lesson.etcdscope.json', Buffer.from(JSON.stringify(scenes[0])));
    await expect(next).toHaveText(/put /);
    await n1.press('Enter');
    await skipTo(1);
    await plainNext.click();
    await skipTo(2);
    await expect(next).toHaveText(/^Crash/);
    await page.reload();
    await expect(next).toHaveText(/^Crash/);
    await page.locator('[data-action-target]').click();
    await skipTo(3);
    await expect(n1).not.toHaveAttribute('data-health', 'up');
    await expect(lesson).toHaveAttribute('data-where', 'step');
    await leaveLessonButton(page).click();
    await expect(lesson).toBeHidden();
    expect(await inPage(page, (run) => run.scenario.members)).toBe(1);
  });

  await openFromCatalog(page, 'intro');
  await expect(next).toHaveText(/put /);
  await n1.click();
  await skipTo(1);
  await plainNext.click();
  await skipTo(2);
  await expect(next).toHaveText(/^Crash/);
  const prompt = page.locator('[data-region="prompt"] input');
  await test.step('`/` takes over without losing a key, and the way back hides the prompt again', async () => {
    await prompt.waitFor({ state: 'attached' });
    await page.keyboard.type('/put a 1');
    await expect(prompt).toHaveValue('put a 1');
    await expect(actionButton(page, 'put')).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(lesson).toHaveAttribute('data-where', 'branch');
    await page.locator('[data-action="comeBack"][data-kind="primary"]').click();
    await expect(next).toHaveText(/^Crash/);
    await expect(prompt).not.toBeInViewport();
  });
  // intro.spec.ts walks through the stops in between.
  await leaveLessonButton(page).click();
  await expect(lesson).toBeHidden();
  const intro = builtInLesson('intro');
  await continueLessonAt(page, intro, stepsOf(intro).length - 2);
  await pageDownUntil(() => ending.isVisible());
  await page.keyboard.press('PageUp');
  await expect(lesson).toHaveAttribute('data-where', 'step');
  await pageDownUntil(() => ending.isVisible());
  await expect.poll(() => inPage(page, (run) => run.state().playing)).toBe(true);
  await expect(ending.getByRole('listitem')).toHaveCount(1);
  await expect(page.getByPlaceholder(/^etcdctl/)).toHaveAttribute('placeholder', 'etcdctl …');
  await page.keyboard.type('/get pet\n');
  await expect(ending.locator('[data-task="done"]')).toHaveCount(1);
  await expect(page.locator('[data-client-at]')).toContainText(['You', 'App']);
  await test.step('More has the rest of a member’s menu', async () => {
    await n1.press('Enter');
    await expect(page.getByRole('menuitem')).toHaveText([
      /^Crash/,
      /^Pause/,
      'Isolate',
      'Elections and split votes',
      /^Put/,
      'Inspect n1',
      'More',
    ]);
    await page.getByRole('menuitem', { name: 'More' }).press('Enter');
    await expect(page.getByRole('menuitem', { name: 'Links' })).toBeVisible();
    await expect(page.getByRole('menuitem', { name: /^Shut down/ })).toBeFocused();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
  });
  const actionCount = () => inPage(page, (run) => run.journal().length);
  const before = await actionCount();
  await actionButton(page, 'stopLeader').click();
  await expect.poll(actionCount).toBe(before + 1);
  await page.reload();
  // The election that completes the second task may have ended by now.
  await expect(ending.getByRole('heading')).toContainText(/[12] of 3/);
  await expect(page.locator('[data-clock]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Detailed' }).click();
  await expect(page.locator('[data-clock]')).toBeVisible();
  await expect.poll(actionCount).toBe(before + 1);
  await ending.getByRole('button', { name: 'Use etcd' }).click();
  await expect(lesson).toHaveAttribute('data-lesson', 'L25');
});
