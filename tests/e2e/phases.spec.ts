/**
 * The row of phases leads back through a put, an election and a repair, and fits its box.
 *
 * @covers src/ui/regions/headline
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, boxOf, inPage, openPage, openUnseeded, runLine, SECOND, typeLine } from './helpers.ts';
import { actionButton, backToLessonButton } from './navigation.ts';
import { findTextDefects } from './textDefects.ts';

const phase = (page: Page, name: string) => page.locator('[data-phases]').getByRole('button', { name });

test('a click or a key on a phase pauses there, also ahead of the playhead', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, { seed: 7, presentation: true });
  const headline = page.locator('[data-region="statement"]');
  const row = page.locator('[data-phases]');
  const stage = page.locator('[data-region="stage"]');
  await advanceBy(page, 6 * SECOND);
  await expect(row).toHaveCount(0);
  const stageBox = await boxOf(stage);
  await runLine(page, 'put color blue');
  await expect(row).toHaveAttribute('data-phases', 'done');
  const place = await boxOf(phase(page, 'Committed'));

  await phase(page, 'Replicate').click();
  await expect(headline).toHaveAttribute('data-step', 'appendNew');
  await expect(page.locator('[data-tally="3"] [data-filled="true"]')).toHaveCount(1);
  await test.step('done, current and coming steps differ in shape', async () => {
    const shapes = await row.locator('[data-phase]').evaluateAll((steps) =>
      steps.slice(0, 3).map((step) => {
        const [label, dot] = [...step.querySelectorAll('span')].map((part) => getComputedStyle(part).backgroundColor);
        const isFilled = (color: string | undefined) => color !== 'rgba(0, 0, 0, 0)';
        return { hasPill: isFilled(label), hasFullDot: isFilled(dot), line: getComputedStyle(step, '::after').borderTopStyle };
      }),
    );
    expect(shapes).toEqual([
      { hasPill: false, hasFullDot: true, line: 'solid' },
      { hasPill: true, hasFullDot: true, line: 'dotted' },
      { hasPill: false, hasFullDot: false, line: 'dotted' },
    ]);
  });
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(phase(page, 'Committed')).toHaveAttribute('aria-current', 'step');
  await expect(headline).toHaveAttribute('data-step', 'leaderCommit');
  await expect(page.locator('[data-tally="3"] [data-filled="true"]')).toHaveCount(3);
  expect([await boxOf(phase(page, 'Committed')), await boxOf(stage)]).toEqual([place, stageBox]);
  // Whether Back to live fits into the row depends on the font.
  await page.setViewportSize({ width: 1500, height: 720 });
  await phase(page, 'Back to live').click();
  await expect(row).toHaveAttribute('data-phases', 'done');

  await test.step('on a phone, the row takes the place of one line', async () => {
    await phase(page, 'Replicate').click();
    await expect(headline).toHaveAttribute('data-step', 'appendNew');
    await page.setViewportSize({ width: 390, height: 664 });
    await page.getByRole('button', { name: 'Done' }).click();
    await expect(headline.locator('p[data-mode]')).toHaveCount(0);
    await phase(page, 'Committed').click();
    await expect(headline.getByRole('heading')).toContainText('commits entry');
    await inPage(page, (run) => {
      run.setSpeed(1e-9);
      run.play();
    });
    await expect(headline.getByRole('heading')).toBeVisible();
    await expect(phase(page, 'Apply and reply')).toBeInViewport({ ratio: 1 });
    await inPage(page, (run) => {
      run.pause();
      run.backToLive();
    });
    await page.setViewportSize({ width: 1280, height: 720 });
  });

  await test.step('the election on the other side of a partition', async () => {
    await actionButton(page, 'split').click();
    await advanceBy(page, 4 * SECOND);
    for (const [name, rule] of [
      ['Timeout', 'followerTimeout'],
      ['Pre-vote', 'voteUpToDate'],
      ['Leader', 'winElection'],
    ] as const) {
      await phase(page, name).click();
      await expect(headline).toHaveAttribute('data-step', rule);
      await expect.poll(() => page.evaluate(findTextDefects)).toEqual([]);
    }
  });

  await test.step('the repair after a heal marks the compared cells', async () => {
    await inPage(page, (run) => run.backToLive());
    await actionButton(page, 'heal').click();
    await advanceBy(page, SECOND);
    await expect(row).toHaveAccessibleName(/Repair n\d/);
    await phase(page, 'Check').click();
    await expect(phase(page, 'Check')).toHaveAttribute('aria-current', 'step');
    await expect(page.locator('[data-region="log"] td[data-mentioned]')).not.toHaveCount(0);
    await phase(page, 'Append').click();
    await expect(headline).toHaveAttribute('data-step', 'appendNew');
    await expect.poll(() => page.evaluate(findTextDefects)).toEqual([]);
  });
});

test('after a timeout, the stuck phase leads back to the acknowledgements that the old leader had', async ({ page }) => {
  await openPage(page, { seed: 7 });
  await advanceBy(page, 6 * SECOND);
  await actionButton(page, 'split').click();
  await typeLine(page, 'put color blue --endpoints=n3:2379');
  await advanceBy(page, 7 * SECOND);
  await phase(page, 'Replicate').click();
  await expect(page.locator('[data-tally="3"] [data-filled="true"]')).toHaveCount(2);

  await test.step('a stuck first phase is a step like the others, with its mark in the place of its dot', async () => {
    await inPage(page, (run) => run.backToLive());
    await typeLine(page, 'put color red --endpoints=n3:2379');
    await advanceBy(page, 3 * SECOND);
    const mark = await boxOf(page.locator('[data-phases="stuck"] > [data-phase="asked"] [role="img"]'));
    const step = await boxOf(phase(page, 'Forward'));
    expect(mark.x).toBeGreaterThan(step.x);
    expect(step.width).toBeLessThan((await boxOf(phase(page, 'Replicate'))).width);
  });

  await test.step('the text of a change keeps clear of the button in the corner of the list', async () => {
    const text = await boxOf(page.locator('[data-region="changes"] [role="option"] > span:nth-child(2)').last());
    const button = await boxOf(page.getByRole('button', { name: 'Maximize the list of changes' }));
    expect(text.x + text.width).toBeLessThanOrEqual(button.x);
  });
});

async function expectPhasesToFit(page: Page) {
  await expect(phase(page, 'Forward')).toBeVisible();
  const last = await boxOf(phase(page, 'Apply and reply'));
  const headline = await boxOf(page.locator('[data-region="statement"]'));
  expect(last.x + last.width).toBeLessThanOrEqual(headline.x + headline.width + 1);
  expect(await page.evaluate(findTextDefects)).not.toContainEqual(expect.stringContaining('Committed'));
}

test('a wide row names its operation in full', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 945 });
  await openPage(page);
  const subject = page.locator('[data-phases] > b');
  const hiddenWidth = () => subject.evaluate((element) => element.scrollWidth - element.clientWidth);
  await runLine(page, 'put /cron/jobs/backup x');
  await expect(subject).toHaveText('put /cron/jobs/backup');
  expect(await hiddenWidth()).toBe(0);
  await actionButton(page, 'stopLeader').click();
  await advanceBy(page, 3 * SECOND);
  await expect(subject).toHaveText(/^Election: n\d$/);
  expect(await hiddenWidth()).toBe(0);
});

test('the phases of a forwarded put fit in the narrowest column of a lesson', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 560 });
  await openUnseeded(page, './?lesson=L25');
  // A press hands the cluster to the user only once the lesson has started.
  await expect(async () => {
    await page.getByRole('button', { name: /^Link n2–n3/ }).press('Enter');
    await expect(backToLessonButton(page)).toBeVisible({ timeout: 2000 });
  }).toPass();
  await typeLine(page, 'put color blue --endpoints=n3:2379');
  await advanceBy(page, SECOND);
  await expectPhasesToFit(page);
});

test('the phases of a forwarded put fit on a phone in landscape', async ({ page }) => {
  await openPage(page, { seed: 7 });
  await actionButton(page, 'put').click();
  await advanceBy(page, SECOND / 1000);
  await page.setViewportSize({ width: 640, height: 360 });
  await expect(page.locator('[data-region="statement"]')).toHaveAttribute('data-form', 'compact');
  await expectPhasesToFit(page);
});

test('on a small projector, the pill is as high as its word', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openPage(page, { presentation: true });
  await actionButton(page, 'put').click();
  await advanceBy(page, 1_000);
  const word = page.locator('[data-phases] [aria-current] > span > span').nth(1);
  const fontSize = await word.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
  expect((await boxOf(word)).height).toBeGreaterThanOrEqual(fontSize);
});
