/** Places the token of a watch event that has arrived: on its card's line, with the longest words that cover nothing. */
import { type TextFont, textWidth } from '../../../core/format/textWidth.ts';
import { labelRects } from '../geometry/memberBounds.ts';
import {
  along,
  type Box,
  distanceTo,
  grow,
  type Rect,
  rectAround,
  rectCrossesSegment,
  rectsOverlap,
  type Segment,
  segmentsOf,
} from '../geometry/primitives.ts';
import type { CardScene } from './cardPlace.ts';
import type { ClientCard } from './clientCards.ts';

export interface PlacedToken extends Rect {
  /** Empty if no words fit. */
  readonly text: string;
  readonly fontSize: number;
}

/** em */
const HEIGHT = 1.5;
const PADDING = 0.35;
/** The diameter of a token without words, em. */
export const DOT_SIZE = 1.25;
/** The token's centre is tried at these fractions of the line's last segment. */
const FRACTIONS = [0.5, 0.55, 0.6, 0.525, 0.575, 0.65, 0.7, 0.45, 0.4, 0.8];

/** Returns one result for each card. @param taken other things that stand on the stage */
export function placeTokens(
  cards: readonly ClientCard[],
  scene: CardScene,
  taken: readonly Rect[] = [],
): readonly (PlacedToken | undefined)[] {
  const obstacles = [...scene.labels, ...cards, ...taken];
  return cards.map(({ view, line = [], font }) => {
    const segment = view.arrival && segmentsOf(line).at(-1);
    if (view.arrival === undefined || segment === undefined || view.isDisconnected) return undefined;
    const token = wordedToken(view.arrival.forms, segment, font, scene, obstacles) ?? dotToken(segment, font);
    obstacles.push(token);
    return token;
  });
}

function wordedToken(
  forms: readonly string[],
  segment: Segment,
  font: TextFont,
  scene: CardScene,
  obstacles: readonly Rect[],
): PlacedToken | undefined {
  for (const text of forms) {
    for (const fontSize of new Set([font.fontSize, scene.layout.minFontSize])) {
      const size = { width: textWidth(text, { ...font, fontSize }) + 2 * PADDING * fontSize, height: HEIGHT * fontSize };
      const rect = candidatesOn(segment, size).find((each) => isFree(each, scene, obstacles));
      if (rect !== undefined) return { ...rect, text, fontSize };
    }
  }
  return undefined;
}

/** The line passes through the token's middle, or else through one of its ends. */
function candidatesOn(segment: Segment, size: Box): readonly Rect[] {
  const centred = FRACTIONS.map((fraction) => rectAround(along(segment, fraction), size));
  const shift = Math.max(0, size.width / 2 - size.height);
  return [0, -shift, shift].flatMap((dx) => centred.map((rect) => ({ ...rect, x: rect.x + dx })));
}

function isFree(rect: Rect, { layout, walls }: CardScene, obstacles: readonly Rect[]): boolean {
  const spaced = grow(rect, 1);
  const isInside = spaced.x >= 0 && spaced.y >= 0 && spaced.x + spaced.width <= layout.box.width;
  const labels = layout.members.flatMap((member) => labelRects(layout, member));
  return (
    isInside &&
    layout.members.every((member) => distanceTo(spaced, member) >= layout.outer) &&
    ![...obstacles, ...labels].some((other) => rectsOverlap(spaced, other)) &&
    !walls.some((wall) => rectCrossesSegment(spaced, wall))
  );
}

/** It touches the card, where a travelling token ends. */
function dotToken({ from, to }: Segment, { fontSize }: TextFont): PlacedToken {
  const diameter = DOT_SIZE * fontSize;
  const centre = along({ from: to, to: from }, Math.min(1, diameter / 2 / Math.hypot(to.x - from.x, to.y - from.y)));
  return { ...rectAround(centre, { width: diameter, height: diameter }), text: '', fontSize };
}
