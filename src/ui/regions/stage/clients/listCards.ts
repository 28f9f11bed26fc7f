/** Lays out clients' cards as a list below the members. A line runs from each card along a margin to its member. */

import type { KnownKeys } from '../../../../view/index.ts';
import type { TextFont } from '../../../core/format/textWidth.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import type { Rect } from '../geometry/primitives.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { type CardForm, cardRows } from './cardRows.ts';
import type { ClientCard } from './clientCards.ts';
import type { ClientView } from './clientViews.ts';
import { type KeysForm, knownRows } from './knownRows.ts';

export interface ListedClient {
  readonly view: ClientView;
  readonly member: number;
  readonly known?: KnownKeys | undefined;
}

/** Between cards, above and below a card's rows together, and between the lines in a margin; px. */
const GAP = 5;
const PADDING = 4;
const LINE_SPACING = 7;
/** em */
const MAX_CARD_WIDTH = 32;
const MIN_RING_HEIGHT = 11;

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

/** Shortens the cards until they fit the area. Failing that, it leaves out those without known keys or a fault first. */
export function stackCards(
  clients: readonly ListedClient[],
  area: Rect,
  font: TextFont,
  messages: StageMessages['knownKeys'],
): readonly ClientCard[] {
  for (const form of FORMS) {
    let bottom = area.y;
    const cards = clients.map(({ view, member, known }) => {
      const rows = [
        ...cardRows(view, area.width, form, font),
        ...(known ? knownRows(known, form, area.width, font, messages) : []),
      ];
      const card = { ...area, y: bottom, height: rows.length * lineHeight(font) + PADDING, view, member, rows };
      bottom += card.height + GAP;
      return card;
    });
    if (bottom <= area.y + area.height) return cards;
  }
  const dropped =
    clients.findLast(({ known, view }) => !known && !view.fault) ?? clients.findLast(({ known }) => !known) ?? clients.at(-1);
  return dropped === undefined
    ? []
    : stackCards(
        clients.filter((each) => each !== dropped),
        area,
        font,
        messages,
      );
}

/** The lowest members have the first cards and the innermost lines, so that no lines cross. */
export function listCards(
  clients: readonly ListedClient[],
  { box, members, radius, outer }: StageLayout,
  height: number,
  font: TextFont,
  messages: StageMessages['knownKeys'],
): readonly ClientCard[] {
  const middle = Math.round(box.width / 2);
  const owners = members.toSorted((a, b) => b.y - a.y || a.x - b.x);
  const margin = (Math.ceil((members.length + 1) / 2) + 0.5) * LINE_SPACING;
  const width = Math.min(box.width - 2 * margin, MAX_CARD_WIDTH * font.fontSize);
  const reach = Math.min(middle - margin, Math.max(width / 2, ...members.map(({ x }) => x + outer - middle)));
  const ordered = owners.flatMap(({ ordinal }) => clients.filter(({ member }) => member === ordinal));
  const cards = stackCards(ordered, { x: middle - width / 2, y: box.height + 1, width, height }, font, messages);
  return owners.flatMap(({ ordinal, x, y }, i) => {
    const side = x > middle ? 1 : -1;
    const rank = owners.slice(0, i + 1).filter((other) => other.x > middle === x > middle).length;
    const lineX = middle + side * (reach + rank * LINE_SPACING);
    return cards
      .filter(({ member }) => member === ordinal)
      .map((card) => {
        const end = { x: middle + (side * width) / 2, y: card.y + (lineHeight(font) + PADDING) / 2 };
        return { ...card, line: [{ x: x + side * radius, y }, { x: lineX, y }, { x: lineX, y: end.y }, end] };
      });
  });
}
