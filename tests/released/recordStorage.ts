/**
 * Records the files and browser storage of release 7237d82 by using its built page and program, with the labels of that release.
 *
 *     npx tsx tests/released/recordStorage.ts CHECKOUT
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from '../../scripts/test/findChromium.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { advanceBy, inPage, pause, prompt, runLine, SECOND, setInitialSettings } from '../e2e/helpers.ts';

const checkout = process.argv[2] ?? '';
const files = fileURLToPath(new URL('recorded/7237d82/', import.meta.url));
const writeJson = (name: string, value: unknown) => writeFileSync(files + name, `${JSON.stringify(value)}\n`);
const identify = (page: Page) => inPage(page, (run) => ({ live: run.live(), traceHash: run.traceHash() }));

async function recordBrowser(): Promise<void> {
  const server = await serve({ root: join(checkout, 'dist') });
  const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
  const context = await browser.newContext({
    baseURL: server.url,
    serviceWorkers: 'block',
    viewport: { width: 1440, height: 900 },
  });
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  const snapshot = async () => {
    await page.waitForTimeout(8_000); // autosave is throttled
    const { origins } = await context.storageState({ indexedDB: true });
    return { ...origins[0], origin: undefined, sessionStorage: await page.evaluate(() => ({ ...sessionStorage })) };
  };

  // That release has no `etcdscope.whenIdle()`, on which the tests' own way to open a page relies.
  await setInitialSettings(page, { theme: 'light', language: 'en', visits: 9, chipsDone: [] });
  await page.goto('./');
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await pause(page);
  await prompt(page).waitFor();
  await runLine(page, 'put mine 123');
  await advanceBy(page, 2 * SECOND);
  const otherBranch = await identify(page);
  await inPage(page, (run) => run.seek(run.live() - 1_000_000));
  await click('Stop leader');
  await page.getByText('The old future is kept').waitFor();
  await pause(page);
  await advanceBy(page, 3 * SECOND);
  await runLine(page, 'get mine');
  const current = await identify(page);

  await click('Send this moment');
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  const [download] = await Promise.all([page.waitForEvent('download'), click('Save as a file')]);
  await download.saveAs(`${files}run.etcdscope.json`);
  await page.keyboard.press('Escape');
  await click(/^Cluster:/);
  await page.getByRole('menuitem', { name: 'My runs' }).click();
  await page.getByRole('textbox', { name: 'Save the run on the page' }).fill('Saved 了');
  await page.keyboard.press('Enter');
  await page.getByRole('list', { name: 'Saved runs' }).waitFor();
  await page.keyboard.press('Escape');
  writeJson('storage.json', await snapshot());

  await click('Lessons');
  await click(/Why 2N/);
  await page.getByRole('region', { name: /^Lesson 2/ }).waitFor();
  writeJson('storage-in-lesson.json', await snapshot());

  writeJson('run.json', { hash: new URL(link).hash, current, otherBranch });
  await browser.close();
  await server.close();
}

async function recordKeepFile(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-keep-'));
  const path = join(folder, 'store.keep');
  const child = spawn(process.execPath, [join(checkout, 'bin/etcdscope.js'), 'serve', '--port', '0', '--keep', path]);
  const [line] = await once(createInterface({ input: child.stdout }), 'line');
  const endpoint = /127\.0\.0\.1:\d+/.exec(line)?.[0];
  const post = (method: string, body: object) =>
    fetch(`http://${endpoint}/v3/${method}`, { method: 'POST', body: JSON.stringify(body) });
  await post('lease/grant', { ID: 7, TTL: 3600 });
  await post('kv/put', { key: btoa('color'), value: btoa('red') });
  await post('kv/put', { key: btoa('color'), value: btoa('blue') });
  await post('kv/put', { key: btoa('gone'), value: btoa('soon') });
  await post('kv/deleterange', { key: btoa('gone') });
  await post('kv/put', { key: btoa('bytes'), value: btoa('\x00\xff\n"'), lease: 7 });
  child.kill('SIGKILL'); // leaves the appended records in the file
  await once(child, 'close');
  copyFileSync(path, `${files}store.keep`);
  rmSync(folder, { recursive: true });
}

await recordKeepFile();
await recordBrowser();
