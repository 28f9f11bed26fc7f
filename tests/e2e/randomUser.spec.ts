/**
 * The random user, with one seed for each of the first kinds of URL (with TEST_SCALE, for all), and replays of what it has found.
 *
 * @covers src/ui/app/layouts
 */
import { test as base, expect } from '@playwright/test';
import { PROPERTY_SEED, scaled } from '../scale.ts';
import { randomSteps, URLS_BY_KIND } from './randomUser/chooseSteps.ts';
import { serveBuild } from './randomUser/serveBuild.ts';
import type { Step } from './randomUser/steps.ts';
import { describeFindings, visit } from './randomUser/visit.ts';

const STEP_COUNT = scaled(16);
const SEED_COUNT = Math.min(scaled(4), URLS_BY_KIND.length);

const test = base.extend<object, { buildUrl: string }>({
  buildUrl: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
    async ({}, use) => {
      const server = await serveBuild('dist');
      await use(server.url);
      await server.close();
    },
    { scope: 'worker' },
  ],
});

const FIRST_SEED = (PROPERTY_SEED - 1) * URLS_BY_KIND.length;

const REPLAYS: Record<string, readonly Step[]> = {
  'a reload keeps the invitation, the wait for the first action, and the choices in a panel': [
    ['resize', 1536, 730],
    ['open', ''],
    ['press', '4'],
    ['click', 'button Minimum level info'],
    ['press', 'End'],
    ['press', 'Enter'],
    ['reload'],
  ],
  'a phone follows the newest put while it shows the Store': [
    ['resize', 612, 560],
    ['open', '?lesson=L18'],
    ['press', '2'],
    ['wait'],
    ['pause'],
    ['reload'],
  ],
  'the skip links follow the view, and a reload keeps the options of a note': [
    ['resize', 1280, 800],
    ['open', ''],
    ['click', 'button Store'],
    ['click', 'button Add a note or question'],
    ['click', 'label In English and 中文'],
    ['click', 'button Save'],
    ['pause'],
    ['reload'],
  ],
  'a reload does not reopen the panel of a violation': [
    ['resize', 1536, 730],
    ['open', '?lab=read-before-first-commit'],
    ['press', '5'],
    ['pause'],
    ['reload'],
  ],
  'the mark of a failed phase keeps clear of the phase before it': [
    ['resize', 901, 584],
    ['open', '?scene=splitVote'],
  ],
  'the headings of a narrow table of keys keep apart in a lesson': [
    ['resize', 1715, 965],
    ['open', '?lesson=L20'],
    ...Array<Step>(12).fill(['press', 'ArrowRight']),
    ['press', 'ArrowLeft'],
    ['click', 'td leaseIndex 2, lease, committed and appli #3'],
    ['click', 'button Link n2–n3, connected. Press to cut'],
    ['press', '1'],
  ],
  'a bar shows what fits after a change of language': [
    ['resize', 350, 600],
    ['open', ''],
    ['pause'],
    ['click', 'button 中文'],
    ['pause'],
    ['reload'],
  ],
  'a comparison scrolls in a tiny window': [
    ['font', 20],
    ['resize', 1280, 800],
    ['open', '?seed=7&view=detailed'],
    ['enter', 'button Runs'],
    ['enter', 'menuitem Compare side by side'],
    ['click', 'menuitem With and without PreVote'],
    ['resize', 480, 236],
  ],
  'the prompt of a rewound run fits in a narrow pane': [
    ['resize', 1153, 560],
    ['open', '?logs=1,1,2/1,1/1,3'],
    ['click', 'button Figure 8'],
    ['reload'],
    ['press', 'Escape'],
    ['click', 'button Add a note or question'],
    ['type', 'get color'],
    ['wait'],
    ['click', 'td term2color=redIndex 14, term 2, put colo #5'],
    ['press', 'ArrowLeft'],
    ['enter', 'button Console sessions: other buttons'],
    ['click', 'menuitemcheckbox Split console'],
  ],
  'the header of the companion fits above the editor of a note': [
    ['resize', 1224, 540],
    ['open', '?seed=1'],
    ['click', 'button Learn'],
    ['click', 'button Article companion “Etcd入门使用”'],
    ['click', 'button Start at topic 1'],
    ['click', 'button Detailed'],
    ['click', 'button Add a note or question'],
  ],
};

for (const [title, steps] of Object.entries(REPLAYS))
  test(title, async ({ browser, buildUrl }) => {
    const remaining = [...steps];
    const result = await visit(browser, buildUrl, () => remaining.shift());
    expect(result.findings, describeFindings(result)).toEqual([]);
    expect(result.steps).toHaveLength(steps.length);
  });

for (let seed = FIRST_SEED; seed < FIRST_SEED + SEED_COUNT; seed++)
  test(`the random user finds nothing with seed ${seed}`, async ({ browser, buildUrl }) => {
    const result = await visit(browser, buildUrl, randomSteps(seed, STEP_COUNT));
    expect(result.findings, describeFindings(result)).toEqual([]);
    expect(result.steps).toHaveLength(STEP_COUNT);
  });
