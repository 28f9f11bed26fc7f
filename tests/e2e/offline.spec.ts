/**
 * The service worker: after one visit the page opens offline, under any path, and an update is installed only when the user accepts
 * it.
 *
 * @covers src/ui/app/offline
 * @covers scripts/build
 */
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { serve } from '../../src/cli/page/staticServer.ts';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import { advanceBy, inPage, openUnseeded, pauseWhenReady, runLine } from './helpers.ts';
import { chooseMenuItem, openShare, switchLanguage } from './navigation.ts';

test.use({ serviceWorkers: 'allow' });

/** Serves a site as many hosts do. It redirects index.html as Go's file server does, and other files to a second path, as a CDN may. */
async function openRedirectingHost(siteUrl: string) {
  const server = createServer(async (request, response) => {
    const path = request.url ?? '/';
    if (host.isDown) return void response.destroy();
    if (path.endsWith('/etcd/index.html')) return void response.writeHead(301, { location: './' }).end();
    if (/\.(json|css|woff2)$/.test(path) && !path.startsWith('/moved/'))
      return void response.writeHead(308, { location: `/moved${path}` }).end();
    const file = await fetch(new URL(path.replace(/^\/moved/, ''), siteUrl));
    response.writeHead(file.status, { 'content-type': file.headers.get('content-type') ?? '' });
    response.end(Buffer.from(await file.arrayBuffer()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo; // it listens on TCP
  const url = `http://127.0.0.1:${port}${new URL(siteUrl).pathname}`;
  const host = { url, isDown: false, close: () => server.close().closeAllConnections() };
  return host;
}

/** Copies the build without its compressed files, which would hide an edit. */
function copyOfBuild(): string {
  const root = mkdtempSync(join(tmpdir(), 'etcdscope-offline-'));
  cpSync('dist', root, { recursive: true, filter: (file) => !/\.(gz|br)$/.test(file) });
  return root;
}

/**
 * The service worker of another version. Caching hundreds of files again would take seconds, so its list keeps only the first asset
 * and the files from index.html on.
 */
function workerOfVersion(worker: string, version: string): string {
  const renamed = worker.replace('.scope} ', `.scope} ${version}`);
  const shortened = renamed.replace(/(assets\/[^,`]+,)[^`]+,(?=index\.html)/, '$1');
  expect(renamed).not.toBe(worker);
  expect(shortened).not.toBe(renamed);
  return shortened;
}

test(
  'after one visit to a host that redirects, it opens without a network, in both languages; a newer version is offered',
  MEMBER_WORKERS,
  async ({ page, context }) => {
    const root = copyOfBuild();
    const server = await serve({ root, base: '/class/etcd/' });
    const host = await openRedirectingHost(server.url);
    await page.goto(host.url);
    await pauseWhenReady(page);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);

    host.isDown = true;
    await context.setOffline(true);
    expect((await page.goto(`${host.url}run-1.schema.json`))?.status()).toBe(200);
    for (const address of ['index.html', '?seed=3']) {
      await page.goto(host.url + address);
      await pauseWhenReady(page);
    }
    await advanceBy(page, 1_000);
    await expectMemberWorkers(page, 5);
    await switchLanguage(page, 'zh');
    await openShare(page); // a chunk that the first visit did not load
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    host.isDown = false;
    await context.setOffline(false);

    const editorFiles = readdirSync('dist/assets').filter((file) => /^(tools|compilerWorker)-.*\.js$/.test(file));
    const areEditorFilesCached = () =>
      page.evaluate(async (files) => {
        const newest = await caches.open((await caches.keys()).at(-1) ?? '');
        return await Promise.all(files.map(async (file) => (await newest.match(`assets/${file}`)) !== undefined));
      }, editorFiles);
    await test.step("the lesson editor's tools are cached only after their first use", async () => {
      expect(await areEditorFilesCached()).toEqual([false, false]);
      await page.evaluate(async (file) => void (await (await fetch(`assets/${file}`)).blob()), editorFiles[0]);
      await expect.poll(areEditorFilesCached).toEqual([true, true]);
    });

    // Deploy a new version while the page is open.
    const index = join(root, 'index.html');
    writeFileSync(index, readFileSync(index, 'utf8').replace('<title>', '<meta name="newer"><title>'));
    const worker = readFileSync(join(root, 'sw.js'), 'utf8');
    writeFileSync(join(root, 'sw.js'), workerOfVersion(worker, 'next'));
    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    const updateButton = page.getByRole('button', { name: '更新' });
    await expect(updateButton).toBeVisible();
    expect(await areEditorFilesCached()).toEqual([true, true]);
    await page.reload(); // a reload must not install it
    await pauseWhenReady(page);
    await expect(page.locator('meta[name=newer]')).toHaveCount(0);
    await updateButton.click();
    await expect(page.locator('meta[name=newer]')).toHaveCount(1);
    await pauseWhenReady(page);

    await test.step('a link of a newer format offers an update that the browser has not seen yet', async () => {
      writeFileSync(index, readFileSync(index, 'utf8').replace('<title>', '<meta name="newest"><title>'));
      writeFileSync(join(root, 'sw.js'), workerOfVersion(worker, 'last'));
      await page.evaluate(() => location.assign('#run=9.AAAA'));
      await page.getByRole('dialog').getByRole('button', { name: '更新' }).click();
      await expect(page.locator('meta[name=newest]')).toHaveCount(1);
      await pauseWhenReady(page);
    });
    host.close();
    await server.close();
    rmSync(root, { recursive: true });
  },
);

test('after a deploy that deletes the old chunks, Reload installs the new version and keeps the run', async ({ page }) => {
  const root = copyOfBuild();
  const server = await serve({ root });
  await openUnseeded(page, server.url);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await runLine(page, 'put kept yes');

  // As in a new build, every script gets another name.
  const renamed = (text: string) => text.replace(/(-[\w-]{8})\.js\b/g, '$1-next.js');
  const scripts = readdirSync(join(root, 'assets')).filter((file) => file.endsWith('.js'));
  for (const file of ['index.html', 'sw.js', ...scripts.map((name) => `assets/${name}`)]) {
    const text = readFileSync(join(root, file), 'utf8');
    rmSync(join(root, file));
    writeFileSync(join(root, renamed(file)), renamed(file === 'sw.js' ? workerOfVersion(text, 'next') : text));
  }

  await chooseMenuItem(page, 'teach', 'writeLesson');
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload the page' }).click()]);
  await expect(page.locator('script[type=module]')).toHaveAttribute('src', /-next\.js$/);
  await pauseWhenReady(page);
  expect(await inPage(page, async (run) => (await run.query('store', run.live(), 1, 'kept')).keys.length)).toBe(1);
  await chooseMenuItem(page, 'teach', 'writeLesson');
  await page.getByRole('button', { name: 'Start with an example' }).click();
  await expect(page.getByRole('textbox', { name: 'The lesson’s YAML' })).toBeFocused();
  await server.close();
  rmSync(root, { recursive: true });
});
