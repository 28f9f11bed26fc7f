/**
 * Records the files and browser storage of the latest release by using its built page and program. To record another release, change
 * `RELEASE` and add what is new in it. The run files in `RUNS` are drafts at first, which the page writes again.
 *
 *     npx tsx tests/released/recordStorage.ts CHECKOUT
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGS, obtainChromium } from '../../scripts/test/findChromium.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { advanceBy, drop, inPage, openUnseeded, pause, pauseWhenReady, runLine, SECOND } from '../e2e/helpers.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = '4eb0599c';
const RUNS = ['faults', 'settings', 'challenge', 'unsafe'];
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

async function recordRunFiles(page: Page): Promise<void> {
  const links: Record<string, string> = {};
  for (const name of RUNS) {
    const previous = await page.evaluateHandle(() => window.etcdscope?.run());
    await drop(page, `${name}.etcdscope.json`, readFileSync(`${files}${name}.etcdscope.json`));
    await page.waitForFunction((run) => window.etcdscope?.run() !== run, previous);
    await pauseWhenReady(page);
    links[name] = await saveRun(page, name);
  }
  writeJson('links.json', links);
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

  await ui.openLesson(page, /Why 2N/);
  await page.getByRole('region', { name: /^Lesson 2/ }).waitFor();
  await saveStorage(page, 'storage-in-lesson.json');
}

async function recordAssignment(page: Page): Promise<void> {
  await ui.openLessonList(page);
  await page.getByRole('dialog').getByText('Operators', { exact: true }).click();
  await page.keyboard.press('Escape');

  await ui.chooseMenuItem(page, 'learn', 'assignments');
  await fill(page, 'Title', 'Week 3 作业');
  await page.getByText('Lessons and their challenges').click();
  await page.getByRole('checkbox', { name: /\d\. The leader crashes/ }).check();
  await page.getByRole('checkbox', { name: 'Challenge: The leader crashes' }).check();
  await page.getByText('Your own questions').click();
  await click(page, 'Add a question');
  await fill(page, 'Question 1', 'Is 2 of 4 a quorum?');
  await fill(page, 'Answer A', 'Yes');
  await fill(page, 'Answer B', 'No');
  await page.getByRole('group', { name: 'Question 1' }).getByRole('checkbox').nth(1).check();
  await click(page, 'Create link');
  writeFileSync(`${files}assignment.txt`, `${PUBLISHED}${await saveFile(page, 'assignment.json')}\n`);
  await click(page, 'Back');
  await fill(page, 'Title', 'Week 4 草稿');
  await page.keyboard.press('Escape');

  async function handIn(name: string, file: string): Promise<string> {
    await click(page, 'Hand in…');
    await fill(page, 'Your name', name);
    const hash = await saveFile(page, `submissions/${file}`);
    await page.getByRole('dialog').getByRole('button', { name: 'Back to the tasks' }).click();
    return `${name}: ${PUBLISHED}${hash}\n`;
  }

  await drop(page, 'assignment.json', readFileSync(`${files}assignment.json`));
  await click(page, 'Start · Lesson: The leader crashes');
  await click(page, 'Skip');
  await click(page, /one missed heartbeat/);
  await click(page, 'Tasks');
  const partial = await handIn('Ann', 'partial.json');

  await click(page, 'Start · Challenge: The leader crashes');
  await page.locator('[data-challenge="open"]').waitFor();
  await page.locator('[data-stage-member="3"]').click();
  await page.getByRole('menuitem', { name: /Transfer leadership here/ }).click();
  await advanceBy(page, SECOND);
  await click(page, 'Back to the tasks');
  await page.getByRole('radio', { name: 'B. No' }).check();
  await click(page, 'Submit answer');
  writeFileSync(`${files}submissions.txt`, partial + (await handIn('张三', 'passed.json')));
  await saveStorage(page, 'storage-in-assignment.json');
}

async function recordBrowser(): Promise<void> {
  const server = await serve({ root: join(checkout, 'dist') });
  const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
  for (const record of [recordRunFiles, recordBranches, recordAssignment]) {
    const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
    await openUnseeded(page);
    await record(page);
    await page.close();
  }
  await browser.close();
  await server.close();
}

async function recordKeepFile(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-keep-'));
  const path = join(folder, 'store.keep');
  for (const isFirstStart of [true, false]) {
    const child = spawn(process.execPath, [join(checkout, 'bin/etcdscope.js'), 'serve', '--port', '0', '--keep', path]);
    const [line] = await once(createInterface({ input: child.stdout }), 'line');
    const endpoint = /127\.0\.0\.1:\d+/.exec(line)?.[0];
    const post = (method: string, body: object) =>
      fetch(`http://${endpoint}/v3/${method}`, { method: 'POST', body: JSON.stringify(body) });
    // A start rewrites the file, so the writes of the first one end up in its snapshot.
    if (isFirstStart) {
      await post('lease/grant', { ID: 7, TTL: 3600 });
      await post('kv/put', { key: btoa('color'), value: btoa('red') });
      await post('kv/put', { key: btoa('color'), value: btoa('blue') });
      await post('kv/put', { key: btoa('gone'), value: btoa('soon') });
    } else {
      await post('kv/deleterange', { key: btoa('gone') });
      await post('kv/put', { key: btoa('bytes'), value: btoa('\x00\xff\n"'), lease: 7 });
    }
    child.kill('SIGKILL');
    await once(child, 'close');
  }
  copyFileSync(path, `${files}store.keep`);
  rmSync(folder, { recursive: true });
}

await recordKeepFile();
await recordBrowser();
