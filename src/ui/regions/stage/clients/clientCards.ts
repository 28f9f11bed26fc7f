/**
 * Chooses the form of each card beside the members. A card that has no room wraps, then has smaller type or shortened rows, then
 * stands inside the ring, and last has two rows.
 */
import type { TextFont } from '../../../core/format/textWidth.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import type { Box } from '../geometry/primitives.ts';
import { ASTRAY, bestPlace, type CardOwner, type CardPlace, type CardScene, INSIDE, OUTSIDE } from './cardPlace.ts';
import { type CardForm, type CardRow, cardRows, rowWidth } from './cardRows.ts';
import type { ClientView } from './clientViews.ts';

export interface ClientCard extends CardPlace {
  readonly view: ClientView;
  readonly rows: readonly CardRow[];
  readonly font: TextFont;
}

export function cardKey({ view }: ClientCard): string {
  return `${view.member} ${view.ordinal || view.name}`;
}

/** The facts about a card that decide whether its smallest form fits. */
export interface CardOutline {
  readonly member: number;
  readonly bars: number;
}

export function outlineOf({ member, leases = [] }: ClientView): CardOutline {
  return { member, bars: leases.length };
}

/** The least width of a card, and that of its smallest form; em. */
const MIN_WIDTH = 8.75;
/** The other forms, from the best, with the width at which they wrap or are shortened. */
const FORMS: readonly (CardForm & { readonly ems: number; readonly isSmall?: true })[] = [
  ...[15, 12, 10].map((ems) => ({ ems, wraps: true, rows: 3 }) as const),
  ...[12, 10, MIN_WIDTH].map((ems) => ({ ems, isSmall: true, wraps: true, rows: 3 }) as const),
  { ems: 12, isSmall: true, wraps: false, rows: 3 },
  { ems: 12, isSmall: true, wraps: false, rows: 2 },
  { ems: MIN_WIDTH, isSmall: true, wraps: true, rows: 2 },
];
/** Above and below a card's rows together, em. */
const PADDING = 0.6;

/** In the order of `views`. If `fitsAll` holds for those that are not finished, none of these is left out. */
export function placeClientCards(views: readonly ClientView[], scene: CardScene): readonly ClientCard[] {
  const { layout } = scene;
  const small = { ...layout, fontSize: layout.smallFontSize };
  function* formsOf(view: ClientView, isShort: boolean) {
    const formOf = (font: TextFont, ems: number, form: CardForm) => {
      const rows = cardRows(view, ems * font.fontSize, form, font);
      const width = Math.max(MIN_WIDTH * font.fontSize, ...rows.map((row) => rowWidth(row, font)));
      return { view, rows, font, width, height: heightOf(rows.length, font) };
    };
    for (const rows of isShort ? [] : [3, 2]) {
      const forms = FORMS.filter((each) => each.rows === rows).map((each) => formOf(each.isSmall ? small : layout, each.ems, each));
      for (const freedom of [OUTSIDE, INSIDE]) for (const form of forms) yield { form, freedom, lacksRow: rows < 3 };
    }
    const size = smallestSize(outlineOf(view), layout);
    const form = { view, font: small, rows: cardRows(view, size.width, { wraps: false, rows: 2 }, small), ...size };
    yield* smallestForms(form);
  }
  const request = (view: ClientView, isShort: boolean) => ({
    member: view.member,
    isOptional: view.isFinished,
    forms: () => formsOf(view, isShort),
  });
  const needed = views.filter(({ isFinished }) => !isFinished);
  const isComplete = (cards: readonly unknown[]) => cards.length === needed.length;
  const whole = placeAll(
    needed.map((view) => request(view, false)),
    scene,
  );
  const placed = isComplete(whole)
    ? whole
    : placeAll(
        needed.map((view) => request(view, true)),
        scene,
      );
  const finished = views.filter(({ isFinished }) => isFinished).map((view) => request(view, false));
  return placeInOrder(finished, scene, placed).toSorted((a, b) => views.indexOf(a.view) - views.indexOf(b.view));
}

/** Whether there is room for these cards: in their smallest form, or with `isRoomy` in a usual one. */
export function fitsAll(outlines: readonly CardOutline[], scene: CardScene, isRoomy = false): boolean {
  const { layout } = scene;
  const usual = { form: { width: 9.5 * layout.fontSize, height: heightOf(3, layout) }, freedom: OUTSIDE };
  const requests = outlines.map((each) => ({
    member: each.member,
    forms: () => (isRoomy ? [usual] : smallestForms(smallestSize(each, layout))),
  }));
  return placeAll(requests, scene).length === outlines.length;
}

export function hasRoomAt(members: readonly number[], layout: StageLayout): boolean {
  return fitsAll(
    members.map((member) => ({ member, bars: 0 })),
    { layout, walls: [], labels: [] },
    true,
  );
}

function heightOf(rows: number, font: TextFont): number {
  return rows * lineHeight(font) + Math.round(PADDING * font.fontSize);
}

function smallestSize({ bars }: CardOutline, layout: StageLayout): Box {
  const font = { ...layout, fontSize: layout.smallFontSize };
  return { width: MIN_WIDTH * font.fontSize, height: heightOf(2 + bars, font) };
}

function smallestForms<Form>(form: Form) {
  return [OUTSIDE, INSIDE, ASTRAY].map((freedom) => ({ form, freedom }));
}

interface CardRequest<Form extends Box> extends CardOwner {
  /** In order of preference. */
  forms(): Iterable<{ readonly form: Form; readonly freedom: number; readonly lacksRow?: boolean }>;
}

type Placed<Form> = Form & CardPlace & { readonly flaws?: number };

/** An early card may take the best place of a later one, so the opposite order is tried too. */
function placeAll<Form extends Box>(requests: readonly CardRequest<Form>[], scene: CardScene): readonly Placed<Form>[] {
  const flawsOf = (placed: readonly Placed<Form>[]) =>
    (requests.length - placed.length) * requests.length * 3 + placed.reduce((sum, { flaws = 0 }) => sum + flaws, 0);
  const cards = placeInOrder(requests, scene, []);
  const others = flawsOf(cards) > 0 && requests.length > 1 ? placeInOrder(requests.toReversed(), scene, []) : cards;
  return flawsOf(others) < flawsOf(cards) ? others : cards;
}

function placeInOrder<Form extends Box>(
  requests: readonly CardRequest<Form>[],
  scene: CardScene,
  before: readonly Placed<Form>[],
): readonly Placed<Form>[] {
  const cards = [...before];
  for (const request of requests)
    for (const { form, freedom, lacksRow = false } of request.forms()) {
      const place = bestPlace(form, request, freedom, scene, cards);
      if (place === undefined) continue;
      cards.push({ ...form, ...place, flaws: freedom + Number(lacksRow) });
      break;
    }
  return cards;
}
