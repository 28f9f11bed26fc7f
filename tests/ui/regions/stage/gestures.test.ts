/** What dragging a member, or drawing a line or a loop, would do. */
import { describe, expect, test } from 'vitest';
import { layoutStage, positionOf } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { placeNetwork } from '../../../../src/ui/regions/stage/geometry/networkPicture.ts';
import { along, distanceBetween, meanOf, type Point } from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { type Gesture, memberGesture, strokeGesture } from '../../../../src/ui/regions/stage/walls/gestures.ts';
import { groupsAcross } from '../../../../src/view/index.ts';
import { parseGroups, partitionFrame, upTo } from './partitions.ts';

/** The gesture's type and the groups in its preview, such as 'buildWall 12|345'. */
function outcomeOf(gesture: Gesture): string {
  if ('plan' in gesture) expect(gesture.plan.links).toEqual(gesture.links);
  if (gesture.links.length === 0) return gesture.type;
  return `${gesture.type} ${groupsAcross(gesture.links, upTo(5))
    .map((group) => group.join(''))
    .join('|')}`;
}

const ISOLATIONS = ['1|2345', '1345|2', '1245|3', '1235|4', '1234|5'].map((groups) => `buildWall ${groups}`);

describe.each([
  ['a laptop', 683, 461, 56],
  ['a phone', 390, 330, 42],
])('on %s', (_, width, height, base) => {
  const layout = layoutStage(5, { width, height }, base);
  const middle = meanOf(layout.members);
  const at = (member: number) => positionOf(layout, member);
  const outwards = (member: number, px: number) =>
    along({ from: at(member), to: middle }, -px / distanceBetween(at(member), middle));
  const drag = (member: number, to: Point, groups = '12345') =>
    memberGesture(member, { from: at(member), to }, placeNetwork(partitionFrame(parseGroups(groups)), layout), layout);
  const stroke = (pointAt: (fraction: number) => Point) =>
    strokeGesture(
      Array.from({ length: 61 }, (_point, i) => pointAt(i / 60)),
      { from: pointAt(0), to: pointAt(1) },
      layout,
    );

  function loop(members: readonly number[], turns: number): Gesture {
    const centre = meanOf(members.map(at));
    const radius = layout.outer + Math.max(...members.map((member) => distanceBetween(at(member), centre)));
    return stroke((fraction) => {
      const angle = 2 * Math.PI * turns * fraction;
      return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
    });
  }

  test('a sloppy click is still a click', () => {
    expect(drag(2, outwards(2, 25))).toEqual({ type: 'click', lines: [], links: [] });
  });

  test('dragging any member away cuts it off, and previews the wall', () => {
    const gestures = upTo(5).map((member) => drag(member, outwards(member, base + 5)));
    expect(gestures.map(outcomeOf)).toEqual(ISOLATIONS);
    for (const { lines } of gestures) expect(lines).not.toEqual([]);
  });

  test('dragging a member inwards or onto its neighbour cuts nothing', () => {
    for (const member of upTo(5))
      for (const to of [middle, at((member % 5) + 1)]) expect(outcomeOf(drag(member, to))).toBe('missed');
  });

  test('dragging an isolated member further away does nothing', () => {
    expect(outcomeOf(drag(2, outwards(2, base + 5), '1345|2'))).toBe('none');
  });

  test.each([
    [2, 4, '12|345', 'joinGroup 1|2345'],
    [2, 3, '12|34|5', 'joinGroup 1|234|5'],
    [5, 1, '12|34|5', 'joinGroup 125|34'],
    [1, 3, '1|2345', 'joinGroup'],
  ])('dragging n%i to n%i in %s moves it into that group', (member, host, groups, outcome) => {
    const gesture = drag(member, outwards(host, 20), groups);
    expect(gesture).toMatchObject({ member, host });
    expect(outcomeOf(gesture)).toBe(outcome);
  });

  test.each([1, -1, 0.82, -0.82, 1.4, -1.4])('a loop of %d turns cuts off the members in it, unless those are all', (turns) => {
    expect(upTo(5).map((member) => outcomeOf(loop([member], turns)))).toEqual(ISOLATIONS);
    expect(outcomeOf(loop([3, 4], turns))).toBe('buildWall 125|34');
    expect(outcomeOf(loop(upTo(5), turns))).toBe('missed');
  });

  test('a wobbly line is the straight line between its ends, even if it swerves around a member', () => {
    const y = at(2).y + 10;
    const straight = stroke((fraction) => ({ x: fraction * width, y }));
    expect(outcomeOf(straight)).toBe('buildWall 125|34');
    for (const waves of [1, 3, 8])
      expect(stroke((fraction) => ({ x: fraction * width, y: y - Math.round(40 * Math.sin(waves * Math.PI * fraction)) }))).toEqual(
        straight,
      );
  });
});
