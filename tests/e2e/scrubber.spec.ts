/**
 * The scrubber under a mouse, fingers and keys.
 *
 * @covers src/ui/regions/timeline
 */
import { expect, type Locator } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { test } from './fixtures.ts';
import { advanceBy, boxOf, inPage, openUnseeded, ready, SECOND } from './helpers.ts';
import { openView, timeline } from './navigation.ts';
import { pointersOf } from './pointers.ts';

test('the scrubber names its markers, and a cancelled drag returns the playhead', async ({ page }) => {
  await openUnseeded(page);
  await advanceBy(page, 8 * SECOND);
  await inPage(page, (run) => {
    for (const member of [2, 1]) run.act({ type: 'crash', member });
  });
  await advanceBy(page, 1000);
  const { mouse, touch, secondTouch } = await pointersOf(page);
  const box = await boxOf(timeline(page));
  const at = (share: number) => ({ x: box.x + share * box.width, y: box.y + box.height / 2 });
  const label = at(0.85);
  const tooltip = page.getByRole('tooltip').filter({ hasText: 'crash n1, n2' });
  const playhead = () => inPage(page, (run) => run.playhead());

  await test.step('the mouse, a key and a tap each name a marker', async () => {
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await page.mouse.move(label.x, label.y);
    await expect(tooltip).toBeVisible();
    await page.mouse.move(0, 0);
    await expect(tooltip).toBeHidden();
    await timeline(page).press('ArrowDown');
    await expect(tooltip).toBeVisible();
    await timeline(page).press('End');
    await expect(tooltip).toBeHidden();
    await touch.down(label);
    await touch.up();
    await expect(tooltip).toBeVisible();
  });

  await test.step('a click on the strip below a label goes to its own time', async () => {
    const markerTime = await playhead();
    await page.mouse.click(label.x, box.y + box.height - 3);
    await expect.poll(playhead).toBeLessThan(markerTime);
  });

  await test.step('Esc and a second finger each cancel a drag', async () => {
    const origin = await playhead();
    for (const pointer of [mouse, touch]) {
      await pointer.down(at(0.7));
      await pointer.move(at(0.3));
      await expect.poll(playhead).toBeLessThan(origin / 2);
      await (pointer === mouse ? page.keyboard.press('Escape') : secondTouch.down(at(0.6)));
      await pointer.move(at(0.2));
      await pointer.up();
      await expect.poll(playhead).toBe(origin);
    }
    await secondTouch.up();
  });

  await test.step('a reload keeps the zoom of the scrubber and of the Timeline view', async () => {
    await openView(page, 'timeline');
    const sliders = [timeline(page), page.getByRole('slider', { name: ENGLISH.timeline.playhead })];
    /** The time between two points of a slider. */
    const distanceOn = async (slider: Locator): Promise<number> => {
      const { width, height } = await boxOf(slider);
      await slider.click({ position: { x: 0.5 * width, y: height - 3 } });
      const later = await playhead();
      await slider.click({ position: { x: 0.4 * width, y: height - 3 } });
      await expect.poll(playhead).toBeLessThan(later);
      return later - (await playhead());
    };
    for (const slider of sliders) {
      await slider.hover();
      await page.mouse.wheel(0, -2_000);
    }
    await ready(page);
    await page.reload();
    await ready(page);
    for (const slider of sliders) expect.soft(await distanceOn(slider)).toBeLessThan(SECOND / 5);
  });
});
