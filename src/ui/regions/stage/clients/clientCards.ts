/**
 * Places cards beside members. A card starts in the rows that its member's label reserves, and widens or wraps into the free
 * space around them. Failing that, it stands elsewhere near its member, with a line to it. It is shortened last, and never condensed.
 * It avoids cut links. The card of a finished request is dropped if it would cover one, or a wall.
 */
import { createPlacer, EDGE } from '../geometry/labelPlacer.ts';
import { linkSegments, type MemberPosition, type StageLayout } from '../geometry/layout.ts';
import { CLIENT_LINES, clientGap, labelRects, labelRows, labelSize, lineHeight, reachOf } from '../geometry/memberBounds.ts';
import {
  along,
  type Box,
  distanceTo,
  distanceToSegment,
  grow,
  offsetOf,
  type Point,
  polar,
  type Rect,
  rectAround,
  rectCrossesSegment,
  type Segment,
} from '../geometry/primitives.ts';
import { type CardRow, cardRows, rowWidth } from './cardRows.ts';
import type { ClientView } from './clientViews.ts';

interface CardText extends Box {
  readonly view: ClientView;
  readonly rows: readonly CardRow[];
}

export interface ClientCard extends CardText, Rect {
  readonly member: number;
  /** From its member. An unnamed client in that member's label has none. */
  readonly line?: readonly Point[] | undefined;
}

/** Between stacked cards, and between them and the member's own rows, px. */
const GAP = 3;
/** The widths that a card tries before that of a label, em. */
const WIDTHS = [17, 13, 11];
/** From a member to a card outside its label, em. */
const DISTANCES = [0.5, 1.2, 2, 3, 4.5, 6];
const DIRECTIONS = Array.from({ length: 24 }, (_, i) => polar(1, i * 15));

/**
 * @param views by position in `layout.members`
 * @param occupied the labels of walls, islands and faults
 */
export function placeClientCards(
  views: readonly (readonly ClientView[])[],
  layout: StageLayout,
  walls: readonly Segment[],
  occupied: readonly Rect[],
  cutLinks: readonly Segment[] = [],
): readonly ClientCard[] {
  const cards: ClientCard[] = [];
  const links = linkSegments(layout);
  const widths = [...WIDTHS.map((ems) => ems * layout.fontSize), labelSize({ ...layout, detail: 'narrow' }).width];

  /** Places cards as one stack. */
  function place(owner: MemberPosition, own: readonly ClientView[], slot?: Slot): void {
    if (own.length === 0) return;
    const ring = {
      ...layout,
      members: layout.members.map((each) => (each === owner && slot ? { ...each, label: slot.otherRows } : each)),
    };
    const placer = createPlacer({ ring, links, walls, labels: [...occupied, ...cards] });
    const hasTitles = layout.clientLines >= own.length * CLIENT_LINES.named;
    const stackOf = (width: number, wraps: boolean) => stack(own.map((view) => cardText(view, width, wraps, hasTitles, layout)));
    const isOnCut = (rect: Rect) => cutLinks.some((link) => rectCrossesSegment(grow(rect, GAP), link));
    // Beside a wall, a card's place says on which side its client is.
    const isAstray = (rect: Rect) =>
      walls.length > 0 && layout.members.some((other) => distanceTo(rect, other) < distanceTo(rect, owner));
    const attempt = (wraps: boolean, positions: (size: Box) => Iterable<Position>, isOpaque = false, isStrict = true) => {
      function* candidates() {
        for (const width of widths) {
          const form = stackOf(width, wraps);
          for (const position of positions(form))
            if (!isStrict || !(isAstray(position) || isOnCut(position))) yield { ...form, ...position };
        }
      }
      return placer({ candidates: candidates(), owner, isOpaque });
    };
    const inLabel = (size: Box) => (slot === undefined ? [] : positionsAt(slot, size, owner, layout));
    const nearby = (size: Box) => positionsAround(owner, size, ring);
    const lastResort = (): (Stack & Position) | undefined => {
      const mustStay = !own.every(({ isFinished }) => isFinished);
      if (slot === undefined) return attempt(false, nearby, true) ?? (mustStay ? attempt(false, nearby, true, false) : undefined);
      const form = stackOf(slot.width, false);
      const rect = alignIn(slot, form, slot.align);
      return mustStay || !(isOnCut(rect) || walls.some((wall) => rectCrossesSegment(rect, wall)))
        ? { ...form, ...rect }
        : undefined;
    };
    const whole = (coversLinks: boolean) => attempt(true, inLabel, coversLinks) ?? attempt(true, nearby, coversLinks);
    const found = whole(false) ?? whole(true) ?? attempt(false, inLabel) ?? lastResort();
    if (found === undefined) return;
    let { y } = found;
    for (const text of slot?.isAbove ? found.texts.toReversed() : found.texts) {
      const card = { ...text, member: owner.ordinal, x: found.x, y, width: found.width };
      const { from, to } = lineTo(card, owner, layout);
      cards.push({ ...card, line: found.isOutside || text.view.isNamed ? [from, to] : undefined });
      y += text.height + GAP;
    }
  }

  const overflow = layout.members.flatMap((owner, i) => {
    const own = views[i] ?? [];
    const slot = own.length === 0 ? undefined : slotOf(owner, layout);
    const count = slot === undefined ? 0 : Math.floor(layout.clientLines / CLIENT_LINES.plain);
    place(owner, own.slice(0, count), slot);
    return own.slice(count).map((view) => ({ owner, view }));
  });
  for (const { owner, view } of overflow) place(owner, [view]);
  const order = views.flat();
  return cards.sort((a, b) => order.indexOf(a.view) - order.indexOf(b.view));
}

function cardText(view: ClientView, maxWidth: number, wraps: boolean, hasTitle: boolean, layout: StageLayout): CardText {
  const rows = cardRows(view, maxWidth, { wraps, rows: hasTitle ? 3 : 2 }, layout);
  return { view, rows, width: Math.max(...rows.map((row) => rowWidth(row, layout))), height: rows.length * lineHeight(layout) };
}

interface Stack extends Box {
  readonly texts: readonly CardText[];
}

function stack(texts: readonly CardText[]): Stack {
  return {
    texts,
    width: Math.max(...texts.map(({ width }) => width)),
    height: texts.reduce((sum, { height }) => sum + height + GAP, -GAP),
  };
}

/** The rows that a member's label reserves for clients. */
interface Slot extends Pick<Rect, 'x' | 'width'> {
  /** The edge beside the member's own rows, from which cards grow. */
  readonly edge: number;
  readonly isAbove: boolean;
  /** See `labelRows`. */
  readonly align: number;
  /** Relative to the member's centre. */
  readonly otherRows: Rect;
}

function slotOf({ x, y, label }: MemberPosition, layout: StageLayout): Slot | undefined {
  const rows = label && labelRows(layout, label, 'client');
  if (label === undefined || rows?.client === undefined) return undefined;
  const isAbove = rows.client === 0;
  const height = layout.clientLines * (lineHeight(layout) + 1);
  const edge = y + label.y + (isAbove ? height - 1 : rows.client + clientGap(layout) + 1);
  const otherRows = { ...label, y: label.y + (isAbove ? height : 0), height: label.height - height };
  return { x: x + label.x, width: label.width, edge, isAbove, align: rows.align, otherRows };
}

type Position = Rect & { readonly isOutside?: true };

function alignIn(slot: Slot, { width, height }: Box, align: number): Rect {
  return { x: slot.x + align * (slot.width - width), y: slot.edge - (slot.isAbove ? height : 0), width, height };
}

/** Aligned like the label's other rows, or else shifted sideways, but never nearer to another member. */
function* positionsAt(slot: Slot, size: Box, owner: MemberPosition, { box, members }: StageLayout): Iterable<Position> {
  const reserved = alignIn(slot, { width: slot.width, height: size.height }, 0);
  for (const align of [slot.align, 0.5, 1 - slot.align]) {
    const rect = keepInside(alignIn(slot, size, align), box);
    const isOwn = members.every(
      (other) => distanceTo(rect, other) >= Math.min(distanceTo(rect, owner), distanceTo(reserved, other)),
    );
    if (isOwn) yield rect;
  }
}

/** From the nearest, those whose line to the member crosses no other member and no label. */
function* positionsAround(owner: MemberPosition, size: Box, ring: StageLayout): Iterable<Position> {
  const reach = reachOf(ring);
  const labels = ring.members.flatMap(labelRects).map((label) => grow(label, -GAP));
  const others = ring.members.filter(({ ordinal }) => ordinal !== owner.ordinal);
  for (const ems of DISTANCES)
    for (const direction of DIRECTIONS) {
      const offset = offsetOf(size, direction, reach + ems * ring.fontSize);
      const rect = keepInside(rectAround({ x: owner.x + offset.x, y: owner.y + offset.y }, size), ring.box);
      const line = lineTo(rect, owner, ring);
      if (
        others.every((other) => distanceToSegment(line, other) > reach) &&
        !labels.some((label) => rectCrossesSegment(label, line))
      )
        yield { ...rect, isOutside: true };
    }
}

function lineTo(rect: Rect, owner: Point, { radius }: StageLayout): Segment {
  const to = { x: clamp(owner.x, rect.x, rect.x + rect.width), y: clamp(owner.y, rect.y, rect.y + rect.height) };
  return { from: along({ from: owner, to }, radius / Math.max(1, distanceTo(rect, owner))), to };
}

function keepInside(rect: Rect, box: Box): Rect {
  return {
    ...rect,
    x: clamp(rect.x, EDGE.x, Math.floor(box.width - EDGE.x - rect.width)),
    y: clamp(rect.y, EDGE.y, box.height - EDGE.y - rect.height),
  };
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
