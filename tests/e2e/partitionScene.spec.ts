/**
 * The partition scene as a teacher plays it: three clicks and two commands, on a projector and on a phone.
 *
 * @covers src/ui/regions/stage
 * @covers src/ui/regions/headline
 */
import { expect } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { lastAnnouncement } from './announcements.ts';
import { test } from './fixtures.ts';
import { expectHeadline, headline, smallLine } from './headline.ts';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  allAgree,
  boxOf,
  inPage,
  leaderOf,
  memberState,
  openPage,
  prompt,
  SECOND,
  typeLine,
} from './helpers.ts';
import { actionButton, moreLinesButton, openSideConsoles } from './navigation.ts';

for (const [name, viewport, presentation] of [
  ['projector', { width: 1280, height: 720 }, true],
  ['phone', { width: 390, height: 664 }, false],
] as const)
  test(`a write on each side of a partition, on a ${name}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, { presentation });
    await advanceUntilAnswered(page);
    const { leader } = await leaderOf(page);
    const consoles = page.locator('[data-region="prompt"]');

    await actionButton(page, 'split').click();
    await advanceBy(page, 1_000);
    await openSideConsoles(page);
    await expect(page.getByRole('textbox', { name: `etcdctl, n${leader}` })).toBeFocused();
    await expect(consoles.getByRole('tab', { name: /[AB]/ })).toHaveCount(2);

    await page.keyboard.type('put color blue\n');
    if (!presentation) {
      // A phone shows one session, so it stays with the write.
      await expect(page.getByRole('log')).toContainText('put color blue');
      await consoles.getByRole('tab', { selected: false }).click();
      await expect(prompt(page)).toBeFocused();
    }
    await page.keyboard.type('put color yellow\n');
    await expect(consoles.getByText('Runs once this side has a leader')).toBeInViewport();
    await advanceUntil(page, (run) => run.frame().calls.some((call) => call.id > 4 && call.state !== 'open'), {
      within: 4 * SECOND,
    });
    await expect(consoles.getByText('OK', { exact: true })).toBeInViewport();
    await expect(prompt(page)).toBeFocused();
    expect(await inPage(page, (run) => run.frame().calls.filter(({ state }) => state === 'open').length)).toBe(1);

    if (presentation) {
      await expectHeadline(page, 'result', ENGLISH.clientName(2, 'start'), 'yellow');
      await advanceUntilAnswered(page, 6 * SECOND);
      // The error and its hint are longer than a narrow pane, which offers the rest.
      await expect(consoles.locator('[data-kind="hint"]')).toBeInViewport({ ratio: 0.7 });
      await expect(moreLinesButton(page)).toBeVisible();
      await expect(consoles.locator('[data-line]', { hasText: 'Error: context deadline' })).toBeInViewport({ ratio: 0.9 });
      await expect(consoles.getByRole('button', { name: /Go code|Inspect/ })).toHaveCount(0);
    }

    await (presentation ? actionButton(page, 'heal') : consoles.getByRole('button', { name: 'Heal' })).click();
    await advanceBy(page, 1_000);
    await expect(headline(page)).toHaveAttribute('data-why', 'overwrites');
    await expect.poll(() => lastAnnouncement(page)).toContain(await smallLine(page).innerText());
    await advanceUntil(page, allAgree, { within: 5 * SECOND });
    for (const member of [1, 2, 3, 4, 5]) await expect(memberState(page, member)).toHaveAttribute('data-value', 'yellow');

    if (!presentation) return;
    await test.step('the offer to send a late write earlier is in view, and covers no line', async () => {
      await advanceBy(page, 2 * SECOND);
      const { leader: cutOff } = await leaderOf(page);
      await actionButton(page, 'split').click();
      await advanceBy(page, 4 * SECOND);
      await typeLine(page, `put color red --endpoints n${cutOff}:2379`);
      await advanceBy(page, 6 * SECOND);
      const offer = consoles.locator('[data-landmark="offer"]');
      await expect(offer).toBeInViewport({ ratio: 0.9 });
      const { y, height } = await boxOf(offer);
      const hint = await boxOf(page.getByRole('log').filter({ hasText: 'color red' }).locator('[data-landmark="hint"]'));
      expect(hint.y).toBeGreaterThan(y + height - 1);
    });
  });
