/**
 * Drags with two fingers, a pen and Esc.
 *
 * @covers src/ui/core/pointer/drag.ts
 * @covers src/ui/regions/stage/walls
 * @covers src/ui/regions/timeline
 * @covers src/ui/components/ResizeHandle.tsx
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { centreOf, meanOf, type Point } from '../../src/ui/regions/stage/geometry/primitives.ts';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntil, advanceUntilAnswered, boxOf, inPage, openPage, stageMember } from './helpers.ts';
import { divider, openView, undoButton, viewContent } from './navigation.ts';
import { pointersOf } from './pointers.ts';
import { disableLongPress } from './realTime.ts';

const placeOf = async (locator: Locator) => centreOf(await boxOf(locator));
const beside = ({ x, y }: Point, right: number, down = 0) => ({ x: x + right, y: y + down });

/** Checks which links are cut, and undoes that. */
async function expectCut(page: Page, expected: readonly string[]): Promise<void> {
  const cut = page.locator('[data-link]:not([data-cut="none"])');
  await expect(page.locator('[data-drawing="true"]')).toHaveCount(0);
  await advanceBy(page, 1);
  await expect.poll(() => cut.evaluateAll((all) => all.map((link) => link.getAttribute('data-link')).sort())).toEqual(expected);
  await expect(page.getByRole('menu')).toHaveCount(0);
  if (expected.length > 0) await undoButton(page).click();
  await advanceBy(page, 1);
  await expect(cut).toHaveCount(0);
}

test('a drag follows only its own pointer, and can be cancelled', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPage(page);
  await advanceUntilAnswered(page);
  // A tap near a message would inspect it.
  await advanceUntil(page, (run) => run.frame().flights.length === 0);
  const { mouse, pen, touch, secondTouch, cancelTouches } = await pointersOf(page);
  const placeOfMember = (member: number) => placeOf(stageMember(page, member).getByText(`n${member}`, { exact: true }));
  const middle = meanOf(await Promise.all([1, 2, 3, 4, 5].map(placeOfMember)));
  const n2 = await placeOfMember(2);
  const link = await placeOf(page.locator('[data-link="3-4"]'));
  const linksOfN2 = ['1-2', '2-3', '2-4', '2-5'];
  async function pullN2(pointer: typeof mouse): Promise<void> {
    await pointer.down(n2);
    await pointer.move(beside(n2, 40));
    await pointer.move(beside(n2, 80));
    await expect(page.locator('[data-would-cut="true"]')).toHaveCount(4);
  }

  await test.step('a touch that rests on a link opens its menu', async () => {
    await touch.down(link);
    await expect(page.getByRole('menu')).toBeVisible();
    await touch.up();
    await page.keyboard.press('Escape');
    await expectCut(page, []);
  });

  await test.step('so does a pen, also on the controls that its hovering has shown', async () => {
    for (const target of ['[data-link="3-4"]', '[data-offer="3-4"] [data-more]']) {
      await pen.move(link);
      await pen.down(await placeOf(page.locator(target)));
      await expect(page.getByRole('menu')).toBeVisible();
      await pen.up();
      await page.keyboard.press('Escape');
      await expectCut(page, []);
    }
  });

  await disableLongPress(page);

  await test.step('a pinch cuts nothing', async () => {
    await touch.down(beside(middle, -10));
    await secondTouch.down(beside(middle, 10));
    await touch.move(beside(middle, -120));
    await secondTouch.move(beside(middle, 120));
    await touch.up();
    await secondTouch.up();
    await expectCut(page, []);
  });

  await test.step('a second finger outside the stage, a cancelled touch and Esc each end a drag', async () => {
    await pullN2(touch);
    await secondTouch.down({ x: 1200, y: 300 });
    await secondTouch.up();
    await touch.up();
    await expectCut(page, []);

    await pullN2(touch);
    await cancelTouches();
    await expectCut(page, []);

    await pullN2(mouse);
    await page.keyboard.press('Escape');
    await mouse.up();
    await expectCut(page, []);
  });

  await test.step('a palm does not disturb a pen, whichever lands first', async () => {
    await pullN2(pen);
    await touch.down(link);
    await touch.up();
    await touch.down(middle);
    await touch.move(beside(middle, -120));
    await pen.up();
    await touch.up();
    await expectCut(page, linksOfN2);

    await touch.down(middle);
    await touch.move(beside(middle, -120));
    await pullN2(pen);
    await touch.up();
    await pen.up();
    await expectCut(page, linksOfN2);
  });

  await test.step('a tap on a link may slip', async () => {
    for (const pointer of [touch, pen, mouse]) {
      await pointer.down(beside(link, -25));
      await pointer.move(beside(link, -25, 9));
      await pointer.up();
      await expectCut(page, ['3-4']);
    }
  });

  await test.step('a finger pans the log, and Esc returns its scrollbar', async () => {
    const log = page.locator('[data-region="log"]');
    // The start-up entries do not fit once they are opened.
    await log.getByRole('button', { name: 'start-up' }).first().click();
    const firstIndex = async () => Number(await log.getAttribute('data-first'));
    await expect.poll(firstIndex).toBe(1);
    const cells = await placeOf(log.getByRole('grid'));
    await touch.down(cells);
    await touch.move(beside(cells, -150));
    await touch.up();
    await expect.poll(firstIndex).toBeGreaterThan(1);

    const panned = await firstIndex();
    const track = await placeOf(page.getByRole('slider', { name: 'Scroll through the log' }));
    await mouse.down(track);
    await mouse.move(beside(track, -200));
    await expect.poll(firstIndex).toBeLessThan(panned);
    await page.keyboard.press('Escape');
    await mouse.up();
    await expect.poll(firstIndex).toBe(panned);
  });

  await test.step('Esc returns a divider, and leaves the focused panel open', async () => {
    await openView(page, 'inspector');
    const edge = divider(page, 'column');
    const start = await placeOf(edge);
    await mouse.down(start);
    await mouse.move(beside(start, -60));
    await expect.poll(() => placeOf(edge)).not.toEqual(start);
    await viewContent(page, 'inspector').press('Escape');
    await mouse.move(beside(start, -80));
    await mouse.up();
    await expect.poll(() => placeOf(edge)).toEqual(start);
    await expect(viewContent(page, 'inspector')).toBeVisible();
  });

  await test.step('a drag on the axis of a diagram scrubs, and Esc or a pinch returns the playhead', async () => {
    const playhead = () => inPage(page, (run) => run.playhead());
    const isScrubbing = () => inPage(page, (run) => run.state().isScrubbing);
    const origin = await playhead();
    for (const view of ['history', 'sequence'] as const) {
      await openView(page, view);
      if (view === 'sequence') await page.getByRole('checkbox', { name: 'Details' }).check();
      const box = await boxOf(viewContent(page, view).locator('canvas').first());
      const axis = { x: centreOf(box).x, y: box.y + 4 };
      await expect(async () => {
        await page.mouse.move(axis.x, axis.y);
        expect(await page.locator('[data-over="axis"]').count()).toBe(1);
      }).toPass();
      for (const end of ['Esc', 'pinch', 'drop']) {
        await touch.down(axis);
        await touch.move(beside(axis, -60));
        await expect.poll(isScrubbing).toBe(true);
        if (end === 'Esc') await page.keyboard.press('Escape');
        if (end === 'pinch') {
          await secondTouch.down(beside(axis, 60));
          await secondTouch.move(beside(axis, 80));
          await secondTouch.up();
        }
        await touch.up();
        await expect.poll(isScrubbing).toBe(false);
        expect((await playhead()) === origin, `${view}, ${end}`).toBe(end !== 'drop');
      }
      await inPage(page, (run) => run.backToLive());
    }
  });

  await test.step('a pinch zooms a diagram', async () => {
    await openView(page, 'sequence');
    const box = await boxOf(viewContent(page, 'sequence').locator('canvas').first());
    const centre = centreOf(box);
    async function timeAt(right: number): Promise<number> {
      await page.mouse.click(centre.x + right, box.y + 4);
      return inPage(page, (run) => run.playhead());
    }
    const timeAcross = async () => (await timeAt(0)) - (await timeAt(-50));
    const before = await timeAcross();
    await touch.down(beside(centre, -20));
    await secondTouch.down(beside(centre, 20));
    await touch.move(beside(centre, -80));
    await secondTouch.move(beside(centre, 80));
    await touch.up();
    await secondTouch.up();
    await expect.poll(async () => before / (await timeAcross())).toBeCloseTo(4, 0);
  });
});
