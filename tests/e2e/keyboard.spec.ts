/**
 * The partition scenario by keyboard only, without pointer events or programmatic focus.
 *
 * @covers src/ui/regions/stage
 * @covers src/ui/regions/console
 * @covers src/ui/app/commands
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  allAgree,
  consoleLines,
  inPage,
  leaderOf,
  memberState,
  openPage,
  prompt,
  SECOND,
} from './helpers.ts';
import { actionButton, endpointButton, tabTo, timeline } from './navigation.ts';

/** Types into whatever has the focus. */
async function enter(page: Page, line: string): Promise<void> {
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

test('the partition scenario by keyboard only', async ({ page }) => {
  await openPage(page);
  await advanceUntilAnswered(page);
  const { leader, term } = await leaderOf(page);

  await test.step('Partition leaves the leader in the minority', async () => {
    await tabTo(page, actionButton(page, 'split'));
    await page.keyboard.press('Enter');
    await advanceBy(page, 1_000);
    await expect(page.locator('li[data-island]')).toHaveCount(2);
    const leaderIsland = page.locator(`li[data-island][data-quorum="false"]`);
    expect((await leaderIsland.getAttribute('data-members'))?.split(' ')).toContain(String(leader));
  });

  await test.step("/ focuses the console, and the tab's menu chooses its member", async () => {
    await page.keyboard.press('/');
    await expect(prompt(page)).toBeFocused();
    await tabTo(page, endpointButton(page), 'Shift+Tab');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Home');
    for (let down = 1; down < leader; down++) await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Escape');
    await page.keyboard.press('/');
    await expect(prompt(page)).toHaveAccessibleName(`etcdctl, n${leader}`);
    await enter(page, 'put color blue');
    await advanceUntil(
      page,
      (run, before) => run.frame().members.some((member) => member.role === 'leader' && member.term > before),
      {
        arg: term,
      },
    );
    await advanceUntilAnswered(page, 6 * SECOND);
    await expect(page.getByRole('log').locator('[data-kind="stderr"]').last()).toHaveText('Error: context deadline exceeded');
  });
  const second = await leaderOf(page);
  expect(second.leader).not.toBe(leader);

  await test.step('the partition is healed by its button', async () => {
    await page.keyboard.press('Escape');
    await tabTo(page, actionButton(page, 'heal'), 'Shift+Tab');
    await page.keyboard.press('Enter');
    await advanceUntil(page, allAgree);
    await expect(page.locator('li[data-island]')).toHaveCount(0);
    await expect(memberState(page, leader)).toHaveAttribute('data-term', String(second.term));
  });

  const beforeStop = await inPage(page, (run) => run.live());
  await test.step('a link is chosen by arrow keys, cut one way, healed, slowed and reset', async () => {
    const links = page.getByRole('group', { name: 'Links between members', exact: true }).getByRole('button');
    await tabTo(page, links.and(page.locator('[tabindex="0"]')));
    await page.keyboard.press('Home');
    await page.keyboard.press('ArrowRight');
    const link = page.getByRole('button', { name: 'Link n1–n3, connected. Press to cut' });
    await expect(link).toBeFocused();
    await page.keyboard.press('m');
    await expect(page.getByRole('menu', { name: 'Link n1–n3' })).toBeVisible();
    await page.keyboard.press('ArrowDown');
    await expect(page.getByRole('menuitem', { name: 'Cut only n1 → n3' })).toBeFocused();
    await page.keyboard.press('Enter');
    await advanceBy(page, 1_000);
    const oneWay = page.getByRole('button', { name: 'Link n1–n3: n1 cannot reach n3. Press to heal' });
    await expect(oneWay).toBeFocused();
    await page.keyboard.press('Enter');
    await advanceBy(page, 1_000);
    await expect(link).toBeFocused();
    for (const [label, nextFocus] of [
      ['Set latency to 200 ms', page.getByRole('button', { name: 'Link n1–n3, slow: 200 ms. Press to cut' })],
      ['Reset latency', link],
    ] as const) {
      await page.keyboard.press('m');
      await expect(page.getByRole('menuitem', { name: 'Cut both directions' })).toBeFocused();
      for (let item = 0; item < 3; item++) await page.keyboard.press('ArrowDown');
      await expect(page.getByRole('menuitem', { name: label })).toBeFocused();
      await page.keyboard.press('Enter');
      await advanceBy(page, 1_000);
      await expect(nextFocus).toBeFocused();
    }
  });

  await test.step('the leader is chosen by arrow keys, paused, crashed and started', async () => {
    const members = page.getByRole('group', { name: 'Members', exact: true }).getByRole('button');
    await tabTo(page, members.and(page.locator('[tabindex="0"]')));
    await page.keyboard.press('Home');
    for (let right = 1; right < second.leader; right++) await page.keyboard.press('ArrowRight');
    for (const [label, isPaused] of [
      ['Pause', true],
      ['Resume', false],
    ] as const) {
      await page.keyboard.press('Enter');
      await page.keyboard.press('ArrowDown');
      await expect(page.getByRole('menuitem', { name: `${label} n${second.leader}` })).toBeFocused();
      await page.keyboard.press('Enter');
      await advanceBy(page, 1_000);
      await expect(memberState(page, second.leader)).toHaveAttribute('data-paused', String(isPaused));
    }
    await page.keyboard.press('Enter');
    await expect(page.getByRole('menuitem', { name: `Crash n${second.leader}` })).toBeFocused();
    await page.keyboard.press('Enter');
    await advanceUntil(page, (run, member) => run.frame().members[member - 1]?.health === 'stopped', { arg: second.leader });
    await advanceUntil(
      page,
      (run, before) =>
        run.frame().members.some((member) => member.health === 'up' && member.role === 'leader' && member.term > before),
      {
        arg: second.term,
      },
    );
    await expect(page.locator(`[data-stage-member="${second.leader}"]`)).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('menuitem', { name: `Start n${second.leader}` })).toBeFocused();
    await page.keyboard.press('Enter');
    await advanceUntil(page, allAgree);
    await expect(memberState(page, second.leader)).toHaveAttribute('data-role', 'follower');
  });

  await test.step("the timeline's keys go back, and return to live", async () => {
    const slider = timeline(page);
    await tabTo(page, slider);
    while ((await inPage(page, (run) => run.playhead())) > beforeStop) await page.keyboard.press('PageUp');
    await expect(memberState(page, second.leader)).toHaveAttribute('data-health', 'up');
    await page.keyboard.press('Home');
    await expect(slider).toHaveAttribute('aria-valuenow', '0');
    await page.keyboard.press('PageDown');
    await expect(slider).toHaveAttribute('aria-valuenow', '1000');
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => inPage(page, (run) => run.playhead())).toBeGreaterThan(SECOND);
    await page.keyboard.press('End');
    expect(await inPage(page, (run) => run.state().atLive)).toBe(true);
  });

  await test.step('a command from the history is edited and run', async () => {
    await page.keyboard.press('/');
    await page.keyboard.press('ArrowUp');
    await expect(prompt(page)).toHaveValue('put color blue');
    for (let letters = 0; letters < 'blue'.length; letters++) await page.keyboard.press('Backspace');
    await enter(page, 'green');
    await advanceUntilAnswered(page);
    await expect.poll(async () => (await consoleLines(page)).filter(({ kind }) => kind === 'stdout').at(-1)?.text).toBe('OK');
    await advanceUntil(page, allAgree);
    await expect(memberState(page, leader)).toHaveAttribute('data-value', 'green');
  });
});

test('Tab passes the input line without opening the console, and typing opens it', async ({ page }) => {
  await openPage(page);
  const log = page.getByRole('log');
  await tabTo(page, prompt(page));
  await expect(log).toBeHidden();
  await page.keyboard.press('Tab');
  await expect(prompt(page)).not.toBeFocused();
  await expect(log).toBeHidden();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('put a b');
  await expect(log).toBeVisible();
  await expect(prompt(page)).toHaveValue('put a b');
});
