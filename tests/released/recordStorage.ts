/**
 * Records the files and browser storage of the latest release by using its built page. To record another release, change `RELEASE`,
 * and replace what is unchanged in it with what is new. Its steps follow the menus of the commit that it is run from.
 *
 *     npx tsx tests/released/recordStorage.ts CHECKOUT
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from '../../scripts/test/findChromium.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { advanceBy, inPage, openUnseeded, pause, pauseWhenReady, runLine, SECOND, typeLine } from '../e2e/helpers.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = '21839cd2';
/** Autosave is throttled. */
const AUTOSAVE_DELAY_MS = 8_000;

const checkout = process.argv[2] ?? '';
const files = fileURLToPath(new URL(`recorded/${RELEASE}/`, import.meta.url));
const writeJson = (name: string, value: unknown) => writeFileSync(files + name, `${JSON.stringify(value)}\n`);
const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
const identify = (page: Page) => inPage(page, (run) => ({ live: run.live(), traceHash: run.traceHash() }));

/** Saves the file that the open dialog offers, and closes it. @returns the fragment of its link */
async function saveAndClose(page: Page, name: string): Promise<string> {
  const { hash } = new URL(await ui.linkField(page).inputValue());
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, /^Save as (a )?file$/)]);
  await download.saveAs(files + name);
  await page.keyboard.press('Escape');
  return hash;
}

async function saveStorage(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(AUTOSAVE_DELAY_MS);
  const { origins } = await page.context().storageState({ indexedDB: true });
  writeJson(name, { ...origins[0], origin: undefined, sessionStorage: await page.evaluate(() => ({ ...sessionStorage })) });
}

async function recordBranches(page: Page): Promise<void> {
  await ui.chooseInMemberMenu(page, 2, 'Times out first'); // makes the run version 5
  await runLine(page, 'put mine 123');
  await advanceBy(page, 2 * SECOND);
  const otherBranch = await identify(page);
  await inPage(page, (run) => run.seek(run.live() - 1_000_000));
  await ui.actionButton(page, 'stopLeader').click();
  await page.locator('[data-row="action"]', { hasText: /crash/i }).waitFor(); // the new branch has started
  await pause(page);
  await advanceBy(page, 3 * SECOND);
  await runLine(page, 'get mine');
  const current = await identify(page);
  await ui.openShare(page);
  writeJson('run.json', { hash: await saveAndClose(page, 'run.etcdscope.json'), current, otherBranch });

  await ui.openMyRuns(page);
  await ui.runNameField(page).fill('Saved 了');
  await page.keyboard.press('Enter');
  await ui.savedRunList(page).waitFor();
  await page.keyboard.press('Escape');
  await saveStorage(page, 'storage.json');
}

/** The hints that are new in this release, and a put that fails at a member that shuts down. Single-key shortcuts are off. */
async function recordHints(page: Page): Promise<void> {
  await ui.chooseMenuItem(page, 'view', 'singleKeyShortcuts');
  for (const line of ['put /app/a 1', "get '/app/*'", 'get /b /app/a', 'del /app/']) await runLine(page, line);
  await typeLine(page, 'for i in 1 2; do etcdctl put i $i; sleep 60; done');
  await page.waitForTimeout(3_000); // the shell loads in real time
  await advanceBy(page, SECOND);
  await page.waitForTimeout(AUTOSAVE_DELAY_MS);
  await page.reload();
  await pauseWhenReady(page);
  await inPage(page, (run) => run.actAll([2, 3, 4].map((member) => ({ type: 'crash', member }))));
  await typeLine(page, 'put mine 123');
  await advanceBy(page, SECOND);
  await inPage(page, (run) => run.act({ type: 'shutdown', member: 1 }));
  await advanceBy(page, 20 * SECOND);
  await saveStorage(page, 'storage-with-hints.json');
}

/** Five consoles renew a lease, hold a lock, lead an election, and watch. A sixth is free. The run gets a checkpoint. */
async function recordPrograms(page: Page): Promise<void> {
  const [granted = ''] = await runLine(page, 'lease grant 10');
  const lease = granted.split(' ')[1];
  await runLine(page, `put alive yes --lease=${lease}`);
  for (const line of [`lease keep-alive ${lease}`, 'lock job', 'elect svc a', 'watch /app/', 'watch alive']) {
    await typeLine(page, line);
    await advanceBy(page, SECOND);
    await ui.newSessionButton(page).click();
  }
  await runLine(page, 'put alive still --ignore-lease');
  await inPage(page, (run) => run.act({ type: 'shutdown', member: 5 }));
  await advanceBy(page, 200 * SECOND);
  await ui.openShare(page);
  writeJson('links.json', { programs: await saveAndClose(page, 'programs.etcdscope.json') });
  await saveStorage(page, 'storage-with-programs.json');
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });

async function firstVisit(): Promise<Page> {
  const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
  await openUnseeded(page);
  return page;
}

try {
  for (const record of [recordBranches, recordHints, recordPrograms]) await record(await firstVisit());
} finally {
  await browser.close();
  await server.close();
}
