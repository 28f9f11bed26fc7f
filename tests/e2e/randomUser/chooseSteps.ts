/** Draws the random user's steps from a seed and from what is visible. */
import { readFileSync } from 'node:fs';
import { below, chance, createPrng, type Prng, pick } from '../../../src/base/index.ts';
import catalog from '../../../src/lessons/compiled/heads.json' with { type: 'json' };
import { UNSAFE_SWITCHES } from '../../../src/sim/run/unsafeSwitches.ts';
import type { Observation } from './observe.ts';
import type { Step } from './steps.ts';

/** Returns undefined after the last step. There is no observation until a page is open. */
export type StepSource = (seen: Observation | undefined) => Step | undefined;

function releasedLinks(file: string): readonly string[] {
  return readFileSync(`tests/released/recorded/4eb0599c/${file}`, 'utf8').match(/#(run|assignment)=[^\s"]+/g) ?? [];
}

/** Consecutive seeds start with consecutive kinds. `?live` and `?notes=` need a real etcd or a second window. */
export const URLS_BY_KIND: readonly (readonly string[])[] = [
  [''],
  catalog.lessons.map(({ id }) => `?lesson=${id}`),
  catalog.drills.map(({ id }) => `?drill=${id}`),
  catalog.scenes.map(({ id }) => `?scene=${id}`),
  [...UNSAFE_SWITCHES, 'mystery', 'mystery-3', 'unknown'].map((name) => `?lab=${name}`),
  ['?seed=7', '?preset=paper', '?quota=4194304'],
  ['?practice=7', '?logs=1,1,2/1,1/1,3'],
  ['?embed=stage,log,console', '?embed=statement,stage,needed,timeline,console'],
  releasedLinks('links.json'),
  releasedLinks('assignment.txt'),
  ['?view=simple'],
];

/** px. The layout changes at the thresholds. */
const WIDTHS = { min: 320, max: 2560, thresholds: [560, 720, 900, 1000] };
const HEIGHTS = { min: 480, max: 1440, thresholds: [460, 560] };
const MIN_LANDSCAPE_WIDTH = 560;
/** 1280×1024 and 1920×1080 at 400 % zoom, and the latter at 300 %. */
const TINY_WINDOWS = [
  [320, 256],
  [480, 236],
  [640, 300],
] as const;
/** A large laptop, the commonest desktop, a projector and a large monitor. */
const LARGE_WINDOWS = [
  [1536, 730],
  [1920, 945],
  [1920, 1080],
  [2560, 1300],
] as const;
/** Every third seed has one of the larger default fonts of a browser's settings, px. */
const DEFAULT_FONTS = [16, 16, 24, 16, 16, 20];
const KEYS =
  'Space ArrowRight Shift+ArrowRight ArrowDown PageUp Tab Enter Backspace Control+k Control+c / ? 1 2 3 4 5 6 a b f i l m t'.split(
    ' ',
  );
const TEXTS = ['0', '3', '-1', '250', 'name', 'lesson', '张三', '<b>&', 'long'.repeat(30)];
const COMMANDS = [
  'get "" --prefix',
  'del name',
  'watch name',
  'lease grant 5',
  'lock door',
  'compact 2',
  'member list -w table',
  'endpoint status --cluster -w table',
  'get name | wc -l',
  'fault crash n1',
  'fault isolate n2',
  'help',
  'unknown',
];

/** Matches the key of a command that must be sent exactly once. */
export const MARKER = /\bkey\d+x\b/;

/** A pause is followed by a reload, and these two are also the last steps. */
export function randomSteps(seed: number, stepCount: number): StepSource {
  const prng = createPrng(seed, 'random user');
  const font: Step = ['font', DEFAULT_FONTS[seed % DEFAULT_FONTS.length] ?? 16];
  const start: readonly Step[] = [font, resize(prng), ['open', pick(prng, URLS_BY_KIND[seed % URLS_BY_KIND.length] ?? [])]];
  let index = -1;
  /** Random steps would rarely reach the end of a lesson, so the user first follows it up to this index. */
  let followsUntil = 0;
  let previous: Step | undefined;
  return (seen) => {
    if (++index >= stepCount) return undefined;
    if (previous?.[0] === 'open' && previous[1].startsWith('?lesson=')) followsUntil = index + below(prng, 28);
    if (seen === undefined) previous = start[index];
    else if (previous?.[0] === 'pause') previous = ['reload'];
    else if (index === stepCount - 2) previous = ['pause'];
    else if (index >= followsUntil) previous = draw(prng, seen, `key${index}x`);
    else previous = ['press', seen.isAnswerFocused && previous?.[1] === 'ArrowRight' ? pick(prng, ['a', 'b']) : 'ArrowRight'];
    return previous;
  };
}

function resize(prng: Prng): Step {
  if (chance(prng, 1, 6)) return ['resize', ...pick(prng, TINY_WINDOWS)];
  if (chance(prng, 1, 4)) return ['resize', ...pick(prng, LARGE_WINDOWS)];
  const width = drawLength(prng, WIDTHS);
  const height = drawLength(prng, HEIGHTS);
  // Of the others, only a window in landscape is lower than the least height.
  return ['resize', width, width < MIN_LANDSCAPE_WIDTH ? Math.max(height, HEIGHTS.min) : height];
}

/** A third of the lengths are within 1 px of a threshold. The rest are the least of three draws, which favours small windows. */
function drawLength(prng: Prng, { min, max, thresholds }: typeof WIDTHS): number {
  if (chance(prng, 1, 3)) return pick(prng, thresholds) + below(prng, 3) - 1;
  return min + Math.min(...Array.from({ length: 3 }, () => below(prng, max - min + 1)));
}

function draw(prng: Prng, { controls, canScroll, canGoBack, canGoForward }: Observation, marker: string): Step {
  // Drawing the group first keeps the log's many cells from getting most of the clicks.
  const groups = [...new Set(controls.map(({ group }) => group))];
  const isInPopup = groups.includes('popup') && chance(prng, 4, 5);
  const hasPrompt = controls.some(({ kind }) => kind === 'prompt');
  function operateControl(): Step {
    const chosenGroup = isInPopup ? 'popup' : pick(prng, groups);
    const { name, kind, isFocusable } = pick(
      prng,
      controls.filter(({ group }) => group === chosenGroup),
    );
    if (kind === 'field') return ['fill', name, pick(prng, TEXTS)];
    if (kind === 'slider' && chance(prng, 1, 2)) return ['drag', name, below(prng, 400) - 200];
    if (isInPopup && chance(prng, 1, 10)) return ['scroll', name, pick(prng, [-400, 400, 800])];
    return [isFocusable && chance(prng, 1, 4) ? 'enter' : 'click', name];
  }
  const choices: readonly (readonly [weight: number, steps: () => Step])[] = [
    [controls.length === 0 ? 0 : isInPopup ? 200 : 45, operateControl],
    [hasPrompt ? 10 : 0, () => ['type', pick(prng, [`put ${marker} 1`, `get ${marker}`])]],
    [hasPrompt ? 5 : 0, () => ['type', pick(prng, COMMANDS)]],
    [hasPrompt ? 0 : 5, () => ['press', '/']],
    [10, () => ['press', pick(prng, KEYS)]],
    [12, () => ['press', pick(prng, ['Escape', 'ArrowLeft', 'Control+z', 'PageDown'])]],
    [canScroll && controls.length > 0 ? 15 : 0, () => ['scroll', pick(prng, controls).name, pick(prng, [-400, -200, 200, 400])]],
    [8, () => ['wait']],
    [4, () => resize(prng)],
    [canGoBack ? 3 : 0, () => ['back']],
    [canGoForward ? 5 : 0, () => ['forward']],
    [2, () => ['reload']],
    [isInPopup ? 20 : 6, () => ['pause']],
    [1, () => ['open', pick(prng, pick(prng, URLS_BY_KIND))]],
  ];
  return pick(
    prng,
    choices.flatMap(([weight, steps]) => Array.from({ length: weight }, () => steps)),
  )();
}
