/** The rewriting of px as rem in the style sheets. */
import { expect, it } from 'vitest';
import { toRem } from '../../../scripts/build/pxToRem.ts';

it.each([
  ['12px', '0.75rem'],
  ['0 -8px 2.5px', '0 -0.5rem 0.15625rem'],
  ['calc(100% - 24px)', 'calc(100% - 1.5rem)'],
  ['500 var(--fs-0)/16px var(--font-mono)', '500 var(--fs-0)/1rem var(--font-mono)'],
  ['dialog (width < 640px)', 'dialog (width < 40rem)'],
])('rewrites %s', (value, expected) => {
  expect(toRem(value)).toBe(expected);
});

it.each(['0px 1px 1.5px 2px', '"16px"', 'url(icon-16px.svg)', 'var(--gap16px)'])('leaves %s', (value) => {
  expect(toRem(value)).toBe(value);
});
