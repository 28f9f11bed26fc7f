/** The check that only layouts know the window, on planted files. */
import { describe, expect, it } from 'vitest';
import { checkOwnBox } from '../../../scripts/checks/ownBox.ts';

const SHEET = 'regions/log/Log.module.css';
const SCRIPT = 'regions/log/rows/Row.tsx';

/** The paths are in `src/ui`. */
function violations(files: Readonly<Record<string, string>>): string[] {
  const texts = new Map(Object.entries(files).map(([file, text]) => [`src/ui/${file}`, text]));
  return checkOwnBox(texts).map(({ line, why }) => `${line} ${why}`);
}

it.each(['@media (max-width: 719px) {}', '@media (pointer: fine) and\n(height < 500px) {}', '@media (orientation: portrait) {}'])(
  'rejects %s even in a layout',
  (text) => {
    for (const file of [SHEET, 'app/layouts/Layout.module.css'])
      expect(violations({ [file]: text })).toEqual([expect.stringContaining('1 queries the window with @media')]);
  },
);

describe.each([
  [SHEET, '[data-window~="phone"] .a {}', 'does not write'],
  [SHEET, '.a { width: calc(100vw - 8px); }', 'window unit'],
  [SHEET, '.a { height: 0.5dvh; }', 'window unit'],
  [SHEET, ':root[data-has-lesson] .a {}', 'flag'],
  [SHEET, 'html[data-mode="projector"][data-class] .a {}', 'flag'],
  [SHEET, ':where(:root):not([data-has-lesson]) .a {}', 'flag'],
  [SHEET, ':global(#root) .a {}', '#root'],
  [SCRIPT, 'useWindowSize(isNarrow);', 'queries the window'],
  [SCRIPT, 'const { innerHeight } = window;', 'queries the window'],
  [SCRIPT, "useMedia('(pointer: fine) and (min-width: 900px)');", 'queries the window'],
  [SCRIPT, "const style = { height: '50vh' };", 'window unit'],
  [SCRIPT, "document.documentElement.dataset.class = '';", 'flag'],
  [SCRIPT, "document.documentElement.toggleAttribute('data-class');", 'flag'],
])('%s with %s', (file, text, why) => {
  it('is rejected at its line', () => {
    expect(violations({ [file]: `/* A comment\n of two lines. */\n${text}` })).toContainEqual(expect.stringMatching(`^3 .*${why}`));
  });

  it('is allowed in a layout and in a popup', () => {
    for (const folder of ['app/layouts', 'components/popups'])
      expect(violations({ [file.replace('regions/log', folder)]: text })).toEqual([]);
  });
});

it.each([
  [SHEET, '@media (pointer: coarse), (hover: none), (forced-colors: active), (prefers-reduced-motion), print { .a { width: 0; } }'],
  [SHEET, '@container log (max-width: 30em) { .a { width: 50cqw; } }'],
  [SHEET, ':root[data-theme="dark"] [data-hue="1"], :root:not([data-mode="projector"]) [aria-pressed], .a[data-highlighted] {}'],
  [SHEET, '/* Not 100vw, nor @media (width < 9em). */'],
  [SCRIPT, "useMedia('(pointer: coarse)'); // not innerWidth"],
  [SCRIPT, "const isDark = document.documentElement.dataset.theme === 'dark';"],
  [SCRIPT, "const label = 'a'; function fit(width: number) { return 'b'; }"],
])('allows %s with %s', (file, text) => {
  expect(violations({ [file]: text })).toEqual([]);
});

describe('attributes', () => {
  const rejected = [expect.stringContaining('which its folder does not write')];

  it.each([
    [SCRIPT, '<p data-is-open />', []],
    [SCRIPT, "element.dataset.isOpen = '';", []],
    ['regions/dock/Dock.tsx', "import styles from '../log/Log.module.css';\n<p data-is-open />", []],
    ['regions/dock/Dock.tsx', '<p data-is-open />', rejected],
    [SCRIPT, '<p data-is-opening />', rejected],
    [SCRIPT, "element.closest('[data-is-open]');", rejected],
  ])('a selector, given %s with %s', (file, text, expected) => {
    expect(violations({ [SHEET]: '[data-is-open] .a {}', [file]: text })).toEqual(expected);
  });

  it('needs the value of a shared name to be written too', () => {
    const script = { [SCRIPT]: `<p data-region="log" onClick={() => find('[data-region="dock"]')} />` };
    expect(violations({ ...script, [SHEET]: '[data-region="log"] {}' })).toEqual([]);
    expect(violations({ ...script, [SHEET]: '[data-region="dock"] {}' })).toEqual(rejected);
  });
});
