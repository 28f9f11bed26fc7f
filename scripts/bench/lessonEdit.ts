/** Measures the time from a keystroke in a copy of the introduction until the player shows it, including the editor's pause. */
import type { Page } from 'playwright';
import { median } from './median.ts';

/** @returns the median of five edits of a caption in the second scene, in ms */
export async function measureLessonEdit(page: Page): Promise<number> {
  await page.click('[data-menu="teach"] > button');
  await page.click('[data-choice="writeLesson"]');
  await page.getByRole('button', { name: 'Edit a copy' }).click();
  await page.waitForSelector('[data-lesson][data-where="step"]');
  await page.keyboard.press('Control+End');
  await page.locator('.cm-line', { hasText: 'without asking again' }).click();
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  const times: number[] = [];
  for (const digit of '56789') {
    await page.evaluate('etcdscope.whenIdle()');
    const start = performance.now();
    await page.keyboard.type(digit);
    await page.evaluate(`(async () => {
      while (!document.querySelector('[data-marked="caption"]')?.textContent.includes('${digit}')) await new Promise(requestAnimationFrame);
    })()`);
    times.push(performance.now() - start);
  }
  return median(times);
}
