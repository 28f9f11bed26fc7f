/** The log indexes that stay in view. */
import { expect, it } from 'vitest';
import { followedRange, relevantRange } from '../../src/view/index.ts';
import { frameOf, memberOf, textsOf } from './buildFrame.ts';

const leader = { role: 'leader' } as const;
const agreeing = (length: number, commit: number) =>
  [1, 2, 3].map((ordinal) => memberOf(ordinal, '1 '.repeat(length), commit, ordinal === 1 ? leader : {}));

it('the relevant range is the newest index alone in a quiet cluster, and covers uncommitted entries', () => {
  expect(relevantRange(frameOf(agreeing(12, 12)))).toEqual({ first: 12, last: 12 });
  expect(relevantRange(frameOf(agreeing(12, 8)))).toEqual({ first: 9, last: 12 });
});

it('the relevant range starts at the first index that a member lacks or holds with another term', () => {
  const rangeWith = (terms: string) =>
    relevantRange(frameOf([memberOf(1, '1 1 3 3 3 3', 6, leader), memberOf(2, '1 1 3 3 3 3', 6), memberOf(3, terms, 1)]));
  expect(rangeWith('1 1 3')).toEqual({ first: 4, last: 6 });
  expect(rangeWith('1 1 2 2 2 2 2 2')).toEqual({ first: 3, last: 8 });
});

it('the relevant range includes the entries of clients, but not those of the bootstrap', () => {
  const text = (index: number, kind: 'conf' | 'noop' | 'put') => ({ term: 1, index, kind, key: '', value: '', call: 0 });
  const texts = textsOf(text(1, 'conf'), text(2, 'noop'), text(5, 'put'), text(9, 'put'));
  expect(relevantRange(frameOf(agreeing(12, 12), { texts }))).toEqual({ first: 5, last: 12 });
});

it('the relevant range leaves out the page’s example calls', () => {
  const put = (call: number) => ({ term: 1, index: 8 + call, kind: 'put', key: 'k', value: 'v', call }) as const;
  expect(relevantRange(frameOf(agreeing(12, 12), { texts: textsOf(put(1), put(2), put(3)) }), 2).first).toBe(11);
});

it('the followed range leaves the commit line for the entry that the headline names', () => {
  expect(followedRange(frameOf(agreeing(60, 60)), 16)).toEqual({ first: 45, last: 60 });
  const lagging = frameOf([...agreeing(60, 60).slice(0, 2), memberOf(3, '1 '.repeat(20), 20)]);
  expect(followedRange(lagging, 16)).toEqual({ first: 14, last: 29 });
});
