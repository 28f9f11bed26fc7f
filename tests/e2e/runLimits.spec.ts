/**
 * Long runs on the page: one beyond an hour opens and reloads, and the row budget refuses a file or stops a run.
 *
 * @covers src/ui/persistence/importExport
 * @covers src/ui/app/files
 */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { drop, inPage, openUnseeded, pauseWhenReady, SECOND } from './helpers.ts';

const fileOf = (fields: object) => Buffer.from(JSON.stringify({ format: 'etcdscope run 2', ...fields }));

test('a run beyond an hour opens, and the row budget refuses a file or pauses the run', async ({ page }) => {
  await openUnseeded(page);

  await test.step('beyond an hour, by file and by reload', async () => {
    await drop(page, 'long.json', fileOf({ scenario: { members: 1 }, journal: [{ at: 5, stop: 1 }], end: 3_601 }));
    await page.waitForFunction((end) => window.etcdscope?.run().live() === end, 3_601 * SECOND);
    await pauseWhenReady(page);
    await page.reload();
    await pauseWhenReady(page);
    const opened = await inPage(page, async (run) => {
      await run.verifyReplay();
      return [run.live(), run.state().replayCheck];
    });
    expect(opened).toEqual([3_601 * SECOND, 'same']);
  });

  await test.step('a file far above the budget is refused', async () => {
    await drop(page, 'day.json', fileOf({ journal: [{ at: 1, workload: 100 }], end: 86_400 }));
    await expect(page.getByText('the limit is 10,000,000 trace rows')).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('a workload pauses at the budget, and its past can be shown', async () => {
    await page.evaluate(() => {
      const action = { type: 'workload', rate: 100, reads: 50, keys: 10 } as const;
      window.etcdscope?.open({ journal: [{ at: 2_000_000, order: 0, action }], openAt: 2_500_000, maxRows: 3_000 }).setSpeed(10);
    });
    const alert = page.getByRole('alert').getByText('the limit is 3,000 trace rows');
    await expect(alert).toBeVisible();
    expect(await inPage(page, (run) => run.state().playing)).toBe(false);
    await inPage(page, (run) => run.seek(1_000_000));
    await expect(alert).toBeHidden();
  });
});
