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
import { centreOf, corners, type Point } from '../../src/ui/regions/stage/geometry/primitives.ts';
import { advanceBy, boxOf, inPage, openUnseeded, pause, runLine, SECOND, stageMember } from '../e2e/helpers.ts';
import { walkTo } from '../e2e/lessonFixtures.ts';
import * as ui from '../e2e/navigation.ts';

const RELEASE = 'e080805f';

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

/** Lesson L01 ends with a wrong answer to the second of its three questions, which is then opened for review. */
async function recordLesson(page: Page): Promise<void> {
  copyFileSync(join(checkout, 'src/lessons/compiled/lessons/L01.json'), `${files}compiled-L01.json`);
  await ui.openFromCatalog(page, 'L01');
  const letters = ['B', 'B', 'C'];
  for (let step = 0; !(await page.locator('[data-score]').isVisible()); step++) {
    if ((await page.locator('[data-answer]').count()) > 0) await page.locator(`[data-answer="${letters.shift()}"]`).click();
    await page.evaluate(walkTo, { id: 'L01', at: step });
  }
  await saveStorage(page, 'storage-in-lesson.json');
  await click(page, 'Review question 2');
  await saveStorage(page, 'storage-in-review.json');
}

/** n5 is dragged away, and a loop cuts off n1 and n2. The sequence diagram is left open, in a resized column. */
async function recordGroups(page: Page): Promise<void> {
  const placeOf = async (member: number) =>
    centreOf(await boxOf(stageMember(page, member).getByText(`n${member}`, { exact: true })));
  async function drag(points: readonly Point[]): Promise<void> {
    for (const [i, { x, y }] of points.entries()) {
      await page.mouse.move(x, y, { steps: 3 });
      if (i === 0) await page.mouse.down();
    }
    await page.mouse.up();
    await pause(page);
    await advanceBy(page, 2 * SECOND);
  }

  await runLine(page, 'put mine 123');
  const left = await placeOf(5);
  await drag([left, { ...left, x: left.x - 90 }]);
  const top = await placeOf(1);
  const right = await placeOf(2);
  const loop = { x: top.x - 75, y: top.y - 55, width: right.x - top.x + 140, height: right.y - top.y + 120 };
  await drag([...corners(loop), { x: loop.x, y: top.y }]);
  await page.locator('li[data-island]').nth(2).waitFor({ state: 'attached' });
  await ui.openShare(page);
  writeJson('links.json', { groups: await saveAndClose(page, 'groups.etcdscope.json') });

  await ui.openView(page, 'sequence');
  await ui.dragDivider(page, 'column', -60, 0);
  await saveStorage(page, 'storage-with-groups.json');
}

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });

async function firstVisit(): Promise<Page> {
  const page = await browser.newPage({ baseURL: server.url, serviceWorkers: 'block', viewport: { width: 1440, height: 900 } });
  await openUnseeded(page);
  return page;
}

try {
  const page = await firstVisit();
  await recordBranches(page);
  await recordLesson(page);
  await recordGroups(await firstVisit());
} finally {
  await browser.close();
  await server.close();
}
