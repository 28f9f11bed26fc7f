/** Dropping a single message from the inspector. */
import { expect } from '@playwright/test';
import { MESSAGE_CODE, ROW_KIND } from '../../src/sim/index.ts';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntil, allAgree, inPage, leaderOf, openPage, typeLine } from './helpers.ts';
import { chooseMenuItem } from './navigation.ts';

test('one AppendEntries is dropped in the past, and the leader repairs the log', async ({ page }) => {
  await openPage(page);
  const { leader } = await leaderOf(page);
  await typeLine(page, 'put lost 1');
  await advanceUntil(page, (run) => run.frame().flights.some(({ kind }) => kind === 'append'), { stride: 4_000 });
  const { id, to } = await inPage(page, async (run) => {
    const [inFlightAt, flight] = [run.live(), run.frame().flights.find(({ kind }) => kind === 'append')];
    // The run gets ahead, so that the message has long arrived there.
    await run.advanceTo(inFlightAt + 200_000);
    run.seek(inFlightAt);
    return { id: flight?.id ?? 0, to: flight?.to ?? 0 };
  });
  await chooseMenuItem(page, 'panels', 'inspector');
  await page.getByRole('button', { name: new RegExp(`^n${leader} → n${to} · AppendEntries`) }).click();
  await page.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(page.locator('[data-fate="lost"]')).toBeVisible();
  await inPage(page, (run) => run.pause());
  expect(await inPage(page, (run) => run.journal().at(-1)?.action)).toMatchObject({ type: 'dropMessage', message: 'MsgApp', id });

  // The branch has played for an unknown time, so the rejection is looked up in the trace.
  await advanceBy(page, 300_000);
  const rejecters = await inPage(
    page,
    (run, [send, reject]) =>
      // The newest rows are not compressed.
      run
        .recording()
        .batches.flatMap((rows) =>
          'p' in rows ? [...rows.a].filter((_, i) => rows.kind[i] === send && rows.p[i] === reject) : [],
        ),
    [ROW_KIND.send, MESSAGE_CODE.reject],
  );
  expect([...new Set(rejecters)]).toEqual([to]);
  expect(await inPage(page, allAgree)).toBe(true);
  await expect(page.getByText(/The fault injected at .* dropped it/)).toBeVisible();
});
