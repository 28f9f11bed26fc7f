/**
 * An action in the past starts a new branch, and the old branch is kept. Branches are compared by digests of every member's whole
 * state.
 *
 * @covers src/ui/regions/timeline/branches
 * @covers src/ui/features/compare
 * @covers src/ui/session/branches
 * @covers src/ui/persistence/branchDb.ts
 */
import { expect, type Page } from '@playwright/test';
import { resetTab, test } from './fixtures.ts';
import {
  advanceBy,
  blockStoreWrites,
  inPage,
  openPage,
  openUnseeded,
  pause,
  pauseWhenReady,
  ready,
  runLine,
  SECOND,
  storedValue,
} from './helpers.ts';
import {
  actionButton,
  branchList,
  chooseMenuItem,
  leaveLessonButton,
  openFromCatalog,
  openMyRuns,
  openView,
  recoverButton,
  savedRunList,
  tabName,
  toasts,
  undoButton,
} from './navigation.ts';

const digests = (page: Page) => inPage(page, async (run) => ({ live: run.live(), members: await run.digests() }));

/** Waits for the new branch, and pauses it. */
async function waitForBranch(page: Page): Promise<void> {
  await expect(toasts(page).getByText('Started a new branch')).toBeVisible();
  await pause(page);
}

/** Starts a branch one second ago, by stopping the leader. */
async function stopInPast(page: Page): Promise<void> {
  await inPage(page, (run) => run.seek(run.live() - 1_000_000));
  await actionButton(page, 'stopLeader').click();
  await waitForBranch(page);
}

/**
 * Checks that an idle page has committed the run and its branch tree. A tab that closes may lose a write in progress.
 * @param present the active branch
 */
async function expectStored(page: Page, present: number): Promise<void> {
  await ready(page);
  const tab = await tabName(page);
  const live = await inPage(page, (run) => run.live());
  expect(await storedValue(page, 'etcdscope', 'places', tab)).toMatchObject({ live });
  expect(await storedValue(page, 'etcdscope.branches', 'trees', tab)).toMatchObject({ tree: { present } });
}

/**
 * Opens an autosaved run and starts a second branch.
 * @returns the digests of the first branch, and the branch list
 */
async function openTwoBranches(page: Page, seconds = 2) {
  await openUnseeded(page);
  await advanceBy(page, seconds * SECOND);
  const old = await digests(page);
  await stopInPast(page);
  await expectStored(page, 2);
  await openView(page, 'timeline');
  const tree = branchList(page);
  return { old, tree };
}

test('stopping the leader in the past starts a branch, and Undo returns to the old one', async ({ page }) => {
  await openPage(page);
  expect(await runLine(page, 'put color blue')).toEqual(['OK']);
  const at = await inPage(page, (run) => run.live());
  await advanceBy(page, 3 * SECOND);
  const old = await digests(page);

  await inPage(page, (run, time) => run.seek(time), at);
  await actionButton(page, 'stopLeader').click();
  await waitForBranch(page);
  await advanceBy(page, 3 * SECOND);
  const stopped = await inPage(page, (run) => run.journal().find(({ action }) => action.type === 'crash'));
  expect(stopped?.at).toBe(at + 1);

  await undoButton(page).click();
  await expect.poll(() => digests(page)).toEqual(old);
  expect(await inPage(page, (run) => run.playhead())).toBe(at);

  // Input typed while the branch is being built is kept.
  await actionButton(page, 'stopLeader').click();
  await page.keyboard.press('/');
  await page.keyboard.type('get color', { delay: 30 });
  await waitForBranch(page);
  await expect(page.locator('[data-region="prompt"] input')).toHaveValue('get color');

  // Earlier writes exist on the new branch. After a command, Undo keeps the branch and starts the member.
  await advanceBy(page, 3 * SECOND);
  expect(await runLine(page, 'get color')).toEqual(['color', 'blue']);
  await undoButton(page).click();
  expect(await inPage(page, (run) => run.pendingActions())).toMatchObject([{ type: 'restart' }]);
});

test('two branches are compared side by side on one clock, and the list switches between them', async ({ page }) => {
  await openPage(page);
  await advanceBy(page, 2 * SECOND);
  const at = await inPage(page, (run) => run.live() - 1_000_000);
  const old = await digests(page);
  await openView(page, 'timeline');
  const tree = branchList(page);
  await expect(tree).toHaveCount(0);

  await inPage(page, (run, time) => run.seek(time), at);
  await actionButton(page, 'stopLeader').click();
  await waitForBranch(page);
  await advanceBy(page, SECOND / 2);
  const left = tree.getByRole('listitem').filter({ hasText: 'n4 not crashed' });
  await left.hover();
  await left.getByRole('button', { name: 'Actions for “n4 not crashed”' }).click();
  await page.getByRole('menuitem', { name: 'Compare side by side' }).click();

  const comparison = page.getByRole('dialog', { name: 'Side by side' });
  const lane = (half: string) => comparison.getByRole('region', { name: half }).locator('[data-twin="lanes"] [data-member="n4"]');
  await expect(comparison.getByText('Differences at this point: n4')).toBeVisible();
  await expect(lane('n4 crashed at 5.1 s')).toHaveAttribute('data-role', 'stopped');
  await expect(lane('n4 not crashed')).toHaveAttribute('data-role', 'leader');
  await expect(
    comparison.getByRole('region', { name: 'n4 crashed at 5.1 s' }).getByRole('list', { name: 'Timeline: Cluster' }),
  ).toContainText(/00:05\.1.*no leader with a majority/);
  await comparison.getByRole('button', { name: 'Previous step' }).click();
  await expect(comparison.getByText('Identical at this point')).toBeVisible();
  const playheads = comparison.getByRole('slider', { name: 'Timeline' });
  await page.evaluate(() => new Promise(requestAnimationFrame)); // the sliders are painted in the next frame
  await expect(playheads.nth(1)).toHaveAttribute('aria-valuetext', (await playheads.first().getAttribute('aria-valuetext')) ?? '');
  await page.keyboard.press('Escape');
  await expect(comparison).toHaveCount(0);

  await left.getByRole('button', { name: 'n4 not crashed', exact: true }).click();
  await expect.poll(() => digests(page)).toEqual(old);
});

/** Opens the timeline of a run that may still be loading. */
async function expectTwoBranches(page: Page): Promise<void> {
  await openView(page, 'timeline');
  await expect(branchList(page).getByRole('listitem')).toHaveCount(2);
}

test('branches are stored with their run', async ({ page }) => {
  const { old, tree } = await openTwoBranches(page);
  const stopped = await digests(page);

  await test.step('a reload keeps all branches and their names', async () => {
    await blockStoreWrites(page, 'etcdscope.branches', 'trees');
    await tree.getByRole('button', { name: 'Actions for “n4 not crashed”' }).click();
    await page.getByRole('menuitem', { name: 'Rename' }).click();
    await tree.getByRole('textbox', { name: 'Name' }).fill('All is well');
    await page.keyboard.press('Enter');
    await expect(tree.getByRole('button', { name: 'All is well', exact: true })).toBeVisible();

    await page.reload();
    await openView(page, 'timeline');
    await tree.getByRole('button', { name: 'All is well', exact: true }).click();
    await expect.poll(() => digests(page)).toEqual(old);
    await expect(tree.getByRole('listitem')).toHaveCount(2);

    // A page with a seed autosaves under other keys, so its branches do not overwrite these.
    await openPage(page, { seed: 3 });
    await advanceBy(page, 2 * SECOND);
    await stopInPast(page);
    await page.goto('./');
    await openView(page, 'timeline');
    await expect(tree.getByRole('button', { name: /^All is well/ }).first()).toBeVisible();
  });

  await test.step('branches survive a lesson with a reload in it, and are part of a saved run', async () => {
    await pauseWhenReady(page);
    const others = tree.getByRole('button', { name: /^n4 crashed at/ });

    await openFromCatalog(page, 'L02');
    await expect(page.getByRole('region', { name: /^Lesson: Why 2N/ })).toBeVisible();
    await expect(tree).toHaveCount(0);
    await page.reload();
    await leaveLessonButton(page).click();
    await expectTwoBranches(page);
    await expect(others).toBeVisible();

    await openMyRuns(page);
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    const saved = savedRunList(page).getByRole('button').first();
    await expect(saved).toBeVisible();
    await page.getByRole('button', { name: /rename, save as a file/ }).click();
    await page.getByRole('menuitem', { name: 'Save as a file' }).click();
    await expect(page.getByRole('dialog').getByRole('status')).toContainText('the file contains only the active branch');
    await page.keyboard.press('Escape');
    await chooseMenuItem(page, 'cluster', 'reset');
    await expect(tree).toHaveCount(0);
    await openMyRuns(page);
    await saved.click();
    await expectTwoBranches(page);
    await others.click();
    await expect.poll(() => digests(page)).toEqual(stopped);
  });
});

test('closed tabs are recovered with all their branches, the latest first', async ({ page, context }) => {
  const other = await context.newPage();
  const first = { ...(await openTwoBranches(page)), stopped: await digests(page) };
  const second = { ...(await openTwoBranches(other, 3)), stopped: await digests(other) };
  await resetTab(page);
  // A switch of branches is stored too.
  await second.tree.getByRole('button', { name: 'n4 not crashed', exact: true }).click();
  await expect(second.tree.locator('[aria-current]')).toHaveAccessibleName(/n4 not crashed/);
  await expectStored(other, 1);
  await resetTab(other);
  // A tab counts as open until the browser has released its Web Lock.
  await expect.poll(() => page.evaluate(async () => (await navigator.locks.query()).held)).toEqual([]);
  for (const { next, active, inactive, name } of [
    { next: page, active: second.old, inactive: second.stopped, name: /^n4 crashed at/ },
    { next: other, active: first.stopped, inactive: first.old, name: /^n4 not crashed/ },
  ]) {
    await next.goto('./');
    await recoverButton(next).click();
    await expectTwoBranches(next);
    const tree = branchList(next);
    await expect(tree.getByRole('listitem')).toHaveCount(2);
    // The branches are listed while the run is still replaying.
    await expect.poll(() => digests(next)).toEqual(active);
    await tree.getByRole('button', { name }).click();
    await expect.poll(() => digests(next)).toEqual(inactive);
  }
});
