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
import { advanceBy, inPage, openUnseeded, paste, pause, runLine, SECOND, typeLine } from '../e2e/helpers.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = '1f2f5c16';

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
  await page.waitForTimeout(8_000); // autosave is throttled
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

/** Without a quorum, a put has failed and a get waits. Behind it is a paste with a syntax error, whose password is not stored. */
async function recordQueue(page: Page): Promise<void> {
  await inPage(page, (run) => run.actAll([2, 3, 4].map((member) => ({ type: 'crash', member }))));
  await advanceBy(page, 3 * SECOND);
  await runLine(page, 'put mine 123');
  await typeLine(page, 'get mine');
  await paste(page, 'user add bob\ns3cret\ns3cret\nget <key>');
  await advanceBy(page, SECOND);
  await saveStorage(page, 'storage-with-queue.json');
}

/** n1 and then n2 are forced, and n2 exits as removed. */
async function recordForcedMembers(page: Page): Promise<void> {
  await runLine(page, 'put mine 123');
  await inPage(page, (run) => run.actAll([1, 2, 3, 4, 5].map((member) => ({ type: 'crash', member }))));
  for (const member of [1, 2]) {
    await inPage(page, (run, forced) => run.act({ type: 'forceNewCluster', member: forced }), member);
    await advanceBy(page, 6 * SECOND);
  }
  await runLine(page, 'get mine');
  await ui.openShare(page);
  writeJson('links.json', { forced: await saveAndClose(page, 'forced.etcdscope.json') });
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });

async function firstVisit(): Promise<Page> {
  const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
  await openUnseeded(page);
  return page;
}

try {
  for (const record of [recordBranches, recordQueue, recordForcedMembers]) await record(await firstVisit());
} finally {
  await browser.close();
  await server.close();
}
