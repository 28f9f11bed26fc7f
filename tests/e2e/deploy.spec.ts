/**
 * The build as a static site: it works at the root and under a sub-path, with its Content-Security-Policy, and contacts no other
 * host.
 *
 * @covers scripts/build
 * @covers src/cli/page
 */
import { expect, test } from '@playwright/test';
import { serve } from '../../src/cli/page/staticServer.ts';

for (const base of ['/', '/courses/distributed systems/etcd/'.replaceAll(' ', '%20')]) {
  test(`the page starts at ${base}`, async ({ page }) => {
    const server = await serve({ root: 'dist', base });
    const problems: string[] = [];
    const requested: string[] = [];
    page.on('console', (message) => {
      // The page registers its service worker after four seconds, which a slow machine reaches.
      if (message.text() === 'Service Worker registration blocked by Playwright') return;
      if (message.type() === 'error' || message.type() === 'warning') problems.push(message.text());
    });
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('requestfailed', (request) => problems.push(`${request.url()} ${request.failure()?.errorText}`));
    page.on('response', (response) => {
      if (response.status() >= 400) problems.push(`${response.url()} ${response.status()}`);
    });
    page.context().on('request', (request) => requested.push(request.url()));
    await page.goto(server.url);
    await expect(page.locator('#root')).not.toBeEmpty();
    await expect(page.getByRole('main').or(page.getByRole('heading')).first()).toBeVisible();
    await expect.poll(() => page.workers().length).toBeGreaterThan(0);
    await expect(page.locator('meta[http-equiv="Content-Security-Policy"]')).toHaveAttribute('content', /default-src 'self'/);
    expect(problems).toEqual([]);
    expect(requested.filter((url) => !url.startsWith(server.url))).toEqual([]);
    await server.close();
  });
}

test('the chunks of a linked lesson and of the language are requested before the main script has arrived', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('etcdscope.settings', '{"language":"zh"}'));
  await page.route('**/assets/index-*.js', () => undefined); // never answered
  const responses = ['lessons', 'common', 'L05', 'zh'].map((name) => page.waitForResponse(`**/assets/${name}-*.js`));
  await page.goto('./?lesson=l05', { waitUntil: 'commit' });
  for (const response of await Promise.all(responses)) expect(response.status()).toBe(200);
});

test('every link of the guide leads to a file, an anchor or the page, on any port and below a path', async ({ request }) => {
  const server = await serve({ root: 'dist', base: '/courses/raft/' });
  const links = new Set([`${server.url}guide/index.html`]);
  for (const link of links) {
    expect(link.startsWith(server.url), link).toBe(true);
    const response = await request.get(link);
    expect(response.status(), link).toBe(200);
    const { pathname, hash } = new URL(link);
    if (!pathname.endsWith('.html')) continue;
    const html = await response.text();
    if (hash !== '') expect(html, link).toContain(` id="${decodeURIComponent(hash.slice(1))}"`);
    for (const [, target = ''] of html.matchAll(/<[^>]+(?:href|src)="(?!https:)([^"]+)"/g))
      links.add(new URL(target.replaceAll('&#38;', '&'), link).href);
  }
  expect(links).toContain(`${server.url}?lesson=L05`);
  await server.close();
});
