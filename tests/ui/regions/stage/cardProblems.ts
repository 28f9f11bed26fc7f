/** Finds cards that are clipped, and cards or lines that cross something else on the stage. */
import { rowWidth } from '../../../../src/ui/regions/stage/clients/cardRows.ts';
import type { ClientCard } from '../../../../src/ui/regions/stage/clients/clientCards.ts';
import type { StageLayout } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { miniLogHeight, minValueWidth, valueRect } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import {
  centreOf,
  crossing,
  distanceTo,
  distanceToSegment,
  grow,
  rectAround,
  rectCrossesSegment,
  rectsOverlap,
  type Segment,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';

export const textOf = ({ rows }: ClientCard) => rows.map(({ name = '', text }) => name + text).join('');

export function problemsOf(cards: readonly ClientCard[], layout: StageLayout, walls: readonly Segment[], height: number): string[] {
  const { members, radius, box } = layout;
  return cards.flatMap((card) => {
    const owner = members.find(({ ordinal }) => ordinal === card.view.member);
    const lines = (card.line ?? []).slice(1).map((to, i) => ({ from: card.line?.[i] ?? to, to }));
    const values = members.flatMap((place) => ((layout.hasValues || layout.miniLog) && valueRect(layout, place)) || []);
    // A line may begin at the edge of its own member's value, or of its mini log if no value is drawn.
    const reserved = owner && valueRect(layout, owner);
    const own = reserved && (layout.hasValues ? reserved : { ...reserved, height: miniLogHeight(layout) });
    const core = own && grow(rectAround(centreOf(own), { ...own, width: minValueWidth(layout) }), -1);
    const crossable = values.map((value) => (core && value.x === own?.x && value.y === own.y ? core : value));
    const checks = {
      'is clipped': card.x < 0 || card.y < 0 || card.x + card.width > box.width || card.y + card.height > height,
      'has a row that is too long': card.rows.some((row) => rowWidth(row, card.font) > card.width + 0.01),
      'covers a member': members.some((place) => distanceTo(card, place) < layout.outer),
      'covers a value': values.some((value) => rectsOverlap(card, value)),
      'covers a card': cards.some((other) => other !== card && rectsOverlap(card, other)),
      'covers a wall': walls.some((wall) => rectCrossesSegment(card, wall)),
      'has a line through a member': lines.some((line) => members.some((place) => distanceToSegment(line, place) < radius - 1)),
      'has a line through a value': lines.some((line) => crossable.some((value) => rectCrossesSegment(value, line))),
      'has a line through a wall': lines.some((line) => walls.some((wall) => crossing(line, wall) !== undefined)),
    };
    return Object.entries(checks).flatMap(([problem, holds]) => (holds ? `the card at n${card.view.member} ${problem}` : []));
  });
}
