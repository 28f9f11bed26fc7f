/** Clients' cards are present, whole and clear of everything else. */
import { expect, test } from 'vitest';
import { textWidth } from '../../../../src/ui/core/format/textWidth.ts';
import { placeClientCards } from '../../../../src/ui/regions/stage/clients/clientCards.ts';
import type { ClientView } from '../../../../src/ui/regions/stage/clients/clientViews.ts';
import { layoutStage, linkSegment, memberPairs } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { coversMember } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import { distanceTo, rectCrossesSegment, rectsOverlap } from '../../../../src/ui/regions/stage/geometry/primitives.ts';

const WATCH: ClientView = { id: 1, state: 'open', request: 'watch /app/ --prefix', result: 'behind: 4 of 6' };
const LOCK: ClientView = { id: 2, state: 'open', request: 'lock job', result: 'waits for client 1' };

test.each([
  ['a laptop', 506, 516, 56, false],
  ['a phone', 390, 400, 42, false],
  ['a presentation of the Store', 426, 500, 70, true],
  ['a presentation of the Store with two consoles', 426, 380, 70, true],
])('on %s, two neighbours’ cards are whole', (_, width, height, base, hasRevisions) => {
  const layout = layoutStage(5, { width, height }, base, 1, false, hasRevisions);
  for (const first of layout.members.keys()) {
    const views = layout.members.map((_, i) => (i === first ? [WATCH] : i === (first + 1) % 5 ? [LOCK] : []));
    const cards = placeClientCards(views, layout, [], []);
    expect(cards.map(({ rows }) => rows.map(({ text }) => text).join(''))).toEqual(
      views.flat().map(({ request, result }) => request + result),
    );
    for (const card of cards) {
      for (const { text } of card.rows) expect(textWidth(text.trimEnd(), layout)).toBeLessThan(card.width);
      expect(Math.min(card.x, card.y, width - card.x - card.width, height - card.y - card.height)).toBeGreaterThanOrEqual(0);
      expect(cards.filter((other) => rectsOverlap(card, other))).toEqual([card]);
      expect(layout.members.filter((each) => each.ordinal !== card.member && coversMember(layout, each, card))).toEqual([]);
    }
  }
});

test('a client for which the label has no rows stands nearby, with a line to its member', () => {
  const cards = placeClientCards([[LOCK, WATCH]], layoutStage(3, { width: 480, height: 420 }), [], []);
  expect(cards.map(({ view, line }) => [view, line !== undefined])).toEqual([
    [LOCK, false],
    [WATCH, true],
  ]);
});

test('without any free space, a put keeps its key and its value', () => {
  const box = { width: 360, height: 330 };
  const cards = placeClientCards(
    [[{ ...LOCK, request: 'put color purple' }]],
    layoutStage(5, box, 42),
    [],
    [{ x: 0, y: 0, ...box }],
  );
  expect(cards[0]?.rows[0]?.text).toBe('color=purple');
});

const DONE: ClientView = { id: 3, state: 'ok', request: 'put sess abc --lease=4dc…605', result: 'rev 10', isFinished: true };

test('a finished request’s card covers no cut link, and an open one stays', () => {
  const layout = layoutStage(5, { width: 350, height: 325 }, 56, 1, false, true);
  const cut = memberPairs(5).map(([a, b]) => linkSegment(layout, a, b));
  const cardsOf = (view: ClientView) =>
    layout.members.flatMap((owner) =>
      placeClientCards(
        layout.members.map((each) => (each === owner ? [view] : [])),
        layout,
        [],
        [],
        cut,
      ),
    );
  expect(cardsOf(DONE).filter((card) => cut.some((link) => rectCrossesSegment(card, link)))).toEqual([]);
  expect(cardsOf(LOCK)).toHaveLength(5);
});

test('beside a wall, a card is nearest to its own member', () => {
  for (const width of [350, 420, 500]) {
    const layout = layoutStage(5, { width, height: 325 }, 56, 1, false, true);
    const wall = { from: { x: 0, y: 205 }, to: { x: width, y: 205 } };
    for (const owner of layout.members) {
      const views = layout.members.map((each) => (each === owner ? [DONE] : []));
      for (const card of placeClientCards(views, layout, [wall], []))
        expect(layout.members.filter((other) => distanceTo(card, other) < distanceTo(card, owner))).toEqual([]);
    }
  }
});
