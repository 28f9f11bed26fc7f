import { expect, it } from 'vitest';
import { fitBar, type MeasuredItem } from '../../../src/ui/components/bar/fitBar.ts';

const MENU = 30;
const ITEMS: readonly MeasuredItem[] = [
  { widths: { full: 100, short: 40 }, shortenAt: 2, hasMenuItems: true },
  { widths: { full: 50, short: 50 }, hideAt: 1, hasMenuItems: false },
  { widths: { full: 80, short: 20 }, shortenAt: 0, hideAt: 3, hasMenuItems: true },
  { widths: { full: 60, short: 60 }, hideAt: 4, hasMenuItems: true },
];

it.each([
  [290, 'full full full full', false],
  [289, 'full full short full', false],
  [229, 'full hidden short full', false],
  [179, 'short hidden short full', false],
  // Hiding the third item saves less than the menu's button takes.
  [119, 'short hidden hidden hidden', true],
])('takes the steps in the order of their priorities, in %i px', (available, forms, hasMenu) => {
  const fitted = fitBar(ITEMS, available, MENU);
  expect([fitted.forms.join(' '), fitted.hasMenu]).toEqual([forms, hasMenu]);
  expect(fitted.width).toBeLessThanOrEqual(available);
});

it('keeps an item without a priority, and reports the width that it needs', () => {
  expect(fitBar(ITEMS, 0, MENU)).toEqual({ forms: ['short', 'hidden', 'hidden', 'hidden'], hasMenu: true, width: 70 });
});

it('leaves room for a menu that is always there', () => {
  expect(fitBar(ITEMS, 290, MENU, true)).toMatchObject({ forms: ['full', 'full', 'short', 'full'], hasMenu: true });
});
