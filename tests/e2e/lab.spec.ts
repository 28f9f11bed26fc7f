/** The lab: a prepared run loses an acknowledged write without fsync, and is marked as unsafe. */
import { expect } from '@playwright/test';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import { inPage, memberState, openPage, pauseWhenReady } from './helpers.ts';
import { chooseClusterSize, chooseMenuItem, shareLink } from './navigation.ts';

test('loses an acknowledged write without fsync', MEMBER_WORKERS, async ({ page }) => {
  const banner = page.getByRole('region', { name: 'Unsafe: no-fsync' });
  const seekToCaption = (index: number) => inPage(page, (run, i) => run.seek(run.state().about.marks.at(i)?.at ?? 0), index);
  await openPage(page);
  await chooseMenuItem(page, 'learn', 'lab');
  await page.getByRole('button', { name: 'Show the damage: Skip fsync' }).click();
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
});
