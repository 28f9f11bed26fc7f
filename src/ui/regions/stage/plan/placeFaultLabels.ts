/** Places the labels of link faults. */
import { memberName } from '../../../../base/index.ts';
import { HOLD_POINT } from '../../../../view/index.ts';
import { textWidth } from '../../../core/format/textWidth.ts';
import { createPlacer } from '../geometry/labelPlacer.ts';
import { linkSegment, linkSegments, nearestLink, type StageLayout, scissorsPosition } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import {
  along,
  centreOf,
  distanceTo,
  gridOver,
  grow,
  meanOf,
  type Point,
  type Rect,
  rectAround,
  rectsOverlap,
  type Segment,
} from '../geometry/primitives.ts';
import { queuePlace } from '../geometry/queuePlace.ts';

export interface FaultLabel {
  /** From longest to shortest. Each may have several lines. */
  readonly forms: readonly string[];
  /** The link that it lies on; without one, it lies near the middle of the ring. */
  readonly link?: readonly [number, number];
  /** The directed links on which held messages wait. */
  readonly held?: readonly (readonly [number, number])[];
  /** It states a setting of the scenario, and lacks the colour of faults. */
  readonly isSetting?: true;
}

export type PlacedFaultLabel = Rect & Pick<FaultLabel, 'isSetting'> & { readonly text: string };

/** From the middle of a link outwards. */
const FRACTIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];

/** Those of the labels that fit. */
export function placeFaultLabels(
  labels: readonly FaultLabel[],
  layout: StageLayout,
  walls: readonly Segment[],
  occupied: readonly Rect[],
): readonly PlacedFaultLabel[] {
  const place = createPlacer({ ring: layout, links: linkSegments(layout), walls, labels: occupied });
  const middle = meanOf(layout.members);
  const sizeOf = (text: string) => {
    const lines = text.split('\n');
    return { width: Math.max(...lines.map((line) => textWidth(line, layout))) + 8, height: lines.length * lineHeight(layout) + 2 };
  };
  const near = ({ x, y }: Point, text: string) =>
    gridOver(layout.box, sizeOf(text), (rect) => Math.hypot(centreOf(rect).x - x, centreOf(rect).y - y)).map((rect) => ({
      ...rect,
      text,
    }));
  return labels.flatMap(({ forms, link, held = [], isSetting }) => {
    const queues = held.flatMap((each) => queuePlace(layout, ...each, HOLD_POINT)).map((rect) => grow(rect, layout.glyph / 3));
    const missesQueues = (rect: Rect) => !queues.some((queue) => rectsOverlap(rect, queue));
    const candidates = forms.flatMap((text) => {
      // Many queues leave no room in the middle, and the places next to the ring belong to the cards.
      if (link === undefined) return near(held.length > layout.members.length ? { x: 0, y: 0 } : middle, text);
      const size = sizeOf(text);
      // Preferably clear of the link's scissors and cut bars.
      const coversScissors = (rect: Rect) => Number(distanceTo(rect, scissorsPosition(layout, ...link)) < 10);
      const onLink = FRACTIONS.map((fraction) => ({ ...rectAround(along(linkSegment(layout, ...link), fraction), size), text }));
      const isOwn = (other?: readonly number[]) => other?.every((member) => link.includes(member));
      // Beside its link, it must be nearer to no other, unless held messages show which one is meant.
      const offLink = (isSetting ? [] : [0.8, -0.8, 1.8, -1.8])
        .flatMap((factor) => onLink.map((rect) => besideLink(rect, layout, link, factor)))
        .filter((rect) => held.some(isOwn) || isOwn(nearestLink(layout, centreOf(rect))));
      return [...onLink, ...offLink].sort((a, b) => coversScissors(a) - coversScissors(b));
    });
    // Messages would cover a label that lies on its link.
    const beside =
      isSetting &&
      link &&
      place({ candidates: [1, 1.5, 2].flatMap((factor) => candidates.map((rect) => besideLink(rect, layout, link, factor))) });
    // A label that has no room at its link names the link, or it would be taken for another's.
    const named = () =>
      link && !isSetting
        ? near(scissorsPosition(layout, ...link), `${memberName(link[0])}–${memberName(link[1])}\n${forms[0]}`)
        : [];
    const placeAmong = (rects: typeof candidates) => place({ candidates: rects.filter(missesQueues), isOpaque: true });
    const placed = beside ?? placeAmong(candidates) ?? placeAmong(named());
    return placed === undefined ? [] : { ...placed, ...(isSetting && { isSetting }) };
  });
}

/** Moves a label from its link to the side that faces away from the middle of the ring. `factor` multiplies the least distance. */
function besideLink<Label extends Rect>(label: Label, layout: StageLayout, link: readonly [number, number], factor: number): Label {
  const { from, to } = linkSegment(layout, ...link);
  const middle = meanOf(layout.members);
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const dx = Math.sin(angle);
  const dy = -Math.cos(angle);
  const side = dx * (from.x - middle.x) + dy * (from.y - middle.y) < 0 ? -1 : 1;
  const distance =
    (side * factor * (Math.abs(dx) * (label.width + layout.glyph) + Math.abs(dy) * (label.height + layout.glyph))) / 2;
  return { ...label, x: label.x + dx * distance, y: label.y + dy * distance };
}
