/**
 * An earlier demo of a lecture can be reached from the scrubber and from the list, and then looks like the past.
 *
 * @covers src/ui/regions/timeline
 * @covers src/ui/regions/changes
 * @covers src/ui/regions/stage/PastFrame.tsx
 */
import { expect } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { test } from './fixtures.ts';
import { changeList } from './headline.ts';
import { advanceBy, advanceUntilAnswered, inPage, openPage, runLine, SECOND } from './helpers.ts';
import { timeline } from './navigation.ts';

const { chrome, changes } = ENGLISH;

test('an earlier demo can be reached, and looks like the past', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page);
  await advanceUntilAnswered(page);
  for (const key of ['first', 'second', 'third']) {
    await runLine(page, `put ${key} 1`);
    await advanceBy(page, 50 * SECOND);
  }
  const [first = 0, second = 0, third = 0] = await inPage(page, (run) =>
    run
      .timeline()
      .events.slice(-3)
      .map(({ time }) => time),
  );
  const playhead = () => inPage(page, (run) => run.playhead());
  const frame = page.locator('[data-past-frame]');
  const slider = timeline(page);
  const box = (await slider.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  const y = box.y + box.height - 3;
  const places = () =>
    page
      .locator('[data-stage-member], [data-action="play"]')
      .evaluateAll((elements) => elements.map((element) => Math.round(element.getBoundingClientRect().x)));

  await test.step('the frame moves neither the members nor Play', async () => {
    await expect(frame).toHaveCount(0);
    const before = await places();
    await slider.press('PageUp');
    await expect(frame).toContainText(chrome.ago(SECOND));
    await expect(frame).toContainText(chrome.actingBranches);
    await expect(page.locator('[data-action="live"]')).toHaveText(chrome.backToLive);
    expect(await places()).toEqual(before);
  });

  await test.step('the arrow keys reach actions beyond both ends', async () => {
    for (const [key, time] of [
      ['ArrowDown', third],
      ['ArrowDown', second],
      ['ArrowUp', third],
    ] as const) {
      await slider.press(key);
      await expect(slider).toHaveAttribute('aria-valuenow', String(Math.round(time / 1_000)));
    }
    await frame.getByRole('button', { name: chrome.backToLive }).click();
    await expect(frame).toHaveCount(0);
  });

  await test.step('a press left of the span goes to just before the previous action', async () => {
    await page.mouse.click(box.x + 10, y);
    await expect.poll(playhead).toBe(third - 1);
  });

  await test.step('a drag that rests beyond the left end goes on to the start', async () => {
    await page.mouse.move(box.x + box.width / 2, y);
    await page.mouse.down();
    await page.mouse.move(box.x, y);
    await expect.poll(playhead).toBeLessThan(first);
    await page.mouse.up();
  });

  await test.step('the list goes to a later demo, and to an earlier one', async () => {
    const list = changeList(page);
    const row = (text: string) => list.getByRole('option').filter({ hasText: text });
    await list.getByRole('button', { name: changes.later }).click();
    await row('put third').click();
    await expect.poll(playhead).toBe(third);
    await page.mouse.move(0, 0);
    await expect(row('put third')).toBeInViewport({ ratio: 0.95 });
    await list.getByRole('button', { name: changes.earlier }).click();
    await expect(row('put second')).toBeInViewport();
    await row('put second').click();
    await expect.poll(playhead).toBe(second);
    await page.mouse.move(0, 0);
    await expect(row('put second')).toBeInViewport({ ratio: 0.95 });
  });
});
