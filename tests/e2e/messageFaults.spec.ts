/**
 * Dropping messages from the inspector, and staging a question while paused.
 *
 * @covers src/ui/regions/panels/inspector/message
 * @covers src/ui/regions/topbar
 */
import { expect } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import { MESSAGE_CODE, ROW_KIND } from '../../src/sim/index.ts';
import { test } from './fixtures.ts';
import { expectHeadline, largeLine } from './headline.ts';
import {
  advanceBy,
  advanceUntil,
  allAgree,
  inPage,
  leaderOf,
  memberState,
  openPage,
  prompt,
  typeLine,
  whileFastForwarding,
} from './helpers.ts';
import { actionButton, openView } from './navigation.ts';

test('one AppendEntries is dropped in the past, and the leader repairs the log', async ({ page }) => {
  await openPage(page);
  const { leader } = await leaderOf(page);
  await typeLine(page, 'put lost 1');
  await advanceUntil(page, (run) => run.frame().flights.some(({ kind }) => kind === 'append'), { stride: 4_000 });
  const { id, to } = await inPage(page, async (run) => {
    const inFlightAt = run.live();
    const flight = run.frame().flights.find(({ kind }) => kind === 'append');
    // The run gets ahead, so that the message has long arrived there.
    await run.advanceTo(inFlightAt + 200_000);
    run.seek(inFlightAt);
    return { id: flight?.id ?? 0, to: flight?.to ?? 0 };
  });
  await openView(page, 'inspector');
  await page.getByRole('button', { name: new RegExp(`^n${leader} → n${to} · AppendEntries`) }).click();
  await page.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(page.locator('[data-fate="lost"]')).toBeVisible();
  expect(await inPage(page, (run) => run.state()), 'the branch is paused too').toMatchObject({
    playing: false,
    waiting: [{ type: 'dropMessage', message: 'MsgApp', id }],
  });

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
  await page.getByRole('button', { name: /^Why .* lost\?/ }).click();
  await expect(page.getByText(/The fault injected at .* dropped it/)).toBeVisible();

  await test.step('only one follower gets the next entry, and the faults show at once', async () => {
    await typeLine(page, 'put only 1');
    await advanceUntil(page, (run) => run.frame().flights.some(({ kind }) => kind === 'append'), { stride: 4_000 });
    await page.getByRole('button', { name: 'Overview' }).click();
    await page.getByRole('button', { name: new RegExp(`^n${leader} → n${to} · AppendEntries`) }).click();
    await page.getByRole('button', { name: 'Deliver only this one' }).click();
    await expectHeadline(page, 'dropped', 'MsgApp', `n${leader}`);
    await actionButton(page, 'stopLeader').click();
    await expect(largeLine(page)).toHaveText(
      ENGLISH.headline.leaderStatus({ type: 'noLeader', stopped: `n${leader}`, isPaused: false }),
    );
    await expect(memberState(page, leader)).toHaveAttribute('data-health', 'stopped');
    await advanceBy(page, 50_000);
    const ends = await inPage(page, (run) => run.frame().members.map(({ health, log }) => (health === 'up' ? log.end : 0)));
    expect(ends.flatMap((end, i) => (end === Math.max(...ends) ? i + 1 : []))).toEqual([to]);
  });

  await test.step('Again goes back before the faults and returns, and Space at the empty prompt plays', async () => {
    const live = await inPage(page, (run) => run.live());
    const earliest = await page.evaluate(() => {
      document.querySelector<HTMLElement>('[data-action="again"]')?.click();
      return window.etcdscope?.run().playhead();
    });
    expect(earliest).toBeLessThan(live - 50_000);
    const playback = () => inPage(page, (run) => [run.state().playing, run.playhead()]);
    await whileFastForwarding(page, () => expect.poll(playback).toEqual([false, live]));
    await prompt(page).press('Space');
    await expect.poll(() => inPage(page, (run) => run.state().playing)).toBe(true);
    await expect(prompt(page)).toHaveValue('');
  });
});
