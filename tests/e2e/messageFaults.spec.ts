/** Dropping a single message from the inspector. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceUntil, allAgree, inPage, leaderOf, openPage, typeLine } from './helpers.ts';

test('one AppendEntries is dropped in the past, and the leader repairs the log', async ({ page }) => {
  await openPage(page);
  const { leader } = await leaderOf(page);
  await typeLine(page, 'put lost 1');
  await advanceUntil(page, (run) => run.frame().flights.some(({ kind }) => kind === 'append'), { stride: 4_000 });
  const { id, to } = await inPage(page, async (run) => {
    const [seen, flight] = [run.live(), run.frame().flights.find(({ kind }) => kind === 'append')];
    // The run gets ahead, so that the message has long arrived there.
    await run.advanceTo(seen + 200_000);
    run.seek(seen);
    return { id: flight?.id ?? 0, to: flight?.to ?? 0 };
  });
  await page.locator('[data-region="rail"] [data-panel="inspector"]').click();
  await page.getByRole('button', { name: new RegExp(`^n${leader} → n${to} · AppendEntries`) }).click();
  await page.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(page.locator('[data-fate="lost"]')).toBeVisible();
  await inPage(page, (run) => run.pause());
  expect(await inPage(page, (run) => run.journal().at(-1)?.action)).toMatchObject({ type: 'dropMessage', message: 'MsgApp', id });

  await advanceUntil(
    page,
    (run, follower) => run.frame().flights.some(({ kind, from }) => kind === 'reject' && from === follower),
    {
      stride: 5_000,
      given: to,
    },
  );
  await advanceUntil(page, allAgree, { within: 500_000 });
  await expect(page.getByText(/The fault injected at .* dropped it/)).toBeVisible();
});
