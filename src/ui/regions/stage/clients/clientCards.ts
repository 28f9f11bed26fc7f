/**
 * Places the cards beside the members. First, each card that must be shown reserves a place, whatever its text, so that cards do
 * not change sides when their texts change. Then each takes the largest of a few fixed forms that fits among the others.
 */
import { memberName } from '../../../../base/index.ts';
import type { TextFont } from '../../../core/format/textWidth.ts';
import { maximizeButtonRect } from '../geometry/labelPlacer.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import type { Box } from '../geometry/primitives.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { bestPlace, type CardPlace, type CardScene, detachedPlace, FLAWS } from './cardPlace.ts';
import { type CardForm, type CardRow, cardRows, rowWidth } from './cardRows.ts';
import type { ClientView } from './clientViews.ts';
import { mergeAtMembers, mergeEqual } from './mergeCards.ts';

export interface ClientCard extends Omit<CardPlace, 'flaw'> {
  readonly view: ClientView;
  readonly rows: readonly CardRow[];
  readonly font: TextFont;
}

type PlacedCard = ClientCard & CardPlace;

export function cardKey({ view }: ClientCard): string {
  return `${view.member} ${view.ordinal || view.name}`;
}

/** The facts about a card that decide whether its smallest form fits. */
export interface CardOutline {
  readonly member: number;
  /** Its leases, and the row that counts other clients. */
  readonly extraRows: number;
}

export function outlineOf({ member, leases = [], others }: ClientView): CardOutline {
  return { member, extraRows: leases.length + Number(others !== undefined) };
}

/** The least width of a card, and that of its smallest form; em. */
const MIN_WIDTH = 8.75;
/** From the largest, with the width at which they wrap or are shortened. */
const FORMS: readonly (CardForm & { readonly ems: number; readonly isSmall: boolean })[] = [
  { ems: 15, isSmall: false, wraps: true, rows: 3 },
  { ems: 11, isSmall: false, wraps: true, rows: 3 },
  { ems: 11, isSmall: true, wraps: true, rows: 3 },
  { ems: MIN_WIDTH, isSmall: true, wraps: true, rows: 3 },
  { ems: 12, isSmall: true, wraps: false, rows: 3 },
  { ems: 10, isSmall: true, wraps: false, rows: 3 },
  { ems: 12, isSmall: true, wraps: false, rows: 2 },
];
/** Above and below a card's rows together, em. */
const PADDING = 0.6;

/** Unless cards may merge, the caller must check with `fitsAll` that those that are not finished have room. */
export function placeClientCards(all: readonly ClientView[], scene: CardScene, messages: StageMessages): readonly ClientCard[] {
  let needed: readonly ClientView[] = all.filter(({ isFinished }) => !isFinished);
  let reserved = reserve(needed.map(outlineOf), scene);
  const crowded = needed.filter((_, i) => !isOutside(reserved[i])).map(({ member }) => member);
  if (scene.mayMergeCards && crowded.length > 0) {
    needed = mergeEqual(needed, messages, crowded);
    reserved = reserve(needed.map(outlineOf), scene);
  }
  if (scene.mayMergeCards && reserved.includes(undefined)) {
    needed = mergeAtMembers(needed, messages, crowded);
    reserved = reserve(needed.map(outlineOf), scene);
  }
  const cards: PlacedCard[] = [];
  for (const [i, view] of [...needed, ...all.filter(({ isFinished }) => isFinished)].entries()) {
    const others = [...cards, ...reserved.slice(i + 1).flatMap((place) => place ?? [])];
    const rank = cards.filter((card) => card.view.member === view.member).length;
    const card = largestCard({ ...view, rank }, reserved[i], scene, others) ?? nameCard(view, scene, others);
    if (card !== undefined) cards.push(card);
  }
  return cards;
}

export function fitsAll(outlines: readonly CardOutline[], scene: CardScene): boolean {
  return !reserve(outlines, scene).includes(undefined);
}

/** Whether a card of the usual size fits outside the ring at each of these members. */
export function hasRoomAt(members: readonly number[], layout: StageLayout): boolean {
  const size = { width: 9.5 * layout.fontSize, height: heightOf(3, layout) };
  const requests = members.map((member) => ({ member, ...size }));
  return placeAll(requests, { layout, walls: [], labels: [maximizeButtonRect(layout)] }).every(isOutside);
}

function isOutside(place: CardPlace | undefined): boolean {
  return place !== undefined && place.flaw < FLAWS.inside;
}

function heightOf(rows: number, font: TextFont): number {
  return rows * lineHeight(font) + Math.round(PADDING * font.fontSize);
}

function smallFont({ smallFontSize, charWidth }: StageLayout): TextFont {
  return { fontSize: smallFontSize, charWidth };
}

function smallSize(rows: number, layout: StageLayout): Box {
  return { width: MIN_WIDTH * layout.smallFontSize, height: heightOf(rows, smallFont(layout)) };
}

type Places = readonly (CardPlace | undefined)[];

/** Reserves three rows for each card, or two if that gives better places. */
function reserve(outlines: readonly CardOutline[], scene: CardScene): Places {
  const placesOf = (rows: number) =>
    placeAll(
      outlines.map(({ member, extraRows }) => ({ member, ...smallSize(rows + extraRows, scene.layout) })),
      scene,
    );
  return unlessFlawed(placesOf(3), () => placesOf(2));
}

/** An early card may take the only place of a later one, so the members are also tried in the opposite order. */
function placeAll(requests: readonly (Box & { readonly member: number })[], scene: CardScene): Places {
  function inOrder(ordered: typeof requests): Places {
    const placed = new Map<Box, CardPlace>();
    for (const request of ordered) {
      const { member, ...size } = request;
      const rank = requests.filter((each) => each.member === member).indexOf(request);
      const others = [...placed.values()];
      let place = bestPlace(size, { member, rank }, scene, others);
      if (scene.mayMergeCards) place ??= detachedPlace(size, { member }, scene, others);
      if (place) placed.set(request, place);
    }
    return requests.map((request) => placed.get(request));
  }
  const orderOf = (member: number) => requests.findIndex((request) => request.member === member);
  return unlessFlawed(inOrder(requests), () => inOrder(requests.toSorted((a, b) => orderOf(b.member) - orderOf(a.member))));
}

function unlessFlawed(places: Places, alternative: () => Places): Places {
  const flawsOf = (all: Places) => all.reduce((sum, place) => sum + (place?.flaw ?? 100), 0);
  const others = flawsOf(places) > 0 ? alternative() : places;
  return flawsOf(others) < flawsOf(places) ? others : places;
}

function largestCard(
  view: ClientView & { readonly rank: number },
  reserved: CardPlace | undefined,
  scene: CardScene,
  others: readonly CardPlace[],
): PlacedCard | undefined {
  const { layout } = scene;
  const small = smallFont(layout);
  const leastFlaw = reserved?.flaw ?? FLAWS.none;
  const isDetached = leastFlaw >= FLAWS.detached;
  const named = isDetached ? withEndpoint(view) : view;
  const findPlace = isDetached ? detachedPlace : bestPlace;
  // A larger form may be astray or behind a wall only if the smallest one is.
  const limit = [FLAWS.astray, FLAWS.behindWall].find((flaw) => flaw > leastFlaw) ?? Number.POSITIVE_INFINITY;
  let best: PlacedCard | undefined;
  for (const form of FORMS.filter(({ isSmall, wraps }) => !view.isQuiet || (isSmall && !wraps))) {
    // A whole card inside the ring is better than a shortened one outside it.
    if (best !== undefined && (best.flaw === FLAWS.none || !form.wraps)) break;
    const font = form.isSmall ? small : layout;
    const rows = cardRows(named, form.ems * font.fontSize, form, font);
    const width = Math.max(MIN_WIDTH * font.fontSize, ...rows.map((row) => rowWidth(row, font)));
    const place = findPlace({ width, height: heightOf(rows.length, font) }, view, scene, others);
    if (place !== undefined && place.flaw < (best?.flaw ?? limit)) best = { ...place, view, rows, font };
  }
  if (best !== undefined || reserved === undefined) return best;
  const three = cardRows(named, reserved.width, { wraps: false, rows: 3 }, small);
  const rows =
    heightOf(three.length, small) <= reserved.height ? three : cardRows(named, reserved.width, { wraps: false, rows: 2 }, small);
  return { ...reserved, view, rows, font: small };
}

/** The last resort is one row, with the client's name or the number of clients. */
function nameCard(view: ClientView, scene: CardScene, others: readonly CardPlace[]): PlacedCard | undefined {
  if (view.isFinished) return undefined;
  const font = smallFont(scene.layout);
  const row = { kind: 'title', text: view.others?.total ?? view.name, tag: withEndpoint(view).endpoint } as const;
  const place = detachedPlace({ width: rowWidth(row, font), height: heightOf(1, font) }, view, scene, others);
  return place && { ...place, view, rows: [row], font };
}

/** The member's name takes the room of the icon. */
function withEndpoint(view: ClientView): ClientView {
  return view.member === 0 ? view : { ...view, ordinal: 0, isNamed: true, endpoint: `→ ${memberName(view.member)}` };
}
