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
import { advanceBy, drop, inPage, openUnseeded, pause, runLine, SECOND } from '../e2e/helpers.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = 'ba615d7e';
const KINDS = [
  'Granting a vote',
  'Accepting entries',
  'Committing',
  'Term and role',
  'Can these logs occur?',
  'Who can win?',
  'Safe entries',
];
/** Links are recorded with this address in place of the local server's. */
const PUBLISHED = 'https://example.org/etcdscope/';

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
  await saveStorage(page, 'storage-in-lesson.json');
}

async function recordAssignment(page: Page): Promise<void> {
  await ui.chooseMenuItem(page, 'teach', 'assignments');
  await fill(page, 'Title', 'Week 5 作业');
  await page.getByText('Questions about logs').click();
  await click(page, 'Open the log editor');
  await fill(page, 'Logs as text', 'a: 1 1 2 2\nb: 1 1 2\nc: 1 1');
  await click(page, 'Add to assignment');
  await click(page, 'Open the draft');
  await page.getByText('Practice exercises').click();
  for (const name of KINDS) await page.getByRole('checkbox', { name, exact: true }).check();
  await fill(page, 'Number of exercises', String(KINDS.length));
  await click(page, 'Create link');
  writeFileSync(`${files}assignment.txt`, `${PUBLISHED}${await saveFile(page, 'assignment.json')}\n`);
  await page.keyboard.press('Escape');

  async function handIn(file: string): Promise<string> {
    await click(page, 'Hand in…');
    const hash = await saveFile(page, `submissions/${file}`);
    await page.getByRole('dialog').getByRole('button', { name: 'Back to the tasks' }).click();
    return `${PUBLISHED}${hash}\n`;
  }
  const backToTasks = () => page.getByRole('dialog').getByRole('button', { name: 'Tasks', exact: true }).click();

  await drop(page, 'assignment.json', readFileSync(`${files}assignment.json`));
  await click(page, /^Start · Practice/);
  await fill(page, 'Your name', '张三');
  await page.keyboard.press('Enter');
  await answerExercise(page, 'A');
  await backToTasks();
  const partial = await handIn('partial.json');

  await click(page, /^Continue · Practice/);
  for (let number = 2; number <= KINDS.length; number++) {
    await page.getByText(`Exercise ${number} of`).waitFor();
    await answerExercise(page, number % 2 === 0 ? 'B' : 'A');
    if (number < KINDS.length) await click(page, 'Next exercise');
  }
  await backToTasks();
  await page.getByRole('radio', { name: /^A\. Yes/ }).check();
  for (const name of ['A. a', 'B. b']) await page.getByRole('checkbox', { name }).check();
  await page.getByRole('radio', { name: /\. 2$/ }).check();
  for (let question = 0; question < 3; question++) await page.getByRole('button', { name: 'Submit answer' }).first().click();
  writeFileSync(`${files}submissions.txt`, partial + (await handIn('complete.json')));
  await saveStorage(page, 'storage-in-assignment.json');
}

async function answerExercise(page: Page, letter: string): Promise<void> {
  const option = page.locator(`[data-exercise] [data-answer="${letter}"]`);
  const isMultiple = (await option.getAttribute('aria-pressed')) !== null;
  await option.click();
  if (isMultiple) await page.locator('[data-exercise]').getByRole('button', { name: 'Submit answer' }).click();
  await page.locator('[data-result]').waitFor();
}

async function recordLogEditorAndPractice(page: Page): Promise<void> {
  await openUnseeded(page, './?logs=1,1,2/1,1/1,3');
  await page.getByRole('textbox', { name: 'Logs as text' }).waitFor();
  await openUnseeded(page, `./?logs=${encodeURIComponent('甲: 1(x=3) 2/乙: 1(x=3)/丙: -/term=4')}`);
  await page.getByRole('textbox', { name: 'Logs as text' }).waitFor();
  await openUnseeded(page, './?practice=7');
  await answerExercise(page, 'A');
  await saveStorage(page, 'storage-in-practice.json');
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
try {
  for (const record of [recordAssignment, recordLogEditorAndPractice, recordBranches]) {
    const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
    await openUnseeded(page);
    await record(page);
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
