/**
 * The lesson player by pointer, by keyboard with a reload, on a phone, and through the accessibility tree. The lessons' content is
 * tested without a browser.
 *
 * @covers src/ui/learn/lessons
 */

import { expect, type Locator, type Page } from '@playwright/test';
import { announcementsOf, lastAnnouncement } from './announcements.ts';
import { expectMemberWorkers, MAIN_FLOW, test } from './fixtures.ts';
import { advanceBy, inPage, openUnseeded, pauseWhenReady, ready, SECOND } from './helpers.ts';
import { serveReleasedLesson } from './lessonFixtures.ts';
import {
  actionButton,
  backToLessonButton,
  learnButton,
  leaveLessonButton,
  openFromCatalog,
  openView,
  shareLink,
} from './navigation.ts';
import { SLOWEST, slowDownPlayback } from './realTime.ts';

const next = (page: Page) => page.getByRole('button', { name: 'Next', exact: true });
const answers = (page: Page) => page.getByRole('group', { name: 'Answers' });
const heading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name });
const isPlaying = (page: Page) => inPage(page, (run) => run.state().playing);

/** Makes the current run's next playback last until it is skipped. */
const slowDown = (page: Page) => inPage(page, (run, speed) => run.setSpeed(speed), SLOWEST);

/** Skips the playback that has just started. It must be slowed down, or it may end first. */
async function skip(page: Page): Promise<void> {
  await expect.poll(() => isPlaying(page)).toBe(true);
  await page.getByRole('button', { name: 'Skip', exact: true }).click();
}

/** Advances time until the lesson shows a text, which would take many seconds of playback. */
async function advanceUntilShown(page: Page, text: string): Promise<void> {
  const isShown = async () => {
    await advanceBy(page, SECOND / 2);
    return page.getByText(text).isVisible();
  };
  await expect.poll(isShown, { intervals: [20] }).toBe(true);
}

test('a lesson by pointer: answer, playback, explanation, a detour on a branch, and the challenge', MAIN_FLOW, async ({ page }) => {
  await slowDownPlayback(page);
  await openUnseeded(page);
  await serveReleasedLesson(page, 'L05');
  await openFromCatalog(page, 'L05');
  await skip(page);
  await expect(heading(page, /How long is the cluster without a leader/)).toBeVisible();
  // The explanation would give the answer away, and the question cannot be skipped.
  await expect(page.locator('[data-now]')).toBeHidden();
  await expect(next(page)).toBeDisabled();
  await expectMemberWorkers(page, 3);
  const before = await inPage(page, (run) => run.live());
  await answers(page)
    .getByRole('button', { name: /one missed heartbeat/ })
    .click();
  await expect(page.getByText('Your answer: About 100 ms: one missed heartbeat')).toBeVisible();
  await expect(next(page), 'a late click there would skip the explanation').toBeDisabled();
  await skip(page);
  await expect(page.getByRole('listitem').filter({ hasText: 'networks drop packets' })).toBeVisible();
  await expect(page.getByRole('listitem').filter({ hasText: 'randomized election timeout of 1 to 2 s' })).toBeVisible();
  expect(await inPage(page, (run) => run.frame().members.map(({ role }) => role))).toContain('leader');

  const at = await inPage(page, (run) => run.live());
  await expect(actionButton(page, 'put'), 'it would look like the next step').toHaveCount(0);
  await page.locator('[data-stage-member="3"]').click();
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await backToLessonButton(page).click();
  await expect(page.getByRole('listitem').filter({ hasText: 'networks drop packets' })).toBeVisible();
  expect(await inPage(page, (run) => [run.live(), run.journal().length])).toEqual([at, 2]);

  await next(page).click();
  await expect(heading(page, /is in n2's log/)).toBeVisible();
  await next(page).click();
  await skip(page);
  await expect(heading(page, /n1 does not become leader again/)).toBeVisible();
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(heading(page, /is in n2's log/)).toBeVisible();
  expect(await inPage(page, (run) => run.playhead())).toBe(at);
  expect(at).toBeGreaterThan(before);
  await next(page).click();
  await skip(page);
  await expect(heading(page, /n1 does not become leader again/)).toBeVisible();
  await next(page).click();
  await skip(page);
  await expect(heading(page, /handed leadership to n1/)).toBeVisible();
  await next(page).click();

  // The challenge, on a cluster of its own.
  const tryIt = page.getByRole('button', { name: 'Try the challenge' });
  await expect(tryIt, 'it takes the place of Next').toBeFocused();
  await tryIt.click();
  await expect(page.getByRole('region', { name: 'Lesson: The leader crashes' })).toHaveAttribute('data-where', 'challenge');
  // An action that is not allowed is not offered.
  await expect(page.locator('[data-challenge="open"]')).toBeVisible();
  await expect(actionButton(page, 'put')).toBeVisible();
  await expect(actionButton(page, 'stopLeader')).toHaveCount(0);
  await page.locator('[data-stage-member="3"]').click();
  await expect(page.getByRole('menuitem', { name: /Transfer leadership here/ })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /^Crash/ })).toHaveCount(0);
  await page.getByRole('menuitem', { name: /Transfer leadership here/ }).click();
  await advanceUntilShown(page, 'Challenge solved.');
  await expect(page.getByRole('button', { name: /^Next: / })).toBeVisible();
});

test('a lesson by keyboard only, with a reload in the middle', async ({ page }) => {
  await slowDownPlayback(page);
  await openUnseeded(page);
  const focused = (target: Locator) => target.and(page.locator(':focus'));
  const tabTo = async (target: Locator) => {
    for (let i = 0; i < 48 && (await focused(target).count()) === 0; i++) await page.keyboard.press('Tab');
    await expect(focused(target)).toBeVisible();
  };
  const skipByKey = async () => {
    await expect.poll(() => isPlaying(page)).toBe(true);
    await page.keyboard.press('ArrowRight');
  };
  await serveReleasedLesson(page, 'L13');
  await tabTo(learnButton(page));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^Start:/ })).toBeFocused();
  await page.keyboard.press('Shift+Tab');
  await expect(page.getByRole('button', { name: 'All lessons' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /A full power outage/ })).toBeVisible();
  await tabTo(page.getByRole('button', { name: /A full power outage/ }));
  await page.keyboard.press('Enter');
  const question = page.locator('[data-marked="question"]').getByRole('heading');
  await skipByKey();
  await expect(question).toBeVisible();
  // At a question, the key for the next step focuses the answers.
  await page.keyboard.press('ArrowRight');
  await expect(focused(page.getByRole('button', { name: /^A / }))).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await skipByKey();
  await expect(page.locator('li[data-verdict="right"]')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  const caption = await page.locator('[data-marked="caption"]').getByRole('heading').innerText();
  const at = await inPage(page, (run) => run.playhead());

  await page.reload();
  await ready(page);
  await expect(page.locator('[data-marked="caption"]').getByRole('heading')).toHaveText(caption);
  expect(await inPage(page, (run) => run.playhead())).toBe(at);
  await expect(page.locator('[data-lesson][data-where="step"]')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(question).toBeVisible();
  expect(await inPage(page, (run) => run.playhead())).toBeLessThan(at);

  // A seed or a link in this tab opens that run, without the lesson's header. A toast offers to return to the lesson.
  await page.goto('./?seed=3');
  await pauseWhenReady(page);
  const back = backToLessonButton(page);
  await expect(back).toBeVisible();
  expect(await inPage(page, (run) => run.scenario.seed)).toBe(3);
  await expect(page.locator('[data-lesson]')).toHaveCount(0);
  const link = await shareLink(page);
  await back.click();
  await expect(page.locator('[data-lesson]')).toBeVisible();
  await page.goto('about:blank');
  await page.goto(link.replace('?seed=3', ''));
  await expect(back).toBeVisible();
  expect(await inPage(page, (run) => run.scenario.seed)).toBe(3);
  await back.click();
  await skipByKey();
  await expect(question).toBeVisible();
});

test('a lesson exposes its name, progress and text to screen readers', async ({ page }) => {
  await openUnseeded(page);
  await openView(page, 'keys');
  const keys = page.locator('[data-region="store"]');
  await expect(keys).toBeVisible();
  await serveReleasedLesson(page, 'L01');
  await openFromCatalog(page, 'L01');
  const lesson = page.getByRole('region', { name: 'Lesson: One write, two phases' });
  await expect(lesson.getByRole('img', { name: 'Step 1 of 7' })).toBeVisible();
  await expect(keys).toHaveCount(0);
  await expect.poll(() => lastAnnouncement(page)).toMatch(/^You are the client/);
  await next(page).click();
  // The answers are announced with the question.
  await expect.poll(() => lastAnnouncement(page)).toMatch(/When does the client get its OK\? A: .* B: .* C: .* D: /);
  await slowDown(page);
  await answers(page)
    .getByRole('button', { name: /As soon as n1 has it/ })
    .click();
  await expect.poll(() => announcementsOf(page)).toContainEqual(expect.stringMatching(/^Your answer . has been recorded/));
  await skip(page);
  await expect
    .poll(() => lastAnnouncement(page))
    .toMatch(/^Incorrect\. A single copy would be lost with n1.* n1 and n2 are two of three/);
  await expect(lesson.getByRole('img', { name: 'Step 3 of 7' })).toBeVisible();
  await next(page).click();
  await expect(page.locator('[data-region="log"] [data-mentioned]').first()).toBeVisible();
  await test.step('a step opens the view that it speaks of, and going back closes it', async () => {
    await page.keyboard.press('ArrowRight');
    await skip(page);
    const diagram = page.locator('[data-region="sequence"]');
    await expect(diagram).toBeVisible();
    await page.keyboard.press('ArrowLeft');
    await expect(diagram).toHaveCount(0);
  });
  await leaveLessonButton(page).click();
  await expect(lesson).toBeHidden();
  // The previous run and panel are back.
  await expect.poll(() => inPage(page, (run) => run.scenario.members)).toBe(5);
  await expect(keys).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, locale: 'zh-CN' });

  test('a lesson in Chinese fits the screen', async ({ page }) => {
    await page.goto('./');
    await pauseWhenReady(page);
    await serveReleasedLesson(page, 'L01');
    await openFromCatalog(page, 'L01');
    const nextButton = page.getByRole('button', { name: /^(下一步|跳过)$/ });
    await expect(heading(page, /后会收到 OK/)).toBeInViewport({ ratio: 1 });
    await nextButton.tap();
    const choices = page.getByRole('group', { name: '选项' }).getByRole('button');
    await expect(choices).toHaveCount(4);
    for (const target of [...(await choices.all()), nextButton]) {
      const box = await target.boundingBox();
      expect(box?.height).toBeGreaterThanOrEqual(44);
      expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(390);
    }
    await slowDown(page);
    await choices.first().tap();
    await expect.poll(() => isPlaying(page)).toBe(true);
    await page.getByRole('button', { name: '跳过' }).tap();
    await expect(page.locator('li[data-verdict="right"]')).toBeInViewport({ ratio: 1 });
    await nextButton.tap();
    await expect(heading(page, /第一阶段/)).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });
});
