/**
 * The lab: its question, its prepared runs, and how it starts and marks a run with switches.
 *
 * @covers src/ui/learn/lab
 */
import { expect } from '@playwright/test';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import { advanceBy, inPage, memberState, openPage, pauseWhenReady, SECOND } from './helpers.ts';
import { chooseClusterSize, openFromCatalog, shareLink } from './navigation.ts';

test('loses an acknowledged write without fsync', MEMBER_WORKERS, async ({ page }) => {
  const banner = page.getByRole('region', { name: 'Unsafe: no-fsync' });
  const seekToCaption = (index: number) => inPage(page, (run, i) => run.seek(run.state().annotations.marks.at(i)?.at ?? 0), index);
  await openPage(page);
  await openFromCatalog(page, 'no-fsync');
  await expect(banner).toBeVisible();
  await expect(page).toHaveTitle(/^Unsafe: no-fsync/);
  await pauseWhenReady(page);
  const running = (await inPage(page, (run) => run.digests())).filter((digest) => digest !== '');
  await expectMemberWorkers(page, running.length);
  // Before any seek, because a new violation moves a playhead that has passed it.
  await expect.poll(() => inPage(page, (run) => run.state().violations.map(({ rule }) => rule))).toContain('lostWrite');

  await seekToCaption(1);
  await expect(page.getByText('x=1 is committed, and the client got OK')).toBeVisible();
  await expect(memberState(page, 2)).toHaveAttribute('data-value', '1');
  await seekToCaption(-1);
  await expect(page.getByText('The acknowledged write is on no disk')).toBeVisible();
  await expect(memberState(page, 2)).toHaveAttribute('data-value', '');
  expect(await shareLink(page)).toContain('?unsafe=no-fsync#run=2');

  await chooseClusterSize(page, 3);
  await expect(banner).toBeHidden();
  await expect(page).toHaveTitle(/^etcdscope/);
  await pauseWhenReady(page);
  await advanceBy(page, SECOND);
  expect(await inPage(page, (run) => run.journal()), 'a new cluster has no example puts').toEqual([]);
});

test('asks for the verdict first, excludes conflicting switches, and starts the paper’s cluster', async ({ page }) => {
  const row = page.locator('[data-switch="term-and-length"]');
  const conflicting = page.getByRole('checkbox', { name: 'longest-log-wins' });
  await openPage(page);
  await openFromCatalog(page, 'lab');
  await row.getByRole('button', { name: 'Predict' }).click();
  await expect(row).toContainText('lastLogTerm >= myLastTerm and');
  await expect(row).not.toContainText('refuse each other');
  await row.getByRole('button', { name: 'Harmless' }).click();
  await expect(row).toContainText(/No, the answer is stuck.*refuse each other/);

  await test.step('states the premise of a verdict before the answer', async () => {
    const kept = page.getByRole('region', { name: 'etcd’s heartbeats' }).locator('[data-switch="keep-match-index"]');
    await kept.getByRole('button', { name: 'Predict' }).click();
    await expect(kept).toContainText(/Premise: Unlike in Figure 2.*without a log check.*What is the worst/);
    await expect(row).not.toContainText('Premise');
  });

  await conflicting.check();
  await row.getByRole('checkbox').check();
  await expect(conflicting).not.toBeChecked();
  await expect(page.getByText('longest-log-wins is now off')).toBeVisible();
  await page.getByRole('button', { name: 'Start a new cluster' }).click();
  await expect(page).toHaveTitle(/^Changed rule: term-and-length/);
  expect(await inPage(page, (run) => run.scenario)).toMatchObject({ boot: 'lean', preVote: false, checkQuorum: false });
});
