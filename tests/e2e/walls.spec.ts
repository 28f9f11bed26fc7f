/**
 * Choosing the sides of a partition: by moving members, by a loop, and by dragging the wall.
 *
 * @covers src/ui/regions/stage/walls
 */
import { expect, type Page } from '@playwright/test';
import { centreOf, corners, type Point } from '../../src/ui/regions/stage/geometry/primitives.ts';
import { announcementsOf } from './announcements.ts';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntilAnswered, boxOf, inPage, openPage, prompt, ready, stageMember } from './helpers.ts';
import { actionButton, memberMenu, undoButton } from './navigation.ts';
import { pointersOf } from './pointers.ts';
import { inspectRing } from './ringChecks.ts';

test.use({ reducedMotion: 'no-preference' });

async function dragLabel(page: Page, offset: { readonly x: number; readonly y: number }): Promise<void> {
  // A moved wall briefly fades out at its old position.
  const label = page.locator('[data-wall] [role="button"]');
  await expect(label).toHaveCount(1);
  const box = await label.boundingBox();
  if (box === null) throw new Error('the wall has no label');
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + Math.sign(offset.x) * 10, y + Math.sign(offset.y) * 10);
  await expect(page.locator('[data-drawing="true"]')).toBeVisible();
  await page.mouse.move(x + offset.x, y + offset.y, { steps: 3 });
  await page.mouse.up();
  await advanceBy(page, 1_000);
}

async function splitOnce(page: Page): Promise<void> {
  const split = actionButton(page, 'split');
  await split.click();
  await advanceBy(page, 1_000);
}

async function openSplit(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openPage(page);
  await advanceUntilAnswered(page);
  await splitOnce(page);
}

const islands = (page: Page) =>
  page.locator('li[data-island]').evaluateAll((all) => all.map((one) => one.getAttribute('data-members')));

test('choosing the sides', async ({ page }) => {
  await openSplit(page);

  await test.step('members change sides by button, keyboard and drag, and one Undo moves them all back', async () => {
    const move = (member: number) => page.getByRole('button', { name: `Move n${member} to the other side` });
    await expect(page.getByText('Move a member with ⇄, or draw a line.')).toBeVisible();
    await expect.poll(() => islands(page)).toEqual(['1 2 3', '4 5']);
    await move(3).click();
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('ArrowRight');
    await expect(move(2)).toBeFocused();
    await page.keyboard.press('Enter');
    await expect.poll(() => islands(page)).toEqual(['1', '2 3 4 5']);
    await undoButton(page).click();
    await expect.poll(() => islands(page)).toEqual(['1 2 3', '4 5']);

    await stageMember(page, 2).hover();
    await page.mouse.down();
    await stageMember(page, 4).hover();
    await page.mouse.up();
    await expect.poll(() => islands(page)).toEqual(['1 3', '2 4 5']);
    await expect(page.getByRole('menu')).toHaveCount(0);
    // Turning to the console ends the series.
    await prompt(page).focus();
    await expect.poll(() => inspectRing(page)).toMatchObject({ walls: 1, shadings: 1, letters: '', problems: [] });
    await expect(move(1)).toHaveCSS('opacity', '0');
    await stageMember(page, 1).hover();
    await expect(move(1)).toHaveCSS('opacity', '1');
    await page.locator('[data-wall] [role="button"]').press('Enter');
    await advanceBy(page, 1_000);
    await expect(page.locator('[data-wall]')).toHaveCount(0);
  });

  await test.step('a wall is dragged elsewhere, back by Undo, and away', async () => {
    await splitOnce(page);
    await expect.poll(() => islands(page)).toHaveLength(2);
    const before = await islands(page);
    const original = await inPage(page, (run) => run.frame().walls.map(({ id, line }) => ({ id, line })));

    // Drag it into the majority, so that it separates other members.
    const { centres } = await inspectRing(page);
    const [minority = [], majority = []] = before.map((members) => members?.split(' ') ?? []).sort((a, b) => a.length - b.length);
    const mean = (members: readonly string[], axis: 0 | 1) =>
      members.reduce((sum, member) => sum + (centres[Number(member) - 1]?.[axis] ?? 0), 0) / members.length;
    const x = mean(majority, 0) - mean(minority, 0);
    const y = mean(majority, 1) - mean(minority, 1);
    await dragLabel(page, { x: 0.7 * x, y: 0.7 * y });
    await expect(page.locator('[data-wall]')).toHaveCount(1);
    await expect.poll(() => islands(page)).not.toEqual(before);
    expect(await islands(page)).toHaveLength(2);
    await expect.poll(() => announcementsOf(page)).toContain('Partition moved');

    await undoButton(page).click();
    await advanceBy(page, 1_000);
    await expect.poll(() => islands(page)).toEqual(before);
    expect(await inPage(page, (run) => run.frame().walls.map(({ id, line }) => ({ id, line })))).toEqual(original);

    await dragLabel(page, { x: -0.8 * x, y: -0.8 * y });
    await expect(page.locator('[data-wall]')).toHaveCount(0);
    await expect.poll(() => islands(page)).toHaveLength(0); // islands are listed only during a partition

    // A press that leaves the stage in one move, and is released there, leaves no drag behind.
    await page.mouse.move(40, 500);
    await page.mouse.down();
    await page.mouse.move(40, 20);
    await page.mouse.up();
    await page.mouse.move(300, 500, { steps: 3 });
    await ready(page);
    await expect(page.locator('[data-drawing="true"]')).toHaveCount(0);

    // A click on the label still removes the wall.
    await splitOnce(page);
    await expect(page.locator('[data-wall]')).toHaveCount(1);
    await page.locator('[data-wall] [role="button"]').click();
    await advanceBy(page, 1_000);
    await expect(page.locator('[data-wall]')).toHaveCount(0);
  });
});

for (const pointer of ['mouse', 'touch'] as const)
  test(`by ${pointer}, a drag and a loop cut members off with one row and one Undo, and a sloppy click opens the menu`, async ({
    page,
  }) => {
    await page.setViewportSize(pointer === 'mouse' ? { width: 1366, height: 657 } : { width: 1024, height: 768 });
    await openPage(page);
    await advanceUntilAnswered(page);
    const { down, move, up } = (await pointersOf(page))[pointer];
    async function drag([start = { x: 0, y: 0 }, ...rest]: readonly Point[], previewedLinkCount: number) {
      await down(start);
      for (const point of rest) await move(point);
      await expect(page.locator('[data-would-cut="true"]')).toHaveCount(previewedLinkCount);
      await expect(page.locator('[data-draft-wall]')).toHaveCount(Math.sign(previewedLinkCount));
      await up();
    }
    const placeOf = async (member: number) =>
      centreOf(await boxOf(stageMember(page, member).getByText(`n${member}`, { exact: true })));
    const actionRows = page.locator('[data-row="action"]');

    const left = await placeOf(5);
    await drag([left, { ...left, x: left.x - 20 }], 0);
    await expect(memberMenu(page, 5)).toBeVisible();
    await page.keyboard.press('Escape');

    await drag(
      [0, 30, 60].map((distance) => ({ ...left, x: left.x - distance })),
      4,
    );
    await advanceBy(page, 10_000);
    await expect.poll(() => islands(page)).toEqual(['1 2 3 4', '5']);
    await expect(actionRows).toHaveCount(1);

    const top = await placeOf(1);
    const right = await placeOf(2);
    await drag(
      corners({ x: top.x - 75, y: top.y - 40, width: right.x - top.x + 120, height: right.y - top.y + 90 }).concat({
        x: top.x - 75,
        y: top.y,
      }),
      4,
    );
    await advanceBy(page, 10_000);
    await expect.poll(() => islands(page)).toEqual(['1 2', '3 4', '5']);
    await expect.poll(() => inspectRing(page)).toMatchObject({ walls: 2, shadings: 3, letters: '', problems: [] });
    await expect(actionRows).toHaveCount(2);

    await drag([await placeOf(2), await placeOf(3)], 1);
    await advanceBy(page, 10_000);
    await expect.poll(() => islands(page)).toEqual(['1', '2 3 4', '5']);
    await expect(actionRows).toHaveCount(3);
    expect(await inPage(page, (run) => run.timeline().events.at(-1)?.action?.is)).toBe('split');
    await undoButton(page).click();
    await expect.poll(() => islands(page)).toEqual(['1 2', '3 4', '5']);
    await undoButton(page).click();
    await expect.poll(() => islands(page)).toEqual(['1 2 3 4', '5']);
  });
