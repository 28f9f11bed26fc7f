/**
 * A link to a lesson, a homework or the like opens only that.
 *
 * @covers src/ui/app
 * @covers src/ui/learn/openContent.ts
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { ENGLISH, OPENING_NOTICES } from '../../src/i18n/index.ts';
import { test } from './fixtures.ts';
import { holdChunks } from './heldChunks.ts';
import { openUnseeded, ready, replacing, runLine, setInitialSettings } from './helpers.ts';
import { leaveLessonButton, toasts } from './navigation.ts';

const hashIn = (file: string) => /#assignment=\S+/.exec(readFileSync(`tests/released/recorded/1fda3903/${file}`, 'utf8'))?.[0];
const members = (page: Page) => page.locator('[data-stage-member], [data-first-member]');
const notice = (page: Page, name: string) => page.getByRole('main').getByRole('heading', { name });

const LINKS = [
  { name: 'a lesson', address: '?lesson=L02', kind: 'lesson', chunk: 'L02', shown: '[data-lesson="L02"]' },
  { name: 'a scene', address: '?scene=fullStore', kind: 'scene', chunk: 'fullStore', shown: '[data-stage-member]' },
  { name: 'a homework', address: hashIn('assignment.txt'), kind: 'assignment', chunk: 'TaskListDialog', shown: 'dialog[open]' },
  { name: 'a teacher’s lesson', address: hashIn('lesson.txt'), kind: 'assignment', chunk: 'openDocument', shown: '[data-lesson]' },
] as const;

for (const { name, address, kind, chunk, shown } of LINKS) {
  test(`the link to ${name} says what it opens, and shows no cluster meanwhile`, async ({ page }) => {
    await setInitialSettings(page, { language: 'zh' });
    const releaseApp = await holdChunks(page, 'index');
    const releaseContent = await holdChunks(page, chunk);
    await page.goto(`./${address}`, { waitUntil: 'commit' });
    await expect(notice(page, OPENING_NOTICES.zh[kind])).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');

    releaseApp();
    // The default cluster answers once its worker has started, which takes longer than a render.
    await page.waitForFunction(() => window.etcdscope !== undefined);
    await page.evaluate(() => window.etcdscope?.run().digests());
    await expect(members(page)).toHaveCount(0);
    await expect(page.getByRole('button')).toHaveCount(0);

    releaseContent();
    await expect(page.locator(shown).first()).toBeVisible();
    await expect(page.locator('#opening')).toHaveCount(0);
  });
}

test('a lesson that fails to load leaves an error and a running cluster', async ({ page }) => {
  await page.route('**/assets/L02-*.js', (route) => route.abort());
  await page.goto('./?lesson=L02');
  await expect(toasts(page)).toContainText(ENGLISH.chrome.loadFailed);
  await ready(page);
  await expect(members(page)).toHaveCount(5);
  await page.waitForFunction(() => ((run) => run !== undefined && run.live() > run.openAt)(window.etcdscope?.run()));
});

test('a script has its API at the load event, and its run takes the place of the lesson', async ({ page }) => {
  await page.addInitScript(() => window.addEventListener('load', () => window.etcdscope?.open({ scenario: { members: 7 } })));
  await page.goto('./?lesson=L02');
  await expect(members(page)).toHaveCount(7);
});

test('leaving a linked lesson leads to the run that the tab had before', async ({ page }) => {
  await openUnseeded(page);
  await runLine(page, 'put color blue');
  await page.goto('./?lesson=L02');
  await expect(leaveLessonButton(page)).toBeVisible();
  await replacing(page, () => leaveLessonButton(page).click());
  await expect(page.locator('[data-lesson]')).toHaveCount(0);
  expect(await runLine(page, 'get color')).toEqual(['color', 'blue']);
});
