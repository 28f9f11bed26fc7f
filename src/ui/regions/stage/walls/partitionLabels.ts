/** Finds free positions for the labels of walls and islands, and shortens a label that fits nowhere. */
import type { Island } from '../../../../view/index.ts';
import { estimateTextWidth } from '../../../core/format/estimateTextWidth.ts';
import { linkSegment, memberPairs, placedOrdinals, type StageLayout, scissorsPosition } from '../geometry/layout.ts';
import { coveredMembers } from '../geometry/memberBounds.ts';
import {
  along,
  type Box,
  corners,
  distanceTo,
  grow,
  inside,
  type Point,
  type Rect,
  rectCrossesSegment,
  rectsOverlap,
  type Segment,
} from '../geometry/primitives.ts';
import type { IslandArea } from './islandLayout.ts';

/** Minimum distance of a label from the edges of the stage, px. */
const EDGE = 4;

/**
 * The first format, at its first position, that has no penalty. If there is none, the format and position with the lowest.
 *
 * @param positionsOf in order of preference
 */
function bestLabel<Format>(
  formats: readonly [Format, ...Format[]],
  positionsOf: (format: Format) => readonly Rect[],
  penaltyOf: (rect: Rect) => number,
): { readonly format: Format; readonly rect: Rect } {
  let best = { format: formats[0], rect: { x: 0, y: 0, width: 0, height: 0 }, penalty: Number.POSITIVE_INFINITY };
  for (const format of formats) {
    for (const rect of positionsOf(format)) {
      const penalty = penaltyOf(rect);
      if (penalty === 0) return { format, rect };
      if (penalty < best.penalty) best = { format, rect, penalty };
    }
  }
  return { format: best.format, rect: best.rect };
}

/** Scores what a label would cover: members and `occupied` labels weigh most, then scissors, then links and waiting requests. */
function overlapPenalty(layout: StageLayout, occupied: readonly Rect[]): (rect: Rect) => number {
  const pairs = memberPairs(placedOrdinals(layout));
  const links = pairs.map(([a, b]) => linkSegment(layout, a, b));
  const scissors = pairs.map(([a, b]) => scissorsPosition(layout, a, b));
  const half = layout.glyph / 2;
  const maximizeButton = { x: layout.box.width - 36, y: 0, width: 36, height: 36 };
  return (rect) => {
    const covered = coveredMembers(layout, rect) + occupied.filter((other) => rectsOverlap(rect, other)).length;
    if (covered > 0) return 1_000 * covered;
    const withMessages = grow(rect, half);
    return (
      100 * scissors.filter((point) => distanceTo(rect, point) < 14).length +
      Number(rectsOverlap(rect, maximizeButton)) +
      links.filter((link) => rectCrossesSegment(withMessages, link)).length +
      layout.callPaths.filter(({ to }) => distanceTo(withMessages, to) === 0).length
    );
  };
}

/** Candidate offsets of a wall's label from the wall, as fractions of the label's width and height. */
const SHIFTS = [0, -0.2, 0.2, -0.4, 0.4].flatMap((across) => [0, -0.5, 0.5].map((down) => [across, down] as const));

/**
 * The text and position of a wall's label, preferably near the wall's upper end.
 *
 * @param texts from longest to shortest; the label also has an ×
 */
export function wallLabel(
  wall: Segment,
  texts: readonly [string, ...string[]],
  occupied: readonly Rect[],
  layout: StageLayout,
): { readonly text: string; readonly rect: Rect } {
  const { box, scale, charWidth } = layout;
  const downwards = wall.from.y <= wall.to.y ? wall : { from: wall.to, to: wall.from };
  const positionsOf = (text: string) => {
    const width = (text === '' ? 34 : estimateTextWidth(text) * 7.2 * charWidth + 42) * scale;
    const height = 28 * scale;
    return SHIFTS.flatMap(([across, down]) =>
      Array.from({ length: 25 }, (_, step): Rect => {
        const wallPoint = along(downwards, (step + 0.5) / 25);
        const x = Math.max(EDGE, Math.min(wallPoint.x + (across - 0.5) * width, box.width - EDGE - width));
        const y = Math.max(EDGE, Math.min(wallPoint.y + (down - 0.5) * height, box.height - EDGE - height));
        return { x, y, width, height };
      }),
    );
  };
  const { format, rect } = bestLabel(texts, positionsOf, overlapPenalty(layout, occupied));
  return { text: format, rect };
}

/** An island's label has its letter, its quorum dots and its status: on one line or two; without the status; or only the letter. */
export interface IslandLabelFormat {
  readonly form: 'line' | 'stacked' | 'brief' | 'letter';
  /** Set in a smaller font. */
  readonly isCompact: boolean;
}

const ISLAND_FORMATS: readonly [IslandLabelFormat, ...IslandLabelFormat[]] = [
  { form: 'line', isCompact: false },
  { form: 'stacked', isCompact: false },
  { form: 'line', isCompact: true },
  { form: 'stacked', isCompact: true },
  { form: 'brief', isCompact: true },
  { form: 'letter', isCompact: false },
];

function islandLabelSize({ form, isCompact }: IslandLabelFormat, needed: number, status: string, layout: StageLayout): Box {
  const [head, dot, gap, line, char] = isCompact ? [18, 14, 6, 20, 7.4] : [22, 16, 10, 24, 9.4];
  const [dots, text] = [head + needed * dot, estimateTextWidth(status) * char * layout.charWidth];
  const width = { line: dots + gap + text, stacked: Math.max(dots, text), brief: dots, letter: head }[form];
  return { width: width * layout.scale, height: (form === 'stacked' ? 2 * line : line) * layout.scale };
}

interface IslandObstacles {
  /** Labels that have been placed already. */
  readonly occupied: readonly Rect[];
  readonly walls: readonly Segment[];
  /** The areas of the other islands. */
  readonly areas: readonly (readonly Point[])[];
}

/** Candidate positions of an island's label, per axis. */
const GRID = 17;

/**
 * The format and position of an island's label: in a corner of a walled area, and otherwise near the island's members.
 *
 * @param status the longest status that the label may show
 */
export function islandLabel(
  island: Pick<Island, 'members' | 'needed'> & IslandArea,
  status: string,
  { occupied, walls, areas }: IslandObstacles,
  layout: StageLayout,
): { readonly format: IslandLabelFormat; readonly rect: Rect } {
  const { box, members } = layout;
  const own = members.filter(({ ordinal }) => island.members.includes(ordinal));
  const others = members.filter((place) => !own.includes(place));
  const distanceFrom = (places: readonly Point[], rect: Rect) => Math.min(...places.map((place) => distanceTo(rect, place)));
  const rank = (rect: Rect) => {
    const { x, y, width, height } = rect;
    // Lower corners come before upper ones.
    if (island.walled) return Math.min(x, box.width - x - width) + Math.min(y + 60, box.height - y - height);
    const distance = distanceFrom(own, rect);
    return distance + 4 * Math.max(0, distance + 12 - distanceFrom(others, rect));
  };
  const positionsOf = (format: IslandLabelFormat) => {
    const size = islandLabelSize(format, island.needed, status, layout);
    const edge = format.isCompact ? 2 * EDGE : 4 * EDGE;
    const at = (step: number, free: number) => Math.round(edge + ((free - 2 * edge) * step) / (GRID - 1));
    return Array.from({ length: GRID * GRID }, (_, i) => {
      const rect = { x: at(i % GRID, box.width - size.width), y: at(Math.floor(i / GRID), box.height - size.height), ...size };
      return { rect, rank: rank(rect) };
    })
      .filter(({ rect }) => island.walled || format.form === 'letter' || distanceFrom(own, rect) < distanceFrom(others, rect))
      .sort((a, b) => a.rank - b.rank)
      .map(({ rect }) => rect);
  };
  const overlap = overlapPenalty(layout, occupied);
  return bestLabel(ISLAND_FORMATS, positionsOf, (rect) => {
    const padded = grow(rect, 5);
    const isMisplaced =
      corners(padded).some((corner) => areas.some((area) => inside(area, corner))) ||
      walls.some((wall) => rectCrossesSegment(padded, wall));
    return isMisplaced ? 1_500 : overlap(rect);
  });
}
