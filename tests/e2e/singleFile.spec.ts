// The single file, opened from disk: the same program with all of its workers, and no request that leaves the file.
import { copyFileSync, mkdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { expectMemberWorkers } from './fixtures.ts';
import { advanceBy, inPage, openUnseeded, ready, runLine, SECOND } from './helpers.ts';
import { leaveLessonButton, openFromCatalog } from './navigation.ts';
import { replayInNode } from './replayInNode.ts';

function copyOfFile(): URL {
  const folder = test.info().outputPath('Raft 课程 #1');
  mkdirSync(folder, { recursive: true });
  const url = pathToFileURL(join(folder, 'etcdscope (1).html'));
  copyFileSync('dist/etcdscope.html', url);
  return url;
}

test('the single file runs from disk with a worker per member, and requests nothing else', async ({ page, context }) => {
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

  await test.step('Help opens the licences and the guide, whose links open lessons', async () => {
    await page.getByRole('button', { name: /^Help/ }).click();
    const follow = async (name: string) =>
      (await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name }).click()]))[0];
    await expect((await follow('Licences')).getByRole('main')).toContainText(/Apache License.*==== react /s);
    const guide = await follow('Read the user guide');
    await guide.getByRole('link', { name: 'teaching' }).click();
    await guide.locator('a[href$="curriculum.html#two-lectures"]').click();
    await guide.locator('a[href="?lesson=L05"]').first().click();
    await ready(guide);
    await expect.poll(() => guide.evaluate(() => sessionStorage.getItem('etcdscope.lesson'))).toContain('L05');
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
