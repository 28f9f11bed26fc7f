import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { timelineLabels } from '../../../../src/ui/regions/timeline/timelineLabels.ts';

test('the shortest label of a band still says "term"', () => {
  expect(timelineLabels(ENGLISH, ['n1', 'n2']).band(3, 2)).toEqual(['term 3: leader n2', 'term 3']);
});
