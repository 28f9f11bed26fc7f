/**
 * Records the files and browser storage of the latest release by using its built page. To record another release, change `RELEASE`,
 * and replace what is unchanged in it with what is new. Its steps follow the menus of the commit that it is run from.
 *
 *     npx tsx tests/released/recordStorage.ts CHECKOUT
 */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from '../../scripts/test/findChromium.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { practice } from '../../src/i18n/en/practice.ts';
import { STORE_KINDS } from '../../src/practice/exercise.ts';
import { advanceBy, inPage, openUnseeded, pause, runLine, SECOND, typeLine } from '../e2e/helpers.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = 'e565cf13';
const KINDS = [...STORE_KINDS, 'history'] as const;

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

  copyFileSync(join(checkout, 'src/lessons/compiled/lessons/intro.json'), `${files}compiled-intro.json`);
  await ui.openFromCatalog(page, 'intro');
  await playIntroductionTo(page, 25);
  await saveStorage(page, 'storage-in-lesson.json');
  await playIntroductionTo(page, 28);
  await ui.showAllControls(page);
  writeJson('links.json', { intro: await saveRun(page, 'intro') });
}

/** Answers the question with A, and skips the playback between stops. @param step from 0 */
async function playIntroductionTo(page: Page, step: number): Promise<void> {
  await page.waitForFunction(
    (target) => {
      if (document.querySelector(`[data-lesson][data-step="${target}"][data-where="step"]`)) return true;
      const answer = document.querySelector<HTMLElement>('[data-answer="A"]:enabled:not([aria-pressed="true"])');
      (answer ?? document.querySelector<HTMLElement>('[data-action="nextInLesson"]'))?.click();
      return false;
    },
    step,
    { polling: 300, timeout: 60_000 },
  );
}

async function recordHomework(page: Page): Promise<void> {
  await ui.chooseMenuItem(page, 'teach', 'assignments');
  await fill(page, 'Title', 'Week 7 作业');
  await page.getByText('Lessons and their challenges').click();
  for (const pick of ['lesson intro', 'challenge L24']) await page.locator(`[data-pick="${pick}"]`).check();
  await page.getByText('Practice exercises').click();
  for (const kind of KINDS) await page.getByRole('checkbox', { name: practice.kinds[kind], exact: true }).check();
  await fill(page, 'Number of exercises', String(KINDS.length));
  await click(page, 'Create link');
  await saveFile(page, 'assignment.json');
  await click(page, 'Open as a student');

  await click(page, /^Start · Practice/);
  await fill(page, 'Your name', '张三');
  await click(page, 'Start with this name');
  for (let number = 1; number <= KINDS.length; number++) {
    await page.getByText(`Exercise ${number} of`).waitFor();
    await answerExercise(page, number % 2 === 0 ? 'B' : 'A');
    await click(page, number < KINDS.length ? 'Next exercise' : 'Back to the tasks');
  }

  await click(page, /^Start · Challenge/);
  await page.locator('[data-challenge="open"]').waitFor();
  await guardedPut(page, 'create("job/bob") = "3"', 'fresh');
  await guardedPut(page, 'create("job/alice") = "2"', 'stale');
  await click(page, 'Back to the tasks');

  await click(page, /^Start · Lesson/);
  await playIntroductionTo(page, 25);
  await saveStorage(page, 'storage-in-assignment.json');
  await click(page, 'Tasks');
  await click(page, 'Hand in…');
  await saveFile(page, 'submission.json');
}

async function answerExercise(page: Page, letter: string): Promise<void> {
  await page.locator(`[data-exercise] [data-answer="${letter}"]`).click();
  const submit = page.locator('[data-exercise]').getByRole('button', { name: 'Submit answer' });
  if (await submit.isVisible()) await submit.click();
  await page.locator('[data-result]').waitFor();
}

async function guardedPut(page: Page, compare: string, value: string): Promise<void> {
  for (const line of ['txn -i', compare, '', `put report ${value}`, '', '']) await typeLine(page, line);
  await advanceBy(page, SECOND);
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
try {
  for (const record of [recordBranches, recordHomework]) {
    const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
    await openUnseeded(page);
    await record(page);
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
