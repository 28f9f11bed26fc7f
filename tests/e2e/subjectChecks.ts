/** Checks that a subject is marked or outlined, and unclipped. SUBJECT_SHOTS=DIR saves a picture of each. */
import { expect, type Page } from '@playwright/test';
import { INTRO_ID } from '../../src/lessons/course.ts';
import type { Lesson } from '../../src/lessons/types.ts';
import type { Subject } from '../../src/ui/core/views/subject.ts';
import { stepsOf, subjectAt } from '../../src/ui/learn/lessons/player/steps.ts';
import { mentionsByStop } from '../lessons/mentions.ts';
import { whileVisible } from './fixtures.ts';
import { walkTo } from './lessonFixtures.ts';

const SELECTORS: Readonly<Record<string, string>> = {
  console: '[data-region="prompt"]',
  timeline: '[data-region="lanes"], [data-form="phone"]',
};
/** In px. Other regions need 100. The whole log of a single member is lower than that. */
const MIN_HEIGHTS: Readonly<Record<string, number>> = { sequence: 260, history: 200, log: 90, console: 80, changes: 80 };

interface Target {
  readonly selector: string;
  readonly minHeight: number;
  readonly isOutlined: boolean;
}

/** Runs in the page. */
function problemsOf({ selector, minHeight, isOutlined }: Target): string[] {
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
function findFilledMarks(): string[] {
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

/** Runs in the page. Returns the share of the step's heading that is in the viewport. */
function visibleShareOfHeading(): Promise<number> {
  const heading = document.querySelector('[data-marked] h2');
  if (heading === null) return Promise.resolve(0);
  return new Promise((resolve) => {
    const observer = new IntersectionObserver(([entry]) => {
      observer.disconnect();
      resolve(entry?.intersectionRatio ?? 0);
    });
    observer.observe(heading);
  });
}

async function savePicture(page: Page, name: string): Promise<void> {
  if (!process.env.SUBJECT_SHOTS) return;
  await expect(page.getByText(/^(Loading|Simulating)\s?…$/).filter({ visible: true })).toHaveCount(0);
  const path = `${process.env.SUBJECT_SHOTS}/${page.viewportSize()?.width}-${name}.jpg`;
  await whileVisible(page, () => page.screenshot({ path, quality: 60 }));
}

function targetOf({ region, member }: Subject): Target {
  if (region === 'stage' && member !== undefined)
    return { selector: `[data-stage-member="${member}"][data-mentioned] > [data-mark-outline]`, minHeight: 30, isOutlined: false };
  const selector = SELECTORS[region] ?? `[data-region="${region}"], [data-region="panel"][data-panel="${region}"]`;
  return { selector, minHeight: MIN_HEIGHTS[region] ?? 100, isOutlined: true };
}

async function expectTarget(page: Page, name: string, target: Target): Promise<void> {
  const problems = async () => {
    await page.evaluate(() => window.etcdscope?.whenIdle());
    return page.evaluate(problemsOf, target);
  };
  await expect
    .configure({ soft: true })
    .poll(problems, { message: `${name}: ${target.selector}` })
    .toEqual([]);
  await savePicture(page, name);
}

export function expectInView(page: Page, name: string, selector: string, minHeight: number): Promise<void> {
  return expectTarget(page, name, { selector, minHeight, isOutlined: false });
}

export function expectSubject(page: Page, name: string, subject: Subject): Promise<void> {
  return expectTarget(page, name, targetOf(subject));
}

/**
 * Returns the checks of a lesson on a laptop. Each stop takes one round trip, because the course has hundreds of them.
 * The page marks a word only once the picture has marked its target, so the marked words show that the stop draws what it names.
 */
export function createStopChecks(page: Page, lesson: Lesson) {
  const steps = stepsOf(lesson);
  const mentions = mentionsByStop(lesson, 'en');
  const boxesByScene = lesson.scenes.map((): string[] => []);

  /** Walks to the stop, unless it is shown already. */
  async function expectStop(at: number): Promise<void> {
    const name = `${lesson.id}-${at + 1}`;
    const subject = subjectAt(steps, at);
    const script = `(async () => {
      await (${walkTo})(${JSON.stringify({ id: lesson.id, at })});
      const target = ${JSON.stringify(subject && targetOf(subject))};
      const stage = document.querySelector('[data-region="stage"]');
      return {
        step: Number(document.querySelector('[data-lesson][data-step]').dataset.step),
        words: [...document.querySelectorAll('mark[data-mention]')].map((mark) => mark.textContent),
        filledMarks: (${findFilledMarks})(),
        problems: target ? (${problemsOf})(target) : [],
        isHeadingInView: !target || (await (${visibleShareOfHeading})()) >= 0.9,
        isStageVisible: stage?.checkVisibility({ visibilityProperty: true }) && stage.clientHeight > 0,
        box: JSON.stringify(stage?.getBoundingClientRect()),
      };
    })()`;
    let lastBox = '';
    const observe = async () => {
      const { box, ...seen } = await page.evaluate<{ box: string }>(script);
      lastBox = box;
      return seen;
    };
    await expect.poll(observe, name).toEqual({
      step: at,
      words: mentions[at]?.map(({ words }) => words),
      filledMarks: [],
      problems: [],
      isHeadingInView: true,
      isStageVisible: true,
    });
    const boxes = boxesByScene[steps[at]?.scene ?? 0];
    if (lastBox !== boxes?.at(-1)) boxes?.push(lastBox);
    if (subject !== undefined) await savePicture(page, name);
  }

  /** The introduction adds its regions one by one, so it only must not return to an earlier box. */
  function expectSteadyStage(): void {
    const unsteady = boxesByScene.filter((boxes) => boxes.length > (lesson.id === INTRO_ID ? new Set(boxes).size : 2));
    expect(unsteady, lesson.id).toEqual([]);
  }

  return { expectStop, expectSteadyStage };
}
