/** Places the labels of link faults. */
import { HOLD_POINT } from '../../../../view/index.ts';
import { textWidth } from '../../../core/format/textWidth.ts';
import { createPlacer } from '../geometry/labelPlacer.ts';
import { linkSegment, linkSegments, type StageLayout, scissorsPosition } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import { along, distanceTo, gridOver, meanOf, type Rect, rectAround, type Segment } from '../geometry/primitives.ts';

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

/** From the middle of a link outwards. */
const FRACTIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];

/** Those of the labels that fit. */
export function placeFaultLabels(
  labels: readonly FaultLabel[],
  layout: StageLayout,
  walls: readonly Segment[],
  occupied: readonly Rect[],
): readonly (Rect & Pick<FaultLabel, 'isSetting'> & { readonly text: string })[] {
  const place = createPlacer({ ring: layout, links: linkSegments(layout), walls, labels: occupied });
  const middle = meanOf(layout.members);
  return labels.flatMap(({ forms, link, held = [], isSetting }) => {
    const candidates = forms.flatMap((text) => {
      const lines = text.split('\n');
      const width = Math.max(...lines.map((line) => textWidth(line, layout))) + 8;
      const size = { width, height: lines.length * lineHeight(layout) + 2 };
      if (link === undefined)
        return gridOver(layout.box, size, (rect) =>
          Math.hypot(rect.x + width / 2 - middle.x, rect.y + size.height / 2 - middle.y),
        ).map((rect) => ({ ...rect, text }));
      // Preferably clear of held messages, and then of the link's scissors and cut bars.
      const queues = held.map((each) => along(linkSegment(layout, ...each), HOLD_POINT));
      const coversQueue = (rect: Rect) => Number(queues.some((queue) => distanceTo(rect, queue) < layout.glyph));
      const coversScissors = (rect: Rect) => Number(distanceTo(rect, scissorsPosition(layout, ...link)) < 10);
      const onLink = FRACTIONS.map((fraction) => ({ ...rectAround(along(linkSegment(layout, ...link), fraction), size), text }));
      return [
        ...onLink,
        ...(isSetting ? [] : [0.8, -0.8].flatMap((factor) => onLink.map((rect) => besideLink(rect, layout, link, factor)))),
      ].sort((a, b) => coversQueue(a) - coversQueue(b) || coversScissors(a) - coversScissors(b));
    });
    // Messages would cover a label that lies on its link.
    const beside =
      isSetting &&
      link &&
      place({ candidates: [1, 1.5, 2].flatMap((factor) => candidates.map((rect) => besideLink(rect, layout, link, factor))) });
    const placed = beside ?? place({ candidates, isOpaque: true });
    return placed === undefined ? [] : { ...placed, ...(isSetting && { isSetting }) };
  });
}

/** Moves a label from its link to the side that faces away from the middle of the ring. `factor` multiplies the least distance. */
function besideLink<Label extends Rect>(label: Label, layout: StageLayout, link: readonly [number, number], factor: number): Label {
  const { from, to } = linkSegment(layout, ...link);
  const middle = meanOf(layout.members);
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
  const side = dx * (from.x - middle.x) + dy * (from.y - middle.y) < 0 ? -1 : 1;
  const distance =
    (side * factor * (Math.abs(dx) * (label.width + layout.glyph) + Math.abs(dy) * (label.height + layout.glyph))) / 2;
  return { ...label, x: label.x + dx * distance, y: label.y + dy * distance };
}
