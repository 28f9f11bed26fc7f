/**
 * With reduced motion, the page waits for the user. It uses Playwright's own `test`, because that of the fixtures starts playback.
 *
 * @covers src/ui/app/startup.ts
 */
import { expect, test } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { chooseInlineMembers, resetBrowser } from './fixtures.ts';
import { headline } from './headline.ts';
import { consoleLines, inPage, leaderOf, ready, typeLine } from './helpers.ts';
import { actionButton } from './navigation.ts';

test('the page opens paused with a leader, and plays at the first command or quick action', async ({ page, context }) => {
  const isPlaying = () => inPage(page, (run) => run.state().playing);
  await chooseInlineMembers(context);
  await resetBrowser(page);
  await page.goto('./');
  await ready(page);
  expect(await isPlaying()).toBe(false);
  expect((await leaderOf(page)).leader).toBeGreaterThan(0);
  await expect(headline(page)).toContainText(ENGLISH.chrome.pressPlay('').trim());
  await typeLine(page, 'put color blue');
  await expect.poll(async () => (await consoleLines(page)).map(({ text }) => text)).toContain('OK');

  await page.goto('./?seed=2');
  await ready(page);
  await actionButton(page, 'put').click();
  await expect.poll(isPlaying).toBe(true);

  await test.step('after a step, an action waits for Play as in any other pause', async () => {
    await page.goto('./?seed=2');
    await ready(page);
    await inPage(page, (run) => run.goToStep('next'));
    await actionButton(page, 'put').click();
    await expect.poll(() => inPage(page, (run) => run.state().waiting.length)).toBe(1);
    expect(await isPlaying()).toBe(false);
  });
});
