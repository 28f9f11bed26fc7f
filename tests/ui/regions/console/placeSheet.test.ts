/** The console's sheet on a phone leaves the task above it uncovered, as long as the keyboard leaves room to type. */
import { expect, it } from 'vitest';
import { placeSheet } from '../../../../src/ui/regions/console/useSheetHeight.ts';

it.each([
  ['below the task', { offsetTop: 0, height: 480 }, 200, { top: 200, availableHeight: 280 }],
  ['over the end of a long task', { offsetTop: 0, height: 380 }, 260, { top: 200, availableHeight: 180 }],
  ['at the top of a very low viewport', { offsetTop: 0, height: 150 }, 200, { top: 0, availableHeight: 150 }],
  ['in a viewport that the browser has panned', { offsetTop: 300, height: 480 }, 200, { top: 300, availableHeight: 480 }],
])('starts %s', (_name, viewport, slotTop, expected) => {
  expect(placeSheet(viewport, slotTop)).toEqual(expected);
});
