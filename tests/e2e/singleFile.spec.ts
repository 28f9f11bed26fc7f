/**
 * The single file, opened from disk: the same program with all of its workers, and no request that leaves the file.
 *
 * @covers src/ui/app/singleFile
 * @covers scripts/build
 */
import { copyFileSync, mkdirSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { withAssignmentJson } from '../../src/assignments/homeworkFile.ts';
import { expectMemberWorkers, MAIN_FLOW } from './fixtures.ts';
import { advanceBy, drop, inPage, openUnseeded, ready, runLine, SECOND } from './helpers.ts';
import { chooseMenuItem, leaveLessonButton, openFromCatalog, viewControls } from './navigation.ts';
import { replayInNode } from './replayInNode.ts';

function copyOfFile(): URL {
  const folder = test.info().outputPath('Raft 课程 #1');
  mkdirSync(folder, { recursive: true });
  const url = pathToFileURL(join(folder, 'etcdscope (1).html'));
  copyFileSync('dist/etcdscope.html', url);
  return url;
}

test('the single file runs from disk with a worker per member, and requests nothing else', MAIN_FLOW, async ({ page, context }) => {
  const { href } = copyOfFile();
  const problems: string[] = [];
  context.on('request', (request) => {
    if (![href, 'blob:', 'data:'].some((start) => request.url().startsWith(start))) problems.push(request.url());
  });
  // A request that the Content-Security-Policy blocks shows only here.
  context.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  context.on('weberror', (error) => problems.push(String(error.error())));
  await openUnseeded(page, href);
  await advanceBy(page, SECOND);
  await expectMemberWorkers(page, 5);
  await expect(page.locator('meta[name="darkreader-lock"]')).toHaveCount(1);

  await test.step('a pipe works, and Node reaches the same trace', async () => {
    expect(await runLine(page, 'etcdctl put a 1 | tr A-Z a-z')).toContain('ok');
    const { at, hash, ...plan } = await inPage(page, (run) => ({
      at: run.live(),
      hash: run.traceHash(),
      scenario: run.scenario,
      journal: run.journal(),
    }));
    expect(replayInNode(plan, at).hash).toBe(hash);
  });

  await test.step('Back leaves a lesson for the run, also after a reload, and Forward returns', async () => {
    const journal = await inPage(page, (run) => run.journal());
    await openFromCatalog(page, 'L01');
    await expect(leaveLessonButton(page)).toBeVisible();
    await page.reload();
    await expect(leaveLessonButton(page)).toBeVisible();
    await page.goBack();
    await expect.poll(() => inPage(page, (run) => run.journal())).toEqual(journal);
    await page.goForward();
    await expect(leaveLessonButton(page)).toBeVisible();
  });

  await test.step('a dropped lesson plays, and the editor shows its edits, or an error beside the last good version', async () => {
    const caption = page.locator('[data-marked="caption"] h2');
    await drop(page, 'own.yaml', Buffer.from('\ufefftitle: Own\r\nsteps:\r\n  - until: leader()\r\n  - say: <b>One', 'utf16le'));
    await expect(caption).toHaveText('<b>One');
    await chooseMenuItem(page, 'teach', 'writeLesson');
    await page.getByRole('button', { name: 'Insert' }).click();
    await page.getByRole('menuitem', { name: 'Caption' }).click();
    await page.keyboard.type('f / s?'); // shortcuts of the page
    await expect(caption).toHaveText('f / s?');
    await page.keyboard.type('"');
    await expect(page.locator('[data-problem]')).toContainText('f / s?');
    await expect(caption).toHaveText('f / s?');
    await page.getByRole('button', { name: 'Close the editor' }).click();
  });

  await test.step('Help opens the licences and the guide, whose links open lessons', async () => {
    await page.getByRole('button', { name: /^Help/ }).click();
    const follow = async (name: string) =>
      (await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name }).click()]))[0];
    await expect((await follow('Licences')).getByRole('main')).toContainText(/Apache License.*==== react /s);
    const guide = await follow('Read the user guide');
    await guide.getByRole('link', { name: 'teaching' }).click();
    await guide.locator('a[href$="lectures.html"]').first().click();
    await guide.locator('a[href="?lesson=L05"]').first().click();
    await ready(guide);
    await expect.poll(() => guide.evaluate(() => sessionStorage.getItem('etcdscope.tab.state'))).toContain('L05');
  });
  expect(problems).toEqual([]);
});

test('a truncated file says so, and an index.html on disk names the single file', async ({ page }) => {
  const url = copyOfFile();
  truncateSync(url, 1_000_000);
  await page.goto(url.href);
  await expect(page.getByRole('status')).toContainText('incomplete or damaged');
  for (const path of ['dist/index.html', 'index.html']) {
    await page.goto(pathToFileURL(path).href);
    await expect(page.getByRole('alert')).toContainText('open etcdscope.html instead');
  }
});

test("homework in a course site's frame works, or says to download the file", async ({ page }) => {
  const assignment = readFileSync('tests/assignments/testdata/assignment-exercises.json', 'utf8');
  const body = withAssignmentJson(readFileSync('dist/etcdscope.html', 'utf8'), assignment) ?? '';
  const frame = page.frameLocator('iframe');
  async function open(sandbox: string, policy = ''): Promise<void> {
    const contentType = 'text/html';
    const course = `<iframe src="f.html?token=abc" sandbox="${sandbox}" width="1200" height="640"></iframe>`;
    await page.route('**/course.html', (route) => route.fulfill({ contentType, body: course }));
    await page.route('**/f.html*', (route) => route.fulfill({ contentType, body, headers: { 'Content-Security-Policy': policy } }));
    await page.goto('./course.html');
  }
  const scripts = 'allow-scripts allow-same-origin';
  for (const policy of ['', "script-src 'self'", "worker-src 'self'", "style-src 'self'"]) {
    await open(policy === '' ? '' : scripts, policy);
    await expect(frame.getByText('Download this file')).toBeVisible();
    await expect(frame.getByText('Loading etcdscope')).toBeHidden();
  }

  await open(scripts);
  const click = (name: string | RegExp) => frame.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await click(/^Start · Practice/);
  await frame.getByRole('textbox', { name: 'Your name' }).fill('张三');
  await page.keyboard.press('Enter');
  await click('Tasks');
  await click('Hand in…');
  await expect(frame.getByText('may contain an access token')).toBeVisible();
  await click('Save as file');
  await expect(frame.getByRole('textbox', { name: 'Text of the file' })).toHaveValue(/etcdscope submission.*张三/s);

  await test.step('the sequence diagram and the log editor say that a download may be blocked', async () => {
    await page.keyboard.press('Escape');
    await frame.locator('[data-region="assignment"] button').last().click();
    for (const control of viewControls(frame, 'sequence')) await control.click();
    await expect(frame.locator('[data-region="sequence"] canvas[width]').first()).toBeVisible();
    await frame.locator('[data-menu="sequenceExport"] > button').click();
    await frame.locator('[data-choice="mermaid"]').click();
    await expect(frame.locator('[data-tone]', { hasText: 'may block downloads' })).toBeVisible();
    await frame.locator('[data-menu="teach"] > button').click();
    await frame.locator('[data-choice="logEditor"]').click();
    await expect(frame.getByRole('dialog').getByRole('group').getByText('may block downloads')).toBeVisible();
  });
});
