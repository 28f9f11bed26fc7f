/** Clients' cards are present, whole and clear of everything else. */
import { expect, test } from 'vitest';
import { between, chance, createPrng, type Prng, pick } from '../../../../src/base/index.ts';
import { stage as messages } from '../../../../src/i18n/en/stage.ts';
import { rowWidth } from '../../../../src/ui/regions/stage/clients/cardRows.ts';
import { type ClientCard, fitsAll, outlineOf, placeClientCards } from '../../../../src/ui/regions/stage/clients/clientCards.ts';
import type { ClientView } from '../../../../src/ui/regions/stage/clients/clientViews.ts';
import { briefListHeight, listCards } from '../../../../src/ui/regions/stage/clients/listCards.ts';
import { chooseLayout } from '../../../../src/ui/regions/stage/geometry/chooseLayout.ts';
import {
  layoutStage,
  linkSegment,
  memberPairs,
  type StageLayout,
  withLabels,
} from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { MIN_VALUE_SHARE, valueRect } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import {
  centreOf,
  crossing,
  distanceTo,
  distanceToSegment,
  grow,
  inside,
  rectAround,
  rectCrossesSegment,
  rectsOverlap,
  type Segment,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { placePartition } from '../../../../src/ui/regions/stage/plan/placePartition.ts';
import { seedsOf } from '../../../scale.ts';
import { upTo } from './partitions.ts';
import { planAround } from './plans.ts';
import { drawPartition } from './randomPartition.ts';

const CLIENT = { member: 1, ordinal: 1, name: 'client 1', id: 1, state: 'open' } as const;
const WATCH: ClientView = { ...CLIENT, request: 'watch /app/ --prefix', result: '2 events behind' };
const LEASE = { id: 'a', forms: ['lease 9 s', '9 s'], share: 0.9, note: undefined };
const LOCK: ClientView = { ...CLIENT, request: 'lock job', result: '1st in line', leases: [LEASE] };
const DONE: ClientView = { ...CLIENT, state: 'ok', request: 'put sess abc --lease=4dc…605', result: 'OK', isFinished: true };
const NO_OBSTACLES = { walls: [], labels: [] };

const textOf = ({ rows }: ClientCard) => rows.map(({ name = '', text }) => name + text).join('');

test.each([
  ['a laptop', 683, 516, 56],
  ['a low window', 640, 410, 56],
  ['a projector', 704, 568, 70],
])('on %s, the cards of any two neighbours are whole, outside the ring and nearest to their members', (_, width, height, base) => {
  const layout = withLabels(layoutStage(5, { width, height }, base), true);
  for (const { ordinal } of layout.members) {
    const views = [
      { ...WATCH, member: ordinal },
      { ...WATCH, ordinal: 2, member: (ordinal % 5) + 1 },
    ];
    const cards = placeClientCards(views, { layout, ...NO_OBSTACLES }, messages);
    expect(cards.map(textOf)).toEqual(Array(2).fill('client 1watch /app/ --prefix2 events behind'));
    for (const card of cards) {
      const [nearest] = layout.members.toSorted((a, b) => distanceTo(card, a) - distanceTo(card, b));
      expect([nearest?.ordinal, inside(layout.members, centreOf(card))]).toEqual([card.view.member, false]);
    }
  }
});

test('on a projector, a watch’s card moves aside so that its neighbour keeps the client’s name', () => {
  const layout = withLabels(layoutStage(5, { width: 678, height: 500 }, 70), true);
  const views = [
    { ...WATCH, request: 'watch color', result: 'PUT red' },
    { ...WATCH, member: 2, ordinal: 2, name: 'client 2', request: 'put color red', result: 'OK · rev 7' },
  ];
  const cards = placeClientCards(views, { layout, ...NO_OBSTACLES }, messages);
  expect(cards.map(({ rows }) => rows[0]?.name)).toEqual(['client 1', 'client 2']);
});

test('a finished request’s card covers no cut link, and an open one stays', () => {
  const layout = layoutStage(5, { width: 350, height: 325 }, 56, 1, { hasRevisions: true });
  const cutLinks = memberPairs(5).map(([a, b]) => linkSegment(layout, a, b));
  const cardsOf = (view: ClientView) =>
    layout.members.flatMap(({ ordinal }) =>
      placeClientCards([{ ...view, member: ordinal }], { layout, ...NO_OBSTACLES, cutLinks }, messages),
    );
  expect(cardsOf(DONE).filter((card) => cutLinks.some((link) => rectCrossesSegment(card, link)))).toEqual([]);
  expect(cardsOf(WATCH)).toHaveLength(5);
});

/** Ranges of width and height, and the base radius: laptops, a column beside the Store, phones and projectors. */
const STAGES = [
  [500, 1000, 300, 620, 56],
  [300, 460, 300, 620, 56],
  [360, 430, 200, 560, 42],
  [560, 1200, 380, 800, 70],
] as const;

function problemsOf(cards: readonly ClientCard[], layout: StageLayout, walls: readonly Segment[], height: number): string[] {
  const { members, radius, box } = layout;
  return cards.flatMap((card) => {
    const owner = members.find(({ ordinal }) => ordinal === card.view.member);
    const lines = (card.line ?? []).slice(1).map((to, i) => ({ from: card.line?.[i] ?? to, to }));
    const values = members.flatMap((place) => valueRect(layout, place) ?? []);
    // A line may begin at the edge of its own member's value.
    const own = owner && valueRect(layout, owner);
    const core = own && grow(rectAround(centreOf(own), { ...own, width: MIN_VALUE_SHARE * own.width }), -1);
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

/** As `useStagePlan` does: beside the members if the cards fit there, and else in the list. */
function drawStage(prng: Prng) {
  const [minWidth, maxWidth, minHeight, maxHeight, base] = pick(prng, STAGES);
  const width = between(prng, minWidth, maxWidth);
  const height = between(prng, minHeight, maxHeight);
  const count = between(prng, 1, 9);
  const frame = count > 1 && chance(prng, 1, 2) ? drawPartition(prng, count) : { islands: [], cut: [], walls: [] };
  const views = Array.from({ length: between(prng, 1, 4) }, (_, i) => ({
    ...pick(prng, [WATCH, LOCK]),
    ordinal: i + 1,
    member: between(prng, 1, count),
  }));
  const sceneIn = (box: StageLayout['box'], hasClientList: boolean) => {
    const ordinals = Array.from({ length: count }, (_, i) => i + 1);
    const side = frame.islands[0]?.members ?? [];
    const layout = withLabels(chooseLayout({ ordinals, side, box, base, charWidth: 1, hasClientList }), true);
    const { lines, captions } = placePartition(frame, layout, messages);
    return { layout, walls: lines, labels: captions };
  };
  const name = `${views.length} clients of ${count} members in ${width}×${height}`;
  const beside = sceneIn({ width, height }, false);
  if (fitsAll(views.map(outlineOf), beside)) {
    const cards = placeClientCards(views, beside, messages);
    const isComplete = cards.filter(({ line }) => line !== undefined).length === views.length;
    const problems = [
      ...problemsOf(cards, beside.layout, beside.walls, height),
      ...(isComplete ? [] : ['a card or line is missing']),
    ];
    return { name, problems, isListed: false };
  }
  const font = { fontSize: base > 64 ? 18 : 13, charWidth: 1 };
  const own = briefListHeight(height, views.map(outlineOf), font);
  const { layout, walls } = sceneIn({ width, height: height - own }, true);
  const clients = views.map((view) => ({ view }));
  const cards = listCards(clients, { layout, walls, labels: [] }, own, font, messages.knownKeys);
  const isSilentlyCut = cards.length < views.length && !cards.some((card) => textOf(card).includes('not shown'));
  return {
    name,
    problems: [...problemsOf(cards, layout, walls, height), ...(isSilentlyCut ? ['is cut off silently'] : [])],
    isListed: true,
  };
}

test('on random stages, no card or line crosses a member, a value or a wall', { tags: 'long' }, () => {
  const stages = seedsOf(200).map((seed) => ({ seed, ...drawStage(createPrng(seed, 'cards')) }));
  expect(stages.flatMap(({ seed, name, problems }) => problems.map((problem) => `seed ${seed}, ${name}: ${problem}`))).toEqual([]);
  const listed = stages.filter(({ isListed }) => isListed).length;
  expect(listed / stages.length).toBeGreaterThan(0.02);
  expect(listed / stages.length).toBeLessThan(0.4);
});

test('on a laptop or a projector, up to eight clients need no list, and each is shown or counted', { tags: 'long' }, () => {
  for (const seed of seedsOf(60)) {
    const prng = createPrng(seed, 'merged cards');
    const [width, height, base] = pick(prng, [
      [683, 460, 56],
      [640, 360, 56],
      [678, 500, 70],
    ] as const);
    const count = pick(prng, [3, 5, 5, 7]);
    const frame = drawPartition(prng, count);
    const ring = chooseLayout({
      ordinals: upTo(count),
      side: frame.islands[0]?.members ?? [],
      box: { width, height },
      base,
      charWidth: 1,
    });
    const plan = { ...planAround(withLabels(ring, true), frame), mayMergeCards: true };
    const views = upTo(between(prng, 2, 8)).map((ordinal) => ({
      ...pick(prng, [WATCH, WATCH, LOCK]),
      ordinal,
      member: between(prng, 1, 3),
    }));
    const cards = placeClientCards(views, plan, messages);
    const shown = cards.reduce((sum, { view }) => sum + (view.count ?? 1) + Number.parseInt(view.others?.text ?? '0', 10), 0);
    expect(shown, `seed ${seed}`).toBe(views.length);
    expect(problemsOf(cards, plan.layout, plan.walls, height), `seed ${seed}`).toEqual([]);
  }
});

test.each([170, 200, 230, 300])('two cards at the top member keep their sides on a phone’s stage of %i px', (height) => {
  const layout = withLabels(layoutStage(3, { width: 390, height }, 42), false);
  for (const result of ['OK', 'waits for a majority']) {
    const views = ['OK', result].map((text, i) => ({ ...CLIENT, ordinal: i + 1, request: 'put pet cat', result: text }));
    expect(placeClientCards(views, { layout, ...NO_OBSTACLES }, messages).map(({ x }) => x > 195)).toEqual([true, false]);
  }
});
