/**
 * Recovery from a lost quorum: a new cluster is forced on the survivor, and the page's notice brings an old member back.
 *
 * @covers src/ui/regions/stage/menus
 * @covers src/ui/regions/headline
 */
import { expect } from '@playwright/test';
import { statementOf } from '../view/headlineText.ts';
import { test } from './fixtures.ts';
import { expectHeadline, headline } from './headline.ts';
import { advanceBy, advanceUntil, advanceUntilAnswered, inPage, memberState, openPage, SECOND } from './helpers.ts';
import { actionButton, chooseInMemberMenu } from './navigation.ts';

test('a lost quorum is recovered with --force-new-cluster, and an old member joins again', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);
  await advanceBy(page, SECOND / 5);
  await expect(memberState(page, 1)).toHaveAttribute('data-value', 'green');
  await inPage(page, (run) => [2, 3, 4, 5].map((member) => run.act({ type: 'crash', member })));
  await advanceBy(page, 2 * SECOND);
  await expectHeadline(page, 'majorityLost');

  await chooseInMemberMenu(page, 1, 'Shut down n1');
  await advanceBy(page, SECOND / 5);
  await chooseInMemberMenu(page, 1, 'Data and start flags', 'Start as a new cluster');
  await advanceBy(page, 2 * SECOND);
  const forced = { type: 'newCluster', member: 'n1', lost: 0 } as const;
  await expect(headline(page)).toContainText(statementOf(forced));
  const notice = page.getByRole('region', { name: 'Recovery' });
  await expect(notice).toContainText('n1 forced a new cluster and removed the other members. It kept every committed entry.');

  await notice.getByRole('button', { name: 'Start n2 with its old data' }).click();
  await advanceBy(page, 2 * SECOND);
  await expect(notice).toContainText('the member has been permanently removed from the cluster');
  await notice.getByRole('button', { name: 'Add n2 again' }).click();
  await advanceUntil(page, (run) => {
    const { members, highestCommitIndex } = run.frame();
    return members[1]?.health === 'up' && members[1].appliedIndex === highestCommitIndex;
  });
  await expect(memberState(page, 2)).toHaveAttribute('data-membership', 'voter');
  await expect(memberState(page, 2)).toHaveAttribute('data-value', 'green');
  await expect(page.locator('[data-failure]')).toHaveCount(0);
});

test('beside a forced cluster, the old leader is labelled in the colour of its followers', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);
  await inPage(page, (run) => {
    const member = run.frame().members.find(({ role }) => role === 'follower')?.ordinal ?? 0;
    const links = [1, 2, 3, 4, 5]
      .filter((other) => other !== member)
      .flatMap(
        (other) =>
          [
            [member, other],
            [other, member],
          ] as const,
      );
    run.actAll([
      { type: 'cut', cause: 'hand', links },
      { type: 'crash', member },
      { type: 'forceNewCluster', member },
    ]);
  });
  await advanceBy(page, 3 * SECOND);
  const nameOf = (role: string) => page.locator(`[data-stage-member][data-membership="removed"][data-role="${role}"] text`).first();
  await expect(nameOf('leader')).toHaveCSS('fill', await nameOf('follower').evaluate((name) => getComputedStyle(name).fill));
});

test('the advice after a failed start works when it is followed at once', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);
  for (const type of ['crash', 'wipe', 'restart'] as const) {
    await inPage(page, (run, own) => run.act({ type: own, member: 1 }), type);
    await advanceBy(page, SECOND / 10);
  }
  const failed = { type: 'exited', members: ['n1'], cause: 'alreadyBootstrapped' } as const;
  await expect(headline(page)).toContainText(statementOf(failed));
  await expect(actionButton(page, 'start')).toHaveCount(0);
  const notice = page.getByRole('region', { name: 'Recovery' });
  async function press(name: string) {
    await notice.getByRole('button', { name }).click();
    await expect.poll(() => inPage(page, (run) => run.state().waiting.length)).toBe(1);
    await advanceBy(page, SECOND / 10);
  }
  await press('Remove n1');
  await expect(notice).toContainText('Available from');
  await press('Add n1 again');
  await advanceBy(page, SECOND);
  await expect(memberState(page, 1)).toHaveAttribute('data-value', 'red');
});
