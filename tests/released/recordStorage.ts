/**
 * Records the files and browser storage of the latest release by using its built page. To record another release, change `RELEASE`,
 * and replace what is unchanged in it with what is new. Its steps follow the menus of the commit that it is run from.
 *
 *     npx tsx tests/released/recordStorage.ts CHECKOUT
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from '../../scripts/test/findChromium.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { advanceBy, inPage, openUnseeded, pause, ready, runLine, SECOND } from '../e2e/helpers.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = '2a0f1a36';

const checkout = process.argv[2] ?? '';
const files = fileURLToPath(new URL(`recorded/${RELEASE}/`, import.meta.url));
const writeJson = (name: string, value: unknown) => writeFileSync(files + name, `${JSON.stringify(value)}\n`);
const identify = (page: Page) => inPage(page, (run) => ({ live: run.live(), traceHash: run.traceHash() }));
const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
const fill = (page: Page, name: string, text: string) => page.getByRole('textbox', { name, exact: true }).fill(text);

/** Saves the file that the open dialog offers. @returns the fragment of its link */
async function saveFile(page: Page, name: string): Promise<string> {
  const { hash } = new URL(await ui.linkField(page).inputValue());
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, /^Save as (a )?file$/)]);
  await download.saveAs(files + name);
  return hash;
}

async function saveRun(page: Page, name: string): Promise<string> {
  await ui.openShare(page);
  const hash = await saveFile(page, `${name}.etcdscope.json`);
  await page.keyboard.press('Escape');
  return hash;
}

async function saveStorage(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(8_000); // autosave is throttled
  const { origins } = await page.context().storageState({ indexedDB: true });
  writeJson(name, { ...origins[0], origin: undefined, sessionStorage: await page.evaluate(() => ({ ...sessionStorage })) });
}

async function recordBranches(page: Page): Promise<void> {
  await inPage(page, (run) => run.act({ type: 'shutdown', member: 2 })); // makes the run version 2
  await runLine(page, 'put mine 123');
  await advanceBy(page, 2 * SECOND);
  const otherBranch = await identify(page);
  await inPage(page, (run) => run.seek(run.live() - 1_000_000));
  await ui.actionButton(page, 'stopLeader').click();
  await ui.toastUndoButton(page).waitFor();
  await pause(page);
  await advanceBy(page, 3 * SECOND);
  await runLine(page, 'get mine');
  const current = await identify(page);
  writeJson('run.json', { hash: await saveRun(page, 'run'), current, otherBranch });

  await ui.openMyRuns(page);
  await ui.runNameField(page).fill('Saved 了');
  await page.keyboard.press('Enter');
  await ui.savedRunList(page).waitFor();
  await page.keyboard.press('Escape');
  await saveStorage(page, 'storage.json');

  await ui.openFromCatalog(page, 'L02');
  await page.getByRole('region', { name: /^Lesson 2/ }).waitFor();
  await page.locator('[data-answer="A"]').click();
  await saveStorage(page, 'storage-in-lesson.json');
}

async function recordHomework(page: Page): Promise<void> {
  await ui.chooseMenuItem(page, 'teach', 'assignments');
  await fill(page, 'Title', 'Week 6 <作业>');
  await page.getByText('Your own questions').click();
  await click(page, 'Add a question');
  await page.getByRole('textbox', { name: 'Question 1' }).fill('Is 2 of 4 a quorum?');
  await fill(page, 'Answer A', 'Yes');
  await fill(page, 'Answer B', 'No');
  await page.getByRole('group', { name: 'Question 1' }).getByRole('checkbox').nth(1).check();
  await click(page, 'Create link');
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save with etcdscope (.html)')]);
  const html = readFileSync(await download.path(), 'utf8');
  writeFileSync(`${files}homework.html`, html.replace(/(?<=id="payload">)[^<]+/, ''));

  await page.route('**/homework.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.goto('./homework.html');
  await click(page, 'B No');
  await click(page, 'Submit answer');
  await page.getByRole('dialog').getByRole('button', { name: 'Hand in…' }).click();
  await fill(page, 'Your name', '张三');
  await saveFile(page, 'submission.json');
}

async function recordPaperAndSwitch(page: Page): Promise<void> {
  async function playAndSave(name: string): Promise<string> {
    await advanceBy(page, 3 * SECOND);
    await runLine(page, 'put mine 123');
    await inPage(page, (run) => run.act({ type: 'shutdown', member: 2 }));
    await advanceBy(page, 3 * SECOND);
    return saveRun(page, name);
  }
  await openUnseeded(page, './?preset=paper&seed=11');
  const paper = await playAndSave('paper');
  await page.evaluate(`etcdscope.open({ scenario: { members: 3, seed: 5, unsafe: ['keep-match-index'] } }).pause()`);
  await ready(page);
  writeJson('links.json', { paper, unsafe: await playAndSave('unsafe') });
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
try {
  for (const record of [recordHomework, recordPaperAndSwitch, recordBranches]) {
    const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
    await openUnseeded(page);
    await record(page);
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
