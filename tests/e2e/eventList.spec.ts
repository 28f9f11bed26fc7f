/**
 * The event list: following the playhead, filtering, and inspecting by keyboard.
 *
 * @covers src/ui/regions/events
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, inPage, openPage, SECOND } from './helpers.ts';
import { openView } from './navigation.ts';

test('the event list follows the playhead, filters, and inspects by keyboard', async ({ page }) => {
  await openPage(page);
  await advanceBy(page, SECOND);
  await openView(page, 'events');
  const list = page.getByRole('listbox', { name: 'Events' });
  const current = list.locator('[aria-current]');
  await expect(current).toBeInViewport();
  await expect(current).toContainText('00:04.');

  await list.press('Home');
  await expect(list.getByRole('option', { selected: true })).toHaveAttribute('aria-posinset', '1');
  await expect(list.getByRole('option', { selected: true })).toBeInViewport();
  const back = page.getByRole('button', { name: 'Back to the playhead' });
  const listBottom = await list.evaluate((element) => element.getBoundingClientRect().bottom);
  expect((await back.boundingBox())?.y, 'the button covers no row').toBeGreaterThanOrEqual(listBottom);
  await back.click();
  await expect(current).toBeInViewport();

  await test.step('only the rows near the viewport are rendered, wherever the user scrolls', async () => {
    const count = Number(await current.getAttribute('aria-setsize'));
    await list.evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    const positionInMiddle = (): Promise<number> =>
      list.evaluate((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return Number(document.elementFromPoint(x + width / 2, y + height / 2)?.getAttribute('aria-posinset'));
      });
    await expect.poll(async () => Math.round((10 * (await positionInMiddle())) / count)).toBe(5);
    expect(await list.getByRole('option').count()).toBeLessThan(count / 2);
    await back.click();
    await expect(current).toBeInViewport();
  });

  await page.getByRole('searchbox', { name: 'Find in the events' }).fill('becomes the leader');
  await expect(list.getByRole('option')).toHaveText([/n\d becomes the leader in term 2\./]);
  await list.press('Shift+Enter');
  expect(await inPage(page, (run) => run.playhead())).toBeLessThan(3 * SECOND);
  await list.press('Enter');
  await expect(page.getByRole('region', { name: 'Inspector', exact: true })).toContainText(/leader/i);
});
