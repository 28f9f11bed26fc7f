/**
 * Restoring a snapshot saved at the console into a new cluster, chosen by keyboard or dropped. The cluster has the same store under
 * new ids and a history from its first instant, and Undo returns to the previous cluster. The revision can be bumped. An invalid
 * file changes nothing.
 *
 * @covers src/ui/features/snapshotRestore
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { expectAccessibleInBothThemes } from './axe.ts';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  consoleLines,
  drop,
  inPage,
  openPage,
  pauseWhenReady,
  prompt,
  replacing,
  SECOND,
  typeLine,
} from './helpers.ts';
import { backToLiveButton, menuButton, menuItem, openConsole, undoButton } from './navigation.ts';

/** Runs a command that may send several requests, and returns etcdctl's output. */
async function runCommand(page: Page, line: string): Promise<readonly string[]> {
  await prompt(page).focus();
  const before = (await consoleLines(page)).length;
  await typeLine(page, line);
  for (let tenths = 0; tenths < 100; tenths++) {
    await advanceBy(page, SECOND / 10);
    if ((await prompt(page).getAttribute('data-waiting')) === null) break;
  }
  await expect(prompt(page)).not.toHaveAttribute('data-waiting', /./);
  return (await consoleLines(page))
    .slice(before + 1)
    .filter(({ kind }) => kind !== 'hint')
    .map(({ text }) => text);
}

/**
 * Builds a store with versions, a deletion and a compaction.
 * @returns the file that `snapshot save` downloads
 */
async function saveSnapshot(page: Page): Promise<Buffer> {
  for (const line of ['put color amber', 'put name raft', 'del name', 'put shape ring', 'compact 5']) await runCommand(page, line);
  const downloading = page.waitForEvent('download');
  await typeLine(page, 'snapshot save cluster.db');
  await advanceBy(page, SECOND);
  const download = await downloading;
  expect(download.suggestedFilename()).toBe('cluster.db');
  return readFileSync(await download.path());
}

/** Each member's line of `endpoint hashkv` without its endpoint: `4276214203, 7`. */
async function hashes(page: Page): Promise<string[]> {
  const printed = await runCommand(page, 'endpoint hashkv --cluster');
  return printed.filter((line) => line !== '').map((line) => line.replace(/^(?:http:\/\/)?n\d:2379, /, ''));
}

async function idOfCluster(page: Page): Promise<string> {
  const [json = ''] = await runCommand(page, 'endpoint status -w json');
  return /"cluster_id":(\d+)/.exec(json)?.[1] ?? '';
}

/** Chooses a file through the cluster menu, by keyboard only. */
async function chooseSnapshot(page: Page, name: string, buffer: Buffer): Promise<void> {
  await menuButton(page, 'cluster').focus();
  await page.keyboard.press('Enter');
  const fileChooser = page.waitForEvent('filechooser');
  const item = menuItem(page, 'restore');
  for (let presses = 0; presses < 20 && !(await item.evaluate((element) => element === document.activeElement)); presses++)
    await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await (await fileChooser).setFiles({ name, mimeType: 'application/octet-stream', buffer });
}

test('a restored cluster has the same hashes, and the previous cluster can be brought back', MEMBER_WORKERS, async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND / 5); // the last example put starts
  await advanceUntilAnswered(page);
  const file = await saveSnapshot(page);
  await runCommand(page, 'FILE=cluster.db');
  const before = { hashes: await hashes(page), id: await idOfCluster(page), lines: (await consoleLines(page)).length };
  expect(new Set(before.hashes).size).toBe(1);
  await prompt(page).press('Escape');

  await test.step('through the menu, by keyboard only', async () => {
    await chooseSnapshot(page, 'cluster.db', file);
    const dialog = page.getByRole('dialog', { name: 'Restore a cluster from cluster.db' });
    await expect(dialog.getByRole('button', { name: 'Start the cluster' })).toBeFocused();
    await expect(dialog.getByRole('definition').first()).toHaveText('8 compacted to 5');
    await expect(dialog).toContainText('No acknowledged write has changed a key since this snapshot.');
    await dialog.getByRole('radio', { name: '3', exact: true }).press('Space');
    await page.keyboard.press('Enter');
    await expect(dialog).toBeHidden();
    await pauseWhenReady(page);
  });

  await test.step('each member starts with the saved store', async () => {
    const initial = await inPage(page, async (run) => {
      const store = await run.query('store', 1, 2, ''); // at the first microsecond
      return { revision: store.revision, keys: store.keys.map(({ key }) => key) };
    });
    expect(initial).toEqual({ revision: 8, keys: ['color', 'name', 'shape'] });
    await expect(page.locator('li[data-key="shape"][data-value="ring"]')).toHaveCount(3);
  });

  await test.step('it elects a leader, and has the hashes of the original', async () => {
    await advanceUntil(page, (run) => run.frame().members.some((member) => member.role === 'leader'));
    await expectMemberWorkers(page, 3 + 5); // the previous cluster is kept, paused
    await advanceBy(page, SECOND);
    expect(await hashes(page)).toEqual(before.hashes.slice(0, 3));
    expect(await idOfCluster(page)).not.toBe(before.id);
    expect(await runCommand(page, 'get color -w fields')).toContain('"ModRevision" : 5');
    await runCommand(page, 'put color $FILE');
    expect(await runCommand(page, 'get color')).toEqual(['color', 'cluster.db']);
    expect(await runCommand(page, 'get color -w fields')).toContain('"ModRevision" : 9');
  });

  await test.step('the historian replays it from its first instant', async () => {
    await inPage(page, (run) => run.verifyReplay());
    expect(await inPage(page, (run) => run.state().replayCheck)).toBe('same');
    await prompt(page).press('Escape');
    await inPage(page, (run) => run.seek(1));
    await expect(page.locator('li[data-key][data-value="ring"]')).toHaveCount(3);
    await backToLiveButton(page).click();
  });

  await test.step('the previous cluster comes back unchanged', async () => {
    await replacing(page, () => page.locator('[data-action="backToMyRun"]').click());
    expect(await inPage(page, (run) => run.scenario.snapshot === undefined && run.scenario.members === 5)).toBe(true);
    await prompt(page).focus();
    expect((await consoleLines(page)).length).toBe(before.lines);
    expect(await hashes(page)).toEqual(before.hashes);
    expect(await idOfCluster(page)).toBe(before.id);
  });
});

test('a dropped snapshot', async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND / 5); // the last example put starts
  await advanceUntilAnswered(page);
  const file = await saveSnapshot(page);
  await prompt(page).press('Escape');

  await test.step('an invalid or damaged snapshot is rejected with the position of the error, and the cluster is unchanged', async () => {
    const digests = await inPage(page, (run) => run.digests());
    const damaged = Buffer.from(file);
    damaged[400] = (damaged[400] ?? 0) ^ 1;
    const wrong: readonly [string, Buffer, RegExp][] = [
      ['damaged.db', damaged, new RegExp(`SHA-256 of bytes 1 – ${(file.length - 32).toLocaleString('en')}:`)],
      ['half.db', file.subarray(0, 700), /Expected size \(bytes 22 – 25\): [\d,]+ bytes\.\s*Actual size: 700 bytes\./],
      ['photo.png', Buffer.from('\x89PNG\r\n', 'latin1'), /not an etcdscope snapshot/],
      ['empty.db', Buffer.alloc(0), /The file is empty/],
    ];
    for (const [name, content, message] of wrong) {
      await drop(page, name, content);
      const dialog = page.getByRole('dialog', { name: `${name} cannot be restored` });
      await expect(dialog).toContainText(message);
      await expect(dialog).toContainText('The current cluster is not affected');
      await page.keyboard.press('Escape');
      await expect(dialog).toBeHidden();
    }
    expect(await inPage(page, (run) => run.digests())).toEqual(digests);
    await runCommand(page, 'put color green');

    // The intact file is accepted when dropped.
    await prompt(page).press('Escape');
    await drop(page, 'cluster.db', file);
    await page
      .getByRole('dialog', { name: 'Restore a cluster from cluster.db' })
      .getByRole('button', { name: 'Start the cluster' })
      .click();
    await expect(page.getByText('Restored from cluster.db')).toBeVisible();
    await pauseWhenReady(page);
    await replacing(page, () => undoButton(page).click());
    expect(await inPage(page, (run) => run.scenario.snapshot === undefined)).toBe(true);
  });

  await test.step('a revision bump needs both options, as in etcdutl, and compacts all earlier revisions', async () => {
    await drop(page, 'cluster.db', file);
    const dialog = page.getByRole('dialog', { name: 'Restore a cluster from cluster.db' });
    const bump = dialog.getByRole('textbox', { name: 'Bump revision by' });
    const mark = dialog.getByRole('checkbox', { name: 'Mark earlier revisions as compacted' });
    const start = dialog.getByRole('button', { name: 'Start the cluster' });
    const error = dialog.getByRole('status');
    await expect(error).toBeEmpty();
    await bump.fill('many');
    await expect(error).toContainText('parsing "many": invalid syntax');
    await bump.fill('1000');
    await expect(error).toHaveText('Error: --mark-compacted required if --revision-bump > 0');
    await expectAccessibleInBothThemes(page, 'dialog');
    await start.click();
    await expect(bump).toBeFocused();
    await expect(dialog).toBeVisible();
    await mark.press('Space');
    await expect(error).toBeEmpty();
    await expect(dialog.getByText('--bump-revision=1000')).toContainText('--mark-compacted');
    await bump.press('Enter');
    await expect(dialog).toBeHidden();
    await pauseWhenReady(page);
    await advanceUntil(page, (run) => run.frame().members.some((member) => member.role === 'leader'));
    await advanceBy(page, SECOND);
    expect(await runCommand(page, 'get color -w fields')).toEqual(
      expect.arrayContaining(['"Revision" : 1008', '"ModRevision" : 5']),
    );
    expect(await runCommand(page, 'get color --rev=8')).toContain('Error: etcdserver: mvcc: required revision has been compacted');
    // The empty key that marks the bumped revision is not listed.
    expect(await runCommand(page, 'get "" --from-key --keys-only')).toEqual(['color', '', 'shape', '']);
    await runCommand(page, 'get shape');
    await prompt(page).press('Escape');
    await expect(page.locator('li[data-key="shape"][data-value="ring"]')).toHaveCount(5);
  });

  await test.step('the prompt keeps the focus when etcd replaces the cluster', async () => {
    await openConsole(page);
    await typeLine(page, 'etcd');
    await expect(page.getByText('Started a single etcd member').first()).toBeVisible();
    await expect(prompt(page)).toBeFocused();
  });
});
