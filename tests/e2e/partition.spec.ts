/**
 * The main scenario, by pointer and console: a partition, a stale leader, put, get and watch, healing, a crash, a restart and a
 * look at the past. Finally the same journal, replayed in Node, must give identical members.
 *
 * @covers src/ui/regions/stage
 * @covers src/ui/regions/console
 * @covers src/ui/regions/log
 * @covers src/workers
 * @covers src/console
 */
import { expect, type Page } from '@playwright/test';
import { announcementsOf } from './announcements.ts';
import { expectMemberWorkers, MAIN_FLOW, test } from './fixtures.ts';
import {
  ACTIVE_PANE,
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  allAgree,
  consoleLines,
  inPage,
  leaderOf,
  logCell,
  memberState,
  openPage,
  prompt,
  runLine,
  SECOND,
  sessionTab,
  stageMember,
  typeLine,
} from './helpers.ts';
import {
  actionButton,
  backToLiveButton,
  chooseEndpoint,
  chooseInMemberMenu,
  closeView,
  memberMenu,
  newSessionButton,
  openConsole,
  openSecondConsole,
  panel,
  timeline,
} from './navigation.ts';
import { replayInNode } from './replayInNode.ts';
import { wallBetween } from './wallGeometry.ts';

test.use({ reducedMotion: 'no-preference' });

const stdout = async (page: Page) => (await consoleLines(page)).filter(({ kind }) => kind === 'stdout').map(({ text }) => text);

test('a partition, a stale leader, a crash, a restart, and the past', MAIN_FLOW, async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND); // the example puts end
  await expectMemberWorkers(page, 5);
  const { leader, term } = await leaderOf(page);
  const follower = (leader % 5) + 1;
  const others = [1, 2, 3, 4, 5].filter((member) => member !== leader && member !== follower);

  await test.step('the inspector says that a member runs in a Web Worker', async () => {
    await chooseInMemberMenu(page, follower, 'Inspect');
    const workerButton = page.getByRole('button', { name: 'Web Worker' });
    // A member moves to its worker with its first message after that worker has loaded.
    await expect(async () => {
      await advanceBy(page, SECOND / 5);
      await expect(workerButton).toBeVisible({ timeout: 1_000 });
    }).toPass();
    await workerButton.click();
    await expect(panel(page, 'inspector')).toContainText('A crash terminates that worker.');
    await closeView(page, 'inspector');
    await page.keyboard.press('Escape');
  });

  await test.step('a third session watches the key through the follower', async () => {
    await openConsole(page);
    await openSecondConsole(page);
    await newSessionButton(page).click();
    await expect(sessionTab(page, 3)).toHaveAttribute('aria-selected', 'true');
    await chooseEndpoint(page, `n${follower}`);
    await typeLine(page, 'watch color');
    await advanceUntil(page, (run) => run.frame().calls.some((call) => call.kind === 'watch'));
    await advanceBy(page, SECOND / 10);
    await sessionTab(page, 1).click();
  });

  await test.step('a drag across the stage separates the leader and one follower from the rest', async () => {
    const line = await wallBetween(page, [leader, follower]);
    await page.mouse.move(line.from.x, line.from.y);
    await page.mouse.down();
    await page.mouse.move((line.from.x + line.to.x) / 2, (line.from.y + line.to.y) / 2, { steps: 5 });
    await page.mouse.move(line.to.x, line.to.y, { steps: 5 });
    await page.mouse.up();
    await advanceBy(page, 1_000);
    const islands = page.locator('li[data-island]');
    await expect(islands).toHaveCount(2);
    const minority = [leader, follower].sort().join(' ');
    await expect(page.locator(`li[data-island][data-members="${minority}"]`)).toHaveAttribute('data-quorum', 'false');
    await expect(page.locator(`li[data-island][data-members="${others.join(' ')}"]`)).toHaveAttribute('data-quorum', 'true');
    await expect.poll(() => announcementsOf(page)).toContain('Network partitioned');
  });

  let stale = 0;
  await test.step('a put to the old leader waits; the majority elects another in a higher term', async () => {
    await chooseEndpoint(page, `n${leader}`);
    await typeLine(page, 'put color blue');
    await advanceUntil(page, (run, member) => run.frame().calls.some((call) => call.member === member && call.index > 0), {
      arg: leader,
    });
    stale = await inPage(page, (run) => Math.max(...run.frame().calls.map((call) => call.index)));
    await expect(logCell(page, leader, stale)).toHaveAttribute('data-term', String(term));
    await expect(logCell(page, leader, stale)).toHaveAttribute('data-fill', /memory|disk/);
    await advanceUntil(
      page,
      (run, before) => run.frame().members.some((member) => member.role === 'leader' && member.term > before),
      {
        within: 5 * SECOND,
        arg: term,
      },
    );
  });
  const second = await leaderOf(page);
  expect(others).toContain(second.leader);
  expect(second.term).toBeGreaterThan(term);
  await expect(memberState(page, second.leader)).toHaveAttribute('data-role', 'leader');

  await test.step('the majority commits', async () => {
    await sessionTab(page, 2).click();
    await chooseEndpoint(page, `n${second.leader}`);
    expect(await runLine(page, 'put color amber')).toEqual(['OK']);
    await advanceUntil(
      page,
      (run, members) => members.every((member) => run.frame().members[member - 1]?.appliedIndex === run.frame().highestCommitIndex),
      {
        arg: others,
      },
    );
    for (const member of others) await expect(memberState(page, member)).toHaveAttribute('data-value', 'amber');
    await expect(memberState(page, leader)).not.toHaveAttribute('data-value', 'amber');
  });

  await test.step('the majority reads the new value; the minority has the old one, and its watch reports nothing', async () => {
    expect(await runLine(page, 'get color')).toEqual(['color', 'amber']);
    await chooseEndpoint(page, `n${follower}`);
    expect(await runLine(page, 'get color --consistency=s')).toEqual(['color', 'green']);
    await sessionTab(page, 3).click();
    await expect(page.locator(ACTIVE_PANE).getByRole('log')).toContainText('watch color');
    expect(await stdout(page)).toEqual([]);
  });

  await test.step("the minority's put times out with etcdctl's message", async () => {
    await advanceUntilAnswered(page, 6 * SECOND);
    await sessionTab(page, 1).click();
    await expect(page.locator(ACTIVE_PANE).getByRole('log').locator('[data-kind="stderr"]').last()).toHaveText(
      'Error: context deadline exceeded',
    );
    expect(await stdout(page)).toEqual([]);
    await expect(logCell(page, leader, stale)).toHaveAttribute('data-term', String(term));
  });

  await test.step("healed, the old leader's entry is overwritten and all members agree", async () => {
    await actionButton(page, 'heal').click();
    await advanceUntil(page, allAgree, { within: 5 * SECOND });
    await expect(page.locator('li[data-island]')).toHaveCount(0);
    for (const member of [1, 2, 3, 4, 5]) {
      await expect(logCell(page, member, stale)).toHaveAttribute('data-term', String(second.term));
      await expect(memberState(page, member)).toHaveAttribute('data-value', 'amber');
    }
    const stores = await inPage(page, (run) =>
      Promise.all([1, 2, 3, 4, 5].map((member) => run.query('member', run.live(), member))),
    );
    for (const { pairs, revision } of stores)
      expect({ pairs, revision }).toEqual({ pairs: stores[0]?.pairs, revision: stores[0]?.revision });
    expect(stores[0]?.pairs.find((pair) => pair.key === 'color')?.value).toBe('amber');
  });

  await test.step('the watch reports the committed write, and not the overwritten one', async () => {
    await advanceBy(page, SECOND / 10);
    await sessionTab(page, 3).click();
    await expect.poll(() => stdout(page)).toEqual(['PUT', 'color', 'amber']);
    await prompt(page).press('Control+c');
  });

  const crashed = (await leaderOf(page)).leader;
  const crashedTerm = (await leaderOf(page)).term;
  const beforeCrash = await inPage(page, (run) => run.live());
  const logBefore = Number(await memberState(page, crashed).getAttribute('data-last'));
  await test.step('the leader crashes: its worker ends, and a new leader is elected', async () => {
    await stageMember(page, crashed).click();
    await memberMenu(page, crashed)
      .getByRole('menuitem', { name: `Crash n${crashed}` })
      .click();
    await advanceUntil(page, (run, member) => run.frame().members[member - 1]?.health === 'stopped', { arg: crashed });
    await expectMemberWorkers(page, 4);
    await expect(memberState(page, crashed)).toHaveAttribute('data-health', 'stopped');
    await advanceUntil(
      page,
      (run, before) =>
        run.frame().members.some((member) => member.health === 'up' && member.role === 'leader' && member.term > before),
      { arg: crashedTerm },
    );
    expect((await leaderOf(page)).leader).not.toBe(crashed);
    await sessionTab(page, 2).click();
    await chooseEndpoint(page, `n${(await leaderOf(page)).leader}`);
    expect(await runLine(page, 'put color violet')).toEqual(['OK']);
  });

  await test.step('restarted, its worker is back; it reads its disk, then catches up', async () => {
    await actionButton(page, 'start').click();
    await advanceBy(page, 1);
    await expectMemberWorkers(page, 5);
    await expect(memberState(page, crashed)).toHaveAttribute('data-health', 'up');
    // No message has reached it yet, so its log comes from its disk.
    await expect(memberState(page, crashed)).toHaveAttribute('data-last', String(logBefore));
    await advanceUntil(page, allAgree, { within: 5 * SECOND });
    await expect(memberState(page, crashed)).toHaveAttribute('data-value', 'violet');
  });

  await test.step('the timeline shows the crashed leader as it was before the crash', async () => {
    const slider = timeline(page);
    const box = await slider.boundingBox();
    if (box === null) throw new Error('the timeline has no box');
    await page.mouse.move(box.x + box.width - 2, box.y + box.height / 2);
    await page.mouse.down();
    for (let x = box.width - 2; x > 40 && Number(await slider.getAttribute('aria-valuenow')) * 1_000 >= beforeCrash; x -= 4)
      await page.mouse.move(box.x + x, box.y + box.height / 2);
    await page.mouse.up();
    await expect(memberState(page, crashed)).toHaveAttribute('data-role', 'leader');
    await expect(memberState(page, crashed)).toHaveAttribute('data-health', 'up');
    await expect(memberState(page, crashed)).toHaveAttribute('data-term', String(crashedTerm));
    await expect(memberState(page, crashed)).toHaveAttribute('data-last', String(logBefore));
    await expect(logCell(page, crashed, stale)).toHaveAttribute('data-term', String(second.term));
    const pastState = await inPage(page, (run, member) => run.query('member', run.playhead(), member), crashed);
    expect(pastState.isUp).toBe(true);
    expect(pastState.pairs.find((pair) => pair.key === 'color')?.value).toBe('amber');
    await expectMemberWorkers(page, 5); // rewinding only moves the playhead
    await backToLiveButton(page).click();
    await expect(memberState(page, crashed)).toHaveAttribute('data-value', 'violet');
  });

  await test.step('the same journal, replayed in Node, gives the same members', async () => {
    const live = await inPage(page, async (run) => {
      await run.verifyReplay();
      return { at: run.live(), hash: run.traceHash(), digests: await run.digests(), replayCheck: run.state().replayCheck };
    });
    const plan = await inPage(page, (run) => ({ scenario: run.scenario, journal: run.journal() }));
    expect(plan.journal.map((entry) => entry.action.type)).toEqual(
      expect.arrayContaining(['call', 'cut', 'heal', 'crash', 'restart']),
    );
    expect(live.digests).toHaveLength(5);
    expect(replayInNode(plan, live.at)).toEqual({ hash: live.hash, digests: live.digests });
    expect(live.replayCheck).toBe('same');
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
});
