/** The page's scale, from the window and the default font size. */
import { expect, it } from 'vitest';
import { pageScale } from '../../../src/ui/core/theme/pageScale.ts';

const smallestText = (width: number, height: number, defaultFont = 16) => Math.round(12 * pageScale(width, height, defaultFont));

it.each([
  [320, 256, 12],
  [390, 664, 12],
  [1280, 551, 12],
  [1366, 657, 12],
  [1440, 790, 12],
  [2560, 657, 12],
  [1920, 911, 15],
  [1920, 945, 15],
  [2560, 1300, 17],
])('a window of %i×%i has text of %i px', (width, height, expected) => {
  expect(smallestText(width, height)).toBe(expected);
});

it.each([
  [1536, 730],
  [1920, 945],
  [2560, 1300],
  [3840, 2000],
])('each step of the zoom enlarges the text in a window of %i×%i', (width, height) => {
  const sizes = [0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5].map((zoom) => zoom * smallestText(width / zoom, height / zoom));
  for (let step = 1; step < sizes.length; step++) expect(sizes[step]).toBeGreaterThan(Number(sizes[step - 1]));
});

it('grows with a larger default font, and does not shrink with a smaller one', () => {
  expect([9, 16, 20, 24, 32].map((font) => smallestText(1366, 657, font))).toEqual([12, 12, 15, 18, 24]);
  expect([9, 16, 20, 24, 32].map((font) => smallestText(1920, 945, font))).toEqual([15, 15, 16, 18, 24]);
});

it('leaves a phone the width of the narrowest layout', () => {
  expect(smallestText(390, 664, 32)).toBe(14);
  expect(smallestText(300, 500, 32)).toBe(12);
});
