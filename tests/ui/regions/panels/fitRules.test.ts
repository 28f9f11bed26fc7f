// @vitest-environment happy-dom
/** What the docked Rules panel leaves out of a decision. */
import { expect, it } from 'vitest';
import { fitRules } from '../../../../src/ui/regions/panels/rules/fitRules.ts';

const HEIGHTS: Record<string, number> = { '': 300, checks: 200, 'checks sentences': 100 };

it.each([
  [300, true, ''],
  [250, true, 'checks'],
  [50, true, 'checks sentences'],
  [50, false, ''],
])('a box of %i px (may omit: %s) omits "%s"', (height, mayOmit, omitted) => {
  const box = document.createElement('div');
  Object.defineProperties(box, { clientHeight: { value: height }, scrollHeight: { get: () => HEIGHTS[box.dataset.omits ?? ''] } });
  fitRules(box, mayOmit);
  expect(box.dataset.omits).toBe(omitted);
});
