/** The welcome banner is for a first visit whose URL asks for nothing in particular. */
import { expect, it } from 'vitest';
import { showsWelcome } from '../../../src/ui/app/firstVisit.ts';

it.each([
  ['', 0, true],
  ['?seed=7', 0, true],
  ['', 1, false],
  ['?lesson=L01', 0, false],
  ['?scene=figure7', 0, false],
  ['?preset=paper', 0, false],
  ['?preset=unknown', 0, true],
  ['?embed=stage', 0, false],
  ['#run=abc', 0, false],
])('“%s” after %i visits: %s', (address, visits, isShown) => {
  expect(showsWelcome(new URL(address, 'https://example.org/'), visits)).toBe(isShown);
});
