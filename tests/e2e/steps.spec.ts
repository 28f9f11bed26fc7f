/**
 * A step's lines and marks on the whole page.
 *
 * @covers src/ui/regions/headline
 * @covers src/ui/regions/log
 */
import { expect, type Page } from '@playwright/test';
import { lastAnnouncement } from './announcements.ts';
import { test } from './fixtures.ts';
import { headline, largeLine, smallLine } from './headline.ts';
import { advanceBy, inPage, logCell, openUnseeded, ready, SECOND, stageMember } from './helpers.ts';
import { actionButton } from './navigation.ts';
import { findTextDefects } from './textDefects.ts';

async function stepTo(page: Page, rule: string): Promise<void> {
  await expect(async () => {
    await inPage(page, (run) => run.goToStep('next'));
    expect(await inPage(page, (run) => run.state().step?.decided[0]?.use.rule)).toBe(rule);
  }).toPass({ intervals: [0] });
  await expect(headline(page)).toHaveAttribute('data-step', rule);
}

test('a commit has its own lines, is marked in both kinds of log, and is still there after a reload', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openUnseeded(page);
  await advanceBy(page, 6 * SECOND);
  await actionButton(page, 'put').click();
  await stepTo(page, 'leaderCommit');
  const { leader, index } = await inPage(page, (run) => {
    const { members, highestCommitIndex } = run.frame();
    return { leader: members.findIndex(({ role }) => role === 'leader') + 1, index: highestCommitIndex };
  });
  const statement = `n${leader} commits entry ${index}.`;
  await expect(largeLine(page)).toHaveText(statement);
  await expect(logCell(page, leader, index)).toHaveAttribute('data-mentioned');
  await expect(page.locator('td[data-mentioned]')).toHaveCount(3);
  await expect(stageMember(page, leader).locator(`[data-marked-index="${index}"]`)).toBeAttached();
  await expect(page.locator(`[data-count="${index}"]`)).toBeInViewport({ ratio: 1 });
  const reason = await smallLine(page).innerText();
  await expect.poll(() => lastAnnouncement(page)).toBe(`${statement} ${reason}`);
  await expect.poll(() => page.evaluate(findTextDefects)).toEqual([]);

  await page.reload();
  await ready(page);
  await expect(largeLine(page)).toHaveText(statement);

  await test.step('the step of a phase in the past is there after a reload too', async () => {
    await page.locator('[data-phase="asked"]').click();
    await expect(headline(page)).toHaveAttribute('data-step', 'forwarding');
    await page.reload();
    await ready(page);
    await expect(headline(page)).toHaveAttribute('data-step', 'forwarding');
    await stepTo(page, 'appendNew');
    await page.reload();
    await ready(page);
    await expect(headline(page)).toHaveAttribute('data-step', 'appendNew');
    await stepTo(page, 'leaderCommit');
  });

  await headline(page).getByRole('button', { name: 'Why?' }).click();
  await expect(page.locator('section[data-panel="inspector"]').getByRole('heading', { name: /^Why .* committed/ })).toBeVisible();

  await test.step('a reload adds no step if the user has dismissed it', async () => {
    await page.getByRole('button', { name: 'View', exact: true }).click();
    await page.getByRole('menuitem', { name: /^Clear the screen/ }).click();
    await expect(headline(page)).not.toHaveAttribute('data-step');
    await page.reload();
    await ready(page);
    // The historian answers in order, so a step that the page has asked for would come first.
    await inPage(page, (run) => run.query('digests', run.live()));
    expect(await inPage(page, (run) => run.state().step)).toBeUndefined();
  });
});
