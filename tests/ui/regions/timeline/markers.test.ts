/** Which markers the timeline has, and their names. */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type Action, type CallAction, freshScenario, PAGE_CLIENT, SECOND } from '../../../../src/sim/index.ts';
import { visibleMarkers } from '../../../../src/ui/regions/timeline/markers.ts';
import type { TermBand } from '../../../../src/view/index.ts';
import { openInlineRun, put } from '../../inlineRun.ts';

const SPAN = { from: 0, to: 3 * SECOND };

function markersOf(actions: readonly Action[]) {
  const journal = actions.map((action, order) => ({ at: 2 * SECOND, order, action }));
  const { events } = openInlineRun(freshScenario(3, 1), journal, SPAN.to).timeline();
  return visibleMarkers(ENGLISH, { events, bands: [] }, [], SPAN).map(({ time: _, ...marker }) => marker);
}

test('Crash all is one marker with a short name, and a command is never shortened', () => {
  const crashes = [3, 1, 2].map((member): Action => ({ type: 'crash', member }));
  expect(markersOf([...crashes, put(1, 1, 'a-rather-long-key', 'and-a-long-value')])).toEqual([
    { kind: 'fault', name: 'crash n1, n2, n3', shortName: 'crash n1–n3' },
    { kind: 'command', name: 'put a-rather-long-key and-a-long-value' },
  ]);
});

test("the page's look-up of a member's id has no marker, unlike the user's", () => {
  const request = { type: 'memberList', linearizable: true } as const;
  const list: CallAction = {
    type: 'call',
    client: 1,
    call: 1,
    endpoints: [1],
    request,
    timeout: SECOND,
    requireLeader: false,
    text: 'member list',
  };
  expect(markersOf([list])).toHaveLength(1);
  expect(markersOf([{ ...list, client: PAGE_CLIENT }])).toEqual([]);
});

test('"no leader" is said neither of the initial term nor while an earlier leader leads', () => {
  const bands = [0, 1, 0, 0].map((leader, i) => ({ term: 7 + i, from: 10 * i, to: 10 * i + 10, leader, ledUntil: 25 }));
  const markers = visibleMarkers(ENGLISH, { bands, events: [] }, [], SPAN);
  expect(markers.map(({ name }) => name)).toEqual(['term 7', 'term 8: leader n1', 'term 9', 'term 10: no leader']);
  expect(markers[1]?.shortName).toBe('term 8');
});

test('a term whose leader fell before the visible span says "no leader" only until the next term', () => {
  const fallen = { term: 5, from: -20, to: 10, leader: 1, ledUntil: -5 };
  const names = (...bands: TermBand[]) => visibleMarkers(ENGLISH, { bands, events: [] }, [], SPAN).map(({ name }) => name);
  expect(names(fallen)).toEqual(['term 5: no leader']);
  expect(names(fallen, { term: 6, from: 10, to: 20, leader: 2 })).toEqual(['term 5', 'term 6: leader n2']);
});

test('a leadership transfer counts as an action, which keeps its label after later commands', () => {
  const events = [{ time: 0, kind: 'call', fault: false, members: [1], text: 'move-leader' }] as const;
  expect(visibleMarkers(ENGLISH, { bands: [], events }, [], SPAN)[0]?.kind).toBe('action');
});
