/**
 * Playback: pausing, stepping and seeking. In the past, later console lines are hidden.
 *
 * @covers src/ui/regions/topbar
 * @covers src/ui/regions/timeline
 * @covers src/ui/core/run
 */
import { expect } from '@playwright/test';
import { lastAnnouncement } from './announcements.ts';
import { test } from './fixtures.ts';
import { advanceBy, consoleLines, inPage, openPage, prompt, runLine, SECOND } from './helpers.ts';
import { backToLiveButton, timeline } from './navigation.ts';

test.use({ reducedMotion: 'no-preference' });

test('steps go forward to decisions and rows, and back; a paused page paints nothing', async ({ page }) => {
  await openPage(page);
  // The steps come first, because they need a known start: the last example put is in flight.
  await advanceBy(page, 55_000);
  const clock = page.locator('[data-clock]');
  const pausedAt = '00:04.155';
  await expect(clock).toHaveText(pausedAt);
  const start = await inPage(page, (run) => run.live());
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect.poll(() => inPage(page, (run) => run.live())).toBeGreaterThan(start);
  await inPage(page, (run) => run.whenIdle());
  const decided = await inPage(page, (run) => run.playhead());
  await expect(clock).not.toHaveText(pausedAt);

  const caption = page.locator('[data-step] h2');
  await test.step('the large line says what the step does, and is announced', async () => {
    await expect(caption).toHaveText(/^Leader n4 appends entry 15: put /);
    await expect.poll(() => lastAnnouncement(page)).toContain(await caption.innerText());
  });

  await page.locator('body').press('Shift+ArrowRight');
  await expect.poll(() => inPage(page, (run) => run.live())).toBeGreaterThan(decided);
  await inPage(page, (run) => run.whenIdle());
  const row = await inPage(page, (run) => run.live());
  await page.locator('body').press('ArrowRight');
  await expect.poll(() => inPage(page, (run) => run.live())).toBeGreaterThan(row);
  await inPage(page, (run) => run.whenIdle());
  const decision = await inPage(page, (run) => run.live());

  // Each step back goes to an earlier decision, and stepping forward returns to the same times.
  await page.getByRole('button', { name: 'Previous step' }).click();
  await inPage(page, (run) => run.whenIdle());
  const back = await inPage(page, (run) => ({ at: run.playhead(), atLive: run.state().atLive, live: run.live() }));
  expect(back.atLive).toBe(false);
  expect(back.at).toBeLessThan(decision);
  expect(back.live).toBe(decision);
  await page.locator('body').press('ArrowLeft');
  await inPage(page, (run) => run.whenIdle());
  const further = await inPage(page, (run) => run.playhead());
  expect(further).toBeLessThan(back.at);
  await page.locator('body').press('ArrowRight');
  await inPage(page, (run) => run.whenIdle());
  expect(await inPage(page, (run) => run.playhead())).toBe(back.at);
  await page.locator('body').press('l');
  expect(await inPage(page, (run) => run.state().atLive)).toBe(true);

  await page.getByRole('group', { name: 'Playback' }).getByRole('button', { name: 'Play' }).click();
  await expect.poll(() => inPage(page, (run) => run.state().playing)).toBe(true);
  await expect(caption).toHaveCount(0);
  const before = await page.evaluate(() => window.etcdscope?.paints() ?? 0);
  await expect.poll(() => page.evaluate(() => window.etcdscope?.paints() ?? 0)).toBeGreaterThan(before);
  await page.getByRole('button', { name: 'Pause' }).click();
  await inPage(page, (run) => run.whenIdle());
  // The frame loop lingers briefly; then a hundred browser frames pass without a paint.
  await expect.poll(() => framesWithoutPaint(page.evaluate(framesAndPaints))).toBe(true);
});

test('seeking and scripting', async ({ page }) => {
  await openPage(page);

  await test.step('in the past later lines are hidden, and seeking changes nothing', async () => {
    expect(await runLine(page, 'put color green')).toEqual(['OK']);
    const between = await inPage(page, (run) => run.live());
    await advanceBy(page, SECOND);
    expect(await runLine(page, 'get color')).toEqual(['color', 'green']);
    const texts = async () => (await consoleLines(page)).filter(({ kind }) => kind !== 'hint').map(({ text }) => text);
    expect(await texts()).toEqual(['n1 $ put color green', 'OK', 'n1 $ get color', 'color', 'green']);

    const slider = timeline(page);
    await slider.focus();
    await slider.press('PageUp');
    await expect.poll(() => inPage(page, (run) => run.playhead())).toBeLessThan(between + SECOND);
    await expect.poll(texts).toEqual(['n1 $ put color green', 'OK']);

    await expect(prompt(page)).toHaveAttribute('placeholder', 'A command entered here starts a new branch.');
    const journal = await inPage(page, (run) => run.journal().length);
    // A script's action is rejected while the playhead is in the past.
    expect(await inPage(page, (run) => run.act({ type: 'crash', member: 1 }))).toBe(false);

    await slider.press('Home');
    await expect(slider).toHaveAttribute('aria-valuenow', '0');
    await expect.poll(texts).toEqual([]);
    await backToLiveButton(page).click();
    await expect.poll(texts).toEqual(['n1 $ put color green', 'OK', 'n1 $ get color', 'color', 'green']);
    await advanceBy(page, SECOND);
    expect(await inPage(page, (run) => run.journal().length)).toBe(journal);
  });

  await test.step('a run that a script has just opened accepts actions and advances at once', async () => {
    const seen = await page.evaluate(async () => {
      const run = window.etcdscope?.open({ scenario: { members: 3, seed: 7 }, openAt: 3_000_000 });
      run?.act({ type: 'crash', member: 1 });
      await run?.advanceTo(6_000_000);
      return { live: run?.live(), phase: run?.state().phase, health: run?.frame().members.map((member) => member.health) };
    });
    expect(seen).toEqual({ live: 6_000_000, phase: 'ready', health: ['stopped', 'up', 'up'] });
  });
});

interface Count {
  readonly frames: number;
  readonly paints: number;
}

/** Counts the paints during a hundred browser frames. */
async function framesAndPaints(): Promise<Count> {
  const before = window.etcdscope?.paints() ?? 0;
  for (let frame = 0; frame < 100; frame++) await new Promise((resolve) => requestAnimationFrame(resolve));
  return { frames: 100, paints: (window.etcdscope?.paints() ?? 0) - before };
}

async function framesWithoutPaint(count: Promise<Count>): Promise<boolean> {
  const { frames, paints } = await count;
  return frames === 100 && paints === 0;
}
