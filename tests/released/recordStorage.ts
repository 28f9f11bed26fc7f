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
import { advanceBy, drop, openUnseeded, pauseWhenReady, SECOND, typeLine, waitForPrompt } from '../e2e/helpers.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = '88d38432';

const RESTORE =
  'etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-advertise-peer-urls http://$m:2380 ' +
  '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --bump-revision 1000000000 --mark-compacted';
const ID_OF_N3 = '$(etcdctl member list | grep n3:2380 | cut -d, -f1)';

/** The lines that solve each drill of the assignment. */
const DRILLS = {
  wipedMember: [
    `etcdctl member remove ${ID_OF_N3}`,
    'rm -rf n3.etcd',
    'member add n3 --peer-urls=http://n3:2380 --learner',
    'fault start 3',
    `etcdctl member promote ${ID_OF_N3}`,
    'put /status ok',
  ],
  restoreBackup: [
    'fault stop 1,2,3',
    'for m in n1 n2 n3; do mv $m.etcd $m.bak; done',
    `for m in n1 n2 n3; do ${RESTORE}; done`,
    'fault start 1,2,3',
    'put /status ok',
  ],
};

const checkout = process.argv[2] ?? '';
const files = fileURLToPath(new URL(`recorded/${RELEASE}/`, import.meta.url));
const writeJson = (name: string, value: unknown) => writeFileSync(files + name, `${JSON.stringify(value)}\n`);
const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
const fill = (page: Page, name: string, text: string) => page.getByRole('textbox', { name, exact: true }).fill(text);

/** Saves the file that the open dialog offers. @returns the fragment of its link */
async function saveFile(page: Page, name: string): Promise<string> {
  const { hash } = new URL(await ui.linkField(page).inputValue());
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, /^Save as (a )?file$/)]);
  await download.saveAs(files + name);
  return hash;
}

/** Saves the file that the open dialog offers, and closes it. @returns the fragment of its link */
async function saveAndClose(page: Page, name: string): Promise<string> {
  const hash = await saveFile(page, name);
  await page.keyboard.press('Escape');
  return hash;
}

async function saveStorage(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(8_000); // autosave is throttled
  const { origins } = await page.context().storageState({ indexedDB: true });
  writeJson(name, { ...origins[0], origin: undefined, sessionStorage: await page.evaluate(() => ({ ...sessionStorage })) });
}

/** Shares `lesson.yaml`, and then edits its first caption, so that the author's version differs from the link's. */
async function recordLesson(page: Page): Promise<{ readonly lessonLink: string; readonly runLink: string }> {
  const yaml = readFileSync(`${files}lesson.yaml`, 'utf8');
  await drop(page, 'lesson.yaml', Buffer.from(yaml));
  await page.getByText('n1 is the leader.').first().waitFor();
  await ui.openShare(page);
  const lessonLink = await saveFile(page, 'lesson.json');
  writeFileSync(`${files}lesson.txt`, `${lessonLink}\n`);
  await click(page, 'Share only this run');
  await page.getByRole('button', { name: 'Add to homework' }).waitFor({ state: 'detached' });
  const runLink = await saveAndClose(page, 'lesson.etcdscope.json');

  await ui.chooseMenuItem(page, 'teach', 'writeLesson');
  await page.getByRole('textbox', { name: 'The lesson’s YAML' }).fill(yaml.replace('n1 is the leader.', 'Leader 是 n1。'));
  await page.waitForFunction(() => localStorage.getItem('etcdscope.ownLessons.1')?.includes('Leader '));
  await click(page, 'Close and play');
  await ui.leaveLessonButton(page).click();
  return { lessonLink, runLink };
}

/** Answers the question with B, and skips the playback between stops. @param step from 0 */
async function playLessonTo(page: Page, step: number): Promise<void> {
  await page.waitForFunction(
    (target) => {
      if (document.querySelector(`[data-lesson][data-step="${target}"][data-where="step"]`)) return true;
      const answer = document.querySelector<HTMLElement>('[data-answer="B"]:enabled:not([aria-pressed="true"])');
      (answer ?? document.querySelector<HTMLElement>('[data-action="nextInLesson"]'))?.click();
      return false;
    },
    step,
    { polling: 300, timeout: 60_000 },
  );
}

async function solve(page: Page, lines: readonly string[]): Promise<void> {
  await page.locator('[data-challenge="open"]').waitFor();
  await pauseWhenReady(page);
  for (const line of lines) {
    await typeLine(page, line);
    await waitForPrompt(page);
    await advanceBy(page, line.startsWith('fault start') ? 4 * SECOND : SECOND / 2);
  }
  await page.locator('[data-challenge="solved"]').waitFor();
}

async function recordHomework(page: Page): Promise<void> {
  await ui.chooseMenuItem(page, 'teach', 'assignments');
  await fill(page, 'Title', 'Week 8 作业');
  await page.getByText('Your own lessons').click();
  for (const type of ['lesson', 'challenge']) await page.locator(`[data-pick="${type} own:watching"]`).check();
  await page.getByText('Incident drills').click();
  for (const id of Object.keys(DRILLS)) await page.locator(`[data-pick="drill ${id}"]`).check();
  await click(page, 'Create link');
  writeFileSync(`${files}assignment.txt`, `${await saveFile(page, 'assignment.json')}\n`);
  await click(page, 'Open as a student');

  await click(page, /^Start · Lesson/);
  await playLessonTo(page, 2);
  await click(page, 'Tasks');
  for (const lines of [['put color green'], ...Object.values(DRILLS)]) {
    await page
      .getByRole('button', { name: /^Start · / })
      .first()
      .click();
    await solve(page, lines);
    await click(page, 'Back to the tasks');
  }
  await click(page, 'Hand in…');
  await fill(page, 'Your name', '张三');
  await saveAndClose(page, 'submission.json');
  await click(page, 'Leave the assignment');
}

/** Solves a drill outside homework, and shares it. @returns the fragment of its link, which has only the start */
async function recordDrill(page: Page): Promise<string> {
  await ui.openFromCatalog(page, 'restoreBackup');
  await solve(page, DRILLS.restoreBackup);
  await ui.openShare(page);
  return await saveAndClose(page, 'drill.etcdscope.json');
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
try {
  const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
  await openUnseeded(page);
  const { lessonLink, runLink } = await recordLesson(page);
  await recordHomework(page);
  writeJson('links.json', { lesson: runLink, drill: await recordDrill(page) });
  await page.goto(`./${lessonLink}`);
  await playLessonTo(page, 2);
  await saveStorage(page, 'storage-in-lesson.json');
} finally {
  await browser.close();
  await server.close();
}
