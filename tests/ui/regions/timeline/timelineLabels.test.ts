import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { eventRank, labelledLeader, timelineLabels } from '../../../../src/ui/regions/timeline/timelineLabels.ts';

test('the shortest label of a band still says "term"', () => {
  expect(timelineLabels(ENGLISH, ['n1', 'n2']).band(3, 2)).toEqual(['term 3: leader n2', 'term 3']);
});

test('"no leader" is said neither of the initial term nor while an earlier leader leads', () => {
  const bands = [0, 1, 0, 0].map((leader, i) => ({ term: 7 + i, from: 10 * i, to: 10 * i + 10, leader, ledUntil: 25 }));
  const labels = timelineLabels(ENGLISH, ['n1']);
  expect(bands.map(({ term }, i) => labels.band(term, labelledLeader(bands, i, 0))[0])).toEqual([
    'term 7',
    'term 8: leader n1',
    'term 9',
    'term 10: no leader',
  ]);
});

test('a leadership transfer is labelled in preference to other requests', () => {
  const rankOf = (text: string): number => eventRank({ time: 0, kind: 'call', fault: false, members: [1], text }, undefined);
  expect(rankOf('move-leader')).toBeGreaterThan(rankOf('put a 1'));
});
