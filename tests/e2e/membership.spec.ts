/**
 * Membership changes through the member menus and through etcdctl, as shown on the stage and in the log.
 *
 * @covers src/ui/regions/stage/members
 * @covers src/ui/regions/stage/menus
 * @covers src/ui/regions/console/endpoint
 * @covers src/ui/regions/log
 */
import { expect, type Page } from '@playwright/test';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import { changeList } from './headline.ts';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  consoleLines,
  inPage,
  leaderOf,
  memberState,
  openPage,
  pause,
  prompt,
  ready,
  runLine,
  SECOND,
  stageMember,
  typeLine,
} from './helpers.ts';
import {
  chooseInMemberMenu,
  chooseMenuItem,
  closeConsole,
  endpointButton,
  memberMenuItem,
  openConsole,
  openSecondConsole,
  putHereButton,
} from './navigation.ts';

/** etcd adds no member until the existing ones have been connected for five seconds (strict-reconfig-check). */
const HEALTHY = 5 * SECOND;

/** Clicks the member's name: the centre of its bounding box may lie on its mini log, where a click selects an entry. */
function openMemberMenu(page: Page, member: number): Promise<void> {
  return stageMember(page, member).getByText(`n${member}`, { exact: true }).click();
}

/** The last line that etcdctl printed. */
async function lastPrinted(page: Page): Promise<string | undefined> {
  await openConsole(page);
  const text = (await consoleLines(page)).filter(({ kind }) => kind === 'stdout').at(-1)?.text;
  await closeConsole(page);
  return text;
}

function row(page: Page, member: number) {
  return page.locator(`tr[data-member-row="${member}"]`);
}

test(
  'by menu: a learner joins, catches up and is promoted; leadership is transferred; a member is removed',
  MEMBER_WORKERS,
  async ({ page }) => {
    await openPage(page);
    await advanceUntilAnswered(page);
    const { leader, term } = await leaderOf(page);
    await openMemberMenu(page, leader);
    const add = await memberMenuItem(page, 'Add a learner');
    await expect(add).toContainText('Available from 00:05.');
    await test.step('no row moves when the note goes', async () => {
      const boxes = () => page.getByRole('menuitem').evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().toJSON()));
      await add.hover();
      const before = await boxes();
      await advanceBy(page, HEALTHY);
      await expect(add).toHaveText('Add a learner');
      expect(await boxes()).toEqual(before);
      await page.mouse.click(1, 1);
    });
    await prompt(page).focus();
    await closeConsole(page);
    await expectMemberWorkers(page, 5);

    await chooseInMemberMenu(page, leader, 'Add a learner');
    // Until its process starts, the timeline and the console's menu both show it as not started.
    await advanceUntil(page, (run) => run.frame().members[5]?.isLearner === true, { stride: 1_000 });
    await expect(page.locator('[data-twin="lanes"] [data-member="n6"]')).toHaveText('n6: not started, term 0');
    await endpointButton(page).click();
    await expect(page.getByRole('menuitemradio', { name: /^n6/ })).toHaveText('n6, not started');
    await page.keyboard.press('Escape');
    await advanceUntil(page, (run) => run.frame().members[5]?.isLearner === true && run.frame().members[5]?.health === 'up');
    await expect(memberState(page, 6)).toHaveAttribute('data-membership', 'learner');
    await expect(stageMember(page, 6)).toHaveAttribute('data-membership', 'learner');
    await expect(row(page, 6)).toHaveAttribute('data-membership', 'learner');
    await expectMemberWorkers(page, 6);
    // A learner does not change the quorum.
    expect(await inPage(page, (run) => run.frame().quorum)).toBe(3);
    await advanceUntil(page, (run) => run.frame().members[5]?.appliedIndex === run.frame().highestCommitIndex);
    await advanceUntilAnswered(page);
    expect(await lastPrinted(page)).toContain('ETCD_INITIAL_CLUSTER_STATE="existing"');

    // The console is connected to the learner, which rejects this request, so the menu sends it to another member.
    await openMemberMenu(page, 6);
    await expect(putHereButton(page)).toContainText('A learner rejects writes');
    await page.keyboard.press('Escape');
    await chooseInMemberMenu(page, 6, 'Connect the console');
    await chooseInMemberMenu(page, 6, 'Promote to voter');
    await advanceUntil(page, (run) => run.frame().members[5]?.isVoter === true);
    await expect(memberState(page, 6)).toHaveAttribute('data-membership', 'voter');
    await expect(row(page, 6)).toHaveAttribute('data-membership', 'voter');
    expect(await inPage(page, (run) => run.frame().quorum)).toBe(4);
    await expect(page.getByRole('button', { name: 'Cluster: Six members' })).toBeVisible();
    await advanceUntilAnswered(page);
    expect(await lastPrinted(page)).toMatch(/^Member +[0-9a-f]+ promoted in cluster +[0-9a-f]+$/);

    await chooseInMemberMenu(page, 6, 'Transfer leadership here');
    await advanceUntil(page, (run) => run.frame().members[5]?.role === 'leader', { within: SECOND });
    await expect(memberState(page, 6)).toHaveAttribute('data-role', 'leader');
    await expect(memberState(page, 6)).toHaveAttribute('data-term', String(term + 1));
    await advanceUntilAnswered(page);
    expect(await lastPrinted(page)).toMatch(/^Leadership transferred from [0-9a-f]+ to [0-9a-f]+$/);

    const removed = leader;
    await chooseInMemberMenu(page, removed, 'Remove from cluster');
    await advanceUntil(page, (run, ordinal) => run.frame().members[ordinal - 1]?.health === 'stopped', { arg: removed });
    await expect(stageMember(page, removed)).toHaveCount(0);
    await expect(memberState(page, removed)).toHaveCount(0);
    await expect(row(page, removed)).toHaveCount(0);
    await expectMemberWorkers(page, 5);
    expect(await inPage(page, (run) => run.frame().quorum)).toBe(3);
    await advanceUntilAnswered(page);
    expect(await lastPrinted(page)).toMatch(/^Member +[0-9a-f]+ removed from cluster +[0-9a-f]+$/);
  },
);

test('by menu: a voter is replaced through joint consensus', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);
  const { leader } = await leaderOf(page);
  await advanceBy(page, HEALTHY);
  const leaving = leader === 1 ? 2 : 1;
  await chooseInMemberMenu(page, leaving, 'Replace with n6 (joint consensus)');
  await advanceUntil(page, (run) => run.frame().config.votersOutgoing.length > 0);
  const changes = changeList(page);
  await expect(changes).toContainText('needs two majorities');
  await advanceUntil(page, (run, ordinal) => run.frame().members[ordinal - 1]?.health === 'stopped', { arg: leaving });
  await expect(memberState(page, 6)).toHaveAttribute('data-membership', 'voter');
  await expect(stageMember(page, leaving)).toHaveCount(0);
  expect(await inPage(page, (run) => run.frame().quorum)).toBe(3);
});

test('by etcdctl: a learner whose entries are compacted gets a snapshot', MEMBER_WORKERS, async ({ page }) => {
  await openPage(page);
  // Frequent snapshots, and links slow enough to see one in flight.
  await page.evaluate(() => {
    window.etcdscope?.open({ scenario: { members: 3, seed: 4, snapshotCount: 4, catchUpEntries: 1, bandwidth: 20_000 } }).pause();
  });
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await pause(page);
  await advanceUntil(page, (run) => run.frame().members.some((member) => member.role === 'leader'));
  await expectMemberWorkers(page, 3);
  for (let i = 1; i <= 8; i++) expect(await runLine(page, `put color shade${i}`)).toEqual(['OK']);
  await advanceBy(page, HEALTHY);
  const { leader } = await leaderOf(page);
  await advanceUntil(page, (run, at) => (run.frame().members[at - 1]?.firstIndex ?? 0) > 1, { arg: leader });
  const first = await inPage(page, (run, at) => run.frame().members[at - 1]?.firstIndex ?? 0, leader);
  // Back to the beginning of the log.
  await page.locator('td[tabindex="0"]').press('Home');
  await expect(page.locator(`td[data-member="${leader}"][data-index="${first - 1}"]`)).toHaveAttribute('data-compacted', 'last');

  const printed = await runLine(page, 'member add n4 --peer-urls=http://n4:2380 --learner');
  expect(printed[0]).toMatch(/^Member +[0-9a-f]+ added as learner to cluster +[0-9a-f]+$/);
  const id = printed[0]?.match(/Member +([0-9a-f]+)/)?.[1] ?? '';
  await advanceUntil(page, (run) => run.frame().flights.some((flight) => flight.kind === 'snapshot' && flight.to === 4), {
    stride: 2_000,
  });
  await expectMemberWorkers(page, 4);
  await expect(memberState(page, 4)).toHaveAttribute('data-catching', 'snapshot');
  await expect(row(page, 4)).toHaveAttribute('data-catching', 'snapshot');
  await expect(page.locator('[data-badge="snapshot"]')).toBeVisible();

  await advanceUntil(page, (run) => run.frame().members[3]?.appliedIndex === run.frame().highestCommitIndex);
  await expect(memberState(page, 4)).not.toHaveAttribute('data-catching', /./);
  // It never had the entries before the snapshot.
  expect(Number(await memberState(page, 4).getAttribute('data-first'))).toBeGreaterThan(1);
  await expect(memberState(page, 4)).toHaveAttribute('data-value', 'shade8');
  expect(await runLine(page, `member promote ${id}`)).toEqual([
    expect.stringMatching(/^Member +[0-9a-f]+ promoted in cluster +[0-9a-f]+$/),
  ]);
  await expect(memberState(page, 4)).toHaveAttribute('data-membership', 'voter');
});

test('a session whose member was removed says so, and offers another member', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);
  await advanceBy(page, HEALTHY);
  const id = (await runLine(page, 'member list')).find((line) => line.includes(', n2, '))?.split(',')[0];
  expect(await runLine(page, `member remove ${id}`)).toEqual([expect.stringMatching(/ removed from cluster /)]);
  await advanceUntil(page, (run) => run.frame().members[1]?.health === 'stopped');
  const reconnectButton = page.getByRole('button', { name: /^Connect to n\d$/ });
  await expect(reconnectButton).toHaveCount(0);
  await openSecondConsole(page);
  await expect(prompt(page)).toHaveAccessibleName('etcdctl, n2, client 2');
  await expect(prompt(page)).toHaveAttribute('placeholder', 'n2 was removed from the cluster.');
  // A command sent anyway gets a hint that explains the timeout.
  await typeLine(page, 'get a');
  await advanceBy(page, 6 * SECOND);
  await expect
    .poll(async () => (await consoleLines(page)).at(-1)?.text)
    .toMatch(/^n2 had been removed from the cluster\. To retry, connect to n\d\.$/);
  await reconnectButton.click();
  await expect(prompt(page)).toHaveAccessibleName(/^etcdctl, n[^2], client 2$/);
  expect(await runLine(page, 'put a 1')).toEqual(['OK']);
});

test('Add a voter succeeds at once after a reset', async ({ page }) => {
  await openPage(page);
  await chooseMenuItem(page, 'cluster', 'reset');
  await ready(page);
  await chooseMenuItem(page, 'cluster', 'addMember');
  await expect.poll(() => inPage(page, (run) => run.live())).toBeGreaterThan(HEALTHY);
  await advanceBy(page, SECOND);
  await expect(stageMember(page, 6)).toBeVisible();
});
