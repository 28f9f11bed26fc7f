/**
 * The Raft paper's cluster: chosen in the menu or by the URL, labelled without a warning, and kept by Reset and a reload.
 *
 * @covers src/ui/features/clusterKind
 */
import { expect } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { test } from './fixtures.ts';
import { largeLine, smallLine } from './headline.ts';
import {
  advanceBy,
  advanceUntil,
  inPage,
  leaderOf,
  logCell,
  openPage,
  openUnseeded,
  ready,
  runLine,
  SECOND,
  typeLine,
  waitForPrompt,
} from './helpers.ts';
import { chooseMenuItem } from './navigation.ts';

test('the Raft paper’s cluster waits before its first election, and Reset and a reload keep it', async ({ page }) => {
  const label = page.getByRole('button', { name: 'Raft paper', exact: true });
  async function expectWaiting(): Promise<void> {
    await ready(page);
    await expect(label).toBeVisible();
    await expect(largeLine(page)).toHaveText(ENGLISH.headline.leaderStatus({ type: 'noLeaderYet' }));
    await expect(smallLine(page)).toContainText(ENGLISH.chrome.pressPlay(''));
    expect(await inPage(page, (run) => [run.state().playing, run.live()])).toEqual([false, 1]);
  }

  await openUnseeded(page);
  await expect(page.locator('[data-cluster-kind]')).toHaveCount(0);
  await chooseMenuItem(page, 'cluster', 'paper');
  await expectWaiting();
  await label.click();
  await expect(page.getByRole('dialog', { name: 'Raft paper' })).toContainText('No-op entry');
  await page.keyboard.press('Escape');
  await expect(label).toBeFocused();

  await advanceUntil(page, (run) => run.frame().members.every(({ commitIndex }) => commitIndex === 1));
  const { leader, term } = await leaderOf(page);
  expect(term).toBe(1);
  expect(await runLine(page, 'put a b')).toEqual(['OK']);
  await expect(logCell(page, leader, 2)).toContainText('a=b');
  await expect(page.locator('[data-region="unsafe"]')).toHaveCount(0);
  await chooseMenuItem(page, 'cluster', 'reset');
  await expectWaiting();

  // The parameter takes precedence over the tab's stored run, and then leaves the URL.
  await chooseMenuItem(page, 'cluster', 'etcd');
  await ready(page);
  await page.goto('./?preset=paper');
  await expectWaiting();
  await expect(page).not.toHaveURL(/preset/);
  await page.reload();
  await expectWaiting();
});

test('Why? says that an isolated leader of etcd behaves unlike the paper’s, and opens the comparison', async ({ page }) => {
  await openPage(page);
  const { leader } = await leaderOf(page);
  await typeLine(page, `fault isolate n${leader}`);
  await waitForPrompt(page);
  await advanceBy(page, 5 * SECOND);
  await page.getByTitle('Explain this in the inspector').click();
  await page.getByRole('button', { name: 'What differs from the paper' }).click();
  const note = page.getByRole('region', { name: 'What differs from the paper' });
  await expect(note).toContainText(`n${leader} would keep leading`);
  await note.getByRole('button', { name: 'Compare without PreVote and CheckQuorum' }).click();
  await expect(page.locator('[data-region="beside"]')).toContainText('PreVote off, CheckQuorum off');
});
