/** The term colours of tokens.css are legible and distinguishable in every theme, also with a colour vision deficiency. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { mixColours } from '../../../src/ui/core/theme/cssTokens.ts';
import { ciede2000, contrast, difference, VISIONS } from './colourMath.ts';

const CSS = readFileSync(new URL('../../../src/ui/components/styles/tokens.css', import.meta.url), 'utf8');

const DARK = '[data-theme="dark"]';
const BLACK = `${DARK}[data-stage="black"]`;
const PRESENTATION = '[data-mode="projector"]';
/** The rules that apply to each theme, in the order of the cascade. */
const THEMES = {
  light: [':root'],
  dark: [':root', DARK],
  black: [':root', DARK, BLACK],
  'light presentation': [':root', PRESENTATION, `${PRESENTATION}:not(${DARK})`],
  'dark presentation': [':root', DARK, PRESENTATION, PRESENTATION + DARK],
  'black presentation': [':root', DARK, PRESENTATION, BLACK, PRESENTATION + DARK],
};

const TERMS = [1, 2, 3, 4, 5, 6, 7, 8];
const PAIRS = TERMS.flatMap((a) => TERMS.filter((b) => b > a).map((b) => [a, b] as const));
const NEIGHBOURS = TERMS.map((term) => [term, (term % TERMS.length) + 1] as const);
const BACKGROUNDS = ['page', 'stage', 'panel', 'shaded', 'selected', 'hover'];
const WCAG_AA = 4.5;

function declarationsOf(selector: string): [string, string][] {
  const body = CSS.split(`\n${selector} {`)[1]?.split('}')[0];
  if (body === undefined) throw new Error(`no rule for ${selector}`);
  return [...body.matchAll(/--([\w-]+): ([^;]+);/g)].map(([, name = '', value = '']) => [name, value]);
}

it('measures colours as the references do', () => {
  expect(contrast('#000000', '#ffffff')).toBeCloseTo(21);
  expect(contrast('#767676', '#ffffff')).toBeCloseTo(4.54);
  // Test data from Sharma, Wu and Dalal.
  expect(ciede2000([50, 2.6772, -79.7751], [50, 0, -82.7485])).toBeCloseTo(2.0425, 3);
  expect(ciede2000([50, 2.5, 0], [73, 25, -18])).toBeCloseTo(27.1492, 3);
  expect(difference('#c04040', '#608020', VISIONS.deuteranopia)).toBeLessThan(7);
});

describe.each(Object.entries(THEMES))('the %s theme', (_, selectors) => {
  const tokens = new Map(selectors.flatMap(declarationsOf));
  function token(name: string): string {
    const value = tokens.get(name);
    if (value === undefined) throw new Error(`--${name} is not defined`);
    return value;
  }

  it('has AA contrast for text on every background and fill', () => {
    const texts = ['text', 'text-2', 'text-3', ...TERMS.map((term) => `term-${term}`)];
    const pairs = [
      ...texts.flatMap((text) => BACKGROUNDS.map((background) => [text, background] as const)),
      ...[0, ...TERMS].map((term) => ['on-fill', `term-fill-${term}`] as const),
    ];
    expect(pairs.filter(([text, background]) => !(contrast(token(text), token(background)) >= WCAG_AA))).toEqual([]);
  });

  it.each(TERMS)('has AA contrast for text on the tint of term %i', (term) => {
    const tint = mixColours(token(`term-fill-${term}`), token('panel'), Number.parseFloat(token('fill-share')) / 100);
    for (const text of ['text', 'text-2', `term-${term}`])
      expect(contrast(token(text), tint), text).toBeGreaterThanOrEqual(WCAG_AA);
  });

  it('has a colour for pictures without terms that no term has', () => {
    const isLike = (own: string, other: string) => !(difference(token(own), token(other), VISIONS.normal) >= 12);
    expect(TERMS.filter((term) => isLike('text-2', `term-${term}`) || isLike('term-fill-0', `term-fill-${term}`))).toEqual([]);
  });

  describe.each([
    { prefix: 'term', neighbours: 19, anyTwo: 7 },
    // A fill always has its term's number on it, or a border in its line colour.
    { prefix: 'term-fill', neighbours: 14, anyTwo: 3.5 },
  ])('--$prefix-N', ({ prefix, neighbours, anyTwo }) => {
    const colour = (term: number) => token(`${prefix}-${term}`);
    const closerThan = (least: number, pairs: Readonly<typeof PAIRS>, vision: Parameters<typeof difference>[2]) =>
      pairs.filter(([a, b]) => !(difference(colour(a), colour(b), vision) >= least));

    it.each(Object.entries(VISIONS))('tells terms apart with %s vision', (_, vision) => {
      expect(closerThan(neighbours, NEIGHBOURS, vision)).toEqual([]);
      expect(closerThan(anyTwo, PAIRS, vision)).toEqual([]);
    });

    it('sets the first four terms, and terms 2 and 5, well apart', () => {
      const pairs = PAIRS.filter(([a, b]) => b <= 4 || (a === 2 && b === 5));
      expect(closerThan(19, pairs, VISIONS.normal)).toEqual([]);
    });

    it('sets terms 1 and 6, and terms 3 and 5, well apart, which Figure 7 compares', () => {
      const pairs = [
        [1, 6],
        [3, 5],
      ] as const;
      expect(closerThan(27, pairs, VISIONS.normal)).toEqual([]);
    });

    it('has no colour like the yellow of a mention', () => {
      expect(TERMS.filter((term) => !(difference(colour(term), token('mention'), VISIONS.normal) >= 12))).toEqual([]);
    });

    it('has no colour like the fault red', () => {
      expect(TERMS.filter((term) => !(difference(colour(term), token('fault'), VISIONS.normal) >= 21))).toEqual([]);
    });
  });
});
