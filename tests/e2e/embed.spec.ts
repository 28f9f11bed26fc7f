/**
 * Embed mode in a page of another origin: two frames on a slide, and a third off screen.
 *
 * @covers src/ui/pages/embed
 * @covers src/ui/app/layouts/EmbedLayout.tsx
 * @covers src/ui/app/layouts/EmbedLayout.module.css
 */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Frame, type Page, test } from '@playwright/test';
import { chooseInlineMembers } from './fixtures.ts';
import { advanceUntilAnswered, inPage, openUnseeded, typeLine } from './helpers.ts';
import { linkField } from './navigation.ts';
import { findTextDefects } from './textDefects.ts';

let host: Server;

// With reduced motion, a frame would not play by itself.
test.use({ reducedMotion: 'no-preference' });

test.beforeEach(({ context }) => chooseInlineMembers(context));

test.afterEach(() => {
  host?.close();
  host?.closeAllConnections();
});

/**
 * The slide handles keys itself and does not scroll, because a click on a moving frame would miss.
 * @param count of frames
 * @param hash the first frame's run
 */
async function openSlide(page: Page, baseURL: string | undefined, count: number, hash = ''): Promise<readonly Frame[]> {
  const frame = (query: string) => `<iframe src="${baseURL}?embed=${query}" width="800" height="420"></iframe>`;
  const content = [
    frame(`stage,log&theme=dark${hash}`),
    frame('statement,stage,store&language=zh'),
    `<div style="height: 2000px"></div>${frame('stage')}`,
  ];
  const slide = `<!doctype html><h1 tabindex="0">Consensus</h1>${content.slice(0, count).join('')}
    <script>addEventListener('keydown', (event) => { document.title += event.key; event.preventDefault(); });</script>`;
  host = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(slide));
  await new Promise<void>((listening) => host.listen(0, '127.0.0.1', listening));
  const { port } = host.address() as AddressInfo;
  await page.goto(`http://localhost:${port}/`);
  const frames = page.frames().filter((each) => each !== page.mainFrame());
  // An off-screen frame gets no animation frames, so poll on a timer.
  for (const each of frames)
    await each.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready', undefined, { polling: 100 });
  return frames;
}

const isPlaying = (frame: Frame | undefined) => frame?.evaluate(() => window.etcdscope?.run().state().playing);

test('embedded frames show their regions, leave keys to the host page, and pause off screen', async ({ page, baseURL }) => {
  const [first, second, third] = await openSlide(page, baseURL, 3);
  expect(first).toBeDefined();
  if (first === undefined || second === undefined) return;
  await expect(first.locator('[data-stage-member]')).toHaveCount(5);
  await expect(first.locator('[data-region="log"]')).toBeVisible();
  await expect(first.locator('[data-region="statement"], [data-region="prompt"]')).toHaveCount(0);
  await expect(first.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(second.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(second.locator('[data-region="store"]')).toContainText('color');
  await expect.poll(() => isPlaying(third)).toBe(false);

  await page.locator('h1').click();
  await first.locator('[data-action="play"]').click();
  await expect.poll(() => isPlaying(first)).toBe(false);
  expect(await isPlaying(second)).toBe(true);
  // The next key still goes to the slide.
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.title()).toBe('PageDown');

  // A page opened without an opener raises no popup event.
  const [fullPage] = await Promise.all([page.context().waitForEvent('page'), first.locator('[data-action="whole"]').click()]);
  await fullPage.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await expect(fullPage.locator('[data-region="topbar"]')).toBeVisible();
});

test('a hidden drill leaves keys and touches to the host page', async ({ page, baseURL }) => {
  await openUnseeded(page, './?drill=oneWayPartition');
  await expect(page.locator('[data-region="operator"] [data-challenge="open"]')).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  const [frame] = await openSlide(page, baseURL, 1, new URL(await linkField(page).inputValue()).hash);
  if (frame === undefined) throw new Error('the slide has no frame');
  await expect(frame.locator('[data-region="operator"] main')).toHaveAttribute('data-held', 'false');
  expect(await frame.evaluate(() => history.state), 'a frame writes no history').toBeNull();
  await frame.getByRole('button', { name: 'Reveal' }).click();
  await expect(frame.locator('[data-part="statement"] [data-challenge]')).toBeVisible();
  await expect(frame.locator('[data-region="prompt"]')).not.toHaveAttribute('data-open');
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.title()).toBe('PageDown');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  test('touches go to the host page until the frame is tapped', async ({ page, baseURL }) => {
    const [frame] = await openSlide(page, baseURL, 1);
    const capturesInput = () => frame?.locator('main').getAttribute('data-held');
    // A point on a link or a member.
    const hitTagName = () => frame?.evaluate(() => document.elementFromPoint(200, 120)?.tagName);
    expect([await capturesInput(), await hitTagName()]).toEqual(['false', 'MAIN']);
    await frame?.locator('main').tap({ position: { x: 10, y: 10 } });
    await expect.poll(capturesInput).toBe('true');
    expect(await hitTagName()).not.toBe('MAIN');
  });
});

test('the console leaves room for the way back to live, and for the cluster', async ({ page }) => {
  await page.setViewportSize({ width: 560, height: 500 });
  await openUnseeded(page, './?embed=statement,stage,needed,timeline,console&seed=1');
  await typeLine(page, 'put a 1');
  await advanceUntilAnswered(page);
  await inPage(page, (run) => run.seek((run.journal().at(-1)?.at ?? 0) + 12_000));
  const pane = page.locator('[data-region="prompt"]');
  await expect(pane.getByRole('button', { name: 'Back to live' })).toBeInViewport({ ratio: 1 });
  await expect.poll(() => page.evaluate(findTextDefects)).toEqual([]);

  await page.setViewportSize({ width: 954, height: 700 });
  const stage = page.locator('[data-region="stage"]');
  await expect.poll(async () => (await pane.boundingBox())?.width).toBeGreaterThan(900);
  expect((await stage.boundingBox())?.height).toBeGreaterThanOrEqual(200);
});

test('Put a key works without a console', async ({ page }) => {
  await openUnseeded(page, './?embed=statement,stage,store&seed=1&language=en');
  await page.getByRole('button', { name: 'Put a key' }).first().click();
  await expect.poll(() => inPage(page, (run) => run.state().waiting)).toMatchObject([{ type: 'call', request: { type: 'put' } }]);
  await expect(page.locator('[data-region="prompt"]')).toHaveCount(0);
});
