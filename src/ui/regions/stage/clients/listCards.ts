/**
 * Lays out clients' cards as a list below the members, or on both sides of them in a wide stage. A line runs from each card to its
 * member.
 */

import { clamp } from '../../../../base/index.ts';
import type { KnownKeys } from '../../../../view/index.ts';
import type { TextFont } from '../../../core/format/textWidth.ts';
import { lineHeight, roleRect, valueRect } from '../geometry/memberBounds.ts';
import { along, type Box, extendToBox, type Rect, segmentsOf } from '../geometry/primitives.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { type CardScene, isLineClear } from './cardPlace.ts';
import { type CardForm, cardRows } from './cardRows.ts';
import type { CardOutline, ClientCard } from './clientCards.ts';
import type { ClientView } from './clientViews.ts';
import { type KeysForm, knownRows } from './knownRows.ts';

export interface ListedClient {
  readonly view: ClientView;
  readonly known?: KnownKeys | undefined;
}

/** Between cards, above and below a card's rows together, and between the lines in a margin; px. */
const GAP = 5;
const PADDING = 4;
const LINE_SPACING = 7;
/** em */
const MAX_CARD_WIDTH = 32;
const MIN_RING_HEIGHT = 9.5;
const MIN_RING_WIDTH = 13;
/** The list beside the members has this width. Its cards keep these distances from the ring's box and from the stage's edge; em. */
const SIDE = { minWidth: 13, maxWidth: 24, distance: 1.2, margin: 0.6 };

/** From the tallest. */
const FORMS: readonly (CardForm & KeysForm)[] = [
  { wraps: true, rows: 3, limit: 8, hasValueRows: true },
  { wraps: false, rows: 3, limit: 8, hasValueRows: true },
  { wraps: false, rows: 2, limit: 5, hasValueRows: true },
  { wraps: false, rows: 2, limit: 5 },
  ...[5, 4, 3, 2].map((limit) => ({ wraps: false, rows: 1, limit }) as const),
];

/** The part of the stage's height that the list takes. It does not depend on the cards' texts, so that no member moves. */
export function listHeight(stageHeight: number, clients: number, font: TextFont): number {
  const wanted = (4 * Math.max(2, clients) + 6) * lineHeight(font);
  return Math.floor(Math.max(stageHeight / 3, Math.min(wanted, stageHeight * 0.66, stageHeight - MIN_RING_HEIGHT * font.fontSize)));
}

/** The same for cards that have no room beside their members: one row each, their leases, and a row for a finished request. */
export function briefListHeight(stageHeight: number, cards: readonly CardOutline[], font: TextFont): number {
  const wanted = [...cards, { extraRows: 0 }].reduce(
    (sum, { extraRows }) => sum + (1 + extraRows) * lineHeight(font) + PADDING + GAP,
    0,
  );
  return Math.floor(Math.min(wanted, stageHeight * 0.45));
}

/**
 * Shortens the cards until they fit the area.
 * Failing that, it leaves out finished ones, then those without known keys, a fault or a lease, and says how many.
 */
export function stackCards(
  clients: readonly ListedClient[],
  area: Rect,
  font: TextFont,
  messages: StageMessages['knownKeys'],
  omitted = 0,
): readonly ClientCard[] {
  for (const form of FORMS) {
    let bottom = area.y;
    const cards = clients.map(({ view, known }, i) => {
      const rows = [
        ...cardRows(view, area.width, form, font),
        ...(known ? knownRows(known, form, area.width, font, messages) : []),
        ...(omitted > 0 && i === clients.length - 1 ? [{ kind: 'heading', text: messages.omittedClients(omitted) } as const] : []),
      ];
      const card = { ...area, y: bottom, height: rows.length * lineHeight(font) + PADDING, view, rows, font };
      bottom += card.height + GAP;
      return card;
    });
    if (bottom - GAP <= area.y + area.height - 2) return cards;
  }
  const dropped =
    clients.findLast(({ view }) => view.isFinished) ??
    clients.findLast(({ known, view }) => !known && !view.fault && !view.leases) ??
    clients.findLast(({ known }) => !known) ??
    clients.at(-1);
  return dropped === undefined
    ? []
    : stackCards(
        clients.filter((each) => each !== dropped),
        area,
        font,
        messages,
        omitted + Number(!dropped.view.isFinished),
      );
}

/**
 * The lowest members have the first cards and the innermost lines, so that no lines cross.
 * A card names its member, so a line that has no free way is left out.
 */
export function listCards(
  clients: readonly ListedClient[],
  { layout, walls, labels }: CardScene,
  height: number,
  font: TextFont,
  messages: StageMessages['knownKeys'],
): readonly ClientCard[] {
  const { box, members, radius, outer } = layout;
  const middle = Math.round(box.width / 2);
  const owners = members.toSorted((a, b) => b.y - a.y || a.x - b.x);
  const margin = (Math.ceil((members.length + 1) / 2) + 0.5) * LINE_SPACING;
  const width = Math.min(box.width - 2 * margin, MAX_CARD_WIDTH * font.fontSize);
  const reach = Math.min(
    middle - margin,
    Math.max(width / 2, ...members.map(({ x }) => x + Math.max(outer, roleRect(layout, { x, y: 0 }).width / 2) - middle)),
  );
  const ordered = [...owners.map(({ ordinal }) => ordinal), 0].flatMap((ordinal) =>
    clients.filter(({ view }) => view.member === ordinal),
  );
  const cards = stackCards(ordered, { x: middle - width / 2, y: box.height + 1, width, height }, font, messages);
  // A single straight wall also divides the list below the stage.
  const endless = walls.length > 1 ? walls : walls.map((wall) => extendToBox(wall, box, -box.width));
  return cards.map((card) => {
    const owner = owners.find(({ ordinal }) => ordinal === card.view.member);
    if (owner === undefined) return card;
    const { x, y } = owner;
    const side = x > middle ? 1 : -1;
    const rank = owners.slice(0, owners.indexOf(owner) + 1).filter((other) => other.x > middle === x > middle).length;
    const lineX = middle + side * (reach + rank * LINE_SPACING);
    const end = { x: middle + (side * width) / 2, y: card.y + (lineHeight(font) + PADDING) / 2 };
    const line = [{ x: x + side * radius, y }, { x: lineX, y }, { x: lineX, y: end.y }, end];
    const value = layout.hasValues || layout.miniLog ? valueRect(layout, owner) : undefined;
    const isOutside = side * (lineX - x) > Math.max(outer, (value?.width ?? 0) / 2);
    return isOutside && segmentsOf(line).every((segment) => isLineClear(segment, owner, { layout, walls: endless, labels }))
      ? { ...card, line }
      : card;
  });
}

/** Returns the width that the list takes on each side of the members, or 0 if the stage is too narrow for that. */
export function sideWidth({ width }: Box, { fontSize }: TextFont): number {
  const side = Math.floor(Math.min(0.35 * width, SIDE.maxWidth * fontSize, (width - MIN_RING_WIDTH * fontSize) / 2));
  return side < SIDE.minWidth * fontSize ? 0 : side;
}

/** Each card stands on its member's side, and level with it as far as the other cards allow. */
export function sideCards(
  clients: readonly ListedClient[],
  scene: CardScene,
  font: TextFont,
  messages: StageMessages['knownKeys'],
): readonly ClientCard[] {
  const { layout } = scene;
  const ownerOf = ({ view }: ListedClient) => layout.members.find(({ ordinal }) => ordinal === view.member);
  const ordered = clients.toSorted((a, b) => (ownerOf(a)?.y ?? 0) - (ownerOf(b)?.y ?? 0));
  const { box } = layout;
  const margin = SIDE.margin * font.fontSize;
  const width = sideWidth(box, font) - margin - SIDE.distance * font.fontSize;
  return [margin, box.width - margin - width].flatMap((x, side) => {
    const area = { x, y: margin, width, height: box.height - margin };
    const own = ordered.filter((client) => Number((ownerOf(client)?.x ?? 0) > box.width / 2 - 1) === side);
    const cards = stackCards(own, area, font, messages);
    const spare = Math.max(0, area.height - Math.max(...cards.map(({ y, height }) => y + height)));
    let shift = 0;
    return cards.map((card) => {
      const owner = ownerOf(card);
      if (owner === undefined) return card;
      shift = clamp(owner.y - card.y - card.height / 2, shift, spare);
      const y = card.y + shift;
      const to = { x: card.x + (side === 0 ? card.width : 0), y: clamp(owner.y, y + GAP, y + card.height - GAP) };
      const from = along({ from: owner, to }, layout.radius / Math.hypot(to.x - owner.x, to.y - owner.y));
      return { ...card, y, line: isLineClear({ from, to }, owner, scene) ? [from, to] : undefined };
    });
  });
}
