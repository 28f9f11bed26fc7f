/**
 * The introduction by keyboard and with reduced motion. Its picture has no word before the caption that explains it. Each stop also
 * has the checks of course.spec.ts.
 *
 * @covers src/ui/learn/lessons
 */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { test } from './fixtures.ts';
import { openUnseeded, stageMember } from './helpers.ts';
import { builtInLesson, skipPlaybackTo } from './lessonFixtures.ts';
import { openShare } from './navigation.ts';
import { createStopChecks } from './subjectChecks.ts';

const INTRO = builtInLesson('intro');
const STEPS = stepsOf(INTRO);
const TERMS = /\b(leader|log|commit|candidate|vote|term|raft|rev|watch|no-op|quorum|index|version|appl(?=y|ied))/g;
const termsIn = (text: string): readonly string[] => text.toLowerCase().match(TERMS) ?? [];

test.use({ viewport: { width: 1366, height: 657 } });

test('the introduction works by keyboard, and explains each term before it shows it', async ({ page }) => {
  const next = page.locator('[data-action="nextInLesson"]');
  const explained = new Set<string>();
  const shown = new Set<string>();
  const sections = new Set<string>();
  const { expectStop, expectSteadyStage } = createStopChecks(page, INTRO);
  let reveals = 0;
  let crashes = 0;
  await openUnseeded(page, './?lesson=intro');

  for (const [at, step] of STEPS.slice(0, -1).entries()) {
    await page.evaluate(skipPlaybackTo, at);
    await expectStop(at);
    const sentences = await page.locator('[data-marked] :is(h2, [data-verdict="right"])').allInnerTexts();
    for (const term of termsIn(sentences.join(' '))) explained.add(term);
    sections.add(await page.locator('[data-lesson] b').innerText());
    const picture = page
      .locator('[data-region="stage"] text, [data-region="log"], [data-region="store"]')
      .filter({ visible: true });
    // The descriptions for screen readers are the same at every stop.
    const texts = await picture.evaluateAll((all) =>
      all.map((each) => {
        if (!(each instanceof HTMLElement)) return each.textContent;
        const descriptions = [...each.querySelectorAll<HTMLElement>('.visually-hidden')];
        return descriptions.reduce((text, { innerText }) => text.replace(innerText, ''), each.innerText);
      }),
    );
    for (const term of termsIn(texts.join(' '))) shown.add(term);
    expect(
      [...shown].filter((term) => !explained.has(term)),
      `stop ${at + 1}: ${texts}`,
    ).toEqual([]);

    if (at === 5 || (step.type === 'explain' && ++reveals === 2))
      await test.step('an image has the caption or the answer without its markup, and only the parts of the stop', async () => {
        const caption = await page.locator('[data-marked] h2').innerText();
        await openShare(page);
        await page.getByRole('button', { name: 'Export image' }).click();
        await expect(page.getByRole('dialog').getByRole('img', { name: caption })).toBeVisible();
        const [download] = await Promise.all([
          page.waitForEvent('download'),
          page.getByRole('button', { name: 'Save as SVG' }).click(),
        ]);
        const words = readFileSync(await download.path(), 'utf8')
          .match(/(?<=>)[^<>]+(?=<\/text>)/g)
          ?.join(' ');
        expect(words).toContain('n3');
        if (step.type === 'explain') {
          const explanation = await page.locator('[data-marked] [data-verdict="right"] p > b').innerText();
          expect(words?.replace(/\s/g, '')).toContain(explanation.replace(/\s/g, ''));
        } else expect(words).not.toMatch(/\*|no key|leader|term/i);
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toBeHidden();
        await next.focus();
      });

    if (step.type === 'ask') {
      await next.press('Enter');
      await expect(page.locator('[data-answer]').first()).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(next).toBeFocused();
    } else if ((await next.innerText()).includes('Crash n1') && ++crashes === 2) {
      await stageMember(page, 1).press('Enter');
      await expect(stageMember(page, 1)).not.toHaveAttribute('data-health', 'up');
    } else await page.keyboard.press(crashes < 2 ? 'Enter' : 'PageDown');
  }

  expectSteadyStage();
  await expect(page.locator('[data-marked="end"]').getByRole('listitem')).toHaveCount(1);
  expect(crashes).toBe(2);
  expect([...sections]).toEqual([
    'Part 1: One server',
    'Part 2: Replication',
    'Part 3: Elections',
    'Part 4: Partitions',
    'Part 5: Store and watch',
  ]);
  expect([...shown]).toEqual(expect.arrayContaining(['leader', 'log', 'candidate', 'term', 'watch']));
});
