// The first visit's banner, and links that name a lesson or scene.
import { expect } from '@playwright/test';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import { inPage, pauseWhenReady, storedKeys } from './helpers.ts';

test('a first visit offers a start, and links open a scene or lesson that a reload continues', MEMBER_WORKERS, async ({ page }) => {
  const welcome = page.getByRole('region', { name: 'Welcome' });
  const task = page.getByRole('region', { name: 'Scene task' });
  const isCrashed = () => inPage(page, (run) => run.journal().some(({ action }) => action.type === 'crash' && action.member === 4));
  await page.goto('./');
  await expect(welcome).toBeVisible();
  await expectMemberWorkers(page, 5);
  // The run plays by itself, in the workers.
  const started = await inPage(page, (run) => run.live());
  await expect.poll(() => inPage(page, (run) => run.live())).toBeGreaterThan(started);
  await welcome.getByRole('button', { name: 'Explore' }).click();
  await expect(welcome).toBeHidden();

  await page.goto('./?scene=TWOleaders');
  await expect(task).toContainText('two leaders');
  await expect(welcome).toBeHidden();
  await pauseWhenReady(page);
  await inPage(page, async (run) => {
    run.act({ type: 'crash', member: 4 });
    await run.advanceTo(run.live() + 1_000);
  });
  await expect.poll(() => storedKeys(page, 'etcdscope', 'places'), 'autosave has started').not.toEqual([]);
  await page.reload();
  await pauseWhenReady(page);
  await expect(task).toBeVisible();
  expect(await isCrashed()).toBe(true);

  await page.goto('./?lesson=L99');
  const unknown = page.getByRole('dialog', { name: 'There is no lesson “L99”' });
  await unknown.getByRole('button', { name: 'L05' }).click();
  await expect(page.locator('[data-lesson="L05"]')).toBeVisible();
  await expect(task).toBeHidden();
  expect(new URL(page.url()).search).toBe('');
  await page.locator('[data-action="backToMyRun"]').click();
  await expect(task).toBeVisible();
  await task.getByRole('button', { name: 'Hide the task' }).click();
  await expect(task).toBeHidden();
});
