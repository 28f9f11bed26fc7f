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
import { advanceBy, inPage, openUnseeded, pause, runLine, SECOND } from '../e2e/helpers.ts';
import { walkTo } from '../e2e/lessonFixtures.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = 'b20cb4c2';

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
  await ui.undoButton(page).waitFor();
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

/** Lesson L01 stops at its first question, which was answered with B. */
async function recordLesson(page: Page): Promise<void> {
  copyFileSync(join(checkout, 'src/lessons/compiled/lessons/L01.json'), `${files}compiled-L01.json`);
  await ui.openFromCatalog(page, 'L01');
  const answer = page.locator('[data-answer="B"]');
  let step = -1;
  while (!(await answer.isVisible())) await page.evaluate(walkTo, { id: 'L01', at: ++step });
  await answer.click();
  await page.evaluate(walkTo, { id: 'L01', at: step + 1 });
  await click(page, 'Back');
  await answer.waitFor();
  await saveStorage(page, 'storage-in-lesson.json');
  await ui.leaveLessonButton(page).click();
}

/** All three dividers are dragged, and two consoles stand side by side. */
async function recordLayout(page: Page): Promise<void> {
  await ui.openView(page, 'invariants');
  await ui.dragDivider(page, 'panels', 30, 0);
  await ui.closeView(page, 'invariants');
  await ui.dragDivider(page, 'column', 60, 0);
  await ui.openConsole(page);
  await ui.splitConsole(page);
  await runLine(page, 'put theirs 456');
  await ui.dragDivider(page, 'console', 0, -50);
  await saveStorage(page, 'storage-with-layout.json');
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
try {
  const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
  await openUnseeded(page);
  await recordBranches(page);
  await recordLesson(page);
  await recordLayout(page);
} finally {
  await browser.close();
  await server.close();
}
