/** Clients' cards are present, whole and clear of everything else. */
import { expect, test } from 'vitest';
import { between, createPrng, pick } from '../../../../src/base/index.ts';
import { stage as messages } from '../../../../src/i18n/en/stage.ts';
import { placeClientCards } from '../../../../src/ui/regions/stage/clients/clientCards.ts';
import type { ClientView } from '../../../../src/ui/regions/stage/clients/clientViews.ts';
import { placeTokens } from '../../../../src/ui/regions/stage/clients/tokenPlace.ts';
import { chooseLayout } from '../../../../src/ui/regions/stage/geometry/chooseLayout.ts';
import { layoutStage, linkSegment, memberPairs, withLabels } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { labelRects } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import {
  centreOf,
  distanceTo,
  inside,
  rectCrossesSegment,
  rectsOverlap,
} from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import { seedsOf } from '../../../scale.ts';
import { problemsOf, textOf } from './cardProblems.ts';
import { upTo } from './partitions.ts';
import { planAround } from './plans.ts';
import { drawPartition } from './randomPartition.ts';

const CLIENT = { member: 1, ordinal: 1, name: 'client 1', id: 1, state: 'open' } as const;
const WATCH: ClientView = { ...CLIENT, request: 'watch /app/ --prefix', result: '2 events behind' };
const LEASE = { id: 'a', forms: ['lease 9 s', '9 s'], share: 0.9, note: undefined };
const LOCK: ClientView = { ...CLIENT, request: 'lock job', result: '1st in line', leases: [LEASE] };
const DONE: ClientView = { ...CLIENT, state: 'ok', request: 'put sess abc --lease=4dc…605', result: 'OK', isFinished: true };
const NO_OBSTACLES = { walls: [], labels: [] };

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

test('a token has the longest words that cover no member and no card', () => {
  const layout = withLabels(layoutStage(5, { width: 900, height: 620 }, 56), true);
  const scene = { layout, ...NO_OBSTACLES };
  const arrival = { term: 2, forms: ['PUT …/job2=daily', 'PUT'] };
  const texts = layout.members.map((member) => {
    const cards = placeClientCards([{ ...WATCH, member: member.ordinal, hasTokens: true, arrival }], scene, messages);
    const [token] = placeTokens(cards, scene);
    // A dot passes behind a member's value.
    if (!token?.text) return token?.text;
    expect([...cards, ...labelRects(layout, member)].filter((rect) => rectsOverlap(rect, token))).toEqual([]);
    expect(distanceTo(token, member)).toBeGreaterThan(layout.radius);
    return token.text;
  });
  expect(texts).toContain('PUT');
  expect(texts).not.toContain(undefined);
  const [card] = placeClientCards([{ ...WATCH, arrival }], scene, messages);
  const textOnLine = (length: number) => {
    const line = [100 + length, 100].map((y) => ({ x: 100, y }));
    return card && placeTokens([{ ...card, x: 20, y: 100 - card.height, line }], scene)[0]?.text;
  };
  expect([40, 10].map(textOnLine)).toEqual(['PUT …/job2=daily', '']);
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

test('where cards may merge, each of up to eight clients is shown or counted', { tags: 'long' }, () => {
  for (const seed of seedsOf(25)) {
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
