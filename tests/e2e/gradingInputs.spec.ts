/**
 * The page reads archives, mails and folders with lazy-loaded libraries. tests/assignments/inputs.test.ts has the formats.
 *
 * @covers src/ui/learn/assignments/grading
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { attachment, bufferOf, linkOf, mail, multipart, pack, part, zip } from '../assignments/containers.ts';
import { bytesOf, submissionFile } from '../assignments/support.ts';
import { test } from './fixtures.ts';
import { drop, openUnseeded } from './helpers.ts';

test('grade a ZIP download, a dropped and a chosen folder, and a pasted mail', async ({ page }, info) => {
  const graded = (source: string) => page.getByRole('row').filter({ hasText: source }).getByRole('rowheader');
  function folderWith(name: string, student: string): string {
    const folder = info.outputPath(name);
    mkdirSync(join(folder, 'late'), { recursive: true });
    writeFileSync(join(folder, 'late', 'a.html'), `<a href="${linkOf(student)}">Homework</a>`);
    return folder;
  }
  await openUnseeded(page);

  const reply = multipart(
    'mixed',
    part('text/plain', bytesOf('assignment-1.txt')),
    attachment('a.json', submissionFile({ name: 'Bo' })),
    part('image/png', 'PNG'),
  );
  const download = zip({
    '\xd5\xc5\xc8\xfd/a.txt': linkOf('Ann'),
    'reply.eml': mail(reply),
    'locked.json': { ...pack('{}'), flags: 1 },
  });
  await drop(page, 'course.zip', bufferOf(download));
  await expect(graded('course.zip/张三/a.txt')).toHaveText(/^Ann\s*identical to the work of Bo$/);
  await expect(page.getByRole('region', { name: 'Not graded' })).toContainText(
    'course.zip/locked.json: This is protected by a password',
  );
  await expect(page.getByRole('region', { name: 'Skipped' })).toContainText('course.zip/reply.eml/2 (image/png)');

  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [folderWith('dropped', 'Cy')], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 400, y: 300, data });
  await expect(graded('dropped/late/a.html')).toContainText('Cy');

  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: 'Choose a folder' }).click(),
  ]);
  await chooser.setFiles(folderWith('chosen', 'Di'));
  await expect(graded('chosen/late/a.html')).toContainText('Di');

  await page.getByRole('textbox', { name: 'Links, or a whole mail' }).fill(mail(part('text/plain', linkOf('Ed'))));
  await page.getByRole('button', { name: 'Add links' }).evaluate((button: HTMLElement) => {
    for (let press = 0; press < 2; press++) button.click();
  });
  await expect(graded('Link 1 (Ed)')).toContainText('Ed');
  expect(await page.getByText(/Link \d \(Ed\)/).count(), 'the second press adds nothing').toBe(1);
});
