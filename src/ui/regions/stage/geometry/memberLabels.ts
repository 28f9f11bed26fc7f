/** Reserves a label beside each member, outside the ring. Its size is fixed, so that a changing text moves nothing. */
import { createPlacer } from './labelPlacer.ts';
import type { MemberPosition, RingLayout } from './layoutTypes.ts';
import { CLIENT_LINES, labelSize, leaderMarkRect, reachOf } from './memberBounds.ts';
import { centreOf, distanceTo, inside, meanOf, polar, type Rect, type Segment } from './primitives.ts';

/** Returns a function that gives every member a label clear of some walls, or undefined if they do not all fit. */
export function memberLabeller(layout: RingLayout): (walls: readonly Segment[]) => RingLayout | undefined {
  const members = layout.members.map((place): MemberPosition => ({ ...place, label: undefined }));
  const ring = { ...layout, members };
  if (ring.detail === 'none') return () => ring;
  const links = members.map((from, i) => ({ from, to: members[(i + 1) % members.length] ?? from }));
  const offsets = offsetsAround(ring);
  const middle = meanOf(members);
  // From the sides inwards, so that the two halves of the ring mirror each other.
  const labels = members
    .toSorted((a, b) => Math.abs(b.x - middle.x) - Math.abs(a.x - middle.x))
    .map((owner) => ({ owner, candidates: candidatesOf(owner, offsets, ring) }));
  return (walls) => {
    // A label that finds no room chooses first in the next attempt.
    for (let order = labels, attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const place = createPlacer({ ring, links, walls, labels: [] });
      const placed = new Map<MemberPosition, Rect | undefined>();
      const failed = order.find((label) => placed.set(label.owner, place(label)?.offset).get(label.owner) === undefined);
      if (failed === undefined) return { ...ring, members: members.map((member) => ({ ...member, label: placed.get(member) })) };
      if (failed === order[0]) break;
      order = [failed, ...order.filter((label) => label !== failed)];
    }
    return undefined;
  };
}

const MAX_ATTEMPTS = 5;

/** The positions outside the ring that are nearer to a member than to any other, starting with those that face outwards. */
function candidatesOf(owner: MemberPosition, offsets: readonly Rect[], { members, box, clientLines }: RingLayout) {
  const middle = meanOf(members);
  // Labels are wider than high, so the sides are preferred.
  const [dx, dy] = members.length < 3 ? [0, 1] : [1.5 * (owner.x - middle.x), owner.y - middle.y];
  const isNearestToOwner = (rect: Rect) => {
    const distance = distanceTo(rect, owner) + 4;
    return members.every((other) => other === owner || distanceTo(rect, other) > distance);
  };
  const candidates = [];
  for (const offset of offsets) {
    const [x, y, { width, height }] = [owner.x + offset.x, owner.y + offset.y, offset];
    if (x < 0 || y < 0 || x + width > box.width || y + height > box.height) continue;
    const centre = centreOf(offset);
    const outwardness = (centre.x * dx + centre.y * dy) / Math.sqrt(centre.x ** 2 + centre.y ** 2);
    const rect = { x, y, width, height, offset, outwardness };
    // Several clients make a label so tall that it could begin at its member and end beside another.
    const isOwn =
      isNearestToOwner(rect) && (clientLines <= CLIENT_LINES.named || isNearestToOwner({ ...rect, y: y + height / 2, height: 0 }));
    if (isOwn && !(members.length > 2 && inside(members, centreOf(rect)))) candidates.push(rect);
  }
  return candidates.sort((a, b) => b.outwardness - a.outwardness);
}

/** Label positions all around a member, relative to its centre. */
function offsetsAround(ring: RingLayout): readonly Rect[] {
  const { width, height } = labelSize(ring);
  const distance = reachOf(ring) + 1;
  const above = Math.max(distance, 1 - leaderMarkRect(ring, { x: 0, y: 0 }).y);
  return [false, true].flatMap((isUpper) =>
    // Top left corners for the lower right quarter, which the other quarters mirror.
    [
      ...[0.5, 0.375, 0.25, 0.125].map((fraction) => [distance, -fraction * height] as const),
      ...[90, 110, 130, 150].map((degrees) => polar(distance, degrees)),
      ...[0, 0.1, 0.2, 0.3, 0.4, 0.5].map((fraction) => [-fraction * width, isUpper ? above : distance] as const),
    ].flatMap(([x, y]) => [x, -x - width].map((left) => ({ x: left, y: isUpper ? -y - height : y, width, height }))),
  );
}
