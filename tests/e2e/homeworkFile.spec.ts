/**
 * Homework with nothing but a browser and files: set, do, hand in and grade, all from `file://`.
 *
 * @covers src/ui/learn/assignments
 * @covers src/ui/app/singleFile
 * @covers src/ui/features/openRun
 */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { drop, openUnseeded } from './helpers.ts';
import { chooseMenuItem, linkField, openShare } from './navigation.ts';

const TITLE = '作业 </script><!-- $& 1';

const button = (page: Page, name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true });

async function save(page: Page, label: string): Promise<URL> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  const path = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(path);
  return pathToFileURL(path);
}

async function saveHomework(page: Page, title: string): Promise<URL> {
  await page.getByRole('textbox', { name: 'Title' }).fill(title);
  await page.getByRole('button', { name: /^Create (file|link)$/ }).click();
  const file = await save(page, 'Save with etcdscope (.html)');
  await button(page, 'Back').click();
  return file;
}

test('homework in one file', async ({ page }) => {
  await openUnseeded(page, new URL('../../dist/etcdscope.html', import.meta.url).href);

  await test.step('sharing gives no local path away', async () => {
    await openShare(page);
    expect(readFileSync(await save(page, 'Save as a file'), 'utf8')).not.toContain('file:');
    await expect(page.locator('input[value^="file:"]')).toHaveCount(0);
    await page.keyboard.press('Escape');
  });

  const { first, second } = await test.step('the teacher sets two assignments', async () => {
    await chooseMenuItem(page, 'teach', 'assignments');
    await page.getByText('Your own questions').click();
    await button(page, 'Add a question').click();
    await page.getByRole('textbox', { name: 'Question 1' }).fill('Is 2 of 4 a quorum?');
    await page.getByRole('textbox', { name: 'Answer A', exact: true }).fill('Yes');
    await page.getByRole('textbox', { name: 'Answer B', exact: true }).fill('No');
    await page.getByRole('group', { name: 'Question 1' }).getByRole('checkbox').nth(1).check();
    return { first: await saveHomework(page, TITLE), second: await saveHomework(page, 'Week 2') };
  });

  const submission = await test.step('a student answers, reloads and hands in', async () => {
    await page.evaluate(() => localStorage.removeItem('etcdscope.assignments.1'));
    await page.goto(first.href);
    await expect(page.getByRole('heading', { name: TITLE })).toBeVisible();
    await expect(page.locator('meta[name="darkreader-lock"]')).toHaveCount(1);
    expect(await page.locator('#editor-payload').textContent()).toBe('');
    await button(page, 'B No').click();
    await button(page, 'Submit answer').click();
    await page.reload();
    await button(page, 'Hand in…').click();
    await page.getByRole('textbox', { name: 'Your name' }).fill('Ann');
    return save(page, 'Save as file');
  });

  await test.step('the other file opens on its own assignment, unanswered', async () => {
    await page.goto(second.href);
    await expect(page.getByRole('heading', { name: 'Week 2' })).toBeVisible();
    await button(page, 'Hand in…').click();
    await expect(page.getByRole('list', { name: /^Still open/ })).toContainText('quorum');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Leave the assignment' }).click();
  });

  await test.step('a link of another copy opens', async () => {
    await chooseMenuItem(page, 'runs', 'open');
    await linkField(page).fill('https://example.org/raft/?scene=fullStore');
    await page.keyboard.press('Enter');
    await expect(page.getByLabel('Scene task')).toBeVisible();
  });

  await test.step('the teacher grades the submission', async () => {
    await drop(page, 'Ann.json', readFileSync(submission));
    await expect(page.getByRole('row', { name: /Ann/ })).toContainText('1/1');
  });
});
