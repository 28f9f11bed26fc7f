/** Checks that a subject is marked or outlined, and unclipped. SUBJECT_SHOTS=DIR saves a picture of each. */
import { expect, type Page } from '@playwright/test';
import type { Subject } from '../../src/ui/core/views/subject.ts';
import { whileVisible } from './fixtures.ts';

const SELECTORS: Readonly<Record<string, string>> = {
  quorumCard: '[data-region="needed"]',
  console: '[data-region="prompt"]',
  timeline: '[data-region="lanes"], [data-form="phone"]',
};
/** In px. Other regions need 100. The whole log of a single member is lower than that. */
const MIN_HEIGHTS: Readonly<Record<string, number>> = { sequence: 260, history: 200, log: 90, console: 80, quorumCard: 80 };

/** Runs in the page. */
async function problemsOf({
  selector,
  minHeight,
  isOutlined,
}: {
  selector: string;
  minHeight: number;
  isOutlined: boolean;
}): Promise<string[]> {
  await window.etcdscope?.whenIdle();
  const element = document.querySelector(selector);
  if (element === null) return ['missing'];
  const { left, top, right, bottom, height } = element.getBoundingClientRect();
  const problems = height < minHeight ? [`${Math.round(height)} px high`] : [];
  if (!element.checkVisibility({ visibilityProperty: true })) problems.push('hidden');
  for (let parent = element.parentElement; parent !== null; parent = parent.parentElement) {
    const isRoot = parent === document.documentElement;
    if (!isRoot && getComputedStyle(parent).overflowY === 'visible') continue;
    const box = isRoot ? new DOMRect(0, 0, innerWidth, innerHeight) : parent.getBoundingClientRect();
    const excess = Math.max(box.left - left, box.top - top, right - box.right, bottom - box.bottom);
    if (excess > 1) problems.push(`${Math.round(excess)} px clipped by ${parent.tagName}`);
  }
  const outlined = element.closest('[data-outlined]');
  const hasOutline = outlined !== null && getComputedStyle(outlined, '::after').borderStyle === 'solid';
  const hasMarks = (outlined ?? element.parentElement)?.querySelector('[data-mentioned]') != null;
  if (isOutlined && !element.matches('[data-region="stage"]') && hasOutline === hasMarks)
    problems.push(hasMarks ? 'an outline around marks' : 'neither an outline nor marks');
  if ((document.querySelector('[data-region="prompt"]')?.getBoundingClientRect().bottom ?? 0) > innerHeight + 1)
    problems.push('the console is cut off');
  if (document.querySelector('[data-tone="done"]') !== null) problems.push('a toast');
  return problems;
}

/** Runs in the page. Returns the marked things, other than names, that have the mark's colour as a fill. */
export function findFilledMarks(): string[] {
  const word = document.querySelector('mark[data-mention]');
  const colour = word && getComputedStyle(word).backgroundColor;
  const isFilled = (element: Element) =>
    [null, '::before', '::after'].some((pseudo) => {
      const { fill, backgroundColor } = getComputedStyle(element, pseudo);
      return fill === colour || backgroundColor === colour;
    });
  const parts = document.querySelectorAll('[data-mentioned]:not(b), [data-mentioned] :not(b)');
  return [...parts].filter(isFilled).map(({ outerHTML }) => outerHTML.slice(0, 100));
}

export async function expectInView(
  page: Page,
  name: string,
  selector: string,
  minHeight: number,
  isOutlined = false,
): Promise<void> {
  await expect
    .configure({ soft: true })
    .poll(() => page.evaluate(problemsOf, { selector, minHeight, isOutlined }), { message: `${name}: ${selector}` })
    .toEqual([]);
  if (!process.env.SUBJECT_SHOTS) return;
  await expect(page.getByText(/^(Loading|Simulating)\s?…$/).filter({ visible: true })).toHaveCount(0);
  const path = `${process.env.SUBJECT_SHOTS}/${page.viewportSize()?.width}-${name}.jpg`;
  await whileVisible(page, () => page.screenshot({ path, quality: 60 }));
}

export function expectSubject(page: Page, name: string, { region, member }: Subject): Promise<void> {
  if (region === 'stage' && member !== undefined)
    return expectInView(page, name, `[data-stage-member="${member}"][data-mentioned] > [data-mark-outline]`, 30);
  const selector = SELECTORS[region] ?? `[data-region="${region}"], [data-region="panel"][data-panel="${region}"]`;
  return expectInView(page, name, selector, MIN_HEIGHTS[region] ?? 100, true);
}
