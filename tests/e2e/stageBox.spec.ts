/**
 * The stage's box: small for one member, and without a jump from one stop of a lesson to the next.
 *
 * @covers src/ui/app/layouts
 * @covers src/ui/core/arrangement
 */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { readLesson } from '../../src/lessons/load.ts';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { test } from './fixtures.ts';
import { boxOf, openPage, openUnseeded } from './helpers.ts';
import { continueLessonAt, serveLesson } from './lessonFixtures.ts';
import { divider, openView } from './navigation.ts';
import { openCluster } from './typedSession.ts';

const LAPTOP = { width: 1366, height: 657 };
const PHONE = { width: 390, height: 664 };

const regionBox = (page: Page, name: string) => boxOf(page.locator(`[data-region="${name}"]`));

/** This version of the introduction hides the log again within a scene, as a teacher's lesson may. */
async function serveEarlierIntro(page: Page) {
  const compiled = JSON.parse(readFileSync('tests/released/recorded/e565cf13/compiled-intro.json', 'utf8'));
  await serveLesson(page, compiled);
  return readLesson(compiled);
}

test('one member leaves its room to the console and the Store, unless the user resizes them', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openPage(page);
  await openCluster(page, { members: 1 });
  await openView(page, 'store');
  for (const name of ['store', 'prompt']) expect((await regionBox(page, name)).width).toBeGreaterThan(0.6 * LAPTOP.width);

  const { width } = await regionBox(page, 'stage');
  await divider(page, 'column').press('Shift+ArrowRight');
  await expect.poll(async () => (await regionBox(page, 'stage')).width).toBeCloseTo(width + 64, 0);
});

test('on a laptop, the stage has one box with the log, and the full height without it', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const lesson = await serveEarlierIntro(page);
  await openUnseeded(page);
  const question = stepsOf(lesson).findIndex(({ type }) => type === 'ask');
  const boxes = [];
  // A stop with the log, one without it, and a question with it.
  for (const step of [question - 2, question - 1, question]) {
    if (boxes.length === 0) await continueLessonAt(page, lesson, step);
    else await page.locator('[data-action="nextInLesson"]').click();
    await page.locator(`[data-lesson][data-step="${step}"][data-where="step"]`).waitFor({ state: 'attached' });
    await expect(page.locator('[data-region="log"]')).toHaveCount(step === question - 1 ? 0 : 1);
    boxes.push(await regionBox(page, 'stage'));
  }
  await expect(page.locator('[data-answer]').first()).toBeVisible();
  expect(boxes[2]).toEqual(boxes[0]);
  expect(boxes[1]?.height).toBeGreaterThan(600);
});

test('the members move gradually into the room that the log leaves', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  // Each frame lasts 16 ms, however slow the machine is.
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame;
    let real = 0;
    let now = performance.now();
    window.requestAnimationFrame = (callback) =>
      request((time) => {
        if (time !== real) {
          real = time;
          now = now + 16;
        }
        callback(now);
      });
  });
  const lesson = await serveEarlierIntro(page);
  await openUnseeded(page);
  const hasLog = stepsOf(lesson).map((step) => step.type === 'caption' && step.mark.draw?.includes('log') === true);
  await continueLessonAt(page, lesson, hasLog.indexOf(false, hasLog.indexOf(true)) - 1);
  await expect(page.locator('[data-region="log"]')).toBeVisible();
  const small = await regionBox(page, 'stage');
  const positions = await page.locator('[data-stage-member="2"]').evaluateHandle((member) => {
    const seen = new Set();
    new MutationObserver(() => seen.add(member.getAttribute('transform'))).observe(member, { attributes: true });
    return seen;
  });
  await page.locator('[data-action="nextInLesson"]').click();
  await expect.poll(() => positions.evaluate(({ size }) => size)).toBeGreaterThan(4);
  await expect.poll(async () => (await regionBox(page, 'stage')).height).toBeGreaterThan(1.4 * small.height);
});
