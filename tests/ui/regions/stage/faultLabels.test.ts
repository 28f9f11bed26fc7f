/** The position of a fault's label on its link. */
import { expect, test } from 'vitest';
import {
  layoutStage,
  linkSegment,
  memberPairs,
  nearestLink,
  withLabels,
} from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { along, centreOf, distanceTo } from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { placeFaultLabels } from '../../../../src/ui/regions/stage/links/placeFaultLabels.ts';
import { HOLD_POINT } from '../../../../src/view/index.ts';

test.each([
  [1, 4],
  [4, 1],
])('messages that are held from n%i to n%i do not cover the label', (from, to) => {
  const layout = layoutStage(5, { width: 457, height: 568 }, 70, 1, { hasRevisions: true });
  const queue = along(linkSegment(layout, from, to), HOLD_POINT);
  const labels = placeFaultLabels([{ forms: ['hold MsgApp'], link: [1, 4], held: [[from, to]] }], layout, [], []);
  expect(labels.map((label) => distanceTo(label, queue) >= layout.glyph)).toEqual([true]);
});

test.each(memberPairs(7))('the label of the link from n%i to n%i is nearest to it, or names it', (a, b) => {
  const layout = withLabels(layoutStage(7, { width: 486, height: 675 }, 70), false);
  const [label] = placeFaultLabels([{ forms: ['200 ms'], link: [a, b] }], layout, [], []);
  if (label?.text === '200 ms') expect(nearestLink(layout, centreOf(label))).toEqual([a, b]);
  else expect(label?.text).toBe(`n${a}–n${b}\n200 ms`);
});
