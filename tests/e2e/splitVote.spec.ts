/**
 * Causing a split vote at the first try, by pointer, keyboard and touch.
 *
 * @covers src/ui/regions/stage/menus
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { expectHeadline } from './headline.ts';
import { advanceBy, advanceUntil, inPage, leaderOf, openPage, stageMember } from './helpers.ts';
import { chooseInMemberMenu, menuItem } from './navigation.ts';

const confirmButton = (page: Page) => page.getByRole('button', { name: /^Crash n\d and trigger timeouts$/ });

/** The next term has candidates with a vote each and ends without a leader. */
async function expectSplitVote(page: Page, term: number, candidates: number): Promise<void> {
  await advanceUntil(
    page,
    (run, { term, candidates }) => {
      const running = run.frame().members.filter((member) => member.role === 'candidate' && member.term === term);
      return running.length === candidates && running.every(({ votes }) => votes.filter((vote) => vote === 'granted').length === 1);
    },
    { arg: { term, candidates }, within: 100_000, stride: 1_000 },
  );
  // Too few voters are left for any candidate, so the outcome is certain before a request has arrived.
  await expectHeadline(page, 'splitVote', String(term));
  await advanceUntil(page, (run, term) => run.timeline().bands.some((band) => band.term > term), { arg: term });
  expect(
    await page.evaluate(
      (term) =>
        window.etcdscope
          ?.run()
          .timeline()
          .bands.find((band) => band.term === term)?.leader,
      term,
    ),
  ).toBe(0);
}

/** Opens the page. @returns a follower, and the next term */
async function begin(page: Page): Promise<{ readonly member: number; readonly term: number }> {
  await openPage(page);
  const { leader, term } = await leaderOf(page);
  return { member: leader === 3 ? 2 : 3, term: term + 1 };
}

test('by pointer; a member that is left out keeps its timer', async ({ page }) => {
  const { member, term } = await begin(page);
  await chooseInMemberMenu(page, member, 'Force a split vote');
  const timers = page.getByRole('group', { name: 'Members that time out together' }).getByRole('button');
  await expect(timers).toHaveCount(4);
  await timers.nth(0).click();
  await expect(page.getByText('Each votes for itself, so none gets 3 votes.')).toBeVisible();
  await timers.nth(1).click();
  await expect(page.getByText('Select at least 3 members for a split vote.')).toBeVisible();
  await timers.nth(1).click();
  await confirmButton(page).click();
  await expectSplitVote(page, term, 3);
  await expect(page.locator('[data-twin="events"] [data-kind="electionTimeout"]')).toHaveText(/timeouts$/);
});

test('by keyboard; a single election timeout is ignored', async ({ page }) => {
  const { member, term } = await begin(page);
  await stageMember(page, member).focus();
  const focusUnderElections = async (id: string, position: number) => {
    await page.keyboard.press('Enter');
    await expect(menuItem(page, 'stop')).toBeFocused();
    await menuItem(page, 'elections').press('ArrowRight');
    await expect(menuItem(page, 'first')).toBeFocused();
    for (let i = 0; i < position; i++) await page.keyboard.press('ArrowDown');
    await expect(menuItem(page, id)).toBeFocused();
  };
  await focusUnderElections('timeout', 1);
  await expect(menuItem(page, 'timeout')).toContainText(/Members that just heard from n\d will ignore it/);
  await page.keyboard.press('Enter');
  await advanceBy(page, 500_000);
  expect((await leaderOf(page)).term).toBe(term - 1);
  await focusUnderElections('split-vote', 2);
  await page.keyboard.press('Enter');
  await expect(confirmButton(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expectSplitVote(page, term, 4);
});

test('an open menu stops saying that a timeout is ignored, one election timeout after the leader has crashed', async ({ page }) => {
  await openPage(page, { seed: 7 });
  await page.evaluate(async () => {
    const electionTimeouts = { 1: [10], 2: [19, 19, 19], 3: [19, 19, 19] };
    window.etcdscope?.open({ scenario: { members: 3, seed: 1, electionTimeouts } }).pause();
    await window.etcdscope?.whenIdle();
  });
  await advanceBy(page, 3_000_000);
  await inPage(page, (run) => run.act({ type: 'crash', member: 1 }));
  await advanceBy(page, 800_000);
  await stageMember(page, 2).press('Enter');
  await menuItem(page, 'elections').press('ArrowRight');
  await expect(menuItem(page, 'timeout')).toContainText('just heard');
  await advanceBy(page, 220_000);
  await expect(menuItem(page, 'timeout')).not.toContainText('just heard');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('by touch', async ({ page }) => {
    const { member, term } = await begin(page);
    await stageMember(page, member).tap();
    await menuItem(page, 'elections').tap();
    await menuItem(page, 'split-vote').tap();
    await confirmButton(page).tap();
    await expectSplitVote(page, term, 4);
  });
});
