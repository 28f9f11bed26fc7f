/** The texts and positions of the labels of link faults. */
import { expect, test } from 'vitest';
import {
  layoutStage,
  linkSegment,
  memberPairs,
  nearestLink,
  withLabels,
} from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { along, centreOf, distanceTo } from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { placeFaultLabels } from '../../../../src/ui/regions/stage/plan/placeFaultLabels.ts';
import { NO_FAULTS } from '../../../../src/view/frame/faultTypes.ts';
import { type Frame, HOLD_POINT } from '../../../../src/view/index.ts';
import { cutLinks } from '../../../view/buildFrame.ts';
import { planAround } from './plans.ts';

test.each([
  [1, 4],
  [4, 1],
  [3, 4],
])('messages that are held from n%i to n%i do not cover the label', (from, to) => {
  const layout = layoutStage(5, { width: 457, height: 568 }, 70, 1, { hasRevisions: true });
  const queue = along(linkSegment(layout, from, to), HOLD_POINT);
  const labels = placeFaultLabels([{ forms: ['hold MsgApp'], link: [from, to], held: [[from, to]] }], layout, [], []);
  expect(labels.map((label) => distanceTo(label, queue) >= layout.glyph)).toEqual([true]);
});

test.each(memberPairs(7))('the label of the link from n%i to n%i is nearest to it, or names it', (a, b) => {
  const layout = withLabels(layoutStage(7, { width: 486, height: 675 }, 70), false);
  const [label] = placeFaultLabels([{ forms: ['200 ms'], link: [a, b] }], layout, [], []);
  if (label?.text === '200 ms') expect(nearestLink(layout, centreOf(label))).toEqual([a, b]);
  else expect(label?.text).toBe(`n${a}–n${b}\n200 ms`);
});

const textsOf = (faults: Partial<Frame['faults']>, cut = cutLinks()) =>
  planAround(layoutStage(5, { width: 700, height: 500 }), { cut, faults: { ...NO_FAULTS, ...faults } }).faultLabels.map(
    ({ text }) => text,
  );

test('a rule has one label, which names or counts its links', () => {
  const holdOn = (links: readonly (readonly [number, number])[]) =>
    textsOf({ rules: [{ type: 'hold', message: 'MsgApp', links }] });
  expect(holdOn([[1, 3]])).toEqual(['hold MsgApp']);
  expect(holdOn([3, 4, 5].map((to) => [1, to]))).toEqual(['n1 → n3, n4, n5\nhold MsgApp']);
  expect(holdOn(memberPairs(5).slice(1))).toEqual(['9 links:\nhold MsgApp']);
});

test('a latency is shared only if every link that is not cut has it', () => {
  const latencies = Object.fromEntries(
    memberPairs(5)
      .slice(1)
      .map((link) => [link.join('>'), 200_000]),
  );
  expect(textsOf({ latencies }, cutLinks([1, 2], [2, 1]))).toEqual([expect.stringMatching(/^9 links:\n200/)]);
  expect(textsOf({ latencies })).toHaveLength(9);
});
