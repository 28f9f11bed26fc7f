/** Places the tally of acknowledgements at its leader's rim, in the room that the cards leave. */
import type { Messages } from '../../../../i18n/index.ts';
import { textWidth } from '../../../core/format/textWidth.ts';
import { isClear, isObstructed } from '../geometry/labelPlacer.ts';
import { linkSegment, positionOf } from '../geometry/layout.ts';
import { lineHeight, reachOf } from '../geometry/memberBounds.ts';
import {
  along,
  centreOf,
  distanceBetween,
  distanceTo,
  grow,
  offsetOf,
  type Point,
  polar,
  type Rect,
  rectAround,
  rectCrossesSegment,
  type Segment,
} from '../geometry/primitives.ts';
import type { StagePlan } from './planStage.ts';

/** The facts that decide a tally's place, so that it does not move while it fills. */
export interface TallyOutline {
  readonly leader: number;
  readonly needed: readonly number[];
}

export interface PlacedTally extends Rect {
  /** Without room for words, it has only its dots. */
  readonly hasWords: boolean;
  /** A line from this point of the leader's rim shows whose tally it is. */
  readonly anchor: Point;
}

/** The distance between two dots, and the width of the word before each row of a joint configuration; em. */
export const DOT_PITCH = 1.2;
export const SIDE_WIDTH = 2.3;
const DIRECTIONS = Array.from({ length: 36 }, (_, i) => polar(1, i * 10));
/** From the leader's rim, em. */
const DISTANCES = [0.1, 0.8, 1.6, 2.6];
/** These count like a distance in em. On a link of the leader, the tally would hide the messages that it counts. */
const COST = { dotsOnly: 3, hiddenLink: 4 };

export function placeTally(
  { leader, needed }: TallyOutline,
  { layout, walls, labels }: StagePlan,
  cards: { readonly rects: readonly Rect[]; readonly lines: readonly Segment[] },
  texts: Messages['phases']['tally'],
): PlacedTally | undefined {
  const owner = positionOf(layout, leader);
  const font = { ...layout, fontSize: layout.smallFontSize };
  const em = font.fontSize;
  const dots = (Math.max(...needed) * DOT_PITCH + (needed.length > 1 ? SIDE_WIDTH : 0)) * em;
  const words = textWidth(texts.needs(needed[0] ?? 0), font, 500);
  const links = layout.members.flatMap(({ ordinal }) => (ordinal === leader ? [] : linkSegment(layout, leader, ordinal)));
  const occupied = [...labels, ...cards.rects];
  const candidates = [true, false].flatMap((hasWords) => {
    const size = {
      width: Math.max(dots, hasWords ? words : 0) + 8,
      height: (needed.length + (hasWords ? 2 : 0)) * lineHeight(font) + 6,
    };
    const offsets = DISTANCES.flatMap((ems) => DIRECTIONS.map((each) => offsetOf(size, each, reachOf(layout) + ems * em)));
    return offsets.map(({ x, y }) => ({ ...rectAround({ x: owner.x + x, y: owner.y + y }, size), hasWords }));
  });
  const isFree = (rect: Rect) =>
    isClear(layout, occupied, rect) &&
    layout.members.every((other) => distanceTo(rect, other) >= distanceTo(rect, owner)) &&
    !walls.some((wall) => isObstructed(rect, owner, wall, 3)) &&
    !cards.lines.some((line) => rectCrossesSegment(grow(rect, 3), line));
  const costOf = (rect: Omit<PlacedTally, 'anchor'>) =>
    distanceTo(rect, owner) / em +
    (rect.hasWords ? 0 : COST.dotsOnly) +
    COST.hiddenLink * links.filter((link) => rectCrossesSegment(rect, link)).length;
  const [best] = candidates.filter(isFree).sort((a, b) => costOf(a) - costOf(b));
  if (best === undefined) return undefined;
  const to = centreOf(best);
  return { ...best, anchor: along({ from: owner, to }, layout.radius / distanceBetween(owner, to)) };
}
