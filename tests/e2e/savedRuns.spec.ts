/**
 * Saved runs come back after a reload with the same member digests and console, and a deletion can be undone. Exported images are
 * self-contained.
 *
 * @covers src/ui/features/savedRuns
 * @covers src/ui/features/imageExport
 * @covers src/ui/persistence/savedRunDb.ts
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntil,
  consoleLines,
  inPage,
  openPage,
  openUnseeded,
  ready,
  replacing,
  runLine,
  SECOND,
  typeLine,
} from './helpers.ts';
import { chooseMenuItem, openMyRuns, openShare, runNameField, savedRunList, toasts, undoButton } from './navigation.ts';

function stateOf(page: Page): Promise<unknown> {
  return inPage(page, async (run) => ({ live: run.live(), hash: run.traceHash(), digests: await run.digests() }));
}

test('a run is saved under a name, deleted, undeleted and opened after a reload', async ({ page }) => {
  await openPage(page);
  await inPage(page, (run) => run.act({ type: 'crash', member: 2 }));
  await runLine(page, 'get nothing');
  await advanceBy(page, SECOND);
  const saved = await stateOf(page);
  const lines = await consoleLines(page);
  expect(lines.map(({ kind }) => kind)).toEqual(['echo', 'hint']);
  await openMyRuns(page);
  await runNameField(page).fill('n2 is <b>down</b> 了');
  await runNameField(page).evaluate((field: HTMLInputElement) => {
    for (let press = 0; press < 2; press++) field.form?.requestSubmit();
  });
  const savedRunButton = savedRunList(page).getByRole('button', { name: /^n2 is <b>down<\/b> 了 \d/ });
  await expect(savedRunButton).toBeVisible();
  // Neither a second submission during the first, nor one after it, adds a run.
  await page.keyboard.press('Enter');
  await ready(page);
  expect(await savedRunButton.count()).toBe(1);

  await openPage(page, { seed: 3 });
  expect(await stateOf(page)).not.toEqual(saved);
  await chooseMenuItem(page, 'runs', 'open');
  await expect(runNameField(page)).toHaveCount(0);
  await page.getByRole('button', { name: /: rename, save as a file, delete$/ }).click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await expect(savedRunButton).toBeHidden();
  await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
  await savedRunButton.click();
  await expect.poll(() => inPage(page, (run) => run.scenario.seed)).toBe(1);
  await ready(page);
  await inPage(page, (run) => run.whenIdle());
  expect(await stateOf(page)).toEqual(saved);
  expect(await consoleLines(page)).toEqual(lines);
  // Undo returns to the previous run.
  await undoButton(page).click();
  await expect.poll(() => inPage(page, (run) => run.scenario.seed)).toBe(3);
});

test('a saved run keeps a hidden password, and its file has a stand-in', async ({ page }) => {
  await openPage(page);
  await typeLine(page, 'user add alice --interactive=false');
  await page.locator('input[type="password"]').fill('hunter2');
  await page.keyboard.press('Enter');
  await advanceBy(page, SECOND);
  await openMyRuns(page);
  await runNameField(page).fill('Users');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /: rename, save as a file, delete$/ }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: 'Save as a file' }).click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8').match(/"password": "[^"]*"/g)).toEqual(['"password": "stand-in-1"']);
  await replacing(page, () =>
    savedRunList(page)
      .getByRole('button', { name: /^Users \d/ })
      .click(),
  );
  await inPage(page, (run) => run.whenIdle());
  expect(await inPage(page, (run) => JSON.stringify(run.journal()))).toContain('hunter2');
});

test('without IndexedDB the page says so and works, and a run is saved as a file and opened from it', async ({ page }) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException('forbidden', 'SecurityError');
    };
  });
  await openUnseeded(page);
  await expect(toasts(page)).toContainText('Browser storage is not available yet');
  expect(await runLine(page, 'put color blue')).toEqual(['OK']);
  await inPage(page, (run) => run.act({ type: 'crash', member: 2 }));
  await advanceBy(page, SECOND);
  const saved = await stateOf(page);
  await openMyRuns(page);
  await expect(page.getByText('Browser storage is unavailable. Save the run as a file')).toBeVisible();
  await runNameField(page).fill('Two/three: 了');
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
  expect(download.suggestedFilename()).toBe('Two three 了.etcdscope.json');
  await page.keyboard.press('Escape');
  await chooseMenuItem(page, 'runs', 'open');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: 'Choose a file' }).click(),
  ]);
  await chooser.setFiles({ name: 'a.json', mimeType: '', buffer: readFileSync(await download.path()) });
  await expect(toasts(page)).toContainText('Opened: Two/three: 了');
  await ready(page);
  await inPage(page, (run) => run.whenIdle());
  expect(await stateOf(page)).toEqual(saved);
});

test('an exported image has names, fonts and messages in flight, and makes no requests', async ({ page, context }) => {
  await openPage(page, { theme: 'dark', language: 'zh' });
  await advanceUntil(page, (run) => run.frame().flights.some(({ kind }) => kind === 'heartbeat'), { stride: 3_000 });
  await page.keyboard.press('m');
  await page.getByRole('textbox', { name: '备注内容' }).fill('Here it stood still');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Here it stood still' })).toBeVisible();
  await openShare(page);
  await page.getByRole('button', { name: '导出图片' }).click();
  await page.getByRole('radio', { name: '浅色' }).check();
  await page.getByRole('radio', { name: '集群图' }).check();
  await page.getByRole('radio', { name: '2560 × 1440' }).check();
  const save = async (kind: string) => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: `存为 ${kind}` }).click(),
    ]);
    return await download.path();
  };
  const png = readFileSync(await save('PNG'));
  expect([png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual(['PNG', 2560, 1440]);

  const svg = readFileSync(await save('SVG'), 'utf8');
  for (const name of ['n1', 'n2', 'n3', 'n4', 'n5']) expect(svg).toContain(`>${name}</text>`);
  expect(svg).toMatch(/>任期<\/text>\s*<text [^>]*>2<\/text>/);
  // The annotation is included, without its edit icon.
  expect(svg).toContain('>Here it stood still</text>');
  expect(svg).not.toContain('d="M3 13l.7-3');
  expect(svg.match(/\w+:\/\/[^"')\s]+/g)).toEqual(['http://www.w3.org/2000/svg']);
  expect(svg).not.toContain('<image');
  // The chosen light theme applies, although the page is dark.
  expect(svg).toMatch(/<rect width="1024" height="576" fill="#fbfaf7"\/>/);
  expect(svg, 'the label of the heartbeats').toContain('>心跳</text>');

  const svgPage = await context.newPage();
  const requested: string[] = [];
  svgPage.on('request', (request) => requested.push(request.url()));
  await svgPage.route('**/alone.svg', (route) => route.fulfill({ contentType: 'image/svg+xml', body: svg }));
  await svgPage.goto('./alone.svg');
  const faces = await svgPage.evaluate(
    'document.fonts.ready.then((fonts) => [...fonts].map((face) => face.family + " " + face.status).sort())',
  );
  expect(faces).toEqual(['Inter loaded', 'JetBrains Mono loaded']);
  expect(requested.filter((url) => !url.startsWith('data:'))).toEqual([svgPage.url()]);
});
