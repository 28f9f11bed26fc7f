/**
 * Load failures are reported. If a chunk is missing (after a redeployment, or from a broken cache), the page says so in English or
 * Chinese, offers a way to continue, and keeps an existing cluster. An old browser gets a message. The page also works where a site
 * requires Trusted Types.
 *
 * @covers src/ui/core/lazy
 * @covers src/ui/app/main.tsx
 * @covers src/ui/app/startup.ts
 * @covers src/ui/app/mount.tsx
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import { type Assignment, challengeItem, digestOf, encodeDocumentLink } from '../../src/assignments/index.ts';
import { ENGLISH } from '../../src/i18n/index.ts';
import { releasedLesson } from '../released/course.ts';
import { expectAccessible } from './axe.ts';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntilAnswered,
  drop,
  inPage,
  openUnseeded,
  pause,
  pauseWhenReady,
  prompt,
  ready,
  SECOND,
  typeLine,
  waitForPrompt,
} from './helpers.ts';
import { chooseMenuItem, openFromCatalog, openShare, panel, toasts, viewControls } from './navigation.ts';

/** A site whose files can be removed while a page is open. */
interface Site {
  readonly url: string;
  /** Files under assets/ with one of these prefixes get a 404. */
  missing: readonly string[];
  /** MIME types by extension. */
  readonly types: Record<string, string>;
  close(): void;
}

async function openSite(headers: Readonly<Record<string, string>> = {}): Promise<Site> {
  const types: Record<string, string> = {
    '.js': 'text/javascript',
    '.css': 'text/css',
    '.svg': 'image/svg+xml',
    '.html': 'text/html',
  };
  const site = { url: '', missing: [] as readonly string[], types, close: () => void server.close() };
  const server = createServer((request, response) => {
    const path = (request.url ?? '/').replace(/\?.*/, '').replace(/\/$/, '/index.html');
    const isMissing = site.missing.some((name) => path.startsWith(`/assets/${name}-`));
    // A cached chunk would hide that the file is missing.
    const common = { ...headers, 'Cache-Control': 'no-store' };
    if (isMissing) return void response.writeHead(404, common).end();
    try {
      const content = readFileSync(join('dist', path));
      response.writeHead(200, { ...common, 'Content-Type': types[extname(path)] ?? 'application/octet-stream' }).end(content);
    } catch {
      response.writeHead(404, common).end();
    }
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  site.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`; // it listens on TCP
  return site;
}

const invariantBadge = (page: Page) => page.locator('[data-invariants]');

async function expectNoInvariantReport(page: Page): Promise<void> {
  const [control] = viewControls(page, 'invariants');
  await expect(control).toBeVisible();
  await expect(invariantBadge(page)).toHaveCount(0);
}
const failure = (page: Page) => page.locator('[data-failure="run"]');

for (const [language, part] of [
  ['en', 'entry'],
  ['zh', 'bus'],
  ['zh', 'historian'],
] as const) {
  test(`a page whose ${part} cannot be loaded says so, in ${language}`, async ({ page }) => {
    const site = await openSite();
    expect(readdirSync('dist/assets').some((file) => file.startsWith(`${part}-`))).toBe(true);
    site.missing = [part];
    await page.addInitScript((settings) => localStorage.setItem('etcdscope.settings', JSON.stringify(settings)), {
      language,
      theme: 'light',
    });
    await page.goto(site.url);
    const heading = language === 'en' ? 'Part of this page failed to load' : '部分页面加载失败';
    await expect(page.getByRole('alert').getByRole('heading', { name: heading })).toBeVisible();
    await expect(page.getByText(language === 'en' ? 'Starting the cluster' : '正在启动集群')).toHaveCount(0);
    await expect(invariantBadge(page)).toContainText(language === 'en' ? 'Not checked' : '未检查');
    if (part === 'entry' || part === 'bus') await expectAccessible(page, { within: '[data-failure]' }); // once in each language
    // Once the file is back, the suggested reload works.
    site.missing = [];
    await failure(page)
      .getByRole('button', { name: language === 'en' ? 'Reload the page' : '刷新页面' })
      .click();
    await ready(page);
    await expect(failure(page)).toHaveCount(0);
    await expectNoInvariantReport(page);
    site.close();
  });
}

test('a page loads only its language, falls back to English, and says so if that is missing too', async ({ page }) => {
  const site = await openSite();
  const languages: string[] = [];
  page.on('request', (request) => languages.push(...(request.url().match(/(?<=assets\/)(en|zh)(?=-)/g) ?? [])));
  await page.addInitScript(() => localStorage.setItem('etcdscope.settings', JSON.stringify({ language: 'zh' })));
  site.missing = ['zh', 'en'];
  await page.goto(site.url);
  await expect(page.getByRole('alert')).toContainText('部分页面加载失败');
  site.missing = ['zh'];
  await page.reload();
  await expect(page.getByRole('button', { name: 'Share' })).toBeVisible();
  site.missing = [];
  languages.length = 0;
  await page.reload();
  await expect(page.getByRole('button', { name: '分享' })).toBeVisible();
  expect(new Set(languages)).toEqual(new Set(['zh']));
  site.close();
});

test('a missing chunk of a panel or of a dialog’s worker is reported in place, and the run continues', async ({ page }) => {
  const site = await openSite();
  await openUnseeded(page, site.url);
  await expectNoInvariantReport(page); // although the run has never played
  const expectReported = async (within: Locator) => {
    const alert = within.getByRole('alert').filter({ hasText: ENGLISH.panels.missing }).first();
    await expect(alert.getByRole('button', { name: ENGLISH.chrome.reload })).toBeVisible();
    await expect(within.getByText(ENGLISH.panels.loading)).toHaveCount(0);
  };
  site.missing = ['inspector', 'searchWorker', 'exhibitWorker', 'graderWorker'];
  await advanceUntilAnswered(page);
  await page.getByRole('button', { name: 'Why?' }).first().click();
  await expectReported(panel(page, 'inspector'));
  await expectNoInvariantReport(page);
  await expect(failure(page)).toHaveCount(0);

  const dialog = page.getByRole('dialog');
  await openFromCatalog(page, 'lab');
  await dialog.getByRole('button', { name: 'Find a counterexample' }).click();
  await expectReported(dialog);
  await page.keyboard.press('Escape');

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('Lost writes after a crash');
  await page.getByRole('option').filter({ hasText: 'Demonstration' }).first().click();
  await expectReported(dialog);
  await page.keyboard.press('Escape');

  const lesson = releasedLesson('L02');
  const assignment: Assignment = { title: 'Quiz', items: [challengeItem(lesson)] };
  const items = [{ answers: [], attempt: { journal: [], end: lesson.challenge.run.end } }];
  const links = [assignment, { assignment: digestOf(assignment), title: 'Quiz', name: 'Li', items }].map(encodeDocumentLink);
  await drop(page, 'both.txt', Buffer.from(links.map((link) => (link.ok ? site.url + link.value : '')).join('\n')));
  await expectReported(dialog);
  site.close();
});

for (const chunk of ['popups', 'painterWorker'])
  test(`a missing chunk that has no place on the page (${chunk}) gets a toast with Reload`, async ({ page }) => {
    const site = await openSite();
    site.missing = [chunk];
    await page.goto(site.url);
    const toast = toasts(page).filter({ hasText: ENGLISH.panels.missing });
    const reload = toast.getByRole('button', { name: ENGLISH.chrome.reload });
    await expect(reload).toBeVisible();
    site.missing = [];
    await Promise.all([page.waitForEvent('load'), reload.click()]);
    site.close();
  });

test('a new cluster that cannot start keeps the previous one, and a failed run keeps its history', async ({ page }) => {
  const site = await openSite();
  await page.goto(site.url);
  await pauseWhenReady(page);
  await advanceUntilAnswered(page);
  const digests = await inPage(page, (run) => run.digests());
  site.missing = ['bus'];
  await chooseMenuItem(page, 'cluster', 'reset');
  await expect(failure(page)).toBeVisible();
  await failure(page).getByRole('button', { name: 'Undo' }).click();
  await expect(failure(page)).toHaveCount(0);
  expect(await inPage(page, (run) => run.digests())).toEqual(digests);

  await inPage(page, (run) => run.act({ type: 'crash', member: 99 }));
  await advanceBy(page, SECOND);
  await expect(failure(page)).toContainText('You can still review the run so far');
  await expect(invariantBadge(page)).toHaveAttribute('data-invariants', 'unchecked');
  await inPage(page, (run) => run.seek(4_000_000));
  await expect(page.locator('[data-region="stage"]')).toBeVisible();
  site.close();
});

test('members whose chunk cannot be loaded run in the bus worker, also after a restart', MEMBER_WORKERS, async ({ page }) => {
  const site = await openSite();
  site.missing = ['member'];
  const refused = page.waitForResponse((response) => response.url().includes('/assets/member-'));
  await page.goto(site.url);
  await ready(page);
  await refused;
  await pause(page);
  await inPage(page, (run) => run.act({ type: 'crash', member: 2 }));
  await advanceBy(page, SECOND);
  await inPage(page, (run) => run.act({ type: 'restart', member: 2 }));
  await advanceBy(page, SECOND);
  expect(await inPage(page, (run) => run.frame().members.map(({ health }) => health))).toEqual(Array(5).fill('up'));
  expect((await inPage(page, (run) => run.digests())).every((digest) => digest !== '')).toBe(true);
  await expectMemberWorkers(page, 0);
  await expect(failure(page)).toHaveCount(0);
  site.close();
});

test('a dialog whose chunk is missing is reported and closes', async ({ page }) => {
  const site = await openSite();
  site.missing = ['HelpDialog'];
  await page.goto(site.url);
  await pauseWhenReady(page);
  await page.keyboard.press('?');
  await expect(page.getByText(ENGLISH.panels.missing).first()).toBeVisible();
  // The toast appears again only if the help was closed after the first attempt.
  await page.getByRole('button', { name: ENGLISH.chrome.dismiss }).click();
  await expect(page.getByText(ENGLISH.panels.missing)).toHaveCount(0);
  await page.keyboard.press('?');
  await expect(page.getByText(ENGLISH.panels.missing).first()).toBeVisible();
  site.close();
});

test('a rejection inside a worker reaches the page', async ({ page }) => {
  const site = await openSite();
  await page.route('**/assets/bus-*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `${await response.text()}\nPromise.reject(new Error('nobody caught it'));` });
  });
  await page.goto(site.url);
  await expect(failure(page)).toContainText('The simulation stopped: a worker failed');
  await failure(page).getByText('Error details').click();
  await expect(failure(page)).toContainText('bus: Error: nobody caught it');
  site.close();
});

test('the page of a live cluster shows a message if its chunk is missing', async ({ page }) => {
  const site = await openSite();
  site.missing = ['mountLivePage'];
  await page.goto(`${site.url}?live`);
  await expect(page.getByRole('alert')).toContainText('Part of this page failed to load.');
  site.close();
});

test('the page shows a message if its main script is missing', async ({ page }) => {
  const site = await openSite();
  site.missing = ['index'];
  await page.goto(site.url);
  await expect(page.getByRole('alert')).toContainText('Part of this page failed to load.');
  await expect(page.getByRole('alert')).toContainText('部分页面加载失败');
  site.close();
});

test('at the address of its folder without the slash, the page says to add one', async ({ page }) => {
  await page.route('**/courses/tool', (route) => route.fulfill({ path: 'dist/index.html' }));
  await page.goto('./courses/tool');
  await expect(page.getByText('add a slash')).toBeInViewport({ ratio: 1 });
  await expect(page.getByText('加上斜杠')).toBeInViewport({ ratio: 1 });
});

test('the notice about scripts is never in the document during a normal load', async ({ page }) => {
  await page.addInitScript((text) => {
    const check = () => document.body?.textContent.includes(text) && document.documentElement.setAttribute('data-flashed', '');
    new MutationObserver(check).observe(document, { childList: true, subtree: true });
  }, 'add a slash');
  await openUnseeded(page);
  await expect(page.locator('html')).not.toHaveAttribute('data-flashed');
});

for (const headers of [{}, { 'X-Content-Type-Options': 'nosniff' }])
  test(`scripts that are served as text/plain are named as the cause, with the headers ${JSON.stringify(headers)}`, async ({
    page,
  }) => {
    const site = await openSite(headers);
    site.types['.js'] = 'text/plain';
    await page.goto(site.url);
    await expect(page.getByText(/\.js files .*text\/javascript/)).toBeInViewport({ ratio: 1 });
    await expect(page.getByText(/MIME 类型.*text\/javascript/)).toBeInViewport({ ratio: 1 });
    await expect(page.locator('body')).toContainText('text/plain');
    site.close();
  });

const REQUIRED_APIS = ['Array.prototype.toSorted', 'Array.prototype.findLast', 'Worker', 'CSS', 'Object.hasOwn', 'ResizeObserver'];
for (const name of REQUIRED_APIS) {
  test(`a browser without ${name} is reported as too old`, async ({ page }) => {
    await page.addInitScript(`delete ${name.includes('.') ? name : `window.${name}`}`);
    await page.goto('./');
    const alert = page.getByRole('alert');
    await expect(alert).toContainText('needs a newer browser: Chrome 111, Edge 111, Firefox 121, Safari 16.4 or later');
    await expect(alert).toContainText('需要更新的浏览器');
    expect(page.workers()).toHaveLength(0);
  });
}

test('without JavaScript, the page shows a message in both languages', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(process.env.ETCDSCOPE_URL ?? '');
  await expect(page.locator('noscript p').first()).toBeVisible();
  await expect(page.locator('noscript p:lang(zh)')).toBeVisible();
  await page.close();
});

test('the page works where a site requires Trusted Types', MEMBER_WORKERS, async ({ page }) => {
  const site = await openSite({ 'Content-Security-Policy': "require-trusted-types-for 'script'; trusted-types default" });
  const refused: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') refused.push(message.text());
  });
  page.on('pageerror', (error) => refused.push(error.message));
  await page.goto(site.url);
  await pauseWhenReady(page);
  await advanceBy(page, SECOND); // the example puts end
  await expectMemberWorkers(page, 5);
  // Loads the shell's lazy chunks. A worker from another origin must then be rejected.
  await prompt(page).focus();
  await typeLine(page, 'put a 1; put b 2 | cat');
  await advanceBy(page, SECOND);
  await waitForPrompt(page);
  expect(await inPage(page, async (run) => (await run.query('store', run.live(), 1, 'b')).keys.length)).toBe(1);
  // The image is laid out in an iframe, whose `srcdoc` needs the policy's approval.
  await openShare(page);
  await page.getByRole('button', { name: 'Export image' }).click();
  await expect(page.getByRole('dialog').getByRole('img')).toBeVisible();
  await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as SVG' }).click()]);
  expect(refused).toEqual([]);
  expect(
    await page.evaluate(() => {
      try {
        new Worker(`http://localhost:${location.port}/x.js`); // the same server, under another origin
        return 'it started';
      } catch (error) {
        return (error as Error).name;
      }
    }),
  ).toBe('TypeError');
  site.close();
});
