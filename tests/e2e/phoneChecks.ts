/** Measures the layout of lessons and tasks in the windows that phones' browsers leave. */
import { expect, type Page } from '@playwright/test';
import { prompt } from './helpers.ts';

const PORTRAIT = { width: 390, height: 664 };
const WINDOWS = [{ width: 360, height: 640 }, { width: 844, height: 340 }, PORTRAIT];
const ABOVE_KEYBOARD = { width: 390, height: 360 };
const PROMPT = '[data-region="prompt"] input';

/** Runs in the page: the elements that are missing, or clipped or covered at one of their edges. */
function obscured(selectors: readonly string[]): string[] {
  return selectors.flatMap((selector) => {
    const elements = [...document.querySelectorAll(selector)];
    if (elements.length === 0) return `no ${selector}`;
    return elements.flatMap((element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      const x = (left + right) / 2;
      const y = (top + bottom) / 2;
      const isAt = (atX: number, atY: number) => element.contains(document.elementFromPoint(atX, atY));
      const isWhole = isAt(x, top + 3) && isAt(x, bottom - 3) && isAt(left + 3, y) && isAt(right - 3, y);
      return isWhole ? [] : `${selector}: ${element.textContent?.slice(0, 30)}`;
    });
  });
}

/** Runs in the page. */
function stepProblems(): string[] {
  const [picture, text, button] = ['[data-picture]', '[data-marked]', '[data-action="nextInLesson"]'].map((selector) =>
    document.querySelector(selector)?.getBoundingClientRect(),
  );
  if (!picture || !text || !button) return ['a part is missing'];
  const isPortrait = innerHeight > innerWidth;
  const share = document.querySelector('[data-marked="caption"]') ? 0.5 : 0.25;
  const log = document
    .querySelector('[data-picture] :is([data-about-log], [data-outlined]) [data-region="log"]')
    ?.getBoundingClientRect();
  const rules = {
    'a caption’s log has a quarter of the height': !log || !isPortrait || share < 0.5 || log.height >= innerHeight / 4 - 1,
    'the picture has its share of the height': picture.height >= innerHeight * share - 1,
    'the text follows the picture': isPortrait ? text.top >= picture.bottom - 1 : text.left >= picture.right - 1,
    'the button is at the bottom': button.top >= text.bottom && button.bottom > innerHeight - 16,
  };
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : rule));
}

function expectNone(page: Page, name: string, problems: () => Promise<string[]>): Promise<void> {
  const message = `${name} at ${JSON.stringify(page.viewportSize())}`;
  return expect.configure({ soft: true }).poll(problems, { message }).toEqual([]);
}

export async function expectStepFits(page: Page, name: string): Promise<void> {
  const parts = ['[data-marked] :is(h2, li, [data-answer])', '[data-action="nextInLesson"]', '[data-action="leaveLesson"]'];
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    await expectNone(page, name, async () => [...(await page.evaluate(stepProblems)), ...(await page.evaluate(obscured, parts))]);
  }
}

/** Task, picture, prompt and `others` are visible together; above the keyboard, task and prompt. */
export async function expectTaskFits(page: Page, name: string, task: string, ...others: string[]): Promise<void> {
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    await expectNone(page, name, () => page.evaluate(obscured, [task, '[data-picture]', PROMPT, ...others]));
    expect.soft((await page.locator('[data-picture]').boundingBox())?.height, name).toBeGreaterThanOrEqual(150);
  }
  await prompt(page).click();
  await page.setViewportSize(ABOVE_KEYBOARD);
  await expectNone(page, name, () => page.evaluate(obscured, [task, PROMPT]));
  await page.keyboard.press('Escape');
  await page.setViewportSize(PORTRAIT);
}
